// Reads the ready scenarios of a protocol with their steps files, for the build and the tests.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { exerciseFile } from "../www/exercises/grader/exercises.js";
import { Mistake, anything, listOf, object, text } from "../www/lib/data/shapes.js";
import { readStepsFile } from "../www/run/story/format.js";
import { dataFileAt, readData } from "../www/system/data-file.js";

const CONTENT = "www/content";
/** Ready scenarios whose nodes have code of their own, in a folder among the exercises. */
export const FREE_RUNS = "free/";

/** The protocols that have ready scenarios. */
export const protocolsWithLessons = () =>
  [...readdirSync(join(CONTENT, "scenarios")), "custom"].filter((protocol) =>
    existsSync(scenarioPath(protocol, "index")),
  );

/** @param {string} protocol @param {string} name of a scenario, or "index" for their list */
export const scenarioPath = (protocol, name) =>
  protocol === "custom"
    ? exerciseFile(".", `${FREE_RUNS}${name}.json`)
    : join(CONTENT, "scenarios", protocol, `${name}.json`);

/** @param {string} protocol @param {string} name */
export const stepsPath = (protocol, name) => join(CONTENT, "steps", protocol, `${name}.json`);

/** Where the earlier layout has the answers and the rules of all scenarios. @param {string} protocol */
const pointsPath = (protocol) =>
  protocol === "custom" ? scenarioPath(protocol, "points") : join(CONTENT, "points", `${protocol}.json`);

/**
 * Throws if a file has a mistake. An entry in a file of points overrides the steps file.
 * @param {string} protocol
 * @param {(mistake: Error) => void} warn receives the mistakes of steps files in the earlier layout
 * @returns {Lesson[]}
 */
export function readLessons(protocol, warn) {
  /** @type {import("../www/lib/data/shapes.js").Shape} */
  const scenarioName = (name, path) => {
    text(name, path);
    const file = scenarioPath(protocol, name);
    if (!existsSync(file)) throw new Mistake(path, `There is no file ${file}. Add it, or remove this name.`);
  };
  /** @type {string[]} */
  const names = readData(scenarioPath(protocol, "index"), listOf(scenarioName));
  const points = existsSync(pointsPath(protocol)) ? readData(pointsPath(protocol), object) : {};
  return names.map((name) => {
    const steps = stepsPath(protocol, name);
    const teaching = existsSync(steps) ? readStepsFile(dataFileAt(steps), warn) : { answer: "", rules: [] };
    // The simulator checks the scenario.
    return { name, scenario: readData(scenarioPath(protocol, name), anything), ...teaching, ...points[name] };
  });
}
