// Plays every chapter, and checks that a mistake in one is found.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { usersOf } from "../../../www/run/story/code.js";
import { Attack } from "../../../www/extras/course/article/attack.js";
import {
  figuresOf,
  requiredSteps,
  scenariosOf,
  stepsInSight,
} from "../../../www/extras/course/article/parts.js";
import { GuidedRun } from "../../../www/extras/course/article/guided-run.js";
import { SIZES, paintFigure } from "../../../www/extras/course/article/verify.js";
import { resolveAddress } from "../../../www/extras/course/chapters.js";
import { DataFile } from "../../../www/lib/data/file.js";
import { answersOf, recordAnswer, stepsDone } from "../../../www/extras/course/progress.js";
import { answersWithPuzzles } from "../../../www/extras/course/puzzle/solved.js";
import { earlierWords, isFinished, standingWords } from "../../../www/extras/course/standing.js";
import { readWorks } from "../../../www/exercises/common/work.js";
import { exportText } from "../../../www/lib/work/hand-in.js";
import { useStorage } from "../../released/samples.js";
import "../../work/handed-in.js";
import { POSITION_PROTOCOLS, ownHash } from "../../../www/run/links/route.js";
import { PROTOCOLS, hasOwnCluster } from "../../../www/run/catalog/titles.js";
import { assertThere, chapterFile, playChapter, sourceOf } from "../chapter-player.js";

const CAPTION_WORDS_MAX = 30;
/** How many steps each chapter of the earlier course had. */
const EARLIER_STEPS = {
  "one-server": 7,
  elections: 5,
  "two-leaders": 5,
  "stale-reads": 6,
  "no-leader": 6,
  locks: 5,
  "always-open": 5,
  "shared-text": 6,
  liars: 5,
};

const listed = chapterFile("index").value.map((name) => ({ name, chapter: chapterFile(name).value }));
const paxos = chapterFile("paxos").value;
const stepOf = (chapter, name) => chapter.steps.find((step) => step.name === name);

for (const { name, chapter } of listed) {
  test(`${name}: the runs bear out the chapter, and its pictures are legible`, async () => {
    assert.deepEqual(await playChapter(chapterFile(name)), []);
  });

  test(`${name}: the reader attacks, chooses and points, and is led on`, () => {
    for (const { href } of chapter.next) assertThere(href);
    // Stories have no runs. transactions.test.js tests their tasks.
    if (figuresOf(chapter).length === 0 && chapter.steps.some(({ story }) => story)) return;
    for (const kind of ["attack", "choice", "predict", "puzzle"])
      assert.ok(
        chapter.steps.some((step) => step[kind]),
        kind,
      );
    // A timeline has no parts to point at.
    for (const { predict } of chapter.steps.filter((step) => step.predict && !step.predict.clocks))
      assert.ok(
        predict.guesses.some(({ part, why }) => part && why),
        predict.question,
      );
    for (const { figure } of figuresOf(chapter))
      for (const { say } of [figure.stops, figure.after, figure.start].flat().filter(Boolean))
        assert.ok(say.split(" ").length <= CAPTION_WORDS_MAX, say);
    assert.ok(chapter.next.some(({ href }) => /^#\/(exercises|experiments)/.test(href)));
    for (const { puzzle } of chapter.steps.filter((step) => typeof step.puzzle === "string"))
      assert.ok(existsSync(`www/content/puzzles/${puzzle}.json`), puzzle);
  });
}

for (const { name, chapter } of listed)
  test(`${name}: a question draws a broadcast to all of its answers, or to none`, async () => {
    const source = await sourceOf(chapterFile(name));
    for (const { predict } of chapter.steps.filter((step) => step.predict)) {
      const run = new GuidedRun(source, predict, []);
      run.tour.goTo(run.tour.limit);
      const { simulation: sim } = run.player;
      const drawn = paintFigure(run, SIZES.wide).messages.map(({ id }) => sim.message(id));
      const missing = run.player
        .frame()
        .everyFlight()
        .map(({ id }) => sim.message(id))
        .filter(
          ({ id, to }) =>
            !drawn.some((it) => it.id === id) &&
            predict.guesses.some(({ part }) => part === `node ${to.node}`),
        )
        .filter(({ kind, sent_by }) => drawn.some((it) => it.kind === kind && it.sent_by === sent_by));
      assert.deepEqual(
        missing.map(({ text }) => text),
        [],
        predict.question,
      );
      run.close();
    }
  });

test("an article ends with its first open question, unless the reader has been further", () => {
  // "t" is a text, "?" an open question, "s" a skipped one, and "d" one that is done.
  const inSight = (kinds, reached) =>
    stepsInSight(
      [...kinds].map((kind) => ({ isOpen: kind !== "?", isDone: kind === "d" })),
      reached,
    );
  assert.deepEqual(
    ["t?t?t", "tdt?t", "tst?t", "t?tdt?t", "tdtdt"].map((kinds) => inSight(kinds)),
    [2, 4, 4, 6, 5],
  );
  assert.deepEqual(
    [1, 2, 4, Infinity].map((reached) => inSight("t?t?t", reached)),
    [2, 4, 5, 5],
  );
});

test("the course goes through all six systems", () => {
  const protocols = listed.flatMap(({ chapter }) => scenariosOf(chapter).map(({ protocol }) => protocol));
  for (const name of ["kv", "locks", "paxos", "pbft", "raft", "sequence"])
    assert.ok(protocols.includes(name), name);
});

test("the chapter that the documentation shows works", async () => {
  const [, example] = /(^ {4}\{[^]*?^ {4}\}$)/m.exec(readFileSync("docs/authoring/chapter.md", "utf8"));
  assert.deepEqual(await playChapter(new DataFile("example.json", example)), []);
});

test("a chapter may hold its pseudocode in the released field “rules”", async () => {
  const { text } = chapterFile("paxos");
  const released = text.replaceAll('"pseudocode":', '"rules":');
  const chapterIn = async (content) => (await sourceOf(new DataFile("a.json", content))).chapter;
  assert.notEqual(released, text);
  assert.deepEqual(await chapterIn(released), await chapterIn(text));
  await assert.rejects(
    chapterIn(released.replace('"rules": ["', '"rules": ["no-')),
    /\.rules\[0\]: There is no/,
  );
});

test("each mistake in a chapter is reported at its place", async () => {
  const at = (name) => `steps[${paxos.steps.indexOf(stepOf(paxos, name))}]`;
  const cases = [
    [(c) => (c.steps[1].name = "last-seat"), "steps[1].name: “last-seat” is used twice"],
    [(c) => (c.steps[0].watch.run = "none"), "steps[0].watch.run: There is no run “none”"],
    [(c) => (c.next[0].href = "javascript:alert(1)"), "next[0].href: Expected an address"],
    [(c) => (c.runs.overlap.script[0].from = 9), "runs.overlap.script[0].from: "],
    [(c) => (c.runs.rising.options.design = "best"), "runs.rising.options.design: "],
    [
      (c) => c.steps[0].text.push("Two ballots."),
      "steps[0].text[3]: “ballot” appears before the step “promises”",
    ],
    [
      (c) => (c.steps[0].watch.stops[1].when = { name: "refused" }),
      "steps[0].watch.stops[1].when: No such event",
    ],
    [
      (c) => (c.steps[0].watch.stops[1].mark = { wrong: ["node 9"] }),
      "steps[0].watch.stops[1].mark: There is no part",
    ],
    [(c) => c.steps[1].attack.way.pop(), "steps[1].attack.way: These moves do not reach the goal"],
    [(c) => (c.steps[1].attack.way[1].deliver.to = 3), "steps[1].attack.way[1]: The reader cannot"],
    [
      (c) => (c.runs.half.options.phase2_quorum = 3),
      "steps[2].choice.options[1].breaks: The run has not broken",
    ],
    [
      (c) => (c.runs.overlap.script[0].to = 1),
      `${at("overlap")}.predict.guesses[0]: The run's answer is “node 0”`,
    ],
    [
      (c) => (stepOf(c, "overlap").predict.guesses[2].part = "vote 2"),
      `${at("overlap")}.predict.guesses[2].part: There is no part`,
    ],
    [
      (c) => (stepOf(c, "every-run").search.without[1].needs = "Four ballots"),
      `${at("every-run")}.search.without[1].needs: There is no label of bounds`,
    ],
    [(c) => (c.pseudocode[1].lines[1].when = { name: "refused" }), "pseudocode[1].lines[1].when: No figure"],
    [(c) => (c.steps[0].watch.pseudocode = ["none"]), "steps[0].watch.pseudocode[0]: There is no block"],
    [(c) => (c.rules = c.pseudocode), "rules: This is another name for “pseudocode”"],
  ];
  for (const [spoil, words] of cases) {
    const chapter = structuredClone(paxos);
    spoil(chapter);
    await assert.rejects(
      playChapter(new DataFile("a.json", JSON.stringify(chapter, null, 1))),
      ({ message }) => {
        assert.match(message, /^a\.json, line \d+, column \d+, at /);
        return message.includes(`at ${words}`) || assert.fail(`${words}\n${message}`);
      },
    );
  }
});

test("a prediction holds its run at the question, also message by message", async () => {
  const run = new GuidedRun(await sourceOf(chapterFile("paxos")), stepOf(paxos, "overlap").predict, []);
  const [first, question] = run.tour.stops.map(({ place }) => place.position);
  const captions = [];
  for (; run.tour.hasNext; captions.push(run.caption().say)) run.step(1);
  assert.ok(captions.includes("“Accepted A” from node 1 to node 3 is lost."), captions.join("\n"));
  for (const onward of [() => run.step(1), () => run.tour.step(1), () => run.tour.goTo(9)]) onward();
  assert.equal(run.player.position, question);
  let back = 0;
  for (; run.tour.hasPrevious; back++) run.step(-1);
  assert.deepEqual([back, run.player.position], [captions.length, first]);
});

test("a line with “sends” is lit only for the nodes that have sent such a message", async () => {
  const source = await sourceOf(chapterFile("elections"));
  const run = new GuidedRun(source, stepOf(source.chapter, "who-wins").predict, []);
  const { position } = run.player;
  run.unlock();
  run.tour.step(1);
  const events = run.player.simulation.trace(position, run.player.position);
  const users = (sends) => usersOf({ when: { name: "RequestVote" }, sends }, events, run.player).sort();
  assert.deepEqual([users("granted"), users("refused")], [[1], [2, 3]]);
  assert.deepEqual(users({ body: { granted: false } }), [2, 3]);
});

test("a line with “rule” is lit for the nodes that have applied that rule", async () => {
  const source = await sourceOf(chapterFile("elections"));
  const run = new GuidedRun(source, stepOf(source.chapter, "who-wins").predict, []);
  const { position } = run.player;
  run.unlock();
  run.tour.step(1);
  const events = run.player.simulation.trace(position, run.player.position);
  const users = (rule) => usersOf({ when: { rule } }, events, run.player).sort();
  assert.deepEqual(["grant_vote", "refuse_vote", "refuse_vote_older_term"].map(users), [[1], [2, 3], []]);
});

test("a figure knows of a stale read from the stop at which it happens", async () => {
  const source = await sourceOf(chapterFile("stale-reads"));
  const run = new GuidedRun(source, stepOf(source.chapter, "new-leader").predict, []);
  run.unlock();
  const broken = [1, 2, 1].map((stop) => {
    run.tour.goTo(stop);
    return run.player.violationNow?.invariant;
  });
  assert.deepEqual(broken, [undefined, "linearizability", undefined]);
});

test("four nodes confirm no write after two crashes, and a write takes effect after its client gave up", async () => {
  const historyOf = async (name, step) => {
    const source = await sourceOf(chapterFile(name));
    const run = new GuidedRun(source, stepOf(source.chapter, step).watch, []);
    run.tour.goTo(run.tour.limit);
    const { player } = run;
    return { ...player.simulation.report(), events: player.simulation.trace(0, player.position) };
  };
  const four = await historyOf("one-server", "odd-size");
  assert.deepEqual(
    four.history.map(({ result }) => result === "ok"),
    [true, false],
  );
  const { history, events } = await historyOf("two-leaders", "timed-out");
  const [write, read] = history;
  const commit = events.find(({ name, fact }) => name === "committed" && fact.committed.index >= 2);
  const gaveUp = events.find(({ kind }) => kind === "give_up");
  assert.ok(write.error && gaveUp.at_ms < commit.at_ms);
  assert.equal(read.result, 2);
});

test("an attack is judged by its goal, not by the stored way, and each move can be undone", async () => {
  const attack = new Attack(await sourceOf(chapterFile("paxos")), stepOf(paxos, "two-winners").attack, []);
  const deliver = (from, to) => attack.move(attack.actionsOf({ deliver: { from, to, kind: "Accept" } }));
  deliver(4, 1);
  deliver(3, 1);
  assert.equal(attack.isWon, false);
  assert.match(attack.caption().say, /^Node 1 ignores A, and keeps B\./);
  attack.undo();
  assert.equal(attack.held.length, 5);
  deliver(3, 2);
  assert.equal(attack.isWon, true);
  attack.restart();
  assert.deepEqual([attack.isWon, attack.held.length], [false, 6]);
});

test("an attack in turns plays one turn after each move", async () => {
  const script = [{ at_ms: 50, do: "timeout", node: 0, timer: "election" }];
  const data = {
    ...{ run: "raft", task: "Replace the leader.", start: { when: 200, say: "Node 0 leads." }, won: "Done." },
    ...{ menu: ["crash"], turn_ms: 100, goal: { happens: [{ name: "elected" }], for_ms: 150 } },
    way: [{ node: "leader", press: "Crash" }],
  };
  const chapter = {
    synod_chapter: 1,
    title: "T",
    about: "A",
    runs: { raft: { protocol: "raft", script, until_ms: 250 } },
  };
  const file = new DataFile(
    "a.json",
    JSON.stringify({ ...chapter, steps: [{ name: "a", text: [], attack: data }] }),
  );
  const attack = new Attack(await sourceOf(file), data, []);
  attack.move(attack.actionsOf(data.way[0]));
  attack.finishTurn();
  assert.deepEqual([attack.player.now, attack.isWon], [300, false]);
  assert.match(attack.caption().say, /^You crashed node 0\. The leader, node 0, has crashed\.$/);
  for (let turn = 0; turn < 20 && !attack.isWon; turn++) {
    attack.move([]);
    attack.finishTurn();
  }
  const elected = attack.player.simulation
    .trace(0, attack.player.position)
    .findLast(({ name }) => name === "elected");
  assert.ok(attack.isWon && elected.node !== 0 && attack.player.now >= elected.at_ms + 150);
  while (attack.hasPrevious) attack.step(-1);
  assert.deepEqual([attack.player.now, attack.player.scenario.script.length], [200, 1]);
});

test("each step of the earlier course leads to a step of today's", () => {
  for (const [name, count] of Object.entries(EARLIER_STEPS)) {
    assert.ok(resolveAddress(listed, name, null), name);
    for (let number = 1; number <= count; number++) {
      const { chapter, step } = resolveAddress(listed, name, String(number));
      assert.ok(stepOf(chapter, step), `${name} ${number}`);
    }
  }
  assert.equal(resolveAddress(listed, "no-leader", "5").step, "duel");
  assert.equal(resolveAddress(listed, "constructor", "1"), undefined);
});

test("only predictions and puzzles finish a chapter, and the export has them beside the exercises", async () => {
  const released = JSON.parse(readFileSync("tests/data/released/27b35a5c/exercises.json", "utf8"));
  const stored = { "synod-course": '{"no-leader":[0,1]}', "synod.exercises": JSON.stringify(released.works) };
  useStorage(stored);
  const [first, ...others] = requiredSteps(paxos);
  for (const step of paxos.steps) recordAnswer("paxos", step.name, step !== first);
  assert.equal(isFinished(paxos, answersOf("paxos")), false);
  assert.match(standingWords(paxos, answersOf("paxos")), /^3 of 4 predictions/);
  recordAnswer("paxos", first.name, true);
  recordAnswer("paxos", others[0].name, false);
  assert.equal(standingWords(paxos, answersOf("paxos")), "✓ done");
  assert.equal(earlierWords(paxos, stepsDone), "In the earlier course: 2 of 6 steps");
  const { chapters, earlier } = JSON.parse(await exportText());
  assert.deepEqual(
    [chapters.paxos[first.name], earlier],
    [{ done: true, misses: 1 }, { "no-leader": [0, 1] }],
  );
  const exercises = Object.keys(released.works);
  assert.deepEqual(readWorks(await exportText(), exercises), readWorks(JSON.stringify(released), exercises));
});

test("a chapter leads to the cluster of its protocol, and a cluster or a quiz to an exercise", () => {
  const read = (name) => JSON.parse(readFileSync(`www/content/course/chapters/${name}.json`, "utf8"));
  const protocols = Object.keys(PROTOCOLS).filter(hasOwnCluster);
  const leadsTo = (name, protocol) => read(name).next.some(({ href }) => href === ownHash(protocol));
  const without = read("index").filter((name) => !protocols.some((protocol) => leadsTo(name, protocol)));
  assert.deepEqual(without, ["transactions"]);
  for (const protocol of protocols) assertThere(`#/exercises?lesson=${PROTOCOLS[protocol].exercise}`);
  for (const protocol of POSITION_PROTOCOLS)
    assert.ok(leadsTo(PROTOCOLS[protocol].chapter, protocol), protocol);
});

test("a puzzle that was solved from the list counts for its chapter", () => {
  const chapter = chapterFile("one-server").value;
  const words = (solved) => {
    const all = { Puzzles: { [solved]: { done: true } } };
    return standingWords(chapter, answersWithPuzzles("one-server", chapter, all));
  };
  assert.equal(words("done-twice"), "0 of 3 predictions, 1 of 1 puzzle");
  assert.equal(words("typo"), "3 predictions, 1 puzzle");
});

test("the predictions on logical time leave a finished chapter finished", () => {
  const { chapter } = listed.find(({ name }) => name === "always-open");
  const before = ["fast-clock", "compare", "stand-in", "last-copy"];
  assert.ok(isFinished(chapter, Object.fromEntries(before.map((name) => [name, { done: true, misses: 0 }]))));
});
