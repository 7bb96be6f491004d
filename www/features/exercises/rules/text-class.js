// The rules of a class CRDTDocument. They compare a node's text with the edits that have reached it. Positions only
// help to explain a failure, so they can have any design. A node may hold an edit back until all earlier ones arrive.

import { formatValue } from "../judge.js";
import { BrokenRule, entryOf, isEqual } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./steps.js").Json} Json */
/** @typedef {import("./monitor.js").Clue} Clue */
/**
 * @typedef {object} Edit
 * @property {string} letter
 * @property {boolean} isDelete
 * @property {Edit[]} past all edits that its node had heard of
 * @property {number} place the state after the step that made it
 * @property {Json} id the letter's id and position, if they have the starter's form
 * @property {Json} position
 */

const RULES = {
  between: "A new letter appears where it was typed, between its two neighbours.",
  erase: "Erasing removes the letter at that index, and no other.",
  unique: "Each letter has an id of its own, even where a deleted letter was.",
  once: "A node shows each letter once, however often it arrives.",
  kept: "A node shows each letter that has reached it, until somebody deletes that letter.",
  deleted: "A deleted letter stays deleted, even if the deletion arrives before the letter.",
  order: "Two letters have the same order on all nodes, at all times.",
};

class Replica {
  text = "";
  /** @type {Set<Edit>} the edits that the text may show */
  heard = new Set();
  /** @type {Set<Edit>} the edits that the text must show */
  due = new Set();
  /** @type {Map<Edit, number>} the edits that came as operations, each with the state after its first arrival */
  arrived = new Map();

  /** @param {Iterable<Edit>} due @param {Iterable<Edit>} heard */
  learn(due, heard) {
    for (const edit of due) this.due.add(edit);
    for (const edit of heard) this.heard.add(edit);
    const isHere = (/** @type {Edit} */ edit) => this.due.has(edit) || this.arrived.has(edit);
    for (const edit of this.arrived.keys())
      if (!this.due.has(edit) && edit.past.every(isHere)) this.due.add(edit);
  }
}

class TextWatcher {
  /** @type {Map<number, Replica>} */
  replicas = new Map();
  /** @type {Map<string, Edit | { due: Edit[], heard: Edit[] }>} by a message's sender, type and serial number */
  sent = new Map();
  /** @type {Map<string, Edit>} the insertion of each letter */
  typed = new Map();
  /** @type {Map<string, number>} for each two letters in their order, the first node that showed them */
  pairs = new Map();
  /** The rules recognise a letter by its value, so they end when a letter is typed twice. */
  isAmbiguous = false;

  /** @param {Step} step */
  take(step) {
    const replica = entryOf(this.replicas, step.node, () => new Replica());
    if (step.kind === "message") this.receive(replica, step);
    for (const { message } of step.sent) this.send(replica, step, message);
    const text = step.notes.at(-1)?.text;
    if (text === undefined || this.isAmbiguous) return;
    if (step.kind === "request") this.checkRequest(step, replica.text, text);
    const within = step.message.type === "edit" ? "_insert_character" : "merge";
    const clue = { within: step.kind === "request" ? "insert" : within };
    this.checkOnce(replica, text, clue);
    this.checkEdits(replica, text, step.message.remove === undefined ? clue : { within: "_delete_by_id" });
    if (text !== replica.text) this.checkOrder(step.node, text, clue);
    replica.text = text;
  }

  /** @param {Replica} replica @param {Step} step */
  receive(replica, { from, message, place }) {
    const content = this.sent.get(`${from} ${message.type} ${message.serial}`);
    if (!content) return;
    if ("due" in content) return replica.learn(content.due, content.heard);
    entryOf(replica.arrived, content, () => place);
    replica.learn([], [content]);
  }

  /** @param {Replica} replica @param {Step} step @param {Json} message */
  send(replica, { node, place }, { type, serial, add, remove }) {
    const letter = add?.letter ?? remove;
    const heard = [...replica.heard];
    if (type !== "edit")
      return void this.sent.set(`${node} ${type} ${serial}`, { due: [...replica.due], heard });
    const edit = { letter, isDelete: !add, past: heard, place, id: add?.id, position: add?.position };
    this.sent.set(`${node} ${type} ${serial}`, edit);
    replica.learn([edit], [edit]);
    if (!add) return;
    this.isAmbiguous ||= this.typed.has(letter);
    this.typed.set(letter, edit);
  }

  /** @param {Step} step @param {string} before @param {string} text */
  checkRequest({ op, sent }, before, text) {
    if (sent.length === 0) return; // a read, a repeated request, or an index behind the text
    const letters = [...before];
    if (op.erase !== undefined) {
      const [letter] = letters.splice(op.erase, 1);
      if (text === letters.join("")) return;
      this.checkUnique([letter]);
      const action = `erased index ${op.erase} of ${formatValue(before)}, and shows ${formatValue(text)}`;
      throw new BrokenRule(RULES.erase, action, { within: "delete" });
    }
    if (!op.type) return;
    const [at, word] = [Math.min(op.type[0], letters.length), op.type[1]];
    const expected = letters.toSpliced(at, 0, word).join("");
    if (text === expected) return;
    const action = `typed ${formatValue(word)} at index ${at} of ${formatValue(before)}, and shows ${formatValue(text)} in place of ${formatValue(expected)}`;
    const [left, right] = [letters[at - 1], letters[at]].map((it) => this.typed.get(it));
    if (left?.position && isEqual(left.position, right?.position)) {
      const reason = `Both neighbours have the position ${formatValue(left.position)}, and nothing fits between equal positions`;
      throw new BrokenRule(RULES.between, `${action}. ${reason}`, {
        within: "insert",
        pattern: /_between\(/,
      });
    }
    this.checkUnique([...word].filter((it) => !text.includes(it)));
    throw new BrokenRule(RULES.between, action, { within: "_generate_position_between" });
  }

  /** Explains a failure by two equal ids, if one of these letters has such an id. @param {string[]} letters */
  checkUnique(letters) {
    const all = [...this.typed.values()];
    for (const { id } of all.filter((it) => it.id && letters.includes(it.letter))) {
      const [first, second] = all.filter((it) => isEqual(it.id, id));
      if (!second) continue;
      const action = `confuses ${formatValue(second.letter)} with ${formatValue(first.letter)}, because both have the id ${formatValue(id)}`;
      throw new BrokenRule(RULES.unique, action, { within: "insert", place: second.place, pattern: /ID\(/ });
    }
  }

  /** @param {Replica} replica @param {string} text @param {Clue} clue */
  checkOnce({ heard }, text, clue) {
    const letters = [...text];
    const isExtra = (/** @type {string} */ letter, /** @type {number} */ at) =>
      letters.indexOf(letter) < at || !heard.has(/** @type {Edit} */ (this.typed.get(letter)));
    const extra = letters.find(isExtra);
    if (extra === undefined) return;
    const action = `shows ${formatValue(text)}, with one ${formatValue(extra)} more than was typed`;
    throw new BrokenRule(RULES.once, action, clue);
  }

  /** @param {Replica} replica @param {string} text @param {Clue} clue */
  checkEdits({ due, heard, arrived }, text, clue) {
    const deleted = new Set([...heard].flatMap((it) => (it.isDelete ? [it.letter] : [])));
    for (const edit of due) {
      const { letter, isDelete } = edit;
      if (isDelete ? !text.includes(letter) : text.includes(letter) || deleted.has(letter)) continue;
      this.checkUnique([letter]);
      const shows = `shows ${formatValue(text)}`;
      if (!isDelete) throw new BrokenRule(RULES.kept, `${shows}, without ${formatValue(letter)}`, clue);
      const action = `${shows}, though the deletion of ${formatValue(letter)} has reached it`;
      const place = arrived.get(edit);
      const isEarly = Number(place) < Number(arrived.get(/** @type {Edit} */ (this.typed.get(letter))));
      if (!isEarly || clue.within === "merge") throw new BrokenRule(RULES.deleted, action, clue);
      throw new BrokenRule(RULES.deleted, `${action} before the letter did`, {
        within: "_delete_by_id",
        place,
      });
    }
  }

  /** @param {number} node @param {string} text @param {Clue} clue */
  checkOrder(node, text, clue) {
    const letters = [...text];
    for (const [at, right] of letters.entries())
      for (const left of letters.slice(0, at)) {
        entryOf(this.pairs, left + right, () => node);
        const other = this.pairs.get(right + left);
        if (other === undefined) continue;
        this.checkUnique([left, right]);
        const action = `shows ${formatValue(text)}, but node ${other} has shown ${formatValue(right)} before ${formatValue(left)}`;
        throw new BrokenRule(RULES.order, action, clue);
      }
  }
}

/** @type {import("./monitor.js").Monitor} */
export function watchTextClass() {
  const watcher = new TextWatcher();
  return (step) => watcher.take(step);
}
