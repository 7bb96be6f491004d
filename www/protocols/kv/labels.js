// The labels of the store's messages. Gossip, comparisons and messages about other keys are routine.

import { foundValues } from "./client-row.js";
import { originOf } from "./events.js";
import { keyOf } from "./history.js";
import { showsKeys } from "./key-cards.js";
import { READ_COLOUR, colourOfWrite, sceneOf } from "./scene.js";
import { cardText } from "./version-cards.js";
import { assignment, keyWords } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./events.js").Item} Item */
/** @typedef {OneOf<import("../../pkg/types.js").KvStoreOp>} Operation */

/** @type {Record<string, string>} */
const ROUTINE = {
  Gossip: "Heartbeat",
  GossipReply: "Heartbeat",
  Compare: "Same data?",
  Branches: "These ranges differ",
  Leaves: "These keys differ",
  Stored: "Stored",
  HandedOff: "Received",
  TooOld: "Too old: send it again",
  AskReap: "May the tombstone go?",
};
/** The messages that carry versions. @type {Record<string, string>} */
const CARRIERS = {
  Store: "Store",
  Fetched: "I have",
  Repair: "Read repair",
  Handoff: "Hand over",
  Entries: "Sync",
};

/** @param {MessageDetail} message @param {Moment<KvView>} moment @returns {MessageLabel | undefined} */
export function label(message, moment) {
  const plain = plainLabel(message, moment);
  const subject = plain && moment.mark.focus?.free ? subjectOf(message, moment) : undefined;
  // In free play the user follows a request through its quorum.
  const isFollowed = moment.mark.focus?.free && ["Stored", "Fetch", "Fetched"].includes(message.kind);
  return plain && (subject || isFollowed) ? { ...plain, subject, routine: false } : plain;
}

/** What a message carries for a client that has a card. @param {MessageDetail} message @param {Moment<KvView>} moment */
function subjectOf({ kind, body, request, reply }, moment) {
  const hasCard = (/** @type {number} */ client) => moment.clientStates()[client]?.is_own;
  if (kind === "Store") {
    const { key, versions } = /** @type {Item} */ (body?.item);
    const [newest] = versions.toSorted((a, b) => originOf(b.id).at_ms - originOf(a.id).at_ms);
    if (!newest || !hasCard(originOf(newest.id).client)) return undefined;
    return newest.value === null ? "The tombstone" : assignment(key, newest.value);
  }
  const { client, op } = kind === "Forward" ? { ...Object(body?.id), op: body?.op } : Object(request);
  const key = keyOf(op);
  if (key === undefined || !hasCard(client)) return undefined;
  if (reply) return "The answer";
  return op.put ? assignment(key, op.put[1]) : `${op.delete ? "Delete" : "Get"} ${keyWords(key)}`;
}

/** @param {MessageDetail} message @param {Moment<KvView>} moment @returns {MessageLabel | undefined} */
function plainLabel({ kind, body, from, to }, moment) {
  const scene = sceneOf(moment);
  if (kind in ROUTINE) return { text: ROUTINE[kind], colour: "soft", routine: true };
  if (!body) return undefined;
  if (from.client != null) return requestLabel(scene, body, "");
  if (to.client != null) return replyLabel(scene, body);
  if (kind in CARRIERS) return carrierLabel(scene, kind, body);
  if (kind === "Forward") return requestLabel(scene, /** @type {Operation} */ (body.op), "Forwarded: ");
  if (kind === "Fetch") return { text: `Send me “${body.key}”`, colour: READ_COLOUR, routine: true };
  if (kind === "Reap") return { text: "Remove the tombstone", colour: "soft" };
  return kind === "ReapAnswer"
    ? { text: body.yes ? "It may go" : "Keep it", colour: "soft", routine: true }
    : undefined;
}

/** @param {Scene} scene @param {Operation} op @param {string} prefix @returns {MessageLabel | undefined} */
function requestLabel(scene, op, prefix) {
  const key = keyOf(op);
  if (key === undefined) return undefined;
  const routine = key !== scene.key;
  // In free play, a request has the name of its button.
  const [write, read] = scene.isFree ? ["Put", "Get"] : ["Write", "Read"];
  if (op.put) return { text: `${prefix}${write} ${key} = ${cardText(op.put[1])}`, colour: "soft", routine };
  return {
    text: `${prefix}${op.delete ? "Delete" : read} “${key}”`,
    colour: op.delete ? "soft" : READ_COLOUR,
    routine,
  };
}

/** @param {Scene} scene @param {OneOf<import("../../pkg/types.js").KvReply>} reply @returns {MessageLabel | undefined} */
function replyLabel(scene, { stored, found }) {
  if (stored) return { text: "Confirmed", colour: "soft", routine: stored.key !== scene.key };
  if (!found) return undefined;
  const cargo = foundValues(scene, found);
  const text = cargo.length > 0 ? "Result" : "Result: nothing";
  return { text, cargo, colour: READ_COLOUR, routine: found.context.key !== scene.key };
}

/** @param {Scene} scene @param {string} kind @param {{ item?: Item | null, items?: Item[], hint?: number | null }} body @returns {MessageLabel} */
function carrierLabel(scene, kind, { item, items = item ? [item] : [], hint }) {
  const text = hint == null ? CARRIERS[kind] : `Store for node ${hint}`;
  const colour = kind === "Fetched" || kind === "Repair" ? READ_COLOUR : "soft";
  const hasKeys = showsKeys(scene);
  const shown = hasKeys ? undefined : items.find(({ key }) => key === scene.key);
  if (items.length === 0)
    return { text: kind === "Fetched" ? "I have nothing" : text, colour, routine: true };
  if (!shown) {
    const cargo = items.map(({ key }) => ({ text: key, colour: hasKeys ? "t1" : "soft" }));
    return { text, colour, cargo, routine: !hasKeys || kind === "Store" };
  }
  const cargo = shown.versions.map(({ id, value }) => ({
    text: cardText(value),
    colour: colourOfWrite(scene.history.writes.get(id)),
  }));
  return { text, cargo, colour };
}
