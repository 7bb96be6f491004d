// A page that shows progress gets long work in slices. The run and its words are those of a page that waits for all of it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Session } from "../../www/run/session/session.js";
import { protocolInfo, startRuns } from "../../www/wasm/simulator.js";
import { started, viewFor } from "../common/modules.js";

const scenarioOf = (protocol, nodes) => ({ version: 4, protocol, nodes, seed: 5, clients: { count: 2 } });

/** Returns a session at a time of a run, and what it has told its page. Its clock advances with each reading. */
async function open(t, scenario, at_ms, showsProgress = true) {
  const { protocol } = scenario;
  await started(protocol);
  await startRuns(protocol);
  let now = 0;
  t.mock.method(performance, "now", () => (now += 5));
  const told = { shares: [], notices: [] };
  const listener = {
    onNotice: (text) => told.notices.push(text),
    onProgress: showsProgress ? (share) => share !== undefined && told.shares.push(share) : undefined,
  };
  const session = new Session(protocolInfo(protocol), listener, await viewFor(protocol));
  session.load(scenario, { at_ms });
  return { session, ...told };
}

/** Gives a session frames until it reports no more progress. Returns what it then shows. */
function settled({ session, shares }) {
  for (let [before, isDrawn] = [-1, false]; before < shares.length || !isDrawn;) {
    before = shares.length;
    isDrawn = session.tick(0);
  }
  session.updateCaption(0);
  const { player, director, caption } = session;
  const steps = director.passedStops.map(({ headline, why, place }) => [headline, why, place]);
  return { place: player.place, hash: player.simulation.trace_hash(), caption, steps };
}

/** Counts the events that a session's run and its copies pass to a view's readers from now on. */
function countFacts(t, { session }) {
  const { mock } = t.mock.method(Object.getPrototypeOf(session.player.simulation), "trace_without_traffic");
  return () => mock.calls.map(({ result }) => result.length);
}

test("after a far jump, no frame reads all events or finds all steps", async (t) => {
  const scenario = {
    ...scenarioOf("raft", 21),
    script: [5990, 19_990].map((at_ms, node) => ({ at_ms, do: "crash", node })),
  };
  const whole = settled(await open(t, scenario, 6000, false));
  const sliced = await open(t, scenario, 6000);
  const fetched = countFacts(t, sliced);
  assert.equal(sliced.session.tick(0), false);
  assert.deepEqual(settled(sliced), whole);
  assert.ok(whole.place.position > 4000 && whole.steps.length > 0);
  assert.ok(sliced.shares.length > 10);
  // The hidden copy that finds the steps exists by now, and must not read the events again.
  sliced.session.seek(20_000);
  settled(sliced);
  assert.ok(Math.max(...fetched()) <= 1000);
});

test("the shared text reads no event for each replica that gets an edit", async (t) => {
  const page = await open(t, scenarioOf("sequence", 15), 2000, false);
  const fetched = countFacts(t, page);
  settled(page);
  const sum = fetched().reduce((sum, count) => sum + count, 0);
  const taken = page.session.player.simulation.trace_without_traffic(0, page.session.player.position, [
    "took",
  ]);
  assert.ok(sum > 0 && sum < taken.length / 2, `${sum} of ${taken.length}`);
});

test("other settings, their undo and redo, and a branch take several frames, and give the same run", async (t) => {
  const pages = [];
  for (const showsProgress of [true, false])
    pages.push(await open(t, scenarioOf("raft", 3), 400, showsProgress));
  for (const { session } of pages) {
    session.act({ do: "crash", node: 1 });
    session.seek(800);
    session.seek(600);
    session.act({ do: "restart", node: 1 });
    session.seek(900);
  }
  const commands = [
    (session) => session.replay({ nodes: 5 }),
    (session) => session.undo(),
    (session) => session.redo(),
    (session) => session.showBranch(session.player.branches[0].id),
  ];
  for (const command of commands) {
    const [before] = pages.map(settled);
    for (const { session } of pages) command(session);
    assert.equal(pages[0].session.player.simulation.trace_hash(), before.hash, `${command}`);
    const [sliced, whole] = pages.map(settled);
    assert.notEqual(whole.hash, before.hash, `${command}`);
    assert.deepEqual(sliced, whole, `${command}`);
  }
});

test("a user who goes on with the run cancels its replay, and invalid settings are refused at once", async (t) => {
  const page = await open(t, scenarioOf("raft", 3), 900);
  const { session, notices } = page;
  assert.match(session.replay({ nodes: 0 }), /nodes/);
  assert.equal(session.replay({ nodes: 5 }), "");
  session.seek(500);
  settled(page);
  assert.equal(session.player.scenario.nodes, 3);
  assert.match(notices.join(), /cancelled/);
});

test("a run that plays goes on after its replay", async (t) => {
  const page = await open(t, scenarioOf("raft", 3), 900);
  const { player } = page.session;
  page.session.play();
  page.session.replay({ nodes: 5 });
  settled(page);
  assert.deepEqual([player.scenario.nodes, player.playing], [5, true]);
});
