// What each command of a session changes, as stored texts in the folder `commands`. The laws compare a session only with
// itself, so they miss what is wrong on both sides. After a change that you meant, run this file with UPDATE=1, and read the diff.
import { Tab } from "./laws/tab.js";
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { scenarioOfCell, situationNamed } from "../../www/common/systems/situations.js";
import { PlaygroundSession } from "../../www/run/session/playground.js";
import { Session } from "../../www/run/session/session.js";
import { lessonsOf } from "../common/lessons.js";
import { faultsIn } from "./laws/verbs.js";

const write = (value) => ({ do: "request", client: 0, op: { put: ["x", value] } });
const lastOf = ({ player }, wanted) =>
  player.simulation.trace(0, player.position).findLast(({ kind }) => kind === wanted);
const ONE = "one-proposer";
const lesson = lessonsOf("paxos").find(({ name }) => name === ONE);
const SPLIT = situationNamed("split");
const SMALL = {
  ...{ protocol: "paxos", title: "Small", nodes: 5, options: { mode: "single" }, until_ms: 100 },
  script: [
    { at_ms: 5, do: "request", node: 0, op: { propose: "A" } },
    { at_ms: 50, do: "crash", node: 4 },
  ],
};

/** Each script is an address, and then commands with their arguments. A function gives its argument when that is needed. */
const SCRIPTS = {
  time: [
    "#/raft?cluster=own",
    ["act", write(7)],
    ["next"],
    ["step", 1],
    ["step", -1],
    ["stepEvent", 1],
    ["stepEvent", -1],
    ["play"],
    ["suspend"],
    ["resume"],
    ["seek", 150],
    ["togglePlay"],
    ["togglePlay"],
    ["pause"],
    ["suspend"],
    ["resume"],
    ["play"],
    ["pauseAt", 120],
  ],
  actions: [
    "#/raft?cluster=own",
    ["act", write(7)],
    ["perform", { follow: { client: 0 } }],
    ["act", { do: "crash", node: 9 }],
    ["perform", { refuse: "Not now." }],
    ["perform", { card: "new" }],
    ["perform", [write(8), { do: "isolate", node: 2 }]],
    ["perform", { amend: [write(9)] }],
    ["perform", { history: "undo" }],
    ["redo"],
    ["perform", { nodes: 5 }],
    ["replay", { nodes: 3 }],
    ["replay", { nodes: 0 }],
    ["changeOptions", ({ player }) => ({ ...player.scenario, seed: 7 })],
    ["seek", 200],
    ["setCursor", 60],
    ["seek", 150],
    ["act", { do: "pause", node: 1 }],
    ["undo"],
    ["setSwitch", "traffic", true],
    ["setSwitch", "traffic", false],
    ["changeSetup", { nodes: 5 }],
    ["startAgain"],
    ["renameBranch", ({ player }) => player.branch, "Fresh"],
    ["deleteBranch", ({ player }) => player.branches[1].id],
    ["showBranch", ({ player }) => player.branches[0].id],
    ["openOwn", { start: { cluster: { protocol: "raft", nodes: 4 }, picture: "logs" }, isPaused: true }],
    ["openNew", { protocol: "raft", nodes: 2 }],
    ["openOwn"],
  ],
  selection: [
    "#/raft?cluster=own",
    ["selectNode", 2],
    ["act", { do: "pause", node: 1 }],
    ["pin", 2],
    ["selectNode", 2],
    ["act", write(7)],
    ["next"],
    ["act", { do: "crash", node: 2 }],
    ["next"],
    ["pin", 2],
    ["selectMessage", (session) => lastOf(session, "deliver").message],
    ["selectEvent", (session) => lastOf(session, "deliver").id],
    ["clearSelection"],
    ["setCursor", 3],
    ["undo"],
    ["showPicture", "logs"],
    ["resetPicture"],
    ["showPicture", "time"],
    ["resetPicture"],
    ["showPicture", "logs"],
    ["toggleTimeline"],
    ["toggleTimeline"],
    ["enter"],
  ],
  lessons: [
    `#/paxos?lesson=${ONE}`,
    ["next"],
    ["goToStep", 3],
    ["step", -1],
    ["goToPlace", { at: "25" }],
    ["goToPlace", { step: "none" }],
    ["setTrying", true],
    ["act", { do: "crash", node: 1 }],
    ["goToStep", 1],
    ["showPicture", "time"],
    ["goToPlace", { step: "recap" }],
    ["openSequel"],
    ["openPrequel"],
    ["openLesson", ({ lessons }) => lessons.find(({ name }) => name === ONE), lesson.rules.length - 1],
    ["goToPlace", { step: "recap" }],
    ["openSequel"],
  ],
  // What comparisons, chapters, lectures and exercises do.
  pages: [
    `#/paxos?lesson=${ONE}`,
    ["showStep", 2],
    ["returnTo", ({ director }) => ({ ...director.spot, reached: 1 })],
    ["setLesson", null],
    ["seekEvent", 12],
    ["seek", { position: 10, now: 10 }],
    ["advanceTo", 30],
    ["goToFoundStep", ({ director }) => director.findStops()[0]],
    ["setSteps", [{ place: { position: 10, now: 10 }, name: "Mine", headline: "A step of the page" }]],
    ["goToStep", 0],
    ["setLesson", null],
    ["setSpeed", 1],
    ["endAt", 25],
    ["play", 1000],
    ["playAlong", { playing: false }],
    ["apply", { do: "crash", node: 1 }],
    ["restore", ({ player }) => player.snapshot()],
    ["open", SMALL],
    ["keepDraft", { title: "Mine" }],
    ["markChanged", true],
    ["returnToRun", ({ bookmark }) => ({ ...bookmark, spot: { ...bookmark.spot, position: 0, now: 20 } })],
    ["adoptBranches", ({ player }) => [{ ...player.branch, name: "Adopted" }]],
  ],
  files: [
    "#/paxos",
    ["open", { ...SMALL, nodes: 0 }],
    ["openSituation", scenarioOfCell(SPLIT, "paxos"), SPLIT, null],
    ["pause"],
    ["open", scenarioOfCell(SPLIT, "paxos")],
    ["setSituation", SPLIT],
    ["open", SMALL],
    ["perform", { card: 0 }],
    ["act", { do: "pause", node: 2 }],
    ["keepScript", true],
    ["changeOptions", ({ player }) => ({ ...player.scenario, nodes: 3 })],
    ["open", { ...SMALL, clients: { count: 2 } }],
    ["runClients", false],
    ["runClients", true],
    ["load", SMALL, { at_ms: 60 }],
    ["openShared", { scenario: SMALL, position: 0, now_ms: 0 }],
    ["openShared", { scenario: { ...SMALL, nodes: 0 }, position: 0, now_ms: 0 }],
    ["restoreChanges", { snapshot: { touched: true } }],
  ],
};

/** The methods that change none of the facts below, that make a frame, or that only a subclass calls. */
const OTHERS = [
  ..."constructor link fetchLessons close listen limitPicture pauseAtViolations runsToCompare".split(" "),
  ..."tick playOn playTo checkHistory updateCaption begin attempt report comingSnapshot keepAddress".split(
    " ",
  ),
];

/** What a page would show, by its name. */
function factsOf(tab) {
  const { session, player, director, story } = tab;
  const { node, marked, pinned, message, event, cursor } = session.selection;
  const { script = [], title, nodes, seed } = player.scenario;
  const can = {
    ...{ act: session.canAct, undo: player.canUndo, redo: player.canRedo },
    ...{ back: session.guide.hasPrevious || session.hasPrequel, next: session.guide.hasNext },
  };
  return {
    run: `${title ?? "No title"}, ${nodes} nodes, seed ${seed}`,
    time: `${player.now.toFixed(1)} ms, event ${player.position}`,
    plays: player.playing,
    ...(player.speed === 1 && { "in real time until": player.until }),
    script: script.filter(({ at_ms }) => at_ms < player.now + 100).map((entry) => entry.do),
    faults: faultsIn(tab),
    branches: player.branches.map(({ id, name }) => (id === player.current ? `[${name}]` : name)),
    headline: story.headline,
    steps: director.listedStops.map(({ name }) => name),
    selected: Object.entries({ node, marked, message, event, cursor }).flatMap(([name, id]) =>
      id < 0 ? [] : `${name} ${id}`,
    ),
    pinned,
    picture: session.picture,
    cards: session.forms?.opened ?? [],
    can: Object.keys(can).filter((name) => can[name]),
    sequel: session.sequel?.label ?? "",
    situation: session.situation?.name ?? "",
    route: session.stepHash || session.hash,
    "a reload keeps": Object.keys(session.changes ?? {}),
  };
}

const wordsOf = (value) => [value].flat().join(", ") || "none";
const shortened = (value) => (value?.name ?? JSON.stringify(value)).replace(/^(.{70}).+/, "$1…");

/** Each command gets a paragraph with its result, its notices, and the facts that it has changed. */
function textOf(tab, address, commands) {
  const { session } = tab;
  let before = {};
  const paragraph = (title, result) => {
    tab.draw();
    const facts = Object.entries(factsOf(tab)).map(([name, value]) => [name, wordsOf(value)]);
    const lines = [
      ...([undefined, "", true].includes(result) || typeof result === "function"
        ? []
        : [["returns", JSON.stringify(result)]]),
      ...tab.notices.splice(0).map((text) => ["notice", text]),
      ...facts.filter(([name, words]) => words !== before[name]),
    ];
    before = Object.fromEntries(facts);
    return [title, ...lines.map(([name, words]) => `  ${name}: ${words}`), ""].join("\n");
  };
  const run = ([name, ...given]) => {
    const args = given.map((each) => (typeof each === "function" ? each(session) : each));
    const result = session[name](...args);
    if (session.guide.isGliding) tab.watch(1000);
    return paragraph(`${name}(${args.map(shortened).join(", ")})`, result);
  };
  return [paragraph(address), ...commands.map(run)].join("\n");
}

for (const [name, [address, ...commands]] of Object.entries(SCRIPTS)) {
  const path = `tests/playground/commands/${name}.txt`;
  test(`the commands change what ${path} says, which UPDATE=1 writes again`, async () => {
    const tab = await Tab.open(address);
    const text = textOf(tab, address, commands);
    tab.close();
    if (process.env.UPDATE) writeFileSync(path, text);
    assert.equal(text, readFileSync(path, "utf8"));
  });
}

test("each command of a session is in a script", () => {
  const used = [...OTHERS, ...Object.values(SCRIPTS).flatMap(([, ...all]) => all.map(([name]) => name))];
  const unused = [Session, PlaygroundSession]
    .flatMap(({ prototype }) => Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    .flatMap(([name, { value }]) => (value && !used.includes(name) ? name : []));
  assert.deepEqual(unused, []);
});
