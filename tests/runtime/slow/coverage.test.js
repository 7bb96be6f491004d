// A run reports the branches and the lines of the learner's code that it has reached, whatever ran before.

import assert from "node:assert/strict";
import { test } from "node:test";
import { asLibrary } from "../../../www/exercises/code/library.js";
import { Program } from "../../../www/exercises/runtime/program.js";
import { startPython } from "../../exercises/run.js";

await startPython();

/** In both languages, line 3 needs a large number, and line 4 decides by its second condition. */
const CODE = {
  python: `def on_request(client, op):
    if op > 100:
        return reply(client, "large")
    is_digit = op > 0 and op < 10
    reply(client, is_digit)`,
  javascript: `function on_request(client, op) {
  if (op > 100)
    return reply(client, "large")
  const isDigit = op > 0 && op < 10
  reply(client, isDigit) }`,
};

/** Runs one node with these requests. Returns the program. */
function play(language, code, ops, { program = new Program(), covered = code } = {}) {
  program.cover(covered);
  program.begin();
  program.start(0, 1, 0, 1, 2, language, code, "null");
  for (const op of ops) program.request(program.state, 1, "c0#1", JSON.stringify(op));
  return program;
}
const missed = (program) => program.runnableLines().filter((line) => !program.covered().lines.includes(line));

for (const [language, code] of Object.entries(CODE)) {
  test(`${language}: the lines that never ran`, () => {
    assert.deepEqual(missed(play(language, code, [5])), [3]);
    assert.deepEqual(missed(play(language, code, [500])), [4, 5]);
    assert.deepEqual(missed(play(language, code, [5, 500])), []);
  });

  test(`${language}: a condition within a line is a branch`, () => {
    const [one, other] = [5, -5].map((op) => play(language, code, [op]).covered());
    assert.deepEqual(one.lines, other.lines);
    assert.notDeepEqual(one.branches, other.branches);
  });

  test(`${language}: coverage depends on no other run`, () => {
    const alone = play(language, code, [5, 500]).covered();
    const program = play(language, code, [-5]);
    play(language, code, [5], { program });
    for (const covered of [code, null]) play(language, code, [500, -5], { covered });
    program.request(program.state, 2, "c0#2", "500");
    assert.deepEqual(program.covered(), alone);
  });

  test(`${language}: hidden code, other code and code that does not compile have no lines`, () => {
    const library = asLibrary(language, "log(1)\nlog(2)");
    const alone = play(language, code, [5]).covered();
    assert.deepEqual(play(language, code + library, [5], { covered: code }).covered(), alone);
    assert.deepEqual(play(language, code, [5], { covered: "log(1)" }).covered().lines, []);
    assert.deepEqual(play(language, "log(1)\nlog(", []).runnableLines(), []);
  });
}

test("python: the tasks of an earlier run reach nothing when they are collected", () => {
  const code = `import asyncio
async def on_start(saved):
    try:
        await asyncio.sleep(9)
    finally:
        ended = True
def on_request(client, op):
    global kept
    kept = [[] for _ in range(op)]`;
  const program = play("python", code, []);
  assert.deepEqual(missed(play("python", code, [60_000, 1], { program })), [6]);
});

test("javascript: marks do not change what code does", () => {
  const code = `const out = []
outer: for (const a of [0, 1, 2]) for (const b of [0, 1]) { if (b) continue outer; else if (a) out.push(a); else out.push("none") }
switch (out.length) { case 3: out.push(out[0] ? out[1] && out[2] || 7 : 0); default: out.push(null ?? \`\${0 ? 1 : 2}\`) }
let n = 0; do n++; while (n < 3)
const f = (x) => x ? { x } : x?.y ?? -1 // a comment
if (n) // a comment
  out.push(f(0), f(n).x, (n && Math).abs(-n))
log(out)`;
  for (const covered of [code, null])
    assert.equal(
      JSON.parse(play("javascript", code, [], { covered }).states[1].commands.slice(4)),
      '["none",1,2,2,"2",-1,3,3]',
    );
});
