// The notices that can't be collected, because this software is embedded in other packages and has no license file.
//
// After updating Pyodide, compare this list with Makefile.envs and src/js/vendor in Pyodide's repository.
import { version as pyodideVersion } from "pyodide";

const MPL = { license: "Mozilla Public License 2.0", textUrl: "https://www.mozilla.org/MPL/2.0/" };

/** Returns the notices for Pyodide, its parts, and the provider tables. `info` is from Pyodide's lock file. */
export function embeddedNotices(info) {
  const pyodide = `https://github.com/pyodide/pyodide/tree/${pyodideVersion}`;
  const emscriptenVersion = info.platform.replace("emscripten_", "").replaceAll("_", ".");
  const emscripten = `https://github.com/emscripten-core/emscripten/tree/${emscriptenVersion}`;
  return [
    // This title replaces the notice for the npm package, which doesn't link to Pyodide's source.
    { title: `pyodide ${pyodideVersion}`, source: pyodide, ...MPL },
    {
      title: `CPython ${info.python}, with the libraries that it incorporates, such as Expat, libmpdec and zlib`,
      source: `https://github.com/python/cpython/tree/v${info.python}`,
      license: "Python Software Foundation License Version 2, and those of the libraries",
      textUrl: `https://docs.python.org/release/${info.python}/license.html`,
    },
    inFolder(`Emscripten ${emscriptenVersion}`, emscripten, "MIT License", "LICENSE"),
    inFolder("musl", `${emscripten}/system/lib/libc/musl`, "MIT License", "COPYRIGHT"),
    inFolder("LLVM's runtime libraries", `${emscripten}/system/lib`, "Apache License 2.0 with LLVM Exceptions", "libcxx/LICENSE.TXT"),
    inFolder("StackFrame and error-stack-parser", `${pyodide}/src/js/vendor/stackframe`, "MIT License", "LICENSE"),
    inFolder("libffi", "https://github.com/libffi/libffi/tree/HEAD", "MIT License", "LICENSE"),
    inFolder("liblzma", "https://github.com/xz-mirror/xz/tree/v5.2.2", "Public domain", "COPYING"),
    inFolder("Zstandard", "https://github.com/facebook/zstd/tree/HEAD", "BSD 3-Clause License", "LICENSE"),
    inFolder("bzip2", "https://github.com/emscripten-ports/bzip2/tree/HEAD", "bzip2 License", "LICENSE"),
    { title: "hiwire", source: "https://github.com/pyodide/hiwire", ...MPL },
    { title: "SQLite", source: "https://sqlite.org", license: "Public domain", textUrl: "https://sqlite.org/copyright.html" },
    { title: "Provider tables, made from the bindings of CDK Terrain and CDKTF", source: "https://github.com/cdktn-io", ...MPL },
  ];
}

/** Returns the notice for a library whose license is in `file`, below the folder `source` on GitHub. */
function inFolder(title, source, license, file) {
  return { title, source, license, textUrl: `${source.replace("/tree/", "/blob/")}/${file}` };
}
