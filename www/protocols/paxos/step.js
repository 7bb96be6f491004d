// What the stops of both modes ask about a step.

import { stopAt as anyStopAt } from "../common/step.js";
import { ballotName } from "./names.js";

/** @typedef {import("../common/step.js").Step<PaxosView>} Step */
/** @typedef {import("../../run/story/types").Decision} Decision */
/** @typedef {import("../../run/story/types").Telling} Telling */
/** @typedef {(step: Step) => ReturnType<Decision["tell"]>} Tell */

/** @param {Pick<Moment, "options">} moment */
export const isSingle = ({ options }) => options.mode === "single";

/** A stop of single-decree Paxos. @param {Decision["when"]} when @param {Tell} tell */
export const singleStop = (when, tell) => anyStopAt(when, (step) => isSingle(step.moment) && tell(step));

/** A stop of Multi-Paxos. @param {Decision["when"]} when @param {Tell} tell */
export const multiStop = (when, tell) => anyStopAt(when, (step) => !isSingle(step.moment) && tell(step));

/** What the step's node has reported in a milestone of this kind. @param {Step} step @param {string} name @returns {any} */
export function factIn({ context, id }, name) {
  const event = context.events.find((it) => it.kind === "milestone" && it.name === name && it.node === id);
  return event && Object.values(event.fact)[0];
}

/** Why an acceptor refuses a ballot. @param {string} ballot @param {string} promised @param {ProtocolOptions} options */
export function whyRefused(ballot, promised, options) {
  if (ballot === promised)
    return "It has promised this ballot before, and here it promises each ballot only once.";
  const isTie = ballot.split(".")[0] === promised.split(".")[0];
  const tie = isTie ? " In the same round, the higher node number wins." : "";
  return `It has promised ${ballotName(promised, options)}, which is higher than ${ballotName(ballot, options)}.${tie}`;
}
