// What the rules of a shared text have in common, for handlers and for the class. A text is a list of its letters.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** An index with a word to type there, or an index to erase. @typedef {[number, string] | number} Keystroke */
/** A wrong text, and the step in which a node first had it. @typedef {{ text: string, step: Step }} WrongText */
/** @typedef {import("../../judge/rules/monitor.js").Watcher & { lettersOf: (node: number) => string[], wrong: WrongText | null }} TextWatcher */

/** A failure quotes a text whole if it has at most so many letters. */
const QUOTED_MAX = 40;
/** Of a longer text, it quotes so many letters on each side of the place that matters. */
const AROUND = 8;

export const TYPED_RULE = "A new letter appears where it was typed, between its two neighbours.";
export const ERASED_RULE = "Erasing removes the letter at that index, and no other.";

/** @param {string[]} letters @param {number} [at] the index that matters */
export function quote(letters, at = 0) {
  if (letters.length <= QUOTED_MAX) return formatValue(letters.join(""));
  const [from, to] = [Math.max(0, at - AROUND), Math.max(0, at) + AROUND + 1];
  return formatValue(
    `${from > 0 ? "…" : ""}${letters.slice(from, to).join("")}${to < letters.length ? "…" : ""}`,
  );
}

/** Names a text of which no place matters. @param {string[]} letters */
export const nameOf = (letters) =>
  letters.length > QUOTED_MAX ? `a text of ${letters.length} letters` : quote(letters);

/** The first index at which two texts differ, or -1. @param {string[]} a @param {string[]} b */
export function firstDifference(a, b) {
  const at = a.findIndex((letter, index) => letter !== b[index]);
  return at < 0 && b.length > a.length ? a.length : at;
}

/** @param {import("../../judge/rules/steps.js").Json} op @returns {Keystroke[]} */
export const keystrokesOf = (op) => op.edits ?? [op.type ?? op.erase].filter((it) => it !== undefined);

/** The text that an editor for one person would show. @param {string[]} before @param {Keystroke[]} keystrokes */
function edited(before, keystrokes) {
  const letters = [...before];
  for (const keystroke of keystrokes)
    if (typeof keystroke === "number") letters.splice(keystroke, 1);
    else letters.splice(keystroke[0], 0, ...keystroke[1]);
  return letters;
}

/**
 * Says what a node has made of a request, if that is wrong.
 * @param {string[]} before @param {Keystroke[]} keystrokes @param {string[]} after
 * @returns {string | null}
 */
export function wrongEdit(before, keystrokes, after) {
  const expected = edited(before, keystrokes);
  const at = firstDifference(after, expected);
  if (at < 0) return null;
  const [first] = keystrokes;
  const text = nameOf(before);
  const action =
    keystrokes.length > 1
      ? `made ${keystrokes.length} edits to ${text}`
      : typeof first === "number"
        ? `erased index ${first} of ${text}`
        : `typed ${quote([...first[1]])} at index ${Math.min(first[0], before.length)} of ${text}`;
  const place = expected.length > QUOTED_MAX ? ` around index ${at}` : "";
  return `${action}, and shows ${quote(after, at)} in place of ${quote(expected, at)}${place}`;
}

/**
 * Lets a monitor keep the first wrong text, and name the client that has got it.
 * @param {Omit<TextWatcher, "wrong">} watcher
 * @param {(step: Step, rule: string) => string | undefined} wrongTextOf the text that has broken a rule, if one has
 * @returns {TextWatcher}
 */
export function withWrongText(watcher, wrongTextOf) {
  let rule = "";
  return {
    ...watcher,
    wrong: null,
    take(step) {
      try {
        watcher.take(step);
      } catch (error) {
        const text = error instanceof BrokenRule && !this.wrong && wrongTextOf(step, error.message);
        if (typeof text === "string")
          [this.wrong, rule] = [{ text, step }, /** @type {Error} */ (error).message];
        throw error;
      }
    },
    told(history) {
      const { wrong } = this;
      const operation =
        wrong &&
        history.find((it) => Object.is(it.result, wrong.text) && Number(it.return_ms) >= wrong.step.at_ms);
      return operation ? { rule, operation, text: `Client ${operation.client} was shown this text.` } : null;
    },
  };
}
