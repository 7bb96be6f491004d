// The class VectorClockStore: our own, and that of the exercise sheet.

import assert from "node:assert/strict";
import { test } from "node:test";
import * as variants from "./class-clocks-variants.js";
import { benchOf, testOwnClass } from "./class-replicas.js";
import { NEEDS_SHEET, lineIn, starterOf, withBodies, withLine } from "./sheet.js";

const bench = await benchOf("clocks");
const { assertFinds, assertPasses, firstFailure } = bench;

testOwnClass(bench, "_new_version", variants);

const pasted = () => starterOf("VectorClockStore");
const completed = (body = variants.KEEP_NEWEST) => withBodies(pasted(), { _find_concurrent_versions: body });

/** Another correct completion. It keeps different values that have the same clock. */
const KEEP_DIFFERENT = `
  different = [one for at, one in enumerate(versions) if one not in versions[:at]]
  return [one for one in different if all(it.clock.compare(one.clock) != "happens-after" for it in different)]`;

const OWN_CLOCK =
  'self.clock = vars(self).setdefault("clocks", {}).setdefault(key, VectorClock(self.node_id))';
const withClockForEachKey = (code) => withLine(code, "put", /increment/, `${OWN_CLOCK}\n$&`);
const withNewClock = (code) =>
  withLine(
    code,
    "_default_resolver",
    /return/,
    `${OWN_CLOCK}\nmerged_clock = self.clock.merge(merged_clock).increment().copy()\n$&`,
  );

test("the sheet's untouched starter has an empty method", NEEDS_SHEET, () => {
  const line = lineIn(pasted(), "_find_concurrent_versions");
  assertFinds(pasted(), "Concurrent writes", /this method is still empty/, line);
});

test("one clock for all keys erases a version that nobody has read", NEEDS_SHEET, () => {
  for (const code of [completed(), completed(KEEP_DIFFERENT)]) {
    const text = /Broken rule: A write replaces only .* erased "milk"/;
    assertFinds(code, "A blind write", text, lineIn(code, "put", /clock=/));
    assert.match(firstFailure(code).text, text);
  }
});

test("a resolved version needs a new clock", NEEDS_SHEET, () => {
  for (const code of [completed(), completed(KEEP_DIFFERENT), withClockForEachKey(completed())]) {
    const line = lineIn(code, "_default_resolver", /clock=/);
    assertFinds(
      code,
      "Two nodes resolve",
      /Broken rule: Different values of a key have different clocks/,
      line,
    );
  }
});

test("a resolver that raises its counter must not let the next write take the same one", NEEDS_SHEET, () => {
  const raised = "merged_clock.increment(self.node_id)\n$&";
  const code = withLine(withClockForEachKey(completed()), "_default_resolver", /return/, raised);
  assertFinds(
    code,
    "Ending a conflict",
    /replaces all versions .* which is not after/,
    lineIn(code, "put", /clock=/),
  );
});

test("the sheet's store passes once both bugs are mended", NEEDS_SHEET, () => {
  assertPasses(withNewClock(withClockForEachKey(completed())));
});

test("a learner's own VectorClock wins", () => {
  const code = `class VectorClock:\n    def __init__(self, node_id):\n        raise ValueError("mine")\n${bench.solution}`;
  assertFinds(code, "Concurrent writes", /ValueError: mine/, 3);
});

test("an error in a supplied class has the line of the learner's call", () => {
  const code = withBodies(bench.solution, {
    _new_version: "return VectorClock(self.node_id).merge(context)",
  });
  assertFinds(
    code,
    "Concurrent writes",
    /needs a VectorClock, not None/,
    lineIn(code, "_new_version", /merge/),
  );
});

test("a field that cannot be copied, and a wrong result of get, are explained", () => {
  const lazy = withLine(bench.solution, "__init__", /self.store/, "$&\nself.names = (name for name in 'ab')");
  assertFinds(lazy, "Concurrent writes", /can hold only data/, lineIn(lazy, "__init__"));
  const bare = withBodies(bench.solution, { get: "return None" });
  assertFinds(bare, "Concurrent writes", /get must return a value and its clock/, lineIn(bare, "get"));
});
