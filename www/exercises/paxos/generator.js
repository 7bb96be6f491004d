// Generates runs for the Paxos exercise.

import { range } from "../judge/generators/script.js";

/** @typedef {import("../judge/generators/script.js").Script} Script */

/** Values that count as false are values too. */
const VALUES = ["red", "green", "blue", 0, ""];

/** Two proposers send prepares and accepts to an acceptor, which restarts in between. @param {Script} script */
export function paxosAcceptor(script) {
  const learner = script.inTurn([0, 1, 2]);
  const others = range(3).filter((node) => node !== learner);
  const values = range(50).map(() => script.pick(VALUES));
  for (let step = 0; step < 24; step++) {
    const ballot = 1 + step + script.below(8);
    const from = others[ballot % 2];
    const message = script.chance(50)
      ? { type: "prepare", ballot }
      : { type: "accept", ballot, value: values[ballot] };
    script.send(from, learner, message);
    if (script.chance(30)) script.restart(learner);
    if (script.chance(15)) script.send(from, learner, { type: "accept", ballot, value: values[ballot] });
  }
  return script.driven(3, learner, "puppet");
}

/** A proposer gets promises that report earlier values, in any order, some of them late or twice. @param {Script} script */
export function paxosProposer(script) {
  const nodes = script.inTurn([5, 3, 5, 4, 7]);
  const others = range(nodes).slice(1);
  const values = script.shuffled(VALUES).slice(0, 2 + script.below(2));
  const earlier = [2, 9, 10, 11].map((ballot) => ({ ballot, value: script.pick(values) }));
  if (script.chance(40)) script.send(1, 0, { type: "accept", ...script.pick(earlier) });
  script.send(1, 0, { type: "prepare", ballot: 12 });
  for (let round = 0; round < 2; round++) {
    if (round > 0 && script.chance(50)) script.add({ do: "timeout", node: 0 }, 5);
    else {
      if (round > 0 || script.chance(30)) script.restart(0);
      script.request(0, { propose: `own ${round + 1}` }, 5);
    }
    for (const node of script.shuffled(others)) {
      const op = { answer: "prepare", accepted: script.chance(80) ? script.pick(earlier) : null };
      script.request(node, { ...op, ...(script.chance(10) && { late: true }) }, 3);
      if (script.chance(15)) script.request(node, op, 3);
    }
    script.at_ms += 8;
    for (const node of others)
      if (script.chance(25 + 50 * round)) script.request(node, { answer: "accept" }, 3);
    script.at_ms += 5;
  }
  return script.driven(nodes, 0, "voter");
}
