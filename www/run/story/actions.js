// The words for an action of a script, for a timer and for a message.

import { capital, duration, listed, nodesListed, peerName, spaced } from "../../lib/format.js";
import { sidesOf } from "../words/gestures.js";
import { who } from "./requests.js";

/** @import { Done, Names } from "../words/gestures.js" */

/** The action of an event whose kind is "action". @param {TraceEvent} event */
export const actionOf = ({ name, data }) => /** @type {Done} */ ({ do: name, ...Object(data?.[name]) });

/** "view change timer". The key-value store keeps the released name of its requests' timer. @param {string} name */
export const timerWords = (name) => `${name === "patience" ? "request" : spaced(name)} timer`;

/**
 * The headline and the name of an action of a script, or of a random fault.
 * @param {TraceEvent} event
 * @param {Names} names
 * @param {number} [sender] the client that has sent a request, if the action names none
 */
export function scriptActionWords(event, names, sender) {
  const action = actionOf(event);
  const node = `Node ${event.node}`;
  const words = (/** @type {string} */ headline, name = headline) => ({ headline, name });
  switch (action.do) {
    case "crash":
      return words(`${node} has crashed`, `${node} crashes`);
    case "restart":
      return words(`${node} has restarted`, `${node} restarts`);
    case "pause":
      return words(`${node} is paused`, `${node} pauses`);
    case "resume":
      return words(`${node} runs again`, `${node} resumes`);
    case "isolate":
      return words(event.text, `Node ${action.node} is isolated`);
    case "partition": {
      const [few, rest] = sidesOf(action.groups);
      return words(
        `${capital(nodesListed(few))} ${few.length === 1 ? "is" : "are"} cut off from ${rest}`,
        "Partition",
      );
    }
    case "heal":
      return words("All links work again", "Links heal");
    case "request": {
      const op = names.op?.(action.op);
      const id = action.client ?? sender;
      const client = id === undefined ? "A client" : `Client ${id}`;
      return op
        ? words(`${client} asks to ${op}${names.at ?? ""}`, `${client}: ${op}${names.at ?? ""}`)
        : words(event.text, "A request");
    }
    case "link": {
      const { from, to, latency_ms, loss, duplicate, reorder } = action;
      const [least, most] = latency_ms ?? [];
      const isPlain =
        least !== undefined && least === most && [loss, duplicate, reorder].every((it) => it == null);
      const ends = `${from == null ? "" : ` from node ${from}`}${to == null ? "" : ` to node ${to}`}`;
      return words(isPlain ? `Messages${ends} now take ${duration(least)}` : event.text, "Link");
    }
    case "conduct":
      return action.ways.length > 0
        ? words(
            `${node} misbehaves: it ${conductWords(action.ways, names)}`,
            `${node} ${action.ways.includes("impersonate") ? "forges messages" : "misbehaves"}`,
          )
        : words(`${node} is honest again`);
    default:
      return words(event.text, "site" in action ? event.text : capital(spaced(action.do)));
  }
}

/** "sends nothing and lies to clients". @param {string[]} ways @param {Names} names */
const conductWords = (ways, { conducts = {} }) =>
  listed(ways.flatMap((way) => conducts[way] ?? [])) || "forges messages";

/** "“Vote for node 3” to node 1". @param {Moment} moment @param {MessageDetail} message @param {string} label */
export function messageWords(moment, { to }, label) {
  return `“${label}” to ${to.client === undefined ? peerName(to) : who(moment, to.client)}`;
}
