// The Python side of the runtime, by file name. Only Node runs this module: in a bundle, tools/vite/python.js replaces it with its value.

import { readFileSync, readdirSync } from "node:fs";

const FOLDER = new URL("python/", import.meta.url);

/** @type {Record<string, string>} */
export default Object.fromEntries(
  readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => name.endsWith(".py"))
    .sort()
    .map((name) => [name, readFileSync(new URL(name, FOLDER), "utf8")]),
);
