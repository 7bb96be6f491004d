// Measures the checks of the exercises by mutation. A mutant counts as harmful unless exercise-harmless.js lists it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../www/features/exercises/checks.js";
import { HARMLESS } from "./exercise-harmless.js";
import { mutantsOf } from "./exercise-mutants.js";
import { exerciseOf, run } from "./exercise-run.js";

const CAUGHT_MIN = 0.95;
const skip = !process.env.SYNOD_LONG && "a long test";

for (const [id, reasons] of Object.entries(HARMLESS))
  test(
    `${id}: the checks catch the harmful mutants, and pass the harmless ones`,
    { skip },
    async (context) => {
      const exercise = await exerciseOf(id);
      const mutants = mutantsOf(exercise.source.javascript);
      const passes = ({ code }) =>
        exercise.checks.every((check) => runCheck(run, exercise, check, "javascript", code).passed);
      const survivors = mutants.filter(passes).map(({ name }) => name);
      const harmless = Object.values(reasons).flat();
      const missed = survivors.filter((name) => !harmless.includes(name));
      const harmful = mutants.length - harmless.length;
      context.diagnostic(
        `${harmful - missed.length} of ${harmful} harmful mutants caught; ${harmless.length} harmless`,
      );
      for (const name of missed) context.diagnostic(`missed: ${name}`);
      assert.deepEqual(
        harmless.filter((name) => !survivors.includes(name)),
        [],
      );
      assert.ok(1 - missed.length / harmful >= CAUGHT_MIN, missed.join("\n"));
    },
  );
