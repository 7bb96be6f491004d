// Hidden code behind the learner's code, and the lines that issue commands, in both languages.

import assert from "node:assert/strict";
import { test } from "node:test";
import { asLibrary } from "../../../www/exercises/code/library.js";
import { statesOf } from "../python-run.js";

const CODE = {
  python: {
    own: `count, time = 10, 20

def execute(client):
    log(wait())
    answer(client, count)
def wait():
    return "own"`,
    library: `# exports: answer
count, secret = 1, 2
def wait(): return "hidden"
def answer(client, result): reply(client, result)
def on_request(client, op):
    reply(client, [wait(), count, time() > 0])
    execute(client)
    send(9, 0)`,
    peeks: "def execute(client):\n    secret",
    fails: "def execute(client):\n    answer(0, 0)",
  },
  javascript: {
    own: `let count = 10, time = 20;

function execute(client) {
  log(wait());
  answer(client, count); }
function wait() {
  return "own"; }`,
    library: `// exports: answer
let count = 1, secret = 2;
function wait() { return "hidden"; }
function answer(client, result) { reply(client, result); }
function on_request(client) {
  reply(client, [wait(), count, time() > 0]);
  execute(client);
  send(9, 0); }`,
    peeks: "function execute() {\n  secret; }",
    fails: "function execute() {\n  answer(0, 0); }",
  },
};

for (const [language, { own, library, peeks, fails }] of Object.entries(CODE)) {
  const afterRequest = (code) => statesOf(language, code + asLibrary(language, library))[1];

  test(`${language}: hidden code has its own names, and neither lines nor errors point into it`, () => {
    const { commands, lines, memory } = afterRequest(own);
    assert.match(
      commands,
      /^reply \S+ \["hidden",1,true\]\nlog "own"\nreply \S+ 10\nfailed "(TypeError: )?send needs/,
    );
    assert.deepEqual(lines, [null, 4, 5, null]);
    assert.deepEqual(JSON.parse(memory)["lines that ran"], [4, 7, 5]);
  });

  test(`${language}: the learner's code sees only the exports`, () =>
    assert.match(afterRequest(peeks).commands, /failed "line 2: .*secret'? is not defined/));

  test(`${language}: an error in hidden code points to the learner's call`, () =>
    assert.match(afterRequest(fails).commands, /failed "line 2: .*reply needs the client/));
}
