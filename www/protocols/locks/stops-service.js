// The stops at the nodes of the lock service: requests that arrive, leases that run out, and changes of the leader.

import { capital, duration } from "../../lib/format.js";
import { statusWords } from "../common/words.js";
import { lacksQuorum, lacksReplies, leadersOf, whyCannotWin } from "../raft/reach.js";
import { awaitedLock, guaranteesOf, sceneOf } from "./scene.js";
import { markOf } from "./stops-table.js";
import { whyLeaseLasts, whyOutOfReach, whyServiceStands } from "./waiting.js";
import { lockOfOp, opWords, personOf, sentences } from "./words.js";

/** @import { Decision, StepContext } from "../../run/story/types" */

/** The data of one of Raft's milestones. @param {TraceEvent} event @returns {any} */
const factOf = ({ fact }) => Object.values(fact ?? {})[0];

/** The followed request that an event delivers. @param {TraceEvent} event @param {Moment} moment @param {StepContext} context */
function deliveredRequest({ message }, moment, { requests }) {
  const id = message == null ? undefined : moment.message(message).request;
  return requests.find(({ client, serial }) => client === id?.client && serial === id.serial);
}

/** Outlines a node, and keeps the lock of an operation in the picture. @param {number | null} node @param {any} op @returns {Mark} */
const markAt = (node, op) => ({ outline: [`node ${node}`], focus: { lock: lockOfOp(op) } });

/** @type {Decision["tell"]} */
function appended(event, moment, context) {
  const request = deliveredRequest(event, moment, context);
  if (!request || event.node === null) return undefined;
  const [words = ""] = opWords(request.op);
  const lacking = lacksReplies(moment, event.node);
  return {
    request,
    name: `Node ${event.node} logs it`,
    headline: `Node ${event.node} adds ${personOf(moment, request.client).whose} request to its log`,
    why: sentences(
      `“${capital(words)}” takes effect only when a majority of the nodes has stored it.`,
      lacking,
    ),
    mark: markAt(event.node, request.op),
    claims: { leads: event.node },
  };
}

/** @type {Decision["tell"]} */
function redirected(event, moment, context) {
  const request = deliveredRequest(event, moment, context);
  // A waiting client repeats its request at each node in turn.
  if (!request || awaitedLock(sceneOf(moment), request.client) || whyServiceStands(moment)) return undefined;
  const { name, does } = personOf(moment, request.client);
  const replies = moment.flights.filter(({ to, sent }) => to === -request.client - 1 && sent === moment.now);
  const leader = replies.map(({ id }) => moment.message(id).body?.not_leader).find((id) => id != null);
  return {
    request,
    name: `Node ${event.node} redirects`,
    headline: `Node ${event.node} does not lead, so it turns ${name} away`,
    why:
      leader === undefined
        ? `Only a leader takes requests, and it knows of none. ${does("try")} the next node soon.`
        : `Only a leader takes requests. Its reply names node ${leader}.`,
    mark: markAt(event.node, request.op),
    repeats: `redirects ${request.client}`,
  };
}

/** @type {Decision["tell"]} */
function leaseRunsOut({ node, notes }, moment) {
  const { client } = /** @type {any[]} */ (notes?.due ?? []).find((op) => op.expire)?.expire ?? {};
  const scene = sceneOf(moment);
  const session = scene.table.sessions.find((each) => each.client === client);
  if (!session || node === null) return undefined;
  const { whose, does } = personOf(moment, client);
  const lock = session.holds[0] ?? session.waits_for;
  const cause = moment.pausedClients.has(client)
    ? `${does("are")} paused.`
    : whyOutOfReach(scene, client) ||
      (!moment.options.keep_alive && `${does("do")} not renew it automatically.`);
  return {
    name: "Lease runs out",
    headline: `${capital(whose)} lease runs out by node ${node}’s clock`,
    why: sentences(
      guaranteesOf(moment).honours_leases && `No renewal has taken effect for ${duration(session.ttl_ms)}.`,
      cause,
      lacksQuorum(moment, node) || "The leader writes the end into the log, so that all nodes agree on it.",
    ),
    mark: lock ? markOf(lock) : undefined,
    repeats: `runs out ${client}`,
    claims: { leads: node },
  };
}

/** @type {Decision["tell"]} */
function campaigned(event, moment, { previous }) {
  const { node: id, name } = event;
  if (id === null) return undefined;
  const hopeless = whyCannotWin(moment, id);
  // A pre-vote that can succeed leads to an election at once.
  if (name === "pre_campaigned" && !hopeless) return undefined;
  if (hopeless && previous?.repeats === "cannot win") return undefined;
  const fallen = moment.nodes.find(({ role, status }) => role === "leader" && status !== "up");
  const other = leadersOf(moment).find((leader) => !lacksQuorum(moment, leader.id));
  return {
    name: `Node ${id} stands`,
    headline: `Node ${id} asks for votes${hopeless ? ", and cannot win" : ""}`,
    why: sentences(
      !other && !hopeless && fallen && `Node ${fallen.id} ${statusWords(fallen)}.`,
      hopeless,
      other
        ? `Node ${other.id} still leads the lock service.`
        : `Without a leader, ${leadersOf(moment).length > 0 ? "its side" : "the service"} grants no lock and ends no lease.`,
    ),
    repeats: hopeless ? "cannot win" : "stands",
  };
}

/** @type {Decision["tell"]} */
function elected(event, moment) {
  const scene = sceneOf(moment);
  const hasLeases = scene.table.lock_count > 0;
  const lasts = scene.table.locks.map((lock) => whyLeaseLasts(scene, lock)).find(Boolean);
  const leases = !guaranteesOf(moment).restarts_leases
    ? "It should give each lease its full time again, but that rule is left out."
    : lasts
      ? `It cannot know how old the leases are. ${lasts}`
      : "It cannot know how old the leases are, so it gives each its full time again.";
  return {
    name: `Node ${event.node} leads`,
    headline: `Node ${event.node} is elected to lead the lock service`,
    why: hasLeases
      ? `Its log has every holder and queue. ${leases}`
      : `A majority has voted for it in term ${factOf(event).term}. It takes the clients’ requests now.`,
    claims: { leads: event.node },
  };
}

/** @type {Decision["tell"]} */
function steppedDown(event) {
  const { reason } = factOf(event);
  /** @type {Record<string, string | undefined>} */
  const reasons = {
    no_quorum: "It has not heard from a majority for a while.",
    removed: "It is no longer a member.",
  };
  return {
    name: `Node ${event.node} steps down`,
    headline: `Node ${event.node} no longer leads the lock service`,
    why: `${reasons[reason] ?? "It has heard of a later term."} Locks and queues stay as they are, because they are in the log.`,
  };
}

/** The most important first. @type {Decision[]} */
export const serviceStops = [
  { when: { kind: "milestone", name: "elected" }, tell: elected },
  { when: { kind: "milestone", name: "stepped_down" }, tell: steppedDown },
  { when: ["campaigned", "pre_campaigned"].map((name) => ({ kind: "milestone", name })), tell: campaigned },
  { when: { kind: "fire", rule: "propose_expiry" }, tell: leaseRunsOut },
  { when: { kind: "deliver", rule: "append_command" }, tell: appended },
  { when: { kind: "deliver", rule: "redirect" }, tell: redirected },
];
