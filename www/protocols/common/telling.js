// What the headlines of several protocols tell alike.

import { counted } from "../../lib/format.js";
import { statusWords } from "./words.js";

export { who, whose } from "../../run/story/requests.js";

/** Traffic has ended after this long without a request, in virtual milliseconds. */
const TRAFFIC_MS = 400;

/** Nodes by their epochs, the latest first. @param {NodeSummary[]} nodes */
export const latestFirst = (nodes) => nodes.toSorted((a, b) => b.epoch - a.epoch);

/** The nodes that are up and that a node can talk with both ways, itself included. @param {Pick<Moment, "cuts" | "nodes">} state @param {number} id */
export function reachable({ cuts, nodes }, id) {
  const cut = new Set(cuts.filter((link) => link.includes(id)).flat());
  return nodes.filter((node) => node.status === "up" && (node.id === id || !cut.has(node.id)));
}

/**
 * "Node 0 reaches 2 of 5 nodes. It needs 3." Returns "" if the node reaches enough of them.
 * @param {Pick<Moment, "cuts" | "nodes">} moment
 * @param {number} id
 * @param {number} needed
 * @param {number[]} [among] the nodes that count; the default is all
 * @param {string} [noun] what they are called
 */
export function reachWords(moment, id, needed, among = moment.nodes.map((node) => node.id), noun = "node") {
  const reached = reachable(moment, id).filter((node) => among.includes(node.id)).length;
  return reached >= needed
    ? ""
    : `Node ${id} reaches ${reached} of ${counted(among.length, noun)}. It needs ${needed}.`;
}

/**
 * "But node 2 has crashed." Returns "" if one node can act on a message from another.
 * @param {Pick<Moment, "cuts" | "nodes">} moment
 * @param {number} from
 * @param {number} to
 */
export function obstacleWords({ cuts, nodes }, from, to) {
  const down = [nodes[from], nodes[to]].find(({ status }) => status !== "up");
  if (down) return `But node ${down.id} ${statusWords(down)}.`;
  const isCut = cuts.some((link) => link[0] === from && link[1] === to);
  return isCut ? `But the link from node ${from} to node ${to} is cut.` : "";
}

/** The node whose timer goes off next. @param {NodeSummary[]} nodes @returns {NodeSummary | undefined} */
export const nextTimer = (nodes) =>
  nodes.filter((each) => each.timerDue >= 0).sort((a, b) => a.timerDue - b.timerDue)[0];

/**
 * Names the next candidate, if there is no leader. During an election, messages in flight can still reset the timers,
 * so this names no node.
 * @param {StageState} state
 * @param {NodeSummary[]} up
 * @param {string} who what a node is called that waits for a leader
 * @param {string} stands what it does to become one
 */
export function nextElection(state, up, who, stands) {
  const next = nextTimer(up);
  if (!next) return "";
  if (up.length > 1 && up.every(({ timerDue }) => timerDue === up[0].timerDue))
    return "All election timers run out at the same moment.";
  return state.nodes.every((node) => node.epoch === 0)
    ? `Node ${next.id}'s election timer runs out first.`
    : `The first ${who} whose election timer runs out ${stands}.`;
}

/** The newest of the leaders that are down or stand still. @param {StageState} state @returns {NodeSummary | undefined} */
export function fallenLeader({ nodes }) {
  return latestFirst(nodes.filter((node) => node.status !== "up" && node.role === "leader"))[0];
}

/**
 * Whether only traffic is going on: clients keep making requests that nobody follows, and none of the user's is open.
 * The states of such a request pass faster than a headline can be read, so a view gives them one headline.
 * @param {Moment} moment
 */
export function hasOnlyTraffic({ clientStates, scenario, now }) {
  const clients = clientStates();
  if (clients.some(({ is_own, waiting }) => is_own && waiting)) return false;
  if (clients.some(({ is_automatic }) => is_automatic)) return true;
  const last = scenario.script?.findLast((entry) => entry.do === "request" && entry.at_ms <= now);
  const client = last?.do === "request" && now - last.at_ms < TRAFFIC_MS && clients[last.client ?? -1];
  return Boolean(client && !client.is_own && clients.some(({ is_own }) => is_own));
}
