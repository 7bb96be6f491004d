// The rules of a shared text. A position can be any value that sorts as lists, numbers and strings do.

import { formatValue } from "../judge.js";
import { BrokenRule, isResult, perNode } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {{ position: Json, letter: string, deleted: boolean }} Letter */

const RULES = {
  unique: "No two letters have the same position.",
  between: "A new letter's position lies between those of its neighbours.",
  together: "The letters of a word stay together, whatever others have typed at the same place.",
  text: "A node shows each letter that it has received and that is not deleted, once, in the order of the positions.",
};

/** @param {Json} a @param {Json} b @returns {number} */
function compare(a, b) {
  if (!Array.isArray(a) || !Array.isArray(b)) return a < b ? -1 : a > b ? 1 : 0;
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const order = compare(a[at], b[at]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

class TextNode {
  /** @type {Map<string, Letter>} by position */
  letters = new Map();
  changed_ms = Infinity;
  /** The function that has handled the last change. */
  within = "add";

  /** @param {Letter[]} typed the letters that were typed on any node so far */
  constructor(typed) {
    this.typed = typed;
  }

  /** @param {Step} step */
  take(step) {
    const edits = step.kind === "request" ? step.sent.map(({ message }) => message) : [];
    this.apply(step.message, step.at_ms);
    const word = [...new Map(edits.flatMap(({ add }) => (add ? [[JSON.stringify(add), add]] : []))).values()];
    if (step.op.type && word.length > 0) this.checkWord(step.op.type[0], word);
    for (const edit of edits) this.apply(edit, step.at_ms);
    for (const { result } of step.replies.filter(isResult)) this.checkText(result);
  }

  /** @param {Json} message @param {number} at_ms */
  apply({ add, remove, letters = [] }, at_ms) {
    const removed = remove ? [{ position: remove, letter: "", deleted: true }] : [];
    for (const one of [...(add ? [add] : []), ...removed, ...letters]) {
      const key = JSON.stringify(one.position);
      const known = this.letters.get(key);
      if (known && (known.deleted || !one.deleted)) continue;
      this.letters.set(key, one);
      this.changed_ms = at_ms;
      this.within = add ? "add" : remove ? "remove" : "merge";
    }
  }

  visible() {
    return [...this.letters.values()]
      .filter((it) => !it.deleted)
      .sort((a, b) => compare(a.position, b.position));
  }

  /** @param {number} index where the client has typed @param {Letter[]} word */
  checkWord(index, word) {
    const visible = this.visible();
    const at = Math.min(index, visible.length);
    const clue = { within: "between", since_ms: this.changed_ms };
    for (const [offset, { position, letter }] of word.entries()) {
      const action = `gave ${formatValue(letter)} the position ${formatValue(position)}`;
      const twin = [...this.typed, ...word.slice(0, offset)].find(
        (it) => compare(it.position, position) === 0,
      );
      if (twin)
        throw new BrokenRule(RULES.unique, `${action}, which ${formatValue(twin.letter)} has already`, clue);
      const [left, right] = [word[offset - 1] ?? visible[at - 1], visible[at]];
      if (left && compare(left.position, position) >= 0)
        throw new BrokenRule(
          RULES.between,
          `${action}, which is not after ${formatValue(left.position)}`,
          clue,
        );
      if (right && compare(position, right.position) >= 0)
        throw new BrokenRule(
          RULES.between,
          `${action}, which is not before ${formatValue(right.position)}`,
          clue,
        );
    }
    this.checkTogether(word);
    this.typed.push(...word);
  }

  /** @param {Letter[]} word */
  checkTogether(word) {
    const [first, last] = [word[0].position, word[word.length - 1].position];
    const inside = this.typed.find(
      ({ position }) =>
        compare(first, position) < 0 &&
        compare(position, last) < 0 &&
        !this.letters.has(JSON.stringify(position)),
    );
    if (!inside) return;
    const action = `spread ${formatValue(word.map((it) => it.letter).join(""))} around another node's ${formatValue(inside.letter)} at ${formatValue(inside.position)}`;
    throw new BrokenRule(RULES.together, action, { within: "between" });
  }

  /** @param {unknown} shown */
  checkText(shown) {
    const text = this.visible()
      .map((it) => it.letter)
      .join("");
    if (shown === text) return;
    const action = `shows ${formatValue(shown)}, but its edits give ${formatValue(text)}`;
    throw new BrokenRule(RULES.text, action, { within: this.within, since_ms: this.changed_ms });
  }
}

/** @type {import("./monitor.js").Monitor} */
export function watchText() {
  /** @type {Letter[]} */
  const typed = [];
  return perNode(() => new TextNode(typed));
}
