// The playground in a real Chromium, and the server in Node on real files.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

const web = fileURLToPath(new URL("../../editors/web/", import.meta.url));
const require = createRequire(`${web}package.json`);
const { chromium } = require("playwright-core");
const rpc = require("vscode-jsonrpc/node");

const ADDRESS = "http://localhost/";
const HOSTS = 'locals {\n  hosts = [{ id = "i-1" }]\n  ids   = local.hosts.*.id\n}';

let browser;
let page;

before(async () => {
  browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });
  page = await openPage("");
});

after(() => browser.close());

/** Opens the playground. Its files come from the disk instead of a web host. */
async function openPage(link, without = "nothing") {
  const opened = await browser.newPage();
  opened.setDefaultTimeout(60_000);
  await opened.route(`${ADDRESS}**`, (route) => {
    const { pathname } = new URL(route.request().url());
    const file = pathname === "/" ? "/index.html" : pathname;
    return file.endsWith(without) ? route.abort() : route.fulfill({ path: `${web}dist/playground${file}` });
  });
  await opened.goto(ADDRESS + link);
  return opened;
}

const editorOf = (opened) => opened.getByRole("textbox", { name: "Terraform code" });
const splat = (opened, code) => opened.locator(".cm-line", { hasText: code }).locator(".splat");

/** Replaces the editor's text. With Playwright's `fill`, an answer from the server can undo the selection. */
async function setText(opened, text) {
  await editorOf(opened).press("ControlOrMeta+A");
  await opened.keyboard.press("Delete");
  await opened.keyboard.insertText(text);
}

test("`npm start` only listens on loopback", async (context) => {
  const server = spawn("npm", ["start", "--silent"], { cwd: web, env: { ...process.env, NO_COLOR: "1" } });
  context.after(() => server.stdin.end()); // esbuild stops when its input ends.
  const [banner] = await once(server.stderr.setEncoding("utf8"), "data");
  assert.deepEqual(banner.match(/(?<=http:\/\/).*(?=:\d+)/g), ["127.0.0.1"]);
});

test("the page opens on a splat, with its value", async () => {
  await page.locator("#here", { hasText: "The id of each of the 2 elements" }).waitFor();
  await page.locator("#here pre", { hasText: '["i-1", "i-2"]' }).waitFor();
  await page.locator(".explained", { hasText: "local.hosts[*].id" }).waitFor();
});

test("the page links to the licenses of its libraries, its fonts and Python", async () => {
  const link = await page.getByRole("link", { name: "Third-party licenses" }).getAttribute("href");
  const notices = await openPage(link);
  const text = await notices.locator("body").innerText();
  await notices.close();
  for (const words of ["Marijn Haverbeke", "SIL Open Font License", "Copyright © 2017 Erez Shinan", "\npyodide ", "\nCPython "]) {
    assert.ok(text.includes(words), words);
  }
});

test("a finding is explained, and a click applies a fix", async () => {
  await page.getByLabel("Examples").selectOption("Get all ids with for_each");
  await page.locator("#here", { hasText: "aws_subnet.private uses for_each, so it's a map, not a list" }).waitFor();
  await splat(page, "value").hover();
  await page.locator(".cm-tooltip", { hasText: "Probably meant" }).waitFor();
  await page.getByRole("button", { name: "values(aws_subnet.private)[*].id" }).click();
  await page.locator(".cm-line", { hasText: "value = values(aws_subnet.private)[*].id" }).waitFor();
  await page.locator("#all", { hasText: "No findings" }).waitFor();
});

test("a loop says why it fails, also away from its finding", async () => {
  await setText(page, 'locals {\n  hosts = [{ id = "a" }]\n  ids = [for w in local.hosts[*].id : w.id]\n}');
  await page.locator("#all", { hasText: "is a string" }).waitFor();
  await page.locator(".cm-line", { hasText: "ids" }).getByText("for", { exact: true }).hover();
  const tooltip = page.locator(".cm-tooltip", { hasText: "Probably meant" });
  assert.equal(await tooltip.locator(".sentence").innerText(), "Fails: w is a string, so it has no id");
  assert.doesNotMatch(await page.locator("#all").innerText(), /can be written as a splat/);
});

test("values are listed for each instance", async () => {
  await page.getByLabel("Examples").focus();
  await page.getByLabel("Examples").selectOption("See the value in each instance");
  await page.locator("#here pre", { hasText: '["web"] = [80, 443]' }).waitFor();
  await page.locator(".cm-line", { hasText: "cidrsubnet" }).click({ position: { x: 30, y: 10 } }); // On `range`.
  await page.locator("#here pre", { hasText: '["db"]  = "10.0.2.0/24"' }).waitFor();
});

test("values are listed for each iteration of a nested loop", async () => {
  await page.getByLabel("Examples").focus();
  await page.getByLabel("Examples").selectOption("Follow a nested loop");
  await page.locator(".cm-line", { hasText: "cidrsubnet" }).click({ position: { x: 85, y: 10 } }); // On `cidr`.
  await page.locator("#here pre", { hasText: '["prod"][1] = "10.0.1.0/24"' }).waitFor();
});

test("a splat shows the arguments as written", async () => {
  await setText(page, 'resource "a" "b" {\n  count = 2\n  port = 80 + count.index\n}\nports = a.b[*].port');
  await page.locator("#here h2", { hasText: "As written" }).waitFor();
  await page.locator("#here pre", { hasText: "[1] = 81" }).waitFor();
});

test("a length is shown in words", async () => {
  await setText(page, 'variable "n" { default = 2 }\nresource "a" "b" { count = var.n }\nids = a.b[*].id');
  await page.locator("#here pre", { hasText: "2 instances" }).waitFor();
});

test("a legacy splat that fails shows what it means, and what was probably meant", async () => {
  await setText(page, 'hosts = [{ nics = [{ ip = "a" }] }]\nips = local.hosts.*.nics[0].ip');
  await page.locator("#here", { hasText: /It means\[for o in local.hosts : o.nics\]\[0\].ipProbably meant\[for o in local.hosts : o.nics\[0\].ip\]/ }).waitFor();
});

test("what was probably meant keeps its warning", async () => {
  await setText(page, 'hosts = { web = { ip = "a" } }\nip = local.hosts.*.ip[0]');
  await page.locator("#here h2", { hasText: "Probably meant (sorted by key)" }).waitFor();
});

test("what was probably meant names other code that it replaces", async () => {
  await setText(page, 'hosts = [{ ip = "a" }]\nall = [local.hosts]\nips = local.all[*].ip');
  await page.locator("#here h2", { hasText: "Probably meant, instead of [local.hosts] in local.all" }).waitFor();
});

test("attributes are completed", async () => {
  await setText(page, 'resource "aws_instance" "web" {\n  count = 2\n}\n\nlocals {\n}');
  await page.locator(".cm-line", { hasText: "locals {" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type("\nips = aws_instance.web[*].");
  await page.locator(".cm-tooltip-autocomplete", { hasText: "private_ip" }).waitFor();
});

test("plain references are completed", async () => {
  await setText(page, 'variable "zones" {}\n');
  await page.keyboard.type("names = var.");
  await page.locator(".cm-tooltip-autocomplete", { hasText: "zones" }).waitFor();
});

test("new lines are indented", async () => {
  await setText(page, "");
  await page.keyboard.type("locals {\nids = [\n1,\n2");
  assert.equal(await editorOf(page).innerText(), "locals {\n  ids = [\n    1,\n    2\n  ]\n}");
});

test("each example starts at something that's explained", async () => {
  const options = await page.getByLabel("Examples").locator("option:not([hidden])").allTextContents();
  assert.ok(options.length > 5);
  for (const label of options) {
    await setText(page, "");
    await page.locator("#here", { hasText: "Move the cursor to a splat" }).waitFor();
    await page.getByLabel("Examples").focus();
    await page.getByLabel("Examples").selectOption({ label });
    await page.locator(".explained, #here .finding").first().waitFor();
  }
});

test("a bare expression is explained and converted", async () => {
  await setText(page, "var.list[*].id");
  await page.locator("#here pre", { hasText: "[for o in var.list : o.id]" }).waitFor();
  await page.getByRole("button", { name: "Convert to a for expression" }).click();
  assert.equal(await editorOf(page).innerText(), "[for o in var.list : o.id]");
});

test("a long type has an attribute on each line", async () => {
  const type = "object({ availability_zone = string, cidr_block = string, is_public = bool })";
  await setText(page, `variable "nets" { type = list(object({ subnet = ${type} })) }\nvar.nets[*].subnet`);
  const shown = page.locator("#here pre", { hasText: "availability_zone" });
  assert.match(await shown.innerText(), /^list\(object\(\{\n {2}availability_zone = string\n/);
});

test("the panel survives an answer about a line that's gone", async () => {
  await setText(page, "\n\nvar.old[*].id");
  await page.locator("#here", { hasText: "var.old" }).waitFor();
  await editorOf(page).evaluate((editor) => {
    // The first key asks for a hover, and the others delete the text before the answer can arrive.
    for (const key of [{ key: "ArrowLeft" }, { key: "a", ctrlKey: true }, { key: "Backspace" }]) {
      editor.dispatchEvent(new KeyboardEvent("keydown", key));
    }
  });
  await page.locator("#here", { hasText: "Move the cursor to a splat" }).waitFor();
});

test("an attribute without a block is checked and fixed", async () => {
  await setText(page, "subnet_ids = aws_subnet.private.*.id");
  await page.getByRole("button", { name: "aws_subnet.private[*].id" }).click();
  assert.equal(await editorOf(page).innerText(), "subnet_ids = aws_subnet.private[*].id");
});

test("a syntax error is shown until it's corrected", async () => {
  await setText(page, 'ids = ["😀" "b"]');
  await page.locator("#all", { hasText: 'Unexpected "b"' }).waitFor();
  assert.equal(await page.locator(".cm-lintRange-error").innerText(), '"b"');
  await setText(page, 'ids = ["😀", "b"]');
  await page.locator("#all", { hasText: "No findings" }).waitFor();
});

test("a splat that fails isn't offered as a `for` that fails", async () => {
  await setText(page, 'hosts = [{ name = "web" }]\nlocal.hosts[*].nmae');
  await page.locator("#here", { hasText: "nmae" }).waitFor();
  assert.doesNotMatch(await page.locator("#here").innerText(), /o\.nmae/);
});

test("text from the code stays text", async () => {
  const markup = "`` ![](http://127.0.0.1/) <img src=x onerror=alert()>";
  await setText(page, `locals {\n  hosts = [{ id = "${markup}" }]\n  ids = local.hosts[*].id\n}`);
  await splat(page, "ids").hover();
  await page.locator(".cm-tooltip", { hasText: markup }).waitFor();
  await splat(page, "ids").click();
  await page.locator("#here", { hasText: markup }).waitFor();
  assert.equal(await page.locator("img").count(), 0);
});

test("a link opens its text, even if a part is missing", async () => {
  await setText(page, HOSTS);
  await page.getByRole("button", { name: "Copy link" }).click();
  await page.getByRole("button", { name: "Copied" }).waitFor();
  const link = new URL(page.url()).hash;

  const other = await openPage(link);
  assert.equal(await editorOf(other).innerText(), HOSTS);
  await other.locator("#here", { hasText: "legacy-splat" }).waitFor();
  await other.goto(ADDRESS + link.slice(0, -20));
  await other.getByText("This link was cut off.").waitFor();
  assert.match(await editorOf(other).innerText(), /^locals \{\n  hosts/);
});

test("a link from an earlier version opens", async () => {
  const link = "yy8tKSgtUVCqUFKo5lJQKEvMKU1VsFUoSyzSy8gvLinW09LLTFFQViguyEks0c0ptlLITM_LL0qNzklNT0yu1AWLxyoc3vOoac2H-TMauGq5AA";
  const other = await openPage(`#text=${link}`);
  await other.locator(".cm-line", { hasText: "var.hosts.*.id # splat-ls: ignore[legacy-splat] ü€😀" }).waitFor();
});

test("without the server, the text can still be edited and saved", async () => {
  const broken = await openPage("", "snapshot.gz");
  await broken.getByRole("button", { name: "Try again" }).waitFor();
  await setText(broken, HOSTS);
  await broken.waitForURL(/#text=/);
});

test("in Node, the server reads the module's other files, and notices invalid UTF-8", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "splat-ls-"));
  writeFileSync(path.join(folder, "disks.tf"), 'resource "aws_disk" "all" {\n  for_each = {}\n}\n');
  const server = spawn(process.execPath, [`${web}dist/node/server.mjs`, "--stdio"], { stdio: ["pipe", "pipe", "inherit"] });
  const editor = rpc.createMessageConnection(new rpc.StreamMessageReader(server.stdout), new rpc.StreamMessageWriter(server.stdin));
  editor.listen();
  try {
    const found = new Promise((resolve) => editor.onNotification("textDocument/publishDiagnostics", resolve));
    await editor.sendRequest("initialize", { processId: process.pid, rootUri: pathToFileURL(folder).href, capabilities: {} });
    await editor.sendNotification("initialized", {});
    const uri = pathToFileURL(path.join(folder, "main.tf")).href;
    const text = "locals {\n  é = aws_disk.all[*].id\n}\n";
    await editor.sendNotification("textDocument/didOpen", { textDocument: { uri, languageId: "terraform", version: 1, text } });
    const { diagnostics } = await found;
    assert.deepEqual(diagnostics.map(({ code }) => code), ["map-splat"]);

    // A Latin-1 byte has to reach the server, so that the file gets no edits.
    const warned = new Promise((resolve) => editor.onNotification("window/showMessage", resolve));
    const params = { textDocument: { uri, version: 2 }, contentChanges: [{ text: "# é\nlocals { a = var.a.*.id }" }] };
    const change = JSON.stringify({ jsonrpc: "2.0", method: "textDocument/didChange", params });
    server.stdin.write(`Content-Length: ${change.length}\r\n\r\n${change}`, "latin1");
    const request = { textDocument: { uri }, range: diagnostics[0].range, context: { diagnostics, only: ["source.fixAll"] } };
    assert.deepEqual(await editor.sendRequest("textDocument/codeAction", request), []);
    assert.match((await warned).message, /line 1 isn't valid UTF-8/);
    await editor.sendRequest("shutdown");
    await editor.sendNotification("exit");
    assert.deepEqual(await once(server, "exit"), [0, null]);
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
});
