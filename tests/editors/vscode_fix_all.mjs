// "Fix All in File" either fixes the file or says why not, whatever else happens while the server works.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { colored, runCommand, squiggle, step, waitForWatcher, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);
const module = path.join(import.meta.dirname, "stages");
const OLD = "locals {\n  first  = var.env.*\n  second = var.env.*\n}\n";
const FIXED = OLD.replaceAll(".*", "[*]");
const settings = { "files.autoSave": "off" };
const keybindings = [
  { key: "f6", command: "splatLs.fixAll" },
  { key: "f7", command: "splatLs.fixAllInFile" },
  { key: "f8", command: "workbench.action.closeActiveEditor" },
];
/** Longer than the delay after which VS Code updates the light bulb. */
const OVERLAP_MS = 1500;

await withWorkbench({ vsix, module, pictures, settings, keybindings }, async (page, folder) => {
  const press = (key) => page.keyboard.press(key);
  const write = (name, text) => writeFileSync(path.join(folder, name), text);
  const line = (text) => page.locator(".monaco-editor .view-line", { hasText: text });
  const toast = (text) => page.locator(".notification-toast", { hasText: text });

  async function openFile() {
    await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "old.tf" }).dblclick();
    await colored(line("locals"), "locals").waitFor();
  }

  async function expectMessage(text, picture) {
    await toast(text).waitFor();
    await page.screenshot({ path: path.join(pictures, `fix-all-${picture}.png`), animations: "disabled" });
    await runCommand(page, "Notifications: Clear All Notifications");
    await toast(text).waitFor({ state: "detached" });
  }

  async function expectText(text) {
    await page.locator(".tab.dirty").waitFor();
    await press("Control+S");
    await page.locator(".tab.dirty").waitFor({ state: "detached" });
    assert.equal(readFileSync(path.join(folder, "old.tf"), "utf8"), text);
  }

  /** Runs the command, and holds back the server's answer until VS Code has reacted to `key`. */
  async function fixWhilePressing(key) {
    const server = Number(execFileSync("pgrep", ["--full", `${path.dirname(folder)}/extensions/.*/server serve$`]));
    process.kill(server, "SIGSTOP");
    try {
      await press("F6");
      await page.waitForTimeout(OVERLAP_MS);
      await press(key);
      await page.waitForTimeout(OVERLAP_MS);
    } finally {
      process.kill(server, "SIGCONT");
    }
  }

  mkdirSync(path.join(folder, ".vscode"));
  write("old.tf", OLD);
  await waitForWatcher(page, folder);
  await press("F6");
  await expectMessage("Open a Terraform or OpenTofu file", "no-file");
  step("the message without a file");

  await openFile();
  await press("F7");
  await expectText(FIXED);
  await press("Control+Z");
  await expectText(OLD);
  step("the earlier name of the command, directly after the start, and one Undo");

  await squiggle(page, "info").waitFor();
  await fixWhilePressing("ArrowDown");
  await expectText(FIXED);
  await press("Control+Z");
  await expectText(OLD);
  step("an update of the light bulb doesn't cancel the command");

  await press("Control+Home");
  await fixWhilePressing("Enter");
  await expectMessage("because the file has changed", "changed");
  await expectText(`\n${OLD}`);
  step("no edit is applied to a file that has changed");

  await fixWhilePressing("F8");
  await expectMessage("because you left the file", "closed");
  await openFile();
  step("the message after closing the file");

  write(".splat-ls.toml", "exclude = 1\n");
  await press("F6");
  await expectMessage("Nothing was fixed. The settings of splat-ls are invalid.", "settings");
  rmSync(path.join(folder, ".splat-ls.toml"));
  step("the message about invalid settings");

  await runCommand(page, "File: Set Active Editor Read-only in Session");
  await press("F6");
  await expectMessage("The file is read-only", "read-only");
  step("the message about a read-only file");

  write(".vscode/settings.json", JSON.stringify({ "splatLs.path": ["/opt/splat-ls"] }));
  await toast("couldn't start").waitFor();
  await press("F6");
  await expectMessage("because splat-ls isn't running", "not-running");
  assert.ok(await line("second = var.env.*").isVisible());
  step("the message without a server");
});
