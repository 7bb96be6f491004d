// Reads an author's JSON file for the build and the grader. It needs a package from npm, unlike files.js.
import { readFileSync } from "node:fs";
import { DataFile } from "../lib/data/file.js";

/** An error names the file. @param {string} path */
export const dataFileAt = (path) => new DataFile(path, readFileSync(path));

/**
 * Returns a file's value, or throws with the place of a mistake.
 * @param {string} path
 * @param {import("../lib/data/shapes.js").Shape} shape
 */
export const readData = (path, shape) => dataFileAt(path).read(shape);
