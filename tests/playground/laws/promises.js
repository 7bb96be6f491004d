// Promises of the playground that are the same in each system, so the default suite tries them in one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { guideCell } from "../../../www/common/systems/cell-guide.js";
import { scenarioOfCell, situationNamed } from "../../../www/common/systems/situations.js";
import { press } from "../../../www/run/controls/forms.js";
import { lessonLink } from "../../../www/run/links/address.js";
import { packRun } from "../../../www/run/links/share.js";
import { cutAlong, cutAround } from "../../../www/run/picture/drawn-line.js";
import { centreOf } from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { STEADY, setStopsAtSteps } from "../../../www/run/player/pace.js";
import { lessonsOf } from "../../common/lessons.js";
import { assertSame, futureIn, momentIn, seenIn } from "./seen.js";
import { FRAME_MS, Tab } from "./tab.js";
import { faultsIn } from "./verbs.js";

const OWN = "#/raft?cluster=own";
const write = (value) => ({ do: "request", client: 0, op: { put: ["x", value] } });

function promise(name, address, check) {
  test(name, async () => {
    const tab = await Tab.open(address);
    ((await check(tab)) ?? tab).close();
  });
}

promise("one's own cluster opens playing, at the speed that was chosen last", OWN, async (tab) => {
  assert.ok(tab.opensPlaying);
  const passed = ({ player }) => {
    const { now } = player;
    player.play();
    tab.watch(4);
    player.pause();
    return player.now - now;
  };
  const usual = passed(tab);
  assert.equal(usual.toFixed(1), ((4 * FRAME_MS) / 70).toFixed(1), "A seventieth of real time");
  tab.session.setSpeed(1.5 * STEADY, true);
  assert.ok(Math.abs(passed(tab) / usual - 1.5) < 0.05);
  const { speed } = tab.player;
  tab = await tab.reload();
  assert.equal(tab.player.speed, speed);
  tab.session.setSpeed(STEADY, true);
  return tab;
});

promise("time moves by one event, to the start and to the end", OWN, (tab) => {
  const { player } = tab;
  tab.press("ArrowRight");
  const first = momentIn(tab);
  tab.press("ArrowRight");
  const second = momentIn(tab);
  assert.ok(second.position > first.position);
  tab.press("ArrowLeft");
  assertSame(momentIn(tab), first, "The previous event");
  tab.press("Home");
  assert.equal(player.now, 0);
  tab.press("End");
  assertSame(momentIn(tab), second, "The end");
});

promise("requests of a client wait for each other, and are all answered in order", OWN, (tab) => {
  const { player, session } = tab;
  for (const value of [1, 2, 3]) session.act(write(value));
  assert.equal(player.queued.length, 2);
  // This moves the end of the first request.
  session.act({ do: "delay", message: player.frame().everyFlight().at(-1).id, by_ms: 30 });
  player.seek(player.now + 300);
  const seen = player.requestsOf(0).map(({ op, status }) => [op.put[1], status]);
  assert.deepEqual([seen, player.queued], [[1, 2, 3].map((value) => [value, "answered"]), []]);
});

promise("a card sends what was typed to the chosen node, and refuses what is too long", OWN, (tab) => {
  const formOf = () => tab.drawing.controls.find(({ name }) => name === "client 0");
  tab.desk.type("client 0", "asks", "2");
  const send = (value) => {
    const form = formOf();
    return tab.session.perform(press(form, form.buttons[0], { ...tab.desk.typedIn("client 0"), value }));
  };
  assert.notEqual(send("9".repeat(40)), "");
  assert.equal(send(" 77 "), "");
  const { node, op } = tab.player.scenario.script.at(-1);
  assert.deepEqual([node, op], [2, write(77).op]);
});

promise("a line and a loop cut exactly the links that cross them", OWN, (tab) => {
  const { drawing, player, session } = tab;
  const centres = [0, 1, 2].map((id) => centreOf(drawing.parts.get(`node ${id}`)));
  const check = ({ actions }, isInside) => {
    session.perform(actions);
    const crossing = centres.flatMap((a, from) =>
      centres.flatMap((b, to) => (isInside(a) === isInside(b) ? [] : [[from, to]])),
    );
    assert.deepEqual(player.frame().everyCut().sort(), crossing);
    session.undo();
    tab.draw();
  };
  const x = Math.min(...centres.map((centre) => centre.x)) + 1;
  check(cutAlong(drawing, momentOf(player), { x, y: 0 }, { x, y: 9 }), (centre) => centre.x < x);
  for (const centre of centres) {
    const loop = [0, 1, 2, 3, 4, 5].map((turn) => ({
      x: centre.x + 9 * Math.cos(turn),
      y: centre.y + 9 * Math.sin(turn),
    }));
    check(cutAround(drawing, momentOf(player), loop), (other) => other === centre);
  }
});

promise("traffic and random faults happen only while they are on", OWN, (tab) => {
  const { player, session } = tab;
  const originsUntil = (ms) => {
    const { played } = player.simulation.progress();
    player.seek(player.now + ms);
    return [...new Set(player.branch.origins.slice(played, player.simulation.progress().played))];
  };
  for (const name of ["traffic", "faults"]) {
    session.setSwitch(name, true);
    assert.deepEqual(originsUntil(name === "traffic" ? 250 : 800), [name]);
    session.setSwitch(name, false);
    assert.deepEqual(originsUntil(450), []);
  }
});

promise("each random fault is repaired in its period, also if the user acts meanwhile", OWN, (tab) => {
  const { player, session } = tab;
  session.setSwitch("faults", true);
  const coming = () =>
    player.scenario.script.filter(
      ({ at_ms }, k) => at_ms > player.now && player.branch.origins[k] === "faults",
    );
  const untried = new Set(["crash", "pause", "isolate"]);
  for (let period = 0; period < 20 && untried.size > 0; period++) {
    const [fault, repair] = coming();
    player.seek(fault.at_ms + 1);
    assert.notDeepEqual(faultsIn(tab), [], fault.do);
    // Each of these makes a new plan.
    session.act(write(period));
    for (const isOn of [true, false]) session.setSwitch("traffic", isOn);
    player.seek(repair.at_ms + 1);
    assert.deepEqual(faultsIn(tab), [], `${fault.do} is repaired`);
    untried.delete(fault.do);
  }
  assert.deepEqual([...untried], []);
});

promise("time stands still while the user is busy, and then goes on", OWN, (tab) => {
  const { player, session } = tab;
  session.act(write(7));
  assert.ok(!player.playing, "An action does not end a pause");
  session.play();
  for (const isBusy of [true, false]) {
    const { now } = player;
    session.listen({ isInterrupted: () => isBusy });
    tab.watch(3);
    assert.deepEqual([player.now > now, player.playing], [!isBusy, true]);
  }
});

promise("another size, and other options, keep the user's actions", OWN, (tab) => {
  const { player, session } = tab;
  session.act(write(7));
  player.seek(player.now + 60);
  session.act({ do: "pause", node: 2 });
  for (const settings of [{ nodes: 5 }, { options: { pre_vote: true } }])
    assert.equal(session.perform(settings), "");
  const { nodes, options } = player.scenario;
  const paused = player
    .frame()
    .everyNode()
    .filter(({ status }) => status === "paused");
  const [{ status }] = player.requestsOf(0);
  assert.deepEqual(
    [nodes, options.pre_vote, options.heartbeat_ms, paused.length, status],
    [5, true, tab.view.play.cluster.options.heartbeat_ms, 1, "answered"],
  );
});

promise(
  "Play pauses at each step if the user wants that, and a line of the list leads to its step",
  OWN,
  (tab) => {
    const { player, session, director } = tab;
    session.act(write(7));
    const { place } = player;
    setStopsAtSteps(true);
    try {
      for (let k = 0; k < 3; k++) {
        const { stop } = director.free.nextTarget();
        tab.press("Space");
        tab.watch(200);
        assert.deepEqual([player.playing, player.place], [false, stop.place]);
      }
    } finally {
      setStopsAtSteps(false);
    }
    tab.draw();
    director.goToStop(director.listedStops.find(({ headline }) => /^You .*x = 7/.test(headline)));
    assert.deepEqual(player.place, place);
  },
);

promise(
  "nothing but Start again replaces one's own cluster, and that keeps it as a branch",
  OWN,
  async (tab) => {
    const { local } = tab.storage;
    tab.session.act({ do: "crash", node: 1 });
    tab.draw();
    const mine = futureIn(tab);
    tab.close();
    for (const query of ["cluster=new&nodes=4", "lesson=minority-leader", ""]) {
      tab = await Tab.open(`#/raft?${query}`, { local });
      if (query.includes("nodes")) assert.deepEqual([tab.player.scenario.nodes, tab.player.now], [4, 0]);
      tab.session.act({ do: "pause", node: 0 });
      tab.close();
    }
    tab = await Tab.open(OWN, { local });
    assertSame(futureIn(tab), mine, "Other runs leave it alone");
    const { current: id } = tab.player;
    tab.session.startAgain();
    assert.ok(!tab.player.touched && !tab.player.canUndo);
    tab.session.showBranch(id);
    assertSame(futureIn(tab), mine, "The old cluster is a branch");
    return tab;
  },
);

promise(
  "an action stops the script of a ready scenario, which can go on again",
  "#/raft?lesson=minority-leader",
  (tab) => {
    const { player, session } = tab;
    const coming = () =>
      player.scenario.script.filter(({ at_ms }) => at_ms > player.now).map((entry) => entry.do);
    const planned = coming();
    assert.ok(planned.some((name) => name !== "request"));
    session.act({ do: "pause", node: 0 });
    assert.deepEqual(coming(), []);
    player.seek(player.now + 20);
    session.keepScript(true);
    assert.deepEqual(coming(), planned);
  },
);

test("the first action stops a script, unless it is a fault and only requests remain", async () => {
  const fault = { do: "pause", node: 2 };
  const request = { do: "request", node: 1, op: { propose: "B" } };
  for (const rest of [[request], [{ do: "crash", node: 0 }], [request, { do: "heal" }]])
    for (const actions of [[fault], [request], [fault, request]]) {
      const script = rest.map((entry) => ({ at_ms: 50, ...entry }));
      const scenario = { protocol: "paxos", nodes: 3, options: { mode: "single" }, until_ms: 60, script };
      const tab = await Tab.open(`#/paxos?run=${await packRun({ scenario, position: 0, now_ms: 0 })}`);
      assert.equal(tab.session.perform(actions), "");
      const goesOn = !actions.includes(request) && rest.every((entry) => entry === request);
      const left = tab.player.scenario.script.filter(({ at_ms }) => at_ms === 50);
      assert.equal(left.length, goesOn ? rest.length : 0, JSON.stringify({ rest, actions }));
      assert.equal(tab.player.remainingScript.isOn, goesOn);
      tab.close();
    }
});

promise(
  "after the recap, Next breaks a rule, and Back returns",
  `#/paxos?lesson=${lessonsOf("paxos").find(({ rules }) => rules.length > 0).name}&step=recap`,
  async (tab) => {
    const [recap, { lesson }] = [seenIn(tab), tab.director];
    assert.ok(tab.director.guide.isRecap);
    tab.press("ArrowDown");
    assert.deepEqual([tab.director.lesson, tab.director.rule, tab.director.guide.index], [lesson, 0, 0]);
    const broken = futureIn(tab);
    assert.notDeepEqual(broken, recap.future);
    const other = await Tab.open(tab.session.stepHash);
    assertSame(futureIn(other), broken, "The address names the rule");
    other.close();
    tab.draw();
    tab.press("ArrowUp");
    assertSame(seenIn(tab), recap, "Back returns to the recap");
  },
);

promise("a run of the table stops at its end, and Play goes on from there", "#/paxos", (tab) => {
  const { player, session } = tab;
  const situation = situationNamed("write");
  session.openSituation(scenarioOfCell(situation, "paxos"), situation, null);
  session.pause();
  guideCell(session, situation, "paxos");
  const { until_ms } = player.scenario;
  session.seek(until_ms - 1);
  tab.press("Space");
  tab.watch(100);
  assert.deepEqual([player.playing, player.now], [false, until_ms]);
  tab.press("Space");
  tab.watch(3);
  assert.ok(player.now > until_ms);
});

promise("a link has the picture that the user has chosen", OWN, async (tab) => {
  for (const picture of ["logs", ""]) {
    tab.session.showPicture(picture);
    const other = await Tab.open(await tab.session.link());
    assert.equal(other.session.picture, tab.session.picture);
    other.close();
    tab.draw();
  }
});

promise("Share has a short link only if that gives the same moment", "#/paxos", async (tab) => {
  const { player, session, director } = tab;
  for (const move of [() => tab.press("ArrowDown"), () => session.seek(player.now + 1)]) {
    move();
    const other = await Tab.open(lessonLink(director, ""));
    assertSame(momentIn(other), momentIn(tab), "The short link");
    other.close();
    tab.draw();
  }
  session.act({ do: "crash", node: 1 });
  assert.equal(lessonLink(director, ""), "");
});

test("a damaged copy of one's own cluster gives a notice, and the other copy opens", async () => {
  const tab = await Tab.open(OWN);
  tab.session.act({ do: "crash", node: 1 });
  const [mine, { local, session }] = [futureIn(tab), tab.storage];
  tab.close();
  session.set("synod-own-raft", session.get("synod-own-raft").replace('"crash"', '"crush"'));
  const next = await Tab.open(OWN, { local, session }, [/could not read your saved cluster/]);
  assertSame(futureIn(next), mine, "The other copy");
  next.close();
});
