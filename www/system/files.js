// Finds, lists and reads files.
import { mkdirSync, readFileSync, readdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { Failure } from "./script.js";

/** The checkout, or the installed package. */
export const ROOT = join(fileURLToPath(import.meta.url), "../../..");

/** The folder of installed tools, which all checkouts share. */
export const cache =
  process.env.SYNOD_CACHE ?? join(process.env.XDG_CACHE_HOME ?? join(homedir(), ".cache"), "synod");

/** The paths of all files below a folder, sorted, and with `/` as in an address. @param {string} folder */
export const filesBelow = (folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => path.split(sep).join("/"))
    .sort();

/** For a file that a program has written. An error names the file. @param {string} file */
export function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch (error) {
    throw new Failure(`${file}: ${error instanceof Error ? error.message : error}`);
  }
}

/**
 * Writes a file and its folder. Neither another process nor a later run finds a part of the file.
 * @param {string} path
 * @param {string | Uint8Array} content
 */
export function writeAtomically(path, content) {
  const draft = `${path}.${process.pid}`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(draft, content);
  renameSync(draft, path);
}

/** Synod's version. @returns {string} */
export const version = () => readJson(join(ROOT, "package.json")).version;
