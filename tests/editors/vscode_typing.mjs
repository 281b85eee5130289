// Types lines key by key, and reads the text that comes out. Enter and Tab are pressed while the completions are open.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { packLanguages, scratchFolder, squiggle, step, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);

// Like HashiCorp's extension, this one gives test files a language of their own.
const otherExtension = packLanguages([{ id: "terraform-test", extensions: [".tftest.hcl"] }]);

// The typing starts after the line with the legacy splat. That splat's underline shows that the server has the file.
const module = scratchFolder({
  "main.tf": "locals {\n  a = var.hosts.*.id\n}\n",
  "more.tofu": "locals {\n  z = var.hosts.*.id\n}\n",
  "plan.tftest.hcl": "variables {\n  a = var.hosts.*.id\n}\n",
  "variables.tf": 'variable "hosts" { type = list(object({ id = string, id_list = any, interfaces = any })) }\n',
});

await withSettings({}, async (typeInto) => {
  const typed = await typeInto("main.tf", [
    { text: "b = var.hosts[*].int", selected: "interfaces", keys: ["Enter", "Enter"] },
    { text: "c = var.hosts[*].int", selected: "interfaces", keys: ["Tab", "Enter"] },
    { text: "d = var.hosts[*].id", selected: "id", keys: ["Enter"] },
  ]);
  assert.deepEqual(typed, ["  b = var.hosts[*].interfaces", "  c = var.hosts[*].interfaces", "  d = var.hosts[*].id", "  # end"]);
  step("Enter and Tab complete a partly typed name, and Enter starts a new line after a complete name");

  for (const name of ["more.tofu", "plan.tftest.hcl"]) {
    const lines = await typeInto(name, [{ text: "b = var.hosts[*].id", selected: "id", keys: ["Enter"] }]);
    assert.deepEqual(lines, ["  b = var.hosts[*].id", "  # end"]);
    step(`Enter starts a new line in ${name}`);
  }
});

const OFF = { "editor.acceptSuggestionOnEnter": "off" };
const ON = { "editor.acceptSuggestionOnEnter": "on" };

await withSettings({ ...OFF, "[opentofu]": ON }, async (typeInto) => {
  await checkThatOnlyTabCompletes(typeInto, "main.tf");
  step('with "off", only Tab completes, and Enter still indents');

  const typed = await typeInto("more.tofu", [{ text: "b = var.hosts[*].int", selected: "interfaces", keys: ["Enter", "Enter"] }]);
  assert.deepEqual(typed, ["  b = var.hosts[*].interfaces", "  # end"]);
  step(`the user's value for a language wins over "off"`);
});

await withSettings({ "[terraform][opentofu]": OFF }, async (typeInto) => {
  await checkThatOnlyTabCompletes(typeInto, "more.tofu");
  step('with "off" under `[terraform][opentofu]`, only Tab completes');
});

await withSettings({}, async (typeInto, page, folder) => {
  mkdirSync(path.join(folder, ".vscode"));
  writeFileSync(path.join(folder, ".vscode/settings.json"), JSON.stringify(OFF));
  const workspace = path.join(folder, "../two.code-workspace");
  writeFileSync(workspace, JSON.stringify({ folders: [{ path: folder }, { path: scratchFolder({}) }] }));
  await page.goto(new URL(`/?workspace=${workspace}`, page.url()).href);
  await checkThatOnlyTabCompletes(typeInto, "main.tf");
  step('with "off" in one of several folders, only Tab completes');
});

async function checkThatOnlyTabCompletes(typeInto, name) {
  const typed = await typeInto(name, [
    { text: "b = var.hosts[*].int", selected: "interfaces", keys: ["Tab", "Enter"] },
    { text: "c = var.hosts[*].int", selected: "interfaces", keys: ["Enter"] },
  ]);
  assert.deepEqual(typed, ["  b = var.hosts[*].interfaces", "  c = var.hosts[*].int", "  # end"]);
}

/** Opens a window with the user's `settings`, and runs `use(typeInto, page, folder)` in it. */
async function withSettings(settings, use) {
  const setUp = {
    install: `code --install-extension '${vsix}' --install-extension '${otherExtension}'`,
    module,
    pictures,
    settings: { "files.autoSave": "off", ...settings },
  };
  await withWorkbench(setUp, (page, folder) => {
    return use((name, lines) => typeInto(page, path.join(folder, name), lines), page, folder);
  });
}

/**
 * Types `lines` and a closing comment into a file, saves the file, and returns its new lines.
 *
 * After each line's `text`, this function waits until the completion `selected` has the focus, and presses the `keys`.
 */
async function typeInto(page, file, lines) {
  const name = path.basename(file);
  await page.locator(".explorer-folders-view .monaco-list-row", { hasText: name }).dblclick();
  await page.locator(`.monaco-editor[data-uri$='${name}']`).click();
  await squiggle(page, "info").waitFor();
  await press(page, ["Control+Home", "ArrowDown", "End", "Enter"]);
  for (const { text, selected, keys } of lines) {
    await page.keyboard.type(text, { delay: 30 });
    const focused = page.locator(".suggest-widget.visible .monaco-list-row.focused .label-name");
    // Wait for the highlight too, because it shows that the list has caught up with the last key.
    const word = text.split(".").at(-1);
    await focused
      .filter({ hasText: new RegExp(`^${selected}$`) })
      .filter({ has: page.locator(`.highlight:text-is("${word}")`) })
      .waitFor();
    await press(page, keys);
  }
  await page.keyboard.insertText("# end");
  await page.locator(".tab.active.dirty").waitFor();
  await page.keyboard.press("Control+S");
  await page.locator(".tab.active.dirty").waitFor({ state: "detached" });
  return readFileSync(file, "utf8").split("\n").slice(2, -2);
}

async function press(page, keys) {
  for (const key of keys) {
    await page.keyboard.press(key);
  }
}
