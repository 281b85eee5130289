// Which program the VS Code extension starts. VS Code's API is a stub, because each case would need a new window.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, test } from "node:test";

const source = path.join(import.meta.dirname, "../../editors/vscode/src/server.ts");
const require = createRequire(source);
const build = { entryPoints: [source], bundle: true, platform: "node", external: ["vscode"], write: false };
const [bundle] = require("esbuild").buildSync(build).outputFiles;

const NEW_ENOUGH = '#!/bin/sh\necho "$0"';
const RECORDS_CWD = `${NEW_ENOUGH}\npwd -P > ~/folder`;
const TOO_OLD = "#!/bin/sh\necho";
const NO_PYTHON = /couldn't find Python 3.10 or newer, so install it or set splatLs.interpreter/;
const UNTRUSTED = { isTrusted: false };
const never = () => new Promise(() => {});
let home;

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), "splat-ls-home-"));
  process.env.HOME = home;
  process.env.PATH = `${home}/bin`;
  mkdirSync(`${home}/project`);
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

for (const [name, workspace] of [
  ["an untrusted folder", () => UNTRUSTED],
  ["no folder", () => ({ workspaceFolders: undefined })],
  ["a deleted folder", () => opened(`${home}/deleted`)],
  ["a file as the folder", () => opened(`${home}/project/python`)],
  ["a path below a file as the folder", () => opened(`${home}/project/python/below`)],
  ["a virtual folder", () => opened(`${home}/project`, "memfs")],
]) {
  for (const settings of [
    { interpreter: "${workspaceFolder}/python" },
    { interpreter: "./python" },
    { path: ["env", "${workspaceFolder}/python"] },
    { path: ["./python", "-m", "splat_ls"] },
  ]) {
    test(`${JSON.stringify(settings)} is ignored with ${name}`, async (context) => {
      const python = write("bin/python3", RECORDS_CWD);
      write("project/python", NEW_ENOUGH);
      startEditorIn("project", context);
      const log = [];
      const { command, options } = await server({ settings, workspace: workspace(), log });
      assert.equal(command, python);
      assert.equal(options.cwd, `${home}/storage`);
      assertProbedIn("storage");
      const ignoring = `Ignoring splatLs.${Object.keys(settings)}, because it's relative to the workspace's folder, and no trusted folder is open`;
      assert.deepEqual(log, [ignoring, `Running on ${python}`]);
    });
  }
}

for (const [name, settings, file] of [
  ["splatLs.path", { path: ["python3", "-m", "splat_ls"] }, "bin/python3"],
  ["splatLs.interpreter", { interpreter: "~/venv/python" }, "venv/python"],
  ["the Python on PATH", {}, "bin/python3"],
  ["Node.js", {}, "extension/node/server.mjs"],
]) {
  test(`${name} only starts in a workspace that's trusted`, async () => {
    write(file, NEW_ENOUGH);
    const untrusted = await server({ settings, workspace: UNTRUSTED });
    const trusted = await server({ settings });
    assert.equal(untrusted.command, trusted.command);
    assert.equal(untrusted.options.cwd, `${home}/storage`);
    assert.equal(trusted.options.cwd, `${home}/project`);
  });
}

for (const interpreter of ["", "python3"]) {
  test(`Python's version is checked where the server starts, with the interpreter "${interpreter}"`, async () => {
    write("bin/python3", RECORDS_CWD);
    await program({ settings: { interpreter }, workspace: UNTRUSTED });
    assertProbedIn("storage");
    await program({ settings: { interpreter } });
    assertProbedIn("project");
  });
}

for (const settings of [{ interpreter: "venv/python" }, { path: ["venv/python", "-m", "splat_ls"] }]) {
  test(`a relative splatLs.${Object.keys(settings)} is found in the trusted folder`, async (context) => {
    write("project/venv/python", NEW_ENOUGH);
    write("elsewhere/venv/python", TOO_OLD);
    startEditorIn("elsewhere", context);
    const { command, options } = await server({ settings });
    assert.equal(command, "venv/python");
    assert.equal(options.cwd, `${home}/project`);
  });
}

for (const interpreter of [".venv/bin/python", "${workspaceFolder}/.venv/bin/python", "file/bin/python"]) {
  test(`${interpreter} is ignored if the trusted folder lacks it`, async (context) => {
    const python = write("bin/python3", NEW_ENOUGH);
    write("project/file", "");
    write("elsewhere/.venv/bin/python", NEW_ENOUGH);
    startEditorIn("elsewhere", context);
    const log = [];
    assert.equal(await program({ settings: { interpreter }, log }), python);
    const ignoring = `Ignoring splatLs.interpreter, because "${interpreter}" doesn't exist in ${home}/project`;
    assert.deepEqual(log, [ignoring, `Running on ${python}`]);
  });
}

test("any other interpreter that doesn't exist is named", async () => {
  write("bin/python3", NEW_ENOUGH);
  for (const [interpreter, shown] of [[`${home}/gone`, `${home}/gone`], ["~/gone", `${home}/gone`], ["python9", "python9"]]) {
    const message = `"${shown}" doesn't exist, so change or clear splatLs.interpreter.`;
    await assert.rejects(program({ settings: { interpreter } }), { message });
  }
});

for (const [name, script] of [["is too old", TOO_OLD], ["fails", "#!/bin/sh\nexit 1"]]) {
  test(`a relative interpreter that ${name} isn't ignored`, async () => {
    write("bin/python3", NEW_ENOUGH);
    write("project/venv/python", script);
    await assert.rejects(program({ settings: { interpreter: "venv/python" } }), /"venv\/python" isn't Python 3.10 or newer/);
  });
}

test("a workspace that's opened through a link", async () => {
  write("bin/python3", RECORDS_CWD);
  symlinkSync(`${home}/project`, `${home}/link`);
  await server({ workspace: opened(`${home}/link`) });
  assertProbedIn("project");
});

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

/** Returns how the extension starts the server in a new window. The extension's messages are added to `log`. */
function server({ settings = {}, workspace = {}, pythonExtension, log = [] } = {}) {
  const vscode = {
    extensions: { getExtension: () => pythonExtension },
    workspace: {
      isTrusted: true,
      ...opened(`${home}/project`),
      getConfiguration: () => ({ get: (key, otherwise) => settings[key] ?? otherwise }),
      ...workspace,
    },
  };
  const module = {};
  new Function("module", "require", bundle.text)(module, (name) => (name === "vscode" ? vscode : require(name)));
  const context = { globalStorageUri: { fsPath: `${home}/storage` }, asAbsolutePath: (name) => `${home}/extension/${name}` };
  return module.exports.serverOptions(context, { info: (line) => log.push(line) });
}

function opened(fsPath, scheme = "file") {
  return { workspaceFolders: [{ uri: { scheme, fsPath } }] };
}

function startEditorIn(folder, context) {
  process.chdir(path.join(home, folder));
  context.after(() => process.chdir(import.meta.dirname));
}

/** Asserts that the program `RECORDS_CWD` last ran in `folder`. */
function assertProbedIn(folder) {
  assert.equal(readFileSync(`${home}/folder`, "utf8").trim(), realpathSync(path.join(home, folder)));
}

function write(name, text) {
  const file = path.join(home, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}
