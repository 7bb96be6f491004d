// The Python classes that a node's code can define in place of handlers. Each has a driver in its exercise's folder.

import { joinFiles, splitFiles } from "./bundle.js";
import { withoutStrings } from "./python-text.js";

/**
 * The driver of each class. If code defines several and names none, the first one here counts: a lock manager may bring its own Raft.
 * @type {Record<string, string>}
 */
export const CLASSES = {
  DistributedLockManager: "locks",
  PBFTNode: "pbft",
  CRDTDocument: "text",
  VectorClockStore: "clocks",
  RaftNode: "raft",
  PaxosNode: "paxos",
};

const HANDLER = /^(?:(?:async +)?def +|(?:\w+, *)*)on_(?:start|message|timer|request)\b/m;

/** Whether a Python file defines handlers. @param {string} code */
export const hasHandlers = (code) => HANDLER.test(code);

/** The classes of `CLASSES` that the main file of some Python code defines. @param {string} code */
export function classesIn(code) {
  const main = withoutStrings(splitFiles(code).files[0].code);
  const defined = Array.from(main.matchAll(/^class +(\w+)/gm), ([, name]) => name);
  return Object.keys(CLASSES).filter((each) => defined.includes(each));
}

/** Each start of a node asks about the same code. @type {{ code: string, name: string | null }} */
let last = { code: "", name: null };

/**
 * The name of the class that Synod drives in some Python code, or null. Code that has handlers keeps them, unless it names a class.
 * @param {string} code
 */
export function classIn(code) {
  if (code !== last.code) {
    const { files, className } = splitFiles(code);
    const defined = classesIn(code);
    const usual = hasHandlers(files[0].code) ? null : (defined[0] ?? null);
    last = { code, name: defined.find((name) => name === className) ?? usual };
  }
  return last.name;
}

/**
 * Makes Synod drive that class, if the code defines it beside others. All lines keep their numbers.
 * @param {string} code
 * @param {string | undefined} className
 */
export function driving(code, className) {
  const driven = classIn(code);
  if (!className || !driven || driven === className || !classesIn(code).includes(className)) return code;
  return joinFiles(splitFiles(code).files, className);
}

/**
 * The driver of a class logs the names that it supplies. That line is part of the trace, but is no print of the student's.
 * @param {Pick<TraceEvent, "kind" | "name" | "fact">} event
 */
export const isSuppliedNotice = ({ kind, name, fact }) =>
  kind === "milestone" && name === "log" && /^Synod supplies [\w.]+(, [\w.]*)*,?$/.test(String(fact.log));
