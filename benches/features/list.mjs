// The features that features.mjs times. Each has an input that can grow.
import { CHECKS } from "./checks.mjs";
import { RUNS } from "./runs.mjs";
import { TEACHING } from "./teaching.mjs";
import { TEXTS } from "./texts.mjs";

/** `text` is that of `file`, unless the file is binary. @typedef {{ count: number, text: string, file: string }} Input */
/**
 * @typedef {object} Feature
 * @property {string} name `#` stands for the sizes
 * @property {number} size the usual one
 * @property {(count: number, seed?: number) => string | Promise<Uint8Array>} [make] the content of the input's file
 * @property {(text: string) => Promise<number>} [events] of a run, where they do not grow as its size does
 * @property {string} [ending] of its file
 * @property {import("./web.mjs").WebAction} [web]
 * @property {(input: Input) => string[]} [args] of the CLI
 * @property {(input: Input) => unknown} [call] of the npm package
 */

/** @type {Feature[]} */
export const FEATURES = [...RUNS, ...CHECKS, ...TEXTS, ...TEACHING];
