// The exercises that the grader knows.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../system/files.js";
import { listExercises } from "../../system/exercise-files.js";
import { loadExercise } from "./exercises.js";

export class Catalogue {
  /** @type {Map<string, Promise<import("../engine.js").Exercise>>} */
  #exercises = new Map();

  /** @param {string} [folder] one more folder of exercises */
  constructor(folder) {
    if (folder !== undefined && !existsSync(join(folder, "index.json")))
      throw new Error(`The folder of exercises “${folder}” has no index.json.`);
    this.folder = folder;
    this.ids = listExercises(ROOT, folder).map(({ id }) => id);
  }

  /** Throws if there is no such exercise. @param {string} id */
  require(id) {
    if (!this.ids.includes(id))
      throw new Error(`There is no exercise “${id}”. There are: ${this.ids.join(", ")}.`);
  }

  /** @param {string} id */
  read(id) {
    const exercise = this.#exercises.get(id) ?? loadExercise(ROOT, id, this.folder);
    this.#exercises.set(id, exercise);
    return exercise;
  }
}
