// Recombines the parts of a message of `PBFTNode`, whatever its shape. A message is the JSON of classes/wire.py here.

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/search/random.js").Random} Random */
/** A signed message, and those that take its place in a larger one. @typedef {{ old: Json, next: Json[] }} Swap */

const MAPPINGS = ["dict", "defaultdict", "Counter", "OrderedDict"];

const isObject = (/** @type {Json} */ value) => typeof value === "object" && value !== null;
const isName = (/** @type {Json} */ value) => typeof value === "string" && /^node\d+$/.test(value);
/** A signature is a text, or bytes. @param {Json} value */
const textOf = (value) => (typeof value === "string" ? value : value?.text);

/** The field that names a message's author. @param {Json} body */
export const authorField = (body) =>
  "node_id" in body ? "node_id" : (Object.keys(body).find((name) => isName(body[name])) ?? "node_id");
const authorOf = (/** @type {Json} */ body) => body[authorField(body)];

/** Where the signature of a part stands in the text of a message, or -1. @param {Json} body @param {Json} part */
export const positionOf = (body, part) =>
  textOf(part.signature) ? JSON.stringify(body).indexOf(JSON.stringify(textOf(part.signature))) : -1;

/**
 * Replaces signed messages inside a message. They can be whole, or reduced to their authors and signatures.
 * @param {Json} body @param {Swap[]} swaps
 * @returns {Json}
 */
export function substituted(body, swaps) {
  const swapOf = (/** @type {Json} */ signature) =>
    textOf(signature) ? swaps.find(({ old }) => textOf(old.signature) === textOf(signature)) : undefined;

  /** The swap for a value that stands for one signed message. @param {Json} value */
  function swapFor(value) {
    const items = Array.isArray(value) ? value : value?.items;
    if (!Array.isArray(items)) return swapOf(value) ?? swapOf(value?.signature);
    const [swap, other] = items.flatMap((item) => swapOf(item) ?? []);
    return swap && !other && items.includes(authorOf(swap.old)) ? swap : undefined;
  }

  /** @param {Json} value @param {Json} old @param {Json} next @returns {Json} */
  function inPlaceOf(value, old, next) {
    if (swapOf(value)) return next.signature;
    if (value === authorOf(old)) return authorOf(next);
    if (Array.isArray(value)) return value.map((item) => inPlaceOf(item, old, next));
    if (Array.isArray(value?.items)) return { ...value, items: inPlaceOf(value.items, old, next) };
    if (!swapOf(value?.signature)) return value;
    if (value.$ === old.$) return next;
    const differs = (/** @type {string} */ name) =>
      name !== "$" && name in next && JSON.stringify(next[name]) !== JSON.stringify(old[name]);
    return Object.fromEntries(Object.keys(value).map((it) => [it, differs(it) ? next[it] : value[it]]));
  }

  /** A key that names a part's author follows the part, unless it is taken. @param {[Json, Json][]} pairs */
  function withPairs(pairs) {
    const wanted = pairs.flatMap(([key, value]) => {
      const swap = swapFor(value);
      if (!swap) return [[key, inside(value)]];
      if (!isName(key)) return [[key, swap.next[0] ? inPlaceOf(value, swap.old, swap.next[0]) : null]];
      return swap.next.map((next) => [authorOf(next), inPlaceOf(value, swap.old, next)]);
    });
    const keys = wanted.map(([key]) => key);
    const spare = pairs.map(([key]) => key).filter((key) => !keys.includes(key));
    return wanted.map(([key, value], at) => [keys.indexOf(key) < at ? (spare.pop() ?? key) : key, value]);
  }

  /** @param {Json} value @returns {Json} */
  function inside(value) {
    if (!isObject(value)) return value;
    if (MAPPINGS.includes(value.$)) return { ...value, items: withPairs(value.items) };
    if (!Array.isArray(value)) return Object.fromEntries(withPairs(Object.entries(value)));
    return value.flatMap((item) => {
      const swap = swapFor(item);
      return swap ? swap.next.map((next) => inPlaceOf(item, swap.old, next)) : [inside(item)];
    });
  }
  return inside(body);
}

/** The paths to all values inside a value. @param {Json} value @param {string[]} path @returns {{ path: string[], value: Json }[]} */
function placesIn(value, path = []) {
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    name === "$" ? [] : [{ path: [...path, name], value: item }, ...placesIn(item, [...path, name])],
  );
}

/** Returns the signed messages inside a message, at any depth. @param {Json} body @returns {Json[]} */
export const signedParts = (body) =>
  placesIn(body).flatMap(({ value }) => (isObject(value) && "signature" in value ? [value] : []));

/**
 * Makes one random change at any depth: it drops, repeats or swaps parts, or changes a number or a digest.
 * @param {Json} body
 * @param {object} means
 * @param {Random} means.random
 * @param {Json[]} means.seen messages that can lend their parts
 * @param {(part: Json) => Json} means.signedAgain gets each signed message inside that has changed
 * @returns {Json}
 */
export function scrambled(body, { random, seen, signedAgain }) {
  const digests = [...new Set(seen.map(({ digest }) => digest).filter((it) => it && typeof it === "string"))];
  const dropped = (/** @type {Json[]} */ items) => items.toSpliced(random.below(items.length), 1);
  /** Which values each change fits, and what it makes of them. @type {[(value: Json) => boolean, (value: Json) => Json][]} */
  const changes = [
    [
      (value) => Array.isArray(value) && value.length > 0,
      (items) =>
        random.pick([[], dropped(items), [...dropped(items), random.pick(items)], items.toReversed()]),
    ],
    [
      (value) => isObject(value) && Object.keys(value).some(isName),
      (value) => Object.fromEntries(dropped(Object.entries(value))),
    ],
    [Number.isInteger, (value) => Math.max(0, value + random.pick([-1, 1, 1, 2, 4]))],
    [(value) => digests.includes(value), () => random.pick(digests)],
    [
      (value) => isObject(value) && "signature" in value,
      (value) =>
        random.pick(seen.filter(({ type }) => JSON.stringify(type) === JSON.stringify(value.type))) ?? value,
    ],
  ];
  const places = placesIn(body).filter(({ path }) => path.join() !== "view");
  const possible = changes.filter(([fits]) => places.some(({ value }) => fits(value)));
  if (possible.length === 0) return body;
  const [fits, change] = random.pick(possible);
  // Most places are deep inside the proofs, but the outer ones decide more.
  const fitting = places.filter(({ value }) => fits(value));
  const depth = random.pick([...new Set(fitting.map(({ path }) => path.length))]);
  const { path } = random.pick(fitting.filter((it) => it.path.length === depth));

  /** @param {Json} value @param {number} at @returns {Json} */
  function changedAt(value, at) {
    if (at === path.length) return change(value);
    const copy = Array.isArray(value) ? [...value] : { ...value };
    copy[path[at]] = changedAt(value[path[at]], at + 1);
    return at > 0 && "signature" in copy ? signedAgain(copy) : copy;
  }
  return changedAt(body, 0);
}

/** Reverses the outermost lists in a value. @param {Json} value @returns {Json} */
export function reversed(value) {
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.toReversed();
  return Object.fromEntries(Object.entries(value).map(([name, it]) => [name, reversed(it)]));
}

/** Raises each number beside a message's view, such as the last one that its author has executed. @param {Json} body @param {number} number */
export function boasting(body, number) {
  /** @param {Json} value @param {number} depth @returns {Json} */
  const raised = (value, depth) => {
    if (Number.isInteger(value)) return number;
    if (!isObject(value) || depth === 0) return value;
    if (Array.isArray(value)) return value.map((item) => raised(item, depth - 1));
    const entries = Object.entries(value);
    return Object.fromEntries(
      entries.map(([name, it]) => [name, /view/.test(name) ? it : raised(it, depth - 1)]),
    );
  };
  return raised(body, 3);
}
