/** The language server in Pyodide, which is Python for WebAssembly. Runs in web workers and in Node. */

import { type PyodideAPI, loadPyodide } from "pyodide";

type Create = NonNullable<NonNullable<Parameters<typeof loadPyodide>[0]>["createPyodideModule"]>;

const PAGE = 2 ** 16;

export interface Server {
  python: PyodideAPI;
  /** Takes a message from the editor, as JSON. */
  receive: (message: string) => void;
}

/** What the build makes of the server: Python's memory, in which it's ready to answer, and the files that aren't there. */
export interface Build {
  snapshot: ArrayBuffer;
  files: Record<string, string>;
}

/** Starts the server. `folder` is where Python's own files are, and `create` comes from one of them. `send` gets the messages for the editor. */
export async function startServer(
  pythonClass: "Connection" | "Playground",
  folder: string,
  create: Create,
  { snapshot, files }: Build,
  send: (message: string) => void,
): Promise<Server> {
  const python = await loadPyodide({
    indexURL: folder,
    stdLibURL: `${folder}python.zip`,
    _loadSnapshot: snapshot,
    createPyodideModule: (settings) => create(withMemory(settings, snapshot.byteLength)),
  });
  for (const [path, base64] of Object.entries(files)) {
    python.FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
    python.FS.writeFile(path, Uint8Array.from(atob(base64), (character) => character.charCodeAt(0)));
  }
  return { python, receive: python.globals.get(pythonClass)(send).receive };
}

/** Makes room for a snapshot, which Pyodide doesn't do itself. */
function withMemory<Settings extends object>(settings: Settings, size: number): Settings {
  type Receive = (instance: WebAssembly.Instance, module: WebAssembly.Module) => void;
  const { instantiateWasm } = settings as { instantiateWasm: (imports: object, receive: Receive) => object };
  const instantiate: typeof instantiateWasm = (imports, receive) =>
    instantiateWasm(imports, (instance, module) => {
      const memory = instance.exports.memory as WebAssembly.Memory;
      memory.grow(Math.ceil((size - memory.buffer.byteLength) / PAGE));
      receive(instance, module);
    });
  return { ...settings, instantiateWasm: instantiate };
}
