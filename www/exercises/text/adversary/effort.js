// Estimates what a long run of a shared text costs the learner's code. A position may grow with each letter, and a
// method may search the whole text for each letter. Such code is correct, so its runs end earlier. The estimate uses only
// counts, so it is the same on every machine. Its unit is one round of a loop.

import { isEdit } from "./editors.js";

/** What a character of a message costs, and one that handlers save. */
const SENT = 0.2;
const SAVED = 0.15;
/** What it costs a class to compare a character of two positions. A node's own positions share their parts, which is faster. */
const COMPARED = { own: 0.002, other: 0.012 };
/** A call that no loop accounts for, as in a sort, costs so many rounds. */
const CALL = 3;
/** Multiplying two numbers of so many bits costs one round. */
const BITS = 1000;
/** A merge may search for each letter. One such search makes at most so many calls for each letter. */
const SEARCH_CALLS_MAX = 4;
/** So many nested calls may have nothing to do with the length of the text. */
const OTHER_DEPTH = 10;
/** The length of a letter's JSON without its position, in characters. */
const LETTER_LENGTH = 50;
/** JavaScript handlers have limited time in a run, and long requests give them more. Both are in rounds here, with a wide margin. */
const HANDLERS_ROOM = { run: 3e6, character: 9000, afterCharacters: 500 };

export class Effort {
  /** The cost of the run so far, and that of its dearest step. */
  total = 0;
  peak = 0;
  #requested = 0;
  #letters = 0;
  #traffic = 0;
  /** By how many characters all insertions are longer than the first one. */
  #growth = 0;
  #firstLength = 0;
  /** What the driver of a class has measured for a recent edit. */
  #sample = { calls: 0, bits: 0, depth: 0, limit: Infinity };

  /** @param {import("./editors.js").Editors} editors @param {number} overlap the share of two positions that is alike */
  constructor({ run, isClass }, overlap) {
    this.isClass = isClass;
    this.overlap = overlap;
    run.onStep((step) => this.#take(step));
  }

  /** What the run may cost at most. */
  get limit() {
    const { run, character, afterCharacters } = HANDLERS_ROOM;
    return this.isClass ? Infinity : run + character * Math.max(0, this.#requested - afterCharacters);
  }

  /** Whether calls nest more deeply with each letter, and will pass their limit within so many letters. @param {number} letters */
  willOverflow(letters) {
    const { depth, limit } = this.#sample;
    return ((depth - OTHER_DEPTH) / this.#letters) * letters > limit;
  }

  /** The characters that the nodes have sent since the last call. */
  takeTraffic() {
    const traffic = this.#traffic;
    this.#traffic = 0;
    return traffic;
  }

  /** @param {import("../../judge/rules/steps.js").Step} step */
  #take(step) {
    const { kind, op, message, sent, notes } = step;
    const sample = notes.find((note) => note.kind === "effort");
    if (sample) this.#sample = sample;
    let [characters, edits] = [0, 0];
    for (const { message } of sent) {
      const { length } = JSON.stringify(message);
      characters += length;
      if (isEdit({ step, message })) edits += this.#takeEdit(message, length);
    }
    const isMerge = kind === "message" && message.type !== "edit" && "letters" in Object(message);
    const searches = isMerge ? this.#letters : kind === "message" ? 1 : edits;
    const rounds = Number(notes.at(-1)?.rounds) || 0;
    const calls =
      searches * Math.min(this.#sample.calls, isMerge ? SEARCH_CALLS_MAX * this.#letters : Infinity);
    const saved = this.isClass ? 0 : (this.#growth + this.#letters * LETTER_LENGTH) * SAVED;
    const counted = rounds + Math.max(0, calls - rounds) * (kind === "request" ? CALL : 1);
    const cost = counted + searches * this.#searchCost(kind === "message") + characters * SENT + saved;
    if (kind === "request") this.#requested += JSON.stringify(op).length;
    this.#traffic += characters + saved;
    this.total += cost;
    this.peak = Math.max(this.peak, cost);
  }

  /** What it costs to compare one position with all others, and to sort them again. @param {boolean} isRemote */
  #searchCost(isRemote) {
    // The starter of the handlers compares in nested loops.
    if (!this.isClass) return 6 * this.#letters + (this.#growth * (1 + 2 * this.overlap)) / 3;
    const compared = this.#growth * this.overlap * (isRemote ? COMPARED.other : COMPARED.own);
    return this.#letters * (1 + (this.#sample.bits / BITS) ** 2) + compared;
  }

  /** Returns the number of edits in a message. @param {import("../../judge/rules/steps.js").Json} message @param {number} length */
  #takeEdit({ add, letters = [] }, length) {
    const count = add ? 1 : letters.length;
    if (count === 0) return 1;
    this.#letters += count;
    this.#firstLength ||= length / count;
    this.#growth += Math.max(0, length - count * this.#firstLength);
    return count;
  }
}
