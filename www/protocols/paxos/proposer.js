// The card of a proposer in single-decree Paxos: its ballot, its value, and what it waits for.

import { capital } from "../../lib/format.js";
import { NAMED, drawCard } from "../../run/picture/cards.js";
import { centreOf } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { drawTimer, timerOf } from "../../run/picture/timers.js";
import { drawProposeForm, isFree, proposeFormHeight } from "./controls.js";
import { ballotColour, ballotNumber, hasBallots } from "./names.js";

/** @typedef {import("./history.js").History} History */
/** A value in a cell, after a word or two. @typedef {{ words: string, value: string, style: Parameters<Drawing["cell"]>[2] }} Pair */

/** A narrower card shows no value. */
const VALUE_WIDTH_MIN = 50;
const CELL_WIDTH_MAX = 110;

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {number} id @param {Box} box */
export function drawProposer(drawing, moment, history, id, box) {
  const node = moment.nodes[id];
  const { proposer } = moment.detail(id).view;
  const ballot = history.proposers.get(id)?.ballot;
  const usual = ballot || isFree(drawing, moment) || !hasBallots(moment.options) ? "Proposer" : "Learner";
  const name = ballot && hasBallots(moment.options) && history.name(ballot);
  const role = name
    ? [`Proposer · ${name}`, capital(name), ballotNumber(ballot, moment.options), usual]
    : usual;
  drawCard(drawing, node, box, { role, colour: ballotColour(ballot), active: Boolean(proposer) }, (room) => {
    if (box.width < VALUE_WIDTH_MIN) return;
    const body = {
      ...room,
      height: room.height - (drawing.desk ? proposeFormHeight(drawing, box.width) - 2 : 0),
    };
    const pairs = pairsOf(moment, history, id);
    if (drawing.desk && box.width < NAMED) return drawValueBelow(drawing, pairs.at(-1), box);
    const x = drawPairs(drawing, pairs, body);
    const { y } = centreOf(body);
    if (node.status === "crashed") return;
    if (pairs.length === 0 && (!ballot || isFree(drawing, moment))) {
      const words = isFree(drawing, moment) ? ["has no value yet", "no value"] : ["knows no value yet"];
      drawing.text([...words, ""], { x, y }, { colour: "soft", room: body.width });
    }
    const right = body.x + body.width;
    if (proposer && right > x)
      drawing.text([...progressOf(proposer), ""], { x: right, y }, { align: "end", room: right - x });
  });
  const edge = { x: box.x + 10, y: box.y + box.height - 3, width: box.width - 20, height: 6 };
  if (proposer && isFree(drawing, moment)) drawTimer(drawing, moment, timerOf(node), edge);
  if (drawing.desk) drawProposeForm(drawing, moment, id, box);
}

/** What a proposer has learnt, proposes or wants, after the value that it had to give up. @param {Moment<PaxosView>} moment @param {History} history @param {number} id @returns {Pair[]} */
function pairsOf(moment, history, id) {
  const { proposer, wish, decided } = moment.detail(id).view;
  const ballot = history.proposers.get(id)?.ballot;
  const colour = ballotColour(ballot);
  const proposal = history.byBallot.get(ballot ?? "")?.proposals.findLast((each) => each.node === id);
  /** @param {Pair} pair @returns {Pair[]} */
  const afterWish = (pair) =>
    wish && wish !== pair.value
      ? [{ words: "wanted", value: wish, style: { look: "struck" } }, pair]
      : [pair];
  if (decided && !proposer && moment.nodes[id].status !== "crashed")
    return afterWish({
      words: "has learnt",
      value: decided,
      style: { colour: history.colourOfLearnt(decided) },
    });
  const words = proposer && !proposer.backs_off ? "proposes" : "proposed";
  if (proposal) return afterWish({ words, value: proposal.value, style: { colour } });
  return wish ? [{ words: "wants", value: wish, style: { colour, look: "dashed" } }] : [];
}

/** A narrow card has its number in the middle, so the value stands at its foot. @param {Drawing} drawing @param {Pair | undefined} pair @param {Box} box */
function drawValueBelow(drawing, pair, { x, y, width, height }) {
  const side = Math.min(24, height / 2 - 14);
  if (pair && side >= 16)
    drawing.cell(
      { x: x + 3, y: y + height - side - 3, width: width - 6, height: side },
      pair.value,
      pair.style,
    );
}

/** Draws as much of the pairs as fits, and returns where they end. @param {Drawing} drawing @param {Pair[]} pairs @param {Box} body */
function drawPairs(drawing, pairs, body) {
  const side = Math.min(36, body.height);
  const room = body.width + 6;
  /** @param {Pair} pair */
  const cellWidth = ({ value }) =>
    Math.min(CELL_WIDTH_MAX, room, Math.max(side, textWidth(value, 16, true) + 10));
  /** @param {Pair} pair */
  const indent = ({ words }) => (words ? textWidth(words, 14) + 6 : 0);
  /** @param {Pair[]} all */
  const fits = (all) => all.reduce((sum, pair) => sum + indent(pair) + cellWidth(pair) + 12, -12) <= room;
  /** @param {Pair[]} all */
  const bare = (all) => all.map((pair) => ({ ...pair, words: "" }));
  const last = pairs.slice(-1);
  const shown = [pairs, [...bare(pairs.slice(0, -1)), ...last], bare(pairs), last].find(fits) ?? bare(last);
  let { x } = body;
  const { y } = centreOf(body);
  for (const pair of shown) {
    drawing.text(pair.words, { x, y }, { colour: "soft" });
    const cell = { x: x + indent(pair), y: y - side / 2, width: cellWidth(pair), height: side };
    drawing.cell(cell, pair.value, { size: 16, ...pair.style });
    x = cell.x + cell.width + 12;
  }
  return x;
}

/** The bands count what acceptors have done. The proposer lags behind them until their replies arrive. @param {NonNullable<PaxosView["proposer"]>} proposer */
function progressOf({ needed, phase, promised, accepted, backs_off: backsOff }) {
  if (backsOff) return ["overtaken, waits to retry", "waits to retry", "waits"];
  const missing = needed - (phase === 1 ? promised : accepted).length;
  const replies = missing === 1 ? "reply" : "replies";
  return missing > 0 ? [`waits for ${missing} more ${replies}`, `awaits ${missing} ${replies}`] : [];
}
