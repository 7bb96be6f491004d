// The correct solutions that the mutation test changes. Each lists its harmless mutants by reason; these labels are
// model-labelled. With `extras`, a solution also has to pass the extra checks, and they may catch its mutants.

import { readFileSync } from "node:fs";
import { textOf } from "../../www/exercises/judge/format.js";
import {
  HARMLESS_IN_CLOCKS_CLASS,
  HARMLESS_IN_CLOCKS_COUNTER,
  HARMLESS_IN_CLOCKS_HANDLERS,
} from "./clocks-harmless.js";
import { HARMLESS } from "./harmless.js";
import {
  HARMLESS_IN_GROWABLE_ARRAY,
  HARMLESS_IN_TEXT_CLASS,
  HARMLESS_IN_TEXT_HANDLERS,
} from "./text-harmless.js";
import {
  HARMLESS_IN_LEARNERS,
  HARMLESS_IN_PAXOS_CLASS,
  HARMLESS_IN_PAXOS_HANDLERS,
} from "./paxos-harmless.js";
import { HARMLESS_IN_BATCHES, HARMLESS_IN_HANDLERS, HARMLESS_IN_OURS } from "./raft-harmless.js";
import {
  HARMLESS_IN_PBFT_CLASS,
  HARMLESS_IN_PBFT_HANDLERS,
  HARMLESS_IN_PBFT_PAPER,
} from "./pbft-harmless.js";
import { HARMLESS_IN_LOCKS_CLASS, HARMLESS_IN_LOCKS_HANDLERS, HARMLESS_IN_TIMERS } from "./locks-harmless.js";

const referenceOf = (id, file) =>
  textOf(readFileSync(`www/content/exercises/${id}/${file}`, "utf8"), "solution");

const references = (lists, name, language, file) =>
  Object.entries(lists).map(([id, harmless]) => ({
    id,
    name,
    language,
    code: referenceOf(id, file),
    harmless,
  }));

/** @type {{ id: string, name: string, language: Language, code: string, harmless: Record<string, string[]>, extras?: boolean }[]} */
export const SOLUTIONS = [
  ...references(HARMLESS, "handlers", "javascript", "solution.js"),
  ...references({ raft: HARMLESS_IN_HANDLERS }, "handlers", "javascript", "solution.js"),
  ...references({ raft: HARMLESS_IN_OURS }, "class", "python", "classes.py"),
  {
    id: "raft",
    name: "batches",
    language: "python",
    code: readFileSync("tests/data/class-solutions/raft-batches.py", "utf8"),
    harmless: HARMLESS_IN_BATCHES,
  },
  ...references({ paxos: HARMLESS_IN_PAXOS_HANDLERS }, "handlers", "javascript", "solution.js"),
  ...references({ paxos: HARMLESS_IN_PAXOS_CLASS }, "class", "python", "classes.py"),
  {
    id: "paxos",
    name: "learners",
    language: "python",
    code: readFileSync("tests/data/class-solutions/paxos-learners.py", "utf8"),
    harmless: HARMLESS_IN_LEARNERS,
  },
  ...[
    ...references({ clocks: HARMLESS_IN_CLOCKS_HANDLERS }, "handlers", "javascript", "solution.js"),
    ...references({ clocks: HARMLESS_IN_CLOCKS_CLASS }, "class", "python", "classes.py"),
  ].map((solution) => ({ ...solution, extras: true })),
  {
    id: "clocks",
    name: "counter",
    language: "python",
    code: readFileSync("tests/data/class-solutions/clocks-counter.py", "utf8"),
    harmless: HARMLESS_IN_CLOCKS_COUNTER,
  },
  ...references({ text: HARMLESS_IN_TEXT_HANDLERS }, "handlers", "javascript", "solution.js"),
  ...references({ text: HARMLESS_IN_TEXT_CLASS }, "class", "python", "classes.py"),
  {
    id: "text",
    name: "array",
    language: "python",
    code: readFileSync("tests/data/class-solutions/text-growable-array.py", "utf8"),
    harmless: HARMLESS_IN_GROWABLE_ARRAY,
  },
  ...references({ pbft: HARMLESS_IN_PBFT_HANDLERS }, "handlers", "javascript", "solution.js"),
  { ...references({ pbft: HARMLESS_IN_PBFT_CLASS }, "class", "python", "classes.py")[0], extras: true },
  {
    id: "pbft",
    name: "paper",
    language: "python",
    code: readFileSync("tests/data/class-solutions/pbft-as-in-the-paper.py", "utf8"),
    harmless: HARMLESS_IN_PBFT_PAPER,
  },
  ...[
    ...references({ locks: HARMLESS_IN_LOCKS_HANDLERS }, "handlers", "javascript", "solution.js"),
    ...references({ locks: HARMLESS_IN_LOCKS_CLASS }, "class", "python", "classes.py"),
  ].map((solution) => ({ ...solution, extras: true })),
  {
    id: "locks",
    name: "timers",
    language: "python",
    code: readFileSync("tests/data/class-solutions/locks-timers.py", "utf8"),
    harmless: HARMLESS_IN_TIMERS,
  },
];
