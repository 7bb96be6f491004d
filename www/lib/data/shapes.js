// Describes what a data file must contain. A shape is a function that throws a `Mistake` if a value does not fit.

import { isRecord } from "../unchecked.js";

/** The fields and list indexes that lead to a value. @typedef {(string | number)[]} Path */
/** @typedef {(value: any, path: Path) => void} Shape */
/** @typedef {Shape & { former?: string }} Field */

/** A mistake in a value. `DataFile.explain` adds the file, the line and the column. */
export class Mistake extends Error {
  /** @param {Path} path @param {string} words a sentence */
  constructor(path, words) {
    super(words);
    this.path = path;
  }
}

/** @param {unknown} value */
function described(value) {
  if (Array.isArray(value)) return value.length === 0 ? "an empty list" : "a list";
  return isRecord(value) ? "an object" : JSON.stringify(value).replace(/(?<=^.{40}).+/, "…");
}

/** @param {unknown[]} names */
const quoted = (names) => names.map((name) => `“${name}”`).join(", ");

/** @param {string} expected such as "a text" @param {(value: any) => boolean} fits @returns {Shape} */
export const shape = (expected, fits) => (value, path) => {
  if (!fits(value)) throw new Mistake(path, `Expected ${expected}, but found ${described(value)}.`);
};

export const anything = shape("a value", () => true);
export const text = shape("a text", (value) => typeof value === "string" && value.trim() !== "");
export const flag = shape("true or false", (value) => typeof value === "boolean");
export const amount = shape("a number from 0 on", (value) => Number.isFinite(value) && value >= 0);
export const whole = shape("a whole number from 0 on", (value) => Number.isSafeInteger(value) && value >= 0);
export const positive = shape("a number above 0", (value) => Number.isFinite(value) && value > 0);
export const positiveWhole = shape("a whole number above 0", (value) => Number.isInteger(value) && value > 0);
export const object = shape("an object", isRecord);
/** A name that can stand in an address. */
export const slug = shape(
  "a name of small letters, digits and hyphens that begins with a letter",
  (value) => typeof value === "string" && /^[a-z][a-z0-9-]*$/.test(value),
);

/** @param {unknown[]} values */
export const oneOf = (...values) => shape(`one of ${quoted(values)}`, (value) => values.includes(value));

/** @param {Shape} item @param {number} [min] the minimum length @returns {Shape} */
export const listOf =
  (item, min = 0) =>
  (value, path) => {
    const expected = min > 0 ? `a list of ${min} or more` : "a list";
    shape(expected, (list) => Array.isArray(list) && list.length >= min)(value, path);
    for (const [index, each] of value.entries()) item(each, [...path, index]);
  };

/** One item, or a list of items. @param {Shape} item @returns {Shape} */
export const oneOrMore = (item) => (value, path) =>
  (Array.isArray(value) ? listOf(item, 1) : item)(value, path);

/** An object with any field names. @param {Shape} item @returns {Shape} */
export const mapOf = (item) => (value, path) => {
  object(value, path);
  for (const [name, each] of Object.entries(value)) item(each, [...path, name]);
};

/**
 * An optional field that had another name in a release. Authors may write either name. After the check the field has today's name.
 * @param {string} former
 * @param {Shape} item
 * @returns {Field}
 */
export const formerly = (former, item) =>
  Object.assign(/** @type {Shape} */ ((value, path) => item(value, path)), { former });

/** The former names that an author wrote in an object, by today's name. @type {WeakMap<object, Map<string | number, string>>} */
const written = new WeakMap();

/** @param {Record<string, unknown>} value @param {string} former @param {string} name @param {Path} path */
function rename(value, former, name, path) {
  if (Object.hasOwn(value, name))
    throw new Mistake([...path, former], `This is another name for “${name}”. Keep only one of the two.`);
  value[name] = value[former];
  delete value[former];
  written.set(value, new Map(written.get(value)).set(name, former));
}

/** Returns a path into a checked value with the names that its author wrote. @param {any} value @param {Path} path @returns {Path} */
export const asWritten = (value, [first, ...rest]) =>
  first === undefined ? [] : [written.get(value)?.get(first) ?? first, ...asWritten(value?.[first], rest)];

/** An object with these fields and no others. @param {Record<string, Shape>} required @param {Record<string, Field>} [optional] @returns {Shape} */
export const fields =
  (required, optional = {}) =>
  (value, path) => {
    object(value, path);
    /** @type {Record<string, Shape>} */
    const known = { ...required, ...optional };
    for (const [name, { former }] of Object.entries(optional))
      if (former && Object.hasOwn(value, former)) rename(value, former, name, path);
    for (const [name, each] of Object.entries(value)) {
      if (!Object.hasOwn(known, name))
        throw new Mistake(
          [...path, name],
          `This field is unknown. There are: ${quoted(Object.keys(known))}.`,
        );
      known[name](each, [...path, name]);
    }
    const missing = Object.keys(required).find((name) => !Object.hasOwn(value, name));
    if (missing) throw new Mistake(path, `The field “${missing}” is missing.`);
  };

/** Refuses a name that is not among the known ones. @param {unknown} name @param {unknown[]} known @param {string} kind such as "step" @param {Path} path */
export function requireKnown(name, known, kind, path) {
  if (known.includes(name)) return;
  const others = known.length > 0 ? ` There are: ${quoted(known)}.` : "";
  throw new Mistake(path, `There is no ${kind} “${name}”.${others}`);
}

/** Refuses a list in which two items have the same value in a field. @param {Record<string, any>[]} items @param {string} field @param {Path} path of the list */
export function requireUnique(items, field, path) {
  const values = items.map((item) => item[field]);
  const second = values.findIndex((value, index) => values.indexOf(value) < index);
  if (second >= 0) throw new Mistake([...path, second, field], `“${values[second]}” is used twice.`);
}

/**
 * Calls the simulator. If that refuses a scenario or an action, the mistake gets the place of the refused field.
 * @template T
 * @param {Path} path of the scenario or the action
 * @param {() => T} work
 */
export function within(path, work) {
  try {
    return work();
  } catch (error) {
    if (error instanceof Mistake) throw error;
    const { path: inner = "", message } = /** @type {Error & { path?: string }} */ (error);
    const parts = (inner.match(/[^.[\]]+/g) ?? []).map((part) => (/^\d+$/.test(part) ? Number(part) : part));
    throw new Mistake([...path, ...parts], message.replace(/\.?$/, "."));
  }
}
