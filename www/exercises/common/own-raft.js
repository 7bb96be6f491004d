// A lock manager that imports a Raft runs on the class that the learner has written in the exercise on Raft.

import { splitFiles } from "../code/bundle.js";
import { CLASSES, classesIn, driving } from "../code/classes.js";
import { missingRaft, withRaft } from "../code/imports.js";

/** The exercise in which the learner writes `RaftNode`. */
export const RAFT = CLASSES.RaftNode;

/** @typedef {{ workOn(exercise: string, language: "python"): import("./work.js").Work | null | undefined }} Shelf */
/**
 * @typedef {object} OwnRaft
 * @property {string} module the name under which the code imports it
 * @property {string} stored the code of the learner's Raft class; empty if no class is saved
 * @property {string} code the lock manager with that class
 */

/**
 * The code of a work that has the class `RaftNode`, or "".
 * @param {ReturnType<Shelf["workOn"]>} work
 */
export const raftIn = (work) =>
  [work?.code, work?.set_aside].find((it) => it && classesIn(it).includes("RaftNode")) ?? "";

/**
 * Makes the text that runs from a learner's code.
 * @param {{ id: string, class?: string }} exercise
 * @param {import("../engine.js").Language} language
 * @param {string} edited
 * @param {Shelf | null} shelf without it, no Raft is added
 * @returns {{ code: string, raft: OwnRaft | null }}
 */
export function assembled(exercise, language, edited, shelf) {
  if (language !== "python") return { code: edited, raft: null };
  const code = driving(edited, exercise.class);
  const module = shelf && exercise.id !== RAFT && missingRaft(code);
  if (!module) return { code, raft: null };
  const stored = raftIn(shelf.workOn(RAFT, "python"));
  const raft = { module, stored, code: withRaft(code, stored) };
  return { code: raft.code, raft };
}

/**
 * Returns the line of the stored Raft that a line of the whole text stands for, or null if it is one of the lock manager.
 * @param {OwnRaft} raft
 * @param {string} edited the lock manager alone
 * @param {number} line
 */
export function lineInRaft({ code, stored }, edited, line) {
  const added = splitFiles(code).files.slice(splitFiles(edited).files.length);
  const file = added.findLast(({ firstLine }) => firstLine <= line);
  if (!file) return null;
  const { files } = splitFiles(stored);
  const original = file === added[0] ? files[0] : files.find(({ name }) => name === file.name);
  return (original?.firstLine ?? 1) + line - file.firstLine;
}
