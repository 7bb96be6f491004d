// The headline that follows an action of the user.

import { actionWords, nodesListed } from "../../lib/format.js";

/** Returns the headline, and the node that it is about. @param {Action} action */
export function actionHeadline(action) {
  return { headline: `You ${pastTense(action)}`, node: "node" in action ? action.node : undefined };
}

/** @param {Action} action */
function pastTense(action) {
  const node = `node ${"node" in action ? action.node : ""}`;
  switch (action.do) {
    case "crash":
    case "restart":
      return `${action.do}ed ${node}`;
    case "pause":
    case "resume":
    case "remove":
      return `${action.do}d ${node}`;
    case "isolate":
      return `cut off ${node}`;
    case "partition":
      return action.groups.length === 2
        ? `cut off ${nodesListed(action.groups[0])} from ${nodesListed(action.groups[1])}`
        : "partitioned the network";
    case "cut":
    case "mend":
      return `${action.do === "cut" ? "cut" : "mended"} the link ${action.one_way ? `from node ${action.from} to node` : `between nodes ${action.from} and`} ${action.to}`;
    case "heal":
      return "healed all links";
    case "disk_loss":
      return `erased the disk of ${node}`;
    case "skew":
      return `changed the clock of ${node}`;
    case "timeout":
      return `triggered the timeout of ${node}`;
    case "request":
      return action.node == null ? "sent a request" : `sent a request to ${node}`;
    case "conduct":
      return `made ${node} ${action.ways.length > 0 ? "misbehave" : "follow the protocol"}`;
    case "join":
      return action.learner ? "added a learner" : "added a node";
    case "leave":
      return `asked ${node} to leave`;
    case "manual":
      return action.on ? "now deliver each message by hand" : "switched to automatic delivery";
    case "drop":
      return "dropped a message";
    case "deliver":
    case "delay":
      return `${action.do}ed a message`;
    case "duplicate":
      return "duplicated a message";
    case "pause_client":
    case "resume_client":
      return `${action.do === "pause_client" ? "paused" : "resumed"} client ${action.client}`;
    case "skew_client":
      return `changed the clock of client ${action.client}`;
    case "cut_client":
      return `cut off client ${action.client} from ${nodesListed(action.nodes)}`;
    case "mend_client":
      return `reconnected client ${action.client}`;
    default:
      return `changed the run: ${actionWords(action)}`;
  }
}
