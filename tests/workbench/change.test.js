// What "Change a rule" makes of an exercise, and what its links hold.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { isExtra, outcomesOf, readExercise } from "../../www/exercises/engine.js";
import { Change, answerOf, changeStyles } from "../../www/exercises/workbench/change.js";
import { partsOf } from "../../www/exercises/workbench/parts.js";
import { styleOf, stylesOf } from "../../www/exercises/common/styles.js";
import { repairLink } from "../../www/run/links/repair.js";
import { changeHash, parseRoute } from "../../www/run/links/route.js";
import { LONG_LINK, pack } from "../../www/run/links/share.js";

const read = (id) => readExercise(id, (path) => readFile(`www/content/exercises/${path}`));

test("each protocol has working code in each style, which fits a link and has no parts", async () => {
  const protocols = JSON.parse(await readFile("www/content/protocols.json", "utf8"));
  for (const id of Object.values(protocols).flatMap(({ exercise }) => exercise ?? [])) {
    const exercise = await read(id);
    for (const [style] of stylesOf(exercise)) {
      const change = new Change(exercise, style);
      assert.equal(styleOf(exercise, change.language, change.work.code), style);
      assert.ok((await change.pack()).length < LONG_LINK, `${id} ${style}`);
      for (const form of [change.exercise, change.exercise.classes])
        assert.deepEqual([partsOf(form), form.checks.filter((check) => isExtra(form, check))], [[], []]);
    }
  }
  assert.equal(new Change(await read("echo"), "class").style, "python");
});

test("a form says what its search looks for, and one without a judge offers no change", async () => {
  const locks = await read("locks");
  const promisesOf = ({ checks }) => checks[0].promises.join(" ");
  const { exercise } = new Change(locks, "python");
  assert.match(promisesOf(exercise), /hold one lock.*former holder's write/);
  assert.doesNotMatch(promisesOf(exercise.classes), /write/, "the class has no tokens");

  const unsearched = (form) => ({ ...form, checks: form.checks.filter(({ search }) => !search) });
  const names = (it) => changeStyles(it).map(([style]) => style);
  assert.deepEqual(names({ ...locks, classes: unsearched(locks.classes) }), ["python", "javascript"]);
  const echo = await read("echo");
  assert.deepEqual(names(unsearched(echo)), []);
  assert.deepEqual(names({ ...echo, hunt: { ...echo.hunt, property: "no_errors" } }), []);
});

test("a link brings the change, also after a mail program has wrapped it", async () => {
  const exercise = await read("raft");
  const sent = new Change(exercise, "class");
  assert.deepEqual([sent.isMade, sent.firstLine], [false, 0]);
  sent.work.code = sent.working.replace("\n", "\n# Grüße\n");
  const hash = changeHash("raft", await sent.pack());
  const { change } = parseRoute(repairLink(`${hash.slice(0, 70)}%20${hash.slice(70)}).`));
  const { style, work, firstLine } = await Change.unpack(exercise, change);
  assert.deepEqual([style, work.code, firstLine], ["class", sent.work.code, 2]);
});

test("a link has the code from which a change began, and its waived extras. Other links are strict", async () => {
  const locks = await read("locks");
  const base = { code: "# mine", waived: ["heartbeats"] };
  const own = await Change.unpack(locks, await new Change(locks, "python", "# changed", base).pack());
  assert.deepEqual(
    [own.working, own.work.code, own.exercise.source.python],
    ["# mine", "# changed", "# mine"],
  );
  assert.deepEqual(own.exercise.checks[0].waived, ["heartbeats"]);
  const old = await Change.unpack(locks, await pack({ style: "python", code: "# changed" }));
  assert.deepEqual([old.base, old.exercise.checks[0].waived], [null, undefined]);
});

test("each extra of a judge names extra checks of its exercise", async () => {
  for (const exercise of await Promise.all(["clocks", "locks"].map(read)))
    for (const form of [exercise, exercise.classes]) {
      const extra = form.checks.filter((check) => isExtra(form, check)).map(({ name }) => name);
      for (const name of Object.values(outcomesOf(form).extras).flat()) assert.ok(extra.includes(name), name);
    }
});

test("a damaged or oversized change is refused", async () => {
  const echo = await read("echo");
  const large = "x".repeat(2 ** 20 + 1);
  for (const [packed, cause] of [
    ["abc", /cannot be unpacked/],
    [await pack(null), /holds no code/],
    [await pack({ style: "class", code: "" }), /holds no code/],
    [await pack({ style: "python", code: 1 }), /holds no code/],
    [await pack({ style: "python", code: large }), /larger than 1.0 MiB/],
  ])
    await assert.rejects(Change.unpack(echo, packed), cause);
  await assert.rejects(new Change(echo, "python", large).pack(), /larger than/);
});

test("a wrong answer comes before a stall, and without either the runs are counted", () => {
  const stalls = { failure: { kind: "rule", rule: "It stalls." } };
  const unsafe = { failure: { kind: "answer", rule: "It is unsafe." } };
  const passes = { coverage: { runs: 20 } };
  assert.deepEqual(answerOf([stalls, passes, unsafe]), { failed: unsafe, words: "It is unsafe." });
  assert.equal(answerOf([passes, stalls]).failed, stalls);
  assert.equal(answerOf([passes, passes]).words, "No harm found in 40 runs.");
});
