// `PBFTNode`: a stand-in for the sheet's starter, our own, and solutions with mistakes or of other shapes.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { scenarioOf, textOf } from "../../../www/exercises/judge/format.js";
import { substituted } from "../../../www/exercises/pbft/adversary/parts.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { HISTORIES } from "../../../www/exercises/pbft/adversary/stories.js";
import { DESIGNS, MISTAKES, PAPER, TRUSTS_ONE_CHECKPOINT } from "../class-pbft-paper.js";
import { OTHER_SHAPES, WRONG } from "../class-pbft-variants.js";
import { changed, classExercise } from "../class-variants.js";
import { exerciseOf, run } from "../run.js";
import { LONG } from "../../common/sample.js";
import { lineIn } from "../edits.js";
import { caseOf, needs } from "../samples.js";
import { completed, mended } from "../starters/pbft.js";
import { standInFor } from "../starters/read.js";

const { exercise, checkOf, solution, starter, verdictOf, failureOf, failuresOf, designFailuresOf } =
  await classExercise("pbft");
/** Most designs have no window of numbers, which only an extra check demands. */
const required = exercise.checks.filter(({ extra }) => !extra);
/** Only the long tests run the deep checks of more than one correct solution. */
const usualChecks = required.filter(({ deep }) => !(deep && LONG.skip));

test("the untouched stand-in has an empty method", () => {
  const code = standInFor("pbft");
  const { text, line } = failureOf(code, "One order");
  assert.match(text, /handle_prepare: this method is still empty/);
  assert.equal(line, lineIn(code, "handle_prepare"));
});

test("the completed stand-in signs only the digest", () => {
  const [code, name] = [completed(), "A copied signature"];
  for (const other of ["One order", "Forged votes", "A silent primary"])
    assert.ok(verdictOf(code, other).passed, other);
  const { failure } = shrinkFailure(run, exercise, checkOf(name), verdictOf(code, name), () => true);
  assert.match(
    failure.text,
    /A signature covers all.*counted a commit.*copied from a prepare.*Later in this run/,
  );
  assert.equal(failure.line, lineIn(code, "_send_prepare", /_sign\(/));
});

test("the completed stand-in counts votes for any digest", () => {
  const code = completed();
  for (const [name, method, act] of [
    ["Votes for another request", "handle_prepare", /_broadcast/],
    ["Commits for another request", "handle_commit", /committed\.add/],
  ]) {
    const { text, line } = failureOf(code, name);
    assert.match(text, /It had also received \w+ for \{write: "x"\}/);
    assert.equal(line, lineIn(code, method, act));
  }
});

test("the mended stand-in passes", () => assert.deepEqual(designFailuresOf(mended(), usualChecks), []));

test("our solution passes, and our starter has empty methods", () => {
  assert.deepEqual(failuresOf(solution, usualChecks), []);
  const { text, line } = failureOf(starter, "Only the primary");
  assert.match(text, /this method is still empty/);
  assert.equal(line, lineIn(starter, "handle_pre_prepare"));
});

test("the check of histories plays all of them", async () => {
  const { checks } = (await exerciseOf("pbft", 1)).classes;
  assert.equal(checks.find(({ name }) => name === "Lies about earlier views").runs, HISTORIES.length);
});

test("a copied vote names its request for the stage", () => {
  const { states } = run(scenarioOf(exercise, checkOf("A copied signature"), "python", solution));
  const forged = states.filter(({ input }) => input?.text?.includes('"forged"'));
  assert.deepEqual([...new Set(forged.map(({ input }) => JSON.parse(input.text).request?.op.write))], ["a"]);
});

test("a signature that the supplied check cannot know gets advice", () => {
  const code = changed(solution, ["self._sign(message)", 'self._sign(f"{kind} {digest}")']);
  const { text, line } = failureOf(code, "One order");
  assert.match(text, /define _verify_signature yourself/);
  assert.match(code.split("\n")[line - 1], /_verify_signature/);
});

test("the stand-in for cryptography computes real HMACs", () => {
  const code = `${solution}
from cryptography.hazmat.primitives import hashes, hmac
mac = hmac.HMAC(b"key", hashes.SHA256())
mac.update(b"text")
assert mac.copy().finalize().hex() == "${createHmac("sha256", "key").update("text").digest("hex")}"
mac.verify(b"wrong")`;
  const { text, line } = failureOf(code, "One order");
  assert.match(text, /line \d+: cryptography.exceptions.InvalidSignature/);
  assert.equal(line, code.split("\n").length);
});

for (const [name, [check, rule, ...pairs]] of Object.entries(WRONG))
  test(`a node that ${name} fails`, LONG, () => {
    const code = changed(solution, ...pairs);
    const { text, line } = failureOf(code, check);
    assert.match(text, rule);
    assert.ok(line > 0);
  });

for (const [name, reshape] of Object.entries(OTHER_SHAPES))
  test(`another shape passes: ${name}`, LONG, () =>
    assert.deepEqual(designFailuresOf(reshape(solution), required), []),
  );

test("the nodes of our solution find one view after one has run ahead", () => {
  const check = checkOf("A silent primary");
  const timeouts = Array.from({ length: 9 }, () => ({
    at_ms: 18,
    do: "timeout",
    node: 2,
    timer: "election",
  }));
  const script = check.scenario.script.toSpliced(2, 0, ...timeouts);
  const ahead = { ...check, scenario: { ...check.scenario, script } };
  const passes = (code) => runCheck(run, exercise, ahead, "python", code).passed;
  assert.ok(passes(solution));
  assert.ok(!passes(changed(solution, ["if self.changing and len(", "if False and len("])));
});

test("a class may vote on batches", () => {
  const code = OTHER_SHAPES["batches of all requests that wait"](solution);
  assert.equal(verdictOf(code, "One order").failure?.text, undefined);
});

test("a class may count its calls of _execute, but not skip a request", () => {
  const code = OTHER_SHAPES["counts its calls of _execute, and skips what changes nothing"](solution);
  // This seed fills a gap with an empty request.
  assert.equal(verdictOf(code, "Prepared requests", [2]).failure?.text, undefined);
  const skipping = changed(code, ["not in self.done:", "not in self.done and self.executed != 1:"]);
  assert.match(failureOf(skipping, "One order").text, /Broken rule/);
});

test("a gap after a view change names the missing number and a line", () => {
  const code = changed(solution, ["for sequence in range(1, self.sequence + 1):", "for sequence in kept:"]);
  const { failure } = verdictOf(code, "Prepared requests", [2]);
  assert.match(
    failure.text,
    /waits for number 1\. No node has proposed or prepared that number.*Broken rule/,
  );
  assert.ok(failure.line > lineIn(code, "handle_new_view") && failure.line < lineIn(code, "_what_stays"));
});

test("a node that never asks for a view is named", () => {
  const code = changed(solution, ["self._ask_for(self.view + 1)", "return"]);
  const { text, line } = failureOf(code, "A silent primary");
  assert.match(text, /timed out at node 1, which has not asked for a view/);
  assert.equal(line, lineIn(code, "_initiate_view_change", /return/));
});

test("a liar signs a recombined message with the class's own HMAC and hash", () => {
  const code = changed(PAPER, ...MISTAKES["counts view changes, not their senders"]);
  assert.match(
    failureOf(code, "A lying new primary").text,
    /keeps its number.*one view change several times/,
  );
});

test("a stall after false proposals names the new view that had them", LONG, () => {
  const code = changed(PAPER, ...MISTAKES["checks no signatures of a new view's proposals"]);
  const { text, line } = failureOf(code, "Lies about earlier views");
  assert.match(text, /not announced the view.*accepted a new view whose proposals have false signatures/);
  assert.ok(line > lineIn(code, "handle_new_view"));
});

test("a node that waits for a quorum before the next view passes", () =>
  assert.deepEqual(designFailuresOf(PAPER, usualChecks), []));

test("parts are swapped in lists, in dicts by author, and beside bare signatures", () => {
  const [a, b, c] = [0, 1, 2].map((node) => ({ node_id: `node${node}`, signature: `s${node}` }));
  const pair = ({ node_id, signature }) => ({ $: "tuple", items: [node_id, signature] });
  const body = {
    list: [a, b],
    whole: { node0: a, node1: b },
    bare: { node0: "s0", node1: "s1" },
    pairs: [a, b].map(pair),
  };
  assert.deepEqual(
    substituted(body, [
      { old: b, next: [c] },
      { old: a, next: [] },
    ]),
    {
      ...{ list: [c], whole: { node2: c }, bare: { node2: "s2" }, pairs: [pair(c)] },
    },
  );
  assert.deepEqual(substituted(body, [{ old: b, next: [a] }]), {
    ...{
      list: [a, a],
      whole: { node0: a, node1: a },
      bare: { node0: "s0", node1: "s0" },
      pairs: [a, a].map(pair),
    },
  });
});

const deepFailureOf = (code) =>
  required
    .filter(({ deep }) => deep)
    .reduce(
      (found, check) =>
        found ?? runCheck(run, exercise, check, "python", code, [1], { shrinks: false }).failure,
      undefined,
    );
const mistaken = Object.entries(MISTAKES).map(([name, pairs]) => [name, changed(PAPER, ...pairs)]);

for (const [name, code] of [...mistaken, ["trusts one checkpoint", TRUSTS_ONE_CHECKPOINT]])
  test(`the adversary finds a node that ${name}`, LONG, () => {
    const failure = deepFailureOf(code);
    assert.ok(/rule|progress/.test(failure?.kind) && failure.line > 0, failure?.text);
  });

for (const [name, code] of Object.entries(DESIGNS))
  test(`another design passes: ${name}`, LONG, () => assert.deepEqual(designFailuresOf(code, required), []));

for (const language of ["javascript", "python"])
  test(`our handlers pass the deep checks: ${language}`, LONG, async () => {
    const handlers = await exerciseOf("pbft");
    const code = textOf(handlers.source[language], "solution");
    for (const check of handlers.checks.filter(({ deep }) => deep))
      assert.equal(runCheck(run, handlers, check, language, code).failure?.text, undefined);
  });

for (const name of ["forgets-proofs-in-new-view", "one-view-change-thrice", "proof-mixes-views"])
  test(`pbft-${name} must fail`, needs(`pbft-${name}.py`, LONG), () =>
    assert.equal(deepFailureOf(caseOf(`pbft-${name}`))?.kind, "rule"),
  );

for (const name of ["waits-for-quorum-before-next-view", "control"])
  test(`pbft-${name} must pass`, needs(`pbft-${name}.py`, LONG), () =>
    assert.deepEqual(failuresOf(caseOf(`pbft-${name}`), required), []),
  );
