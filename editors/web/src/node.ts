/** The language server for editors that run it with Node: `node server.mjs --stdio`. */

import { isUtf8 } from "node:buffer";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { type Server, startServer } from "./server";

const folder = fileURLToPath(new URL("./", import.meta.url));
const started = start();
const mounted = new Set(["lib"]); // Python is there.
let received = Buffer.alloc(0);

process.stdin.on("end", () => process.exit());
process.stdin.on("data", async (data) => {
  received = Buffer.concat([received, data]);
  const server = await started;
  for (let message = nextMessage(); message !== undefined; message = nextMessage()) {
    receive(server, decode(server.python, message));
  }
});

async function start(): Promise<Server> {
  const [{ default: create }, { buffer }, files] = await Promise.all([
    import(new URL("pyodide.asm.mjs", import.meta.url).href),
    readFile(`${folder}snapshot`),
    readFile(`${folder}files.json`, "utf8"),
  ]);
  return startServer("Connection", folder, create, { snapshot: buffer as ArrayBuffer, files: JSON.parse(files) }, send);
}

/** Takes the first message from what has been received, if it's complete. */
function nextMessage(): Buffer | undefined {
  const start = received.indexOf("\r\n\r\n") + 4;
  const length = /content-length: *(\d+)/i.exec(received.toString("latin1", 0, start))?.[1];
  const end = start + Number(length);
  if (length === undefined || received.length < end) {
    return undefined;
  }
  const message = received.subarray(start, end);
  received = received.subarray(end);
  return message;
}

/**
 * Decodes a message, and keeps its invalid bytes as surrogates, so that the server can join the parts of a letter.
 *
 * Node would replace those bytes, and the server wouldn't notice that its text differs from the editor's.
 */
function decode(python: Server["python"], message: Buffer): string {
  if (isUtf8(message)) {
    return message.toString();
  }
  return python.runPython(`bytes.fromhex("${message.toString("hex")}").decode("utf-8", "surrogateescape")`);
}

function receive({ python, receive }: Server, message: string): void {
  for (const [, name] of message.matchAll(/"file:\/\/\/([^/"]+)\//g)) {
    mount(python, decodeURIComponent(name!));
  }
  try {
    receive(message);
  } catch (error) {
    if (error instanceof python.ffi.PythonError && error.type === "SystemExit") {
      process.exit(error.message.includes("SystemExit: 0") ? 0 : 1);
    }
    console.error(String(error));
  }
}

/** Lets Python see a folder of the disk's root, or a Windows drive, under the path that it has in file URIs. */
function mount(python: Server["python"], name: string): void {
  const disk = name.endsWith(":") ? `${name}\\` : `/${name}`;
  if (!mounted.has(name) && existsSync(disk)) {
    mounted.add(name);
    python.FS.mkdirTree(`/${name}`);
    python.FS.mount(python.FS.filesystems.NODEFS, { root: disk }, `/${name}`);
  }
}

function send(message: string): void {
  process.stdout.write(`Content-Length: ${Buffer.byteLength(message)}\r\n\r\n${message}`);
}
