// What the page makes of the key-value store: options, sentences, versions, cones, and what a resolver
// writes.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, run, Simulation } from "../../../www/pkg/kv.js";
import { kv } from "../../../www/protocols/kv/view.js";
import { valueOf } from "../../../www/protocols/kv/values.js";
import { orderOfVectors, readingOf } from "../../../www/protocols/kv/cluster.js";
import { promise } from "../../../www/protocols/kv/counts.js";
import { coneOf } from "../../../www/protocols/kv/causes.js";
import { way } from "../../../www/protocols/kv/ring.js";
import { unread, versionsOf } from "../../../www/protocols/kv/events.js";
import { historyOf, pointsOf } from "../../../www/protocols/kv/history.js";
import { columnsOf } from "../../../www/protocols/kv/graph.js";
import { agree } from "../../../www/protocols/kv/headline.js";
import { drawVectorRows } from "../../../www/protocols/kv/vectors.js";
import { valuesIn } from "../../common/reading.js";
import { linesOf } from "../../../www/protocols/kv/lines.js";
import { givenOf, unfit } from "../../../www/protocols/kv/resolve.js";
import { keptKeys } from "../../../www/protocols/kv/ring.js";
import { holdWords, momentOf, momentsOf } from "../../common/moments.js";
import { ONE_IN } from "../../common/sample.js";

initSync({ module: readFileSync("www/pkg/kv_bg.wasm") });
const info = describe("kv");
const lesson = (/** @type {string} */ name) =>
  JSON.parse(readFileSync(`www/content/scenarios/kv/${name}.json`, "utf8"));

/**
 * @param {Simulation} sim
 * @param {number} id
 * @returns {NodeDetail<KvView>}
 */
function nodeOf(sim, id) {
  const node = sim.node(id);
  assert.ok(node);
  return /** @type {NodeDetail<KvView>} */ (/** @type {NodeDetail} */ (node));
}

/**
 * A lesson at a moment, and what the page has read of it.
 * @param {string} name
 * @param {number} ms
 */
function at(name, ms) {
  const sim = new Simulation(lesson(name));
  sim.seek_ms(ms);
  const { moment } = momentOf(info, sim);
  return { sim, moment, nodes: moment.nodes.map(({ id }) => nodeOf(sim, id)) };
}

/** What the page says of a run as it stands. @param {Simulation} sim */
const wordsOf = (sim) => kv.headline(momentOf(info, sim));

test("nodes are said to agree when they do, and not before", () => {
  for (const name of JSON.parse(readFileSync("www/content/scenarios/kv/index.json", "utf8"))) {
    const sim = new Simulation(lesson(name));
    for (const state of momentsOf(info, sim, ONE_IN * 11)) {
      if (!/agree/.test(kv.headline(state).headline)) continue;
      /** @type {Map<string, Set<string>>} */
      const held = new Map();
      for (const { id, status } of state.nodes)
        if (status === "up")
          for (const { key, values, replicas, owed } of nodeOf(sim, id).view.keys)
            if (replicas.includes(id) || owed.length)
              held.set(key, (held.get(key) ?? new Set()).add(JSON.stringify(values)));
      for (const [key, forms] of held)
        assert.equal(forms.size, 1, `${name} at ${state.now}: ${key} ${[...forms]}`);
    }
  }
  const reported = wordsOf(at("two-themes", 190).sim);
  assert.equal(
    reported.headline,
    "The nodes differ on “config”: node 0 has “theme dark”, node 1 has “theme light”",
  );
  assert.match(reported.watch, /Links are cut/);
  // Of very many nodes nothing is said.
  const many = new Simulation({ protocol: "kv", nodes: 40 });
  many.seek_ms(300);
  const state = { ...momentOf(info, many), detail: () => assert.fail("the view reads each node") };
  assert.equal(agree(state, state.nodes), false);
});

test("a node says what a resolver returns, and names its replica ID", () => {
  assert.match(
    kv.explain(at("highest-score", 250).nodes[0]).join(" "),
    /a client that reads gets the greatest number/,
  );
  const facts = new Map(kv.facts(at("new-name", 420).nodes[0]));
  assert.equal(facts.get("Replica ID"), "0 (new ID since 400 ms), counter 1");
});

test("lines are drawn where something happened, however many nodes there are", () => {
  const at = (/** @type {string[]} */ ...places) => places.map((place) => ({ place }));
  const nodes = Array.from({ length: 31 }, (_, id) => id);
  assert.deepEqual(linesOf(nodes, at("n30", "c2", "n12", "c10"), 8), ["n12", "n30", "c2", "c10"]);
  assert.deepEqual(linesOf([0, 1, 2], at("n1", "c0"), 8), ["n0", "n1", "n2", "c0"]);
  assert.equal(linesOf(nodes, at(...nodes.map((id) => `n${id}`), "c0"), 8).length, 8);
});

test("every fact has its words", () => {
  for (const file of readdirSync("www/content/scenarios/kv")) {
    if (file === "index.json") continue;
    const sim = new Simulation(lesson(file.replace(".json", "")));
    for (const state of momentsOf(info, sim, ONE_IN * 7)) holdWords(kv, state, file);
  }
});

test("the exercise's conflict is read, and what a resolver returns replaces both versions", () => {
  const { sim, moment } = at("two-themes", 700);
  const read = readingOf(moment, "config");
  assert.ok(read);
  assert.deepEqual(
    givenOf(read.item).map(({ value }) => value),
    [{ theme: "dark" }, { theme: "light" }],
  );
  sim.apply({ do: "request", op: { put: ["config", { theme: "dim" }, read.context] } });
  sim.advance_ms(300);
  for (const id of [0, 1]) assert.deepEqual(nodeOf(sim, id).view.keys[0].values, [{ theme: "dim" }]);
  // The script holds the put with its context, so that a replay needs no resolver.
  const replay = run(sim.scenario());
  const whole = new Simulation(sim.scenario());
  whole.advance_ms(sim.now_ms);
  assert.equal(whole.trace_hash(), sim.trace_hash());
  assert.deepEqual(replay.violations, []);
});

test("a version stands right of what its writer had read", () => {
  const { moment, nodes } = at("what-came-before", 900);
  const { versions, heads } = versionsOf(pointsOf(moment, "text"), nodes, "text");
  const words = (/** @type {string} */ id) => versions.find((version) => version.id === id)?.value;
  assert.deepEqual([...heads.keys()].map(words).sort(), ["draft, mended", "final"]);
  assert.deepEqual([...unread(versions)].map(words).sort(), ["draft, mended", "final"]);
  const columns = columnsOf(versions);
  const column = (/** @type {string} */ value) =>
    columns.get(versions.find((version) => version.value === value)?.id ?? "");
  assert.deepEqual(["draft", "reviewed", "draft, mended", "final"].map(column), [0, 1, 1, 2]);
});

test("the cone of an event is what led to it and what it led to", () => {
  const { moment } = at("what-came-before", 1000);
  const points = pointsOf(moment, "text");
  const place = (/** @type {string} */ words) => points.findIndex(({ text }) => text.includes(words));
  const [draft, final, mended] = ["= draft as", "= final as", "mended as"].map(place);
  /** How one of them stands to another. @param {number} one @param {number} other */
  const side = (one, other) => coneOf(moment, points, points[other]).get(points[one]);
  assert.equal(side(final, final), "here");
  assert.equal(side(draft, final), "past", "by way of two clients' reads");
  // Node 0 had stored the final text before it took the mended draft; that its writer had not read it is
  // decided by the versions, not by the lines.
  assert.equal(side(mended, final), "future");
  const [reviewed, stale] = ["= reviewed as", "client 2's read"].map(place);
  assert.equal(side(reviewed, stale), "concurrent");
  assert.ok(side(final, draft) === "future" && side(mended, draft) === "future");
  // What the page calls before is before by the stores' own vectors too, and the other way round.
  const clock = (/** @type {number} */ k) => points[k].fact?.item?.clock ?? assert.fail("no vector");
  const written = points.flatMap(({ kind }, k) => (kind === "wrote" ? [k] : []));
  for (const a of written)
    for (const b of written)
      if (side(a, b) === "past") assert.equal(orderOfVectors(moment, clock(a), clock(b)), "before");
});

test("what came before by way of another key, or of a line that is not drawn, came before", () => {
  const sim = new Simulation({
    protocol: "kv",
    nodes: 3,
    options: { n: 3, r: 1, w: 1, sloppy: false, anti_entropy_ms: 0, read_repair: false },
    network: { latency_ms: [300, 300] },
    script: [
      { at_ms: 10, do: "request", node: 0, client: 0, op: { put: ["x", "first"] } },
      { at_ms: 30, do: "request", node: 0, client: 0, op: { put: ["y", "hint"] } },
      { at_ms: 50, do: "request", node: 0, client: 1, op: { get: "y" } },
      { at_ms: 70, do: "request", node: 1, client: 1, op: { put: ["x", "second"] } },
      { at_ms: 75, do: "request", node: 2, client: 2, op: { put: ["x", "third"] } },
    ],
    until_ms: 200,
  });
  sim.seek_ms(150);
  const { moment } = momentOf(info, sim);
  const points = pointsOf(moment);
  const [first, second, third] = ["first", "second", "third"].map(
    (value) => points.filter(({ kind, fact }) => kind === "wrote" && fact.version.value === value)[0],
  );
  const cone = coneOf(moment, points, second);
  assert.equal(cone.get(first), "past");
  assert.equal(cone.get(third), "concurrent");
  assert.equal(coneOf(moment, points, first).get(second), "future");
});

test("a key may hold blanks", () => {
  const asked = [
    { put: ["item 7", 7] },
    { put: ["item", 7] },
    { put: ["item 77", 7] },
    { get: "item 7" },
    { get: "item 77" },
    { delete: ["item 7"] },
  ];
  const script = asked.map((op, client) => ({ at_ms: 10, do: "request", client, op }));
  const sim = new Simulation({ protocol: "kv", script });
  sim.seek_ms(11);
  const points = pointsOf(momentOf(info, sim).moment, "item 7").filter(({ kind }) => kind === "asked");
  assert.deepEqual(
    points.map(({ place }) => place),
    ["c0", "c3", "c5"],
  );
});

test("what is typed in becomes a value", () => {
  /** @type {[string, any][]} */
  const typed = [
    ["", 1],
    ["7", 7],
    ["-3", -3],
    ["1.5", "1.5"],
    ["007", "007"],
    ["1e3", "1e3"],
    ["dark", "dark"],
    ["[milk, eggs]", ["milk", "eggs"]],
    ["[1, b,]", [1, "b"]],
    ["[]", []],
    [" x ", "x"],
    ['{"theme": "dark", "size": 2}', { theme: "dark", size: 2 }],
    ["{theme: dark, size: 2}", { theme: "dark", size: 2 }],
    ["{}", {}],
    ["{so it is}", "{so it is}"],
  ];
  for (const [text, value] of typed) assert.deepEqual(valueOf(text), value, text);
});

test("nonsense that a resolver returns is distinguished from values", () => {
  for (const good of [1, "x", [], ["a", 2], { theme: "dim" }, {}]) assert.equal(unfit(good), "");
  for (const bad of [1.5, true, null, [[1]], { a: [1] }, [null]]) assert.notEqual(unfit(bad), "");
});

test("promises are those of the quorums", () => {
  assert.match(promise({ n: 3, r: 1, w: 1, sloppy: false }), /it can return an old value/);
  assert.match(promise({ n: 3, r: 2, w: 2, sloppy: true }), /other nodes may take a write/);
  assert.match(promise({ n: 3, r: 2, w: 2, sloppy: false }), /no read misses a write/);
});

test("the ring shows each key once, in order", () => {
  const { nodes } = at("newcomer", 2400);
  const kept = keptKeys(nodes);
  assert.equal(kept.length, 24);
  assert.ok(kept.every(({ replicas }) => replicas.length === 2));
  assert.deepEqual(
    kept.map(({ position }) => position),
    kept.map(({ position }) => position).sort((a, b) => a - b),
  );
});

test("the timer of a request is called that, and keeps its released name", () => {
  const script = [
    { at_ms: 10, do: "isolate", node: 0 },
    { at_ms: 20, do: "request", node: 0, op: { get: "x" } },
  ];
  const sim = new Simulation(/** @type {any} */ ({ protocol: "kv", script }));
  sim.advance_ms(2000);
  const fired = sim.trace(0, sim.position).find(({ kind, name }) => kind === "fire" && name === "patience");
  assert.match(fired?.text ?? "", /the request timer runs out$/);
});

test("the reads that are marked as stale are those that the store counts", () => {
  const options = { n: 3, r: 1, w: 1, sloppy: false };
  const sim = new Simulation({
    ...{ protocol: "kv", nodes: 3, options, clients: { count: 4, think_ms: [1, 5] }, until_ms: 600 },
    network: { latency_ms: [20, 60] },
  });
  sim.seek_ms(600);
  const { moment } = momentOf(info, sim);
  const marked = moment.facts().filter(({ kind, notes }) => kind === "answer" && notes?.missed);
  assert.ok(marked.length > 0);
  assert.equal(marked.length, moment.tallies().find(({ name }) => name === "stale reads")?.count);
});

test("a write is called dropped only if the winner's client had not read it", () => {
  const request = (at_ms, client, op) => ({ at_ms, do: "request", node: 0, client, op });
  const drops = (reader) => {
    const script = [
      request(10, 0, { put: ["x", 1] }),
      request(100, reader, { get: "x" }),
      request(200, 1, { put: ["x", 2] }),
    ];
    const sim = new Simulation({ protocol: "kv", nodes: 3, options: { resolver: "lww" }, script });
    sim.seek_ms(300);
    return historyOf(momentOf(info, sim).moment)
      .keys.get("x")
      .drops.map(({ node }) => node)
      .sort();
  };
  assert.deepEqual(drops(1), []);
  assert.deepEqual(drops(2), [0]);
});

test("the table of vectors says how each node stands to the first one", () => {
  const rows = [2, 1, 3].map((count, id) => ({ id, clock: { a: count }, note: "" }));
  const table = drawVectorRows(rows, 200, (one, other) => (one.a < other.a ? "before" : "after"));
  assert.deepEqual(
    valuesIn(table).filter((value) => /^(Node \d|before|after)$/.test(String(value))),
    ["Node 0", "Node 1", "before", "Node 2", "after"],
  );
});

test("the way around the ring leads from a key to the last node that keeps it", () => {
  const tokens = [0, 0.25, 0.5, 0.75].map((at, node) => [at, node]);
  const [path] = way({ position: 0.1, replicas: [1, 2] }, tokens, 100).values;
  assert.match(path, / 0\.00 100\.00$/);
});
