/** Runs the server for the page. Takes and posts LSP messages, or an `error` if it can't go on. */

import { type Server, startServer } from "./server";

const folder = new URL("python/", import.meta.url).href;
const started = start();

async function start(): Promise<Server> {
  reportInvalidWasm();
  const [{ default: create }, snapshot, files] = await Promise.all([
    import(`${folder}pyodide.asm.mjs`),
    fetch(`${folder}snapshot.bin`).then(({ body }) => new Response(body!.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer()),
    fetch(`${folder}files.json`).then((answer) => answer.json()),
  ]);
  return startServer("Playground", folder, create, { snapshot, files }, (message) => postMessage(message));
}

/** Posts an `error` if Python's `.wasm` file is missing or damaged. Pyodide only logs that, and then waits forever. */
function reportInvalidWasm(): void {
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = (response, imports) => {
    const instance = instantiateStreaming(response, imports);
    instance.catch((error: Error) => postMessage({ error: error.message }));
    return instance;
  };
}

addEventListener("message", async ({ data }) => {
  try {
    const server = await started;
    server.receive(data);
  } catch (error) {
    postMessage({ error: (error as Error).message });
  }
});
