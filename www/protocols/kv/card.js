// The card of a client of the store: put, get and delete, for any key.

import { reachedBy } from "../../run/picture/reach.js";
import { valueWords } from "./events.js";
import { sceneOf } from "./scene.js";
import { valueOf } from "./values.js";
import { assignment, inStoredOrder } from "./words.js";

/** @typedef {OneOf<import("../../pkg/types.js").KvStoreOp>} Operation */

export const FIRST_KEY = "drink";
const DRINKS = ["tea", "coffee", "milk", "juice", "water", "cocoa", "soda", "cider"];
/** In characters. */
export const VALUE_LENGTH_MAX = 200;

/** The first proposal that no client has put, so that each write can be told from the others. @type {Reader<{ next: number, used: Set<unknown> }>} */
const FRESH = {
  start: () => ({ next: 0, used: new Set() }),
  take(state, { kind, data }) {
    const { put } = /** @type {Operation} */ (Object(data?.op));
    if (kind !== "request" || !put) return;
    state.used.add(put[1]);
    while (state.used.has(proposal(state.next))) state.next++;
  },
};

/** @param {number} count */
function proposal(count) {
  const [drink, round] = [DRINKS[count % DRINKS.length], Math.floor(count / DRINKS.length)];
  return round === 0 ? drink : `${drink} ${round + 1}`;
}

/** A request in words, longest first. @param {Operation} op */
function words({ put, get, delete: deleted, join, leave, remove }) {
  if (put) {
    const [key, value, context] = put;
    const plain = assignment(key, value);
    if ((context?.read?.length ?? 0) > 1) return [`resolve ${key} to ${valueWords(value)}`, plain];
    return [`put ${plain}${context === null ? " blindly" : ""}`, plain];
  }
  if (deleted) return `delete ${deleted[0]}`;
  if (get !== undefined) return `get ${get}`;
  if (join !== undefined) return `add node ${join}`;
  return leave === undefined ? `remove node ${remove}` : `let node ${leave} leave`;
}

/** The running members that a client reaches. @param {Moment} moment @param {number} client */
export const membersFor = (moment, client) =>
  reachedBy(moment, { client }).filter((id) => moment.nodes[id].role === "member");

/** @type {import("../../run/controls/types").ClientCard} */
export const card = {
  form(moment, _, ask) {
    const { key: shown } = sceneOf(moment);
    const value = proposal(moment.fold(FRESH).next);
    const common = { isFresh: true, width: 84 };
    /** @type {import("../../run/controls/types").Button[]} */
    const buttons = [
      { label: "Put", press: (typed) => ask({ put: [typed.key, valueOf(typed.value)] }) },
      { label: "Get", uses: ["key"], press: ({ key }) => ask({ get: key }) },
      { label: "Delete", uses: ["key"], press: ({ key }) => ask({ delete: [key] }) },
    ];
    return {
      fields: [
        { ...common, name: "key", label: "Key", value: shown || FIRST_KEY, maxLength: 32 },
        { ...common, name: "value", label: "Value", before: "=", value, maxLength: VALUE_LENGTH_MAX },
      ],
      buttons: shown ? buttons : buttons.slice(0, 2),
    };
  },
  offer: (moment) => ({
    label: "Let two write at once",
    intent: [
      // A cut of no links makes the second client one of the user's.
      { do: "cut_client", client: 1, nodes: [] },
      ...[0, 1].map((client) => ({
        do: /** @type {const} */ ("request"),
        client,
        node: card.node?.(moment, client),
        op: { put: [FIRST_KEY, proposal(client)] },
      })),
    ],
  }),
  words,
  result({ result }) {
    const { found } = /** @type {OneOf<import("../../pkg/types.js").KvReply>} */ (Object(result));
    if (!found) return { text: "ok", colour: "good" };
    const values = inStoredOrder(found);
    if (values.length > 1) return { text: [values.map(valueWords).join(" | "), `${values.length} siblings`] };
    return { text: values.length === 0 ? "nothing" : valueWords(values[0]) };
  },
  // The other clients begin at the far end, so that a wall parts their nodes from yours.
  node(moment, client) {
    const members = membersFor(moment, client);
    return members.at(client === moment.you ? 0 : -1 - ((client + members.length - 1) % members.length));
  },
};
