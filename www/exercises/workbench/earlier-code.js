// Keeps the code that an opened file has replaced, so that the learner can bring it back. It is no part of an export.

import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";

/** `cause` says what replaced the code, such as "opening raft.py". @typedef {{ code: string, cause: string, time: number }} EarlierCode */

const KEY = "synod.exercises-earlier";
/** How many texts are kept for an exercise in one language. */
const KEPT_MAX = 8;

const stored = () => fieldsOf(recall(KEY, "localStorage"));

/** The newest comes first. @param {string} exercise @param {Language} language @returns {EarlierCode[]} */
export function earlierCode(exercise, language) {
  const list = stored()[`${exercise} ${language}`];
  return (Array.isArray(list) ? list : []).filter((it) => typeof it?.code === "string");
}

/**
 * Returns whether the browser stored the code.
 * @param {string} exercise @param {Language} language @param {string} code @param {string} cause
 */
export function keepEarlier(exercise, language, code, cause) {
  const others = earlierCode(exercise, language).filter((it) => it.code !== code);
  const list = [{ code, cause, time: Date.now() }, ...others];
  if (list.length > KEPT_MAX) {
    // Somebody who opens one file again and again must not lose what they wrote before the first time.
    const repeated = list.findLastIndex((it, at) => at > 0 && list[at + 1]?.cause === it.cause);
    list.splice(repeated, 1);
  }
  return remember(KEY, { ...stored(), [`${exercise} ${language}`]: list }, "localStorage");
}
