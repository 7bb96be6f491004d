// What a lecturer sends to the class: scenarios and positions in them. Each device simulates the runs itself.

import { isInteger, isRecord } from "../../lib/unchecked.js";

/**
 * @typedef {object} RunSource
 * @property {Scenario} scenario with the lecturer's actions
 * @property {import("../../run/picture/types").Step[]} steps its named steps
 * @property {string} recap
 * @property {string} leftOut the rule that the run leaves out, or ""
 * @property {boolean} touched whether the lecturer has changed the run
 * @property {Player["acted"]} acted
 * @property {Record<string, string>} [link] the fields of a link to its steps
 * @property {SharedPlay} [play] set for free play, and for a lesson that was made from it
 */
/**
 * @typedef {object} Position
 * @property {number} now in virtual milliseconds
 * @property {number} position the number of events so far
 * @property {number} reached the index of the latest named step, or -1
 * @property {boolean} isAtStep
 * @property {boolean} isMoving
 * @property {boolean} isOver
 * @property {string} picture
 */
/**
 * A prediction of the course.
 * @typedef {object} Question
 * @property {string} chapter
 * @property {string} step
 * @property {string} poll a random id, because a lecturer can ask twice
 * @property {number[] | null} counts the votes for each answer; null while the class can vote
 */
/** A position on the board, as its link has it. @typedef {{ protocol: string, text: string, point: string }} SharedPosition */
/**
 * One run, two runs side by side, a question, or the board. Each run and a question have one position.
 * `elsewhere` names the page that the lecturer shows instead, which the class cannot follow.
 * @typedef {{ content: { runs: RunSource[], question?: Question, board?: SharedPosition, elsewhere?: string }, positions: Position[] }} Slide
 */

/** The lecturer sends at most one position in this time, in real milliseconds. */
export const SEND_MS = 200;
export const RUNS_MAX = 2;

/** Returns a slide whose runs stand still. @param {Slide} slide @returns {Slide} */
export const paused = ({ content, positions }) => ({
  content,
  positions: positions.map((each) => ({ ...each, isMoving: false })),
});

/**
 * Returns the slide for a page that the class cannot follow. The class keeps the last slide, and an earlier version of
 * Synod shows only that.
 * @param {Slide | null} last
 * @param {string} page
 * @returns {Slide}
 */
export function elsewhere(last, page) {
  const { content, positions } = paused(last ?? { content: { runs: [] }, positions: [] });
  return { content: { ...content, elsewhere: page }, positions };
}

/** @param {unknown} value */
const isPosition = (value) =>
  isRecord(value) &&
  Number.isFinite(value.now) &&
  isInteger(value.position) &&
  isInteger(value.reached) &&
  typeof value.picture === "string";

/** @param {unknown} value */
const isSource = (value) => isRecord(value) && isRecord(value.scenario) && Array.isArray(value.steps);

/** @param {unknown} value */
const isQuestion = (value) =>
  isRecord(value) &&
  [value.chapter, value.step, value.poll].every(
    (name) => typeof name === "string" && /^[\w-]+$/.test(name),
  ) &&
  (value.counts === null || (Array.isArray(value.counts) && value.counts.every(isInteger)));

/** @param {unknown} value */
const isBoard = (value) =>
  isRecord(value) && [value.protocol, value.text, value.point].every((field) => typeof field === "string");

/** Checks the shape of a slide. The simulator checks its scenarios. @param {{ content: unknown, positions: unknown }} slide @returns {slide is Slide} */
export function isSlide(slide) {
  const { content, positions } = slide;
  if (!isRecord(content) || !Array.isArray(positions) || !positions.every(isPosition)) return false;
  const { runs, question, board } = content;
  if (!Array.isArray(runs) || runs.length > RUNS_MAX || !runs.every(isSource)) return false;
  if (board) return isBoard(board) && !question && runs.length + positions.length === 0;
  if (question) return isQuestion(question) && runs.length === 0 && positions.length === 1;
  return (runs.length > 0 || typeof content.elsewhere === "string") && positions.length === runs.length;
}
