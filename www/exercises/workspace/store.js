// The folder `.synod` beside a learner's files. It holds what belongs to this machine: failing runs, and where the grader is.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** @param {string} folder that of the learner's files */
export const storeIn = (folder) => join(folder, ".synod");

/** Writes a file at once, so that a reader never finds a part of it. @param {string} store @param {string} name @param {string} text */
export function writeStored(store, name, text) {
  const path = join(store, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(join(store, ".gitignore"), "*\n");
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}

/** Returns null if there is no such file. @param {string} store @param {string} name */
export function readStored(store, name) {
  try {
    return readFileSync(join(store, name), "utf8");
  } catch {
    return null;
  }
}
