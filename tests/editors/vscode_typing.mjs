// Types lines key by key, and reads the text that comes out. Enter and Tab are pressed while the completions are open.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { becomes, packLanguages, scratchFolder, squiggle, step, withWorkbench } from "./workbench.mjs";

const [vsix, pictures] = process.argv.slice(2);

// Like the official extensions, this one gives test files and OpenTofu's tfvars files languages of their own.
const otherExtension = packLanguages([
  { id: "terraform-test", aliases: ["Terraform Test"], extensions: [".tftest.hcl"] },
  { id: "opentofu-test", aliases: ["OpenTofu Test"], extensions: [".tofutest.hcl"] },
  { id: "opentofu-vars", aliases: ["OpenTofu Vars"], filenames: ["tofu.tfvars"] },
]);

// The typing starts after the second line.
// An underline shows that the server has the file: a legacy splat in code, and a misspelled attribute in tfvars.
// The tab size is read in files without indentation, because VS Code detects the size of any other file.
const module = scratchFolder({
  "main.tf": "locals {\n  a = var.hosts.*.id\n}\n",
  "more.tofu": "locals {\n  z = var.hosts.*.id\n}\n",
  "plan.tftest.hcl": "variables {\n  a = var.hosts.*.id\n}\n",
  "edited.tf": "locals {\n  a = var.hosts.*.id\n  b = concat(local.a)\n  c = var.hosts[*].inetrfaces\n}\n",
  "prefixed.tf": 'locals {\n  d = var.hosts.*.id\n  e = "logs-archive"\n  f = <<-EOT\n    web01\n  EOT\n  instance_type = "t3"\n}\n',
  "dev.tfvars": "disk = { szie = 1 }\nfirst = true\n# Last line\n",
  "tofu.tfvars": "disk = { szie = 1 }\nfirst = true\n# Last line\n",
  "empty.tf": "",
  "empty.tofu": "",
  "empty.tftest.hcl": "",
  "empty.tofutest.hcl": "",
  "variables.tf": `\
variable "hosts" { type = list(object({ id = string, id_list = any, interfaces = any })) }
variable "disk" { type = object({ size = optional(number) }) }
variable "env" { type = string }
`,
});

const TFVARS_FILES = ["dev.tfvars", "tofu.tfvars"];

// VS Code suggests the words of a file by default, and those are the only completions in a tfvars file.
const WORD_SUGGESTIONS = { "editor.wordBasedSuggestions": "currentDocument" };

await withSettings({}, async (typeInto, page, folder) => {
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

  await open(page, "edited.tf");
  await squiggle(page, "info").waitFor();
  await moveTo(page, { line: 3, after: "b = concat(" });
  await page.keyboard.type("var.hosts[*].int", { delay: 30 });
  await completion(page, { selected: "interfaces", word: "int" }).waitFor();
  await press(page, ["Tab", ",", "Space"]);
  await moveTo(page, { line: 4, after: "c = var.hosts[*].in" });
  await page.keyboard.press("Control+Space");
  await completion(page, { selected: "interfaces", word: "in" }).waitFor();
  await page.keyboard.press("Tab");
  const edited = await save(page, path.join(folder, "edited.tf"));
  assert.deepEqual(edited.slice(2, 4), ["  b = concat(var.hosts[*].interfaces, local.a)", "  c = var.hosts[*].interfaces"]);
  step("a completion keeps the reference after the cursor, but replaces a misspelled name");

  await open(page, "prefixed.tf");
  await squiggle(page, "info").waitFor();
  for (const { place, text, keys } of [
    { place: { line: 3, after: 'e = "' }, text: "${var.en", keys: ["Enter", "}", "-"] },
    { place: { line: 5, after: "" }, text: "${var.en", keys: ["Enter", "}", "-"] },
    { place: { line: 7, after: "" }, text: "stage = var.en", keys: ["Tab", "Enter"] },
  ]) {
    await moveTo(page, place);
    await page.keyboard.type(text, { delay: 30 });
    await completion(page, { selected: "env", word: "en" }).waitFor();
    await press(page, keys);
  }
  const prefixed = await save(page, path.join(folder, "prefixed.tf"));
  assert.deepEqual(prefixed.slice(2, 8), [
    '  e = "${var.env}-logs-archive"',
    "  f = <<-EOT",
    "    ${var.env}-web01",
    "  EOT",
    "  stage = var.env",
    '  instance_type = "t3"',
  ]);
  step("a completion keeps the text of a string or heredoc, and the name of the next argument");

  for (const name of ["empty.tf", "empty.tofu", "empty.tftest.hcl", "empty.tofutest.hcl", ...TFVARS_FILES]) {
    await checkTabSize(page, name, 2);
  }
  step("the tab size is 2 in every language");
});

await withSettings({ ...WORD_SUGGESTIONS, "[terraform][opentofu]": { "editor.tabSize": 3 } }, async (typeInto, page) => {
  for (const name of TFVARS_FILES) {
    const typed = await typeInto(name, [{ text: "second = true", selected: "true", keys: ["Enter"] }]);
    assert.deepEqual(typed, ["second = true", "# end"]);
    step(`Enter starts a new line after \`true\` in ${name}`);
  }

  await checkTabSize(page, "empty.tf", 3);
  await checkTabSize(page, "empty.tofu", 3);
  step("the user's tab size for a language wins");
});

const OFF = { "editor.acceptSuggestionOnEnter": "off" };
const ON = { "editor.acceptSuggestionOnEnter": "on" };

await withSettings({ ...OFF, ...WORD_SUGGESTIONS, "[opentofu]": ON }, async (typeInto) => {
  await checkThatOnlyTabCompletes(typeInto, "main.tf");
  step('with "off", only Tab completes, and Enter still indents');

  for (const name of TFVARS_FILES) {
    const lines = await typeInto(name, [{ text: "second = tr", selected: "true", keys: ["Enter"] }]);
    assert.deepEqual(lines, ["second = tr", "# end"]);
    step(`with "off", Enter doesn't complete in ${name}`);
  }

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

async function checkTabSize(page, name, size) {
  await open(page, name);
  await page.locator("#status\\.editor\\.indentation", { hasText: `Spaces: ${size}` }).waitFor();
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
  const isTfvars = file.endsWith(".tfvars");
  await open(page, path.basename(file));
  await squiggle(page, isTfvars ? "warning" : "info").waitFor();
  await press(page, ["Control+Home", "ArrowDown", "End", "Enter"]);
  for (const { text, selected, keys } of lines) {
    const word = text.split(/[. ]/).at(-1);
    if (isTfvars) {
      await page.keyboard.type(text.slice(0, -word.length), { delay: 30 });
      await typeUntilSuggested(page, { selected, word });
    } else {
      await page.keyboard.type(text, { delay: 30 });
      await completion(page, { selected, word }).waitFor();
    }
    await press(page, keys);
  }
  await page.keyboard.insertText("# end");
  return (await save(page, file)).slice(2, -2);
}

/** Opens a file, and waits until the file has one of our languages. */
async function open(page, name) {
  await page.locator(".explorer-folders-view .monaco-list-row").filter({ has: page.getByText(name, { exact: true }) }).dblclick();
  await page.locator(`.monaco-editor[data-uri$='/${name}']`).click();
  await page.locator("#status\\.editor\\.mode", { hasText: /terraform|opentofu/i }).waitFor();
}

/** Moves the cursor to a `line`, counted from 1. `after` is the text between the line's indentation and the cursor. */
async function moveTo(page, { line, after }) {
  await press(page, ["Escape", "Control+Home", ...Array(line - 1).fill("ArrowDown"), "Home"]);
  await press(page, Array(after.length).fill("ArrowRight"));
}

/**
 * Types `word` slowly, and waits until VS Code's own word suggestion `selected` has the focus.
 *
 * If no suggestion appears, the word is erased and typed again, because VS Code doesn't always open that list.
 * That happens on a busy machine, in a window that has just opened.
 */
async function typeUntilSuggested(page, { selected, word }) {
  for (let attempt = 1; attempt <= 10; attempt++) {
    await page.keyboard.type(word, { delay: 400 });
    if (await becomes(completion(page, { selected, word }), "visible", 5000)) {
      return;
    }
    console.log("# The word suggestions didn't open. Trying again.");
    await press(page, ["Escape", ...Array(word.length).fill("Backspace")]);
  }
  throw new Error(`VS Code doesn't suggest \`${selected}\``);
}

/** Locates the completion `selected` while it has the focus. `word` is the part of the name before the cursor. */
function completion(page, { selected, word }) {
  const focused = page.locator(".suggest-widget.visible .monaco-list-row.focused .label-name");
  // Require the highlight too, because it shows that the list has caught up with the last key.
  return focused.filter({ hasText: new RegExp(`^${selected}$`) }).filter({ has: page.locator(`.highlight:text-is("${word}")`) });
}

/** Saves the open file, and returns its lines. */
async function save(page, file) {
  await page.locator(".tab.active.dirty").waitFor();
  await page.keyboard.press("Control+S");
  await page.locator(".tab.active.dirty").waitFor({ state: "detached" });
  return readFileSync(file, "utf8").split("\n");
}

async function press(page, keys) {
  for (const key of keys) {
    await page.keyboard.press(key);
  }
}
