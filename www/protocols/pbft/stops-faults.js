// The stops about faults: a new liar, a lost primary or quorum, a refused message, and a guarantee that breaks.

import { counted } from "../../lib/format.js";
import { clientDoes } from "../../run/story/requests.js";
import { joined } from "../common/step.js";
import { guaranteesOf, viewOf } from "./cluster.js";
import { lieOf } from "./messages.js";
import {
  alike,
  followed,
  arriving,
  milestone,
  nodesWhere,
  nounOfDigest,
  outlineOf,
  some,
  stopAt,
  theyDo,
} from "./step.js";
import { replacementWords, whyNoQuorum } from "./waiting.js";
import { toleranceWords } from "./words.js";

/** @typedef {import("./step.js").Step} Step */
/** @typedef {import("../../run/story/types").Telling} Telling */

/** What a new liar will do. `to` names its audience. @type {Record<string, (to: string, isPrimary: boolean) => string>} */
const PLANS = {
  equivocate: (to, isPrimary) =>
    isPrimary
      ? `It will tell ${to} a false number for each request.`
      : `Its votes to ${to} will not match its own log.`,
  forge: (to, isPrimary) =>
    isPrimary ? `It will send ${to} forged requests.` : `Its votes to ${to} will have invalid signatures.`,
  silent: (to) => `It will send nothing to ${to}.`,
  wrong_reply: () => "It will give clients false results.",
  lie_view_change: () => "In a view change, it will hide what it has prepared.",
};

/** Each refusal by its rule: what is refused, and why. @type {Record<string, [what: string, why: string]>} */
const REFUSALS = {
  refuse_unsigned_request: [
    "a forged request",
    "It lacks the client’s signature. A primary can order requests, but it cannot invent them.",
  ],
  refuse_bad_signature: [
    "a message with an invalid signature",
    "Without a valid signature, anybody could have written it. So it does not count.",
  ],
  refuse_bad_authenticator: [
    "a message with an invalid authenticator",
    "Anybody could have written it. So it does not count.",
  ],
  refuse_bad_proofs: [
    "a view change without proof",
    "It reports a prepared request, but the votes for that are not genuine.",
  ],
  refuse_other_digest: [
    "a pre-prepare with a false digest",
    "The digest does not belong to the request that comes with it.",
  ],
  refuse_not_primary: ["a pre-prepare from a backup", "Only the primary of a view gives out numbers."],
  refuse_null_request: ["an empty request", "Only a new view may leave a number empty."],
  refuse_second_request: [
    "a second request for one number",
    "A replica accepts one request for each number of a view. So it never votes for two.",
  ],
};

/** @param {Step} step @returns {Telling | null} */
function madeLiar({ moment, id, context, cluster }) {
  const common = context.common();
  const { conduct, role } = moment.nodes[id];
  const ways = conduct.filter((way) => way !== "collude");
  if (!common || !context.isByUser) return null;
  if (conduct.length === 0)
    return {
      ...common,
      why: "It follows the protocol again. It still counts as faulty, because its lies may be in the logs of others.",
    };
  const { audience } = cluster.nodes[id];
  const plan = ways.length === 1 && (audience || ways[0] !== "equivocate") ? PLANS[ways[0]] : undefined;
  const allies = conduct.includes("collude")
    ? nodesWhere(moment, (node) => node.id !== id && node.conduct.includes("collude"))
    : [];
  return {
    ...common,
    name: `You made node ${id} lie`,
    headline: `You made node ${id}${role === "primary" ? ", the primary," : ""} a liar`,
    why: joined(
      plan?.(audience ? some(audience.filter((node) => node !== id)) : "the others", role === "primary"),
      allies.length > 0 && `It works with ${some(allies)}.`,
      toleranceWords(moment),
      context.requests.length === 0 && "Send a request to see what happens.",
    ),
  };
}

/** A fault after which too few replicas work together. @type {import("../../run/story/types").Decision} */
const lostQuorum = {
  when: ["crash", "pause", "isolate", "partition", "cut"].map((name) => ({ kind: "action", name })),
  tell(_, moment, { common }) {
    const reason = whyNoQuorum(moment);
    const words = reason && common();
    return words ? { ...words, why: reason } : null;
  },
};

/** A primary restarts after the others have replaced it. @param {Step} step @returns {Telling | null} */
function formerPrimary({ moment, id, context }) {
  const { role, glance } = moment.nodes[id];
  const later = moment.nodes.find((node) => node.role === "primary" && node.glance.view > glance.view);
  const common = context.common();
  if (!common || role !== "primary" || !later) return null;
  return {
    ...common,
    why: `Its disk says that it is the primary of view ${glance.view}. It does not know yet that node ${later.id} has begun view ${later.glance.view}. Replicas in that view ignore its proposals.`,
  };
}

/** The backups have no heartbeat to miss. @param {Step} step @returns {Telling | null} */
function lostPrimary({ moment, id, context, cluster }) {
  const common = context.common();
  const { role, glance } = moment.nodes[id];
  const isReplaced = moment.nodes.some(
    (node) => node.glance.view > glance.view && node.role !== "changing view",
  );
  const isIdle =
    cluster.nodes.every(({ wait }) => !wait) &&
    moment.clientStates().every(({ waiting, is_automatic }) => !waiting && !is_automatic);
  if (!common || role !== "primary" || isReplaced || !isIdle || moment.nodes.length === 1) return null;
  return {
    ...common,
    why: `It is the primary, but PBFT has no heartbeats. ${replacementWords(moment)}`,
  };
}

/** @param {Step} step @returns {Telling | null} */
function diverged({ moment, event, record, cluster }) {
  const violation = moment.violations.find(({ invariant }) => invariant === "agreement");
  if (violation?.event !== event.id || violation.nodes.length < 2) return null;
  const seq = violation.subject.slot ?? 0;
  const [one, other] = violation.nodes.toSorted(
    (a, b) => Number(b === event.node) - Number(a === event.node),
  );
  const [own, others] = [one, other].map((id) => record.committed[id]?.[seq]);
  if (!own || !others || own === others) return null;
  const cause = !cluster.has_commit_phase
    ? "Without the commit phase, a replica executes a request that the next view may not keep."
    : toleranceWords(moment);
  return {
    name: "Replicas disagree",
    headline: `Nodes ${Math.min(one, other)} and ${Math.max(one, other)} have executed different requests as number ${seq}`,
    why: `Node ${one} has ${nounOfDigest(moment, own)} there, and node ${other} has ${nounOfDigest(moment, others)}. Neither can take it back. ${cause}`,
    mark: { outline: [], wrong: [`node ${one}`, `node ${other}`], focus: { number: seq, phase: "executed" } },
    claims: { differ: { seq, nodes: [one, other] } },
  };
}

/** @param {Step} step @returns {Telling | null} */
function deceived({ moment, event }) {
  const violation = moment.violations.find(({ invariant }) => invariant === "reply correctness");
  const [client] = violation?.subject.clients ?? [];
  if (violation?.event !== event.id || client === undefined) return null;
  return {
    name: "A false result",
    headline: `${clientDoes(moment, client, "have", "has")} accepted a false result`,
    why: `The honest replicas execute number ${violation.subject.slot} with another result. ${toleranceWords(moment)}`,
    mark: {
      outline: [],
      wrong: [`client ${client}`],
      focus: { number: violation.subject.slot, phase: "reply" },
    },
  };
}

/** @param {Step} step @returns {Telling | null} */
function committedEarly({ moment, event, id }) {
  const violation = moment.violations.find(({ invariant }) => invariant === "certificate validity");
  if (violation?.event !== event.id || violation.subject.case !== "committed_early") return null;
  const { slot: number, epoch: view } = violation.subject;
  const digest = viewOf(moment, id).log.find(({ seq }) => seq === number)?.digest ?? undefined;
  return {
    name: "Unsafe commit",
    headline: `Node ${id} commits number ${number}, which too few honest replicas have prepared`,
    why: joined(
      "A view change could miss them all, and give the number to another request.",
      moment.options.mutant ? "One of PBFT’s rules is left out." : toleranceWords(moment),
    ),
    mark: { outline: [], wrong: [`node ${id}`], focus: { number, view, digest, phase: "commit" } },
  };
}

/** The message of this step, unless the same lie is about to reach another honest replica. @param {Step} step */
function lastOfItsKind({ moment, context, id }) {
  const input = context.events.find(({ kind }) => kind === "deliver")?.message;
  if (input == null) return null;
  const message = /** @type {MessageDetail & { body: any }} */ (moment.message(input));
  const lie = lieOf(message);
  const isSame = (/** @type {ReturnType<typeof arriving>[number]} */ other) =>
    other.from.node === message.from.node &&
    other.to.node !== id &&
    other.body.seq === message.body?.seq &&
    lieOf(other) === lie;
  return lie && arriving(moment, message.kind).some(isSame) ? null : message;
}

/** The picture of a message's number, if it has one. @param {any} body of the message @param {string} kind @returns {Mark["focus"]} */
function focusOn(body, kind) {
  const phase = { PrePrepare: "pre-prepare", Prepare: "prepare", Commit: "commit" }[kind];
  return phase ? { number: body.seq, view: body.view, phase } : undefined;
}

/** @param {Step} step @returns {Telling | null} */
function refused(step) {
  const { moment, event } = step;
  const rule = event.rules?.find((name) => name in REFUSALS);
  const message = rule && lastOfItsKind(step);
  if (!message) return null;
  // An honest replica that sends a new view's empty number again does no wrong.
  if (rule === "refuse_null_request" && !lieOf(message)) return null;
  const [what, why] = REFUSALS[rule];
  const ids = alike(step);
  if (step.context.previous?.claims?.refuses?.rule === rule) return null;
  return {
    name: ids.length === 1 ? `Node ${ids[0]} refuses` : "Replicas refuse it",
    headline: `${theyDo(moment, ids, "refuses", "refuse")} ${what}`,
    why: joined(message.from.node !== undefined && `It comes from node ${message.from.node}.`, why),
    mark: {
      outline: outlineOf(moment, ids),
      focus: focusOn(message.body, message.kind),
      messages: [{ id: message.id, wrong: true }],
    },
    request: step.context.requests[0],
    repeats: rule,
    claims: { refuses: { nodes: ids, rule } },
  };
}

/** @param {Step} step @returns {Telling | null} */
function conflicted(step) {
  const { moment, id, fact, context, cluster } = step;
  const slot = viewOf(moment, id).log.find(({ seq }) => seq === fact.seq);
  const isNews = context.previous?.repeats !== "conflict" && !context.events[0].notes?.accepted;
  const isFollowed = followed(step, step.record.digests.get(slot?.digest ?? ""));
  const message = isNews && isFollowed && !cluster.nodes[id].is_faulty && lastOfItsKind(step);
  if (!slot?.digest || !message) return null;
  const has = slot.prepared
    ? "It has prepared its own without that vote."
    : `So far that is ${slot.prepares.length} of the ${counted(cluster.needed.prepares, "vote")} that it needs.`;
  return {
    name: "Votes do not match",
    headline: `Node ${id} sees that node ${fact.by} names another request for number ${fact.seq}`,
    why: guaranteesOf(moment).checks_digests
      ? `It has ${nounOfDigest(moment, slot.digest)} there, and counts only the votes for that. ${has}`
      : "It should count only the votes for its own request, but that rule is left out.",
    mark: {
      outline: [`node ${id}`],
      focus: { number: fact.seq, view: fact.view, digest: slot.digest, phase: "prepare" },
      messages: [{ id: message.id }],
    },
    request: context.requests[0],
    repeats: "conflict",
    claims: { accepted: [{ view: fact.view, seq: fact.seq, digest: slot.digest, nodes: [id] }] },
  };
}

/** These come before all other stops. */
export const faultStops = [
  stopAt({ kind: "violation", name: "agreement" }, diverged),
  stopAt({ kind: "violation", name: "reply correctness" }, deceived),
  stopAt({ kind: "violation", name: "certificate validity" }, committedEarly),
  stopAt({ kind: "action", name: "conduct" }, madeLiar),
  stopAt({ kind: "action", name: "restart" }, formerPrimary),
  lostQuorum,
  stopAt(
    ["crash", "pause", "isolate"].map((name) => ({ kind: "action", name })),
    lostPrimary,
  ),
];

export const refusalStops = [
  stopAt({ kind: "ignore", rule: "refuse_message" }, refused),
  stopAt(milestone("conflict"), conflicted),
];
