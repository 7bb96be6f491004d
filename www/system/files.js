// Finds, lists and reads files.
import { readFileSync, readdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join, sep } from "node:path";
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

/** Synod's version. @returns {string} */
export const version = () => readJson(join(ROOT, "package.json")).version;
