// Checks a module in a set-up that a user already has: another extension claims `.tf` and `.hcl`, and the user's
// settings name a `.venv` that this folder lacks.
import assert from "node:assert/strict";
import path from "node:path";
import { packLanguages, runCommand, scratchFolder, squiggle, step, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);

const otherExtension = packLanguages([
  { id: "tf", aliases: ["Other TF"], extensions: [".tf"] },
  { id: "hcl", aliases: ["Other HCL"], extensions: [".hcl"] },
]);

const module = scratchFolder({
  "main.tf": "locals {\n  ids = var.hosts.*.id\n}\n",
  "other.tofu": "locals {\n  names = var.hosts.*.name\n}\n",
  "plan.tftest.hcl": 'run "plan" {\n  variables {\n    arns = var.hosts.*.arn\n  }\n}\n',
  "terragrunt.hcl": "locals {\n  ips = var.hosts.*.ip\n}\n",
});

const setUp = {
  install: `code --install-extension '${vsix}' --install-extension '${otherExtension}'`,
  module,
  pictures,
  settings: { "files.associations": { "*.tofu": "hcl" } },
  machineSettings: { "splatLs.interpreter": ".venv/bin/python" },
};

await withWorkbench(setUp, async (page) => {
  const picture = (name) => page.screenshot({ path: path.join(pictures, `${name}.png`), animations: "disabled" });
  const command = (title) => page.locator(".quick-input-list .monaco-list-row", { hasText: `splat-ls: ${title}` });
  const line = (text) => page.locator(".view-line", { hasText: text });

  async function open(name, language) {
    await page.locator(".explorer-folders-view .monaco-list-row", { hasText: name }).dblclick();
    await page.locator(`.monaco-editor[data-uri$='${name}']`).click();
    await page.locator("#status\\.editor\\.mode", { hasText: language }).waitFor();
  }

  async function listCommands() {
    await page.keyboard.press("F1");
    await page.locator(".quick-input-widget input").fill(">splat-ls: ");
    await command("Show Output").waitFor();
  }

  for (const [name, language, attribute] of [
    ["main.tf", "Other TF", "id"],
    ["other.tofu", "Other HCL", "name"],
    ["plan.tftest.hcl", "Other HCL", "arn"],
  ]) {
    await open(name, language);
    await squiggle(page, "info").waitFor();
    await picture(`configured-${name}`);
    await listCommands();
    await command("Fix All in Workspace").waitFor();
    await page.keyboard.press("Escape");
    await runCommand(page, "Fix All in File");
    await line(`var.hosts[*].${attribute}`).waitFor();
    await squiggle(page, "info").waitFor({ state: "detached" });
    await page.locator("#status\\.editor\\.mode", { hasText: language }).waitFor();
    step(`${name} is checked and fixed, and keeps the language "${language}"`);
  }

  await open("terragrunt.hcl", "Other HCL");
  await listCommands();
  assert.equal(await command("Fix All").count(), 0);
  step("the commands leave another `.hcl` file alone");
});
