// The package for bundlers, which find the wasm modules by their addresses.
import * as checker from "../pkg/check.js";
import { checks } from "./checks.js";
import { positions } from "./positions.js";
import { runner } from "./runs.js";
import { TabSync, TextReplica, init as startText } from "./text-browser.js";

await Promise.all([checker.default(), startText()]);

export const run = runner((module) => module.default());
export const { analyse, positionRun } = positions((module) => module.default());
export const { check, checkFile } = checks(checker);
export const { checkFolder, drawAnomaly } = checker;
export { TabSync, TextReplica };
