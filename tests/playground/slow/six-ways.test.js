// Each claim of "Six ways to agree" is true of its run. UPDATE=1 writes results.json again.
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { format, resolveConfig } from "prettier";
import { guideCell } from "../../../www/common/systems/cell-guide.js";
import { RESULTS, TABLE, scenarioOfCell, situationNamed } from "../../../www/common/systems/situations.js";
import { PROTOCOLS, SYSTEMS } from "../../../www/run/catalog/titles.js";
import { parseRoute } from "../../../www/run/links/route.js";
import { encloses } from "../../../www/run/picture/geometry.js";
import { FreeRun } from "../../common/free-play.js";
import { SIZES, directorOf, faultsOf, painted, sessionOf } from "../../common/lessons.js";
import { allAre, isServed, messagesFor, outcomeOf, played, pointOf, timeOf } from "../six-ways.js";

const CELLS = TABLE.situations
  .flatMap((situation) =>
    SYSTEMS.map((system) => ({ situation, name: situation.name, system, ...situation.cells[system] })),
  )
  .filter(({ until_ms }) => until_ms);

const isReadByLeader = ({ facts }) => {
  const [{ node, fields }] = facts("reads_served");
  return node === 0 && fields.right === "round";
};
const isUndelayed = async ({ first, scenario }) =>
  timeOf(first) === timeOf((await played("write", scenario.protocol)).first);
const arrivesLate = ({ facts, second }) =>
  facts("took").find(({ node }) => node === 4).at_ms > second.return_ms;
const differedBefore = ({ copiesBeforeRepair }) => new Set(copiesBeforeRepair().map(String)).size === 2;
const nodesThat = ({ facts, second }, kind) =>
  facts(kind)
    .filter(({ at_ms }) => at_ms < second.return_ms)
    .map(({ node }) => node);

/** What each reason says about its run. A cell with new words needs a new entry. */
const REASONS = {
  "one round trip to a majority": ({ facts, first }) => facts("committed")[0].at_ms === first.call_ms + 30,
  "two round trips; one in Multi-Paxos": ({ facts }) =>
    facts("chosen")[0].at_ms === facts("prepared")[0].at_ms + 40,
  "three phases, two of them all to all": ({ report: { counts } }) =>
    counts.kinds.PrePrepare === 6 && counts.kinds.Prepare === 6 * 6 && counts.kinds.Commit === 7 * 6,
  "the grant is an entry of Raft’s log": ({ facts }) =>
    facts("granted")[0].at_ms === facts("committed")[0].at_ms,
  "waits for no other node": ({ facts, first }) => facts("took")[0].at_ms > first.return_ms - 10,
  "the leader checks with a majority, then answers": isReadByLeader,
  "it proposes B, and is told A": ({ second }) => second.op.propose === "B" && second.result === "A",
  "the read is ordered like a write": ({ facts }) => facts("ordered").length === 2,
  "the leader checks, then names the holder": isReadByLeader,
  "the write arrives after the read": arrivesLate,
  "the letter arrives after the read": arrivesLate,
  "the leader decides: 1, then 2": ({ copies }) => allAre(copies, 2),
  "the primary decides: 1, then 2": ({ copies }) => allAre(copies, 2),
  "the higher ballot; it finds no accepted value": async ({ first, second }) => {
    // A little later, one acceptor has voted for A. That is no majority, yet the higher ballot must carry A.
    const late = await played("race", "paxos", (scenario) => {
      scenario.script.at(-1).at_ms += 11;
      scenario.until_ms = 400;
    });
    return allAre([first.result, second.result], "B") && late.second.result === "A";
  },
  "the other is refused": ({ first, second }) => first.result.granted && second.result.refused,
  "every node keeps both values": ({ copies }) => allAre(copies, [1, 2]),
  "texts differ briefly, then all show “AB”": ({ copies }) => allAre(copies, "AB"),
  "timeouts, and a new leader": ({ facts }) => facts("elected").length === 1,
  "timeouts, and a new primary": ({ facts }) => facts("ordered")[0].node === 1,
  "no leader to replace": isUndelayed,
  "no leader; Multi-Paxos would wait": isUndelayed,
  "the majority elects a leader, and goes on": (run) =>
    [1, 2, 3].includes(nodesThat(run, "elected")[0]) && run.facts("truncated").length > 0,
  "the majority chooses B": ({ first, second }) => allAre([first.result, second.result], "B"),
  "five of seven replace the primary, and go on": (run) => nodesThat(run, "view_entered").length === 5,
  "only the majority grants the lock": ({ first, second }) => first.result.refused && second.result.granted,
  "copies differ, then conflict": (run) => differedBefore(run) && allAre(run.copies, [1, 2]),
  "texts differ, then merge": (run) => differedBefore(run) && allAre(run.copies, "AB"),
  "until the nodes are back": ({ first, isServedBeforeRepair }) =>
    isServed(first) && !isServedBeforeRepair(first),
  "with two copies for now": ({ copies, copiesBeforeRepair }) =>
    copiesBeforeRepair().filter(Boolean).length === 2 && allAre(copies, copies[0]),
  "a follower forges replies, and a confirmed write is lost": ({ report }) =>
    report.violations.some(({ invariant }) => invariant === "acknowledged is never lost"),
  "an acceptor forges votes, and clients are told A and B": ({ first, second }) =>
    first.result === "A" && second.result === "B",
  "the primary forges votes, but not their signatures": ({ report, second }) =>
    /signature/.test(Object.keys(report.counts.ignored).join()) && isServed(second),
  "a follower forges replies, and two clients get the lock": ({ first, second }) =>
    first.result.granted && second.result.granted,
};

test("the table's outcomes, times and counts are those of its runs", async () => {
  const results = { cells: {}, messages: {} };
  for (const { name, system } of CELLS) {
    const run = await played(name, system);
    (results.cells[name] ??= {})[system] = { ...outcomeOf(name, run), point: await pointOf(name, run) };
  }
  for (const system of SYSTEMS) results.messages[system] = await messagesFor(system);
  if (!process.env.UPDATE) return assert.deepEqual(RESULTS, results);
  const filepath = "www/content/six-ways/results.json";
  writeFileSync(
    filepath,
    await format(JSON.stringify(results), { ...(await resolveConfig(filepath)), filepath }),
  );
});

for (const { name, system, reason } of CELLS)
  test(`${name}, ${system}: ${reason}`, async () => {
    const run = await played(name, system);
    assert.ok(await REASONS[reason](run));
    assert.deepEqual(run.report.notes, [], "no entry of the script is skipped");
    if (name !== "liar") assert.ok(run.report.history.every(isServed), "the run lasts until each response");
    if (name === "split") assert.ok(allAre(run.copies, run.copies[0]), "it lasts until the nodes agree");
    if (name === "read") assert.ok(run.first.return_ms < run.second.call_ms, "the read follows the write");
  });

const outcomeWith = async (name, system, change) =>
  outcomeOf(name, await played(name, system, change)).outcome;
const options = (more) => (scenario) =>
  Object.assign(scenario, { options: { ...scenario.options, ...more }, until_ms: 1000 });

test("Multi-Paxos is as fast as Raft, and also waits for a new leader", async () => {
  const asRaft = (name) => (scenario) => {
    scenario.script = scenarioOfCell(situationNamed(name), "raft").script.map(({ timer, ...entry }) => entry);
    options({ mode: "multi" })(scenario);
  };
  assert.equal(await outcomeWith("write", "paxos", asRaft("write")), await outcomeWith("write", "raft"));
  assert.equal(await messagesFor("paxos", asRaft("write")), RESULTS.messages.raft);
  assert.ok(timeOf((await played("crash", "paxos", asRaft("crash"))).first) > 150);
});

test("larger quorums change the store's column as the note says", async () => {
  const said = {
    write: "40 ms",
    read: "Sees it",
    race: "Conflict",
    split: "Minority waits",
    outage: "Waits",
  };
  for (const [name, outcome] of Object.entries(said))
    assert.equal(await outcomeWith(name, "kv", options({ r: 3, w: 3 })), outcome);
});

test("with Dynamo's usual quorums both sides confirm, and only strict ones overlap", async () => {
  const usual = { n: 3, r: 2, w: 2 };
  assert.equal(await outcomeWith("split", "kv", options(usual)), "Both go on");
  assert.notEqual(await outcomeWith("split", "kv", options({ ...usual, sloppy: false })), "Both go on");
  const { first, second } = await played("split", "kv", (scenario) => {
    options(usual)(scenario);
    scenario.script.pop();
    Object.assign(scenario.script.at(-1), { at_ms: 200, op: { get: "x" } });
  });
  assert.ok(first.return_ms < second.call_ms);
  assert.deepEqual(second.result.found.values, []);
});

test("a follower of Raft that answers from its own copy is stale too", async () => {
  assert.equal(await outcomeWith("read", "raft", options({ reads: "local" })), "Stale");
});

test("a split of 4 to 3 stops both sides of PBFT", async () => {
  const even = ({ script }) => (script.find((entry) => entry.do === "partition").groups = [[0, 5, 6]]);
  const run = await played("split", "pbft", even);
  assert.deepEqual([run.first, run.second].map(run.isServedBeforeRepair), [false, false]);
});

test("it is authentication that saves PBFT from the forger", async () => {
  assert.equal(await outcomeWith("liar", "pbft", options({ mutant: "no_authentication" })), "Breaks");
});

test("playback of each run ends within 35 s, and of most within 20 s", async () => {
  const seconds = [];
  for (const { situation, system } of CELLS) {
    const scenario = scenarioOfCell(situation, system);
    const run = new FreeRun(await directorOf(scenario));
    run.player.seek(scenario.open_ms);
    // These are the times of simulated frames.
    const frames = [...run.frames(1000)];
    seconds.push(Math.round((frames.at(-1) - frames[0]) / 1000));
  }
  assert.ok(
    Math.max(...seconds) <= 35 && seconds.filter((s) => s <= 20).length > 0.75 * CELLS.length,
    String(seconds),
  );
});

test("the groups have the systems in their order, and each system has a home of five sentences", () => {
  assert.deepEqual(
    TABLE.groups.flatMap(({ systems }) => systems),
    SYSTEMS,
  );
  for (const system of SYSTEMS)
    for (const field of ["purpose", "idea", "guarantee", "cost", "users"])
      assert.match(PROTOCOLS[system].home[field], /^[A-Z][^.]+\.$/);
});

test("the links of rows, cells and homes name things that exist", () => {
  const links = [...TABLE.situations.map(({ deeper }) => deeper), ...CELLS.flatMap(({ also }) => also ?? [])];
  const chapterFile = (name) => `content/course/chapters/${name}.json`;
  const files = links.map(({ href }) => {
    const { page, lesson, question, query } = parseRoute(href);
    if (question) return `extras/experiments/questions/${question}.js`;
    return lesson
      ? `content/scenarios/${page}/${lesson}.json`
      : chapterFile(new URLSearchParams(query).get("chapter"));
  });
  for (const { home, chapter, exercise } of SYSTEMS.map((system) => PROTOCOLS[system]))
    files.push(chapterFile(home.firstChapter ?? chapter), `content/exercises/${exercise}`);
  assert.deepEqual(
    files.filter((file) => !existsSync(`www/${file}`)),
    [],
  );
  const puzzle = (name) => JSON.parse(readFileSync(`www/content/puzzles/${name}.json`, "utf8"));
  const withPuzzles = puzzle("index").map((name) => puzzle(name).run.protocol);
  assert.deepEqual(
    SYSTEMS.filter((system) => !withPuzzles.includes(system)),
    [],
  );
});

test("no step presents a forged vote as real, or promises that its result is safe", async () => {
  for (const system of ["raft", "paxos", "locks"]) {
    const run = new FreeRun(await directorOf(scenarioOfCell(situationNamed("liar"), system)));
    const stops = run.stops().filter(({ place }) => place.now >= 150 && place.now <= 160);
    const words = stops.map(({ headline, why }) => `${headline}. ${why}`).join("\n");
    assert.match(words, /because of a forged message\. Node 4 has sent it in the name of node \d/, system);
    assert.doesNotMatch(
      words,
      /Nodes 1 and 2 have confirmed|Nodes 0, 1 and 2 have promised|every later leader/,
    );
  }
});

/** A cell's run, as the page opens it. */
async function opened(situation, system) {
  const scenario = scenarioOfCell(situation, system);
  const run = new FreeRun(await directorOf(scenario));
  run.player.seek(scenario.open_ms);
  guideCell(sessionOf(run.director), situation, system);
  return run;
}

/** What the clients' cards say, without their names. */
function cardsIn(drawing) {
  const boxes = [0, 1].flatMap((id) => drawing.parts.get(`client ${id}`) ?? []);
  return boxes.map((card) =>
    drawing.texts
      .filter(({ text, box }) => encloses(card, box) && !text.startsWith("Client"))
      .map(({ text }) => text.replace(/\s/g, " "))
      .join(": "),
  );
}

/** What the cards must say at the point, for each outcome that is no time. */
const CARDS = {
  "Sees it": [/after/, /: (1|told A|held by client 0)\W.*ms/],
  Stale: [/: ok, after/, /: (nothing|an empty text)\W.*ms/],
  "One order": [/: ok, after/, /: ok, after/],
  "One wins": [/: (told B|token 1), after/, /: (told B|busy).*ms/],
  Conflict: [/: ok, after/, /: ok, after/],
  Merged: [/: ok, after/, /: ok, after/],
  "Minority waits": [/: waiting/, /after/],
  "Both go on": [/: ok, after/, /: ok, after/],
  Waits: [/: waiting/],
  "Goes on": [/: ok, after/],
  "Stays safe": [/: waiting/, /: ok, after/],
  Breaks: [/: (ok|told A|token 1), after/, /: (ok|told B|token 1), after/],
};

for (const { situation, name, system } of CELLS)
  test(`${name}, ${system}: the run stops where its outcome is seen, and then goes on`, async () => {
    const { outcome, point } = RESULTS.cells[name][system];
    const run = await opened(situation, system);
    const { player, director, view } = run;
    const play = () => Array.from(run.frames(5000));
    play();
    assert.deepEqual(
      [player.playing, player.now, run.story().headline],
      [false, point.at_ms, point.headline],
    );

    const [laptop, phone] = [SIZES.laptop, SIZES.phone].map((size) =>
      painted(director, size, view.play.picture),
    );
    const expected = CARDS[outcome] ?? [new RegExp(`after ${outcome}$`)];
    expected.forEach((words, client) => assert.match(cardsIn(laptop)[client], words));
    assert.equal(cardsIn(phone).filter((words) => /ms$|waiting/.test(words)).length, expected.length);
    assert.deepEqual([laptop, phone].flatMap(faultsOf), []);
    assert.equal(
      laptop.texts.some(({ text }) => /^90\sms away$/.test(text)),
      name === "read",
    );

    play();
    assert.ok(player.isOver, "Play goes on to the end");
    const pausesThere = (move) =>
      Array.from({ length: 80 }, move).some(({ headline }) => headline === point.headline);
    assert.ok(
      pausesThere(() => run.back()),
      "Back",
    );
    assert.ok(
      pausesThere(() => run.next()),
      "Next",
    );
    assert.ok(player.isOver, "Next goes on to the end");
  });

test("the situation stands below the headline on the way to the point", async () => {
  const situation = situationNamed("read");
  const run = await opened(situation, "raft");
  run.player.seek(125);
  assert.equal(run.story().watch, situation.story);
});
