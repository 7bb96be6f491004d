// What the page makes of the lock manager: options, sentences, what clients believe, who waits for whom.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, Simulation } from "../../../www/pkg/locks.js";
import { trustOf } from "../../../www/protocols/locks/lease-spans.js";
import { factsOf, leaseLeft, sceneOf } from "../../../www/protocols/locks/scene.js";
import { strangerWords, strangers } from "../../../www/protocols/locks/table.js";
import { asks, locks } from "../../../www/protocols/locks/view.js";
import { holdWords, momentOf, momentsOf } from "../../common/moments.js";
import { ONE_IN } from "../../common/sample.js";

initSync({ module: readFileSync("www/pkg/locks_bg.wasm") });
const info = describe("locks");
const lessons = readdirSync("www/content/scenarios/locks").filter((file) => file !== "index.json");
const lesson = (/** @type {string} */ name) =>
  JSON.parse(readFileSync(`www/content/scenarios/locks/${name}`, "utf8"));

/** @param {Simulation} sim */
const sceneAt = (sim) => sceneOf(momentOf(info, sim).moment);

/** A lesson at a moment. @param {string} name @param {number} ms */
function at(name, ms) {
  const sim = new Simulation(lesson(`${name}.json`));
  sim.seek_ms(ms);
  return { sim, ...sceneAt(sim) };
}

/** What the table says of the clients that think they hold a lock and do not. */
const strangerLines = (scene) =>
  [...strangers(scene)].flatMap(([lock, beliefs]) => beliefs.map((each) => strangerWords(scene, lock, each)));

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
    for (const state of momentsOf(info, sim, ONE_IN * (file === "herd.json" ? 41 : 11))) {
      holdWords(locks, state, file);
      for (const line of strangerLines(sceneOf(state.moment)))
        assert.match(line, /(thinks|no longer|released).* \(token \d+\)/);
    }
  });

test("a holder that slept believes what the service no longer does, until it is refused", () => {
  const holder = (/** @type {any} */ { table }) => table.locks[0].holders[0].client;
  const before = at("sleeper", 500);
  assert.equal(holder(before), 0);
  assert.deepEqual(strangerLines(before), []);
  const apart = at("sleeper", 1200);
  assert.equal(holder(apart), 1);
  assert.equal(apart.beliefs.get(0).left_ms, 0);
  assert.deepEqual(strangerLines(apart), [
    "client 0 still thinks it holds a (token 1): it is paused and cannot check its clock",
  ]);
  const after = at("sleeper", 1500);
  assert.deepEqual(strangerLines(after), [], "it received token 2");
  const refused = factsOf(after, "write_refused").at(-1)?.fact;
  assert.deepEqual([refused?.client, refused?.token, refused?.newest], [0, 1, 2]);
});

test("a client that gives a lock back does not believe that it holds it", () => {
  assert.match(
    strangerLines(at("readers-and-writers", 1350)).join("\n"),
    /^client 7 has released a, and waits for the response \(token \d+\)$/,
  );
});

test("a client's lease is over before the service's", () => {
  const scene = at("handover", 260);
  assert.ok(scene.beliefs.size > 0);
  for (const [client, { left_ms }] of scene.beliefs)
    assert.ok(left_ms > 0 && left_ms <= leaseLeft(scene, client).left, `client ${client}`);
});

test("a client counts its lease from its request, by its own clock", () => {
  const left = (/** @type {object[]} */ skews, mutant) => {
    const sim = new Simulation({
      ...{ protocol: "locks", nodes: 3, options: { machine: { ttl_ms: 1000 }, lease_drift_ppm: 0, mutant } },
      script: [
        { at_ms: 400, do: "request", client: 0, op: { read: "a" } },
        ...skews.map((skew) => ({ at_ms: 500, do: "skew_client", client: 0, ...skew })),
        { at_ms: 600, do: "request", client: 0, op: { acquire: ["a"] } },
      ].sort((a, b) => a.at_ms - b.at_ms),
    });
    sim.seek_ms(1000);
    const scene = sceneAt(sim);
    const { left_ms } = scene.beliefs.get(0);
    // The bar of the lease ends at the same time, unless the clock was set after the response.
    if (skews.every(({ at_ms }) => !at_ms))
      assert.ok(Math.abs(trustOf(scene, "a", 0)[0].to - 1000 - left_ms) < 0.1);
    return Math.round(left_ms);
  };
  assert.equal(left([]), 600);
  assert.equal(left([{ ahead_ms: 100 }]), 600, "it was ahead when it asked, too");
  assert.equal(left([{ ahead_ms: 100, at_ms: 990 }]), 500);
  assert.equal(left([{ drift_ppm: -500_000 }]), 800 / 0.5);
  assert.equal(left([{ drift_ppm: 250_000 }]), 500 / 1.25);
  assert.ok(left([], "lease_from_answer") > 600);
});

test("an election or a lost majority is reported before what happens to locks", () => {
  const sim = new Simulation(lesson("deadlock.json"));
  const reported = () => headline(sim);
  sim.seek_ms(62);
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
  assert.match(reported(1200).watch, /Client 0’s lease has expired, and it has not been told/);
});

test("a deadlock that lasts is the headline", () => {
  assert.equal(
    headline(at("detector-off", 1100).sim).headline,
    "Deadlock: none of these clients can continue",
  );
});

test("a violation blames the clients that it names", () => {
  let blamed = 0;
  for (const file of readdirSync("www/content/counterexamples/locks")) {
    const scenario = JSON.parse(readFileSync(`www/content/counterexamples/locks/${file}`, "utf8"));
    const sim = new Simulation(scenario);
    sim.seek_ms(scenario.until_ms);
    for (const { text, subject } of momentOf(info, sim).moment.violations) {
      const named = [...text.matchAll(/client (\d+)/gi)].map(([, id]) => Number(id));
      assert.deepEqual(new Set(subject.clients), new Set(named), `${file}: ${text}`);
      blamed += named.length;
    }
    sim.free();
  }
  assert.ok(blamed > 0);
});
