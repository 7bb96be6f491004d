// Starts Pyodide in the sandbox's worker, from the files that the page has passed in.

const FOLDER = "https://python.invalid/";

/**
 * @param {Parameters<import("./tasks").Tasks["load"]>[0]} given
 * @returns {import("../runtime/python-interpreter.js").Launch}
 */
export const launchFrom =
  ({ files, lock }) =>
  async (options) => {
    // Pyodide refuses a worker that has `importScripts`.
    setGlobal("importScripts", undefined);
    const [{ loadPyodide }, { default: createPyodideModule }] = await Promise.all(
      [files["pyodide.mjs"], files["pyodide.asm.mjs"]].map(importBytes),
    );
    // Pyodide fetches its other files, but the sandbox has no network. So a fake `fetch` returns them.
    const headers = { "Content-Type": "application/wasm" };
    setGlobal(
      "fetch",
      async (/** @type {URL} */ url) => new Response(files[`${url}`.slice(FOLDER.length)], { headers }),
    );
    try {
      return await Promise.race([
        compileFailure(),
        loadPyodide({ ...options, indexURL: FOLDER, lockFileContents: lock, createPyodideModule }),
      ]);
    } finally {
      setGlobal("fetch", undefined);
    }
  };

/** @param {string} name @param {unknown} value */
export const setGlobal = (name, value) =>
  Object.defineProperty(globalThis, name, { value, configurable: true });

/** @param {ArrayBuffer} bytes */
const importBytes = (bytes) =>
  import(/* @vite-ignore */ URL.createObjectURL(new Blob([bytes], { type: "text/javascript" })));

/** Rejects if the browser cannot compile Python. Pyodide itself would wait without end. @returns {Promise<never>} */
function compileFailure() {
  const instantiate = WebAssembly.instantiateStreaming;
  return new Promise((_, failed) => {
    WebAssembly.instantiateStreaming = (...given) => {
      const result = instantiate(...given);
      result.catch((error) => failed(new Error(`This browser cannot run Python (${error.message}).`)));
      return result;
    };
  });
}
