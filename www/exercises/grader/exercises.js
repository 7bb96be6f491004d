// Reads an exercise from the checkout.
import { exerciseFile } from "../../system/exercise-files.js";
import { readExercise } from "../engine.js";
import { readBytes } from "./files.js";

/** Throws an error with the place of the first mistake. @param {string} root @param {string} id @param {string} [extra] */
export function loadExercise(root, id, extra) {
  const fileOf = (/** @type {string} */ path) => exerciseFile(root, path, extra);
  return readExercise(id, async (path) => readBytes(fileOf(path)), fileOf);
}
