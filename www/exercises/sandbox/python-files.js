// Downloads Python's files for the sandbox, which has no network. Nothing fetches them before Python is needed.

/**
 * @typedef {object} PythonFiles
 * @property {Record<string, Blob>} files by name
 * @property {string} lock Pyodide's list of packages, as JSON
 */
/** @typedef {(share: number) => void} OnProgress gets the share that has arrived, from 0 to 1 */

/** All sandboxes of a page share one download. @type {Promise<PythonFiles> | null} */
let download = null;
/** @type {Set<OnProgress>} */
const listeners = new Set();

/** @param {OnProgress} onProgress @returns {Promise<{ files: Record<string, ArrayBuffer>, lock: string }>} */
export async function pythonFiles(onProgress) {
  listeners.add(onProgress);
  try {
    const { files, lock } = await (download ??= downloadAll());
    const buffers = Object.entries(files).map(async ([name, blob]) => [name, await blob.arrayBuffer()]);
    return { files: Object.fromEntries(await Promise.all(buffers)), lock };
  } catch (error) {
    download = null; // the next call tries again
    if (!(error instanceof TypeError)) throw error;
    throw new Error("Python could not be downloaded. It needs a network when it first runs.");
  } finally {
    listeners.delete(onProgress);
  }
}

/** Asks the service worker to store Python. On a first visit, the download can begin before that worker runs. */
export function keepPythonOffline() {
  void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage("keep Python"));
}

/** @returns {Promise<PythonFiles>} */
async function downloadAll() {
  /** As tools/vite/python.js writes it. @type {{ sizes: Record<string, number>, lock: object }} */
  const { sizes, lock } = await (await fetched("python/index.json")).json();
  const total = Object.values(sizes).reduce((sum, size) => sum + size);
  let arrived = 0;
  const count = (/** @type {number} */ bytes) => {
    arrived += bytes;
    for (const listener of listeners) listener(Math.min(1, arrived / total));
  };
  const files = Object.keys(sizes).map(async (name) => [name, await read(`python/${name}`, count)]);
  return { files: Object.fromEntries(await Promise.all(files)), lock: JSON.stringify(lock) };
}

/** @param {string} path @param {(bytes: number) => void} count */
async function read(path, count) {
  const reader = (await fetched(path)).body?.getReader();
  const parts = [];
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    parts.push(part.value);
    count(part.value.length);
  }
  return new Blob(parts);
}

/** Fetches a file of the page. @param {string} path */
export async function fetched(path) {
  const response = await fetch(new URL(path, document.baseURI));
  if (!response.ok) throw new Error(`${path} cannot be fetched (${response.status}).`);
  return response;
}
