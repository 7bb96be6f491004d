// The page's engine for positions: which call is answered, and how a failure arrives.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { PositionEngine } from "../../www/wasm/position-engine.js";
import { LIMITS } from "../../www/wasm/position-limits.js";
import { LocalWorker, testEngine } from "./engine.js";

const raft = (text) => ({ protocol: "raft", text });

function watchedEngine() {
  const workers = [];
  const engine = new PositionEngine(() => workers[workers.push(new LocalWorker()) - 1]);
  return { engine, workers };
}

test("a position reads the same from its text and from its JSON", async () => {
  const engine = testEngine();
  for (const source of [
    raft("S1: 1 1 2\nS2: 1 down\nS3: -\n"),
    { protocol: "paxos", text: "? A@2.10\n3 -\n-\n" },
    { protocol: "kv", text: "R = 1\nx: A {x:1} + y:2\n" },
  ]) {
    const reading = await engine.read(source);
    assert.equal(reading.text, source.text);
    assert.deepEqual(await engine.read(reading.position), reading);
  }
  await assert.rejects(engine.read({ protocol: "raft", logs: [[1], [0], []] }), /Node 1: Terms count from 1/);
});

test("a newer call supersedes older calls of its method, and only those", async () => {
  const { engine, workers } = watchedEngine();
  const [running, past, waiting, latest] = await Promise.all([
    engine.future(raft("1/-/-")),
    engine.past(raft("2 1/-/-")),
    engine.future(raft("1/1/-")),
    engine.future(raft("1/1/1")),
  ]);
  assert.deepEqual([running, waiting, past.possible, latest.text], [null, null, false, "1\n1\n1\n"]);
  const sent = workers[0].calls.map(({ args }) => args[0].text);
  assert.deepEqual(sent, ["1/-/-", "2 1/-/-", "1/1/1"]);
});

test("a refusal has its line and cause, and keeps the worker", async () => {
  const { engine, workers } = watchedEngine();
  const refusal = { name: "PositionError", line: 2, cause: /“x” is not a term/, message: /^Line 2: / };
  await assert.rejects(engine.future(raft("1\n1 x\n1")), refusal);
  await assert.rejects(engine.run(raft("2 1/-/-"), { ask: "possible" }), { name: "NoRun" });
  assert.equal(workers.length, 1);
});

test("after a failure or the end, the next call gets a new worker", async () => {
  const { engine, workers } = watchedEngine();
  const failed = engine.read(raft("1/1/1"));
  workers[0].onerror();
  await assert.rejects(failed, /could not be started/);
  const ended = [engine.read(raft("1/1/1")), engine.past(raft("1/1/1"))];
  engine.end();
  assert.deepEqual(await Promise.all(ended), [null, null]);
  assert.equal((await engine.read(raft("2/2/2"))).text, "2\n2\n2\n");
  assert.deepEqual(
    workers.map((worker) => worker.isEnded),
    [true, true, false],
  );
});

test("the page has the limits that Rust enforces", () => {
  const rust = readFileSync("src/position/limits.rs", "utf8");
  for (const [name, limit] of Object.entries(LIMITS)) {
    const constant = name.replace(/[A-Z]/, "_$&").toUpperCase();
    assert.match(rust, new RegExp(`const ${constant}: \\w+ = ${limit};`));
  }
});
