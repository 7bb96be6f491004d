// Reads a lesson from a file.

import { DataFile } from "../../lib/data/file.js";
import { megabytes } from "../../lib/format.js";
import { lessonFile, readLesson } from "./format.js";

const BYTES_MAX = 8 * 2 ** 20;

/** Throws if the file has a mistake, and names its line. @param {string} name @param {Blob} content */
export async function lessonOfFile(name, content) {
  if (content.size > BYTES_MAX)
    throw new Error(
      `${name} has ${megabytes(content.size)}, and a lesson has at most ${megabytes(BYTES_MAX)}.`,
    );
  const file = new DataFile(name, new Uint8Array(await content.arrayBuffer()));
  return readLesson(file.read(lessonFile)).catch((error) => Promise.reject(file.explain(error)));
}
