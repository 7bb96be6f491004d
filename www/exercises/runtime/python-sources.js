// The Python side of the runtime, by file name. Only Node runs this module: in a bundle, tools/vite/python.js replaces it with its value.

import { readFileSync, readdirSync } from "node:fs";

const EXERCISES = new URL("../", import.meta.url);

/** The runtime's files keep their paths, and each exercise's driver joins the package `classes`. @param {string} path */
const nameOf = (path) => path.replace(/^runtime\/python\//, "").replace(/^\w+\/driver\//, "classes/");

/** @type {Record<string, string>} */
export default Object.fromEntries(
  readdirSync(EXERCISES, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => path.endsWith(".py") && nameOf(path) !== path)
    .sort()
    .map((path) => [nameOf(path), readFileSync(new URL(path, EXERCISES), "utf8")]),
);
