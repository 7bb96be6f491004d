// What the page makes of the lock manager: options, sentences, what clients believe, who waits for whom.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, Simulation } from "../../www/pkg/locks.js";
import { pausedClients } from "../../www/run/clients.js";
import { beliefsOf, leaseOf, parting, speaker, LockEvents } from "../../www/protocols/locks/events.js";
import { strangers } from "../../www/protocols/locks/table.js";
import { asks, locks } from "../../www/protocols/locks/view.js";
import { holdWords, momentOf, momentsOf } from "./moments.js";
import { ONE_IN } from "./sample.js";

initSync({ module: readFileSync("www/pkg/locks_bg.wasm") });
const info = describe("locks");
const lessons = readdirSync("www/content/scenarios/locks").filter((file) => file !== "index.json");
const lesson = (/** @type {string} */ name) =>
  JSON.parse(readFileSync(`www/content/scenarios/locks/${name}`, "utf8"));

/**
 * What a diagram is drawn from, at a moment.
 * @param {Simulation} sim
 * @param {LockEvents} events
 */
function dataOf(sim, events) {
  const nodes = momentOf(info, sim).nodes.map(({ id }) => /** @type {any} */ (sim.node(id)));
  const { position } = sim;
  events.read({ position, histories: 1, trace: (from, to) => sim.trace(from, to) });
  const options = sim.scenario().options ?? {};
  const data = /** @type {any} */ ({ nodes, position, now: sim.now_ms, callbacks: { options } });
  const node = /** @type {import("../../www/protocols/locks/events.js").LocksNode} */ (speaker(nodes));
  return { data, events, node, beliefs: beliefsOf(events.points, position), options };
}

/**
 * A lesson at a moment.
 * @param {string} name
 * @param {number} ms
 */
function at(name, ms) {
  const sim = new Simulation(lesson(`${name}.json`));
  sim.seek_ms(ms);
  return { sim, ...dataOf(sim, new LockEvents()) };
}

/** What the page says of the moment that a run is at. @param {Simulation} sim */
const headline = (sim) => locks.headline(momentOf(info, sim));

test("what is typed in becomes an operation that the core takes", () => {
  const typed = { lock: "a", token: "2", value: "7", timeout: "90", ttl: "400" };
  const sim = new Simulation({ protocol: "locks", nodes: 3 });
  for (const { op } of asks()) for (const of of [{}, typed]) sim.apply({ do: "request", op: op(of) });
  sim.free();
  const [acquire, share, attempt, sharing] = asks();
  assert.deepEqual(acquire.op({ timeout: "0", ttl: "700" }), {
    acquire: ["a", { timeout_ms: 0, ttl_ms: 700 }],
  });
  assert.deepEqual(share.op({ timeout: "50" }), { acquire: ["a", { mode: "shared", timeout_ms: 50 }] });
  assert.deepEqual(sharing.op({ lock: "b", ttl: "9" }), {
    try_acquire: ["b", { mode: "shared", ttl_ms: 9 }],
  });
  assert.deepEqual(acquire.op({}), { acquire: ["a"] });
  assert.deepEqual(share.op({}), { acquire: ["a", { mode: "shared" }] });
  assert.deepEqual(attempt.op({ lock: "b" }), { try_acquire: ["b"] });
});

for (const file of lessons)
  test(`every moment of ${file} has its words`, () => {
    const sim = new Simulation(lesson(file));
    const events = new LockEvents();
    for (const state of momentsOf(info, sim, ONE_IN * (file === "herd.json" ? 41 : 11))) {
      holdWords(locks, state, file);
      const of = dataOf(sim, events);
      if (!of.node) continue;
      for (const [lock, clients] of strangers(of)) {
        for (const client of clients) {
          const belief = of.beliefs.get(client);
          const left = leaseOf(of.node, client, belief, sim.now_ms, of.options);
          assert.match(parting(lock, client, false, belief, left, true), /thinks|no longer|released/);
        }
      }
    }
  });

test("a holder that slept believes what the service no longer does, until it is refused", () => {
  const holds = (/** @type {any} */ of) => of.node.view.machine.locks[0].holders[0].client;
  const before = at("sleeper", 500);
  assert.equal(holds(before), 0);
  assert.equal(strangers(before).size, 0);
  const apart = at("sleeper", 1200);
  assert.equal(holds(apart), 1);
  assert.deepEqual([...strangers(apart)], [["a", [0]]]);
  const belief = apart.beliefs.get(0);
  assert.ok(belief?.paused);
  const left = leaseOf(apart.node, 0, belief, apart.sim.now_ms, apart.options);
  assert.equal(left.believed, 0);
  assert.equal(parting("a", 0, false, belief, left, true), "client 0 still thinks it holds a");
  const after = at("sleeper", 1500);
  assert.equal(strangers(after).size, 0, "it received token 2");
  const refused = after.events.last("write_refused", after.sim.position)?.fact;
  assert.deepEqual([refused?.client, refused?.token, refused?.newest], [0, 1, 2]);
});

test("a client that gives a lock back does not believe that it holds it", () => {
  const of = at("readers-and-writers", 1350);
  const left = leaseOf(of.node, 7, of.beliefs.get(7), of.sim.now_ms, of.options);
  assert.deepEqual([...strangers(of)], [["a", [7]]]);
  const words = parting("a", 7, false, of.beliefs.get(7), left, true);
  assert.equal(words, "client 7 has released a, and waits for the response");
});

test("a client's lease is over before the service's", () => {
  const of = at("handover", 260);
  let compared = 0;
  for (const [client, belief] of of.beliefs) {
    const { truth, believed } = leaseOf(of.node, client, belief, of.sim.now_ms, of.options);
    if (truth === null || believed === null) continue;
    compared += 1;
    assert.ok(believed <= truth, `client ${client}: ${believed} against ${truth}`);
  }
  assert.ok(compared > 0);
});

test("what a client believes is counted by its own clock", () => {
  const scenario = lesson("handover.json");
  const sim = new Simulation({ ...scenario, script: [...scenario.script] });
  sim.seek_ms(260);
  const of = dataOf(sim, new LockEvents());
  const [client, belief] = [...of.beliefs].find(([, { from }]) => from !== null) ?? [-1, undefined];
  assert.ok(belief?.from != null);
  const now = belief.from + 400;
  const left = (/** @type {any[]} */ script) =>
    Math.round(leaseOf(of.node, client, belief, now, of.options, script).believed ?? -1);
  const { ttl } = leaseOf(of.node, client, belief, now, of.options);
  const skew = (/** @type {object} */ how, at_ms = 0) => [{ at_ms, do: "skew_client", client, ...how }];
  assert.equal(left([]), ttl - 400);
  assert.equal(left(skew({ ahead_ms: 100 })), ttl - 400, "it was ahead when it asked, too");
  assert.equal(left(skew({ ahead_ms: 100 }, now - 10)), ttl - 500);
  assert.equal(left(skew({ drift_ppm: -500_000 })), (ttl - 200) / 0.5);
  assert.equal(left(skew({ drift_ppm: 250_000 })), (ttl - 500) / 1.25);
  assert.equal(left(skew({ ahead_ms: 100 }, now + 10)), ttl - 400, "that is yet to come");
  sim.free();
});

test("who stands still is read from the script", () => {
  const script = /** @type {any[]} */ ([
    { at_ms: 10, do: "pause_client", client: 1 },
    { at_ms: 20, do: "pause_client", client: 2 },
    { at_ms: 30, do: "resume_client", client: 1 },
  ]);
  assert.deepEqual([...pausedClients(script, 25)], [1, 2]);
  assert.deepEqual([...pausedClients(script, 30)], [2]);
});

test("an election or a lost majority is reported before what happens to locks", () => {
  const sim = new Simulation(lesson("deadlock.json"));
  const reported = () => headline(sim);
  sim.seek_ms(88);
  assert.match(reported().headline, /^Node 0 /);
  sim.seek_ms(640);
  assert.equal(reported().headline, "Client 1 holds lock b, and client 0 waits");
  sim.apply({ do: "isolate", node: 0 });
  sim.advance_ms(5);
  assert.match(reported().headline, /without a majority/);
  sim.free();
});

test("a holder that stands still is reported, and one that has lost its lock in its sleep", () => {
  const reported = (/** @type {number} */ ms) => headline(at("sleeper", ms).sim);
  assert.equal(reported(600).headline, "Client 0 holds lock a, and is paused");
  assert.match(reported(600).watch, /Client 1 waits for it/);
  assert.equal(reported(1200).headline, "Client 1 holds lock a");
  assert.match(reported(1200).watch, /Client 0 is paused, and its session has expired/);
});

test("a late write is reported as what the storage knows: it may have seen no newer token, or look at none", () => {
  const reported = (/** @type {object} */ machine) => {
    const sleeper = lesson("sleeper.json");
    // Without the next holder's write.
    const script = sleeper.script.filter((/** @type {any} */ { op, client }) => !(op?.write && client === 1));
    const options = { machine: { ...sleeper.options?.machine, ...machine } };
    const sim = new Simulation({ ...sleeper, script, options });
    sim.seek_ms(1380);
    return headline(sim).watch;
  };
  assert.match(reported({}), /^The storage has not seen token 2 yet, so it still accepts token 1\./);
  assert.match(
    reported({ fencing: false }),
    /^Fencing is off, so the storage accepts any token\. Client 1 holds/,
  );
});

test("the headline of a deadlock names its cycle and its victim", () => {
  const broken = headline(at("deadlock", 760).sim);
  assert.equal(broken.headline, "Deadlock: the service refuses client 1");
  assert.match(broken.watch, /^Client 1 waits for client 0, and client 0 for client 1\./);
  assert.equal(
    headline(at("detector-off", 1100).sim).headline,
    "Deadlock: none of these clients can continue",
  );
});

test("what a leader applies again after a restart is no headline", () => {
  const all = (/** @type {number} */ at_ms, /** @type {"crash" | "restart"} */ what) =>
    [0, 1, 2].map((node) => ({ at_ms, do: what, node }));
  const sim = new Simulation({
    protocol: "locks",
    nodes: 3,
    script: [
      { at_ms: 600, do: "request", client: 0, op: { acquire: ["a"] } },
      ...all(900, "crash"),
      ...all(1000, "restart"),
      { at_ms: 2000, do: "request", client: 1, op: { acquire: ["b"] } },
    ],
  });
  /** @type {string[]} */
  const headlines = [];
  for (let at = 0; at < 2500; at += 10) {
    sim.seek_ms(at);
    const reported = headline(sim).headline;
    if (headlines.at(-1) !== reported) headlines.push(reported);
  }
  sim.free();
  const granted = headlines.filter((reported) => reported.includes("is granted"));
  assert.deepEqual(granted, ["Lock a is granted to client 0", "Lock b is granted to client 1"]);
});
