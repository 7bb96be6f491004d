// The rules of a shared text. A position can be any value that sorts as lists, numbers and strings do.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, entryOf, isResult } from "../../judge/rules/monitor.js";
import {
  ERASED_RULE,
  TYPED_RULE,
  firstDifference,
  keystrokesOf,
  nameOf,
  quote,
  withWrongText,
  wrongEdit,
} from "./letters.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {{ position: Json, letter: string, deleted: boolean }} Letter */

const RULES = {
  unique: "No two letters have the same position.",
  between: "A new letter's position lies between those of its neighbours.",
  together: "The letters of a word stay together, whatever others have typed at the same place.",
  repeated: "A node executes a request once, even if it arrives again.",
  text: "A node shows each letter that it has received and that is not deleted, once, in the order of the positions.",
};
/** A failure quotes at most so many characters of a position. */
const POSITION_LENGTH_MAX = 120;

/** @param {Json} a @param {Json} b @returns {number} */
function compare(a, b) {
  if (!Array.isArray(a) || !Array.isArray(b)) return a < b ? -1 : a > b ? 1 : 0;
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const order = compare(a[at], b[at]);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

/** The index of the first letter that does not come before a position. @param {Letter[]} letters in order @param {Json} position */
function indexOf(letters, position) {
  let [low, high] = [0, letters.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compare(letters[middle].position, position) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** @param {Letter[]} letters in order @param {Json} position */
function letterAt(letters, position) {
  const found = letters[indexOf(letters, position)];
  return found && compare(found.position, position) === 0 ? found : undefined;
}

/** Long positions differ at their ends. @param {Json} position */
function formatPosition(position) {
  const text = formatValue(position);
  return text.length > POSITION_LENGTH_MAX ? `…${text.slice(-POSITION_LENGTH_MAX)}` : text;
}

class TextNode {
  /** In order, deleted ones too. @type {Letter[]} */
  letters = [];
  starts = 0;
  /** For each request, how often the node had started when it first answered. @type {Map<string, number>} */
  requests = new Map();
  changed_ms = Infinity;
  /** The function that has handled the last change. */
  within = "add";

  /** @param {Letter[]} typed the letters that were typed on any node so far, in order */
  constructor(typed) {
    this.typed = typed;
  }

  /** @param {Step} step */
  take(step) {
    if (step.kind === "start") this.starts++;
    this.apply(step.message, step.at_ms);
    if (step.kind === "request") this.takeRequest(step);
    for (const { result } of step.replies.filter(isResult)) this.checkText(result);
  }

  /** @param {Step} step */
  takeRequest({ op, client, sent, replies, at_ms }) {
    const before = this.text();
    const messages = sent.map(({ message }) => message);
    const word = op.type ? this.wordIn(messages) : [];
    if (word.length > 0) this.checkWord(op.type[0], word);
    for (const message of messages) this.apply(message, at_ms);
    if (!replies.some(isResult)) return;
    const first = this.requests.get(client);
    this.requests.set(client, first ?? this.starts);
    const after = this.text();
    const isUnchanged = firstDifference(before, after) < 0;
    // A node need not remember its requests across a crash, but it may.
    if (first !== undefined && isUnchanged) return;
    if (first === this.starts)
      throw new BrokenRule(
        RULES.repeated,
        `carried out ${formatValue(op)} again, and shows ${nameOf(after)}`,
        {
          within: "on_request",
        },
      );
    const action = wrongEdit(before, keystrokesOf(op), after);
    if (!action) return;
    const [rule, within] = op.type ? [TYPED_RULE, "between"] : [ERASED_RULE, "erase"];
    throw new BrokenRule(rule, `${action}, going by the edits that it has sent`, { within });
  }

  /** The new letters in a request's messages. They travel one by one, or in lists. @param {Json[]} messages */
  wordIn(messages) {
    /** @type {Letter[]} */
    const listed = messages.flatMap(({ letters = [] }) => letters);
    const fresh = listed.filter(({ position, deleted }) => !deleted && !letterAt(this.letters, position));
    fresh.sort((a, b) => compare(a.position, b.position));
    /** @type {Letter[]} */
    const all = [...messages.flatMap(({ add }) => (add ? [add] : [])), ...fresh];
    return [...new Map(all.map((it) => [JSON.stringify([it.position, it.letter]), it])).values()];
  }

  /** @param {Json} message @param {number} at_ms */
  apply({ add, remove, letters = [] }, at_ms) {
    const removed = remove ? [{ position: remove, letter: "", deleted: true }] : [];
    for (const one of [...(add ? [add] : []), ...removed, ...letters]) {
      const at = indexOf(this.letters, one.position);
      const next = this.letters[at];
      const isKnown = next !== undefined && compare(next.position, one.position) === 0;
      if (isKnown && (next.deleted || !one.deleted)) continue;
      this.letters.splice(at, Number(isKnown), one);
      this.changed_ms = at_ms;
      this.within = add ? "add" : remove ? "remove" : "merge";
    }
  }

  visible() {
    return this.letters.filter((it) => !it.deleted);
  }

  text() {
    return [
      ...this.visible()
        .map((it) => it.letter)
        .join(""),
    ];
  }

  /** @param {number} index where the client has typed @param {Letter[]} word */
  checkWord(index, word) {
    const visible = this.visible();
    const at = Math.min(index, visible.length);
    for (const [offset, { position, letter }] of word.entries()) {
      const broken = (/** @type {string} */ rule, /** @type {string} */ which) =>
        new BrokenRule(
          rule,
          `gave ${formatValue(letter)} the position ${formatPosition(position)}, which ${which}`,
          {
            within: "between",
            since_ms: this.changed_ms,
          },
        );
      const twin =
        letterAt(this.typed, position) ??
        word.slice(0, offset).find((it) => compare(it.position, position) === 0);
      if (twin) throw broken(RULES.unique, `${formatValue(twin.letter)} has already`);
      const [left, right] = [word[offset - 1] ?? visible[at - 1], visible[at]];
      if (left && compare(left.position, position) >= 0)
        throw broken(RULES.between, `is not after ${formatPosition(left.position)}`);
      if (right && compare(position, right.position) >= 0)
        throw broken(RULES.between, `is not before ${formatPosition(right.position)}`);
    }
    this.checkTogether(word);
    for (const one of word) this.typed.splice(indexOf(this.typed, one.position), 0, one);
  }

  /** @param {Letter[]} word */
  checkTogether(word) {
    const [from, to] = [word[0], word[word.length - 1]].map(({ position }) => indexOf(this.typed, position));
    const inside = this.typed.slice(from, to).find(({ position }) => !letterAt(this.letters, position));
    if (!inside) return;
    const action = `spread ${quote(word.map((it) => it.letter))} around another node's ${formatValue(inside.letter)} at ${formatPosition(inside.position)}`;
    throw new BrokenRule(RULES.together, action, { within: "between" });
  }

  /** @param {unknown} shown */
  checkText(shown) {
    const text = this.text();
    if (shown === text.join("")) return;
    const letters = [...String(shown)];
    const at = firstDifference(letters, text);
    const action = `shows ${typeof shown === "string" ? quote(letters, at) : formatValue(shown)}, but its edits give ${quote(text, at)}`;
    throw new BrokenRule(RULES.text, action, { within: this.within, since_ms: this.changed_ms });
  }
}

/** Names a node that lacks an edit of another. @param {Map<number, TextNode>} nodes @returns {import("../../judge/rules/monitor.js").Waiting | null} */
function whoLacks(nodes) {
  for (const [node, { letters }] of nodes)
    for (const [other, known] of nodes)
      for (const { position, letter, deleted } of known.letters) {
        const own = letterAt(letters, position);
        if (deleted ? !own || own.deleted : own) continue;
        const edit = own ? `the deletion of ${formatValue(own.letter)}` : formatValue(letter);
        return {
          text: `Node ${node} waits for ${edit}, which node ${other} has.`,
          clue: { within: "on_timer" },
        };
      }
  return null;
}

/** @returns {import("./letters.js").TextWatcher} */
export function watchText() {
  /** @type {Letter[]} */
  const typed = [];
  /** @type {Map<number, TextNode>} */
  const nodes = new Map();
  const nodeOf = (/** @type {number} */ node) => entryOf(nodes, node, () => new TextNode(typed));
  let owesAnswer = false;
  return withWrongText(
    {
      take(step) {
        if (step.kind === "request" || step.replies.length > 0) owesAnswer = step.replies.length === 0;
        nodeOf(step.node).take(step);
      },
      lettersOf: (node) => nodeOf(node).text(),
      waiting: () => (owesAnswer ? null : whoLacks(nodes)),
    },
    // The harm of a position that is not unique, or that splits a word, shows only later.
    ({ replies }, rule) =>
      rule === RULES.unique || rule === RULES.together ? undefined : replies[0]?.result,
  );
}
