// Each requirement of the six systems leads to a step and a function that exist.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readLessons } from "../../../tools/lessons.js";
import { experiments } from "../../../www/extras/experiments/index.js";
import { PROTOCOLS, SYSTEMS } from "../../../www/run/catalog/titles.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { parseRust } from "../../../www/run/source/parse.js";
import { readJson } from "../../../www/system/files.js";
import { readRequirements } from "../../../www/system/requirements.js";
import { readRust, rustPaths } from "../../../www/system/rust-files.js";

for (const system of SYSTEMS)
  test(`each requirement of ${system} has its step and its function, or an experiment`, () => {
    const { requirements } = readJson(`www/content/exercises/${PROTOCOLS[system].exercise}/exercise.json`);
    assert.deepEqual(readRequirements()[system], requirements);
    const lessons = readLessons(system, assert.fail);
    for (const { run, code } of requirements) {
      const { page, question, lesson, rule, step } = parseRoute(run);
      if (page === "experiments") {
        assert.ok(
          experiments.some(({ id }) => id === question),
          run,
        );
        continue;
      }
      assert.equal(page, system, run);
      const { guide, rules } = lessons.find(({ name }) => name === lesson) ?? assert.fail(run);
      assert.ok(
        (rule ? rules[rule - 1] : guide).steps.some(({ id }) => id === step),
        run,
      );
      const [, path, name] = /(.*?):(.*)/.exec(code);
      assert.ok(rustPaths().includes(path), code);
      const { functions } = parseRust(readRust(path));
      const named = functions.filter((it) => [it.name, `${it.owner}::${it.name}`].includes(name));
      assert.equal(named.length, 1, `${code} must name one function`);
    }
  });
