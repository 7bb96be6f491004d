// The two quorums that explain a moment of single-decree Paxos, as bands around a row of acceptors.

import { shortened } from "../../lib/format.js";
import { boundsOf, centreOf, grown } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { ballotColour, promisersOf } from "./history.js";

/** @typedef {import("./history.js").History} History */
/** @typedef {import("./history.js").Tally} Tally */
/** @typedef {{ part: string, nodes: number[], colour: Colour, texts: string[] }} Quorum */

/** The height of a band's label. Both labels stand below the cards, where no message crosses them. */
export const STRIP = 28;

/** @param {Moment<PaxosView>} moment @param {History} history @returns {Quorum[]} */
export function quorumsOf(moment, history) {
  const { rounds, chosen, conflict } = history;
  /** @param {Tally} tally @param {string} part @returns {Quorum} */
  const votes = (tally, part) => {
    const value = shortened(tally.value, 12);
    const verdict = chosen.includes(tally) ? `${value} is chosen` : "too few votes";
    const texts = [
      `Accepted ${value} in ${history.name(tally.ballot)}: ${verdict}`,
      `Accepted ${value}: ${verdict}`,
    ];
    return { part, nodes: tally.nodes, colour: conflict ? "bad" : ballotColour(tally.ballot), texts };
  };
  /** @param {import("./history.js").Round} round @param {string} part @returns {Quorum} */
  const promises = (round, part) => ({
    part,
    nodes: promisersOf(moment, round),
    colour: ballotColour(round.ballot),
    texts: [`Promised ${history.name(round.ballot)}`],
  });
  const latest = rounds.at(-1);
  if (!latest) return [];
  if (conflict) return [votes(chosen[0], "votes"), votes(conflict, "other votes")];
  const tallies = rounds.flatMap((round) => round.tallies);
  const bound = latest.proposals[0]?.bound?.[0];
  const first = chosen[0] ?? tallies.find(({ ballot }) => ballot === bound) ?? tallies.at(-1);
  if (!first)
    return rounds.slice(-2).map((round) => promises(round, round === latest ? "promises" : "other promises"));
  const second =
    latest.tallies.find((tally) => tally !== first && chosen.includes(tally)) ??
    (first.ballot === latest.ballot ? tallies.findLast(({ value }) => value !== first.value) : undefined);
  return [votes(first, "votes"), second ? votes(second, "other votes") : promises(latest, "promises")];
}

/** @param {Drawing} drawing @param {Map<number, Box>} seats in the order of the row @param {Quorum} quorum @param {number} level 0 or 1 */
export function drawQuorum(drawing, seats, { part, nodes, colour, texts }, level) {
  /** Runs of neighbouring cards. @type {Box[][]} */
  const runs = [[]];
  for (const [id, box] of seats) nodes.includes(id) ? runs[runs.length - 1].push(box) : runs.push([]);
  const pad = Math.min(5 + 3 * level, drawing.width / seats.size / 16);
  const boxes = runs.filter((run) => run.length > 0).map((run) => grown(boundsOf(run), pad, 6 + 6 * level));
  if (boxes.length === 0) return;
  const bounds = boundsOf(boxes);
  const bottom = bounds.y + bounds.height - 6 * level + STRIP * (level + 1);
  const strip = { ...bounds, y: bottom - STRIP, height: STRIP };
  drawing.on("bands", () =>
    drawing.faded(0.17, () => {
      for (const box of boxes) drawing.rect({ ...box, height: bottom - box.y }, { fill: colour, radius: 14 });
      drawing.rect(strip, { fill: colour, radius: 14 });
    }),
  );
  drawing.part(part, drawing.take(strip));
  const { area } = drawing;
  const size = drawing.width > 1000 ? 17 : drawing.isNarrow ? 13 : 15;
  const text =
    texts.find((each) => textWidth(each, size, true) <= strip.width - 12) ?? texts[texts.length - 1];
  const half = Math.min(area.width, textWidth(text, size, true)) / 2;
  const { x, y } = centreOf(strip);
  const at = { x: Math.max(area.x + half, Math.min(area.x + area.width - half, x)), y };
  drawing.text(text, at, { size, bold: true, colour, align: "middle", room: area.width });
}
