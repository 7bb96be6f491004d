// The experiments in Node: what their pages claim, and the parts that they are made of.

import { csvParseRows } from "d3-dsv";
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { csvOf, csvOfRuns } from "../../../www/extras/experiments/csv.js";
import { experiments } from "../../../www/extras/experiments/index.js";
import { coarseFirst } from "../../../www/extras/experiments/order.js";
import { scenarioOf } from "../../../www/extras/experiments/play.js";
import { initialSettings, readSetting, readSettings } from "../../../www/extras/experiments/settings.js";
import { Study } from "../../../www/extras/experiments/study.js";
import { faults } from "../../../www/extras/experiments/questions/faults.js";
import { consistency } from "../../../www/extras/experiments/questions/consistency.js";
import { locks } from "../../../www/extras/experiments/questions/locks.js";
import { scaling } from "../../../www/extras/experiments/questions/scaling.js";
import { FIXED_DEFAULTS_VERSION } from "../../../www/run/links/share.js";
import { measure, numbersOf } from "../measure.js";
import { started } from "../../common/modules.js";

/** @typedef {import("../../../www/extras/experiments/experiment.js").Spot} Spot */

test("a chart is coarse first, and complete in the end", () => {
  assert.deepEqual(coarseFirst(8), [0, 4, 2, 6, 1, 3, 5, 7]);
  assert.deepEqual(coarseFirst(1), [0]);
  assert.deepEqual(coarseFirst(0), []);
  assert.deepEqual(
    coarseFirst(7).toSorted((a, b) => a - b),
    [0, 1, 2, 3, 4, 5, 6],
  );
});

test("a setting outside its limits names the limit", () => {
  const control = { key: "nodes", label: "Nodes", initial: 5, least: 3, most: 101 };
  assert.deepEqual(readSetting(control, "7"), { value: 7 });
  for (const text of ["2", "102", "5.5", "", "many"]) {
    const read = readSetting(control, text);
    assert.ok("wrong" in read && read.wrong.includes("from 3 to 101"), text);
  }
  const { settings, wrong } = readSettings([control], new URLSearchParams("nodes=500"));
  assert.deepEqual(settings, { nodes: 5 });
  assert.equal(wrong.length, 1);
});

test("a table with commas and quotes is sound CSV", () => {
  assert.equal(csvOf([["a,b", 'say "x"', 1, null]]), '"a,b","say ""x""",1,\r\n');
  assert.equal(csvOf([["=1+1", "@a", "-b", -1]]), "'=1+1,'@a,'-b,-1\r\n");
});

test("Raft's messages grow with n, PBFT's with its square", async () => {
  const sizes = [3, 4, 10, 11, 31, 101];
  const { value } = await measure("scaling", {}, ({ x }) => sizes.includes(x), 1);
  for (const nodes of [3, 11, 31, 101]) {
    assert.equal(value("raft", nodes, "messages"), 2 * (nodes - 1));
    assert.equal(value("paxos", nodes, "messages"), 2 * (nodes - 1));
  }
  // Checkpoints, one in ten decisions, come on top.
  for (const nodes of [4, 10, 31])
    assert.equal(value("pbft", nodes, "messages"), 2 * nodes * (nodes - 1) + (nodes * (nodes - 1)) / 10);
  const forms = scaling.forms?.({}, "bytes") ?? [];
  assert.equal(forms.length, 3);
  for (const { series, label, at } of forms)
    assert.ok(Math.abs(value(series, 31, "bytes") / at(31) - 1) < 0.01, label);
});

test("in a partition the store at R = W = 1 reads old values, and Raft does not answer everybody", async () => {
  const { value } = await measure("consistency", {}, ({ x }) => x === 1000, 2);
  assert.ok(value("store", 1000, "stale") > 0);
  assert.ok(value("store", 1000, "lost") > 0);
  assert.ok(value("store", 1000, "served") > 95);
  for (const reads of ["log", "read_index", "lease"]) {
    assert.equal(value(reads, 1000, "stale"), 0, reads);
    assert.equal(value(reads, 1000, "lost"), 0, reads);
    assert.ok(value(reads, 1000, "served") < 90, reads);
  }
});

test("slow links alone cost no availability, and overlapping quorums read nothing stale", async () => {
  const settings = { vary: "latency", quorums: "2-2", writers: "alone" };
  const { value } = await measure("consistency", settings, ({ x }) => x === 100, 1);
  for (const series of ["read_index", "store"])
    assert.deepEqual(
      ["served", "stale", "lost"].map((key) => value(series, 100, key)),
      [100, 0, 0],
    );
});

test("on slow links the store at R = W = 1 reads old values, unless it keeps only one copy", async () => {
  const stale = async (/** @type {number} */ nodes) => {
    const wanted = (/** @type {any} */ { series, x }) => series === "store" && x === 100;
    const { value } = await measure("consistency", { vary: "latency", nodes }, wanted, 1);
    return value("store", 100, "stale");
  };
  assert.ok((await stale(3)) > 0);
  assert.equal(await stale(1), 0);
});

test("a link with a quorum larger than N says which quorums are possible", () => {
  const { settings, wrong } = readSettings(consistency.controls, new URLSearchParams("quorums=4-1"));
  assert.equal(settings.quorums, "1-1");
  assert.match(wrong[0], /3-3, not “4-1”/);
});

test("seven PBFT replicas make progress although two forge messages", async () => {
  const { verdict } = await measure(
    "faults",
    { fault: "forgery", tolerated: 2 },
    ({ series, x }) => series === "pbft" && x === 2,
    1,
  );
  assert.equal(verdict("pbft", 2).tone, "good");
});

test("a run with an unanswered write has no slowest response", async () => {
  const { value } = await measure(
    "scaling",
    { failure: "crash", bandwidth: "1" },
    ({ series, x }) => series === "pbft" && [4, 16].includes(x),
    1,
  );
  assert.ok(value("pbft", 4, "slowest") > 0);
  assert.throws(() => value("pbft", 16, "slowest"), /has no slowest/);
});

/** Numbers that differ from run to run, for every measure. @param {Study} study @param {Spot} spot */
function addRun({ experiment, results }, spot, changes = {}) {
  const figures = Object.fromEntries(
    experiment.measures.map(({ key, matrix }) => [key, matrix ? 0 : 1 + spot.x + spot.seed]),
  );
  results.add({ spot, figures: { ...figures, ...changes }, error: "" });
}

test("the largest cluster that is named answered every request in every run", () => {
  const study = new Study(scaling, initialSettings(scaling.controls));
  for (const spot of study.order)
    addRun(study, spot, spot.x > 21 && spot.seed === 2 ? { slowest: null } : {});
  assert.match(
    String(study.findings.at(-1)),
    /with 21 Raft nodes and .* with 16 PBFT replicas\. With 31 Raft nodes or more, a write still had no response/,
  );
});

test("no sentence and no cell changes once it is shown", () => {
  for (const experiment of experiments) {
    const study = new Study(experiment, initialSettings(experiment.controls));
    const isMatrix = experiment.measures[0].matrix;
    const shown = () => [
      study.answer(experiment.measures[0]),
      ...study.findings,
      ...study.order
        .filter(({ seed }) => isMatrix && seed === 1)
        .map(({ series, x }) => study.cell(series, x).verdict)
        .map((verdict) => (verdict && verdict.tone !== "open" ? verdict.words : null)),
    ];
    const { seed: lastSeed } = study.order[study.order.length - 1];
    let before = shown();
    for (const spot of study.order) {
      assert.match(study.unfinished, /^Unfinished/);
      // The last runs overturn what the others suggest.
      const late = spot.seed === lastSeed && spot.x > 0;
      addRun(study, spot, late ? Object.fromEntries(experiment.measures.map(({ key }) => [key, 0.5])) : {});
      const now = shown();
      before.forEach((words, k) => words === null || assert.equal(now[k], words, experiment.id));
      before = now;
    }
    assert.ok(!before.includes(null), experiment.id);
    assert.equal(study.unfinished, "");
  }
});

test("each answer follows the results", () => {
  const answer = (id, changesOf) => {
    const experiment = experiments.find((each) => each.id === id);
    const study = new Study(experiment, initialSettings(experiment.controls));
    assert.equal(study.answer(experiment.measures[0]), null);
    for (const spot of study.order) addRun(study, spot, changesOf(spot));
    return study.answer(experiment.measures[0]);
  };
  assert.match(
    answer("consistency", ({ series }) =>
      series === "store" ? { wrong: 7, served: 99 } : { wrong: 0, served: 60 },
    ),
    /2,000 ms, 7 % of the store's operations and 0 % of Raft's .* serves 99 % of the requests and Raft 60 %\.$/,
  );
  assert.match(
    answer("faults", ({ series, x }) => ({ violated: Number(series !== "pbft" && x > 0) })),
    /Paxos and Raft become unsafe with 1 faulty node; PBFT guarantees nothing with 2 faulty nodes\.$/,
  );
  assert.match(
    answer("rules", () => ({ granted: 6 })),
    /^A CRDT cannot enforce .* grants 6 of 40/,
  );
  assert.match(
    answer("rules", () => ({ granted: 5 })),
    /^The CRDT keeps the limit here/,
  );
  assert.match(
    answer("clocks", ({ series, x }) => ({ wrong: Number(series === "lock" && x === 50) })),
    /^Wrong clocks break plain locks, but not lease reads, /,
  );
  assert.match(
    answer("scaling", ({ series, x }) => ({ messages: series === "pbft" ? x * x : x })),
    /from 7 to 31 messages in Raft, and from 49 to 961 in PBFT/,
  );
  assert.match(
    answer("locks", ({ series, x }) => ({ grants: series === "herd" ? 250 : 125 * x })),
    /^In simulated time, 16 clients get 2,000 locks a second if each has its own, and 250 if they share one\./,
  );
  assert.equal(
    answer("free", ({ x }) => ({ latency: 2 * x })),
    "The median latency goes from 6 ms with 3 nodes to 62 ms with 31 nodes.",
  );
});

test("a cell without a guarantee or with a failed run is never good, even if no run breaks", () => {
  const study = new Study(faults, { fault: "forgery", tolerated: 1 });
  const failed = study.order.find(({ series, x }) => series === "paxos" && x === 0);
  for (const spot of study.order)
    if (spot === failed) study.results.add({ spot, figures: null, error: "no memory" });
    else addRun(study, spot);
  const marks = ["paxos", "raft", "pbft"].map((key) =>
    study.xs.map((x) => study.cell(key, x).verdict?.mark).join(""),
  );
  assert.deepEqual(marks, ["×??", "✓??", "✓✓?"]);
  assert.match(String(study.findings[1]), /guarantees nothing when 1 node forges/);
});

test("every experiment writes a format version that fixes its defaults", () => {
  for (const experiment of experiments) {
    const { settings, order } = new Study(experiment, initialSettings(experiment.controls));
    for (const spot of order) {
      const { version, seed } = scenarioOf(experiment, settings, spot);
      assert.ok(version >= FIXED_DEFAULTS_VERSION && seed === spot.seed, experiment.id);
    }
  }
});

test("the links under an experiment lead to lessons", () => {
  const links = experiments.flatMap(({ further = [] }) => further.map(({ href }) => href));
  assert.ok(links.includes("#/kv?lesson=seen-then-unseen"));
  for (const href of links)
    assert.ok(existsSync(`www/content/scenarios/${href.slice(2).replace("?lesson=", "/")}.json`), href);
});

test("a failed run says why, in a matrix and beside runs that succeeded", () => {
  const study = new Study(faults, initialSettings(faults.controls));
  const [matrix, messages] = faults.measures;
  study.results.add({ spot: { series: "paxos", x: 0, seed: 1 }, figures: null, error: "no memory" });
  assert.deepEqual(study.table(matrix).rows[0].cells[0], { text: "× no result", link: "", why: "no memory" });
  study.results.add({ spot: { series: "paxos", x: 0, seed: 2 }, figures: { messages: 4 }, error: "" });
  assert.deepEqual(study.table(messages).rows[0].cells[0], { text: "4", link: "", why: "no memory" });
});

test("a cell and a percentage open their worst run, and the CSV file has all numbers", async () => {
  const matrix = new Study(faults, initialSettings(faults.controls));
  const lines = new Study(consistency, initialSettings(consistency.controls));
  for (const seed of [1, 2, 3]) {
    const bad = Number(seed === 2);
    const spot = { series: "raft", x: 0, seed };
    await matrix.take({ spot, figures: { violated: 0, stopped: bad }, error: "" });
    lines.results.add({ spot, figures: { stale: bad, served: 100 - bad }, error: "" });
  }
  const { verdict, link } = matrix.cell("raft", 0);
  assert.deepEqual([verdict?.tone, link], ["warn", matrix.linkTo({ series: "raft", x: 0, seed: 2 })]);
  const [head, ...rows] = csvOfRuns(matrix).trim().split("\r\n");
  assert.match(head, /^series,faulty nodes,seed,unsafe,.*,no progress,error,what faulty nodes do,/);
  assert.equal(rows.length, matrix.order.length);
  assert.equal(rows.filter((row) => !/Unfinished: only 3 of \d+ runs/.test(row)).length, 3);
  for (const shown of consistency.measures.filter(({ key }) => ["stale", "served"].includes(key)))
    assert.equal(lines.results.point("raft", 0, shown)?.seed, 2, shown.key);
});

test("each experiment's CSV file has distinct, readable column names, and the settings as the page shows them", async () => {
  for (const experiment of experiments) {
    const initial = initialSettings(experiment.controls);
    const [spot] = new Study(experiment, initial).order;
    const figures = await numbersOf(experiment.id, {}, spot);
    for (const { key, choices = [], matters = () => true } of experiment.controls)
      for (const [value, label] of choices) {
        const settings = { ...initial, [key]: value };
        const study = new Study(experiment, settings);
        study.results.add({ spot, figures, error: "" });
        const [head, row] = csvParseRows(csvOfRuns(study));
        assert.equal(new Set(head).size, head.length, head.join());
        // A figure's key is a readable name only where it happens to be the right word.
        const keys = head.filter((name) => Object.hasOwn(figures, name));
        assert.deepEqual(keys, experiment === faults ? ["undecided"] : []);
        if (matters(settings))
          assert.ok(row.slice(head.indexOf("error")).includes(label), `${label}: ${row}`);
      }
    const [head] = csvParseRows(csvOfRuns(new Study(experiment, initial)));
    assert.equal(new Set(head).size, head.length, head.join());
    for (const name of head) assert.match(name, /^[a-z\d][a-zA-Z\d %()/]+$/, experiment.id);
  }
});

test("the lock manager's rate follows from the time of one request, whatever the settings", async () => {
  for (const [latency, pause, seed] of [
    [1, 0, 1],
    [20, 0, 2],
    [1, 100, 3],
    [10, 40, 1],
  ]) {
    const perSecond = 1000 / (4 * latency + pause);
    // A lock takes two requests of one client. A shared one passes on with each release.
    const expected = [
      ["own_lock", 1, 1 / 2],
      ["own_lock", 8, 8 / 2],
      ["herd", 1, 1 / 2],
      ["herd", 2, 1],
      ["herd", 32, 1],
    ];
    for (const [series, x, share] of expected) {
      const { grants } = await numbersOf("locks", { latency, pause }, { series, x, seed });
      const ratio = grants / (share * perSecond);
      assert.ok(ratio > 0.85 && ratio < 1.15, `${[latency, pause, series, x]}: ${ratio}`);
    }
  }
});

test("the lock manager's experiment quotes the measured rates of real nodes", () => {
  const table = readFileSync("docs/internals/measurements.md", "utf8");
  const [own, shared] = ["own", "one shared"].map(
    (kind) => table.match(`\\| 16 \\| ${kind} \\| ([\\d,]+) `)[1],
  );
  assert.ok(locks.answer({ value: () => 1 }).endsWith(`measured at ${own} and ${shared}.`));
  assert.ok(readFileSync("README.md", "utf8").includes(`${own} locks a second to 16 clients`));
});

test("crashes stop a cluster, and liars make protocols wrong that know crashes alone", async () => {
  const tones = async (/** @type {string} */ fault) => {
    const { verdict } = await measure("faults", { fault }, undefined, 1);
    return ["paxos", "raft", "pbft"].map((series) => [0, 1, 2].map((count) => verdict(series, count).tone));
  };
  assert.deepEqual(await tones("crash"), Array(3).fill(["good", "good", "warn"]));
  const broken = ["good", "bad", "bad"];
  assert.deepEqual(await tones("equivocation"), [broken, broken, ["good", "good", "bad"]]);
  assert.deepEqual(await tones("forgery"), [broken, broken, ["good", "good", "warn"]]);
});

test("CRDT replicas exceed a limit together, and Raft never does", async () => {
  for (const [rule, limit] of /** @type {const} */ ([
    ["name", 1],
    ["balance", 5],
    ["seats", 10],
  ])) {
    const { value } = await measure("rules", { rule }, ({ x }) => x === 40, 1);
    assert.ok(value("crdt", 40, "granted") > limit, rule);
    assert.equal(value("raft", 40, "granted"), limit, rule);
    assert.equal(value("raft", 40, "excess"), 0, rule);
    assert.equal(value("crdt", 40, "excess"), value("crdt", 40, "granted") - limit, rule);
  }
});

test("a bandwidth outside its limits is refused, and one within them is an action at the beginning", async () => {
  const { Simulation } = await started("raft");
  const start = (/** @type {unknown} */ mbps) =>
    new Simulation({ protocol: "raft", nodes: 3, network: { bandwidth_mbps: mbps } });
  for (const mbps of [0, 100_001, 1.5, "fast"])
    assert.throws(() => start(mbps), {
      path: "network.bandwidth_mbps",
      expected: "a whole number from 1 to 100000",
    });
  const run = start(10);
  assert.deepEqual(run.scenario().script, [{ at_ms: 0, do: "bandwidth", mbps: 10 }]);
  run.advance_ms(1);
  const done = run.trace(0, run.length).filter((/** @type {TraceEvent} */ { kind }) => kind === "action");
  assert.deepEqual(
    done.map((/** @type {TraceEvent} */ { text }) => text),
    ["Each node can send 10 Mbit/s"],
  );
  run.free();
});

test("a run whose history is undecided is not called safe", () => {
  const verdictOf = (linearizable) => {
    const { undecided } = faults.figures({
      report: () => ({ violations: [], model: "key_value", linearizable, history: [] }),
    });
    return faults.verdict({ undecided }, initialSettings(faults.controls), "raft", 0).tone;
  };
  assert.deepEqual([verdictOf(true), verdictOf(null)], ["good", "warn"]);
});
