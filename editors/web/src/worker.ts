/** Runs the server for the page. Takes and posts LSP messages, or an `error` if it can't go on. */

import { type Server, startServer } from "./server";

const folder = new URL("python/", import.meta.url).href;
const started = start();

async function start(): Promise<Server> {
  const [{ default: create }, snapshot, files] = await Promise.all([
    import(`${folder}pyodide.asm.mjs`),
    fetch(`${folder}snapshot.gz`).then(({ body }) => new Response(body!.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer()),
    fetch(`${folder}files.json`).then((answer) => answer.json()),
  ]);
  return startServer("Playground", folder, create, { snapshot, files }, (message) => postMessage(message));
}

addEventListener("message", async ({ data }) => {
  try {
    const server = await started;
    server.receive(data);
  } catch (error) {
    postMessage({ error: (error as Error).message });
  }
});
