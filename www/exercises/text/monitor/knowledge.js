// Which edits have reached a replica of a text, and which of them its text must show. A replica may hold an edit back
// until all edits have arrived that the edit's author had heard of.

/**
 * @typedef {object} Edit
 * @property {string} letter
 * @property {boolean} isDelete
 * @property {bigint} bit its own bit in a set of edits
 * @property {Knowledge} author
 * @property {number} past how many edits its author had heard of
 * @property {number} place the state after the step that made it
 * @property {import("../../judge/rules/steps.js").Json} id the letter's id and position, if they have the starter's form
 * @property {import("../../judge/rules/steps.js").Json} position
 */
/** What a copy of a document carries. The sets only grow, so their sizes are enough. @typedef {{ of: Knowledge, heard: number, due: number, gone: number }} Copy */

/** @param {Set<Edit>} edits @param {number} count */
const oldest = (edits, count) => [...edits].slice(0, count);

export class Knowledge {
  /** The edits that the text may show, oldest first. @type {Edit[]} */
  log = [];
  /** The same as a set, and as bits. @type {Set<Edit>} */
  heard = new Set();
  bits = 0n;
  /** The edits that the text must show. @type {Set<Edit>} */
  due = new Set();
  /** The insertions whose letters have vanished from the text. @type {Set<Edit>} */
  gone = new Set();
  /** The edits that came as operations, each with the state after its first arrival. @type {Map<Edit, number>} */
  arrived = new Map();
  /** The letters that the latest edits are about. @type {Set<string>} */
  news = new Set();
  /** The operations that may still be held back. @type {Set<Edit>} */
  #early = new Set();
  /** For each author, how many of the oldest edits in its log are here. @type {Map<Knowledge, number>} */
  #complete = new Map();

  /** Whether the edits determine the text. */
  get isSettled() {
    return this.due.size === this.heard.size;
  }

  /** @returns {Copy} */
  copy() {
    return { of: this, heard: this.log.length, due: this.due.size, gone: this.gone.size };
  }

  /** Takes an edit of its own. @param {Edit} edit */
  make(edit) {
    this.#hear(edit);
    this.#require(edit);
  }

  /** @param {Edit} edit @param {number} place */
  receive(edit, place) {
    if (!this.arrived.has(edit)) this.arrived.set(edit, place);
    this.#hear(edit);
    this.#early.add(edit);
    this.#catchUp();
  }

  /** @param {Copy} copy */
  merge({ of, heard, due, gone }) {
    for (const edit of of.log.slice(0, heard)) this.#hear(edit);
    for (const edit of oldest(of.due, due)) this.#require(edit);
    for (const edit of oldest(of.gone, gone)) this.#add(this.gone, edit);
    this.#catchUp();
  }

  /** @param {Edit} edit */
  #hear(edit) {
    if (!this.#add(this.heard, edit)) return;
    this.log.push(edit);
    this.bits |= edit.bit;
  }

  /** @param {Edit} edit */
  #require(edit) {
    this.#add(this.due, edit);
    this.#early.delete(edit);
  }

  /** Returns whether the edit is new there. @param {Set<Edit>} edits @param {Edit} edit */
  #add(edits, edit) {
    if (edits.has(edit)) return false;
    edits.add(edit);
    this.news.add(edit.letter);
    return true;
  }

  #catchUp() {
    for (const edit of this.#early) if (this.#completeOf(edit.author) >= edit.past) this.#require(edit);
  }

  /** @param {Knowledge} author */
  #completeOf(author) {
    let count = this.#complete.get(author) ?? 0;
    while (this.due.has(author.log[count]) || this.arrived.has(author.log[count])) count++;
    this.#complete.set(author, count);
    return count;
  }
}
