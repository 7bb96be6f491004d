// `PBFTNode`: the sheet's starter, our own, and solutions with mistakes or of other shapes.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import { scenarioOf } from "../../www/features/exercises/format.js";
import { shrinkFailure } from "../../www/features/exercises/shrink.js";
import { OTHER_SHAPES, WRONG, completed, mended } from "./class-pbft-variants.js";
import { LONG, changed, classExercise } from "./class-variants.js";
import { run } from "./exercise-run.js";
import { NEEDS_SHEET, lineIn, starterOf } from "./sheet.js";

const { exercise, checkOf, solution, starter, verdictOf, failureOf, failuresOf } =
  await classExercise("pbft");

test("the untouched sheet has an empty method", NEEDS_SHEET, () => {
  const code = starterOf("PBFTNode");
  const { text, line } = failureOf(code, "One order");
  assert.match(text, /handle_prepare: this method is still empty/);
  assert.equal(line, lineIn(code, "handle_prepare"));
});

test("the completed sheet signs only the digest", NEEDS_SHEET, () => {
  const [code, name] = [completed(), "A copied signature"];
  for (const other of ["One order", "Forged votes", "A silent primary"])
    assert.ok(verdictOf(code, other).passed, other);
  const { failure } = shrinkFailure(run, exercise, checkOf(name), verdictOf(code, name), () => true);
  assert.match(failure.text, /A signature covers all.*counted a commit.*copied from a prepare.*The harm/);
  assert.equal(failure.line, lineIn(code, "_send_prepare", /_sign\(/));
});

test("the completed sheet counts votes for any digest", NEEDS_SHEET, () => {
  const code = completed();
  for (const [name, method] of [
    ["Votes for another request", "handle_prepare"],
    ["Commits for another request", "handle_commit"],
  ]) {
    const { text, line } = failureOf(code, name);
    assert.match(text, /with the same digest.*Node 3 had voted for \{write: "x"\}/);
    assert.equal(line, lineIn(code, method, /add\(message/));
  }
});

test("the mended sheet passes", NEEDS_SHEET, () => assert.deepEqual(failuresOf(mended()), []));

test("our solution passes, and our starter has empty methods", () => {
  assert.deepEqual(failuresOf(solution), []);
  const { text, line } = failureOf(starter, "Only the primary");
  assert.match(text, /this method is still empty/);
  assert.equal(line, lineIn(starter, "handle_pre_prepare"));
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
  test(`another shape passes: ${name}`, LONG, () => assert.deepEqual(failuresOf(reshape(solution)), []));
