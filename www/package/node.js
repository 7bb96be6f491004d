// The package in Node: the wasm modules are files beside it.
import { readFileSync } from "node:fs";
import { built } from "./built.js";

const pkg = built("../pkg/");
const checker = await import("../pkg/check.js");
const { TabSync, TextReplica, init: startText } = await import("./text-node.js");
const { checks } = await import("./checks.js");
const { positions } = await import("./positions.js");
const { runner } = await import("./runs.js");

const wasm = (/** @type {string} */ name) => ({ module: readFileSync(new URL(`${name}_bg.wasm`, pkg)) });
checker.initSync(wasm("check"));
await startText();

export const run = runner((module, name) => module.initSync(wasm(name)));
export const { analyse, positionRun } = positions((module) => module.initSync(wasm("position")));
export const { check, checkFile } = checks(checker);
export const { checkFolder, drawAnomaly } = checker;
export { TabSync, TextReplica };
