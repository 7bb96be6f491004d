// The words for what the user has done: a headline, a name on the timeline, and the name of the branch that it begins.

import { duration, listed, nodesListed } from "../../lib/format.js";
import { isConnection, mainAction } from "../clients.js";
import { isHold } from "../frame.js";
import { siteDeedOf } from "../catalog/sites.js";

/**
 * What is known about an action beside its fields.
 * @typedef {object} Names
 * @property {(op: any) => string} [op] the words for a request
 * @property {string} [message] the message that it is done to
 * @property {string} [timer] the timer that it has made run out, in words
 * @property {Record<string, string>} [conducts] the label of each way to misbehave
 * @property {Action[]} [gesture] all actions that were done together with it
 * @property {string} [at] follows the words of a request: " at node 2"
 * @property {number} [you] the user's client
 * @property {number[]} [usual_ms] the latency of the network
 */
/** An action as its event has it. @typedef {Action & { no_effect?: boolean }} Done */
/** A system's own words for a gesture. @typedef {(gesture: Action[]) => string | undefined} GestureWords */

const SITE_DEEDS = { crash: "crashed", restart: "restarted", cut: "cut off" };

/** Names the branch that a gesture begins: "You crashed node 0". @param {Action | Action[]} actions @param {Names["op"]} [op] @param {GestureWords} [gestureWords] */
export function branchName(actions, op, gestureWords) {
  const all = [actions].flat();
  const own = gestureWords?.(all);
  if (own) return `You ${own}`;
  return `You ${phraseOf(mainAction(all), { op, gesture: all })[0]}`;
}

/** The headline and the name of an action of the user. @param {Done} action @param {Names} names */
export function userActionWords(action, names) {
  const [long, short = long] = phraseOf(action, names);
  return { headline: `You ${long}`, name: `You ${short}` };
}

/** The actions of a gesture that do the same as one of them. @param {Action} action @param {Names} names @returns {Record<string, any>[]} */
const alikeIn = (action, { gesture = [action] }) => gesture.filter((each) => each.do === action.do);

/** What the user has done, in the past tense: in full, and briefly if that differs. @param {Done} action @param {Names} names @returns {string[]} */
function phraseOf(action, names) {
  const whole = siteDeedOf(names.gesture ?? []);
  if (whole)
    return [`${SITE_DEEDS[whole.deed]} the site ${whole.site}`, `${SITE_DEEDS[whole.deed]} ${whole.site}`];
  if ("client" in action && action.do !== "request") return clientPhrase(action, names);
  const alike = alikeIn(action, names);
  if (action.do === "mend" && alike.length > 1 && alike.every((each) => each.from === action.from))
    return [`reconnected node ${action.from}`];
  const node = nodesListed([...new Set(alike.map((each) => each.node))]);
  const { message = "a message", timer = "timer" } = names;
  switch (action.do) {
    case "crash":
    case "restart":
      return [`${action.do}ed ${node}`];
    case "pause":
    case "resume":
    case "remove":
      return [`${action.do}d ${node}`];
    case "move":
      return [`moved ${node} to ${action.site}`];
    case "link": {
      if (alike.length !== 2 || !action.latency_ms) return linkPhrase(action);
      const link = `the link between nodes ${action.from} and ${action.to}`;
      if (String(action.latency_ms) === String(names.usual_ms))
        return [`made ${link} normal again`, "made a link normal"];
      return names.usual_ms ? [`slowed ${link}`, "slowed a link"] : [`changed the latency of ${link}`];
    }
    case "disk_loss":
      return [`erased the disk of ${node}`, "erased a disk"];
    case "skew":
      return [`changed the clock of ${node}`, "changed a clock"];
    case "timeout":
      return [`made the ${timer} of ${node} run out`, `timed out ${node}`];
    case "request": {
      const words = names.op?.(action.op);
      if (words) return [`asked to ${words}${names.at ?? ""}`, words + (names.at ?? "")];
      return [action.node == null ? "sent a request" : `sent a request to ${node}`, "sent a request"];
    }
    case "conduct":
      return [`made ${node} ${action.ways.length > 0 ? "misbehave" : "honest again"}`];
    case "garbage":
      return [`sent ${node} a malformed message`, "sent garbage"];
    case "join":
      return [action.learner ? "added a learner" : "added a node"];
    case "leave":
      return [`asked ${node} to leave`, `removed ${node}`];
    case "manual":
      return action.on
        ? ["now hold all messages", "hold messages"]
        : ["let messages travel again", "let messages go"];
    case "drop":
      return [`dropped ${message}`, "dropped a message"];
    case "deliver":
      return [`delivered ${message}`, "delivered a message"];
    case "duplicate":
      return [`duplicated ${message}`, "duplicated a message"];
    case "delay":
      return isHold(action)
        ? [`held ${message}`, "held a message"]
        : [`delayed ${message} by ${duration(action.by_ms)}`, "delayed a message"];
    case "reseed":
      return ["changed the random seed", "changed the seed"];
    default:
      return linkPhrase(action);
  }
}

/** @param {Done & { client: number }} action @param {Names} names */
function clientPhrase(action, names) {
  const ids = [...new Set(alikeIn(action, names).map((each) => each.client))];
  const several = ids.length > 4 ? `${ids.length} clients` : `clients ${listed(ids)}`;
  const client =
    ids.length > 1 ? several : action.client === names.you ? "your client" : `client ${action.client}`;
  if (isConnection(action)) return [`added ${client}`];
  if (action.do === "cut_client")
    return [`cut off ${client} from ${nodesListed(action.nodes)}`, `cut off ${client}`];
  if (action.do === "move_client") return [`moved ${client} to ${action.site}`];
  if (action.do === "mend_client") return [`reconnected ${client}`];
  if (action.do === "skew_client") return [`changed the clock of ${client}`, "changed a clock"];
  return [`${action.do === "pause_client" ? "paused" : "resumed"} ${client}`];
}

/** The smallest group of a partition, and the others in words. Nodes that no group lists form one more. @param {number[][]} groups @returns {[number[], string]} */
export function sidesOf(groups) {
  const [few = [], ...others] = groups.toSorted((a, b) => a.length - b.length);
  return [few, others.map((group) => nodesListed(group)).join(", and from ") || "the others"];
}

/** @param {Done} action */
function linkPhrase(action) {
  switch (action.do) {
    case "isolate":
      return [`cut off node ${action.node}`];
    case "partition": {
      const [few, rest] = sidesOf(action.groups);
      return [`cut off ${nodesListed(few)} from ${rest}`, `cut off ${nodesListed(few)}`];
    }
    case "cut":
    case "mend": {
      const verb = action.do === "cut" ? "cut" : "mended";
      const ends = action.one_way ? `from node ${action.from} to node` : `between nodes ${action.from} and`;
      return [`${verb} the link ${ends} ${action.to}`, `${verb} a link`];
    }
    case "heal":
      return ["healed all links"];
    case "bandwidth":
      return ["changed the bandwidth"];
    default:
      return ["changed the links"];
  }
}
