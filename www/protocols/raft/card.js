// What a node's card says in the picture of the logs: its role and its value.

import { capital } from "../../lib/format.js";
import { textWidth } from "../../run/picture/measure.js";
import { showsTerms, valueAt, valueWords } from "./values.js";

/** @typedef {import("./scene.js").Scene} Scene */

/** Further keys may fill this part of a line. */
const KEYS_SHARE = 0.62;

/**
 * Whether a node without a vote has left, or has yet to be let in. Its own log names the members.
 * @param {NodeDetail<RaftView> | null} [detail]
 */
export function membership(detail) {
  if (!detail) return "learner";
  const { voters, learners } = detail.view.config;
  if (learners.includes(detail.id)) return "learner";
  return voters.length === 0 ? "not a member yet" : "has left";
}

/**
 * A role and its short form.
 * @param {Moment} moment
 * @param {Pick<NodeSummary, "id" | "role">} node
 */
export function roleWords(moment, { id, role }) {
  const word = capital(role === "learner" ? membership(moment.detail(id)) : role);
  return [word, { "Not a member yet": "New", "Pre-candidate": "Pre-vote" }[word] ?? word];
}

/** @param {Pick<Scene, "moment"> & { isFree?: boolean }} scene @param {NodeSummary} node @returns {import("../../run/picture/cards.js").CardLook} */
export function cardLook({ moment, isFree }, { id, role, epoch }) {
  if (moment.nodes.length === 1 && !showsTerms(moment)) return {};
  const [word, short] = roleWords(moment, { id, role });
  const withTerm =
    epoch > 0 && showsTerms(moment) && role !== "learner"
      ? [word, short].map((each) => `${each} · term ${epoch}`)
      : [];
  // The crown tells a leader from a follower. So while the terms differ, a narrow card keeps its term.
  const termsDiffer =
    isFree && moment.nodes.some((node) => node.status !== "crashed" && node.epoch !== epoch);
  if (withTerm.length > 0 && termsDiffer && !role.endsWith("candidate")) withTerm.push(`Term ${epoch}`);
  return { role: [...withTerm, word, short], leads: role === "leader", active: role.endsWith("candidate") };
}

/** Draws a node's value of a key at the right end of a line, and returns its width. @param {Drawing} drawing @param {Scene} scene @param {number} id @param {string} key @param {Box} line @param {Colour} [colour] */
export function drawValue(drawing, scene, id, key, line, colour) {
  const view = scene.view(id);
  const value = valueAt(view, key);
  const at = { x: line.x + line.width, y: line.y + line.height / 2 };
  const size = Math.min(scene.isFree ? 15 : 18, line.height);
  const plain = value === undefined ? `no ${key}` : `${key} = ${value}`;
  const text = scene.isFree ? valueTexts(view, key, line.width, size) : plain;
  const box = drawing.text(text, at, { size, colour, bold: true, align: "end", room: line.width });
  drawing.part(`node ${id} value`, { ...box, x: box.x - 2, width: box.width + 4 });
  return box.width;
}

/** "x is 7", after as many other keys as fit. @param {RaftView} view @param {string} key @param {number} width @param {number} size */
function valueTexts(view, key, width, size) {
  const value = valueAt(view, key);
  let text = valueWords(key, value);
  for (const other of Object.keys(view.machine).filter((each) => each !== key)) {
    const longer = `${valueWords(other, valueAt(view, other))}, ${text}`;
    if (textWidth(longer, size, true) > width * KEYS_SHARE) break;
    text = longer;
  }
  return [text, value === undefined ? `no ${key}` : `${key}: ${value}`, String(value ?? "–")];
}
