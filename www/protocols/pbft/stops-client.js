// The stops between a client and the replicas: replies, the accepted result, and a request that is sent again.

import { capital, counted, duration } from "../../lib/format.js";
import { clientDoes } from "../../run/story/requests.js";
import { requestName } from "../common/operations.js";
import { joined } from "../common/step.js";
import { who } from "../common/telling.js";
import { clientOf, guaranteesOf, viewTimerOf } from "./cluster.js";
import { lieOf } from "./messages.js";
import { knowledgeOf, resultText } from "./record.js";
import { GROUP_MS, arriving, digestOf, each, followed, nodesWhere, nounOf, outlineOf } from "./step.js";
import { some, stopAt, theyDo } from "./step.js";

/** @typedef {import("./step.js").Step} Step */
/** @typedef {import("../../run/story/types").Telling} Telling */
/** @typedef {import("./record.js").Request} Request */

/** The followed request with this id. @param {Step} step @param {import("../../types").RequestId | undefined} id */
function requestAt(step, id) {
  const request = id && step.record.requests.get(requestName(id));
  return request && followed(step, request) ? { ...request, client: id.client, known: request } : undefined;
}

/** Shows the number at which a request was executed, if it was. @param {Step} step @param {Request} request @param {string[]} outline @returns {Pick<Telling, "mark" | "request">} */
function aboutReply(step, request, outline) {
  const place = step.record.executed.get(request.id ?? "");
  const focus = place && {
    number: place.seq,
    view: place.view,
    digest: digestOf(step, request),
    phase: "reply",
  };
  return { request: followed(step, request), mark: { outline, focus } };
}

/** The first reply with its result. @param {Step} step @returns {Telling | null} */
function replied(step) {
  const { moment, event, cluster } = step;
  const request = requestAt(step, event.notes?.reply?.request);
  if (!request || event.message === null) return null;
  const { client } = request;
  const { from } = event.notes?.reply ?? {};
  const same = clientOf(moment, client).replies.find((replies) => replies.from.includes(from));
  if (same?.from.length !== 1) return null;
  const isLie = lieOf(moment.message(event.message)) !== "";
  const result = resultText(request, same.result);
  const waits = `${clientDoes(moment, client, "wait")} for ${cluster.needed.replies} replies with the same result.`;
  return {
    name: isLie ? "A false reply" : "First reply",
    listed: isLie && "reason",
    isUnusual: isLie,
    headline: `Node ${from} ${isLie ? `lies to ${who(moment, client)}: it replies` : `replies to ${who(moment, client)}:`} “${result}”`,
    why: `${isLie ? "The reply is signed, and looks like a true one." : "One reply proves nothing, because its sender may be a liar."} ${waits}`,
    ...aboutReply(step, request.known, [`node ${from}`, `client ${client}`]),
    repeats: `reply ${request.id} ${result} ${from}`,
    claims: { replied: { node: from, isLie } },
  };
}

/** @param {Step} step @returns {Telling | null} */
function answered(step) {
  const { moment, event, cluster } = step;
  const request = requestAt(step, event.request);
  if (!request) return null;
  /** @type {number[]} */
  const ids = event.notes?.responders ?? [];
  const { tolerated, faulty, too_many_faults: hasTooMany } = cluster;
  const result = resultText(request, event.data?.result);
  const trust =
    ids.length <= tolerated
      ? "The rule that waits for more replies is left out."
      : hasTooMany
        ? `PBFT counts on ${tolerated === 0 ? "no liar" : `at most ${counted(tolerated, "liar")}`}, but here ${counted(faulty, "replica is", "replicas are")} faulty.`
        : tolerated > 0 &&
          `At most ${counted(tolerated, "replica")} may lie, so an honest one is among them.`;
  const does = clientDoes.bind(null, moment, request.client);
  return {
    name: `${does("get")} “${result}”`,
    headline: `${does("accept")} the result “${result}” for ${nounOf(moment, request)}`,
    why: joined(
      `${capital(some(ids))} ${ids.length === 1 ? "has sent it" : "have sent the same reply"}.`,
      trust,
    ),
    ...aboutReply(step, request.known, [...ids.map((id) => `node ${id}`), `client ${request.client}`]),
    claims: { responders: ids },
  };
}

/** @param {Step} step @returns {Telling | null} */
function retried(step) {
  const { moment, event } = step;
  const request = requestAt(step, event.request);
  if (!request) return null;
  const does = clientDoes.bind(null, moment, request.client);
  // Number 0 without a digest shows every open request that has no number yet.
  const order = knowledgeOf(moment).said.findLast(
    (each) => each.phase === "pre-prepare" && each.request === request.id,
  );
  const focus = order ? { number: order.seq, view: order.view, digest: order.digest } : { number: 0 };
  return {
    name: `${does("ask")} all replicas`,
    headline: `${does("have", "has")} no result yet, and ${request.client === moment.you ? "ask" : "asks"} all replicas`,
    why: `The primary may have failed, or may keep ${nounOf(moment, request)} to itself. A replica that has executed it replies again. Any other waits for it to be executed.`,
    request: followed(step, request),
    mark: { outline: [`client ${request.client}`], focus },
    repeats: `retry ${request.id}`,
  };
}

/** Whether a client's request is about to reach another backup. @param {Step} step */
const isAnotherDue = ({ moment }) =>
  arriving(moment, "Request").some(({ to }) => moment.nodes[to.node].role === "backup");

/** @param {Step} step @returns {Telling | null} */
function relayed(step) {
  const { moment, event, id, cluster } = step;
  const request = requestAt(step, event.notes?.relayed?.request);
  if (!request || isAnotherDue(step)) return null;
  const { view } = moment.nodes[id].glance;
  const hasBegun = (/** @type {NodeSummary} */ node) =>
    node.role === "backup" &&
    node.glance.view === view &&
    cluster.nodes[node.id].waiting === request.id &&
    (viewTimerOf(moment, node.id)?.set_ms ?? -Infinity) >= event.at_ms - GROUP_MS;
  const ids = nodesWhere(moment, hasBegun);
  const timer = ids.length > 0 && viewTimerOf(moment, ids[0]);
  if (!timer) return null;
  return {
    name: ids.length === 1 ? `Node ${ids[0]} forwards it` : "Backups forward it",
    headline: `${theyDo(moment, ids, "passes", "pass")} ${nounOf(moment, request)} on to the primary`,
    why: `Only node ${event.notes?.relayed.to} may give it a number. ${each(ids)} starts a timer: if the request is not executed in ${duration(timer.due_ms - timer.set_ms)}, it asks for another primary.`,
    request: followed(step, request),
    mark: {
      outline: outlineOf(moment, ids),
      focus: { number: 0, view, digest: digestOf(step, request.known) },
    },
    repeats: `relayed ${request.id}`,
    claims: { backups: { view, nodes: ids } },
  };
}

/** A replica replies without ordering the request. @param {"repeated" | "read"} note @returns {(step: Step) => Telling | null} */
const repliedAtOnce = (note) => (step) => {
  const { moment, event, id, cluster } = step;
  const request = requestAt(step, event.notes?.[note]);
  if (!request || arriving(moment, "Request").length > 0) return null;
  const noun = nounOf(moment, request);
  const words =
    note === "read"
      ? {
          name: "Read at once",
          headline: `Node ${id} answers ${noun} from its own state`,
          why: `A fast read gets no number. In return, the client needs ${cluster.needed.replies} replies that match.`,
        }
      : {
          name: "Reply again",
          headline: `Node ${id} has executed ${noun} already, and replies again`,
          why: joined(
            "A replica remembers its last reply to each client.",
            guaranteesOf(moment).executes_once && "So a repeated request takes effect only once.",
          ),
        };
  return { ...words, ...aboutReply(step, request.known, [`node ${id}`]), repeats: `${note} ${request.id}` };
};

export const clientStops = [
  stopAt({ kind: "answer" }, answered),
  stopAt({ kind: "deliver", rule: "await_replies" }, replied),
  stopAt({ kind: "retry" }, retried),
  stopAt({ kind: "deliver", rule: "relay_request" }, relayed),
  stopAt({ kind: "deliver", rule: "repeat_reply" }, repliedAtOnce("repeated")),
  stopAt({ kind: "deliver", rule: "read_at_once" }, repliedAtOnce("read")),
];
