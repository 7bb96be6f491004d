// Loads an exercise into the page.

import { readExercise, withDepth } from "../engine.js";
import { fetched } from "../sandbox/python-files.js";
import { starters } from "./starters.js";
import { starterWork, stylesOf } from "../common/styles.js";

/** @param {string} path below the folder of exercises */
export const fetchFile = async (path) =>
  new Uint8Array(await (await fetched(`exercises/${path}`)).arrayBuffer());

/** @param {string} id */
export async function fetchExercise(id) {
  const exercise = await readExercise(id, fetchFile);
  starters.set(
    id,
    stylesOf(exercise).map(([style]) => starterWork(exercise, style).code),
  );
  // Browser tests shorten the search. Neither a link nor stored work can set this.
  const depth = Reflect.get(window, "synodSearchDepth");
  return typeof depth === "number" ? withDepth(exercise, depth) : exercise;
}
