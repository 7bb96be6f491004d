// The tasks that the exercises add to the sandbox's worker (nodes-worker.js).

import type { Verdict } from "./checks.js";
import type { Attempt, Evidence, Finding } from "./examiner.js";
import type { Check, Exercise } from "./format.js";
import type { placesOf } from "./rules/places.js";
import type { Question } from "./recorder.js";

declare module "../runtime/tasks" {
  interface Tasks {
    /** Only for measurements: the learner's code can forge this result. */
    check(input: Attempt & { seeds: number[] }): Verdict;
    record(question: Question): string | null;
    /** A worker that has done this task can no longer run a learner's code. */
    examine(input: Attempt & Evidence): Finding;
    shrink(input: { exercise: Exercise; check: Check; verdict: Verdict }): Verdict;
    places(failed: Parameters<typeof placesOf>[1]): ReturnType<typeof placesOf>;
  }
}
