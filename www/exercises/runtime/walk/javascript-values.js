// Copies a JavaScript value for display. It calls no getter and no method of the learner's, so it changes nothing.

import { formatCount } from "../../../lib/format.js";

/** @import { Compound, Shown } from "./types" */

/** The limits of one copy. python/shown.py has the same. */
const VALUES_MAX = 20_000;
const DEPTH_MAX = 8;
const STRING_MAX = 200;

/** Returns the copy, and the number of values in it. @param {unknown} root */
export function copyOf(root) {
  let count = 0;
  /** @type {object[]} */
  const outer = [];
  /** @param {unknown} value @returns {Shown} */
  const copy = (value) => {
    count++;
    if (typeof value === "function") return `function ${ownValue(value, "name") ?? ""}`.trim();
    if (typeof value !== "object" || value === null) return simpleText(value);
    if (value instanceof Error) return `${classOf(value)}: ${simpleText(ownValue(value, "message") ?? "")}`;
    if (value instanceof Date) return `Date(${Date.prototype.getTime.call(value)})`;
    if (value instanceof RegExp) return RegExp.prototype.toString.call(value);
    if (outer.includes(value) || outer.length > DEPTH_MAX) return "…";
    const { size, entries, ...form } = partsOf(value);
    /** @type {Shown[][]} */
    const [keys, items] = [[], []];
    outer.push(value);
    for (const [key, item] of entries) {
      if (count >= VALUES_MAX) break;
      if (form.kind === "dict") keys.push(copy(key));
      if (form.kind === "object")
        keys.push(/^([a-z_$][\w$]*|\d+)$/i.test(String(key)) ? String(key) : simpleText(key));
      items.push(item === GETTER ? "(getter)" : copy(item));
    }
    outer.pop();
    const hasKeys = form.kind === "dict" || form.kind === "object";
    return { ...form, items, ...(hasKeys && { keys }), more: size - items.length };
  };
  return { copy: copy(root), count };
}

const GETTER = Symbol("getter");

/** @param {object} object @param {PropertyKey} key */
function ownValue(object, key) {
  const found = Object.getOwnPropertyDescriptor(object, key);
  return found?.get ? GETTER : found?.value;
}

/** @param {object} object */
function classOf(object) {
  const kind = ownValue(Object.getPrototypeOf(object) ?? {}, "constructor");
  const name = typeof kind === "function" && ownValue(kind, "name");
  return typeof name === "string" && name !== "Object" ? name : "";
}

/** @param {unknown} value */
function simpleText(value) {
  if (typeof value !== "string") return typeof value === "bigint" ? `${value}n` : String(value);
  if (value.length <= STRING_MAX) return JSON.stringify(value);
  const ends = JSON.stringify(`${value.slice(0, STRING_MAX / 2)}…${value.slice(-STRING_MAX / 2)}`);
  return `${ends} (${formatCount(value.length)} characters)`;
}

/** @param {object} object @returns {Omit<Compound, "items"> & { size: number, entries: Iterable<[unknown, unknown]> }} */
function partsOf(object) {
  const sizeAs = (/** @type {{ prototype: object }} */ { prototype }) =>
    Reflect.get(prototype, "size", object);
  if (object instanceof Map) {
    const entries = Map.prototype.entries.call(object);
    return { kind: "dict", open: "Map {", close: "}", colon: " => ", size: sizeAs(Map), entries };
  }
  if (object instanceof Set)
    return {
      kind: "set",
      open: "Set {",
      close: "}",
      size: sizeAs(Set),
      entries: Set.prototype.entries.call(object),
    };
  if (Array.isArray(object) || (ArrayBuffer.isView(object) && "length" in object)) {
    const entries = Array.prototype.entries.call(object);
    return { kind: "list", open: "[", close: "]", size: Number(object.length), entries };
  }
  const keys = Object.keys(object);
  /** @type {[string, unknown][]} */
  const entries = keys.slice(0, VALUES_MAX).map((key) => [key, ownValue(object, key)]);
  return { kind: "object", open: `${classOf(object)} {`.trim(), close: "}", size: keys.length, entries };
}
