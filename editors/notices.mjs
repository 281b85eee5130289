// Collects the license notices of the libraries that a build has bundled. The extension and the playground share it.
//
// A notice has a `title`, a link to the `source`, and the license's `text`.
// If a library ships no text, its notice names the `license` instead, and `textUrl` links to the text.
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";

export const MPL = { license: "Mozilla Public License 2.0", textUrl: "https://www.mozilla.org/MPL/2.0/" };
/** The notice for splat_ls/terraform/schemas/providers, which every server includes. */
export const PROVIDER_TABLES = { title: "Provider tables, made from the bindings of CDK Terrain and CDKTF", source: "https://github.com/cdktn-io", ...MPL };

const LICENSE_FILE = /^(licen[cs]e|copying|notice|third.?party)/i;
/** Matches the package's folder in a path such as `node_modules/a/node_modules/@scope/b/index.js`. */
const PACKAGE_FOLDER = /^.*node_modules\/(@[^/]+\/)?[^/]+/;

/** Returns a notice for each npm package that esbuild has read. `result` is from a build with `metafile: true`. */
export function npmNotices(result) {
  const folders = Object.keys(result.metafile.inputs).map((file) => file.match(PACKAGE_FOLDER)?.[0]);
  return [...new Set(folders.filter(Boolean))].map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, "utf8"));
    const source = `https://www.npmjs.com/package/${name}/v/${version}`;
    return notice(`${name} ${version}`, source, license, licenseText(folder));
  });
}

/** Returns a notice for each Python library that's installed or unpacked in `folder`. */
export function pythonNotices(folder) {
  const names = readdirSync(folder).filter((name) => name.endsWith(".dist-info"));
  return names.map((name) => {
    const info = `${folder}/${name}`;
    const metadata = readFileSync(`${info}/METADATA`, "utf8");
    const field = (key) => metadata.match(new RegExp(`^${key}: (.+)`, "m"))?.[1];
    const source = `https://pypi.org/project/${field("Name")}/${field("Version")}/`;
    const text = licenseText(`${info}/licenses`) || licenseText(info);
    return notice(`${field("Name")} ${field("Version")}`, source, field("License-Expression"), text);
  });
}

/** Writes ThirdPartyNotices.txt into `folder`. Of several notices with the same title, only the last is written. */
export function writeNotices(folder, notices) {
  const byTitle = new Map(notices.map((entry) => [entry.title, entry]));
  const sections = [...byTitle.values()].map(({ title, source, license, text, textUrl }) => {
    return `${title}\nSource: ${source}\n\n${text || `License: ${license}\nText: ${textUrl}`}`;
  });
  const introduction = "splat-ls includes the following software, which has its own licenses.";
  const contents = [introduction, ...sections].join(`\n\n${"=".repeat(80)}\n`);
  // Start with a byte order mark, because a web host may not declare UTF-8. A browser would then garble `©`.
  writeFileSync(`${folder}/ThirdPartyNotices.txt`, `\uFEFF${contents}\n`);
}

function notice(title, source, license, text) {
  // Without a text, require a single SPDX identifier such as `MIT`, because nothing else leads to a text.
  if (!text && !/^(?!UNLICENSED)[\w.-]+$/.test(license ?? "")) {
    throw new Error(`Can't write a notice for ${title}, because it has no license file and names no single license.`);
  }
  return { title, source, license, text, textUrl: `https://spdx.org/licenses/${license}.html` };
}

/** Returns the contents of the license files in `folder`, or "" if there are none. */
function licenseText(folder) {
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  const files = entries.filter((entry) => entry.isFile() && LICENSE_FILE.test(entry.name));
  return files.map((file) => readFileSync(`${folder}/${file.name}`, "utf8").trim()).join("\n\n");
}
