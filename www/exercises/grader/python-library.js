// Pyodide's standard library is source text, and compiling it takes two thirds of Python's start. This makes a copy in which the
// modules that Synod loads are bytecode. `node www/exercises/grader/python-library.js FILE` writes that copy.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { ROOT, cache, writeAtomically } from "../../system/files.js";

const SCRIPT = import.meta.filename;
const SOURCES = join(ROOT, "node_modules/pyodide/python_stdlib.zip");

/**
 * It compiles the modules that Pyodide has loaded, and those that a node's code is likely to import. A node has too little
 * stack to compile `difflib` itself.
 */
const COMPILE = `
import importlib.util, marshal, sys, zipfile
import _pydatetime, datetime, decimal, difflib, fractions, hashlib, hmac, pprint, queue, secrets, statistics, uuid

archive = zipfile.__loader__.archive
loaded = {getattr(module, "__file__", None) for module in list(sys.modules.values())}
# The flag 1 and an empty hash tell Python not to look for the source.
header = importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)
with zipfile.ZipFile(archive) as sources, zipfile.ZipFile("/tmp/library.zip", "w") as copy:
    for entry in sources.infolist():
        name, data = entry.filename, sources.read(entry)
        if f"{archive}/{name}" in loaded:
            name, data = f"{name}c", header + marshal.dumps(compile(data, f"{archive}/{name}", "exec"))
        copy.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED, 9)
`;

/** Returns the path of the copy. The first call on a machine makes it, which takes seconds. */
export function compiledLibrary() {
  const hash = createHash("sha256").update(readFileSync(SOURCES)).update(COMPILE).digest("hex");
  const file = resolve(join(cache, `python-library-${hash.slice(0, 8)}.zip`));
  if (!existsSync(file)) execFileSync(process.execPath, [SCRIPT, file]);
  return file;
}

if (import.meta.main) {
  const { loadPyodide } = await import("pyodide");
  const pyodide = await loadPyodide({ env: { PYTHONHASHSEED: "0" } });
  pyodide.runPython(COMPILE);
  // Another process may be making it too.
  writeAtomically(process.argv[2], pyodide.FS.readFile("/tmp/library.zip"));
}
