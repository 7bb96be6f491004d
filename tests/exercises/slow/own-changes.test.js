// "Change a rule" from a learner's finished code. It finds no harm in a correct design, whichever extras that lacks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { waivedExtras } from "../../../www/exercises/engine.js";
import { Change, answerOf } from "../../../www/exercises/workbench/change.js";
import { LONG } from "../../common/sample.js";
import { CORRECT, codeOf } from "../class-clocks-variants.js";
import { OTHER_SHAPES } from "../class-locks-variants.js";
import { solvedUpTo } from "../class-variants.js";
import { replaced } from "../edits.js";
import { exerciseOf, run, startPython } from "../run.js";
import { SOLUTIONS } from "../solutions.js";

await startPython();
const referenceOf = (id) => SOLUTIONS.find((it) => it.id === id && it.name === "class").code;

/** Begins a change from `base`, and returns the waived extras and the answer for `code`. */
async function changeOf(id, style, base, code = base, depth = 0.1) {
  const exercise = await exerciseOf(id, depth);
  const { form, language } = new Change(exercise, style);
  const waived = await waivedExtras(form, (check) => runCheck(run, form, check, language, base).passed);
  const whole = new Change(exercise, style, code, { code: base, waived }).exercise;
  const verdicts = [];
  for (const check of (style === "class" ? whole.classes : whole).checks)
    if (!verdicts.at(-1)?.failure)
      verdicts.push(
        runCheck(run, form.isClass ? whole.classes : whole, check, language, code, [1], { shrinks: false }),
      );
  const { words, failed } = answerOf(verdicts);
  return { waived, answer: `${words} ${failed?.failure.text ?? ""}` };
}

test("plain vector clocks do no harm, unless the change has made them", async () => {
  const dotted = referenceOf("clocks");
  const plain = replaced(
    dotted,
    '(new.context) in ("happens-before", "equal")',
    '(new.clock) == "happens-before"',
  );
  const { waived, answer } = await changeOf("clocks", "class", plain);
  assert.deepEqual(waived, ["clients"]);
  assert.match(answer, /^No harm/);
  assert.match((await changeOf("clocks", "class", dotted, plain)).answer, /unsafe.* is lost.*extra part/);
  assert.match(
    (await changeOf("clocks", "class", plain, replaced(plain, "known + versions", "versions"))).answer,
    /unsafe/,
  );
});

test("a class without heartbeat gets none, and is judged if the change has deleted it", async () => {
  const whole = referenceOf("locks");
  const without = replaced(whole, "def heartbeat(", "def _unused(");
  const { waived, answer } = await changeOf("locks", "class", without);
  assert.deepEqual(waived, ["heartbeats"]);
  assert.match(answer, /^No harm/);
  assert.match((await changeOf("locks", "class", whole, without)).answer, /stalls.*silent for an hour/);
  const careless = replaced(without, " or held.holder != client_id:", ":");
  assert.match((await changeOf("locks", "class", without, careless, 1)).answer, /unsafe/);
});

const withoutExtras = async (id, last) => solvedUpTo((await exerciseOf(id)).source.javascript, last);
const DESIGNS = [
  ["locks", "javascript", "handlers without the extra parts", await withoutExtras("locks", 7)],
  [
    "clocks",
    "javascript",
    "handlers without the extra part",
    await withoutExtras(
      "clocks",
      (await exerciseOf("clocks")).tasks.findIndex((it) => it.extra),
    ),
  ],
  ...SOLUTIONS.filter(({ name }) => !/^(class|handlers)$/.test(name)).map(({ id, name, code }) => [
    id,
    "class",
    name,
    code,
  ]),
  ...Object.entries(CORRECT).map(([name, variant]) => ["clocks", "class", name, codeOf(variant)]),
  ...Object.entries(OTHER_SHAPES).map(([name, reshape]) => [
    "locks",
    "class",
    name,
    reshape(referenceOf("locks"), referenceOf("raft")),
  ]),
];

for (const [id, style, name, code] of DESIGNS)
  test(`${id}: no harm in a correct design: ${name}`, LONG, async (context) => {
    const { waived, answer } = await changeOf(id, style, code);
    context.diagnostic(`Waived: ${waived}`);
    assert.match(answer, /^No harm/);
  });
