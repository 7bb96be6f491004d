// The only file of the page that imports the wasm module for positions. Only their worker loads it.

import { once } from "../lib/once.js";
import { loadAdvice } from "../lib/single-file.js";
import start, { buildRun, future, judge, ofRun, past, quiz, read, readings } from "../pkg/position.js";

/** @typedef {keyof typeof METHODS} Method */
/** @typedef {{ method: Method, args: unknown[] }} Call */
/** @typedef {{ result: any } | { error: { name: string, message: string } }} Reply */

/** The readings come with the first answers, so that the board never shows a doubtful answer as settled. @param {unknown} source */
const withReadings = (source) => ({ ...future(source), readings: readings(source) });

const METHODS = { read, future: withReadings, past, run: buildRun, ofRun, quiz, judge };

const started = once(() =>
  start().catch((cause) => {
    throw new Error(`The analysis could not be loaded. ${loadAdvice("try again")}`, { cause });
  }),
);

/**
 * Performs a call. An error comes back as plain data, because a message would lose its fields.
 * @param {Call} call
 * @returns {Promise<Reply>}
 */
export async function reply({ method, args }) {
  try {
    await started();
    return { result: Reflect.apply(METHODS[method], undefined, args) };
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    return { error: { ...error, name: error.name, message: error.message } };
  }
}
