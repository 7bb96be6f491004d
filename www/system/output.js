// Keeps an output option from destroying a file of another kind. In `synod grade --csv *.zip`, the shell makes the first
// download the option's value.
import { readFileSync, statSync } from "node:fs";
import { lossyText } from "../lib/encoding.js";
import { fieldsOf } from "../lib/unchecked.js";

/**
 * What an option writes.
 * @typedef {object} Format
 * @property {string} name with its article, such as "a scenario"
 * @property {(path: string) => boolean | Promise<boolean>} isIn whether a file has this format; throwing means no
 */

/**
 * Throws a sentence if writing would destroy an input, or a file of another format. An empty file, a device and a pipe
 * have nothing to lose.
 * @param {string} path
 * @param {Format} format
 * @param {string[]} [inputs]
 */
export async function checkOutput(path, format, inputs = []) {
  const stats = statsOf(path);
  if (!stats?.isFile()) return;
  if (inputs.map(statsOf).some((input) => input?.dev === stats.dev && input.ino === stats.ino))
    throw new Error(`${path}: this is an input file, so it is not overwritten`);
  if (stats.size === 0n || (await hasFormat(path, format))) return;
  throw new Error(
    `${path}: this file is not ${format.name}, so it is not overwritten. Choose another name, or delete it.`,
  );
}

/** A path that leads nowhere is left to the writer, which reports it. @param {string} path */
function statsOf(path) {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}

/** @param {string} path @param {Format} format */
async function hasFormat(path, format) {
  try {
    return await format.isIn(path);
  } catch {
    return false;
  }
}

/** @param {string} name @param {(text: string) => boolean} fits @returns {Format} */
export const textFormat = (name, fits) => ({ name, isIn: (path) => fits(lossyText(readFileSync(path))) });

/** @param {string} name @param {(fields: Record<string, unknown>) => boolean} fits gets the file's object */
export const jsonFormat = (name, fits) => textFormat(name, (text) => fits(fieldsOf(JSON.parse(text))));
