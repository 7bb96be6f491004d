// Generates runs for the class `PaxosNode`. Its proposal numbers can have any form, so only the learner's nodes make them.

import { range } from "./script.js";

/** @typedef {import("./script.js").Script} Script */

/** Values that count as false are values too. */
const VALUES = ["red", "green", "blue", 0, ""];
const PROPOSALS = 5;
/** The time for one proposal while two of five nodes are silent, in milliseconds. */
const PROPOSAL_MS = 400;

/** A test node records the calls of one proposer. Then it repeats them in any order to an acceptor that was down. @param {Script} script */
export function paxosClassAcceptor(script) {
  const [acceptor, recorder, ...others] = script.shuffled(range(5));
  script.add({ do: "crash", node: acceptor });
  for (let count = 0; count < PROPOSALS; count++) script.request(others[0], { propose: "red" }, PROPOSAL_MS);
  for (const node of others) script.add({ do: "crash", node }, 1);
  script.add({ do: "restart", node: acceptor });
  const values = script.shuffled(VALUES);
  for (let step = 0; step < 24; step++) {
    const place = Math.min(PROPOSALS - 1, Math.floor((step + script.below(12)) / 7));
    const repeat = script.pick(["prepare", "accept"]);
    script.request(recorder, { repeat, place, value: values[place], to: acceptor });
    if (script.chance(15)) script.restart(acceptor);
  }
  return { ...script.reliable(5), parts: { [recorder]: "recorder" } };
}

/** One node proposes after the other. Each loses some links halfway, so that few acceptors get its value. @param {Script} script */
export function paxosClassProposer(script) {
  const nodes = script.inTurn([3, 5, 4]);
  for (const propose of script.shuffled(VALUES).slice(1)) {
    const [node, ...others] = script.shuffled(range(nodes));
    script.request(node, { propose }, 1 + 6 * (nodes - 1) + script.pick([-7, -1, -1, 5]));
    for (const to of others.slice(script.below(2))) script.add({ do: "cut", from: node, to }, 0);
    script.at_ms += 80 * nodes;
    script.restart(node);
    script.add({ do: "heal" });
  }
  return script.reliable(nodes);
}

/** Three nodes propose at once, while nodes restart and the network fails. @param {Script} script */
export function paxosClassCluster(script) {
  const nodes = script.inTurn([3, 4, 5]);
  const values = script.shuffled(VALUES);
  for (const node of script.shuffled(range(nodes)).slice(0, 3))
    script.request(node, { propose: values[node] }, script.pick([0, 2, 10, 60]));
  for (let fault = 0; fault < 4; fault++) script.addFault(nodes, 5, 400);
  return { ...script.unreliable(nodes, 500, 30_000), clients: { timeout_ms: 600, attempts: 100 } };
}
