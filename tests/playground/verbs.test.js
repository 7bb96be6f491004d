// The table of what the user can do to nodes, clients and messages.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clientClock } from "../../www/run/clients.js";
import { entriesOf } from "../../www/run/controls/press.js";
import { clientVerbs, messageVerbs, nodeVerbs } from "../../www/run/controls/verbs.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { directorOf } from "../common/lessons.js";

async function cluster(nodes = 5) {
  const { player, view } = await directorOf({ version: 2, protocol: "raft", nodes, clients: { count: 1 } });
  player.seek(600);
  const context = () => (player.frame(), { moment: momentOf(player), view, info: player.info });
  const offered = (node) => nodeVerbs(node, context()).map(({ id }) => id);
  const choose = (node, wanted) =>
    player.act(nodeVerbs(node, context()).find(({ id }) => id === wanted).intent);
  const links = (node) => offered(node).filter((id) => id === "isolate" || id === "reconnect");
  return { player, context, offered, choose, links };
}

test("only a node that is cut off itself can be reconnected, and the others can still be isolated", async () => {
  const { context, choose, links } = await cluster();
  choose(0, "isolate");
  assert.deepEqual([links(0), links(1)], [["reconnect"], ["isolate"]]);
  choose(1, "isolate");
  choose(0, "reconnect");
  assert.deepEqual([links(0), links(1)], [["isolate"], ["reconnect"]]);
  assert.ok(context().moment.cuts.every((cut) => cut.includes(1)));
  choose(1, "reconnect");
  assert.deepEqual(context().moment.cuts, []);
});

test("a node in a partition has both verbs, and one of two isolated nodes reconnects to the other", async () => {
  const five = await cluster();
  five.player.act({
    do: "partition",
    groups: [
      [0, 1, 2],
      [3, 4],
    ],
  });
  assert.deepEqual(five.links(3), ["reconnect", "isolate"]);
  const two = await cluster(2);
  two.choose(0, "isolate");
  two.choose(1, "reconnect");
  assert.deepEqual(two.context().moment.cuts, []);
  assert.deepEqual((await cluster(1)).links(0), []);
});

test("a node's menu is short, and the simulator takes each of its faults", async () => {
  for (const first of [null, "crash", "pause"]) {
    const { player, context, choose } = await cluster();
    if (first) choose(1, first);
    const verbs = nodeVerbs(1, context());
    assert.equal(verbs[0].id, first === "crash" ? "restart" : "crash");
    assert.ok(verbs.filter(({ isRare }) => !isRare).length <= 7);
    for (const { intent } of [...verbs, ...clientVerbs(0, context())].filter(({ intent }) => intent.do)) {
      player.act(intent);
      player.undo();
    }
  }
});

test("a held message stays until it is delivered, and a duplicate leaves it held", async () => {
  const { player, context } = await cluster();
  while (!context().moment.flights.some(({ from, to }) => from >= 0 && to >= 0)) player.step();
  const { id } = context().moment.flights.find(({ from, to }) => from >= 0 && to >= 0);
  const verbs = () => messageVerbs(player.simulation.message(id));
  const choose = (wanted) => player.act(verbs().find((verb) => verb.id === wanted).intent);
  choose("hold");
  player.seek(player.now + 500);
  choose("duplicate");
  assert.deepEqual(
    verbs().map(({ label }) => label),
    ["Deliver", "Drop", "Duplicate"],
  );
  choose("deliver");
  assert.deepEqual([player.simulation.message(id).fate, verbs()], ["delivered", []]);
});

test("a chapter's menu has those faults of the playground that it names", async () => {
  const { context, choose } = await cluster();
  const labels = (node) => {
    const { moment } = context();
    return entriesOf({ menu: ["crash", "restart", "isolate"] }, moment.nodes[node], moment).map(
      ({ label }) => label,
    );
  };
  choose(0, "isolate");
  choose(1, "crash");
  assert.deepEqual([0, 1, 2].map(labels), [["Crash"], ["Restart", "Isolate"], ["Crash", "Isolate"]]);
});

test("a client's clock runs as its menu says, and keeps that pace when it is set ahead", async () => {
  const { player, context } = await cluster(1);
  const paceAfter = (wanted) => {
    player.act(clientVerbs(0, context()).find(({ id }) => id === wanted).intent);
    return clientClock(player.scenario.script, 0, player.now).pace;
  };
  assert.deepEqual(["slower", "skew", "faster", "normal"].map(paceAfter), [0.5, 0.5, 1.5, 1]);
});
