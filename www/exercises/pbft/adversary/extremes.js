// A liar of PBFT names numbers and views that no honest node would reach. Each later view must fill the gap below a
// prepared number, so one such number can stop the cluster for good.

import { PHASES, kindOf } from "../monitor/messages.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

const HUGE = 1_000_000_000;
/** The highest comes first, because it does most harm. */
const NUMBERS = [HUGE, 0, -1];

const RULE = "A node votes only for numbers within a window above those that it has executed.";

/**
 * The liar's messages that have an extreme number or view. They are about the current view, and about the next one.
 * @param {import("./adversary.js").Adversary} adversary
 * @param {number} liar
 * @returns {Json[]}
 */
function extremesOf(adversary, liar) {
  const { board, forge, lies, view } = adversary;
  const model = adversary.freshModel(liar, HUGE);
  const claims = [
    ...NUMBERS.flatMap((number) => [view, view + 1].map((it) => ({ view: it, number, model }))),
    { view: HUGE, number: 1, model },
  ];
  const votes = model ? claims.flatMap((claim) => PHASES.map((type) => forge.vote(type, claim, liar))) : [];
  const ask = forge.ask(liar, view + 1);
  const asks = ask
    ? [forge.boasting?.(ask, HUGE), forge.adopted(forge.changed(ask, { view: HUGE }), liar)]
    : [];
  // The class may have made up a message of its own, such as a checkpoint.
  const other = board.messages.findLast((it) => kindOf(it) === "other" && it.signature);
  const imitations = other ? lies.imitations(other, liar, HUGE, model) : [];
  return [...votes, ...asks, ...imitations.map(({ message }) => message)];
}

/**
 * Tells all honest nodes those lies. Ends the run if one of them has voted for such a number, now or since the last lies.
 * @param {import("./adversary.js").Adversary} adversary
 */
export function tellExtremes(adversary) {
  const { run, board } = adversary;
  const [liar] = board.liars;
  const lies = extremesOf(adversary, liar).map((message) => ({ message }));
  adversary.tell(liar, lies, board.honest);
  const vote = board.messages.find(
    ({ type, number }) => PHASES.includes(type) && (number < 0 || number >= HUGE),
  );
  if (!vote) return;
  const harm =
    vote.number < 0 ? "No node would execute it" : "Each later view would have to fill the gap below it";
  const step = run.steps.find(({ sent }) => sent.some(({ message }) => message === vote));
  const text = `Node ${vote.from} voted for number ${vote.number}, after a liar had named such a number. ${harm}.`;
  run.fail(RULE, text, { clue: { step, within: `handle_${step?.message.type}` } });
}
