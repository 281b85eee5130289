// What the VS Code extension's installer says if something is missing.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";

// The installer runs in a copy, because it replaces the last build.
const source = path.join(import.meta.dirname, "../../editors/vscode");
const editors = mkdtempSync(path.join(tmpdir(), "splat-ls-editors-"));
after(() => rmSync(editors, { recursive: true }));
const copy = path.join(editors, "vscode");
cpSync(path.join(source, "../notices.mjs"), path.join(editors, "notices.mjs"));
cpSync(source, copy, { recursive: true, filter: (file) => !["node_modules", "node", "server"].includes(path.basename(file)) });
symlinkSync(path.join(source, "node_modules"), path.join(copy, "node_modules"));

const installer = path.join(copy, "install.mjs");
const failingPip = '[ "$5" != wheel ] || { echo No network >&2; false; }';
const workingPip = '[ "$5" != wheel ] || /bin/mkdir dist server';
const onlyIsolated = `[ "$1" = -I ] || [ -f install.mjs ] || exit 1; ${workingPip}`; // Refuses the current folder.
const asNode16 = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '16.0.0' })";

// Each case has Node.js's arguments, the shell scripts on the PATH, and the message.
const CASES = [
  [[installer, "--help"], {}, /^Usage/],
  [["--import", asNode16, installer], {}, /needs Node.js 18 or newer, but you have 16/],
  [[installer], {}, /Couldn't run `npm`/],
  [[installer], { npm: "true", python3: "false" }, /Couldn't find Python 3.10 or newer/],
  [[installer], { npm: "true", python3: '[ "$2" != pip ]' }, /`python3` has no pip/],
  [[installer], { npm: "true", py: "true" }, /Couldn't run `code`/],
  [[installer, "codium"], { npm: "true", python3: "true", code: "true" }, /Couldn't run `codium`/],
  [[installer], { npm: '[ "$1" != ci ]', python3: "true", code: "true" }, /Couldn't download the npm packages/],
  [[installer], { npm: "true", python3: failingPip, code: "true" }, /^No network\nCouldn't build the extension.*\n$/],
  [[installer], { npm: "true", python3: onlyIsolated, code: "echo splat-ls.splat-ls@0.1.0" }, /^Couldn't install the extension/],
];

for (const [args, programs, message] of CASES) {
  test(message.source, (context) => {
    const folder = mkdtempSync(path.join(tmpdir(), "splat-ls-path-"));
    context.after(() => rmSync(folder, { recursive: true }));
    for (const [name, script] of Object.entries(programs)) {
      writeFileSync(path.join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    const { status, stderr } = spawnSync(process.execPath, args, { env: { PATH: folder }, encoding: "utf8" });
    assert.match(stderr, message);
    assert.equal(status, 1);
  });
}
