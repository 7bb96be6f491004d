// The laws of the playground, in each of the six systems. They run its session in Node (laws/tab.js).
// With SYNOD_LONG, each system is played 100 times at random. SYNOD_SEED=3,17 plays those, and SYNOD_RUNS=N so many.
import { Tab } from "./laws/tab.js";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { SYSTEMS } from "../../www/run/catalog/titles.js";
import { routeHash } from "../../www/run/links/route.js";
import { packRun } from "../../www/run/links/share.js";
import { lessonsOf } from "../common/lessons.js";
import { started } from "../common/modules.js";
import { seeded } from "../common/truth.js";
import { assertSame, momentIn, seenIn, wordsIn } from "./laws/seen.js";
import { RandomUser } from "./laws/user.js";
import { checkVerbs } from "./laws/verbs.js";
import "./laws/promises.js";
import "./laws/forms.js";
import "./laws/start.js";

const { SYNOD_SEED, SYNOD_RUNS, SYNOD_LONG } = process.env;
const RUNS = SYNOD_RUNS ?? (SYNOD_LONG && 100);
const SEEDS = SYNOD_SEED?.split(",").map(Number) ?? (RUNS && Array.from({ length: RUNS }, (_, k) => k + 1));
/**
 * The seeds of the default suite. Together they have each kind of start (see `begin`), and 79 ends on a random fault.
 * In 45, a request that had to wait begins a branch.
 */
const SAMPLE = { raft: [1, 45, 79], paxos: [1, 2], pbft: [1], locks: [1], kv: [3], sequence: [1] };
const MOVES = 4;

/** A short counterexample of each system. That of Raft has a stale read, which no event reports. */
const BROKEN = {
  raft: "read-before-commit",
  paxos: "half-quorum",
  pbft: "small-commit-quorum",
  locks: "no-fencing-check",
  kv: "drop-concurrent",
  sequence: "applied-twice",
};

/** An odd seed plays in one's own cluster, and every other time with traffic and faults. An even one begins in a ready scenario. */
async function begin(protocol, seed) {
  const random = seeded(seed);
  const below = (count) => Math.floor(random() * count);
  const { oracle } = await import(`../${protocol}/oracle.js`);
  if (seed % 2 === 1) {
    const user = new RandomUser(await Tab.open(`#/${protocol}?cluster=own`), random, oracle);
    if (seed % 4 === 3)
      for (const name of ["traffic", "faults"])
        user.change(`switch on ${name}`, () => user.tab.session.setSwitch(name, true));
    return user;
  }
  const lessons = lessonsOf(protocol);
  const { name, guide } = lessons[below(lessons.length)];
  const address = `#/${protocol}?lesson=${name}&step=${1 + below(guide.steps.length)}`;
  const user = new RandomUser(await Tab.open(address), random, oracle);
  user.log.push(address);
  user.tab.session.setTrying(true);
  user.tab.draw();
  return user;
}

for (const protocol of SYSTEMS) {
  test(`${protocol}: undo, redo, branches, links and reloads keep the run in random play`, async () => {
    const failures = [];
    for (const seed of SEEDS || SAMPLE[protocol]) {
      const user = await begin(protocol, seed);
      await user.play(MOVES).catch((error) => {
        const cause = error instanceof assert.AssertionError ? error.message : error.stack;
        failures.push([`SYNOD_SEED=${seed}`, ...user.log, cause].join("\n"));
      });
      user.tab.close();
    }
    assert.ok(failures.length === 0, `${failures.length} seeds fail\n\n${failures.slice(0, 5).join("\n\n")}`);
  });

  test(`${protocol}: each verb changes what it names`, async () => {
    const tab = await Tab.open(`#/${protocol}?cluster=own`);
    checkVerbs(tab, 1);
    tab.close();
  });

  test(`${protocol}: playback stops at a violation, which is then the explained step`, async () => {
    const scenario = JSON.parse(
      readFileSync(`www/content/counterexamples/${protocol}/mutant-${BROKEN[protocol]}.json`),
    );
    const { violations, history, blamed } = (await started(protocol)).run(scenario);
    const violation = violations[0] ?? { at_ms: history[blamed].return_ms };
    // More trouble follows, whose steps compete with the violation.
    const at_ms = Math.ceil(violation.at_ms) + 1;
    const later = Array.from({ length: scenario.nodes }, (_, node) => ({
      at_ms: at_ms + node,
      do: "isolate",
      node,
    }));
    scenario.script = [...(scenario.script ?? []).filter((entry) => entry.at_ms < at_ms), ...later];
    scenario.until_ms = at_ms + 2000;
    const run = await packRun({ scenario, position: 0, now_ms: 0 });
    const tab = await Tab.open(routeHash(protocol, { run }));
    const { player, director } = tab;
    const assertBroken = (when) => {
      assert.equal(director.free.log.explained?.broken, true, `The violation is explained ${when}`);
      assert.ok(player.violationNow, `The verdict has the violation ${when}`);
    };
    player.seek(violation.at_ms - 1);
    tab.press("Space");
    tab.watch(1000);
    tab.draw();
    assertSame(
      [player.playing, player.now, tab.story.broken],
      [false, violation.at_ms, true],
      "Play stops there",
    );
    assertBroken("at its step");
    const there = seenIn(tab);
    tab.press("ArrowUp");
    assert.ok(!tab.story.broken && !director.free.log.explained?.broken, "Nothing is broken before it");
    assert.ok(!player.violationNow && player.violations.length > 0, "The violation lies ahead");
    tab.press("ArrowDown");
    assertSame(seenIn(tab), there, "Next stops there");
    tab.press("Home");
    tab.session.selectEvent(player.violations[0].event);
    assertSame(momentIn(tab).now, violation.at_ms, "Its event leads there");
    for (let k = 0; k < later.length + 3; k++) {
      tab.press("ArrowDown");
      assertBroken(`${k + 1} steps later`);
    }
    // A cluster whose nodes have all crashed breaks no property.
    tab.press("Home");
    tab.session.perform(
      player
        .frame()
        .everyNode()
        .flatMap(({ id, status }) => (status === "up" ? { do: "crash", node: id } : [])),
    );
    tab.session.keepScript(false);
    player.seek(violation.at_ms + 1);
    tab.draw();
    assert.deepEqual(player.violations, [], "The violation belongs to the old branch");
    tab.close();
  });

  test(`${protocol}: the address follows the steps of a ready scenario, and a change can be left`, async () => {
    let tab = await Tab.open(`#/${protocol}`);
    const { steps } = tab.director;
    for (const [key, index] of [
      ["ArrowDown", 1],
      ["ArrowDown", 2],
      ["ArrowUp", 1],
    ]) {
      tab.press(key);
      assertSame(
        [tab.player.place, tab.story.headline],
        [steps[index].place, steps[index].headline],
        `${key} goes to step ${index + 1}`,
      );
    }
    const seen = [momentIn(tab), wordsIn(tab), tab.session.picture];
    tab = await tab.reload();
    assertSame([momentIn(tab), wordsIn(tab), tab.session.picture], seen, "A reload gives the same step");
    tab.session.act({ do: "isolate", node: 1 });
    tab.press("ArrowDown");
    tab.session.goToStep(tab.director.lastStep);
    tab.draw();
    assertSame(
      [momentIn(tab), wordsIn(tab), tab.session.picture],
      seen,
      "The steps go on where they were left",
    );
    assert.ok(
      tab.player.branches.some(({ touched }) => touched),
      "The changed run stays as a branch",
    );
    tab.close();
  });
}
