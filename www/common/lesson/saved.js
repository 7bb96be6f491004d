// The lessons that this browser keeps. Each is stored as its link.

import { askForPersistence } from "../../lib/persistence.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";

/** @typedef {{ id: string, protocol: string, title: string, packed: string }} SavedLesson */

const STORED = "synod-lessons";
const VERSION = 1;

/** @returns {unknown[]} also what this version cannot read, so that storing does not lose it */
function stored() {
  const all = recall(STORED, "localStorage");
  return Array.isArray(all) ? all : [];
}

/** @param {unknown} value @returns {value is SavedLesson} */
function isSaved(value) {
  const { version, id, protocol, title, packed } = fieldsOf(value);
  return version === VERSION && [id, protocol, title, packed].every((each) => typeof each === "string");
}

/** A system's lessons, the latest first. @param {string} protocol */
export const savedLessons = (protocol) =>
  stored()
    .filter(isSaved)
    .filter((each) => each.protocol === protocol);

/** @param {string} id */
const othersThan = (id) => stored().filter((each) => fieldsOf(each).id !== id);

/**
 * Returns the lesson's new id, or "" if storage has failed. A draft that knows only an old id replaces nothing.
 * @param {Omit<SavedLesson, "id">} lesson
 * @param {string} [replaced] the id of its earlier form
 */
export function saveLesson({ protocol, title, packed }, replaced = "") {
  const id = Math.random().toString(36).slice(2, 10);
  const others = othersThan(replaced).filter((each) => fieldsOf(each).packed !== packed);
  if (!remember(STORED, [{ version: VERSION, id, protocol, title, packed }, ...others], "localStorage"))
    return "";
  void askForPersistence();
  return id;
}

/** @param {string} id */
export const deleteLesson = (id) => remember(STORED, othersThan(id), "localStorage");
