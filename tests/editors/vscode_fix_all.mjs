// "Fix All in File" either fixes the file or says why not, whatever else happens while the server works.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { colored, runCommand, squiggle, step, waitForWatcher, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);
const module = path.join(import.meta.dirname, "stages");
const OLD = "locals {\n  first  = var.env.*\n  second = var.env.*\n}\n";
const FIXED = OLD.replaceAll(".*", "[*]");
const SAVED = "locals { fourth = var.env.* } # ";
const SECOND = "locals { third = var.env.* }\n";
const settings = {
  "files.autoSave": "off",
  "[opentofu]": { "editor.codeActionsOnSave": { "source.fixAll.splat-ls": "explicit" } },
};
const keybindings = [
  { key: "f6", command: "splatLs.fixAll" },
  { key: "f8", command: "workbench.action.closeActiveEditor" },
  { key: "f9", command: "splatLs.showOutput" },
  { key: "f10", command: "workbench.action.closePanel" },
  { key: "f4", command: "type", args: { text: "\ud83d" } }, // Half an emoji, which has no encoding in UTF-8.
];
/** Longer than the delay after which VS Code updates the light bulb. */
const OVERLAP_MS = 1500;

await withWorkbench({ vsix, module, pictures, settings, keybindings }, async (page, folder) => {
  const press = (key) => page.keyboard.press(key);
  const write = (name, text) => writeFileSync(path.join(folder, name), text);
  const line = (text) => page.locator(".monaco-editor .view-line", { hasText: text });
  const toast = (text) => page.locator(".notification-toast", { hasText: text });

  const row = (name) => page.locator(".explorer-folders-view .monaco-list-row", { hasText: name });
  const serverId = () => Number(execFileSync("pgrep", ["--full", `${path.dirname(folder)}/extensions/.*/server serve$`]));

  async function openFile() {
    await row("old.tf").dblclick();
    await colored(line("locals"), "locals").waitFor();
  }

  async function expectMessage(text, picture) {
    await toast(text).waitFor();
    await page.screenshot({ path: path.join(pictures, `fix-all-${picture}.png`), animations: "disabled" });
    await runCommand(page, "Notifications: Clear All Notifications");
    await toast(text).waitFor({ state: "detached" });
  }

  async function expectText(text, name = "old.tf") {
    await page.locator(".tab.dirty").waitFor();
    await press("Control+S");
    await page.locator(".tab.dirty").waitFor({ state: "detached" });
    assert.equal(readFileSync(path.join(folder, name), "utf8"), text);
  }

  /** Runs `action` while the process with the ID `pid` is paused. */
  async function whilePaused(pid, action) {
    process.kill(pid, "SIGSTOP");
    try {
      await action();
    } finally {
      process.kill(pid, "SIGCONT");
    }
  }

  /** Waits until the extension has received all earlier commands. Commands arrive in order, so this sends one more. */
  async function waitForCommands() {
    await press("F9");
    await page.locator(".part.panel .output-view").waitFor();
    await press("F10");
    await page.locator(".editor-instance .monaco-editor.focused").waitFor();
  }

  /** Runs the command, and holds back the server's answer until VS Code has reacted to `key`. */
  async function fixWhilePressing(key) {
    await whilePaused(serverId(), async () => {
      await press("F6");
      await page.waitForTimeout(OVERLAP_MS);
      await press(key);
      await page.waitForTimeout(OVERLAP_MS);
    });
  }

  mkdirSync(path.join(folder, ".vscode"));
  write("old.tf", OLD);
  write("second.tf", SECOND);
  write("saved.tofu", SAVED);
  await waitForWatcher(page, folder);
  await press("F6");
  await expectMessage("Open a Terraform or OpenTofu file", "no-file");
  step("the message without a file");

  await openFile();
  await press("F6");
  await expectText(FIXED);
  await press("Control+Z");
  await expectText(OLD);
  step("the command directly after the start, and one Undo");

  await squiggle(page, "info").waitFor();
  await fixWhilePressing("ArrowDown");
  await expectText(FIXED);
  await press("Control+Z");
  await expectText(OLD);
  step("an update of the light bulb doesn't cancel the command");

  // The extension runs in the server's parent process. While that's paused, a new file stays plain text.
  const extensionHost = Number(execFileSync("ps", ["-o", "ppid=", "-p", String(serverId())]));
  await whilePaused(extensionHost, async () => {
    await row("second.tf").dblclick();
    await line("third").waitFor();
    await page.locator("#status\\.editor\\.mode", { hasText: "Plain Text" }).waitFor();
    await press("F6");
  });
  await expectText(SECOND.replace(".*", "[*]"), "second.tf");
  await press("F8");
  await openFile();
  step("a file that doesn't have its language yet");

  await whilePaused(serverId(), async () => {
    await press("F6");
    await press("F6");
    await waitForCommands();
  });
  await expectText(FIXED);
  await press("F6");
  await toast("There are no safe fixes").waitFor();
  assert.equal(await toast("Nothing was fixed").count(), 0);
  await expectMessage("There are no safe fixes", "no-fixes");
  await press("Control+Z");
  await expectText(OLD);
  step("a second press doesn't deny the first");

  await press("Control+End");
  await press("F4");
  for (const picture of ["invalid", "invalid-again"]) {
    await press("F6");
    await expectMessage("Nothing was fixed. Line 5 isn't valid UTF-8.", picture);
  }
  await press("Backspace"); // The server can't be sure which text this change deletes.
  await press("F6");
  await toast("Save the file again, or reopen it.").locator(".notification-list-item.expanded").waitFor();
  await expectMessage("Nothing was fixed. The server may have missed a change.", "missed-change");
  await expectText(OLD);
  step("the reason why the server withholds its fixes, each time");

  await row("saved.tofu").dblclick();
  await colored(line("fourth"), "locals").waitFor();
  await press("Control+End");
  await press("F4");
  await press("F6");
  await expectMessage("Nothing was fixed. Line 1 isn't valid UTF-8.", "before-save");
  await expectText(`${SAVED}\ufffd`, "saved.tofu");
  await waitForCommands();
  assert.deepEqual(await page.locator(".notification-toast").allTextContents(), []);
  await press("Backspace");
  await expectText(SAVED, "saved.tofu"); // This save brings the server back in step.
  await press("x");
  await expectText(`${SAVED.replace(".*", "[*]")}x`, "saved.tofu");
  await press("F8");
  await openFile();
  step("fixing on save doesn't repeat that reason");

  const doomed = serverId();
  process.kill(doomed, "SIGSTOP");
  try {
    await press("F6");
    await waitForCommands();
  } finally {
    process.kill(doomed, "SIGKILL");
  }
  await expectMessage("Nothing was fixed, because splat-ls has stopped. Try again.", "stopped");
  await press("F6");
  await expectText(FIXED);
  await press("Control+Z");
  await expectText(OLD);
  step("the message if the server dies, and the next try");

  const stuck = serverId();
  process.kill(stuck, "SIGSTOP");
  try {
    await press("F6");
    await waitForCommands();
    await runCommand(page, "Restart Server");
    await expectMessage("Nothing was fixed, because splat-ls has stopped. Try again.", "restarted");
    await press("F6");
    await expectText(FIXED);
  } finally {
    // Use `kill`, because `process.kill` throws if the extension has already killed the server.
    spawnSync("kill", ["-KILL", String(stuck)]);
  }
  await press("Control+Z");
  await expectText(OLD);
  step("a restart ends the request to a stuck server, and the next try works");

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
