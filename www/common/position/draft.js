// A position that the user edits, with its undo and with what Rust has answered. It draws nothing.
//
// Each change drops all answers at once, and a late answer to an earlier text is ignored.

import { errorWords } from "../../lib/notices.js";
import { explain, findingOf, partOf } from "./marks.js";
import { gapIn, nameOf, textOf } from "./sheet.js";

/** @import { PositionEngine } from "../../wasm/position-engine.js" */
/** @import { Alternative } from "../../wasm/position-types" */
/** @import { Answers, BoardMark, Card, Look, PositionScene, Sheet } from "./types" */
/** `sheet` is null until Rust has read the text. @typedef {{ text: string, sheet: Sheet | null }} Version */
/** Why there are no answers. `part` and `line` say where the cause is. @typedef {{ headline: string, why: string, part?: string, line?: number, canRetry?: boolean }} Obstacle */

const UNDO_MAX = 200;

export class Draft {
  /** @type {Version} */
  now = { text: "", sheet: null };
  /** @type {Version[]} */
  undone = [];
  /** @type {Version[]} */
  earlier = [];
  /** Names the last change. Changes of the same name are undone together. */
  change = "";
  /** The selected part, or "". */
  point = "";
  /** @type {Answers | null} */
  answers = null;
  /** The position that the answers are about. @type {unknown} */
  position = null;
  /** @type {Obstacle | null} */
  obstacle = null;
  /** How Rust has read the text, where that is not obvious. @type {string[]} */
  notes = [];
  /** The readings between which the user should choose. The answers are those of the first. @type {Alternative[]} */
  readings = [];
  /** What is unclear in the text, apart from which lines are nodes. @type {string[]} */
  unclear = [];
  /** The text of the last link. It keeps its reading, so the headline does not wait for a choice. */
  linkedText = "";
  isThinking = false;
  /** Identifies the latest question to Rust. */
  turn = 0;
  /** Resolves when the latest question has all its answers. */
  settled = Promise.resolve();

  /** @param {Look} look @param {PositionEngine} engine @param {() => void} [onChange] */
  constructor(look, engine, onChange = () => {}) {
    this.look = look;
    this.engine = engine;
    this.onChange = onChange;
  }

  get text() {
    return this.now.text;
  }

  get sheet() {
    return this.now.sheet;
  }

  get source() {
    return { protocol: this.look.protocol, text: this.text };
  }

  /** The notes on which lines are nodes. A wrong choice there changes the majority. */
  get doubts() {
    return this.notes.filter((note) => / counts? as a node \(line \d+\)\. If/.test(note));
  }

  /** The answer to "Could this happen?", once there is one. */
  get possible() {
    return findingOf(this.answers, { ask: "possible" });
  }

  /** @param {Sheet} sheet @param {string} [change] */
  edit(sheet, change = "") {
    this.replace({ text: textOf(this.look, sheet), sheet }, change);
  }

  /** @param {string} text @param {string} [change] */
  write(text, change = "") {
    this.replace({ text, sheet: null }, change);
  }

  /** @param {Version} version @param {string} change */
  replace(version, change) {
    if (this.turn > 0 && (change === "" || change !== this.change))
      this.earlier = [...this.earlier, this.now].slice(-UNDO_MAX);
    this.undone = [];
    this.show(version, change);
  }

  undo() {
    const version = this.earlier.pop();
    if (!version) return;
    this.undone.push(this.now);
    this.show(version);
  }

  redo() {
    const version = this.undone.pop();
    if (!version) return;
    this.earlier.push(this.now);
    this.show(version);
  }

  /** The cards follow the headline again after a change. @param {Version} version */
  show(version, change = "") {
    [this.now, this.change, this.point] = [version, change, ""];
    this.analyse();
  }

  /** Asks Rust about the current text. */
  analyse() {
    const turn = ++this.turn;
    this.obstacle = this.sheet && gapIn(this.look, this.sheet);
    [this.answers, this.notes, this.isThinking] = [null, [], !this.obstacle];
    [this.readings, this.unclear] = [[], []];
    const isLatest = () => turn === this.turn;
    const finish = (/** @type {unknown} */ error) => {
      if (!isLatest()) return;
      if (error) [this.answers, this.obstacle] = [null, this.obstacleOf(error)];
      this.isThinking = false;
      this.onChange();
    };
    this.settled = this.obstacle ? Promise.resolve() : this.ask(isLatest).then(finish, finish);
    this.onChange();
  }

  /** @param {() => boolean} isLatest */
  async ask(isLatest) {
    const { look, engine, source } = this;
    const future = await engine.future(source);
    if (!future || !isLatest()) return;
    const read = look.sheetOf(future.position);
    const sheet = this.sheet ?? read;
    // A cell may hold a text that turns its line into a heading, or into several lines.
    if (sheet.rows.length !== read.rows.length) {
      const cause = "The cells do not make one line for each node. “As text” shows them.";
      throw Object.assign(new Error(cause), { name: "PositionError", cause });
    }
    [this.readings, this.unclear] = [future.readings, future.doubts];
    this.now = { text: source.text, sheet };
    const unshown = look.notesOn?.(future.position) ?? [];
    [this.answers, this.position, this.notes] = [future, future.position, [...future.notes, ...unshown]];
    if (!look.hasRuns) return;
    this.onChange();
    const past = await engine.past(source);
    if (!past || !isLatest()) return;
    const headline = past.headline ?? future.headline;
    this.answers = { ...future, ...past, headline, findings: [...past.findings, ...future.findings] };
  }

  /** @param {any} error @returns {Obstacle} */
  obstacleOf(error) {
    if (error.name !== "PositionError")
      return { headline: "The position could not be analysed", why: errorWords(error), canRetry: true };
    const { sheet } = this;
    const { line, cause: why } = error;
    const node = line - (sheet?.r === undefined ? 1 : 2);
    const row = sheet?.rows[node] && {
      part: `node ${node}`,
      headline: `${nameOf(sheet, node)} cannot be read yet`,
    };
    return {
      headline: line ? `Line ${line} cannot be read` : "This is not a position yet",
      why,
      line,
      canRetry: false,
      ...row,
    };
  }

  /** The headline and its sentence. */
  get story() {
    const { obstacle, answers } = this;
    if (obstacle) return { headline: obstacle.headline, watch: obstacle.why, broken: false };
    if (this.readings.length > 0 && this.text !== this.linkedText)
      return { headline: "Which position do you mean?", watch: "The text leaves that open.", broken: false };
    const { text = "Thinking…", why = "" } = answers?.headline ?? {};
    return { headline: text, watch: why, broken: this.possible?.answer === false };
  }

  /** The picture and the cards for a selected part. @returns {{ scene: PositionScene, cards: Card[], part: string } | null} */
  explain(point = this.point) {
    const { look, answers, obstacle, possible } = this;
    if (!this.sheet) return null;
    const sheet = (answers && look.asRead?.(this.sheet, this.position)) ?? this.sheet;
    const { cards = [], mark = {}, part = "" } = answers ? explain(look, sheet, answers, point) : {};
    const contradicting = possible?.answer === false ? possible.cells.map(partOf) : [];
    // The contradiction stands alone, until the user asks about something else.
    /** @type {BoardMark} */
    const shown = contradicting.length > 0 && part !== point ? {} : mark;
    const wrong = obstacle?.part ? [obstacle.part] : contradicting;
    return { scene: { look, sheet, answers, expectsAnswers: true, mark: { ...shown, wrong } }, cards, part };
  }
}
