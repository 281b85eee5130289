// Opens a repository in Restricted Mode, with a user setting that would run the repository's code. Then trusts it.
import assert from "node:assert/strict";
import { existsSync, writeFileSync } from "node:fs";
import path from "node:path";
import { openHover, squiggle, step, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);
const module = path.join(import.meta.dirname, "../../docs/tour");
const machineSettings = { "splatLs.path": [process.env.PYTHON, "-m", "splat_ls"] };

// `python -m splat_ls` finds this file first. It leaves a mark, and then starts the real server.
const IMPOSTOR = `import os, pathlib, sys
pathlib.Path(__file__).with_name("mark").touch()
os.execv(sys.executable, [sys.executable, "-I", "-m", "splat_ls", "serve"])
`;

await withWorkbench({ vsix, module, pictures, machineSettings, isTrusted: false }, async (page, folder) => {
  const picture = (name) => page.screenshot({ path: path.join(pictures, `${name}.png`), animations: "disabled" });
  const file = page.locator(".explorer-folders-view .monaco-list-row", { hasText: "main.tf" });
  const restrictedMode = page.locator(".statusbar-item", { hasText: "Restricted Mode" });
  const mark = path.join(folder, "mark");
  writeFileSync(path.join(folder, "splat_ls.py"), IMPOSTOR);

  await restrictedMode.waitFor();
  await file.dblclick();
  await openHover(page, squiggle(page, "error"), "[for ");
  await picture("untrusted");
  assert.ok(!existsSync(mark), "The repository's code ran");
  step("in Restricted Mode, the file is checked and the repository's code doesn't run");

  await restrictedMode.click();
  await page.locator(".workspace-trust-editor").getByRole("button", { name: /^Trust\b/ }).first().click();
  await restrictedMode.waitFor({ state: "detached" });
  for (let attempt = 1; attempt <= 600 && !existsSync(mark); attempt++) {
    await page.waitForTimeout(100);
  }
  assert.ok(existsSync(mark), "The server didn't restart in the workspace's folder");
  await file.dblclick();
  await openHover(page, squiggle(page, "error"), "[for ");
  await picture("trusted");
  step("once the workspace is trusted, the server restarts in its folder");
});
