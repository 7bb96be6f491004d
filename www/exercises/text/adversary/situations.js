// Follows what the adversary of a shared text does, and names the situations that a run reaches.

import { entryOf } from "../../judge/rules/monitor.js";
import { isEdit } from "./editors.js";

/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** One request's edit, as its messages carry it. @typedef {{ author: number, letters: string[], isDelete: boolean, past: Set<Edit> }} Edit */

export const SITUATIONS = {
  together: "Several nodes type at one place at the same time",
  seam: "A node types between the letters of two different nodes",
  retyped: "A node types where a letter was erased",
  both: "Two nodes erase the same letter",
  equal: "A text has equal letters",
  twice: "An edit arrives twice",
  overtakes: "An edit overtakes an earlier one",
  early: "A deletion arrives before its letter",
  late: "A letter arrives after its deletion",
  offline: "Two nodes merge after each has edited alone",
  stale: "An old copy brings a deleted letter",
  gap: "A copy brings the edits that another edit has overtaken",
  interrupted: "The text changes between two edits at one index",
  alike: "Two documents merge that differ, but look alike",
  restart: "A node types after a restart",
};

/** Small counts, for the detail of a situation. @param {number} count */
const roughly = (count) => Math.min(count, 3);

export class Situations {
  /** The edits that have reached each node. @type {Map<number, Set<Edit>>} */
  #known = new Map();
  /** The edits in each message. @type {Map<object, Edit[]>} */
  #contents = new Map();
  /** @type {Map<string, number>} */
  #authors = new Map();
  /** @type {Set<number>} */
  #restarted = new Set();

  /** @param {import("./editors.js").Editors} editors */
  constructor(editors) {
    this.run = editors.run;
    editors.onDelivery = (packet) => this.#deliver(packet);
    this.run.onStep((step) => this.#take(step));
  }

  /** @param {number} node */
  #knownBy(node) {
    return entryOf(this.#known, node, () => new Set());
  }

  /** Whether a letter's neighbours come from different nodes. @param {string[]} text @param {number} at */
  isSeam(text, at) {
    return at > 0 && at < text.length && this.#authors.get(text[at - 1]) !== this.#authors.get(text[at]);
  }

  /** Whether a message has something that its receiver lacks. @param {Packet} packet */
  isNews({ to, message }) {
    return (this.#contents.get(message) ?? []).some((edit) => !this.#knownBy(to).has(edit));
  }

  /** @param {import("../../judge/rules/steps.js").Step} step */
  #take(step) {
    const { node, kind, op, sent } = step;
    const known = this.#knownBy(node);
    if (kind === "start" && step.at_ms > 0) this.#restarted.add(node);
    for (const { message } of sent) {
      if (!isEdit({ step, message })) {
        this.#contents.set(message, [...known]);
        continue;
      }
      const isDelete = message.remove !== undefined;
      // Handlers name a deleted letter by its position.
      const names = isDelete ? [message.remove] : (message.letters ?? [message.add]).flatMap(namesOf);
      const letters = names.map((/** @type {unknown} */ name) =>
        typeof name === "string" ? name : JSON.stringify(name),
      );
      const edit = { author: node, letters, isDelete, past: new Set(known) };
      if (
        isDelete &&
        [...this.#known.values()].some((edits) => opposite(edits, { ...edit, isDelete: false }))
      )
        this.run.reach(SITUATIONS.both);
      if (!isDelete) for (const letter of letters) this.#authors.set(letter, node);
      known.add(edit);
      this.#contents.set(message, [edit]);
    }
    if (op.type && this.#restarted.has(node)) this.run.reach(SITUATIONS.restart, roughly(known.size));
  }

  /** @param {Packet} packet */
  #deliver(packet) {
    const { run } = this;
    const known = this.#knownBy(packet.to);
    const edits = this.#contents.get(packet.message) ?? [];
    const news = edits.filter((edit) => !known.has(edit));
    const lacking = (/** @type {Edit} */ { past }) => [...past].filter((edit) => !known.has(edit));
    const waiting = [...known].filter((edit) => lacking(edit).length > 0);
    const hasDeleted = (/** @type {Edit} */ edit) => !edit.isDelete && opposite(known, edit);
    const shape = `${roughly(news.length)} ${roughly(waiting.length)}`;
    if (isEdit(packet)) {
      const [edit] = edits;
      const missed = lacking(edit);
      if (news.length === 0) run.reach(SITUATIONS.twice, `${edit.isDelete} ${shape}`);
      else if (missed.length > 0)
        run.reach(
          SITUATIONS.overtakes,
          `${edit.isDelete} ${roughly(new Set(missed.map((it) => it.author)).size)} ${shape}`,
        );
      if (edit.isDelete && !opposite(known, edit)) run.reach(SITUATIONS.early, shape);
      if (hasDeleted(edit)) run.reach(SITUATIONS.late, shape);
    } else {
      const carried = new Set(edits);
      const own = [...known].filter((edit) => !carried.has(edit));
      const kinds = (/** @type {Edit[]} */ some) => [...new Set(some.map((it) => it.isDelete))].sort();
      if (news.length > 0 && own.length > 0)
        run.reach(SITUATIONS.offline, `${kinds(news)} ${kinds(own)} ${Math.sign(news.length - own.length)}`);
      if (edits.some((edit) => hasDeleted(edit) && !opposite(carried, edit)))
        run.reach(SITUATIONS.stale, shape);
      if (waiting.some((edit) => lacking(edit).every((it) => carried.has(it))))
        run.reach(SITUATIONS.gap, shape);
    }
    for (const edit of news) known.add(edit);
  }
}

/** @param {import("../../judge/rules/steps.js").Json} one */
const namesOf = (one) => [one?.letter, one?.position ?? []];

/** Whether some edits have the deletion for an insertion, or the insertion for a deletion. @param {Set<Edit>} edits @param {Edit} edit */
const opposite = (edits, { isDelete, letters }) =>
  [...edits].some((other) => other.isDelete !== isDelete && other.letters.some((it) => letters.includes(it)));
