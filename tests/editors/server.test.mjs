// Which program the VS Code extension starts. VS Code's API is a stub, because each case would need a new window.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, test } from "node:test";

const source = path.join(import.meta.dirname, "../../editors/vscode/src/server.ts");
const require = createRequire(source);
const build = { entryPoints: [source], bundle: true, platform: "node", external: ["vscode"], write: false };
const [bundle] = require("esbuild").buildSync(build).outputFiles;

const NEW_ENOUGH = '#!/bin/sh\necho "$0"';
const TOO_OLD = "#!/bin/sh\necho";
const NO_PYTHON = /couldn't find Python 3.10 or newer, so install it or set splatLs.interpreter/;
const never = () => new Promise(() => {});
let home;

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), "splat-ls-home-"));
  process.env.HOME = home;
  process.env.PATH = `${home}/bin`;
});
afterEach(() => rmSync(home, { recursive: true }));

for (const [start, folder] of [["~", "."], ["${workspaceFolder}", "project"]]) {
  test(`${start} in settings`, async () => {
    const python = write(`${folder}/venv/python`, NEW_ENOUGH);
    const written = `${start}/venv/python`;
    assert.equal(await program({ settings: { interpreter: written } }), python);
    assert.equal(await program({ settings: { path: [written, "-m", "splat_ls"] } }), python);
  });
}

for (const [name, workspace] of [["an untrusted", { isTrusted: false }], ["no", { workspaceFolders: undefined }]]) {
  test(`\${workspaceFolder} with ${name} folder`, async () => {
    const python = write("bin/python3", NEW_ENOUGH);
    write("project/python", NEW_ENOUGH);
    const settings = { interpreter: "${workspaceFolder}/python", path: ["env", "${workspaceFolder}/python"] };
    assert.equal(await program({ settings, workspace }), python);
  });
}

test("the installer's Python, until it's too old or gone", async () => {
  const onPath = write("bin/python3", NEW_ENOUGH);
  const given = write("venv/python", NEW_ENOUGH);
  write("extension/python-path", given);
  assert.equal(await program(), given);
  write("venv/python", TOO_OLD);
  assert.equal(await program(), onPath);
  rmSync(given);
  assert.equal(await program(), onPath);
});

test("the Python extension's interpreter, if `python3` is too old", async () => {
  write("bin/python3", TOO_OLD);
  const python = write("venv/python", NEW_ENOUGH);
  const activate = async () => ({ environments: { getActiveEnvironmentPath: () => ({ path: python }) } });
  assert.equal(await program({ pythonExtension: { activate } }), python);
});

test("a Python extension that fails", async () => {
  const activate = () => Promise.reject(new Error("Broken"));
  await assert.rejects(program({ pythonExtension: { activate } }), NO_PYTHON);
});

test("a Python extension that hangs", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  function activate() {
    setImmediate(() => mock.timers.runAll());
    return never();
  }
  await assert.rejects(program({ pythonExtension: { activate } }), NO_PYTHON);
  const python = write("bin/python3", NEW_ENOUGH);
  assert.equal(await program({ pythonExtension: { activate: never } }), python);
});

/** Returns the program that the extension starts in a new window. */
async function program({ settings = {}, workspace = {}, pythonExtension } = {}) {
  const vscode = {
    extensions: { getExtension: () => pythonExtension },
    workspace: {
      isTrusted: true,
      workspaceFolders: [{ uri: { fsPath: `${home}/project` } }],
      getConfiguration: () => ({ get: (key, otherwise) => settings[key] ?? otherwise }),
      ...workspace,
    },
  };
  const module = {};
  new Function("module", "require", bundle.text)(module, (name) => (name === "vscode" ? vscode : require(name)));
  const context = { globalStorageUri: { fsPath: `${home}/storage` }, asAbsolutePath: (name) => `${home}/extension/${name}` };
  const { command } = await module.exports.serverOptions(context, { info() {} });
  return command;
}

function write(name, text) {
  const file = path.join(home, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}
