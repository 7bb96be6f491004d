// The stops of a get, and those that any request can have: forwarding, stand-ins, and a missed quorum.

import { capital, lowerFirst, nodesListed } from "../../lib/format.js";
import { clientDoes } from "../../run/story/requests.js";
import { tellViolation } from "../../run/story/stop-writer.js";
import { who, whose } from "../common/telling.js";
import { guaranteesOf, replicasOf } from "./cluster.js";
import { operationOf, quoted } from "./events.js";
import { historyOf, keyOf, notesOf } from "./history.js";
import { WRONG_MERGES } from "./reasons.js";
import { keptOf } from "./scene.js";
import {
  copiesOf,
  focusOn,
  isFollowed,
  isWatched,
  joined,
  milestone,
  receiversOf,
  stopAt,
  writeWords,
  writesOf,
} from "./step.js";
import { lacksQuorum } from "./waiting.js";
import { MADE, byCount, inStoredOrder, keyWords, values } from "./words.js";

/** @import { RequestId } from "../../types" */
/** @typedef {import("./events.js").Value} Value */
/** @typedef {import("./step.js").Step} Step */
/** @typedef {import("./step.js").Decision} Decision */
/** @typedef {import("./step.js").Telling} Telling */

/** The request that has arrived, from its client or from another node. @param {Step} step @returns {RequestId | undefined} */
const arrivedAt = ({ message, body }) =>
  (message?.kind === "Forward" ? body.id : message?.request) ?? undefined;

/**
 * Makes a decision for a followed request that arrives at a node.
 * @param {RuleName} rule
 * @param {(step: Step, key: string, request: RequestId) => Telling} tell
 */
const onRequest = (rule, tell) =>
  stopAt({ kind: "deliver", rule }, (step) => {
    const id = arrivedAt(step);
    const request = step.context.requests.find(
      ({ client, serial }) => client === id?.client && serial === id.serial,
    );
    const key = request && keyOf(request.op);
    if (!request || key === undefined) return null;
    return { request, mark: { focus: focusOn(key, request) }, claims: { key }, ...tell(step, key, request) };
  });

/** The followed request for which a node has a call that still waits. @param {Step} step @param {number} node @param {(call: KvView["calls"][number]) => boolean} fits */
function callAt({ moment, context }, node, fits) {
  for (const call of /** @type {KvView} */ (moment.detail(node).view).calls.filter(fits)) {
    const request = context.requests.find(
      ({ client, op }) => client === call.client && keyOf(op) === call.key,
    );
    if (request) return { call, request };
  }
  return undefined;
}

/** What a read returns, in words. @param {{ values: Value[], versions?: { value: Value }[] }} found */
const resultWords = (found) => values(inStoredOrder(found).map((value) => ({ value })));

/** The confirmed write that a read has missed. @param {Moment} moment @param {TraceEvent} event it has the note */
function missedBy(moment, event) {
  const note = notesOf(event).missed;
  const [write] = writesOf(moment, note ? [note.write] : []);
  return note && write && { write, isOvertaken: note.is_overtaken };
}

/** @param {Step} step */
function answered(step) {
  const { moment, event, fact, id, options, context } = step;
  const { request, key, item } = fact;
  if (!isFollowed(step, request.client)) return null;
  const nodes = (notesOf(event).answered?.responders ?? []).toSorted((a, b) => a - b);
  const missed = context.events.map((each) => missedBy(moment, each)).find(Boolean);
  const made = item?.conflict && MADE[options.resolver];
  const count =
    nodes.length === 1 && options.r === 1
      ? "With R = 1, it waits for no other node."
      : `${capital(nodesListed(nodes))} ${byCount(nodes, "has", "have")} responded, and R = ${options.r}.`;
  const finding = made
    ? `It finds ${values(item.versions)}, and returns ${made}.`
    : missed && !missed.isOvertaken
      ? `It does not find ${values([missed.write])}, although that write was confirmed.`
      : item?.conflict
        ? "No version replaces another, so it returns them all."
        : item && fact.values.length === 0
          ? "The key was deleted."
          : !options.mutant &&
            options.r + options.w > moment.nodes.length &&
            "R + W > N, so read and write quorums overlap.";
  const repaired = receiversOf(step, "Repair");
  return {
    name: "Read quorum",
    headline: `Node ${id} finds ${resultWords({ values: fact.values, versions: item?.versions })} for ${keyWords(key)}`,
    why: joined(count, finding, repaired.length > 0 && `Read repair updates ${nodesListed(repaired)}.`),
    request,
    mark: { focus: focusOn(key, request) },
    claims: { key, quorum: { kind: "read", node: id, nodes } },
  };
}

/** The response to a get. @type {Decision} */
const got = {
  when: { kind: "answer" },
  tell(event, moment, context) {
    const { request, data } = event;
    const key = operationOf(event)?.get;
    const missed = missedBy(moment, event);
    if (
      !request ||
      key === undefined ||
      !(missed ? isWatched : isFollowed)({ moment, context }, request.client)
    )
      return null;
    const { found } = /** @type {{ found: import("../../pkg/types.js").KvFound }} */ (data?.result);
    const does = clientDoes.bind(null, moment, request.client);
    const gets = request.client === moment.you ? "get" : "gets";
    const reads = `${does("read")} ${keyWords(key)} and ${gets} ${resultWords(found)}`;
    const mark = { focus: focusOn(key, request) };
    const common = { request, mark, claims: { key, found: found.values } };
    if (missed) {
      const client = `client ${request.client}`;
      const what = missed.write.value === null ? "a delete" : quoted(missed.write.value);
      const cause = missed.isOvertaken
        ? "That write has lost to a later timestamp."
        : "No node in the read quorum had it.";
      return {
        ...{ ...common, name: "Stale read", repeats: "stale read", listed: "reason", isUnusual: true },
        headline: `Stale read: ${lowerFirst(reads)}`,
        why: `The store had confirmed ${what} before this read began. ${cause}`,
        mark: { ...mark, outline: [], wrong: [client], notes: { [client]: `Stale: missed ${what}` } },
      };
    }
    const [name, why] = found.conflict
      ? [
          "Siblings returned",
          `The versions are concurrent, so the store cannot choose. ${capital(whose(moment, request.client))} next put replaces all of them.`,
        ]
      : found.values.length > 0
        ? [
            "Value returned",
            `${does("have", "has")} seen this version now, so ${whose(moment, request.client)} next put or delete replaces it.`,
          ]
        : [
            "Nothing found",
            found.versions.length > 0
              ? "The key was deleted."
              : "No node that responded has a value for this key.",
          ];
    const isKept = !guaranteesOf(moment).drops_replaced && found.values.length > 0;
    return { ...common, name, why: (isKept && WRONG_MERGES.keep_dominated) || why, headline: reads };
  },
};

/** @param {Step} step */
function reported(step) {
  const { moment, id, from, body } = step;
  const waiting = callAt(step, from, ({ key, kind, done }) => key === body.key && kind === "read" && !done);
  if (!waiting) return null;
  const { call, request } = waiting;
  const versions = keptOf(moment, id, body.key)?.versions ?? [];
  return {
    name: `Node ${id} reports`,
    headline: `Node ${id} reports ${values(versions)} for ${keyWords(body.key)}`,
    why: `A node reports what it has, and cannot know whether that is the newest. Its response has yet to reach node ${from}, which needs ${call.needed - call.heard.length} more.`,
    request,
    mark: { focus: focusOn(body.key, request) },
    claims: { key: body.key, holds: { node: id, ids: versions.map((each) => each.id) } },
  };
}

/** @param {Step} step */
function missedQuorum(step) {
  const { moment, event, fact, id } = step;
  const { request, key, have, need } = fact;
  if (!isWatched(step, request.client)) return null;
  const known = historyOf(moment).writes.get(`c${request.client}#${request.serial}`);
  const write = known && known.event < moment.position ? known : undefined;
  const holders = write ? copiesOf(moment, write).holders : [];
  const what = write ? writeWords(moment, write) : `${whose(moment, request.client)} get of ${keyWords(key)}`;
  return {
    name: "Quorum missed",
    headline: `Node ${id} gives up on ${what}`,
    why: joined(
      `It has ${have} of the ${need} responses that it needs, so it sends no answer.`,
      holders.length > 0 &&
        `Nothing is undone: ${nodesListed(holders)} ${byCount(holders, "keeps", "keep")} the write.`,
    ),
    ...{ request, isStuck: true, ...(!isFollowed(step, request.client) && { repeats: "quorum missed" }) },
    mark: { focus: focusOn(key, request) },
    claims: {
      key,
      quorum: { kind: write ? "write" : "read", node: id, nodes: notesOf(event).quorum_missed?.responders },
    },
  };
}

/** @param {Step} step */
function askedStandIns(step) {
  const { moment, id, view } = step;
  const [message] = step.sent().filter(({ kind }) => kind === "Store" || kind === "Fetch");
  const body = /** @type {{ key?: string, item?: { key: string } } | undefined} */ (message?.body);
  const key = body?.key ?? body?.item?.key;
  const call = view.calls.findLast((each) => each.key === key && isFollowed(step, each.client));
  if (!call) return null;
  const standIns = receiversOf(step, message.kind);
  const silent = call.asked.filter((node) => !call.heard.includes(node) && !standIns.includes(node));
  const serial = moment.requestsOf(call.client).findLast(({ op }) => keyOf(op) === key)?.serial ?? 0;
  const request = { client: call.client, serial };
  return {
    name: "A stand-in is asked",
    headline: `Node ${id} asks ${nodesListed(standIns)} to stand in for ${keyWords(call.key)}`,
    why: `${capital(nodesListed(silent.sort((a, b) => a - b)))} ${byCount(silent, "has", "have")} not responded. With a sloppy quorum, the next node on the ring takes the place of a silent one.`,
    request,
    mark: { focus: focusOn(call.key, request) },
    claims: { key },
  };
}

/** A violation turns the picture to its key. @type {Decision} */
export const violated = {
  when: { kind: "violation" },
  tell({ id }, { violations }) {
    const violation = violations.find(({ event }) => event === id);
    const isFirst = violations.find(({ invariant }) => invariant === violation?.invariant) === violation;
    const key = violation?.subject.key;
    return (
      isFirst && key !== undefined && violation && tellViolation(violation, { focus: { key, keys: false } })
    );
  },
};

/** So does an action on a message that names a key. @type {Decision} */
export const handled = {
  when: ["drop", "deliver", "duplicate", "delay"].map((name) => ({ kind: "action", name })),
  tell({ name, data }, moment, { common }) {
    const { message } = /** @type {{ message?: number }} */ (data?.[name] ?? {});
    const { body, request } = message == null ? {} : moment.message(message);
    const { item, key = item?.key ?? keyOf(request?.op ?? Object(body).op) } = Object(body);
    const words = typeof key === "string" && common();
    if (!words) return null;
    const why = {
      drop: "Its sender is not told.",
      duplicate: joined(
        "Both copies travel on their own.",
        !moment.options.mutant && "Merging the same versions twice changes nothing.",
      ),
      delay: "Other messages can overtake it. A coordinator waits only until its timeout.",
      deliver: "It arrives at once.",
    }[name];
    return {
      ...words,
      why: String(why),
      mark: { ...words.mark, focus: { key, keys: false } },
      claims: { key },
    };
  },
};

/** The most important first. */
export const requestStops = [
  stopAt(milestone("answered"), answered),
  stopAt(milestone("quorum_missed"), missedQuorum),
  got,
  onRequest("forward_request", (step, key, { client }) => ({
    name: `Node ${step.id} forwards it`,
    headline: `Node ${step.id} is no replica of ${keyWords(key)}`,
    why: `The ring puts this key on ${nodesListed(replicasOf(step.moment, key).toSorted((a, b) => a - b))}. So it passes ${whose(step.moment, client)} request on to ${nodesListed(receiversOf(step, "Forward"))}.`,
  })),
  onRequest("start_read", (step, key, { client }) => {
    const { moment, id, options } = step;
    const lacks = lacksQuorum(moment, id, client);
    return {
      name: `Node ${id} asks around`,
      headline: `Node ${id} asks ${nodesListed(receiversOf(step, "Fetch"))} for ${keyWords(key)}`,
      why: joined(
        `It has ${values(keptOf(moment, id, key)?.versions ?? [])} itself, but another node may know more.`,
        lacks ||
          `It answers ${who(moment, client)} once R = ${options.r} nodes have responded, itself included.`,
      ),
      isStuck: Boolean(lacks),
    };
  }),
  onRequest("resend_write", ({ id }, key) => ({
    name: "A known write",
    headline: `Node ${id} recognises this write to ${keyWords(key)}`,
    why: "It has the version of an earlier attempt. So it makes no second one, and only collects a quorum.",
  })),
  stopAt({ kind: "deliver", rule: "report_versions" }, reported),
  stopAt({ kind: "fire", rule: "ask_stand_ins" }, askedStandIns),
  stopAt({ kind: "deliver", rule: "ignore_extra_response" }, ({ id, from, message }) =>
    message?.copy
      ? {
          name: "Counted once",
          headline: `Node ${id} ignores the second response of node ${from}`,
          why: "A quorum consists of different nodes, so each one counts once.",
        }
      : null,
  ),
];
