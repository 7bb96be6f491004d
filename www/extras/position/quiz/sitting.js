// One learner's way through one quiz. The store keeps the answers.

import { recall, remember } from "../../../lib/session.js";
import { fieldsOf } from "../../../lib/unchecked.js";
import { quizHash } from "./address.js";
import { isOpen, onwardHash, orderOf, quizzes, tabKey } from "./answers.js";

/** @import { Order, Task, Verdict } from "./types" */
/** @typedef {import("../../../wasm/position-engine.js").PositionEngine} Engine */

/**
 * The link to this tab's unfinished quiz, or else to the latest one of any tab, or null. A sheet does not count: it may
 * be an exam.
 * @param {string} protocol
 */
export function unfinishedHash(protocol) {
  const { resume } = fieldsOf(recall(tabKey(protocol)));
  if (resume !== undefined) return typeof resume === "string" && !orderOf(resume).sheet ? resume : null;
  const latest = quizzes.list().find(({ id }) => orderOf(id).protocol === protocol && !orderOf(id).sheet);
  return latest?.value.some(isOpen) ? onwardHash(latest.value, latest.id) : null;
}

export class Sitting {
  /**
   * Makes the quiz, and judges the answers that are stored for it.
   * @param {Engine} engine
   * @param {Order} order
   * @returns {Promise<Sitting | null>} null if the engine has been asked for another quiz meanwhile
   */
  static async open(engine, order) {
    const quiz = await engine.quiz(order);
    if (!quiz) return null;
    const sitting = new Sitting(engine, order, quiz.tasks);
    await sitting.load();
    return sitting;
  }

  /** Takes over the stored answers. */
  async load() {
    const answers = quizzes.get(this.id) ?? [];
    for (const [place, task] of this.tasks.entries()) {
      const answer = answers[place]?.text === task.text ? answers[place] : null;
      const picked = answer?.picked ?? [];
      if (String(picked) === String(this.picks[place]) && isOpen(answer) === !this.verdicts[place]) continue;
      [this.picks[place], this.verdicts[place]] = [picked, null];
      // An answer that does not fit its question counts as not given.
      if (!isOpen(answer)) await this.judge(place).catch(() => (this.picks[place] = []));
    }
  }

  /** @param {Engine} engine @param {Order} order @param {Task[]} tasks */
  constructor(engine, order, tasks) {
    this.engine = engine;
    this.order = order;
    this.id = quizHash({ order });
    this.tasks = tasks;
    /** The picked choices of each task. @type {number[][]} */
    this.picks = tasks.map(() => []);
    /** @type {(Verdict | null)[]} */
    this.verdicts = tasks.map(() => null);
  }

  /** How many answers are right. */
  get score() {
    return this.verdicts.filter((verdict) => verdict?.is_right).length;
  }

  /** The first open task after this one, or else before it. `tasks.length` if none is open. @param {number} place */
  nextOpen(place) {
    const open = [...this.tasks.keys()].filter((each) => !this.verdicts[each]);
    return open.find((each) => each > place) ?? open[0] ?? this.tasks.length;
  }

  /** Picks a choice, or takes it back. The first answer that is judged stands. @param {number} place @param {number} choice */
  toggle(place, choice) {
    if (this.verdicts[place]) return;
    const picked = this.tasks[place].several ? this.picks[place] : [];
    this.picks[place] = picked.includes(choice)
      ? picked.filter((each) => each !== choice)
      : [...picked, choice].sort((a, b) => a - b);
    if (this.tasks[place].several) this.store(place);
  }

  /** Has Rust judge the picks of a task. @param {number} place */
  async judge(place) {
    const picked = this.picks[place];
    const verdict = await this.engine.judge({ order: this.order, task: place, picked });
    if (!verdict || this.verdicts[place]) return;
    [this.picks[place], this.verdicts[place]] = [picked, verdict];
  }

  /** Judges the learner's picks, and stores them. @param {number} place */
  async answer(place) {
    await this.judge(place);
    if (this.verdicts[place]) this.store(place);
  }

  /** Stores the picks of a task, as a draft until they are judged. @param {number} place */
  store(place) {
    const stored = quizzes.get(this.id) ?? [];
    const answers = this.tasks.map((_, each) => stored[each] ?? null);
    const answer = { text: this.tasks[place].text, picked: this.picks[place] };
    if (this.verdicts[place]) answers[place] = answer;
    else answers[place] = answer.picked.length > 0 ? { ...answer, isDraft: true } : null;
    quizzes.put(this.id, answers.some(Boolean) ? answers : null);
  }

  /** Notes the task that this tab shows. @param {number} place */
  keep(place) {
    const { order, tasks, verdicts } = this;
    const isOver = place >= tasks.length && verdicts.every(Boolean);
    remember(tabKey(order.protocol), { resume: isOver ? null : quizHash({ order, question: place + 1 }) });
  }
}
