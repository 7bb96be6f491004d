// Fetches the files of a Jepsen or Maelstrom test. The checker says which files it needs, and judges them.

import { folderFiles, historyInFolder, started } from "../../wasm/check.js";
import { NOT_LOADED } from "./judge.js";

/** @import { Folder } from "../../lib/files" */
/**
 * The folder that holds a history: its name, the path of the history, and the starts of the other files.
 * @typedef {{ name: string, history: string, files: Record<string, Uint8Array> }} Surroundings
 */

/** @param {File} file @param {number} size */
const startOf = async (file, size) => new Uint8Array(await file.slice(0, size).arrayBuffer());

/**
 * Throws if the folder has no history.
 * @param {Folder} folder
 * @returns {Promise<{ file: File, folder: Surroundings }>} the history, and the rest
 */
export async function readFolder({ name, file }) {
  await started().catch(() => Promise.reject(NOT_LOADED));
  const { paths, start_bytes } = folderFiles();
  /** @type {Record<string, File>} */
  const found = {};
  for (const path of paths) {
    const each = await file(path);
    if (each) found[path] = each;
  }
  const history = historyInFolder(
    Object.fromEntries(Object.entries(found).map(([path, { size }]) => [path, size])),
  );
  const needed = folderFiles(await startOf(found[history], start_bytes)).start_bytes;
  /** @type {Surroundings["files"]} */
  const files = {};
  for (const [path, other] of Object.entries(found))
    if (path !== history) files[path] = await startOf(other, needed);
  return { file: new File([found[history]], `${name}/${history}`), folder: { name, history, files } };
}
