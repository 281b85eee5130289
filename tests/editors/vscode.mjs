// Edits a module in VS Code, from the first squiggle to a file fixed on save.
// A second window starts with a tfvars file, shows inlay hints, fixes the whole workspace, and converts old idioms.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { colored, openActions, openHover, runCommand, squiggle, step, waitForWatcher, withWorkbench } from "./workbench.mjs";

const [vsix, pictures, server] = process.argv.slice(2); // `server` is how the command of the server's process ends.
const module = path.join(import.meta.dirname, "shop");
const manual = readFileSync(path.join(import.meta.dirname, "../../docs/editors.md"), "utf8");
const BACKUP = `variable "on" { default = true }
resource "terraform_data" "backup" { count = var.on ? 1 : 0 }
output "backup" { value = terraform_data.backup[0].id }
`;
const SERVICES = `variable "services" { type = map(object({ image = string, replicas = optional(number, 1) })) }
`;
const WORKERS = `resource "terraform_data" "worker" { for_each = toset(["a", "b"]) }
output "inputs" { value = terraform_data.worker[*].input }
`;
const IDIOMS = `variable "on" { type = bool }
resource "aws_vpc" "main" { count = var.on ? 1 : 0 }
output "id" { value = join("", aws_vpc.main[*].id) }
output "arn" { value = element(concat(aws_vpc.main.*.arn, [""]), 0) }
`;
const CONVERTED = `variable "on" { type = bool }
resource "aws_vpc" "main" { count = var.on ? 1 : 0 }
output "id" { value = try(aws_vpc.main[0].id, "") }
output "arn" { value = try(aws_vpc.main[0].arn, "") }
`;

await withWorkbench({ vsix, module, pictures }, async (page, folder) => {
  const editor = page.locator(".monaco-editor .view-lines");
  const line = (text) => editor.locator(".view-line", { hasText: text });
  const lightBulb = page.locator(".lightBulbWidget, [class*=codicon-gutter-lightbulb]").first();
  const picture = (name) => page.screenshot({ path: path.join(pictures, `${name}.png`), animations: "disabled" });
  const toast = (text) => page.locator(".notification-toast", { hasText: text });
  const configure = (settings) => writeFileSync(path.join(folder, ".vscode/settings.json"), JSON.stringify(settings));
  mkdirSync(path.join(folder, ".vscode"));
  await waitForWatcher(page, folder);

  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "main.tf" }).dblclick();
  await colored(editor, "resource").waitFor();
  const error = squiggle(page, "error");
  await error.waitFor();
  await squiggle(page, "info").waitFor();
  const serverProcess = () => Number(execFileSync("pgrep", ["--full", `${path.dirname(folder)}/extensions/.*/${server}$`]));
  assert.ok(serverProcess() > 0);
  step(`findings, from ${server}`);

  await page.keyboard.press("Control+Shift+M");
  await page.locator(".markers-panel .monaco-list-row", { hasText: "network.tf" }).first().waitFor();
  await picture("problems");
  await page.keyboard.press("Control+Shift+M");
  step("findings in closed files");

  await openHover(page, error, "[for o in terraform_data.web : o.id]");
  await picture("hover");
  step("hover");

  await error.click({ force: true });
  await lightBulb.waitFor();
  await openActions(page);
  const fix = page.locator(".action-widget .monaco-list-row", { hasText: "values(terraform_data.web)[*].id" }).first();
  await fix.waitFor();
  await picture("fixes");
  await fix.click();
  await line("value = values(terraform_data.web)[*].id").waitFor();
  await error.waitFor({ state: "detached" });
  step("quick fix");

  await page.keyboard.press("Control+End");
  for (const key of ["ArrowUp", "ArrowUp", "End", "F12"]) { // The `size` of `var.disks.*.size`.
    await page.keyboard.press(key);
  }
  await page.locator("#status\\.editor\\.selection", { hasText: "Ln 6, Col 39" }).waitFor();
  step("definition");

  configure({ "splatLs.rules.legacy-splat": "error" });
  await error.waitFor();
  step("settings");

  await page.keyboard.press("Control+End");
  await page.keyboard.insertText("locals {}"); // A typed brace only closes itself once the lines above have their colors.
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.type("\nnames = var.disks[*].");
  await page.locator(".suggest-widget .monaco-list-row", { hasText: "name" }).waitFor();
  await page.locator(".squiggly-error").nth(1).waitFor(); // The unfinished line is underlined after a pause.
  await picture("completion");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Control+/");
  await line("  # names = var.disks[*].name").waitFor();
  step("completion, indentation and comments");

  configure(JSON.parse(`{ ${manual.match(/^.*codeActionsOnSave.*$/m)} }`));
  await error.waitFor({ state: "detached" });
  while (!readFileSync(path.join(folder, "main.tf"), "utf8").includes("value = var.disks[*].size")) {
    await page.keyboard.press("Control+S"); // Again, if the setting wasn't there yet.
    await page.waitForTimeout(500);
  }
  writeFileSync(path.join(folder, "labels.tofu"), "locals { labels = var.disks.*.name }\n");
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "labels.tofu" }).dblclick();
  await colored(line("labels ="), "locals").waitFor();
  await squiggle(page, "info").waitFor();
  await page.keyboard.press("Control+S");
  await line("labels = var.disks[*].name").waitFor();
  step("fix all on save, in .tf and .tofu");

  writeFileSync(path.join(folder, "prod.tfvars"), "on = false\n");
  writeFileSync(path.join(folder, "backup.tf"), BACKUP);
  configure({ "splatLs.var-files": ["prod.tfvars"] });
  await page.keyboard.press("Control+Shift+M");
  await page.locator(".markers-panel .monaco-list-row", { hasText: "fails-by-default" }).waitFor();
  await page.keyboard.press("Control+Shift+M");
  step("var files");

  writeFileSync(path.join(folder, "services.tf"), SERVICES);
  writeFileSync(path.join(folder, "prod.tfvars"), 'on = false\nservices = {\n  web = { image = "web", replica = 3 }\n}\n');
  // Wait for `services.tf`, because a late row would move the others during the double click.
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "services.tf" }).waitFor();
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "prod.tfvars" }).dblclick();
  // Wait for colors, because a file opens as plain text, and a hover can get lost while its language changes.
  await colored(line("replica = 3"), "3").waitFor();
  const warning = squiggle(page, "warning");
  await openHover(page, warning, "has no such attribute");
  await picture("tfvars");
  await warning.click({ force: true });
  await lightBulb.waitFor();
  await openActions(page);
  await page.locator(".action-widget .monaco-list-row", { hasText: "Ignore `ignored-attribute`" }).waitFor();
  await picture("tfvars-fixes");
  await page.locator(".action-widget .monaco-list-row", { hasText: "Use `replicas`" }).click();
  await line("replicas = 3").waitFor();
  await warning.waitFor({ state: "detached" });
  step("a typo in tfvars, and its correction");

  writeFileSync(path.join(folder, "outputs.tf"), 'output "workers" { value = terraform_data.worker[*].id }\n');
  writeFileSync(path.join(folder, "workers.tf"), WORKERS);
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: "workers.tf" }).dblclick();
  await colored(line("worker[*].input"), "output").waitFor();
  await error.waitFor();
  await line('"worker"').getByText("for_each").click();
  await lightBulb.waitFor();
  await openActions(page);
  await page.locator(".action-widget .monaco-list-row", { hasText: "to `terraform_data.worker`" }).click();
  const warningDialog = page.locator(".monaco-dialog-box", { has: page.locator(".codicon-dialog-warning") });
  await warningDialog.getByText("To avoid being destroyed").waitFor();
  await picture("moved");
  await warningDialog.getByRole("button", { name: "OK" }).click();
  step("the warning after updating references in a closed file");

  configure({ "files.defaultLanguage": "terraform" });
  const mode = page.locator("#status\\.editor\\.mode", { hasText: "Terraform" });
  do {
    await page.keyboard.press("F1");
    await page.keyboard.type("New Untitled Text File");
    await page.locator(".quick-input-list .monaco-list-row", { hasText: "File: New Untitled Text File" }).click();
    await page.locator(".tab.active", { hasText: "Untitled" }).waitFor();
    await page.waitForTimeout(500);
  } while (!(await mode.count())); // Again, if the setting wasn't there yet.
  await page.keyboard.type("locals {\nids = var.hosts.*.id");
  const legacy = squiggle(page, "info");
  await legacy.waitFor();
  step("unsaved document");

  for (let crashes = 0; crashes < 5; crashes++) {
    await legacy.waitFor();
    process.kill(serverProcess(), "SIGKILL");
    await legacy.waitFor({ state: "detached" });
  }
  await toast("keeps crashing").waitFor();
  await picture("crashes");
  await toast("keeps crashing").getByRole("button", { name: "Restart Server" }).click();
  await legacy.waitFor();
  step("restarts, and the message after five crashes");

  configure({ "splatLs.path": ["/opt/splat-ls"] });
  await toast('splatLs.path: ["/opt/splat-ls"]').waitFor();
  await picture("path");
  step("message about a wrong path");

  configure({ "splatLs.interpreter": "python2" });
  await toast("Python 3.10 or newer").waitFor();
  await picture("python");
  step("message without Python");
});

const settings = { "files.autoSave": "off" }; // As on the desktop. In a browser, VS Code saves after a second.
await withWorkbench({ vsix, module: path.join(import.meta.dirname, "stages"), pictures, settings }, async (page, folder) => {
  const line = (text) => page.locator(".monaco-editor .view-line", { hasText: text });
  const inExplorer = (name) => page.locator(".explorer-folders-view .monaco-list-row", { hasText: name });
  const write = (file, text) => writeFileSync(path.join(folder, file), text);
  mkdirSync(path.join(folder, ".vscode"));
  write("envs/test.tfvars", 'env = ["test"]\n');
  write("main.tf", 'locals {\n  url = "https://${var.env}.example.com"\n}\n');
  await waitForWatcher(page, folder);

  await inExplorer("envs").click();
  await inExplorer("test.tfvars").dblclick();
  await squiggle(page, "error").or(squiggle(page, "warning")).first().waitFor();
  step("findings in a tfvars file, before any other file is opened");

  write("envs/test.tfvars", 'env = "dev"\n');
  await line('env = "dev"').waitFor();
  await inExplorer("main.tf").dblclick();
  await line("url =").waitFor();
  write(".vscode/settings.json", '{ "splatLs.inlayHints.enable": true }');
  // By its own default, VS Code would cut this hint after 43 characters.
  await line('= "https://dev.example.com" | "https://prod.example.com"').waitFor();
  await page.screenshot({ path: path.join(pictures, "hints.png") });
  step("inlay hints");

  write("envs/prod.tfvars", 'env = "live"\n');
  await line("live.example.com").waitFor();
  write(".vscode/settings.json", "{}");
  await line("live.example.com").waitFor({ state: "detached" });
  step("inlay hints follow tfvars and the setting");

  const names = ["open", "closed", "other"];
  const code = (name, star) => `locals { ${name} = ["größe 🙂", var.env${star}] }\n`;
  const saveAndCompare = async (star) => {
    await runCommand(page, "File: Save All Files");
    await page.locator(".tab.dirty").first().waitFor({ state: "detached" });
    for (const name of names) {
      assert.equal(readFileSync(path.join(folder, `${name}.tf`), "utf8"), code(name, star));
    }
  };
  const allAreEdited = () => page.locator(".tab.dirty").nth(names.length - 1).waitFor();
  for (const name of names) {
    write(`${name}.tf`, code(name, ".*"));
    await inExplorer(`${name}.tf`).waitFor(); // A late row would move the others during the double click.
  }
  await inExplorer("open.tf").dblclick();
  // Wait for colors, because a file opens as plain text, and the palette doesn't list the command for plain text.
  // The underline doesn't show that the file has its language, because closed files have findings too.
  await colored(line("open ="), "locals").waitFor();
  await squiggle(page, "info").waitFor();
  await runCommand(page, "Fix All in Workspace");
  await allAreEdited();
  await page.locator(".notifications-toasts", { hasText: "files. Save them to keep the changes." }).waitFor();
  await page.screenshot({ path: path.join(pictures, "workspace.png") });
  await saveAndCompare("[*]");
  step("fix all in the workspace, in open and closed files");

  await line("open =").click();
  await page.keyboard.press("Control+Z");
  await allAreEdited();
  await saveAndCompare(".*");
  step("one Undo reverts all files");

  await runCommand(page, "Fix All in File");
  await line("var.env[*]").waitFor();
  await runCommand(page, "Fix All in File");
  await page.locator(".notification-toast", { hasText: "There are no safe fixes in this file." }).waitFor();
  await page.screenshot({ path: path.join(pictures, "no-safe-fixes.png"), animations: "disabled" });
  assert.ok(await line(code("open", "[*]")).isVisible()); // The second command has changed nothing.
  step("fix all in a file, and the message if there's no safe fix");

  write("idioms.tf", IDIOMS);
  await inExplorer("idioms.tf").dblclick();
  await colored(line("join("), "output").waitFor();
  await squiggle(page, "info").waitFor();
  await line("join(").getByText("join").click();
  await page.locator(".lightBulbWidget, [class*=codicon-gutter-lightbulb]").first().waitFor();
  await openActions(page);
  const actions = page.locator(".action-widget .monaco-list-row.action");
  const [first, second, third] = await actions.allInnerTexts();
  assert.match(first, /^Convert to `try\(aws_vpc.main\[0\].id, ""\)`/);
  assert.match(second, /^Convert to `one\(aws_vpc.main\[\*\].id\)`/);
  assert.equal(third, "Convert old idioms in this file (a `count` that reads the result may fail)");
  await page.screenshot({ path: path.join(pictures, "idioms-menu.png"), animations: "disabled" });
  step("the menu on an old idiom");

  const savedIdioms = async () => {
    const unsaved = page.locator(".tab.dirty", { hasText: "idioms.tf" });
    await unsaved.waitFor();
    await page.keyboard.press("Control+S");
    await unsaved.waitFor({ state: "detached" });
    return readFileSync(path.join(folder, "idioms.tf"), "utf8");
  };
  await actions.nth(2).click();
  assert.equal(await savedIdioms(), CONVERTED);
  await page.screenshot({ path: path.join(pictures, "idioms-converted.png"), animations: "disabled" });
  await page.keyboard.press("Control+Z");
  assert.equal(await savedIdioms(), IDIOMS);
  step("convert the old idioms, and one Undo");
});
