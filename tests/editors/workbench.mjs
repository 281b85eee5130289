// A real VS Code without a screen: code-server, with its window in Chromium.
import { execFileSync, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";

export const { chromium, errors } = await import(path.join(process.env.VSCODE, "node_modules/playwright-core/index.mjs"));
const node = process.execPath;
const codeServer = path.join(process.env.VSCODE, "node_modules/code-server/out/node/entry.js");

const QUIET = {
  "workbench.startupEditor": "none",
  "workbench.tips.enabled": false,
  "workbench.enableExperiments": false,
  "workbench.secondarySideBar.defaultVisibility": "hidden",
  "workbench.editor.useModal": "off",
  "window.commandCenter": false,
  "chat.disableAIFeatures": true,
  "extensions.ignoreRecommendations": true,
  "security.workspace.trust.startupPrompt": "never",
  "git.enabled": false,
  "editor.minimap.enabled": false,
  "editor.stickyScroll.enabled": false,
  "editor.accessibilitySupport": "off",
  "editor.hover.delay": 100,
  "editor.wordBasedSuggestions": "off",
};

export const step = (name) => console.log(`ok - ${name} (${Math.round(performance.now() / 1000)} s)`);

/**
 * Opens a window on a copy of `module`, runs `use(page, folder, shell)` in it, and closes everything.
 *
 * The extension comes from the file `vsix`, or from the shell command `install`. There and in `shell`, `code` is this editor.
 * `machineSettings` are the user's settings that name programs. code-server keeps those in a file of their own.
 * The editor is started in the parent of `folder`.
 * Unless `isTrusted`, the window opens in Restricted Mode.
 * After an error there's a picture of the window in `pictures`.
 */
export async function withWorkbench({ vsix, install, module, pictures, settings = {}, machineSettings = {}, keybindings = [], window = {}, isTrusted = true }, use) {
  const home = mkdtempSync(path.join(tmpdir(), "splat-ls-vscode-"));
  const folder = path.join(home, path.basename(module));
  cpSync(module, folder, { recursive: true });
  mkdirSync(path.join(home, "data/User"), { recursive: true });
  writeFileSync(path.join(home, "data/User/settings.json"), JSON.stringify({ ...QUIET, ...settings }));
  writeFileSync(path.join(home, "data/User/keybindings.json"), JSON.stringify(keybindings));
  mkdirSync(path.join(home, "data/Machine"));
  writeFileSync(path.join(home, "data/Machine/settings.json"), JSON.stringify(machineSettings));
  // Extensions get their PATH from a login shell, not from here.
  writeFileSync(path.join(home, ".profile"), `PATH='${process.env.PATH}'`);
  const env = { ...process.env, HOME: home, SHELL: "/bin/sh", EXTENSIONS_GALLERY: "{}" };
  const common = [codeServer, "--user-data-dir", `${home}/data`, "--extensions-dir", `${home}/extensions`];
  const command = [node, ...common].map((word) => `'${word}'`).join(" ");
  writeFileSync(path.join(home, "code"), `#!/bin/sh\nHOME='${home}' EXTENSIONS_GALLERY={} exec ${command} "$@"\n`, { mode: 0o755 });
  const shell = (line) => execSync(line, { env: { ...process.env, PATH: `${home}:${process.env.PATH}` }, stdio: "pipe", encoding: "utf8" });
  shell(install ?? `code --install-extension '${vsix}'`);
  const port = await freePort();
  const address = `127.0.0.1:${port}`;
  const quiet = ["--disable-telemetry", "--disable-update-check"];
  if (isTrusted) {
    quiet.push("--disable-workspace-trust");
  }
  const server = spawn(node, [...common, ...quiet, "--auth", "none", "--bind-addr", address], { env, cwd: home });
  const browser = await chromium.launch({ executablePath: "/usr/bin/chromium", args: ["--no-sandbox", "--disable-gpu"] });
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...window });
  page.setDefaultTimeout(90_000);
  try {
    while (!(await fetch(`http://${address}/healthz`).catch(() => undefined))?.ok) {
      await page.waitForTimeout(50);
    }
    await page.goto(`http://${address}/?folder=${folder}`);
    await use(page, folder, shell);
  } catch (error) {
    await page.screenshot({ path: path.join(pictures, "failed.png") });
    throw error;
  } finally {
    await browser.close();
    server.kill();
    await once(server, "exit");
    rmSync(home, { recursive: true, maxRetries: 20 });
  }
}

/** Returns a temporary folder with `files`, which maps paths to texts. The folder is removed when the process ends. */
export function scratchFolder(files) {
  const folder = mkdtempSync(path.join(tmpdir(), "splat-ls-scratch-"));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return folder;
}

/** Returns the path of another publisher's extension, which only declares `languages`. */
export function packLanguages(languages) {
  const manifest = { publisher: "other", name: "languages", version: "1.0.0", engines: { vscode: "*" }, contributes: { languages } };
  const folder = scratchFolder({ "extension/package.json": JSON.stringify(manifest) });
  execFileSync(process.env.PYTHON, ["-m", "zipfile", "--create", "other.vsix", "extension"], { cwd: folder });
  return path.join(folder, "other.vsix");
}

/**
 * Waits until VS Code notices changes to the files in `folder`. Call this before a test relies on such a change.
 *
 * VS Code starts its file watcher when the window is idle, which can be after the first findings have appeared.
 * An earlier change is never reported, so an open file would keep its old text.
 */
export async function waitForWatcher(page, folder) {
  const rows = page.locator(".explorer-folders-view .monaco-list-row");
  await rows.first().waitFor();
  for (let attempt = 1; attempt <= 30; attempt++) {
    const name = `probe-${attempt}.txt`;
    const row = rows.filter({ hasText: name });
    writeFileSync(path.join(folder, name), "");
    const hasAppeared = await becomes(row, "visible", 3000);
    rmSync(path.join(folder, name));
    if (hasAppeared && (await becomes(row, "detached", 3000))) {
      return;
    }
  }
  throw new Error(`VS Code doesn't watch ${folder}`);
}

/**
 * Locates the first underline of a severity: `error`, `warning` or `info`. It's only "detached" once all of them are gone.
 *
 * A locator must not match several underlines, or Playwright throws instead of waiting.
 * Their number depends on timing, because a pause in typing shows the syntax error of the unfinished line.
 */
export function squiggle(page, severity) {
  return page.locator(`.squiggly-${severity}`).first();
}

/** Locates a token that has a color of its own. VS Code gives plain text the class `mtk1`. */
export function colored(parent, text) {
  return parent.locator(`[class^=mtk]:not(.mtk1):text-is(${JSON.stringify(text)})`).first();
}

/**
 * Rests the mouse on `target`, and waits for a hover that has `text`.
 *
 * If none appears, the mouse leaves and returns once, because VS Code drops a hover when the editor changes under it.
 * For example, a file opens as plain text, and only then gets its language.
 */
export async function openHover(page, target, text) {
  const hover = page.locator(".monaco-hover:visible");
  await target.hover({ force: true });
  if (!(await becomes(hover.first(), "visible", 10_000))) {
    console.log("# The hover didn't open. Trying once more.");
    await page.mouse.move(0, 0);
    await page.keyboard.press("Escape");
    await target.hover({ force: true });
  }
  await hover.filter({ hasText: text }).waitFor();
}

/**
 * Opens the menu of code actions at the cursor.
 *
 * If no menu appears, the keys are pressed once more, because VS Code can drop the menu's request.
 * That happens when an automatic request for the light bulb overlaps the menu's request.
 * Waiting for the bulb isn't enough: a click causes two automatic requests, and the bulb appears after the first.
 */
export async function openActions(page) {
  const menu = page.locator(".action-widget .monaco-list-row").first();
  await page.keyboard.press("Control+.");
  if (!(await becomes(menu, "visible", 10_000))) {
    console.log("# The menu of code actions didn't open. Trying once more.");
    await page.keyboard.press("Escape"); // In a menu that has just opened, Ctrl+. would apply the first action.
    await page.keyboard.press("Control+.");
    await menu.waitFor();
  }
}

/** Runs a command from the Command Palette. */
export async function runCommand(page, command) {
  await page.keyboard.press("F1");
  await page.keyboard.type(command);
  await page.locator(".quick-input-list .monaco-list-row", { hasText: command }).first().click();
}

/** Returns whether `locator` reaches `state` within `timeout` milliseconds. */
export async function becomes(locator, state, timeout) {
  try {
    await locator.waitFor({ state, timeout });
    return true;
  } catch (error) {
    if (error instanceof errors.TimeoutError) {
      return false;
    }
    throw error;
  }
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  server.close();
  return port;
}
