// The rules of a class CRDTDocument. They compare a node's text with the edits that have reached it. Positions only
// help to explain a failure, so they can have any design. Equal letters look the same in a text, so the rules
// count them, and judge the order of the others.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, entryOf, isEqual } from "../../judge/rules/monitor.js";
import { Knowledge } from "./knowledge.js";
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
/** @typedef {import("../../judge/rules/monitor.js").Clue} Clue */
/** @typedef {import("./knowledge.js").Edit} Edit */
/** A text that a node has shown. @typedef {{ node: number, letters: string[] }} Shown */

const RULES = {
  unique: "Each letter has an id of its own, even where a deleted letter was.",
  once: "A node shows each letter once, however often it arrives.",
  kept: "A node shows each letter that has reached it, until somebody deletes that letter.",
  deleted: "A deleted letter stays deleted, even if the deletion arrives before the letter.",
  order: "Two letters have the same order on all nodes, at all times.",
  same: "Nodes that have the same edits show the same text.",
  apart: "A document changes only through its own methods.",
};

/** A new text is compared with the latest earlier ones: at least so many texts, and more up to so many letters. */
const TEXTS_KEPT = 3;
const LETTERS_KEPT = 4000;

class Replica extends Knowledge {
  /** @type {string[]} */
  letters = [];
  /** How often the text has each letter. @type {Map<string, number>} */
  counts = new Map();

  /** Returns whether the text has letters in new places. @param {string[]} letters */
  show(letters) {
    const before = this.letters;
    const start = firstDifference(before, letters);
    if (start < 0) return false;
    let [oldEnd, newEnd] = [before.length, letters.length];
    while (oldEnd > start && newEnd > start && before[oldEnd - 1] === letters[newEnd - 1])
      [oldEnd, newEnd] = [oldEnd - 1, newEnd - 1];
    this.#count(before.slice(start, oldEnd), -1);
    this.#count(letters.slice(start, newEnd), 1);
    this.letters = letters;
    return newEnd > start;
  }

  /** @param {string[]} letters @param {number} change */
  #count(letters, change) {
    for (const letter of letters) {
      this.counts.set(letter, (this.counts.get(letter) ?? 0) + change);
      this.news.add(letter);
    }
  }
}

class DocumentWatcher {
  /** @type {Map<number, Replica>} */
  replicas = new Map();
  /** @type {Map<string, Edit | import("./knowledge.js").Copy>} by a message's sender, type and serial number */
  sent = new Map();
  /** The insertions and the deletions of each letter. @type {Map<string, { typed: Edit[], erased: Edit[] }>} */
  edits = new Map();
  nextBit = 1n;
  /** Earlier texts, the latest first. None has all letters of an older one. @type {Shown[]} */
  earlier = [];
  /** The text for each set of edits. @type {Map<bigint, Shown>} */
  settled = new Map();

  /** @param {number} node */
  replicaOf(node) {
    return entryOf(this.replicas, node, () => new Replica());
  }

  /** @param {string} letter */
  editsOf(letter) {
    return entryOf(this.edits, letter, () => ({ typed: [], erased: [] }));
  }

  /** The insertion of a letter that was typed only once. @param {string} letter */
  insertionOf(letter) {
    const typed = this.edits.get(letter)?.typed;
    return typed?.length === 1 ? typed[0] : undefined;
  }

  /** @param {Step} step */
  take(step) {
    const replica = this.replicaOf(step.node);
    if (step.kind === "message") this.receive(replica, step);
    for (const sent of step.sent) if (sent.message.type === "edit") this.make(replica, step, sent.message);
    const text = step.notes.at(-1)?.text;
    if (text !== undefined) this.check(replica, step, [...text]);
    for (const { type, serial } of step.sent.map(({ message }) => message))
      if (type !== "edit") this.sent.set(`${step.node} ${type} ${serial}`, replica.copy());
    if (step.op.pair) checkPair(step.op.pair, step.replies[0].result);
  }

  /** @param {Replica} replica @param {Step} step */
  receive(replica, { from, message, place }) {
    const content = this.sent.get(`${from} ${message.type} ${message.serial}`);
    if (content && "of" in content) replica.merge(content);
    else if (content) replica.receive(content, place);
  }

  /** @param {Replica} author @param {Step} step @param {Json} message */
  make(author, { node, place }, { type, serial, add, remove }) {
    const { letter = remove, id, position } = add ?? {};
    const edit = {
      letter,
      isDelete: !add,
      bit: this.nextBit,
      author,
      past: author.log.length,
      place,
      id,
      position,
    };
    this.nextBit <<= 1n;
    this.sent.set(`${node} ${type} ${serial}`, edit);
    this.editsOf(letter)[add ? "typed" : "erased"].push(edit);
    author.make(edit);
  }

  /** @param {Replica} replica @param {Step} step @param {string[]} letters */
  check(replica, step, letters) {
    const before = replica.letters;
    const hasNewPlaces = replica.show(letters);
    const news = [...replica.news];
    replica.news.clear();
    // A read, a repeated request and an index behind the text send nothing.
    if (step.kind === "request" && step.sent.length > 0) this.checkRequest(step, before, letters);
    const within = { request: "insert", start: "__init__" }[String(step.kind)];
    const clue = { within: within ?? (step.message.type === "edit" ? "_insert_character" : "merge") };
    for (const letter of news) this.checkOnce(replica, letter, clue);
    const editClue = step.message.remove === undefined ? clue : { within: "_delete_by_id" };
    for (const letter of news) this.checkCount(replica, letter, editClue);
    if (hasNewPlaces) this.checkOrder({ node: step.node, letters }, clue);
    if (replica.isSettled) this.checkSame(replica.bits, { node: step.node, letters }, editClue);
  }

  /** @param {Step} step @param {string[]} before @param {string[]} letters */
  checkRequest({ op }, before, letters) {
    const keystrokes = keystrokesOf(op);
    const action = wrongEdit(before, keystrokes, letters);
    if (!action) return;
    if (keystrokes.every((it) => typeof it === "number")) {
      this.checkUnique(keystrokes.map((index) => before[index]));
      throw new BrokenRule(ERASED_RULE, action, { within: "delete" });
    }
    const [at, word] = op.type ?? [0, ""];
    const [left, right] = [before[at - 1], before[at]].map((it) => this.insertionOf(it));
    if (left?.position && isEqual(left.position, right?.position)) {
      const reason = `Both neighbours have the position ${formatValue(left.position)}, and nothing fits between equal positions`;
      throw new BrokenRule(TYPED_RULE, `${action}. ${reason}`, { within: "insert", pattern: /_between\(/ });
    }
    this.checkUnique([...word].filter((it) => !letters.includes(it)));
    throw new BrokenRule(TYPED_RULE, action, { within: "_generate_position_between" });
  }

  /** Explains a failure by two equal ids, if one of these letters has such an id. @param {string[]} letters */
  checkUnique(letters) {
    const all = [...this.edits.values()].flatMap(({ typed }) => typed).sort((a, b) => a.place - b.place);
    for (const { id } of all.filter((it) => it.id && letters.includes(it.letter))) {
      const [first, second] = all.filter((it) => isEqual(it.id, id));
      if (!second) continue;
      const action = `confuses ${formatValue(second.letter)} with ${formatValue(first.letter)}, because both have the id ${formatValue(id)}`;
      throw new BrokenRule(RULES.unique, action, { within: "insert", place: second.place, pattern: /ID\(/ });
    }
  }

  /** @param {Replica} replica @param {string} letter @param {Clue} clue */
  checkOnce({ heard, counts, letters }, letter, clue) {
    if ((counts.get(letter) ?? 0) <= countIn(heard, this.editsOf(letter).typed)) return;
    const action = `shows ${quote(letters, letters.lastIndexOf(letter))}, with one ${formatValue(letter)} more than was typed`;
    throw new BrokenRule(RULES.once, action, clue);
  }

  /** @param {Replica} replica @param {string} letter @param {Clue} clue */
  checkCount(replica, letter, clue) {
    const { heard, due, gone, letters } = replica;
    const { typed, erased } = this.editsOf(letter);
    const count = replica.counts.get(letter) ?? 0;
    if (count < countIn(due, typed) - countIn(heard, erased)) {
      this.checkUnique([letter]);
      const lack = count > 0 ? `with one ${formatValue(letter)} too few` : `without ${formatValue(letter)}`;
      throw new BrokenRule(RULES.kept, `shows ${nameOf(letters)}, ${lack}`, clue);
    }
    // Two nodes may have erased the same one of several equal letters, but one node never erases a letter twice.
    const deletions = erased.filter((it) => due.has(it));
    const byAuthor = deletions.map(({ author }) => deletions.filter((it) => it.author === author).length);
    if (count > Math.max(0, countIn(heard, typed) - Math.max(countIn(gone, typed), ...byAuthor)))
      this.explainRevived(replica, letter, clue);
    // A node cannot take back what it has shown, even if it could have held that edit back.
    if (typed.length > 1) return;
    if (count > 0) due.add(typed[0]);
    else if (due.has(typed[0])) gone.add(typed[0]);
  }

  /** @param {Replica} replica @param {string} letter @param {Clue} clue */
  explainRevived({ letters, arrived }, letter, clue) {
    this.checkUnique([letter]);
    const action = `shows ${quote(letters, letters.indexOf(letter))}, though the deletion of ${formatValue(letter)} has reached it`;
    const { typed, erased } = this.editsOf(letter);
    const place = Math.min(...erased.map((it) => arrived.get(it) ?? Infinity));
    const isEarly = typed.length === 1 && place < Number(arrived.get(typed[0]));
    if (!isEarly || clue.within === "merge") throw new BrokenRule(RULES.deleted, action, clue);
    throw new BrokenRule(RULES.deleted, `${action} before the letter did`, {
      within: "_delete_by_id",
      place,
    });
  }

  /** @param {Shown} shown @param {Clue} clue */
  checkOrder(shown, clue) {
    /** @type {Map<string, number>} */
    const indexes = new Map();
    for (const [at, letter] of shown.letters.entries()) if (this.insertionOf(letter)) indexes.set(letter, at);
    const kept = [shown];
    let size = 0;
    for (const other of this.earlier) {
      let [last, isCovered] = [-1, true];
      for (const letter of other.letters) {
        const at = indexes.get(letter);
        if (at === undefined) isCovered &&= !this.insertionOf(letter);
        else if (at > last) last = at;
        else this.explainOrder(shown, at, last, other.node, clue);
      }
      if (!isCovered && ((size += other.letters.length) <= LETTERS_KEPT || kept.length < TEXTS_KEPT))
        kept.push(other);
    }
    this.earlier = kept;
  }

  /** @param {Shown} shown @param {number} first @param {number} second indexes in that text @param {number} other @param {Clue} clue */
  explainOrder({ letters }, first, second, other, clue) {
    const [left, right] = [letters[first], letters[second]];
    this.checkUnique([left, right]);
    const action = `shows ${quote(letters, first)}, but node ${other} has shown ${formatValue(right)} before ${formatValue(left)}`;
    throw new BrokenRule(RULES.order, action, clue);
  }

  /** @param {bigint} bits @param {Shown} shown @param {Clue} clue */
  checkSame(bits, shown, clue) {
    const other = entryOf(this.settled, bits, () => shown);
    const at = other === shown ? -1 : firstDifference(shown.letters, other.letters);
    if (at < 0) return;
    const action = `shows ${quote(shown.letters, at)}, but node ${other.node} has shown ${quote(other.letters, at)} after the same edits`;
    throw new BrokenRule(RULES.same, action, clue);
  }
}

/** @param {Set<Edit>} set @param {Edit[]} edits */
const countIn = (set, edits) => edits.filter((it) => set.has(it)).length;

/** Judges the driver's answer about three documents in one program. @param {string[]} words @param {Json} answer */
function checkPair([first, second], { apart, together }) {
  if (!apart) return;
  const expected = [first, second, first];
  if (!isEqual(apart, expected)) {
    const action = `typed a word into each of two new documents, and merged the first into a third. They show ${formatValue(apart)} in place of ${formatValue(expected)}. They may share a list, as a default argument or an attribute of the class`;
    throw new BrokenRule(RULES.apart, action, { within: "__init__" });
  }
  const sorted = (/** @type {unknown} */ text) => [...String(text)].sort().join("");
  if (together[0] === together[1] && sorted(together[0]) === sorted(first + second)) return;
  const action = `let two documents with ${formatValue(first)} and ${formatValue(second)} exchange their operations. They show ${formatValue(together)}`;
  throw new BrokenRule(RULES.same, action, { within: "apply_operation" });
}

/** @returns {import("./letters.js").TextWatcher} */
export function watchTextClass() {
  const watcher = new DocumentWatcher();
  return withWrongText(
    { take: (step) => watcher.take(step), lettersOf: (node) => watcher.replicaOf(node).letters },
    ({ notes, op }) => (op.pair ? undefined : notes.at(-1)?.text),
  );
}
