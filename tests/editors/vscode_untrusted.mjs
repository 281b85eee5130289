// Opens a repository in Restricted Mode, and then trusts it. The server only runs in the repository once it's trusted.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { openHover, squiggle, step, waitForWatcher, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);
const module = path.join(import.meta.dirname, "../../docs/tour");
const untrusted = { vsix, module, pictures, isTrusted: false };

// `python -m splat_ls` finds this file first. It leaves a mark, and then starts the real server.
const IMPOSTOR = `import os, pathlib, sys
pathlib.Path(__file__).with_name("mark").touch()
os.execv(sys.executable, [sys.executable, "-I", "-m", "splat_ls", "serve"])
`;

const machineSettings = { "splatLs.path": [process.env.PYTHON, "-m", "splat_ls"] };
await withWorkbench({ ...untrusted, machineSettings }, async (page, folder) => {
  writeFileSync(path.join(folder, "splat_ls.py"), IMPOSTOR);
  await waitForWatcher(page, folder); // A late row would move the others during the double click.
  await assertNeedsTrust(page, () => existsSync(path.join(folder, "mark")));
  step("`python -m splat_ls` imports nothing from the repository until it's trusted");
});

await withWorkbench(untrusted, async (page, folder) => {
  const serverFolders = () => spawnSync("pwdx $(pgrep -f 'server serve$')", { shell: true, encoding: "utf8" }).stdout;
  await assertNeedsTrust(page, () => serverFolders().includes(folder));
  step("the extension's own server moves into the repository once it's trusted");
});

await withWorkbench({ ...untrusted, machineSettings: { "splatLs.interpreter": ".venv/bin/python" } }, async (page, folder) => {
  const markInWorkspace = writeInterpreter(folder);
  const markWhereStarted = writeInterpreter(path.dirname(folder));
  await waitForWatcher(page, folder);
  await assertNeedsTrust(page, () => existsSync(markInWorkspace));
  assert.ok(!existsSync(markWhereStarted), "The interpreter was looked up where the editor was started");
  step("a relative interpreter is only looked up in the trusted folder");
});

/** Writes `.venv/bin/python` in `folder`. Returns the path of the mark that this interpreter leaves when it runs. */
function writeInterpreter(folder) {
  const python = path.join(folder, ".venv/bin/python");
  mkdirSync(path.dirname(python), { recursive: true });
  writeFileSync(python, `#!/bin/sh\ntouch "$0.mark"\nexec '${process.env.PYTHON}' "$@"\n`, { mode: 0o755 });
  return `${python}.mark`;
}

/** Asserts that a file is checked before and after the user trusts it, but that `ranInFolder()` is only true after. */
async function assertNeedsTrust(page, ranInFolder) {
  const picture = (name) => page.screenshot({ path: path.join(pictures, `${name}.png`), animations: "disabled" });
  const restrictedMode = page.locator(".statusbar-item", { hasText: "Restricted Mode" });

  await restrictedMode.waitFor();
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "main.tf" }).dblclick();
  await openHover(page, squiggle(page, "error"), "[for ");
  await picture("untrusted");
  assert.ok(!ranInFolder(), "The server started in an untrusted folder");

  await restrictedMode.click();
  await page.locator(".workspace-trust-editor").getByRole("button", { name: /^Trust\b/ }).first().click();
  await restrictedMode.waitFor({ state: "detached" });
  for (let attempt = 1; !ranInFolder(); attempt++) {
    assert.ok(attempt <= 600, "The server didn't restart in the trusted folder");
    await setTimeout(100);
  }
  // Click the tab instead of the Explorer's row, because the Explorer reuses its rows when a file appears.
  // For example, `IMPOSTOR` has just created `mark`, which can take over the row of `main.tf` during the click.
  await page.locator(".tab", { hasText: "main.tf" }).click();
  await squiggle(page, "error").waitFor();
  await picture("trusted");
}
