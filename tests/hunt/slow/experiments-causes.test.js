// Each experiment names a cause for what it shows. These tests remove that cause from the very same run, and see the effect vanish.

import assert from "node:assert/strict";
import { test } from "node:test";
import { FEW_CLIENTS } from "../../../www/extras/experiments/questions/consistency-runs.js";
import { scenarioOf } from "../../../www/extras/experiments/play.js";
import { Study } from "../../../www/extras/experiments/study.js";
import { measure, numbersOf, setUp } from "../measure.js";
import { started } from "../../common/modules.js";
import { ONE_IN, sampleOf } from "../../common/sample.js";

/** @typedef {(scenario: Scenario) => Scenario} Change */
/** @typedef {import("../measure.js").Settings} Settings */

const SEEDS = Array.from({ length: ONE_IN === 1 ? 10 : 1 }, (_, k) => k + 1);

/** Replaces each entry of the script by any number of others. @param {(entry: ScriptEntry) => ScriptEntry | ScriptEntry[]} replace @returns {Change} */
const rewritten = (replace) => (scenario) => ({ ...scenario, script: scenario.script?.flatMap(replace) });
/** @param {string[]} actions */
const without = (...actions) => rewritten((entry) => (actions.includes(entry.do) ? [] : entry));
/** @param {string} way */
const withoutWay = (way) =>
  rewritten((entry) =>
    entry.do === "conduct" ? { ...entry, ways: entry.ways.filter((other) => other !== way) } : entry,
  );
/** @param {Record<string, unknown>} options @returns {Change} */
const withOptions = (options) => (scenario) => ({
  ...scenario,
  options: { ...scenario.options, ...options },
});
/** @type {Change} */
const instantLinks = (scenario) => ({ ...scenario, network: { latency_ms: [0.01, 0.01] } });

/**
 * Checks that a run has an effect, and that it has none without the cause.
 * @param {[id: string, settings: Settings, series: string, x: number]} place
 * @param {(numbers: Record<string, number>) => unknown} hasEffect
 * @param {Change} removeCause
 */
async function assertCause(place, hasEffect, removeCause, seeds = SEEDS) {
  const [id, settings, series, x] = place;
  for (const seed of seeds) {
    const numbers = await numbersOf(id, settings, { series, x, seed });
    const removed = await numbersOf(id, settings, { series, x, seed }, removeCause);
    const words = JSON.stringify({ place, seed, numbers, removed });
    assert.ok(hasEffect(numbers), `no effect: ${words}`);
    assert.ok(!hasEffect(removed), `an effect without its cause: ${words}`);
  }
}

/** The cells of the matrix of faults that have more faulty nodes than `limit` allows. @param {string[]} protocols @param {(f: number) => number} limit */
const cellsBeyond = (protocols, limit) =>
  (ONE_IN === 1 ? [1, 2] : [1]).flatMap((tolerated) =>
    protocols.flatMap((protocol) =>
      [1, 2, 3]
        .filter((x) => x > limit(tolerated) && x <= tolerated + 1)
        .map((x) => ({ tolerated, protocol, x })),
    ),
  );

test("faults: forged messages alone break Paxos and Raft, with any number of forgers", async () => {
  for (const { tolerated, protocol, x } of cellsBeyond(["paxos", "raft"], () => 0))
    await assertCause(
      ["faults", { fault: "forgery", tolerated }, protocol, x],
      ({ violated }) => violated,
      withoutWay("impersonate"),
    );
});

test("faults: a node contradicts itself because its disk is erased, not because it restarts", async () => {
  const keepDisks = rewritten((entry) => (entry.do === "disk_loss" ? { ...entry, do: "crash" } : entry));
  for (const { tolerated, protocol, x } of cellsBeyond(["paxos", "raft"], () => 0))
    await assertCause(
      ["faults", { fault: "equivocation", tolerated }, protocol, x],
      ({ violated }) => violated,
      keepDisks,
    );
});

test("faults: conflicting messages break PBFT, not the mere number of its faulty replicas", async () => {
  for (const { tolerated, x } of cellsBeyond(["pbft"], (f) => f))
    await assertCause(
      ["faults", { fault: "equivocation", tolerated }, "pbft", x],
      ({ violated }) => violated,
      withoutWay("equivocate"),
      [1],
    );
});

test("faults: PBFT withstands a forger because it checks signatures", async () => {
  const spot = { series: "pbft", x: 1, seed: 1 };
  /** The forged votes must arrive before the primary's messages. @type {Change} */
  const slowPrimary = (scenario) => ({
    ...scenario,
    script: [...(scenario.script ?? []), { at_ms: 0, do: "link", from: 0, to: 3, latency_ms: [40, 50] }],
  });
  const unchecked = withOptions({ mutant: "no_authentication" });
  const violated = async (/** @type {Change} */ change) =>
    (await numbersOf("faults", { fault: "forgery" }, spot, change)).violated;
  assert.deepEqual(
    [await violated(slowPrimary), await violated((scenario) => unchecked(slowPrimary(scenario)))],
    [0, 1],
  );
});

test("faults: the crashes stop a cluster, not the partitions", async () => {
  for (const { tolerated, protocol, x } of cellsBeyond(["paxos", "raft", "pbft"], (f) => f))
    await assertCause(
      ["faults", { fault: "crash", tolerated }, protocol, x],
      ({ stopped }) => stopped,
      without("crash"),
    );
});

test("clocks: every drift and a jump cause wrong results, and exact clocks in the same run do not", async () => {
  const { experiment, settings } = setUp("clocks", {});
  for (const series of ["lease", "lock", "lww"]) {
    for (const drift of experiment.xs(settings, series).filter((x) => x > 0))
      await assertCause(["clocks", {}, series, drift], ({ wrong }) => wrong, without("skew"));
    for (const offset of [10, 1000])
      await assertCause(["clocks", { offset }, series, 0], ({ wrong }) => wrong, without("skew"));
  }
});

test("clocks: lease reads go stale one percent beyond their margin, and not with that much more margin", async () => {
  for (const drift of [1, 5, 20, 50])
    await assertCause(
      ["clocks", { allowed: drift - 1 }, "lease", drift],
      ({ wrong }) => wrong,
      withOptions({ lease_drift_ppm: drift * 10_000 }),
    );
});

test("clocks: the same run is right with ReadIndex, fencing or version vectors", async () => {
  for (const [series, options] of /** @type {const} */ ([
    ["lease", { reads: "read_index" }],
    ["lock", { machine: { fencing: true } }],
    ["lww", { resolver: "siblings" }],
  ]))
    await assertCause(["clocks", {}, series, 20], ({ wrong }) => wrong, withOptions(options));
});

test("consistency: the store loses updates with any quorums, because two clients update at once", async () => {
  const oneWriter = rewritten((entry) =>
    entry.do === "request" && /,3\]/.test(JSON.stringify(entry.op)) ? [] : entry,
  );
  for (const quorums of ["1-1", "2-2", "3-3"])
    await assertCause(
      ["consistency", { quorums }, "store", 0],
      ({ lost, wrong }) => lost > 0 && wrong > 0,
      oneWriter,
    );
});

test("consistency: Raft loses no update because of compare-and-swap", async () => {
  const plainWrites = rewritten((entry) => {
    const cas = entry.do === "request" && /** @type {{ cas?: unknown[] }} */ (entry.op).cas;
    return cas ? { ...entry, op: { put: [cas[0], cas[2]] } } : entry;
  });
  await assertCause(["consistency", {}, "read_index", 0], ({ lost }) => lost === 0, plainWrites);
});

test("consistency: reads are stale because R + W is at most N", async () => {
  const overlap = withOptions({ r: 2, w: 2 });
  await assertCause(["consistency", {}, "store", 2000], ({ stale }) => stale > 0, overlap);
  await assertCause(["consistency", { vary: "latency" }, "store", 100], ({ stale }) => stale > 0, overlap);
});

test("consistency: Raft's requests stall because the majority has to elect a leader", async () => {
  /** Chooses the first leader. Only the majority's clients go on, so that only an election can stall them. @param {number} leader @returns {Change} */
  const ledBy = (leader) =>
    rewritten((entry) => {
      if (entry.do === "timeout") return { ...entry, node: leader };
      if (entry.do !== "request" || entry.at_ms < 800) return entry;
      // A request that is under way when the network splits can be lost, whoever leads. The heal can start another election.
      return entry.at_ms < 890 || entry.at_ms > 2800 || FEW_CLIENTS.includes(Number(entry.client))
        ? []
        : entry;
    });
  for (const seed of SEEDS) {
    const spot = { series: "read_index", x: 2000, seed };
    const [electing, led] = [
      await numbersOf("consistency", {}, spot, ledBy(0)),
      await numbersOf("consistency", {}, spot, ledBy(1)),
    ];
    assert.ok(electing.slow > 150 && led.slow < 150, `${electing.slow} and ${led.slow} ms`);
    assert.equal(led.served, 100);
  }
});

test("consistency: quorums serve the minority's clients no better than Raft does", async () => {
  for (const series of ["store", "read_index"]) {
    const served = async (/** @type {string} */ clients) => {
      const { value } = await measure(
        "consistency",
        { quorums: "2-2", clients },
        (spot) => spot.series === series && spot.x === 2000,
      );
      return value(series, 2000, "served");
    };
    const [confined, free] = [await served("sides"), await served("all")];
    assert.ok(confined < 80 && free > 85, `${series}: ${confined} and ${free} %`);
  }
});

test("rules: the CRDT breaks a limit because several replicas check it", async () => {
  const oneReplica = rewritten((entry) => (entry.do === "request" ? { ...entry, node: 0 } : entry));
  for (const rule of ["name", "balance", "seats"])
    for (const network of ["whole", "split"])
      await assertCause(["rules", { rule, network }, "crdt", 40], ({ excess }) => excess > 0, oneReplica);
});

test("rules: Raft is slower because its nodes ask each other", async () => {
  await assertCause(["rules", {}, "raft", 40], ({ latency }) => latency > 25, instantLinks);
  const spot = { series: "crdt", x: 40, seed: 1 };
  assert.equal(
    (await numbersOf("rules", {}, spot, instantLinks)).latency,
    (await numbersOf("rules", {}, spot)).latency,
  );
});

test("scaling: the limit of the leader's link slows a large cluster, and its crash makes one response slow", async () => {
  /** @type {Change} */
  const noLimit = (scenario) => ({ ...scenario, network: { latency_ms: scenario.network?.latency_ms } });
  await assertCause(["scaling", { bandwidth: "1" }, "raft", 101], ({ latency }) => latency > 45, noLimit);
  for (const [series, x] of /** @type {const} */ ([
    ["raft", 5],
    ["paxos", 5],
    ["pbft", 4],
  ]))
    await assertCause(
      ["scaling", { failure: "crash" }, series, x],
      ({ slowest }) => slowest > 300,
      without("crash"),
    );
  await assertCause(
    ["scaling", { failure: "crash" }, "pbft", 10],
    ({ messages }) => messages > 200,
    without("crash"),
  );
});

test("scaling: without the messages between backups, PBFT's cost would grow like Raft's", async () => {
  const { experiment, settings } = setUp("scaling", {});
  const { Simulation } = await started("pbft");
  for (const nodes of [4, 10]) {
    const scenario = scenarioOf(experiment, settings, { series: "pbft", x: nodes, seed: 1 });
    /** @type {import("../../../www/types.js").Simulation} */
    const run = new Simulation(scenario);
    run.advance_ms(Number(scenario.until_ms));
    const sent = Array.from({ length: run.report().counts.sent }, (_, id) => run.message(id));
    const votes = sent.filter(({ kind }) => /prepare|commit/i.test(kind));
    const withPrimary = votes.filter(({ from, to }) =>
      [from, to].some((peer) => "node" in peer && peer.node === 0),
    );
    // Each of the ten writes: a pre-prepare and a commit to each backup, and a prepare and a commit from it.
    assert.deepEqual(
      [votes.length / 10, withPrimary.length / 10],
      [2 * nodes * (nodes - 1), 4 * (nodes - 1)],
    );
    run.free();
  }
});

test("free: a difference is reported only while the chosen quantity varies", async () => {
  const { experiment } = setUp("free", {});
  const [protocols, varied] = experiment.controls.map(({ choices = [] }) => choices.map(([key]) => key));
  const pairs = varied.flatMap((vary) => protocols.map((protocol) => ({ vary, protocol })));
  for (const changes of sampleOf(pairs.filter((pair) => experiment.controls[1].fits?.(pair.vary, pair)))) {
    const { settings } = setUp("free", changes);
    const places = experiment.xs(settings, changes.protocol).slice(0, 2);
    const [first, second] = places.map((x) =>
      scenarioOf(experiment, settings, { series: changes.protocol, x, seed: 1 }),
    );
    const differing = Object.entries(first).filter(
      ([key, value]) => JSON.stringify(value) !== JSON.stringify(Reflect.get(second, key)),
    );
    assert.equal(differing.length, 1, JSON.stringify(changes));
  }
  const findings = async (/** @type {Change | undefined} */ change) => {
    const { settings } = setUp("free", { vary: "latency" });
    const study = new Study({ ...experiment, xs: () => [1, 50] }, settings);
    for (const spot of study.order)
      study.results.add({ spot, figures: await numbersOf("free", settings, spot, change), error: "" });
    return study.findings;
  };
  assert.match(String((await findings(undefined))[0]), /^The median latency goes from/);
  for (const words of await findings(instantLinks)) assert.match(String(words), /shows no clear difference/);
});
