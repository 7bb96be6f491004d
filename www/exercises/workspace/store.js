// The folder `.synod` beside a learner's files. It holds what belongs to this machine: failing runs, and where the grader is.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomically } from "../../system/files.js";

/** @param {string} folder that of the learner's files */
export const storeIn = (folder) => join(folder, ".synod");

/** @param {string} store @param {string} name @param {string} text */
export function writeStored(store, name, text) {
  writeAtomically(join(store, name), text);
  writeFileSync(join(store, ".gitignore"), "*\n");
}

/** Returns null if there is no such file. @param {string} store @param {string} name */
export function readStored(store, name) {
  try {
    return readFileSync(join(store, name), "utf8");
  } catch {
    return null;
  }
}
