// Which line of Rust a step lights.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { causeOfViolation, eventsByLine, rustOfStep } from "../../../www/run/story/rust-lines.js";
import { functionNamed, parseRust } from "../../../www/run/source/parse.js";
import { SYSTEMS } from "../../../www/run/catalog/titles.js";
import { readRust, rustPaths } from "../../../www/system/rust-files.js";
import { directorOf, guided, lessonsOf } from "../../common/lessons.js";

const lessonOf = (protocol, name) => lessonsOf(protocol).find((lesson) => lesson.name === name);

/** By the numbers of the steps: the name of the lit line. */
const LIT = [
  ["raft", "leader-crash", { 3: "campaigned", 4: "elected", 6: "committed" }],
  ["paxos", "one-proposer", { 1: "prepared", 2: "promised", 3: "proposed" }],
  ["pbft", "three-phases", { 2: "ordered", 3: "prepared" }],
  ["kv", "two-themes", { 2: "wrote", 4: "took" }],
  ["locks", "handover", { 2: "queued", 1: "granted" }],
  ["sequence", "one-place", { 2: "wrote", 5: "took" }],
];

for (const [protocol, name, steps] of LIT) {
  test(`${protocol}: a named step lights what its headline tells of`, async () => {
    const director = await guided(lessonOf(protocol, name));
    for (const [step, wanted] of Object.entries(steps)) {
      director.goTo(step - 1);
      assert.equal(rustOfStep(director).ranked[0].name, wanted, `step ${step}`);
    }
  });

  test(`${protocol}: a step of free play lights its milestone, and playback only main steps`, async () => {
    const { scenario } = lessonOf(protocol, name);
    const director = await directorOf(scenario);
    director.player.seek(scenario.until_ms);
    const stops = director
      .findAllStops()
      .filter(({ event }) => event.kind === "milestone" && event.at_ms > 0);
    assert.ok(stops.length > 0);
    for (const stop of stops) {
      director.goToStop(stop);
      const [lit] = rustOfStep(director).ranked;
      assert.ok(lit.name === stop.event.name || lit.kind === "rule", stop.headline);
      director.player.play();
      const { position } = rustOfStep(director);
      assert.ok(
        position === 0 || director.passedStops.some((it) => it.listed && it.place.position === position),
      );
    }
  });
}

/** By the ids of the steps: the name of the lit line, the function that is shown instead, or neither. */
const SHOWN = {
  "locks deadlock": { "a-cycle": "queued", "the-victim": "deadlock" },
  "locks sleeper": { "client-0-pauses": undefined, "client-0-resumes": undefined },
  "raft log-repair": { "four-different-logs": undefined, "check-fails": "refuse_append_mismatch" },
  "raft figure-8": { "c-majority": "wait_for_own_term", "node-4-loses": "refuse_vote" },
  "raft lease-and-clock": { "slow-clock": undefined, "x-becomes-2": "committed" },
  "sequence one-place": { "a-tie": "src/text/order.rs:goes_first", converged: undefined },
};

test("a named step shows its own code or none, and never what has run by chance", async () => {
  for (const [lesson, steps] of Object.entries(SHOWN)) {
    const director = await guided(lessonOf(...lesson.split(" ")));
    for (const [id, wanted] of Object.entries(steps)) {
      director.goTo(director.steps.findIndex((step) => step.id === id));
      const { code, ranked } = rustOfStep(director);
      assert.equal(code || ranked[0]?.name, wanted, `${lesson} ${id}`);
    }
  }
});

for (const system of SYSTEMS)
  test(`${system}: the function that a step names exists, and the line that it names has run`, async () => {
    for (const lesson of lessonsOf(system))
      for (const [k, { steps }] of [lesson.guide, ...lesson.rules].entries()) {
        if (!steps.some(({ rust }) => rust)) continue;
        const director = await guided(lesson, k - 1);
        for (const [index, { id, rust }] of steps.entries()) {
          if (!rust) continue;
          const [[path, name], place] = [rust.split(/:(.*)/), `${lesson.name} ${id}: ${rust}`];
          director.goTo(index);
          if (!name) assert.equal(rustOfStep(director).ranked[0]?.name, rust, place);
          else {
            assert.ok(rustPaths().includes(path), place);
            assert.ok(functionNamed(parseRust(readRust(path)), name), place);
          }
        }
      }
  });

test("a ready scenario counts a line's steps before they are played", async () => {
  const director = await guided(lessonOf("raft", "leader-crash"));
  director.goTo(0);
  const events = [...eventsByLine(director, "src/protocol/raft/commit.rs").values()];
  assert.ok(events.some((ids) => ids.at(-1) > director.player.length));
});

test("a violation leads to a step that has run the mutant's line", async () => {
  const scenario = JSON.parse(readFileSync("www/content/counterexamples/raft/mutant-old-term-commit.json"));
  const director = await directorOf(scenario);
  director.player.lookAhead(scenario.until_ms);
  const { event, line } = causeOfViolation(director.player);
  director.player.seekEvent(event);
  assert.ok(rustOfStep(director).lines.some((it) => it.kind === "mutant" && it.line === line));
});
