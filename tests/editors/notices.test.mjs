// A library that esbuild bundles gets a notice, or the build fails.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { npmNotices, writeNotices } from "../../editors/notices.mjs";

const { buildSync } = createRequire(new URL("../../editors/web/package.json", import.meta.url))("esbuild");

/** Returns the files of a package in `folder`. */
function library(folder, manifest, code = "") {
  return { [`${folder}/package.json`]: JSON.stringify(manifest), [`${folder}/index.js`]: code };
}

/** Bundles main.js, and returns the text of the notices. */
function noticesFor(context, files) {
  const folder = mkdtempSync(path.join(tmpdir(), "splat-ls-notices-"));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  const result = buildSync({ entryPoints: [path.join(folder, "main.js")], bundle: true, metafile: true, write: false });
  writeNotices(folder, npmNotices(result));
  return readFileSync(path.join(folder, "ThirdPartyNotices.txt"), "utf8");
}

test("each bundled version has its own text, and an unused library has none", (context) => {
  const text = noticesFor(context, {
    "main.js": 'import "@scope/outer"; import "inner";',
    ...library("node_modules/@scope/outer", { name: "@scope/outer", version: "1.0.0" }, 'import "inner";'),
    "node_modules/@scope/outer/LICENSE.md": "Outer terms",
    ...library("node_modules/@scope/outer/node_modules/inner", { name: "inner", version: "1.0.0" }),
    "node_modules/@scope/outer/node_modules/inner/licence": "Old terms",
    ...library("node_modules/inner", { name: "inner", version: "2.0.0" }),
    "node_modules/inner/COPYING": "New terms",
    ...library("node_modules/unused", { name: "unused", version: "1.0.0", license: "MIT" }),
  });
  assert.match(text, /^@scope\/outer 1.0.0\nSource: .+\n\nOuter terms$/m);
  assert.match(text, /^inner 1.0.0\nSource: .+\n\nOld terms$/m);
  assert.match(text, /^inner 2.0.0\nSource: .+\n\nNew terms$/m);
  assert.doesNotMatch(text, /unused/);
});

test("a library without a license file gets links to the text and the source", (context) => {
  const text = noticesFor(context, { "main.js": 'import "a";', ...library("node_modules/a", { name: "a", version: "1.0.0", license: "ISC" }) });
  assert.match(text, /Source: https:\/\/www.npmjs.com\/package\/a\/v\/1.0.0\n\nLicense: ISC\nText: https:\/\/spdx.org\/licenses\/ISC.html/);
});

for (const license of [undefined, "UNLICENSED", "SEE LICENSE IN terms.txt"]) {
  test(`the build fails for a library whose license is ${license}`, (context) => {
    const files = { "main.js": 'import "a";', ...library("node_modules/a", { name: "a", version: "1.0.0", license }) };
    assert.throws(() => noticesFor(context, files), /Can't write a notice for a 1.0.0/);
  });
}
