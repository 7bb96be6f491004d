// Turns Rust's answers into what the board shows: marks on the picture, and cards beside it.

/** @import { Answers, BoardMark, Card, Finding, Look, Question, Sheet } from "./types" */

/** @param {Finding["cells"][number]} cell */
export function partOf(cell) {
  if (cell.kind === "entry") return `entry ${cell.index} at ${cell.node}`;
  return cell.kind === "version" ? `version ${cell.name} at ${cell.node}` : `${cell.kind} ${cell.node}`;
}

/** Marks what a reason rests on. @param {Partial<Pick<Finding, "nodes" | "against" | "cells">>} reason @returns {BoardMark} */
export const markOf = ({ nodes = [], against = [], cells = [] }) => ({
  band: nodes,
  against,
  outline: cells.map(partOf),
});

/** @param {Answers | null | undefined} answers @param {Partial<Question>} question its fields must match */
export function findingOf(answers, question) {
  const fields = Object.entries(question);
  return answers?.findings.find((each) =>
    fields.every(([key, value]) => Reflect.get(each.question, key) === value),
  );
}

/** @param {Finding} finding @returns {Card} */
export const cardOf = (finding) => ({
  title: finding.title,
  verdict: finding.answer === null ? "Not decided" : finding.answer ? "Yes" : "No",
  text: finding.why,
  finding,
});

/** Marks a finding's subject and its reason. @param {Look} look @param {Sheet} sheet @param {Finding} finding @returns {BoardMark} */
export function markOfFinding(look, sheet, finding) {
  const mark = markOf(finding);
  return {
    ...mark,
    outline: [...new Set([...look.partsOf(finding.question, sheet), ...(mark.outline ?? [])])],
  };
}

/**
 * Returns the cards and the mark of a selected part. If there is nothing to say about it, the subject of the headline
 * takes its place.
 * @param {Look} look
 * @param {Sheet} sheet
 * @param {Answers} answers
 * @param {string} point
 * @returns {{ cards: Card[], mark: BoardMark, part: string }}
 */
export function explain(look, sheet, answers, point) {
  const about = (/** @type {string} */ part) =>
    answers.findings.filter(({ question }) => look.partsOf(question, sheet).includes(part));
  const { question } = answers.headline ?? {};
  const part = about(point).length > 0 ? point : ((question && look.partsOf(question, sheet)[0]) ?? "");
  const findings = about(part);
  const cards = look.cardsOf?.(findings, answers) ?? findings.map(cardOf);
  const [first] = findings;
  if (!first) return { cards, mark: {}, part };
  // A node or a quorum shows its votes. An entry or a value has several reasons, and each shows with its card.
  const mark =
    findings.length === 1
      ? markOfFinding(look, sheet, first)
      : { outline: look.partsOf(first.question, sheet) };
  return { cards, mark, part };
}
