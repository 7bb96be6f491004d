// The address of a quiz: `#/quiz?protocol=raft&seed=7&level=hard&question=3`, or `…&sheets=24&key=1` for paper.

import { routeHash, withFields } from "../../../run/links/route.js";

/** @import { Address, Level } from "./types" */

/** @type {Record<Level, string>} */
export const LEVELS = { easy: "Easy", medium: "Medium", hard: "Hard" };
export const RISING = "Easy to hard";
export const SHEETS_MAX = 60;
const SEED_MAX = 2 ** 32 - 1;

const PRACTICE_SEEDS = 999_999;

/** A seed for practice, which is short enough to write on a blackboard. */
export const newSeed = () => 1 + Math.floor(Math.random() * PRACTICE_SEEDS);

/** A seed for sheets. It opens their key, so it is one that no quiz for practice gets, and that none helps to guess. */
export const newSheetsSeed = () =>
  SEED_MAX - (crypto.getRandomValues(new Uint32Array(1))[0] % (SEED_MAX - PRACTICE_SEEDS));

/**
 * Reads an address. Throws if a field has a wrong value.
 * @param {string} query
 * @returns {Address & { hasSeed: boolean }} without a seed in the address, it has a new one
 */
export function readAddress(query) {
  const fields = new URLSearchParams(query);
  const number = (/** @type {string} */ name, /** @type {number} */ max) => {
    const text = fields.get(name);
    if (!text) return null;
    if (/^\d+$/.test(text) && Number(text) <= max) return Number(text);
    throw new Error(`In the address of a quiz, “${name}” must be a whole number up to ${max}.`);
  };
  const level = /** @type {Level | null} */ (fields.get("level") || null);
  if (level !== null && !Object.hasOwn(LEVELS, level))
    throw new Error("In the address of a quiz, “level” must be easy, medium or hard.");
  const seed = number("seed", SEED_MAX);
  const protocol = fields.get("protocol") || "raft";
  const [sheet, sheets] = ["sheet", "sheets"].map((name) => number(name, SHEETS_MAX) ?? 0);
  return {
    order: { protocol, seed: seed ?? (sheet || sheets ? newSheetsSeed() : newSeed()), level, sheet },
    question: number("question", 99) || 1,
    sheets,
    isKey: fields.has("key"),
    hasSeed: seed !== null,
  };
}

/** @param {Pick<Address, "order"> & Partial<Address>} address */
export function quizHash({ order, question = 1, sheets = 0, isKey = false }) {
  const { protocol, seed, level, sheet } = order;
  const hash = withFields(routeHash("quiz", { protocol, seed: String(seed) }), { level: level ?? "" });
  if (sheets > 0) return withFields(hash, { sheets: String(sheets), key: isKey ? "1" : "" });
  return withFields(hash, {
    sheet: sheet ? String(sheet) : "",
    question: question > 1 ? String(question) : "",
  });
}
