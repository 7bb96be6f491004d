// Finds the files of the exercises. Ours are in www/content/exercises. A teacher can add more in `exercises/`, at the top of the
// checkout. A file there takes the place of ours with the same path, and the two lists in `index.json` are joined.
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { listOf, shape } from "../lib/data/shapes.js";
import { readData } from "./data-file.js";
import { filesBelow } from "./files.js";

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

/**
 * Returns where a file is stored. A missing one belongs beside its `exercise.json`, or else into the teacher's folder.
 * @param {string} root
 * @param {string} path such as `raft/exercise.json`
 * @param {string} [extra]
 */
export function exerciseFile(root, path, extra) {
  const main = existing(root, join(dirname(path), "exercise.json"), extra).at(-1);
  const missing = main
    ? join(dirname(main), basename(path))
    : join(extra ?? join(root, TEACHERS_FOLDER), path);
  return existing(root, path, extra).at(-1) ?? missing;
}

/** Returns the paths of all files, each below its exercises folder. @param {string} root the checkout */
export const exercisePaths = (root) => [...new Set(existing(root, "").flatMap(filesBelow))];

/** @param {string} root @param {string} [extra] @returns {{ id: string, title: string }[]} */
export function listExercises(root, extra) {
  const entry = shape(
    'an entry such as { "id": "mirror", "title": "Mirror" }',
    (it) => typeof it?.id === "string",
  );
  const entries = existing(root, "index.json", extra).flatMap((file) => readData(file, listOf(entry)));
  return [...new Map(entries.map((it) => [it.id, it])).values()];
}
