// The only file that imports the history checker's wasm module.

import { once } from "../lib/once.js";
import start, {
  RaftLogs,
  check,
  checkFile,
  checkFolder,
  drawAnomaly,
  folderFiles,
  historyFormats,
  historyInFolder,
} from "../pkg/check.js";

export { RaftLogs, checkFolder, drawAnomaly, folderFiles, historyFormats, historyInFolder };

export const started = once(start);

/**
 * Checks a history in any supported format. The module must be loaded. Throws if the history is invalid.
 * @param {string | Uint8Array} history a text, or the bytes of a file
 * @param {import("../pkg/check").CheckOptions} [options]
 */
export const judge = (history, options) =>
  typeof history === "string" ? check(history, options) : checkFile(history, options);
