// Which program the VS Code extension starts. VS Code's API is a stub, because each case would need a new window.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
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
const UNTRUSTED = { isTrusted: false };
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

for (const [name, workspace] of [["an untrusted", UNTRUSTED], ["no", { workspaceFolders: undefined }]]) {
  test(`\${workspaceFolder} with ${name} folder`, async () => {
    const python = write("bin/python3", NEW_ENOUGH);
    write("project/python", NEW_ENOUGH);
    const settings = { interpreter: "${workspaceFolder}/python", path: ["env", "${workspaceFolder}/python"] };
    assert.equal(await program({ settings, workspace }), python);
  });
}

for (const [name, settings, file] of [
  ["splatLs.path", { path: ["python3", "-m", "splat_ls"] }, "bin/python3"],
  ["splatLs.interpreter", { interpreter: "~/venv/python" }, "venv/python"],
  ["the Python on PATH", {}, "bin/python3"],
  ["Node.js", {}, "extension/node/server.mjs"],
]) {
  test(`${name} starts outside an untrusted workspace`, async () => {
    write(file, NEW_ENOUGH);
    const untrusted = await server({ settings, workspace: UNTRUSTED });
    const trusted = await server({ settings });
    assert.equal(untrusted.command, trusted.command);
    assert.equal(untrusted.options.cwd, `${home}/storage`);
    assert.equal(trusted.options.cwd, undefined);
  });
}

for (const interpreter of ["", "python3"]) {
  test(`Python's version is checked outside an untrusted workspace, with the interpreter "${interpreter}"`, async () => {
    write("bin/python3", `${NEW_ENOUGH}\npwd -P > ~/folder`);
    await program({ settings: { interpreter }, workspace: UNTRUSTED });
    assert.equal(readFileSync(`${home}/folder`, "utf8").trim(), realpathSync(`${home}/storage`));
  });
}

for (const settings of [{ interpreter: "venv/python" }, { path: ["venv/python", "-m", "splat_ls"] }]) {
  test(`a relative splatLs.${Object.keys(settings)} needs a trusted workspace`, async (context) => {
    const python = write("bin/python3", NEW_ENOUGH);
    write("project/venv/python", NEW_ENOUGH);
    process.chdir(`${home}/project`); // As after `code .`.
    context.after(() => process.chdir(import.meta.dirname));
    assert.equal(await program({ settings }), "venv/python");
    assert.equal(await program({ settings, workspace: UNTRUSTED }), python);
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
  await assert.rejects(program({ pythonExtension: { activate }, workspace: UNTRUSTED }), NO_PYTHON);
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
async function program(window) {
  const { command } = await server(window);
  return command;
}

/** Returns how the extension starts the server in a new window. */
function server({ settings = {}, workspace = {}, pythonExtension } = {}) {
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
  return module.exports.serverOptions(context, { info() {} });
}

function write(name, text) {
  const file = path.join(home, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}
