// Finds the files of the exercises. Ours are in www/content/exercises. A teacher can add more in `exercises/`, at the top of the
// checkout. A file there takes the place of ours with the same path, and the two lists in `index.json` are joined.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { filesBelow, readJson } from "./files.js";
import { Failure } from "./run.js";

export const TEACHERS_FOLDER = "exercises";
const FOLDERS = ["www/content/exercises", TEACHERS_FOLDER];

/**
 * Each function takes the checkout as `root`, and can take one more folder of exercises as `extra`.
 * @param {string} root @param {string} path below an exercises folder @param {string} [extra]
 */
const existing = (root, path, extra) =>
  [...FOLDERS.map((folder) => join(root, folder)), ...(extra ? [extra] : [])]
    .map((folder) => join(folder, path))
    .filter(existsSync);

/** Returns where a file is stored. @param {string} root @param {string} path such as `raft/exercise.json` @param {string} [extra] */
export const exerciseFile = (root, path, extra) =>
  existing(root, path, extra).at(-1) ?? join(extra ?? join(root, TEACHERS_FOLDER), path);

/** Returns the paths of all files, each below its exercises folder. @param {string} root the checkout */
export const exercisePaths = (root) => [...new Set(existing(root, "").flatMap(filesBelow))];

/** @param {string} root @param {string} [extra] @returns {{ id: string, title: string }[]} */
export function listExercises(root, extra) {
  const entries = existing(root, "index.json", extra).flatMap((file) => {
    const list = readJson(file);
    if (Array.isArray(list) && list.every((entry) => typeof entry?.id === "string")) return list;
    throw new Failure(`${file}: expected a list such as [{ "id": "mirror", "title": "Mirror" }]`);
  });
  return [...new Map(entries.map((entry) => [entry.id, entry])).values()];
}
