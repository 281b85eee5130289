// Installs the extension with the README's command, and writes a module from scratch with nothing else installed.
// Then a stand-in for HashiCorp's extension comes and goes.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { colored, openHover, squiggle, step, waitForWatcher, withWorkbench } from "./workbench.mjs";

const [install, uninstall, pictures] = process.argv.slice(2);
const module = path.join(import.meta.dirname, "../../docs/tour");

await withWorkbench({ install, module, pictures }, async (page, folder, shell) => {
  const picture = (name) => page.screenshot({ path: path.join(pictures, `${name}.png`), animations: "disabled" });
  const open = (name) => page.locator(".explorer-folders-view .monaco-list-row", { hasText: name }).dblclick();
  const configure = (changed) => writeFileSync(path.join(folder, ".vscode/settings.json"), JSON.stringify(changed));
  const line = (text) => page.locator(".view-line", { hasText: text });
  const error = squiggle(page, "error");
  mkdirSync(path.join(folder, ".vscode"));
  writeFileSync(path.join(folder, "zones.tf"), "");
  writeFileSync(path.join(folder, "prod.tfvars"), "zones = []");
  await waitForWatcher(page, folder);

  /** Asks for the completions at the cursor, and waits until they have some text. */
  async function suggests(text) {
    await page.keyboard.press("Control+Space");
    await page.locator(".suggest-widget.visible").getByText(text).waitFor();
    await page.keyboard.press("Escape");
  }

  /** Types a quote into the list of `zones = []`, waits for the closing one, and removes both. */
  async function closesQuotes() {
    await open("prod.tfvars");
    await colored(line("zones ="), "zones").click();
    await page.keyboard.press("End");
    await page.keyboard.press("ArrowLeft");
    // Try several times, because VS Code loads a language's quotes separately from its colors.
    for (let attempt = 1; attempt <= 10; attempt++) {
      await page.keyboard.type('"');
      const typed = await line('zones = ["').textContent();
      await page.keyboard.press("Backspace");
      await line("zones = []").waitFor();
      if (typed.includes('""')) {
        return;
      }
      await page.waitForTimeout(1000);
    }
    throw new Error("Quotes don't close");
  }

  await open("main.tf");
  await colored(line("for_each"), "toset").waitFor();
  await openHover(page, error, "[for ");
  step("from the README's command to a hover");

  await colored(page.locator(".monaco-hover"), "for").waitFor();
  await line("shop-").locator("[class*=bracket-highlighting]").getByText("${", { exact: true }).waitFor();
  await picture("alone-colors");
  await closesQuotes();
  step("colors in code, hovers and tfvars, and quotes that close");

  await open("zones.tf");
  await page.locator(".monaco-editor[data-uri$='zones.tf']").click();
  await page.locator("#status\\.editor\\.mode", { hasText: "Terraform" }).waitFor();
  await page.locator("#status\\.editor\\.indentation", { hasText: "Spaces: 2" }).waitFor();
  // Don't rely on a brace closing itself. VS Code only does that once it has colored the lines above, and tests type faster.
  await page.keyboard.insertText('variable "zones" { type = list(string) }\n\nlocals {\n\n}');
  await page.keyboard.press("ArrowUp");
  await page.keyboard.type("  names = [for zone in var.");
  await page.locator(".suggest-widget .monaco-list-row", { hasText: "list(string)" }).waitFor();
  await picture("alone-completion");
  await page.keyboard.press("Enter");
  await page.keyboard.type(" upper(zone)]");
  await page.keyboard.press("Control+Shift+M");
  await page.locator(".markers-panel .monaco-list-row", { hasText: "Unexpected `upper`" }).waitFor();
  await picture("alone-syntax-error");
  await page.locator(".view-line", { hasText: "names =" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type("\nall = var.zones");
  await page.keyboard.press("F12");
  await page.locator("#status\\.editor\\.selection", { hasText: /Ln 1, Col 1\b/ }).waitFor();
  await page.locator(".view-line", { hasText: "all =" }).click();
  step("alone: completion, a syntax error and a definition");

  shell(`code --install-extension '${packStandIn(path.dirname(folder))}'`);
  await error.waitFor({ state: "detached" });
  await suggests("No suggestions");
  step("alongside an extension that's installed later");

  writeFileSync(path.join(folder, "other.tofu"), "locals {\n  a = 1 only_in_tofu\n}\n");
  await page.locator(".markers-panel .monaco-list-row", { hasText: "only_in_tofu" }).waitFor();
  await picture("alongside-tofu");
  step("a syntax error in a file that the other server doesn't read");

  configure({ "terraform.languageServer.enable": false });
  await error.waitFor();
  await suggests("list(string)");
  step("alone if that extension's server is off");

  configure({ "splatLs.standalone": true, "splatLs.rules.syntax-error": "warning" });
  await squiggle(page, "warning").waitFor();
  await suggests("list(string)");
  step("the user's settings win");

  // Only HashiCorp's grammar tells a block's label from a string.
  await open("main.tf");
  const string = await colored(line("for_each"), '"app"').getAttribute("class");
  await colored(line("resource"), '"logs"').and(page.locator(`:not([class="${string}"])`)).waitFor();
  await picture("alongside-colors");
  await closesQuotes();
  step("the other extension's colors, and quotes that close");

  shell(uninstall);
  assert.equal(shell("code --list-extensions").trim(), "hashicorp.terraform");
  step("uninstalling");
});

/** Returns the path of an extension with the name of HashiCorp's, its grammar, and its setting for terraform-ls. */
function packStandIn(folder) {
  const configuration = { properties: { "terraform.languageServer.enable": { type: "boolean", default: true } } };
  // The grammar names no language, so that it's only used if ours hands over. Otherwise, the last extension would win.
  const grammars = [{ scopeName: "source.hcl.terraform", path: "grammar.json" }];
  const manifest = { publisher: "hashicorp", name: "terraform", version: "2.0.0", engines: { vscode: "*" }, contributes: { configuration, grammars } };
  mkdirSync(path.join(folder, "extension"));
  writeFileSync(path.join(folder, "extension/package.json"), JSON.stringify(manifest));
  cpSync(path.join(process.env.VSCODE, "node_modules/tm-grammars/grammars/terraform.json"), path.join(folder, "extension/grammar.json"));
  execFileSync(process.env.PYTHON, ["-m", "zipfile", "--create", "stand-in.vsix", "extension"], { cwd: folder });
  return path.join(folder, "stand-in.vsix");
}
