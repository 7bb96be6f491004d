// Applies a typed name. The page cannot know whether another person has taken the keyboard, so it offers a correction.

import { notice } from "../../../lib/notices.js";

let offer = new AbortController();

/** @param {SharedText} text @param {string} name */
export function confirmName(text, name) {
  const renaming = text.rename(name);
  if (!renaming) return;
  offer.abort();
  const { before, after, isSame } = renaming;
  const isStillHere = [...text.peers.values()].some(({ person }) => person.id === before.id);
  // A new tab starts as the user of another tab. A new name there needs no question.
  if (!before.hasWritten || before.name === after.name || (isStillHere && !isSame && !text.signed)) return;
  offer = new AbortController();
  const unsubscribe = text.subscribe(({ kind, origin }) => {
    if (text.suspended || (kind === "text" && origin === "own")) offer.abort();
  });
  offer.signal.addEventListener("abort", unsubscribe);
  const [words, label] = isSame
    ? [`Your earlier text now has the name ${after.name}.`, `${before.name} was somebody else`]
    : [`Earlier text keeps the name ${before.name}.`, `I was ${before.name}: rename it`];
  const run = () => text.closed || text.identity.correct(renaming);
  notice(words, { actions: [{ label, run }], signal: offer.signal });
}
