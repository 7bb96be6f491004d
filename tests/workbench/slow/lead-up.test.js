// What the stage shows beside a run: the stops of a long one, prints, the steps of a node, and its variables.

import assert from "node:assert/strict";
import { test } from "node:test";
import { storyOf } from "../../../www/exercises/workbench/failure-stops.js";
import { printsOf } from "../../../www/exercises/common/prints.js";
import { actingNode, answeringStep, neighbourStep } from "../../../www/exercises/workbench/walk/steps.js";
import { startPython } from "../../exercises/run.js";
import { checkAt, staged, textsIn } from "../stage.js";
import { faultsOf, painted, sessionOf } from "../../common/lessons.js";

await startPython();

const traceOf = ({ simulation }) => simulation.trace(0, simulation.length);
const request = (at_ms, node, op) => ({ at_ms, do: "request", node, op });

/** An acceptor that takes whatever comes. The names of its functions select the picture of Paxos. */
const CARELESS = `let promised = 0, accepted = null;
function handle_prepare() {}
function handle_accept({ ballot, value }) {
  accepted = { ballot, value };
  log("takes", value);
}
function on_start() { set_timer("tick", 5); }
function on_timer() { set_timer("tick", 5); }
function on_message(sender, message) { if (message.value) handle_accept(message); }
function on_request(client, op) {
  broadcast(op);
  if (op.value) reply(client, op.value);
}`;

/** Among much idle traffic, node 2 restarts and then gets the first value late. */
async function lateValue() {
  const noise = Array.from({ length: 30 }, (_, k) => request(20 + 10 * k, 0, {}));
  const scenario = {
    ...{ protocol: "custom", nodes: 3, options: { code: CARELESS }, until_ms: 600 },
    ...{ network: { latency_ms: [3, 3] }, clients: { latency_ms: [1, 1] } },
    script: [request(1, 0, { ballot: 1, value: "red" })],
  };
  const { player } = await staged(scenario);
  const { message } = traceOf(player).find(({ kind, node }) => kind === "deliver" && node === 2);
  const script = [
    ...scenario.script,
    { at_ms: 3, do: "delay", message, by_ms: 400 },
    ...noise,
    { at_ms: 330, do: "crash", node: 2 },
    { at_ms: 331, do: "restart", node: 2 },
    request(350, 1, { ballot: 2, value: "blue" }),
  ];
  return staged({ ...scenario, script });
}

test("a long run has a few named stops that lead up to its failure", async () => {
  const director = await lateValue();
  const step = { node: 2, action: 'Node 2 accepted "red".', input: { kind: "message", who: 0, text: "" } };
  const failure = { kind: "rule", rule: "Keep the order.", text: step.action, at_ms: 405, step };
  const earlier = [{ node: 2, at_ms: 354, text: "Node 2 promises ballot 2." }];
  const stops = storyOf(sessionOf(director), { ...failure, earlier });
  assert.deepEqual(
    stops.map(({ headline }) => headline),
    [
      "Nodes 0 and 1 have accepted red in ballot 1",
      "Node 2 restarts",
      "Node 2 promises ballot 2",
      "Broken rule: Keep the order",
    ],
  );
  assert.match(stops[1].why, /On the way here, .*node 2 crashed\.$/);
  assert.match(stops[3].why, /"red"\. The message was held back for 403 ms\.$/);
  director.stopAt(stops);
  director.tour.goTo(3);
  const shown = () => (director.player.frame(), director.guide.story());
  assert.equal(shown().broken, true);
  director.guide.step(1);
  assert.deepEqual([director.guide.hasNext, shown().headline], [false, stops[3].headline]);
  director.guide.step(-1);
  assert.deepEqual([shown().headline, shown().broken], [stops[2].headline, false]);
});

const TURNS = {
  raft: [
    "Replication",
    /Node (\d) has become the leader of term 1.*Node \1 has committed entry \d in term 1/,
  ],
  pbft: ["One order", /Nodes 0, 1, 2 and 3 have executed \w+/],
  locks: ["One holder", /Node \d has granted door to \w+/],
  text: ["Same on all nodes", /Client \d gets the answer/],
};

for (const [id, [name, expected]] of Object.entries(TURNS))
  test(`${id}: the stops before a failure tell the protocol's turns`, async () => {
    const director = await checkAt(id, name);
    const stops = storyOf(sessionOf(director), {
      kind: "progress",
      text: "Term 1.",
      at_ms: director.player.now,
    });
    assert.match(stops.map(({ headline }) => headline).join(), expected);
    assert.ok(stops.length <= 6);
  });

test("each print leads to the step and the line that have printed it", async () => {
  const { player } = await lateValue();
  const prints = printsOf(player.scenario, traceOf(player));
  assert.deepEqual(
    prints.map(({ node, text }) => `${node} ${text}`),
    ["0 takes red", "1 takes red", "1 takes blue", "0 takes blue", "2 takes blue", "2 takes red"],
  );
  for (const { node, text, event } of prints) {
    player.seekEvent(event);
    assert.equal(actingNode(player.simulation), node);
    const { lines } = await player.simulation.walk(node);
    assert.equal(lines.find(({ effects }) => effects.some((effect) => effect.text === text)).line, 5);
  }
  // Between the two values, node 2 has only ticked.
  const back = neighbourStep(player.simulation, 2, -1);
  assert.equal(traceOf(player)[back].at_ms, 354);
  player.seekEvent(traceOf(player).find(({ kind }) => kind === "answer").id);
  player.seekEvent(answeringStep(player.simulation));
  assert.match((await player.simulation.walk(0)).input, /^Client 0 requests \{ballot: 1/);
});

test("the names that Synod supplies are neither a headline nor a print", async () => {
  const director = await checkAt("pbft", "One order", { style: "class", ms: 0 });
  const { player } = director;
  assert.ok(traceOf(player).some(({ text }) => text.includes("Synod supplies")));
  player.frame();
  assert.doesNotMatch(
    JSON.stringify([director.guide.story(), printsOf(player.scenario, traceOf(player))]),
    /Synod supplies/,
  );
});

test("a small picture shows the variables that have changed or matter, with their whole names", async () => {
  const director = await checkAt("raft", "Two candidates", { style: "class", ms: 0 });
  const { player } = director;
  const vote = traceOf(player).find(({ kind, name }) => kind === "deliver" && name === "vote");
  player.seekEvent(vote.id);
  assert.ok(player.simulation.node(vote.node).changed.includes("election_timeout"));
  const drawing = painted(director, { width: 500, height: 290 }, "cluster");
  assert.deepEqual(faultsOf(drawing), []);
  const names = ["current_term", "state", "voted_for"];
  const values = names.flatMap((name) => textsIn(drawing, `node ${vote.node} ${name}`));
  assert.match(values.join(), /^1,follower,node\d$/);
  const texts = drawing.texts.map(({ text }) => text).join(" | ");
  for (const name of names) assert.ok(texts.includes(name), texts);
  assert.doesNotMatch(texts, /…|election|since/);
});
