// What follows a broken rule of Paxos: the attempts under way end, and then one majority after the other gets a new value.

import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";

const VALUES = ["gold", "pink", "grey"];
/** How long a client waits for its answer, in milliseconds. */
const ANSWER_MS = 600;

/** @type {import("../../judge/search/sequels.js").Sequel} */
export function paxosSequel(run, culprit) {
  const { random } = run;
  const nodes = range(run.nodes);
  /** @param {number[]} group */
  const connect = (group) => {
    run.route = ({ from, to }) => (group.includes(from) && group.includes(to) ? undefined : "drop");
  };
  const { route } = run;
  run.calm();
  if (random.chance(50)) run.route = route;
  if (random.chance(50)) for (const packet of [...run.held]) run.release(packet);
  run.until(() => run.requests.every(({ isDone }) => isDone), ANSWER_MS);
  for (const propose of VALUES) {
    const others = nodes.filter((node) => node !== culprit);
    const group = random.some(random.chance(50) ? others : nodes, majorityOf(run.nodes));
    // A node that remembers a choice would only repeat it, and its old attempts would compete.
    for (const node of nodes) run.restart(node);
    connect(group);
    const request = run.request(group[0], { propose });
    run.until(() => request.isDone, ANSWER_MS);
  }
}
