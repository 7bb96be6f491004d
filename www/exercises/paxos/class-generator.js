// Generates runs for the class `PaxosNode`. Its proposal numbers can have any form, so only the learner's nodes make them.

import { majorityOf } from "../judge/rules/monitor.js";
import { range } from "../judge/generators/script.js";

/** @typedef {import("../judge/generators/script.js").Script} Script */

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

/** One node proposes while as many others are down as a majority allows. @param {Script} script */
export function paxosClassMajority(script) {
  const nodes = script.inTurn([5, 3, 4, 6, 7]);
  const [proposer, ...others] = script.shuffled(range(nodes));
  for (const node of others.slice(majorityOf(nodes) - 1)) script.add({ do: "crash", node }, 0);
  script.request(proposer, { propose: "green" });
  script.wait("answers", 10_000);
  return script.reliable(nodes);
}
