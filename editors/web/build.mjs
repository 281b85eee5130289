// Builds the playground (dist/playground) and the server for Node (dist/node).
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { loadPyodide } from "pyodide";
import { PROVIDER_TABLES, npmNotices, pythonNotices, writeNotices } from "../notices.mjs";
import { pyodideNotices } from "./pyodideNotices.mjs";

const pip = ["-m", "pip", "--quiet", "--disable-pip-version-check"];
const wheel = ["wheel", "--no-deps", "--wheel-dir", "dist/wheels", "--requirement", "requirements.txt", "../.."];

rmSync("dist", { recursive: true, force: true });
mkdirSync("dist/python", { recursive: true });
execFileSync(process.env.PYTHON ?? "python3", [...pip, ...wheel], { stdio: "inherit" });
cpSync("python/playground.py", "dist/playground.py");

const python = await loadPyodide({ args: ["-OO"], _makeSnapshot: true });
python.mountNodeFS("/dist", "dist");
python.runPython(readFileSync("python/pack.py", "utf8"));
const snapshot = python.makeMemorySnapshot();

const pyodide = "node_modules/pyodide";
const { info } = JSON.parse(readFileSync(`${pyodide}/pyodide-lock.json`, "utf8"));
writeFileSync("dist/python/pyodide-lock.json", JSON.stringify({ info, packages: {} }));
for (const file of ["pyodide.asm.mjs", "pyodide.asm.wasm"]) {
  cpSync(`${pyodide}/${file}`, `dist/python/${file}`);
}

/** Returns the examples of the menu. A file such as `01-get-all-ids.tf` says when a beginner needs it, and what for. */
function examples() {
  const files = readdirSync("examples").sort().map((file) => `examples/${file}`);
  return [...files, "../../tests/examples/main.tf"].map((path) => {
    const words = path.startsWith("examples/") ? path.slice("examples/00-".length, -".tf".length).replaceAll("-", " ") : "find mistakes in a module";
    // Use the editor's line breaks, because the page recognizes an example by its text. Git may write CRLF on Windows.
    const text = readFileSync(path, "utf8").replaceAll("\r\n", "\n").trim();
    return { name: words[0].toUpperCase() + words.slice(1), text };
  });
}

const options = { bundle: true, format: "esm", minify: true, metafile: true, target: "es2022", external: ["node:*", "ws"], logLevel: "info" };
const node = await build({ ...options, entryPoints: { server: "src/node.ts" }, outdir: "dist/node", outExtension: { ".js": ".mjs" }, platform: "node" });
const playground = await build({
  ...options,
  entryPoints: ["src/page.ts", "src/worker.ts", "src/style.css"],
  outdir: "dist/playground",
  loader: { ".woff2": "file" },
  define: { EXAMPLES: JSON.stringify(examples()) },
});
cpSync("dist/python", "dist/node", { recursive: true });
cpSync("dist/python", "dist/playground/python", { recursive: true });
writeFileSync("dist/node/snapshot", snapshot);
// Don't end the name in `.gz`, because some hosts serve such a file with `Content-Encoding: gzip`.
// The browser would then decompress the file before src/worker.ts does.
writeFileSync("dist/playground/python/snapshot.bin", gzipSync(snapshot));
for (const file of ["index.html", "icon.svg"]) {
  cpSync(`src/${file}`, `dist/playground/${file}`);
}

const inSnapshot = [...pythonNotices("dist/libraries"), PROVIDER_TABLES, ...pyodideNotices(info)];
writeNotices("dist/node", [...npmNotices(node), ...inSnapshot]);
writeNotices("dist/playground", [...npmNotices(playground), ...inSnapshot]);
