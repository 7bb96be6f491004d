// The commands of Multi-Paxos: which request a slot's value stands for, and its words.

import { opNoun } from "../common/operations.js";
import { registerCard } from "../common/register-card.js";
import { whose } from "../common/telling.js";

/** @typedef {import("../../types").RequestId} RequestId */
/** @typedef {import("../../run/story/types").OpenRequest} OpenRequest */
/** A request. `value` is its name in slots and messages, and `slots` are those that leaders have given it. @typedef {{ op: any, client: number, value?: string, slots: number[] }} Command */

/** @param {RequestId} id */
const keyOf = ({ client, serial }) => `${client} ${serial}`;

/** @type {Reader<{ byRequest: Map<string, Command>, byValue: Map<string, Command>, bySlot: Map<number, Command[]> }>} */
const COMMANDS = {
  start: () => ({ byRequest: new Map(), byValue: new Map(), bySlot: new Map() }),
  take({ byRequest, byValue, bySlot }, { kind, request, data, notes, message }, moment) {
    if (kind === "request" && request)
      byRequest.set(keyOf(request), { op: data?.op, client: request.client, slots: [] });
    const command = notes?.assigned && byRequest.get(keyOf(notes.assigned.request));
    if (!command || message === null) return;
    const { slot } = notes.assigned;
    command.value ??= moment.message(message).request?.words;
    command.slots.push(slot);
    byValue.set(command.value, command);
    bySlot.set(slot, [...(bySlot.get(slot) ?? []), command]);
  },
};

/** A slot's value in a few words: "x = 42", "read x", "no-op". @param {Moment} moment @param {string} value */
export function commandWords(moment, value) {
  const command = moment.fold(COMMANDS).byValue.get(value);
  return (command && [registerCard.words(command.op)].flat().at(-1)) ?? value;
}

/** Whether a slot's value comes from the user or from a script, and not from an automatic client. @param {Moment} moment @param {number} slot @param {string} value */
export function isFollowed(moment, slot, value) {
  const commands = moment.fold(COMMANDS).bySlot.get(slot) ?? [];
  return commands.some((each) => each.value === value && !moment.clientStates()[each.client]?.is_automatic);
}

/** @param {Moment} moment @param {RequestId} request */
export const commandOf = (moment, request) => moment.fold(COMMANDS).byRequest.get(keyOf(request));

/**
 * Finds the oldest request whose command is in one of some slots.
 * @param {Moment} moment
 * @param {OpenRequest[]} requests
 * @param {{ slot: number, value: string }[]} slots
 */
export function requestIn(moment, requests, slots) {
  for (const request of requests) {
    const command = commandOf(moment, request);
    const found = slots.find(({ slot, value }) => value === command?.value && command.slots.includes(slot));
    if (found) return { request, slot: found.slot };
  }
  return null;
}

/** "your x = 42", "client 1’s read of x". @param {Moment} moment @param {OpenRequest} request */
export const ownedWords = (moment, { client, op }) => `${whose(moment, client)} ${opNoun(op)}`;
