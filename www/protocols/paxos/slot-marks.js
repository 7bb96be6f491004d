// What the picture of slots points out: a violation, or else the quorum that matters now.

import { counted } from "../../lib/format.js";
import { boundsOf } from "../../run/picture/geometry.js";
import { drawOutline } from "../../run/picture/marks.js";
import { ballotFacts } from "./cluster.js";
import { recordOf } from "./history.js";
import { ballotColour, ballotName } from "./names.js";
import { ballotOf } from "./standing.js";

/** @typedef {import("../../run/ring/types").Quorum} Quorum */

/**
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 */
export function markHarm(drawing, moment) {
  if (moment.violations.length > 0)
    [markConflict, markDisorder, markStaleRead].some((mark) => mark(drawing, moment));
}

/**
 * Outlines cells in red, and returns whether they are drawn.
 * @param {Drawing} drawing
 * @param {string[]} parts
 * @param {string} text
 */
function markWrong(drawing, parts, text) {
  const boxes = parts.flatMap((name) => drawing.parts.get(name) ?? []);
  for (const box of boxes) drawOutline(drawing, box, "bad");
  if (boxes.length > 0) drawing.note(text, boundsOf(boxes), { colour: "bad" });
  return boxes.length > 0;
}

/**
 * Marks a slot in which two nodes know different commands as chosen.
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 */
function markConflict(drawing, { detail }) {
  const nodes = [...drawing.rows.keys()].map(detail);
  for (const slot of [...drawing.parts.keys()]
    .flatMap((name) => /^slot (\d+)$/.exec(name)?.[1] ?? [])
    .map(Number)) {
    const known = nodes.flatMap(({ id }) =>
      detail(id).view.slots.flatMap((each) =>
        each.slot === slot && each.chosen ? [{ id, value: each.value }] : [],
      ),
    );
    const other = known.find(({ value }) => value !== known[0].value);
    if (!other) continue;
    const parts = [known[0], other].map(({ id }) => `slot ${slot} of node ${id}`);
    return markWrong(drawing, parts, `Two commands are chosen for slot ${slot}`);
  }
  return null;
}

/** Marks two slots that a node has executed in the wrong order. @param {Drawing} drawing @param {Moment} moment */
function markDisorder(drawing, { violations }) {
  const { nodes, subject } = violations.at(-1) ?? {};
  if (!nodes || subject?.case !== "too_early") return null;
  const [[node], { slot: early, skipped: late }] = [nodes, subject];
  const parts = [early, late].map((slot) => `slot ${slot} of node ${node}`);
  return markWrong(drawing, parts, `Node ${node} executed slot ${early} before slot ${late}`);
}

/** Marks the state that a stale read came from, and the newest state. @param {Drawing} drawing @param {Moment} moment */
function markStaleRead(drawing, moment) {
  const { violations, nodes } = moment;
  const stale = violations.find(({ invariant }) => invariant === "linearizability");
  const reader = stale && recordOf(moment).reads.findLast(({ event }) => event <= stale.event)?.node;
  if (reader == null) return null;
  const newest = nodes.reduce((best, node) => (node.glance.executed > best.glance.executed ? node : best));
  if (newest.glance.executed === nodes[reader].glance.executed) return null;
  return markWrong(
    drawing,
    [`state ${reader}`, `state ${newest.id}`],
    `Stale read: node ${reader} returned an old value`,
  );
}

/**
 * The votes for the latest leader's oldest open slot, or else the promises for its ballot. A step chooses with
 * `focus.ballot` and `focus.slot`; slot 0 stands for the promises, and null for no quorum.
 * @param {Moment<PaxosView>} moment
 * @returns {Quorum | null}
 */
export function quorumOf(moment) {
  const named = moment.mark.focus?.ballot;
  const [latest] = moment.nodes
    .filter(({ status, role }) => status !== "crashed" && (role === "leader" || role === "preparing"))
    .filter((node) => !named || ballotOf(node) === named)
    .sort((a, b) => b.epoch - a.epoch);
  const view = latest && moment.detail(latest.id).view;
  if (!view?.proposer || moment.mark.focus?.slot === null) return null;
  const { ballot, promised, phase } = view.proposer;
  const own = phase === 2 ? view.slots.filter((each) => each.ballot === ballot) : [];
  const slot = moment.mark.focus?.slot ?? (own.find(({ chosen }) => !chosen) ?? own.at(-1))?.slot;
  if (slot) return votesOf(moment, view, slot);
  const text =
    phase === 2
      ? `Quorum that promised ${ballotName(ballot, moment.options)}: ${promised.length} of ${view.acceptors}`
      : `Promises for ${ballotName(ballot, moment.options)}: ${promised.length} received, ${view.quorums[0]} needed`;
  return { nodes: promised, colour: ballotColour(ballot), label: text, part: "promises" };
}

/**
 * @param {Moment<PaxosView>} moment
 * @param {PaxosView} leader
 * @param {number} slot
 * @returns {Quorum | null}
 */
function votesOf(moment, { proposer, slots, snapshot }, slot) {
  const { voters, needed, is_chosen } = ballotFacts(moment, String(proposer?.ballot), slot);
  const isChosenElsewhere = !is_chosen && slots.some((each) => each.slot === slot && each.chosen);
  // A snapshot hides the votes that it covers.
  if (slot <= snapshot || isChosenElsewhere) return null;
  const votes = counted(voters.length, "vote");
  const text = is_chosen ? `a quorum: ${votes}, ${needed} needed` : `${votes} and needs ${needed}`;
  return {
    nodes: voters,
    colour: ballotColour(proposer?.ballot),
    column: slot,
    label: `Slot ${slot} has ${text}`,
  };
}
