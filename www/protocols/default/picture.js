// The picture of a protocol that has none of its own: the role of each node, and a column for each of its fields.

import { capital } from "../../lib/format.js";
import { clamp, grown } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { timerOf } from "../../run/picture/timers.js";
import { drawRing } from "../../run/ring/ring.js";

/**
 * One field of a node. It is the part "node N KEY".
 * @typedef {object} Row
 * @property {string} key
 * @property {string | string[]} name of a list, the first one that fits
 * @property {string} value
 * @property {Colour} [colour] fills the cell
 * @property {import("../../run/picture/drawing.js").CellLook} [look]
 */

/** The columns come from at most so many fields of so many nodes. */
const [FIELDS_MAX, COMPARED] = [6, 7];
const LEADS = /^(leader|coordinator|primary)$/;
/** Other roles than these are stressed. */
const ORDINARY = /^(node|follower|participant|replica|backup|acceptor|learner)$/;

/**
 * @param {(moment: Moment, id: number, count: number) => Row[]} rowsFor returns the `count` fields of a node that matter most
 * @param {(role: string) => string} [roleWords]
 * @returns {Picture}
 */
export function clusterPicture(rowsFor, roleWords = (role) => role) {
  /** @param {Moment} moment */
  const columns = (moment) => columnsOf(moment, (id, count) => rowsFor(moment, id, count));
  /** @param {NodeSummary} node */
  const disc = (node) => {
    const leads = LEADS.test(node.role);
    const active = !leads && !ORDINARY.test(node.role);
    const timer = { ...timerOf(node), colour: "mark" };
    return { role: capital(roleWords(node.role)), leads, active, colour: active ? "warn" : "soft", timer };
  };
  return {
    title: "Cluster",
    draw(drawing, moment) {
      drawRing(drawing, moment, { disc, columns: moment.memoUntilEvent(columns) });
      drawViolation(drawing, moment);
    },
  };
}

/**
 * @param {Moment} moment
 * @param {(id: number, count: number) => Row[]} fieldsOf
 * @returns {import("../../run/ring/types").Column[]}
 */
function columnsOf({ nodes }, fieldsOf) {
  const ofAll = (/** @type {number} */ count) =>
    nodes.slice(0, COMPARED).flatMap(({ id }) => fieldsOf(id, count));
  const ranks = Array.from({ length: FIELDS_MAX }, (_, k) => ofAll(k + 1));
  const fields = ranks[FIELDS_MAX - 1];
  /** @type {Row[][]} */
  const known = [];
  return [...new Map(fields.map(({ key, name }) => [key, name]))].map(([key, title]) => {
    const isOwn = (/** @type {Row} */ field) => field.key === key;
    const [names, longest] = [
      [title].flat(),
      Math.max(...fields.filter(isOwn).map(({ value }) => value.length)),
    ];
    const least = clamp(Math.max(names[names.length - 1].length, Math.min(12, longest)) + 1.5, 6, 24);
    return {
      title,
      letters: [least, Math.max(least, names[0].length, longest) + 6],
      rank: ranks.findIndex((some) => some.some(isOwn)),
      cells: (id) =>
        (known[id] ??= fieldsOf(id, Infinity)).filter(isOwn).map(({ value, colour, look }) => ({
          text: value,
          colour: colour ?? "ink",
          look: look ?? (colour ? "solid" : "empty"),
          part: `node ${id} ${key}`,
        })),
    };
  });
}

/** Outlines the nodes of the first violation, unless a step marks the conflict itself. @param {Drawing} drawing @param {Moment} moment */
function drawViolation(drawing, { violations, mark }) {
  if (violations.length === 0 || mark.wrong?.length) return;
  const cards = violations[0].nodes.flatMap((id) => drawing.parts.get(`node ${id}`) ?? []);
  for (const card of cards) drawOutline(drawing, card, "bad");
  if (cards.length > 0)
    drawing.note(`Violated: ${violations[0].invariant}`, grown(cards[0], 6), {
      colour: "bad",
      optional: true,
    });
}
