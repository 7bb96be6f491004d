// Starts CPython (Pyodide), and installs the runtime for nodes in it: the files of the folder `python`.

import SOURCES from "./python-sources.js";

/** @typedef {import("pyodide").PyodideAPI} Pyodide */
/** @typedef {NonNullable<Parameters<typeof import("pyodide").loadPyodide>[0]>} Options */
/** Starts Pyodide with these options. @typedef {(options: Options) => Promise<Pyodide>} Launch */
/**
 * The parts of the wasm module that the runtime uses. The functions named `_Py…` are those of Python's C API.
 * @typedef {object} Internals
 * @property {WebAssembly.Memory} memory
 * @property {() => number} stackSave
 * @property {() => number} _PyThreadState_Get
 * @property {(type: number) => number} _PyType_Freeze
 * @property {(type: number) => void} _PyType_Modified
 * @property {(thread: number, start: number, size: number) => number} _PyUnstable_ThreadState_SetStackProtection
 */

const PAGE_BYTES = 2 ** 16;
/**
 * The part of C's stack that Python may use, including its margin of 16 KB. That is about 90 nested calls through C, such as
 * those of `__getattr__`. They take ten times as much of the browser's own stack, whose overflow would end the interpreter.
 */
const STACK_BYTES = 56 * 2 ** 10;
const PACKAGE = "/runtime/synod";

/** Starts the Pyodide of node_modules. Only Node can do that. @type {Launch} */
export const launchInstalled = async (options) => launchInNode(await import("pyodide"), options);

/** @param {Pick<typeof import("pyodide"), "loadPyodide">} pyodide @param {Options} options */
export async function launchInNode({ loadPyodide }, options) {
  const { constants } = await import("node:fs");
  // Pyodide reads these constants through `process.binding`, which a process with limited permissions cannot call.
  const binding = Reflect.get(process, "binding");
  Reflect.set(process, "binding", () => ({ fs: constants }));
  try {
    return await loadPyodide(options);
  } finally {
    Reflect.set(process, "binding", binding);
    // Pyodide adds this global, through which a node in JavaScript could reach files.
    Reflect.deleteProperty(globalThis, "require");
  }
}

/** Returns the module python/node.py. @param {Launch} launch @param {number} heap_mb */
export async function startRuntime(launch, heap_mb) {
  const pyodide = await launch({
    // This fixes the order of sets of strings.
    env: { PYTHONHASHSEED: "0" },
    jsglobals: Object.create(null),
    stdout: () => {},
    stderr: () => {},
  });
  /** @type {Internals} */
  const internals = Reflect.get(pyodide, "_module");
  limitHeap(internals.memory, heap_mb * 2 ** 20);
  pyodide.FS.mkdirTree(`${PACKAGE}/classes`);
  for (const [name, source] of Object.entries(SOURCES)) pyodide.FS.writeFile(`${PACKAGE}/${name}`, source);
  const runtime = pyodide.runPython(`
import sys
sys.path.append("/runtime")
from synod import node
node`);
  runtime.install(internals._PyType_Freeze, internals._PyType_Modified);
  limitStack(internals);
  return runtime;
}

/** @param {Internals} internals */
function limitStack({ stackSave, _PyThreadState_Get, _PyUnstable_ThreadState_SetStackProtection }) {
  _PyUnstable_ThreadState_SetStackProtection(_PyThreadState_Get(), stackSave() - STACK_BYTES, STACK_BYTES);
}

/** Beyond this size, Python raises a `MemoryError`. @param {WebAssembly.Memory} memory @param {number} bytes */
function limitHeap(memory, bytes) {
  const grow = memory.grow.bind(memory);
  memory.grow = (pages) => {
    if (memory.buffer.byteLength + pages * PAGE_BYTES > bytes) throw new RangeError("the heap is full");
    return grow(pages);
  };
}
