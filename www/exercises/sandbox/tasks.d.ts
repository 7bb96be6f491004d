// The tasks of the sandbox's worker, with their inputs and results.

import type { Verdict } from "../judge/checks.js";
import type { Attempt, Evidence, Finding } from "../judge/examiner.js";
import type { Check, Exercise } from "../judge/format.js";
import type { placesOf } from "../judge/rules/places.js";
import type { Question } from "../judge/recorder.js";
import type { runByHand } from "../runtime/by-hand.js";
import type { State } from "../runtime/tree.js";
import type { NodePast, Walk } from "../runtime/walk/types";

export interface Tasks {
  start(simulator: ArrayBuffer): true;
  load(python: { files: Record<string, ArrayBuffer>; lock: string }): Promise<true>;
  /** Only for measurements: the learner's code can forge this result. */
  check(input: Attempt & { seeds: number[] }): Verdict;
  record(question: Question): string | null;
  /** A worker that has done this task can no longer run a learner's code. */
  examine(input: Attempt & Evidence): Finding;
  shrink(input: { exercise: Exercise; check: Check; verdict: Verdict }): Verdict;
  places(failed: Parameters<typeof placesOf>[1]): ReturnType<typeof placesOf>;
  skippedLines(code: string): Promise<[first: number, last: number][]>;
  runByHand(code: string): ReturnType<typeof runByHand>;
  walk(past: NodePast): Walk;
  learn(input: { scenario: Scenario; to_ms: number; known: number }): { states: Omit<State, "next">[] };
}

/** A message from the worker. With nothing but an `id`, it is a heartbeat. */
export type WorkerMessage = {
  id: number;
  result?: unknown;
  error?: string;
  trouble?: string;
};
