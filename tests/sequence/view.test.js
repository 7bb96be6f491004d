// What the page makes of the replicated text: options, sentences, pieces of texts.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, Simulation } from "../../www/pkg/sequence.js";
import { groupsOf, pieces, quoted } from "../../www/protocols/sequence/words.js";
import { asks, sequence } from "../../www/protocols/sequence/view.js";
import { holdWords, momentOf, momentsOf } from "../common/moments.js";

initSync({ module: readFileSync("www/pkg/sequence_bg.wasm") });
const info = describe("sequence");
const lessons = readdirSync("www/content/scenarios/sequence").filter((file) => file !== "index.json");
const lesson = (/** @type {string} */ name) =>
  JSON.parse(readFileSync(`www/content/scenarios/sequence/${name}`, "utf8"));

/**
 * A lesson at a moment.
 * @param {string} name
 * @param {number} ms
 */
function at(name, ms) {
  const sim = new Simulation(lesson(`${name}.json`));
  sim.seek_ms(ms);
  return sim;
}

test("every request is one that the core takes", () => {
  for (const { verb, op } of asks()) {
    const entry = { at_ms: 1, do: "request", node: 0, op: op({}) };
    const sim = new Simulation(/** @type {any} */ ({ protocol: "sequence", script: [entry], until_ms: 50 }));
    sim.advance_ms(50);
    assert.equal(sim.report().history.length, 1, verb);
    sim.free();
  }
});

test("headlines and sentences are said at every moment of every lesson", () => {
  for (const name of lessons) {
    const scenario = lesson(name);
    const sim = new Simulation(scenario);
    for (const state of momentsOf(info, sim, scenario.until_ms / 40)) holdWords(sequence, state, name);
  }
});

test("two people in one place: two texts, and then one", () => {
  const sim = at("one-place", 640);
  assert.equal(new Set(momentOf(info, sim).nodes.map(({ epoch }) => epoch)).size, 3);
  sim.seek_ms(1500);
  assert.equal(sequence.headline(momentOf(info, sim)).headline, "All 3 replicas show the same text");
});

test("a text in pieces says whose letters are whose, which are gone, and where cursors stand", () => {
  const { view } = /** @type {any} */ (at("deletion-meets-insertion", 1400).node(0));
  const shown = (/** @type {any[]} */ list) => list.map(({ text }) => text).join("");
  assert.equal(shown(pieces(view, false)), "We meet or Tuesday at noon");
  const all = pieces(view, true);
  assert.equal(shown(all), "We meet on Monday or Tuesday at noon");
  assert.deepEqual(
    all.filter(({ deleted }) => deleted).map(({ text }) => text),
    [" on Monday"],
  );
  const whose = all.filter(({ text }) => text === " or Tuesday").map(({ node, fresh }) => ({ node, fresh }));
  assert.deepEqual(whose, [{ node: 1, fresh: false }]);
  // The client that deleted has its cursor where the words were.
  const caret = pieces(view, false).findIndex(({ carets }) => carets.length > 0);
  assert.equal(shown(pieces(view, false).slice(0, caret)), "We meet");
});

test("nodes that show the same text have the same letter", () => {
  assert.deepEqual(groupsOf(["x", "y", "x"]), ["A", "B", "A"]);
  assert.equal([...quoted("one two three", 8)].length, 10);
});

test("a screen reader does not hear that a long text is empty", () => {
  const [node] = momentOf(info, at("five-typists", 3000)).nodes;
  assert.ok(node.glance.length > 0);
  assert.doesNotMatch(sequence.node(node, null).spoken, /empty/);
});

test("a rule that is left out is found out", () => {
  const sim = at("two-orders", 800);
  assert.deepEqual(
    [0, 1].map((id) => sim.node(id).view.text),
    ["cdab", "abcd"],
  );
  assert.match(sequence.headline(momentOf(info, sim)).headline, /2 different texts/);
  assert.ok(sim.violations().some(({ invariant }) => invariant === "strong eventual consistency"));
});
