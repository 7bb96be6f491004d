// What a script would do, in the words that follow "It would": "crash node 3".

import { isConnection } from "../clients.js";
import { counted, duration, nodesListed } from "../../lib/format.js";
import { isHold } from "../frame.js";

/** @param {Action} action @param {(op: unknown) => string} opWords "write x = 42", or "" */
export function plannedWords(action, opWords) {
  const node = `node ${"node" in action ? action.node : ""}`;
  const client = "client" in action && action.client != null ? `client ${action.client}` : "a client";
  switch (action.do) {
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "remove":
      return `${action.do} ${node}`;
    case "disk_loss":
      return `erase the disk of ${node}`;
    case "skew":
      return `change the clock of ${node}`;
    case "timeout":
      return `make a timer of ${node} run out`;
    case "conduct":
      return `make ${node} ${action.ways.length > 0 ? "misbehave" : "honest again"}`;
    case "garbage":
      return `send ${node} a malformed message`;
    case "join":
      return `add a ${action.learner ? "learner" : "node"}`;
    case "leave":
      return `ask ${node} to leave`;
    case "request": {
      const words = opWords(action.op);
      if (action.node == null) return `have ${client} ${words ? `ask to ${words}` : "send a request"}`;
      return `have ${client} ${words ? `ask ${node} to ${words}` : `send ${node} a request`}`;
    }
    case "pause_client":
      return `pause ${client}`;
    case "resume_client":
      return `resume ${client}`;
    case "skew_client":
      return `change the clock of ${client}`;
    case "cut_client":
      return isConnection(action) ? `add ${client}` : `cut off ${client} from ${nodesListed(action.nodes)}`;
    case "mend_client":
      return `connect ${client} to all nodes`;
    case "move":
    case "move_client":
      return `move ${action.do === "move" ? node : client} to ${action.site}`;
    case "reseed":
      return "change the random seed";
    default:
      return networkWords(action);
  }
}

/** @param {Action} action */
function networkWords(action) {
  switch (action.do) {
    case "isolate":
      return `cut off node ${action.node}`;
    case "partition": {
      const [first, ...others] = action.groups
        .filter((group) => group.length > 0)
        .map((it) => nodesListed(it));
      if (others.length > 1) return `split the network into ${others.length + 1} groups`;
      return first ? `cut off ${first} from ${others[0] ?? "the others"}` : "heal all links between nodes";
    }
    case "cut":
    case "mend": {
      const ends = action.one_way ? `from node ${action.from} to node` : `between nodes ${action.from} and`;
      return `${action.do} the link ${ends} ${action.to}`;
    }
    case "heal":
      return "heal all links";
    case "manual":
      return action.on ? "hold all messages" : "let messages travel again";
    case "deliver":
    case "drop":
    case "duplicate": {
      const from = action.from == null ? "" : ` from node ${action.from}`;
      const to = action.to == null ? "" : ` to node ${action.to}`;
      return `${action.do} ${action.kind ? `one ${action.kind}` : "a"} message${from}${to}`;
    }
    case "delay":
      return isHold(action) ? "hold a message" : `delay a message by ${duration(action.by_ms)}`;
    case "bandwidth":
      return "change the bandwidth";
    case "link": {
      const from = action.from == null ? "" : ` from node ${action.from}`;
      const to = action.to == null ? "" : ` to node ${action.to}`;
      const isLatency =
        action.latency_ms && [action.loss, action.duplicate, action.reorder].every((it) => it == null);
      const links = from && to ? "the link" : "the links";
      return `change ${isLatency ? "the latency of " : ""}${links}${from}${to}`;
    }
    default:
      return "change how links carry messages";
  }
}

/** The status that an action gives a node. @type {Record<string, NodeSummary["status"]>} */
const STATUS_AFTER = { crash: "crashed", restart: "up", pause: "paused", resume: "up" };

/**
 * One sentence about the rest of a script, or "". It leaves out what the user has already done, such as the crash of a
 * crashed node.
 * @param {import("./types").RemainingScript} script
 * @param {Pick<NodeSummary, "status">[]} nodes
 */
export function scriptSentence({ isOn, count, entries }, nodes) {
  if (count === 0) return "";
  const statuses = nodes.map(({ status }) => status);
  const telling = entries.filter(({ action }) => {
    const after = STATUS_AFTER[action.do];
    if (!after || !("node" in action) || action.node == null) return true;
    const before = statuses[action.node];
    statuses[action.node] = after;
    return before !== after;
  });
  const first = telling.slice(0, 2).map(({ text }) => text);
  if (first[0] === first[1]) first.length = Math.min(first.length, 1);
  const rest = count - (entries.length - telling.length) - first.length;
  const phrases = first.join(", then ") || "repeat what has already happened";
  return `It ${isOn ? "will" : "would"} ${phrases}${rest > 0 ? `, and do ${counted(rest, "more thing")}` : ""}.`;
}
