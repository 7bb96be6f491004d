// How far the reader has come in each chapter, kept in the browser.

import { recall, remember } from "../lib/session.js";

const STORED = "synod-course";

/** The progress in this tab, for browsers that store nothing. @type {Map<string, number>} */
const inTab = new Map();

/** Read each time, because other tabs write it too. @returns {Record<string, unknown>} */
const stored = () => ({ ...recall(STORED, "localStorage") });

/** How many steps of a chapter are done. @param {string} chapter */
export function stepsDone(chapter) {
  const done = Number(stored()[chapter]);
  return Math.max(Number.isInteger(done) ? done : 0, inTab.get(chapter) ?? 0);
}

/** @param {string} chapter @param {number} count of its first steps */
export function noteDone(chapter, count) {
  if (count <= stepsDone(chapter)) return;
  inTab.set(chapter, count);
  remember(STORED, { ...stored(), [chapter]: count }, "localStorage");
}
