// The playground in a real Chromium, and the server in Node on real files.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";

const web = fileURLToPath(new URL("../../editors/web/", import.meta.url));
const require = createRequire(`${web}package.json`);
const { chromium } = require("playwright-core");
const rpc = require("vscode-jsonrpc/node");

const ADDRESS = "http://localhost/";
const HOSTS = 'locals {\n  hosts = [{ id = "i-1" }]\n  ids   = local.hosts.*.id\n}';
const IDIOMS = `variable "on" { type = bool }
resource "aws_vpc" "main" { count = var.on ? 1 : 0 }
output "id" { value = join("", aws_vpc.main[*].id) }
output "arn" { value = element(concat(aws_vpc.main.*.arn, [""]), 0) }`;
const CONVERTED = `variable "on" { type = bool }
resource "aws_vpc" "main" { count = var.on ? 1 : 0 }
output "id" { value = try(aws_vpc.main[0].id, "") }
output "arn" { value = try(aws_vpc.main[0].arn, "") }`;
/** The names are as long as those in public modules. */
const LONG_IDIOMS = `variable "enabled" { type = bool }
variable "transit_gateway_vpc_attachment_appliance_mode_support_for_secondary_region_enabled" { type = bool }
resource "aws_elasticache_replication_group" "default" {
  count = var.enabled && var.transit_gateway_vpc_attachment_appliance_mode_support_for_secondary_region_enabled ? 1 : 0
}
variable "size" { type = number }
resource "aws_ec2_transit_gateway_route_table_association" "secondary_region" { count = var.size }
id = join("", aws_elasticache_replication_group.default[*].id)
arn = element(concat(aws_elasticache_replication_group.default[*].arn, [""]), 0)
first = element(aws_ec2_transit_gateway_route_table_association.secondary_region[*].id, 0)`;
const EIGHT_IDIOMS = `variable "on" { type = bool }
resource "aws_vpc" "main" { count = var.on ? 1 : 0 }
resource "aws_subnet" "private" { count = 2 }
resource "aws_instance" "web" {
  count     = 3
  subnet_id = element(aws_subnet.private[*].id, count.index)
}
a = join("", aws_vpc.main[*].id)
b = join("", aws_subnet.private[*].id)
c = join("", aws_vpc.main[*].arn)
d = element(aws_subnet.private[*].id, 0)
e = element(concat(aws_vpc.main[*].id, [""]), 0)
f = join("", aws_vpc.missing[*].id)
g = coalescelist(aws_vpc.main[*].arn, [""])[0]`;
const BROKEN_REFERENCES = `resource "aws_subnet" "private" { for_each = toset(["a", "b"]) }
output "ids" { value = aws_subnet.private[*].id }
output "arns" { value = aws_subnet.private[*].arn }`;
const UPDATE_REFERENCES = "Update all 2 references to aws_subnet.private";
const REMINDER = /^Warning: To avoid being destroyed, instances need moved blocks if the keys of aws_subnet\.private have changed\./;
const TYPO_EXAMPLE = readFileSync(`${web}examples/11-find-a-typo.tf`, "utf8").trim();
const FIRST_EXAMPLE = readFileSync(`${web}examples/01-get-all-ids.tf`, "utf8").trim();
const PHONE = { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true };
/** A common phone, without the room that its browser's bars take. */
const WIDER_PHONE = { ...PHONE, viewport: { width: 390, height: 664 } };
/** For the tests that don't need Python, which takes seconds to start. */
const NO_SERVER = { files: { "snapshot.bin": (route) => route.abort() } };

let browser;
let page;

before(async () => {
  browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });
  page = await openPage("");
});

after(() => browser.close());

/**
 * Opens the playground. Its files come from the disk instead of a web host, unless `files` has a handler for their name.
 *
 * Pages with the same `profile` are tabs of one browser.
 */
async function openPage(link, { device = {}, files = {}, profile = browser } = {}) {
  const opened = await profile.newPage(device);
  opened.setDefaultTimeout(60_000);
  await opened.route(`${ADDRESS}**`, (route) => {
    const { pathname } = new URL(route.request().url());
    const file = pathname === "/" ? "/index.html" : pathname;
    const serve = files[path.basename(file)];
    return serve ? serve(route) : route.fulfill({ path: `${web}dist/playground${file}` });
  });
  await opened.goto(ADDRESS + link);
  return opened;
}

/** Opens the playground for one test. */
async function openOwnPage(context, link, options) {
  const opened = await openPage(link, options);
  context.after(() => opened.close());
  return opened;
}

const linkTo = (text) => `#text=${deflateRawSync(text).toString("base64url")}`;
const buttonOf = (opened, name) => opened.getByRole("button", { name, exact: true });
const editorOf = (opened) => opened.getByRole("textbox", { name: "Terraform code" });
const splat = (opened, code) => opened.locator(".cm-line", { hasText: code }).locator(".splat");

/** Replaces the editor's text. With Playwright's `fill`, an answer from the server can undo the selection. */
async function setText(opened, text) {
  await editorOf(opened).press("ControlOrMeta+A");
  await opened.keyboard.press("Delete");
  await opened.keyboard.insertText(text);
}

async function pickExample(opened, name) {
  const oldText = await opened.locator(".cm-content").innerText();
  await buttonOf(opened, "Examples").click();
  await buttonOf(opened, name).click();
  await opened.waitForFunction((text) => document.querySelector(".cm-content").innerText !== text, oldText);
}

const copiesOf = (opened) => opened.getByRole("group", { name: "Restore earlier code" }).getByRole("button");

/** Opens the menu, and unfolds its older copies. */
async function showAllCopies(opened) {
  await buttonOf(opened, "Examples").click();
  const older = opened.getByText(/^\d+ older$/);
  if (await older.isVisible()) {
    await older.click();
  }
}

/** Picks a copy from the menu, by default the newest one. Waits until the editor shows `text`. */
async function restore(opened, text, index = 0) {
  await showAllCopies(opened);
  await copiesOf(opened).nth(index).click({ timeout: 5000 });
  await waitForText(opened, text);
}

/** Returns the size and the line that the menu shows for each copy. */
async function copyLabels(opened) {
  await showAllCopies(opened);
  const labels = await copiesOf(opened).allInnerTexts();
  await opened.keyboard.press("Escape");
  return labels.map((label) => label.split("\n"));
}

/** Picks an example. Then checks that the menu offers exactly `texts`, by restoring each. */
async function checkCopiesAfterExample(opened, texts) {
  await pickExample(opened, "Join inner lists");
  const labels = await copyLabels(opened);
  assert.equal(labels.length, texts.length, JSON.stringify(labels));
  for (const [index, text] of texts.entries()) {
    await restore(opened, text, index);
  }
}

/** Pastes `text` over the selection. One Undo takes back exactly one paste. */
async function paste(opened, text) {
  await opened.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await opened.evaluate((pasted) => navigator.clipboard.writeText(pasted), text);
  await editorOf(opened).press("ControlOrMeta+V");
}

async function pasteOverAll(opened, text) {
  await editorOf(opened).press("ControlOrMeta+A");
  await paste(opened, text);
}

async function typeOverAll(opened, text) {
  await editorOf(opened).press("ControlOrMeta+A");
  await opened.keyboard.type(text);
}

/** Fills the menu with `count` copies, and leaves the editor empty. Returns the copies, newest first. */
async function makeCopies(opened, count) {
  const texts = Array.from({ length: count }, (_, number) => `number = ${number}`);
  for (const text of [...texts, ""]) {
    await setText(opened, text);
  }
  return texts.reverse();
}

async function append(opened, text) {
  await editorOf(opened).press("ControlOrMeta+End");
  await paste(opened, text);
}

/** Waits until the editor shows exactly `text`. */
async function waitForText(opened, text) {
  await opened.waitForFunction((wanted) => {
    const lines = [...document.querySelectorAll(".cm-line")];
    return lines.length > 0 && lines.map((line) => line.textContent).join("\n") === wanted;
  }, text);
}

/** Runs `act`, which has to edit the text once. Returns the headings of the list of findings, up to `lastHeading`. */
async function headingsAfter(opened, act, lastHeading) {
  const headings = await opened.evaluateHandle(() => {
    const seen = [];
    const text = () => document.querySelector(".cm-content").textContent;
    const oldText = text();
    const record = () => text() !== oldText && seen.push(document.querySelector("#all h2").textContent);
    new MutationObserver(record).observe(document.body, { childList: true, characterData: true, subtree: true });
    return seen;
  });
  await act();
  await opened.waitForFunction(([seen, last]) => seen.at(-1) === last, [headings, lastHeading]);
  return [...new Set(await headings.jsonValue())];
}

/** Keeps the server's findings from the page, until the returned function is called. Other messages still arrive. */
async function holdFindings(opened) {
  const hold = await opened.workers()[0].evaluateHandle(() => {
    const post = globalThis.postMessage.bind(globalThis);
    const held = [];
    globalThis.postMessage = (message) => (message.includes("publishDiagnostics") ? held.push(message) : post(message));
    function release() {
      globalThis.postMessage = post;
      held.forEach((message) => post(message));
    }
    return { release };
  });
  return () => hold.evaluate(({ release }) => release());
}

const stayingIdiomsOf = (opened) => opened.locator("#all h2:has-text('converted automatically') + ol button");

/** Returns the line and the reason of each listed idiom that stays. */
async function stayingIdioms(opened) {
  const entries = await stayingIdiomsOf(opened).allInnerTexts();
  return entries.map((entry) => entry.split("\n"));
}

/** Returns the texts in an element that stick out of its sides, or out of the screen. */
function overflowingTexts(locator) {
  return locator.evaluate((box) => {
    const left = Math.max(box.getBoundingClientRect().left, 0);
    const right = Math.min(box.getBoundingClientRect().right, document.documentElement.clientWidth);
    const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
    const overflowing = [];
    while (texts.nextNode()) {
      const range = new Range();
      range.selectNode(texts.currentNode);
      if ([...range.getClientRects()].some((line) => line.left < left || line.right > right)) {
        overflowing.push(range.toString());
      }
    }
    return overflowing;
  });
}

/** Fails unless the first button at the cursor can be seen without scrolling. */
async function checkButtonInView(phone) {
  const button = await phone.locator("#here button").first().boundingBox();
  const side = await phone.locator("aside").boundingBox();
  assert.ok(button.y >= side.y, "The button is above the panel.");
  assert.ok(button.y + button.height <= phone.viewportSize().height, "The button is below the screen.");
}

/** Returns how often `words` occur in what the panel says about the cursor's position. */
async function timesShown(opened, words) {
  const text = await opened.locator("#here").innerText();
  return text.split(words).length - 1;
}

/** Stops the page's timers, so that the address stays as it is. */
async function stopTimers(opened) {
  await editorOf(opened).waitFor();
  await opened.evaluate(() => (globalThis.setTimeout = () => 0));
}

/** Runs in the page. */
function blockSiteData() {
  Object.defineProperty(globalThis, "sessionStorage", {
    get() {
      throw new DOMException("Access is denied for this document.", "SecurityError");
    },
  });
}

/** Runs in the page. */
function turnStorageOff() {
  Object.defineProperty(globalThis, "sessionStorage", { value: null });
}

/** Runs in the page. */
function fillStorage() {
  Storage.prototype.setItem = () => {
    throw new DOMException("The quota has been exceeded.", "QuotaExceededError");
  };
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
  await pickExample(page, "Get all ids with for_each");
  await page.locator("#here", { hasText: "aws_subnet.private uses for_each, so it's a map, not a list" }).waitFor();
  await splat(page, "value").hover();
  await page.locator(".cm-tooltip", { hasText: "Probably meant" }).waitFor();
  await page.getByRole("button", { name: "values(aws_subnet.private)[*].id" }).click();
  await page.locator(".cm-line", { hasText: "value = values(aws_subnet.private)[*].id" }).waitFor();
  await page.locator("#all", { hasText: "No findings" }).waitFor();
});

test("a repair follows a `moved` block", async (context) => {
  const text = `resource "terraform_data" "web" { for_each = toset(["blue", "green"]) }
output "first" { value = terraform_data.web[0].id }
moved {
  from = terraform_data.web[0]
  to   = terraform_data.web["green"]
}`;
  const opened = await openOwnPage(context, linkTo(text));
  await opened.getByRole("button", { name: 'terraform_data.web["green"].id' }).first().click();
  await opened.locator(".cm-line", { hasText: 'value = terraform_data.web["green"].id' }).waitFor();
  await opened.locator("#all", { hasText: "No findings" }).waitFor();
});

test("an action's message is shown for as long as the action's text is", async (context) => {
  const own = await openOwnPage(context, linkTo(BROKEN_REFERENCES));
  const alert = own.getByRole("alert");
  await buttonOf(own, UPDATE_REFERENCES).click();
  await own.locator("#all", { hasText: "No findings" }).waitFor();
  assert.match(await alert.innerText(), REMINDER);
  const code = await alert.locator("code").allInnerTexts();
  assert.deepEqual(code.slice(0, 2), ["moved", "aws_subnet.private"]);

  await splat(own, '"arns"').click();
  await own.locator(".explained", { hasText: "arn" }).waitFor();
  assert.match(await alert.innerText(), REMINDER, "after a move of the cursor");
  await buttonOf(own, "Undo").click();
  assert.equal(await alert.innerText(), "", "after Undo");
  await buttonOf(own, "Redo").click();
  assert.match(await alert.innerText(), REMINDER, "after Redo");
  await append(own, "\n# A comment");
  await own.locator(".cm-line", { hasText: "# A comment" }).waitFor();
  assert.equal(await alert.innerText(), "", "after an edit");
  await buttonOf(own, "Undo").click();
  assert.match(await alert.innerText(), REMINDER, "after undoing that edit");
  await pickExample(own, "Get all ids with for_each");
  assert.equal(await alert.innerText(), "", "in an example");
  await own.getByRole("button", { name: "values(aws_subnet.private)[*].id" }).click();
  await own.locator("#all", { hasText: "No findings" }).waitFor();
  assert.equal(await alert.innerText(), "", "after an action without a message");
});

test("on a phone, an action's message is in view", async (context) => {
  const phone = await openOwnPage(context, linkTo(BROKEN_REFERENCES), { device: PHONE });
  const alert = phone.getByRole("alert");
  await buttonOf(phone, UPDATE_REFERENCES).tap();
  await phone.locator("#all", { hasText: "No findings" }).waitFor();
  assert.match(await alert.innerText(), REMINDER);
  const message = await alert.boundingBox();
  const side = await phone.locator("aside").boundingBox();
  assert.ok(message.y >= side.y, "The message is above the panel.");
  assert.ok(message.y + message.height <= PHONE.viewport.height, "The message is below the screen.");
  assert.deepEqual(await overflowingTexts(alert), []);
});

test("a click converts the old idioms, and one Undo restores them", async (context) => {
  const own = await openOwnPage(context, linkTo(IDIOMS));
  await own.locator("#all", { hasText: "3 findings" }).waitFor();
  await splat(own, "join(").first().click();
  await own.locator("#here p", { hasText: "aws_vpc.main has count = var.on ? 1 : 0" }).waitFor();
  await own.locator("#here button", { hasText: "main[0].id" }).waitFor();
  const [first, second, third] = await own.locator("#here button").allInnerTexts();
  assert.match(first, /^try\(aws_vpc.main\[0\].id, ""\)/);
  assert.equal(second, "Convert old idioms in this file (same warning)");
  assert.match(third, /^Convert to one\(aws_vpc.main\[\*\].id\)/);
  await buttonOf(own, second).click();
  await waitForText(own, CONVERTED);
  await buttonOf(own, "Undo").click();
  await waitForText(own, IDIOMS);
});

test("the idioms that stay are listed with their reasons, also after converting the file", async (context) => {
  const own = await openOwnPage(context, "");
  await pasteOverAll(own, EIGHT_IDIOMS);
  await own.locator("#all h2", { hasText: "4 old idioms aren't converted automatically" }).waitFor();
  const listed = await stayingIdioms(own);
  assert.deepEqual(listed.map(([line]) => line), ["6", "9", "11", "13"]);
  assert.equal(new Set(listed.map(([, reason]) => reason)).size, 4);

  await own.locator("#all button", { hasText: "is an old idiom" }).first().click();
  // Wait for the new buttons, because the last idiom has one with the same title, which would lose the focus.
  await own.locator("#here button", { hasText: "main[0].id" }).waitFor();
  await own.getByRole("button", { name: "Convert old idioms in this file" }).press("Enter");
  await own.locator(".cm-line", { hasText: "g = try(" }).waitFor();
  await own.locator("#all h2", { hasText: /^(No findings|1 finding)$/ }).waitFor();
  assert.deepEqual(await stayingIdioms(own), listed);

  await stayingIdiomsOf(own).first().click();
  await own.locator("#here", { hasText: listed[0][1] }).waitFor();
});

test("the list of idioms that stay follows edits", async (context) => {
  const own = await openOwnPage(context, linkTo(EIGHT_IDIOMS));
  await stayingIdiomsOf(own).first().waitFor();
  const lines = async () => (await stayingIdioms(own)).map(([line]) => line);
  await editorOf(own).press("ControlOrMeta+Home");
  await own.keyboard.press("Enter");
  assert.deepEqual(await lines(), ["7", "10", "12", "14"]);
  await setText(own, EIGHT_IDIOMS.replace("count     = 3", "count     = 2"));
  await own.locator("#all h2", { hasText: "3 old idioms" }).waitFor();
  assert.deepEqual(await lines(), ["9", "11", "13"]);
  await pickExample(own, "Get all ids");
  assert.deepEqual(await lines(), []);
});

test("the example of old idioms has one that stays", async () => {
  await pickExample(page, "Modernize old idioms");
  await page.locator("#all h2", { hasText: "2 findings" }).waitFor();
  await page.locator("#all h2", { hasText: "1 old idiom isn't converted automatically" }).waitFor();
  assert.match(await stayingIdiomsOf(page).innerText(), /wrap/);
});

test("`try` around an instance is explained, even if its `count` isn't quoted", async () => {
  await setText(page, 'resource "aws_vpc" "main" { count = 1 }\ntry(aws_vpc.main[0].id, "")');
  await page.keyboard.press("Home");
  await page.locator("#here .sentence", { hasText: "or the fallback" }).waitFor();
  assert.equal(await timesShown(page, "count"), 0);
});

test("an example, a fix and Undo get no verdict until the check has finished", async (context) => {
  const own = await openOwnPage(context, "");
  await own.locator("#all", { hasText: "No findings" }).waitFor();
  const pick = () => pickExample(own, "Get all ids with for_each");
  assert.deepEqual(await headingsAfter(own, pick, "1 finding"), ["Checking…", "1 finding"]);
  const fix = () => buttonOf(own, "values(aws_subnet.private)[*].id").click();
  assert.deepEqual(await headingsAfter(own, fix, "No findings"), ["Checking…", "No findings"]);
  const undo = () => buttonOf(own, "Undo").click();
  assert.deepEqual(await headingsAfter(own, undo, "1 finding"), ["Checking…", "1 finding"]);
});

test("a half-typed name gets its finding later while the completion menu is open", async (context) => {
  const own = await openOwnPage(context, linkTo('hosts = [{ name = "web" }]\nnames = local.hosts[*]'));
  await own.locator("#all", { hasText: "No findings" }).waitFor();
  await editorOf(own).press("ControlOrMeta+End");
  await own.keyboard.type(".n");
  await own.locator(".cm-tooltip-autocomplete").waitFor();
  const start = Date.now();
  await own.keyboard.type("a");
  await own.locator("#all h2", { hasText: "1 finding" }).waitFor();
  assert.ok(Date.now() - start > 4000);
});

test("typing gets no verdict until the check has finished, even if a name looks unfinished", async (context) => {
  const own = await openOwnPage(context, linkTo('hosts = [{ name = "web" }]\nnames = local.hosts[*].name'));
  await own.locator("#all", { hasText: "No findings" }).waitFor();
  await editorOf(own).press("ControlOrMeta+End");
  const shorten = () => own.keyboard.press("Backspace");
  assert.deepEqual(await headingsAfter(own, shorten, "1 finding"), ["Checking…", "1 finding"]);
});

test("a loop says why it fails, also away from its finding", async () => {
  await setText(page, 'locals {\n  hosts = [{ id = "a" }]\n  ids = [for w in local.hosts[*].id : w.id]\n}');
  await page.locator("#all", { hasText: "is a string" }).waitFor();
  await page.locator(".cm-line", { hasText: "ids" }).getByText("for", { exact: true }).hover();
  const tooltip = page.locator(".cm-tooltip", { hasText: "Probably meant" });
  assert.equal(await tooltip.locator(".sentence").innerText(), "Fails: w is a string, so it has no id");
  assert.doesNotMatch(await page.locator("#all").innerText(), /can be written as a splat/);
});

test("a failure that both a finding and the hover name is shown once", async (context) => {
  const declarations = 'variable "on" { default = false }\nresource "aws_vpc" "main" { count = var.on ? 1 : 0 }';
  const failure = "Fails when var.on is false";
  const opened = await openOwnPage(context, linkTo(`${declarations}\noutput "id" { value = aws_vpc.main[0].id }`));
  await opened.locator("#here button", { hasText: "one(" }).waitFor();
  await opened.locator(".cm-line", { hasText: "output" }).getByText("0", { exact: true }).hover();
  const tooltip = await opened.locator(".cm-tooltip .explanation").innerText();
  assert.equal(tooltip.split(failure).length - 1, 1);
  await editorOf(opened).press("ControlOrMeta+End");
  await opened.keyboard.press("ArrowLeft");
  await opened.keyboard.press("ArrowLeft");
  await opened.locator(".explained", { hasText: "id" }).waitFor();
  assert.equal(await timesShown(opened, failure), 1);
  assert.equal(await opened.locator("#here .sentence").innerText(), "aws_vpc.main has no instances");
});

test("a hover keeps the sentences that its finding doesn't have", async () => {
  const disks = 'variable "disks" {\n  type = list(object({ size = number }))\n  default = null\n}';
  await setText(page, `${disks}\nvar.disks[*].size`);
  await page.locator("#here .finding", { hasText: "is null" }).waitFor();
  assert.equal(await page.locator("#here .sentence").innerText(), "The size of each element");
});

test("values are listed for each instance", async () => {
  await pickExample(page, "See the value in each instance");
  await page.locator("#here pre", { hasText: '["web"] = [80, 443]' }).waitFor();
  await page.locator(".cm-line", { hasText: "cidrsubnet" }).click({ position: { x: 30, y: 10 } }); // On `range`.
  await page.locator("#here pre", { hasText: '["db"]  = "10.0.2.0/24"' }).waitFor();
});

test("values are listed for each iteration of a nested loop", async () => {
  await pickExample(page, "Follow a nested loop");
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
  // The check ends after a pause, and leaves the menu open.
  await page.locator("#all h2", { hasText: "finding" }).waitFor();
  assert.ok(await page.locator(".cm-tooltip-autocomplete").isVisible());
});

test("new lines are indented", async () => {
  await setText(page, "");
  await page.keyboard.type("locals {\nids = [\n1,\n2");
  assert.equal(await editorOf(page).innerText(), "locals {\n  ids = [\n    1,\n    2\n  ]\n}");
});

test("each example starts at something that's explained", async () => {
  const options = await page.locator("#examples > button").allTextContents();
  assert.ok(options.length > 5);
  for (const label of options) {
    await setText(page, "");
    await page.locator("#here", { hasText: "Move the cursor to a splat" }).waitFor();
    await pickExample(page, label);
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

for (const punctuation of [".", ").", ",", "!", '">', "…"]) {
  test(`a link opens its whole text with ${punctuation} after it`, async (context) => {
    const own = await openOwnPage(context, linkTo(HOSTS) + punctuation, NO_SERVER);
    assert.equal(await editorOf(own).innerText(), HOSTS);
    assert.equal(await own.locator("#notice").textContent(), "");
  });
}

test("without the server, the text can still be edited and saved", async () => {
  const broken = await openPage("", NO_SERVER);
  await broken.getByRole("button", { name: "Try again" }).waitFor();
  await setText(broken, HOSTS);
  await broken.waitForURL(/#text=/);
  assert.ok(await broken.getByText("Checking…").isHidden());
});

test("picking the example that's already shown keeps its finding and explanation", async () => {
  await pickExample(page, "Get all ids with for_each");
  // Repeat the step, because the first time can coincide with a check that the earlier text has scheduled.
  for (let round = 0; round < 2; round++) {
    await page.locator("#all", { hasText: "1 finding" }).waitFor();
    const oldFinding = await page.locator("#all li", { hasText: "so it's a map" }).elementHandle();
    await buttonOf(page, "Examples").click();
    await buttonOf(page, "Get all ids with for_each").click();
    await oldFinding.waitForElementState("hidden");
    await page.locator("#here", { hasText: "so it's a map, not a list" }).waitFor();
    await page.locator("#all", { hasText: "1 finding" }).waitFor();
  }
});

test("pasting the same text over itself keeps its finding", async () => {
  await setText(page, HOSTS);
  for (let round = 0; round < 2; round++) {
    await page.locator("#all", { hasText: "Legacy splat" }).waitFor();
    await editorOf(page).press("ControlOrMeta+A");
    await page.keyboard.press("ControlOrMeta+C");
    await page.keyboard.press("ControlOrMeta+V");
    await page.locator(".cm-lintRange", { hasText: "hosts" }).first().waitFor();
  }
});

test("the Back button brings back the code that an example has replaced, also after a reload", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await setText(own, HOSTS);
  await pickExample(own, "Find a typo");
  await own.reload();
  await waitForText(own, TYPO_EXAMPLE);
  await own.goBack();
  await waitForText(own, HOSTS);
  await own.goForward();
  await waitForText(own, TYPO_EXAMPLE);
});

test("after Back and Forward, the edits of an entry can still be undone", async (context) => {
  const own = await openOwnPage(context, linkTo(HOSTS), NO_SERVER);
  await pickExample(own, "Find a typo");
  await editorOf(own).press("ControlOrMeta+A");
  await own.keyboard.type("z");
  await own.goBack();
  await waitForText(own, HOSTS);
  await own.goForward();
  await waitForText(own, "z");
  await buttonOf(own, "Undo").click();
  await waitForText(own, TYPO_EXAMPLE);
});

test("after Back or Forward, Undo doesn't bring in the text of another entry", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await setText(own, HOSTS);
  await pickExample(own, "Find a typo");
  await own.goBack();
  await waitForText(own, HOSTS);
  await editorOf(own).press("ControlOrMeta+Z");
  assert.equal(await editorOf(own).innerText(), HOSTS);
  assert.ok(await buttonOf(own, "Undo").isDisabled());
  await own.reload();
  assert.equal(await editorOf(own).innerText(), HOSTS);

  await own.goForward();
  await waitForText(own, TYPO_EXAMPLE);
  await editorOf(own).press("Enter"); // A new edit can be undone.
  await editorOf(own).press("ControlOrMeta+Z");
  await editorOf(own).press("ControlOrMeta+Z");
  await waitForText(own, TYPO_EXAMPLE);
});

test("a reload keeps the last keys, and the address catches up", async (context) => {
  const own = await openOwnPage(context, linkTo("a = 1"), NO_SERVER);
  await stopTimers(own);
  await editorOf(own).press("End");
  await own.keyboard.type("23");
  await own.reload();
  assert.equal(await editorOf(own).innerText(), "a = 123");
  await own.waitForURL((url) => url.hash !== linkTo("a = 1"));
  const other = await openOwnPage(context, new URL(own.url()).hash, NO_SERVER);
  assert.equal(await editorOf(other).innerText(), "a = 123");
});

test("a reload keeps the last keys if the address catches up while the reload is under way", async (context) => {
  const oldLink = linkTo("a = 1");
  const own = await openOwnPage(context, oldLink, NO_SERVER);
  await editorOf(own).press("End");
  await own.keyboard.type("2");
  await own.waitForURL((url) => url.hash !== oldLink);
  // Put the old link back, because Firefox loads the address that the page had when the reload began.
  await own.evaluate((link) => history.replaceState(history.state, "", link), oldLink);
  await own.reload();
  assert.equal(await editorOf(own).innerText(), "a = 12");
});

test("a reload keeps the text if the storage has no room for its draft", async (context) => {
  const own = await openOwnPage(context, linkTo("a = 1"), NO_SERVER);
  await editorOf(own).press("End");
  await own.keyboard.type("2");
  await own.evaluate(fillStorage);
  await own.keyboard.type("3");
  await buttonOf(own, "Copy link").click();
  await buttonOf(own, "Copied").waitFor();
  await own.reload();
  assert.equal(await editorOf(own).innerText(), "a = 123");
});

test("Back and Forward keep the last keys of each text", async (context) => {
  const own = await openOwnPage(context, linkTo("a = 1"), NO_SERVER);
  await stopTimers(own);
  await editorOf(own).press("End");
  await own.keyboard.type("2");
  await own.goto(ADDRESS + linkTo("b = 1"));
  await waitForText(own, "b = 1");
  await editorOf(own).press("End");
  await own.keyboard.type("3");
  await own.goBack();
  await waitForText(own, "a = 12");
  await own.goForward();
  await waitForText(own, "b = 13");
});

test("a reload keeps the text while the browser ignores changes of the address", async (context) => {
  const own = await openOwnPage(context, linkTo("a = 1"), NO_SERVER);
  await editorOf(own).waitFor();
  await own.evaluate(() => (history.replaceState = () => {})); // Playwright turns Chromium's own limit off.
  await setText(own, HOSTS);
  await buttonOf(own, "Copy link").click();
  await buttonOf(own, "Copied").waitFor();
  await own.reload();
  assert.equal(await editorOf(own).innerText(), HOSTS);
});

test("a text that's too large for a link gets a notice, and survives a reload", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  const comments = randomBytes(1_700_000).toString("base64").replace(/.{1,100}/g, "# $&\n");
  await pasteOverAll(own, `${comments}last = 1`);
  await own.getByText("This text is too large for a link.").waitFor();
  await own.reload();
  await editorOf(own).press("ControlOrMeta+End");
  await own.locator(".cm-line", { hasText: "last = 1" }).waitFor();
});

test("links and the Back button work where site data is blocked", async (context) => {
  const own = await openOwnPage(context, linkTo("a = 1"), NO_SERVER);
  await own.addInitScript(blockSiteData);
  await own.reload();
  await waitForText(own, "a = 1");
  await setText(own, HOSTS);
  await pickExample(own, "Find a typo");
  await own.goBack();
  await waitForText(own, HOSTS);
});

test("keys on the menu of examples change nothing until one is chosen", async (context) => {
  const own = await openOwnPage(context, linkTo(HOSTS), NO_SERVER);
  await waitForText(own, HOSTS);
  for (const key of ["Tab", "ArrowDown", "ArrowRight", "End", "f", "Enter", "Tab", "ArrowDown", "Tab"]) {
    await own.keyboard.press(key);
    assert.equal(await editorOf(own).innerText(), HOSTS, key);
  }
  await own.keyboard.press("Enter");
  await own.locator(".cm-line", { hasText: "aws_subnet.private[*].id" }).waitFor();
});

for (const [route, keys] of Object.entries({
  "Shift+Tab leaves its first entry": ["Tab", "Shift+Tab"],
  "Shift+Tab leaves its button": ["Shift+Tab"],
})) {
  test(`the menu closes when ${route}`, async (context) => {
    const own = await openOwnPage(context, "", NO_SERVER);
    await waitForText(own, FIRST_EXAMPLE);
    await buttonOf(own, "Examples").press("Enter");
    for (const key of keys) {
      assert.ok(await buttonOf(own, "Find a typo").isVisible());
      await own.keyboard.press(key);
    }
    await buttonOf(own, "Find a typo").waitFor({ state: "hidden", timeout: 5000 });
  });
}

test("the menu closes when Tab leaves its last entry, and the focus moves on", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await makeCopies(own, 1);
  await buttonOf(own, "Examples").press("Enter");
  for (const label of await own.locator("#examples button:visible").allInnerTexts()) {
    await own.keyboard.press("Tab");
    assert.equal(await own.locator(":focus").innerText(), label);
  }
  await own.keyboard.press("Tab");
  await buttonOf(own, "Find a typo").waitFor({ state: "hidden", timeout: 5000 });
  assert.equal(await own.locator(":focus").innerText(), "Undo");
});

test("the menu closes with a click on its button while an entry has the focus", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await waitForText(own, FIRST_EXAMPLE);
  await buttonOf(own, "Examples").click();
  await own.keyboard.press("Tab");
  await buttonOf(own, "Examples").click();
  assert.ok(await buttonOf(own, "Find a typo").isHidden());
});

test("the menu offers typed text that Back and another example have removed from the history", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await pickExample(own, "Filter a list");
  await setText(own, HOSTS);
  await own.goBack();
  await waitForText(own, FIRST_EXAMPLE);
  await checkCopiesAfterExample(own, [HOSTS]);
});

test("the menu offers pasted code without a fix that was undone", async (context) => {
  const own = await openOwnPage(context, "");
  await pasteOverAll(own, HOSTS);
  await own.locator("#all li button", { hasText: "Legacy splat" }).click();
  await buttonOf(own, "local.hosts[*].id").click();
  await waitForText(own, HOSTS.replace(".*", "[*]"));
  await editorOf(own).press("ControlOrMeta+Z");
  await checkCopiesAfterExample(own, [HOSTS]);
});

test("the menu offers pasted code after five other texts were typed over it", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await pasteOverAll(own, HOSTS);
  const attempts = [1, 2, 3, 4, 5].map((number) => `attempt = ${number}`);
  for (const attempt of attempts) {
    await typeOverAll(own, attempt);
  }
  await checkCopiesAfterExample(own, [...attempts.reverse(), HOSTS]);
});

test("the menu offers pasted code as it was before `[` was typed over it", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await pasteOverAll(own, HOSTS);
  await typeOverAll(own, "[");
  await checkCopiesAfterExample(own, [`[${HOSTS}]`, HOSTS]);
});

for (const [route, leave] of Object.entries({
  Back: (own) => own.goBack(),
  Forward: (own) => own.goForward(),
  "a link in the address bar": (own) => own.goto(ADDRESS + linkTo(TYPO_EXAMPLE)),
  "another page": (own) => own.goto(`${ADDRESS}ThirdPartyNotices.txt`).then(() => own.goto(ADDRESS + linkTo(TYPO_EXAMPLE))),
})) {
  test(`the menu offers code that was left for ${route}`, async (context) => {
    const own = await openOwnPage(context, linkTo(TYPO_EXAMPLE), NO_SERVER);
    await pickExample(own, "Get all ids");
    await pickExample(own, "Find a typo");
    await own.goBack();
    await waitForText(own, FIRST_EXAMPLE);
    await setText(own, HOSTS);
    await leave(own);
    await waitForText(own, TYPO_EXAMPLE);
    await checkCopiesAfterExample(own, [HOSTS]);
  });
}

test("a reload makes a copy, which later edits don't change", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await setText(own, HOSTS);
  await own.reload();
  await append(own, " # more");
  await checkCopiesAfterExample(own, [`${HOSTS} # more`, HOSTS]);
});

for (const [edit, keys, texts] of [
  ["deleting all lines makes a copy", ["ControlOrMeta+A", "Delete"], [HOSTS]],
  ["undoing the paste of all lines makes a copy", ["ControlOrMeta+Z"], [HOSTS]],
  ["deleting most lines makes a copy", ["ControlOrMeta+Home", "End", "ControlOrMeta+Shift+End", "Delete"], [HOSTS]],
  ["deleting one line makes no copy", ["ArrowUp", "ControlOrMeta+Shift+K"], [HOSTS.replace(/ {2}ids.*\n/, "")]],
]) {
  test(edit, async (context) => {
    const own = await openOwnPage(context, "", NO_SERVER);
    await pasteOverAll(own, HOSTS);
    for (const key of keys) {
      await own.keyboard.press(key);
    }
    await checkCopiesAfterExample(own, texts);
  });
}

test("the menu offers an example once it's been edited", async (context) => {
  const own = await openOwnPage(context, linkTo(TYPO_EXAMPLE), NO_SERVER);
  await append(own, " # mine");
  await checkCopiesAfterExample(own, [`${TYPO_EXAMPLE} # mine`]);
});

test("the menu offers no example that's only been fixed, even after Undo, Redo, Back and a reload", async (context) => {
  const own = await openOwnPage(context, linkTo(TYPO_EXAMPLE));
  const fixed = TYPO_EXAMPLE.replace("nmae", "name");
  await own.locator("#here li button").first().click();
  await waitForText(own, fixed);
  await buttonOf(own, "Convert to a for expression").press("Enter");
  await own.locator(".cm-line", { hasText: "[for " }).waitFor();
  await buttonOf(own, "Undo").click();
  await buttonOf(own, "Redo").click();
  await pickExample(own, "Get one id");
  await own.goBack();
  await own.locator(".cm-line", { hasText: "[for " }).waitFor();
  await own.reload();
  await checkCopiesAfterExample(own, []);
});

test("the menu offers an edited example with its fix", async (context) => {
  const own = await openOwnPage(context, linkTo(`${TYPO_EXAMPLE} # mine`));
  await own.locator("#here li button").first().click();
  await checkCopiesAfterExample(own, [`${TYPO_EXAMPLE.replace("nmae", "name")} # mine`]);
});

test("the menu offers each text once, and no scrap", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  for (const text of ["number = 1", HOSTS, "number = 1", "var.", `${" ".repeat(20)}z`]) {
    await pasteOverAll(own, text);
  }
  await checkCopiesAfterExample(own, ["number = 1", HOSTS]);
});

test("the menu offers the newest 20 copies", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  const texts = await makeCopies(own, 21);
  assert.deepEqual(await copyLabels(own), texts.slice(0, 20).map((text) => ["1 line", text]));
});

test("restoring the oldest of 20 copies keeps that copy, and the text that it replaces", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await makeCopies(own, 20);
  await setText(own, "replaced = 1");
  await restore(own, "number = 0", 19);
  const labels = await copyLabels(own);
  assert.deepEqual(labels.slice(0, 2), [["1 line", "replaced = 1"], ["1 line", "number = 0"]]);
});

test("an entry shows its size, and a line that sets it apart from the examples and the other copies", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  for (const text of [
    `${TYPO_EXAMPLE}\n# mine`,
    FIRST_EXAMPLE.replace("list.", "list. Really?"),
    'locals {\n  region = "eu"\n  title  = "<b>"\n}',
    'locals {\n  region = "eu"\n  title  = "<i>"\n}',
    'names = ["😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀", "a"]',
    'names = ["😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀", "b"]',
    "",
  ]) {
    await setText(own, text);
  }
  assert.deepEqual(await copyLabels(own), [
    ["1 line", '…😀😀😀😀😀😀😀😀😀😀😀😀", "b"]'],
    ["1 line", '…😀😀😀😀😀😀😀😀😀😀😀😀", "a"]'],
    ["4 lines", 'title = "<i>"'],
    ["4 lines", 'title = "<b>"'],
    ["10 lines", "…ement of a list. Really?"],
    ["6 lines", "# mine"],
  ]);
});

for (const [version, key, value, texts] of [
  ["0.20.0", "splat-ls typed text", HOSTS, [HOSTS]],
  [
    "0.21.0",
    "splat-ls typed texts v2",
    String.raw`[{"session":0.25,"text":"z"},{"session":0.5,"text":"a = 1\nb = \"ü\""},{"session":0.5,"text":"a = 1"},{"session":0,"text":"z"}]`,
    ["z", 'a = 1\nb = "ü"', "a = 1"],
  ],
]) {
  test(`the menu still offers what version ${version} has stored`, async (context) => {
    const own = await openOwnPage(context, "", NO_SERVER);
    await own.evaluate((item) => sessionStorage.setItem(item.key, item.value), { key, value });
    await own.reload();
    await append(own, " # mine");
    await own.reload();
    await checkCopiesAfterExample(own, [`${FIRST_EXAMPLE} # mine`, ...texts]);
  });
}

test("a copy that doesn't fit in the storage doesn't cost the others after a reload", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  const large = `# ${"large ".repeat(20)}`.trim();
  await own.evaluate((text) => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (value.includes(text)) {
        throw new DOMException("The quota has been exceeded.", "QuotaExceededError");
      }
      setItem.call(this, key, value);
    };
  }, large);
  for (const text of ["earlier = 1", large, "later = 123", ""]) {
    await setText(own, text);
  }
  assert.deepEqual(await copyLabels(own), [["1 line", "later = 123"], ["1 line", large], ["1 line", "earlier = 1"]]);
  await own.reload();
  await checkCopiesAfterExample(own, ["later = 123", "earlier = 1"]);
});

for (const [problem, breakBrowser] of Object.entries({
  "site data is blocked": blockSiteData,
  "the storage is full": fillStorage,
  "`sessionStorage` is null": turnStorageOff,
})) {
  test(`the menu offers the copies if ${problem}`, async (context) => {
    const own = await openOwnPage(context, "", NO_SERVER);
    await own.addInitScript(breakBrowser);
    await own.reload();
    await setText(own, "earlier = 1");
    await setText(own, HOSTS);
    await checkCopiesAfterExample(own, [HOSTS, "earlier = 1"]);
  });
}

test("Undo and Back lead to the text that a copy has replaced", async (context) => {
  const own = await openOwnPage(context, linkTo(HOSTS), NO_SERVER);
  await pickExample(own, "Find a typo");
  await restore(own, HOSTS);
  await buttonOf(own, "Undo").click();
  await waitForText(own, TYPO_EXAMPLE);
  await restore(own, HOSTS);
  await own.goBack();
  await waitForText(own, TYPO_EXAMPLE);
});

test("restoring after Back keeps the text that Forward led to in the menu", async (context) => {
  const own = await openOwnPage(context, linkTo(HOSTS), NO_SERVER);
  await pickExample(own, "Find a typo");
  await pickExample(own, "Get one id");
  await setText(own, "forward = 1");
  await own.goBack();
  await waitForText(own, TYPO_EXAMPLE);
  await restore(own, HOSTS, 1);
  await checkCopiesAfterExample(own, [HOSTS, "forward = 1"]);
});

test("restoring the text that's shown leaves the history alone", async (context) => {
  const own = await openOwnPage(context, "", NO_SERVER);
  await setText(own, HOSTS);
  await pickExample(own, "Find a typo");
  await own.goBack();
  await waitForText(own, HOSTS);
  await restore(own, HOSTS);
  await own.goForward();
  await waitForText(own, TYPO_EXAMPLE);
});

test("each tab offers its own copies, and none before typing", async (context) => {
  const profile = await browser.newContext();
  context.after(() => profile.close());
  const first = await openPage("", { ...NO_SERVER, profile });
  await setText(first, HOSTS);
  await pickExample(first, "Find a typo");
  const second = await openPage("", { ...NO_SERVER, profile });
  await pickExample(second, "Find a typo");
  await buttonOf(second, "Examples").click();
  assert.ok(await second.getByText("Restore earlier code").isHidden());
  await restore(first, HOSTS);
});

test("on a phone, a long line doesn't widen the menu beyond the screen", async (context) => {
  const phone = await openOwnPage(context, linkTo(`name = "${"long".repeat(50)}"`), { ...NO_SERVER, device: PHONE });
  await pickExample(phone, "Find a typo");
  await buttonOf(phone, "Examples").tap();
  const { x, width, height } = await copiesOf(phone).boundingBox({ timeout: 5000 });
  assert.ok(x >= 0 && x + width <= PHONE.viewport.width, "The entry is wider than the screen.");
  assert.ok(height < 60, "The line wraps.");
});

test("on a phone, the menu opens with the newest of 20 copies and the first examples in view", async (context) => {
  const phone = await openOwnPage(context, "", { ...NO_SERVER, device: PHONE });
  await makeCopies(phone, 20);
  await showAllCopies(phone);
  await buttonOf(phone, "Find mistakes in a module").tap(); // This scrolls to the end of the menu.
  await buttonOf(phone, "Examples").tap();
  const menu = await phone.locator("#examples").boundingBox();
  const newest = await copiesOf(phone).first().boundingBox();
  const example = await buttonOf(phone, "Filter a list").boundingBox();
  assert.ok(newest.y >= menu.y, "The newest copy is above the menu.");
  assert.ok(example.y + example.height <= PHONE.viewport.height, "The fifth example is below the screen.");
});

test("on a touch screen, a fix and an example can be undone and redone", async (context) => {
  const phone = await openOwnPage(context, linkTo(HOSTS), { device: PHONE });
  const fixed = HOSTS.replace(".*", "[*]");
  await buttonOf(phone, "local.hosts[*].id").tap();
  await waitForText(phone, fixed);
  await pickExample(phone, "Find a typo");
  await buttonOf(phone, "Undo").tap();
  await waitForText(phone, fixed);
  await buttonOf(phone, "Undo").tap();
  await waitForText(phone, HOSTS);
  assert.ok(await buttonOf(phone, "Undo").isDisabled(), "The link's text isn't an edit that can be undone.");
  await buttonOf(phone, "Redo").tap();
  await waitForText(phone, fixed);
});

test("a double tap on a fix makes one edit", async (context) => {
  const phone = await openOwnPage(context, linkTo(HOSTS), { device: PHONE });
  const devTools = await phone.context().newCDPSession(phone);
  // Give each tap its time, because a busy machine can't keep to 150 ms.
  const start = Date.now() / 1000;
  async function tap(point, seconds) {
    const timestamp = start + seconds;
    await devTools.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point], timestamp });
    await devTools.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp });
  }
  const fix = buttonOf(phone, "local.hosts[*].id");
  await fix.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await fix.boundingBox();
  const point = { x: x + width / 2, y: y + height / 2 };
  await tap(point, 0);

  // Put the next action under the finger, so that the test doesn't depend on the panel's layout.
  await buttonOf(phone, "Convert to a for expression").waitFor();
  await phone.locator("#all", { hasText: "No findings" }).waitFor();
  await phone.addStyleTag({ content: "#here li:first-child button { position: fixed; inset: 0; }" });
  const secondClick = await phone.evaluateHandle(() => ({
    arrived: new Promise((resolve) => addEventListener("click", () => resolve(), { capture: true })),
  }));
  await tap(point, 0.15);
  await secondClick.evaluate(({ arrived }) => arrived);
  assert.equal(await editorOf(phone).innerText(), HOSTS.replace(".*", "[*]"));
  await tap(point, 1);
  await phone.locator(".cm-line", { hasText: "[for " }).waitFor();
});

test("on a phone, the explanation of a tapped splat is in view", async (context) => {
  const legacy = Array.from({ length: 6 }, (_, number) => `a${number} = var.a.*.id\n`).join("");
  const phone = await openOwnPage(context, linkTo(`b = var.hosts[*].name\n${legacy}`), { device: PHONE });
  await phone.locator("#all li").last().scrollIntoViewIfNeeded();
  await splat(phone, "var.hosts").tap();
  const sentence = await phone.locator("#here .sentence", { hasText: "var.hosts" }).boundingBox();
  const side = await phone.locator("aside").boundingBox();
  assert.ok(sentence.y >= side.y, "The explanation is above the panel.");
  assert.ok(sentence.y + sentence.height <= PHONE.viewport.height, "The explanation is below the screen.");
});

for (const [screen, viewport] of Object.entries({ "a narrow screen": WIDER_PHONE.viewport, "a desktop": { width: 1280, height: 720 } })) {
  test(`on ${screen}, long code wraps in the panel and the tooltip`, async (context) => {
    const own = await openOwnPage(context, linkTo(LONG_IDIOMS), { device: { viewport } });
    await own.locator("#here", { hasText: "secondary_region_enabled" }).waitFor();
    assert.deepEqual(await overflowingTexts(own.locator("aside")), []);
    await own.locator(".explained").hover();
    const tooltip = own.locator(".cm-tooltip", { hasText: "secondary_region_enabled" });
    assert.deepEqual(await overflowingTexts(tooltip), []);
  });
}

test("on a phone, an idiom shows each fact once, and its fix is in view", async (context) => {
  const phone = await openOwnPage(context, linkTo(LONG_IDIOMS), { device: WIDER_PHONE });
  const fix = await phone.locator("#here button", { hasText: /^try\(/ }).innerText();
  const [, warning] = fix.match(/\) \((.*)\)$/);
  for (const fact of [warning, "try(", "is an old idiom", "secondary_region_enabled"]) {
    assert.equal(await timesShown(phone, fact), 1, fact);
  }
  await checkButtonInView(phone);

  await phone.locator(".cm-line", { hasText: "id = join" }).tap({ position: { x: 200, y: 10 } }); // On the splat.
  await phone.locator("#here h2", { hasText: "The same as" }).waitFor();
  assert.equal(await timesShown(phone, warning), 1);
  assert.equal(await timesShown(phone, "secondary_region_enabled"), 1);
  await checkButtonInView(phone);
});

test("on a phone, an idiom that stays shows its reason once, also on its splat, and a button is in view", async (context) => {
  const phone = await openOwnPage(context, linkTo(LONG_IDIOMS), { device: WIDER_PHONE });
  await stayingIdiomsOf(phone).tap();
  const [[, reason]] = await stayingIdioms(phone);
  const clause = reason.slice(1); // The list starts a reason with a capital.
  await phone.locator("#here", { hasText: clause }).waitFor();
  assert.equal(await timesShown(phone, clause), 1);
  assert.deepEqual(await overflowingTexts(phone.locator("aside")), []);
  await checkButtonInView(phone);

  await phone.locator(".cm-line", { hasText: "first = " }).tap({ position: { x: 200, y: 10 } }); // On the splat.
  await phone.locator("#here h2", { hasText: "The same as" }).waitFor();
  assert.equal(await timesShown(phone, clause), 1);
  await checkButtonInView(phone);
});

test("an idiom that ends in an index shows its reason once", async () => {
  await setText(page, 'resource "aws_vpc" "main" { count = 2 }\nconcat(aws_vpc.main[*].id, [""])[0]');
  await page.locator("#here", { hasText: "isn't converted automatically" }).waitFor();
  assert.equal(await timesShown(page, "old idiom"), 1);
});

test("the tooltip of an idiom shows its modern form, which has no button there", async () => {
  await setText(page, IDIOMS);
  await page.locator("#all", { hasText: "3 findings" }).waitFor();
  await page.locator(".cm-line", { hasText: "join(" }).locator(".cm-lintRange").first().hover({ position: { x: 10, y: 8 } });
  await page.locator(".cm-tooltip", { hasText: 'try(aws_vpc.main[0].id, "")' }).waitFor();
});

test("the panel keeps its scroll position when a finding arrives", async () => {
  await setText(page, Array.from({ length: 40 }, (_, number) => `a${number} = var.a.*.id\n`).join(""));
  await page.locator("#all", { hasText: "40 findings" }).waitFor();
  await page.keyboard.type("b = var.b.*.id"); // The server reports a new finding after a pause in typing.
  await page.locator("aside").evaluate((side) => side.scrollTo(0, 500));
  await page.locator("#all", { hasText: "41 findings" }).waitFor();
  assert.notEqual(await page.locator("aside").evaluate((side) => side.scrollTop), 0);
});

for (const [kind, name] of Object.entries({ fix: "var.b[*].id", finding: /^1 ?Legacy splat/ })) {
  test(`a ${kind} that was reached with Tab keeps the focus when a finding arrives`, async (context) => {
    const own = await openOwnPage(context, linkTo("a = var.a.*.id\nb = var.b"));
    await own.locator("#all", { hasText: "1 finding" }).waitFor();
    const release = await holdFindings(own);
    await editorOf(own).press("ControlOrMeta+End");
    await own.keyboard.insertText(".*.id");
    await buttonOf(own, "var.b[*].id").waitFor();
    const focused = buttonOf(own, name).and(own.locator(":focus"));
    for (let presses = 0; (await focused.count()) === 0; presses++) {
      assert.ok(presses < 10, "Tab doesn't reach the button.");
      await own.keyboard.press("Tab");
    }
    await release();
    await own.locator("#here .finding").waitFor();
    await own.locator("#all", { hasText: "2 findings" }).waitFor();
    assert.equal(await focused.count(), 1);
  });
}

test("an action that keeps its title follows the cursor", async (context) => {
  const own = await openOwnPage(context, linkTo("a = var.a[*].id\nb = var.b[*].id"));
  await own.locator("#here", { hasText: "var.a" }).waitFor();
  await splat(own, "var.b").click();
  await own.locator("#here", { hasText: "var.b" }).waitFor();
  await own.getByRole("button", { name: "Convert to a for expression" }).click();
  assert.equal(await editorOf(own).innerText(), "a = var.a[*].id\nb = [for o in var.b : o.id]");
});

for (const [code, fix, value, marked = fix] of [
  ["local.l.*.n[0]", "local.l[0].n", '"a"'],
  ["upper(local.l[*].n[0])", "(local.l[*].n)[0]", '"a"'],
  ["local.m[*].n", "values(local.m)[*].n", '["c"]'],
  ['"n: ${local.l[*].n}"', 'join(", ", local.l[*].n)', '"a, b"', "join"],
  ["local.l.*.n", "Ignore legacy-splat on this line", '["a", "b"]', "local.l.*.n"],
]) {
  test(`after "${fix}" is chosen for ${code}, the panel explains the whole expression`, async () => {
    await setText(page, "");
    await page.locator("#all", { hasText: "No findings" }).waitFor();
    await setText(page, `l = [{ n = "a" }, { n = "b" }]\nm = { k = { n = "c" } }\nx = ${code}`);
    await page.locator("#all li button").click();
    // Wait until the panel has followed the cursor, because the end of the line offers the same fixes.
    await page.locator("#here .finding").waitFor();
    await buttonOf(page, fix).click();
    await page.locator("#all", { hasText: "No findings" }).waitFor();
    assert.equal((await page.locator(".explained").allInnerTexts()).join(""), marked);
    assert.equal(await page.locator("#here pre").first().innerText(), value);
  });
}

test("the notice of a cut link is shown for as long as its text is", async (context) => {
  const own = await openOwnPage(context, linkTo(HOSTS).slice(0, -20), NO_SERVER);
  const notice = own.getByText("This link was cut off.");
  const saveAndReload = async () => {
    await buttonOf(own, "Copy link").click();
    await buttonOf(own, "Copied").waitFor();
    await own.reload();
  };
  await saveAndReload();
  await notice.waitFor();
  await pickExample(own, "Find a typo");
  assert.equal(await notice.count(), 0);
  await buttonOf(own, "Undo").click();
  await saveAndReload();
  await notice.waitFor();
});

test("a link shows the start of its text wherever it's cut off", async (context) => {
  for (const missing of [20, 21, 22, 23]) {
    const own = await openOwnPage(context, linkTo(HOSTS).slice(0, -missing), NO_SERVER);
    assert.match(await own.locator("#notice:not(:empty)").innerText(), /^This link was cut off/);
    assert.match(await editorOf(own).innerText(), /^locals \{\n  hosts/);
  }
});

test("the link is copied if the browser only allows that during the click, as Safari does", async (context) => {
  const own = await openOwnPage(context, "", { ...NO_SERVER, device: { permissions: ["clipboard-read", "clipboard-write"] } });
  await own.evaluate(() => {
    for (const method of ["write", "writeText"]) {
      const write = navigator.clipboard[method].bind(navigator.clipboard);
      const refuse = () => Promise.reject(new DOMException("", "NotAllowedError"));
      navigator.clipboard[method] = (contents) => (globalThis.event?.type === "click" ? write(contents) : refuse());
    }
  });
  await setText(own, HOSTS);
  await buttonOf(own, "Copy link").click();
  await buttonOf(own, "Copied").waitFor();
  const copied = await own.evaluate(() => navigator.clipboard.readText());
  const other = await openOwnPage(context, copied.replace(ADDRESS, ""), NO_SERVER);
  assert.equal(await editorOf(other).innerText(), HOSTS);
});

for (const [problem, clipboard] of Object.entries({
  "refuses the clipboard": () => (navigator.clipboard.write = () => Promise.reject(new DOMException("", "NotAllowedError"))),
  "has no clipboard": () => delete Navigator.prototype.clipboard,
})) {
  test(`if the browser ${problem}, the link is shown to be copied by hand`, async (context) => {
    const own = await openOwnPage(context, "", NO_SERVER);
    await own.evaluate(`void (${clipboard})()`);
    await setText(own, HOSTS);
    await buttonOf(own, "Copy link").click();
    const field = own.getByRole("textbox", { name: "Your browser didn't allow copying." });
    await field.waitFor();
    const selected = await own.evaluate(() => getSelection().toString());
    const other = await openOwnPage(context, selected.replace(ADDRESS, ""), NO_SERVER);
    assert.equal(await editorOf(other).innerText(), HOSTS);
    await setText(own, "");
    assert.equal(await field.count(), 0);
  });
}

for (const [problem, serve] of Object.entries({
  damaged: (route) => route.fulfill({ contentType: "application/wasm", body: "damaged" }),
  missing: (route) => route.fulfill({ status: 404 }),
})) {
  test(`a ${problem} .wasm file gives an error, and "Try again" keeps the text`, async (context) => {
    const files = { "pyodide.asm.wasm": serve };
    const own = await openOwnPage(context, "", { files });
    await own.locator("#status", { hasText: /The server has stopped: .*WebAssembly/ }).waitFor();
    await setText(own, HOSTS);
    delete files["pyodide.asm.wasm"];
    await buttonOf(own, "Try again").click();
    await own.locator("#here", { hasText: "legacy-splat" }).waitFor();
  });
}

test("the server starts on a host that serves .gz files with `Content-Encoding: gzip`", async (context) => {
  // A real server is needed, because the browser doesn't decode the answers that Playwright makes up.
  const types = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".mjs": "text/javascript", ".wasm": "application/wasm" };
  const host = createServer(({ url }, response) => {
    response.setHeader("Content-Type", types[path.extname(url)] ?? "application/octet-stream");
    if (url.endsWith(".gz")) {
      response.setHeader("Content-Encoding", "gzip");
    }
    response.end(readFileSync(`${web}dist/playground${url}`));
  });
  await once(host.listen(0, "127.0.0.1"), "listening");
  const own = await browser.newPage();
  context.after(() => own.close().then(() => host.close()));
  await own.goto(`http://127.0.0.1:${host.address().port}/index.html`);
  await own.locator(".explained").waitFor({ timeout: 60_000 });
});

test("the list says how many findings it leaves out", async () => {
  await setText(page, Array.from({ length: 130 }, (_, number) => `a${number} = var.a.*.id`).join("\n"));
  await page.locator("#all", { hasText: "130 findings" }).waitFor();
  assert.equal(await page.locator("#all li").count(), 100);
  assert.match(await page.locator("#all").innerText(), /and 30 more$/);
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
