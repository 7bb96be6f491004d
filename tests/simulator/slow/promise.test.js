// A run is held to what its protocol promises, and to nothing else.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { before, test } from "node:test";
import { headline, summary } from "../../../www/extras/histories/words.js";
import * as judge from "../../../www/pkg/check.js";
import * as kv from "../../../www/pkg/kv.js";
import * as raft from "../../../www/pkg/raft.js";
import * as sequence from "../../../www/pkg/sequence.js";

before(() => {
  for (const [name, { initSync }] of Object.entries({ check: judge, kv, raft, sequence }))
    initSync({ module: readFileSync(`www/pkg/${name}_bg.wasm`) });
});

/** @param {unknown} history */
function judged(history) {
  return judge.check(JSON.stringify(history), {});
}

/** @type {(run: (scenario: any) => any, scenario: object) => { history: any[], model: string | null }} */
const reported = (run, scenario) => {
  const { history, model } = run(scenario);
  return { history, model };
};

test("a replicated text is not judged as a map", () => {
  const report = reported(sequence.run, { protocol: "sequence", clients: { count: 2 }, until_ms: 1000 });
  assert.ok(report.history.length > 5);
  for (const judgement of [judged(report), judged(report.history)]) {
    assert.equal(judgement.linearizable, null);
    assert.equal(judgement.sequential, null);
    assert.equal(judgement.operations.length, report.history.length);
    assert.equal(headline(judgement), "Not judged: this system promises no single copy");
    assert.match(summary(judgement), /does not promise its clients a single copy/);
  }
});

test("a store with siblings that nobody heard of yet is not judged as a map", () => {
  const scenario = { protocol: "kv", clients: { count: 2 }, until_ms: 2000 };
  const { history } = reported(kv.run, scenario);
  const unheard = history.map((each) => ({ ...each, return_ms: null, result: null }));
  assert.equal(judged({ history: unheard, model: null }).linearizable, null);
  assert.equal(judged({ history, model: null }).model, "siblings");
});

test("what is promised is judged", () => {
  const report = reported(raft.run, { protocol: "raft", clients: { count: 2 }, until_ms: 2000 });
  for (const history of [report, report.history]) assert.equal(judged(history).linearizable, "yes");
});

test("only session guarantees that something put to the test are said to have held", () => {
  const of = (/** @type {string} */ verdict, /** @type {[held: number, broken: number][]} */ counts) => {
    const sessions = counts.map(([held, broken]) => ({ name: "", held, broken, breaches: [] }));
    const operations = /** @type {any} */ ([{}]);
    return headline(/** @type {any} */ ({ verdict, sessions, operations, model: "siblings" }));
  };
  const [none, held, broken] = /** @type {[number, number][]} */ ([
    [0, 0],
    [3, 0],
    [3, 1],
  ]);
  assert.equal(of("yes", [held, none, none, held]), "The tested session guarantees held");
  assert.equal(of("yes", [held, held, held, held]), "All session guarantees held");
  assert.equal(of("no", [held, none, none, broken]), "Session guarantees are broken");
});
