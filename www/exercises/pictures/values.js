// Reads the values of a learner's code, which can have any form.

import { shortened } from "../../lib/format.js";
import { isRecord } from "../../lib/unchecked.js";

/** @typedef {import("./types").Json} Json */

const LETTERS_MAX = 40;

/** Whether a value is a whole number from 0 on, short enough to be drawn. @param {unknown} value @returns {value is number} */
export const isCount = (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) < 1e9;

/** Whether a value is a list whose items all pass a test. @param {unknown} value @param {(item: Json) => unknown} test @returns {value is Json[]} */
export const isListOf = (value, test) => Array.isArray(value) && value.every(test);

/** Whether a value is a dict whose values all pass a test. @param {unknown} value @param {(item: Json) => unknown} test @returns {value is Record<string, Json>} */
export const isDictOf = (value, test) => isRecord(value) && Object.values(value).every(test);

/** A value in a few letters. A string has no quotes. @param {unknown} value */
export function valueText(value) {
  const text = typeof value === "string" && value.trim() ? value : JSON.stringify(value ?? null);
  const plain = typeof value === "string" ? text : text.replace(/"([\w -]+)"/g, "$1").replace(/[,:]/g, "$& ");
  return shortened(plain.slice(0, 2 * LETTERS_MAX).replace(/\s+/g, " "), LETTERS_MAX);
}

/** The node that a number or a name such as "n2" stands for, or -1. @param {unknown} value @param {number} nodes */
export function nodeIn(value, nodes) {
  const number = typeof value === "string" ? Number(/^(?:n|node)?(\d+)$/.exec(value)?.[1]) : value;
  return isCount(number) && number < nodes ? number : -1;
}

/** The nodes in a set, a list, or the keys of a dict. Returns null for any other value. @param {unknown} value @param {number} nodes */
export function nodesIn(value, nodes) {
  const keys = isRecord(value) ? Object.keys(value).filter((key) => value[key] !== false) : value;
  if (!isListOf(keys, (key) => nodeIn(key, nodes) >= 0)) return null;
  return [...new Set(keys.map((key) => nodeIn(key, nodes)))];
}

/**
 * @param {Json} dict
 * @param {(value: Json) => Json} change
 */
export const withValues = (dict, change) =>
  isRecord(dict) && Object.fromEntries(Object.entries(dict).map(([key, value]) => [key, change(value)]));

/**
 * @param {Json} list
 * @param {(item: Json) => Json} change
 */
export const withItems = (list, change) => (Array.isArray(list) ? list.map(change) : null);
