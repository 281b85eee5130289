// Lists the notices for Pyodide and the software inside it, because Pyodide's npm package has no license files to collect.
//
// After updating Pyodide, compare this list with Makefile.envs, cpython/ and src/js/vendor/ in Pyodide's repository.
// Also search its src/ for "Adapted from".
import { version as pyodideVersion } from "pyodide";
import { MPL } from "../notices.mjs";

/** Returns the notices for Pyodide and its parts. `info` is from Pyodide's lock file. */
export function pyodideNotices(info) {
  const pyodide = `https://github.com/pyodide/pyodide/tree/${pyodideVersion}`;
  const cpython = `https://github.com/python/cpython/tree/v${info.python}`;
  const emscriptenVersion = info.platform.replace("emscripten_", "").replaceAll("_", ".");
  const emscripten = `https://github.com/emscripten-core/emscripten/tree/${emscriptenVersion}`;
  return [
    // This title replaces the notice for the npm package, which doesn't link to Pyodide's source.
    { title: `pyodide ${pyodideVersion}`, source: pyodide, ...MPL },
    {
      title: `CPython ${info.python}, with the libraries that it incorporates, such as Expat, libmpdec and zlib`,
      source: cpython,
      license: "Python Software Foundation License Version 2, and those of the libraries",
      textUrl: `https://docs.python.org/release/${info.python}/license.html`,
    },
    inFolder("HACL*", `${cpython}/Modules/_hacl`, "MIT License", "Hacl_Hash_SHA2.c"),
    inFolder(`Emscripten ${emscriptenVersion}`, emscripten, "MIT License", "LICENSE"),
    inFolder("musl", `${emscripten}/system/lib/libc/musl`, "MIT License", "COPYRIGHT"),
    inFolder("LLVM's runtime libraries", `${emscripten}/system/lib`, "Apache License 2.0 with LLVM Exceptions", "libcxx/LICENSE.TXT"),
    inFolder("MiniLZ4", `${emscripten}/third_party`, "MIT License", "mini-lz4.js"),
    inFolder("@arrowood.dev/socket", "https://github.com/Ethan-Arrowood/socket/tree/HEAD", "MIT License", "LICENSE"),
    inFolder("StackFrame and error-stack-parser", `${pyodide}/src/js/vendor/stackframe`, "MIT License", "LICENSE"),
    inFolder("libffi", "https://github.com/libffi/libffi/tree/HEAD", "MIT License", "LICENSE"),
    inFolder("liblzma", "https://github.com/xz-mirror/xz/tree/v5.2.2", "Public domain", "COPYING"),
    inFolder("Zstandard", "https://github.com/facebook/zstd/tree/HEAD", "BSD 3-Clause License", "LICENSE"),
    { title: "bzip2", source: "https://sourceware.org/bzip2/", license: "bzip2 License", textUrl: "https://spdx.org/licenses/bzip2-1.0.6.html" },
    { title: "hiwire", source: "https://github.com/pyodide/hiwire", ...MPL },
    { title: "SQLite", source: "https://sqlite.org", license: "Public domain", textUrl: "https://sqlite.org/copyright.html" },
  ];
}

/** Returns the notice for a library whose license is in `file`, below the folder `source` on GitHub. */
function inFolder(title, source, license, file) {
  return { title, source, license, textUrl: `${source.replace("/tree/", "/blob/")}/${file}` };
}
