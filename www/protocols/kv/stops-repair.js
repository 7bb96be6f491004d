// The stops of what brings replicas up to date: read repair, hinted handoff and syncs. And the end of a tombstone.

import { capital, lowerFirst, nodesListed } from "../../lib/format.js";
import { DOOMED } from "../../run/picture/chosen-messages.js";
import { actionOf } from "../../run/story/actions.js";
import { statusWords } from "../common/words.js";
import { deliveredWith } from "../common/step.js";
import { guaranteesOf, replicasOf } from "./cluster.js";
import { hasManyKeys } from "./key-cards.js";
import { keptOf } from "./scene.js";
import { focusOn, joined, milestone, receiversOf, stopAt } from "./step.js";
import { UNUSUAL, holding, mergeOf } from "./stops-writes.js";
import { byCount, keyWords, values } from "./words.js";

/** @typedef {import("./step.js").Step} Step */

/** The picture of a key that moves. Among many keys, it shows them all. @param {Moment} moment @param {string} key */
const focusOnMove = (moment, key) => (hasManyKeys(moment) ? { key, keys: true } : focusOn(key));

/** Whether another merge of this step is about the key that is shown. @param {Step} step */
function yieldsToShown({ context: { events, previous }, fact }) {
  const shown = previous?.mark.focus?.key;
  return (
    shown && fact.item.key !== shown && events.some((each) => Object(each.fact?.took).item?.key === shown)
  );
}

/** A node has got versions outside a write. @param {Step} step */
function merged(step) {
  const { moment, fact, id } = step;
  if (fact.way === "store" || yieldsToShown(step)) return null;
  const { name, headline, why } = mergeOf(step);
  const { key } = fact.item;
  const source = {
    read: "Its own read has found versions that it lacked.",
    repair: `A read at node ${fact.from} has found that it was behind.`,
    handoff: `Node ${fact.from} has handed the key over.`,
    sync: `This comes from its sync with node ${fact.from}.`,
  }[/** @type {"read" | "repair" | "handoff" | "sync"} */ (fact.way)];
  const isConflict = fact.item.versions.length > 1;
  const isRepair = fact.way === "read" || fact.way === "repair";
  return {
    name: isRepair ? `Node ${id} is repaired` : name,
    headline: isRepair ? `Read repair: ${lowerFirst(headline)}` : headline,
    ...{ ...UNUSUAL, why: joined(source, why), claims: holding(step, fact.item) },
    mark: { focus: isConflict || isRepair ? focusOn(key) : focusOnMove(moment, key) },
    repeats: `${fact.way} ${isConflict} ${moment.scenario.clients?.count ? "" : id}`,
  };
}

/** @param {Step} step */
function repairs(step) {
  const { moment, id, fact } = step;
  const to = receiversOf(step, "Repair");
  const [first] = step.sent().filter(({ kind }) => kind === "Repair");
  if (!first || moment.scenario.clients?.count) return null;
  return {
    name: "Read repair",
    headline: `Node ${id} starts a read repair of ${keyWords(fact.key)}`,
    why: `The ${byCount(to, "response", "responses")} of ${nodesListed(to)} lacked a write. So node ${id} sends ${values(Object(first.body).item.versions)} there.`,
    mark: { focus: focusOn(fact.key) },
    claims: { key: fact.key },
  };
}

/** @param {Step} step */
function handedOver({ moment, id, fact: { key, to } }) {
  if (keptOf(moment, id, key) || replicasOf(moment, key).includes(id)) return null;
  return {
    name: "Handoff done",
    headline: `Node ${id} has handed ${keyWords(key)} over to node ${to}`,
    why: `Node ${id} is no replica of this key. It has kept it until a replica confirmed it, and now deletes its copy.`,
    mark: { focus: focusOnMove(moment, key) },
    claims: { key, holds: { node: id, ids: [] } },
    repeats: "handed over",
  };
}

/** The start of a sync that the user or a script has asked for. @type {import("./step.js").Decision} */
const syncAsked = {
  when: { kind: "action", name: "timeout" },
  tell(event, moment, { isByUser, events, previous }) {
    const { node } = event;
    const fired = events.findLast(({ kind, name }) => kind === "fire" && name === "anti_entropy");
    const flight = moment.flights.find(({ id }) => moment.message(id).sent_by === fired?.id);
    if (!flight || actionOf(event).no_effect) return null;
    const peer = moment.nodes[flight.to];
    const pair = nodesListed([Number(node), peer.id].sort((a, b) => a - b));
    const obstacle =
      flight.flags & DOOMED
        ? "But the message does not get through."
        : peer.status !== "up" && `But node ${peer.id} ${statusWords(peer)}.`;
    return {
      name: `Sync ${pair}`,
      headline: isByUser ? `You asked ${pair} to sync` : `${capital(pair)} start to sync`,
      why: joined(`Node ${node} sends one hash of all keys that both should store.`, obstacle),
      mark: { messages: [{ id: flight.id }], focus: { ...previous?.mark.focus, quorums: false } },
    };
  },
};

/** Whether a comparison was started by an action, and not by a node's own timer. @param {Step} step */
function isAskedFor({ moment, message }) {
  const eventAt = (/** @type {number} */ id) => moment.trace(id, id + 1)[0];
  const { cause } = eventAt(Number(message?.sent_by));
  return cause != null && eventAt(cause).kind === "action" && eventAt(cause).name === "timeout";
}

/** @param {Step} step */
function compared(step) {
  const { id, from } = step;
  if (!isAskedFor(step)) return null;
  const pair = capital(nodesListed([id, from].sort((a, b) => a - b)));
  return step.uses("same_data")
    ? {
        name: "Same data",
        headline: `${pair} have the same data`,
        why: "Their hashes are equal, so neither has anything to send. Siblings stay until a client resolves them.",
      }
    : {
        name: "The data differs",
        headline: `${pair} find that their data differs`,
        why: `The hashes are not equal. Node ${id} sends finer ones, so that only the keys that differ have to travel.`,
      };
}

/** @param {Step} step */
function reaped({ id, fact: { item }, moment, context }) {
  if (context.previous?.claims?.reaped === item.key) return null;
  return {
    name: "Tombstone removed",
    headline: `Node ${id} removes the tombstone of ${keyWords(item.key)}`,
    why: !guaranteesOf(moment).asks_before_reaping
      ? "It should first ask every node, but that rule is left out. A node that was away can bring the value back."
      : guaranteesOf(moment).refuses_old_messages
        ? "It has outlived its grace time, and all nodes have agreed twice that they have no older value."
        : "No node has an older value. But a rule is left out, so an old message can bring one back.",
    mark: { focus: focusOn(item.key) },
    claims: { key: item.key, reaped: item.key, holds: { node: id, ids: [] } },
    repeats: "reaped",
  };
}

/** @param {Step} step */
function refusedAsOld({ id, from, message }) {
  return {
    name: "Too old",
    headline: `Node ${id} refuses a message from node ${from} as too old`,
    why: joined(
      "It may be from before a delete, and could bring a deleted value back.",
      message?.kind === "Entries" ? "The next sync can succeed." : "The sender learns the current heartbeat.",
    ),
    repeats: "too old",
  };
}

/** The most important first. */
export const repairStops = [
  syncAsked,
  stopAt(milestone("took"), merged),
  stopAt(milestone("repaired"), repairs),
  stopAt(milestone("handed_over"), handedOver),
  stopAt(deliveredWith("same_data", "different_data"), compared),
  stopAt(milestone("reaped"), reaped),
  stopAt({ kind: "deliver", rule: "refuse_old_message" }, refusedAsOld),
];
