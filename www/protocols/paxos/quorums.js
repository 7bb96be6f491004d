// Single-decree Paxos: proposers above, acceptors in a row, and their quorums as bands.

import { shortened } from "../../lib/format.js";
import { drawClient, drawClientsInCorners } from "../../run/picture/cards.js";
import { boxAround, centreOf, clamp, columnsOf, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawOutline } from "../../run/picture/marks.js";
import { textWidth } from "../../run/picture/measure.js";
import { ROWS_WIDTH_MIN, drawAcceptor } from "./acceptor.js";
import { drawWithButtons, isFree, proposeFormHeight } from "./controls.js";
import { historyOf } from "./history.js";
import { drawProposer } from "./proposer.js";
import { STRIP, drawQuorums, quorumsOf } from "./quorum-bands.js";

/** @typedef {import("./history.js").History} History */

const SMALL_CLIENT = { width: 32, height: 26 };
/** In free play, each node has a column of at least this width, if there is room. */
const COLUMN_MIN = 68;
/** The gaps of a narrow picture leave its cards this wide, so that a proposer keeps its field. */
const CARD_WITH_FIELD = 111;

/** @type {Picture<PaxosView>} */
export const quorums = {
  title: "Quorums",
  phoneHeight: 410,
  when: ({ mode }) => mode === "single",
  draw(drawing, moment) {
    const history = historyOf(moment);
    const isProposer = hasColumns(drawing, moment, history);
    drawWithButtons(drawing, moment, () =>
      drawRoles(drawing, moment, history, quorumsOf(moment, history), (id, box) =>
        drawAcceptor(drawing, moment, history, id, box, isProposer),
      ),
    );
  },
};

/**
 * @param {Drawing} drawing
 * @param {Moment<PaxosView>} moment
 * @param {History} history
 * @param {import("./quorum-bands.js").Quorum[]} bands
 * @param {(id: number, box: Box) => void} drawSeat draws the card of an acceptor
 */
export function drawRoles(drawing, moment, history, bands, drawSeat) {
  const seats = seatAcceptors(drawing, moment, history);
  for (const [id, box] of seats) {
    drawSeat(id, box);
    // Messages arrive at the upper edge, so that they pass no other card.
    const edge = { ...grown(box, -box.width / 20, 0), height: 12 };
    drawing.ports.set(`node ${id}`, edge).set(`acceptor ${id}`, edge);
  }
  drawQuorums(drawing, bands, seats);
  drawProposers(drawing, moment, history, seats);
  markForcing(drawing, moment, history, seats);
  drawConflict(drawing, history, seats);
  // A request goes from a proposer to an acceptor, and its reply goes back. Clients and cut links end at the proposer.
  const below = (/** @type {string} */ name) => {
    const acceptor = name.replace("node", "acceptor");
    return drawing.ports.has(acceptor) ? acceptor : name;
  };
  drawing.endsOf = (from, to, isReply) => {
    if (from.startsWith("client") || to.startsWith("client")) return [from, to];
    return isReply ? [below(from), to] : [from, below(to)];
  };
  if (!isFree(drawing, moment)) drawClients(drawing, moment);
}

/** Whether the picture is both narrow and low, as in a presented comparison. @param {Drawing} drawing */
const isTight = ({ isNarrow, height }) => isNarrow && height < 380;

/** A tight picture has its first clients beside the proposers, which leaves the middle to the messages. @param {Drawing} drawing @param {Moment} moment */
function drawClients(drawing, moment) {
  const ids = [...Array(moment.clients).keys()];
  const { x, y } = drawing.area;
  for (const id of isTight(drawing) ? ids.splice(0, 2) : [])
    drawClient(drawing, moment, id, { x, y: y + id * (SMALL_CLIENT.height + 4), ...SMALL_CLIENT });
  drawClientsInCorners(drawing, moment, ids);
}

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history */
function seatAcceptors(drawing, moment, { acceptors }) {
  const { area, isNarrow } = drawing;
  const pitch = area.width / acceptors;
  const [wide, slim] = drawing.height > 380 ? [112, 116] : [90, 100];
  const height =
    pitch < ROWS_WIDTH_MIN + 16
      ? slim + (isTight(drawing) ? 18 : drawing.desk ? 20 : 24)
      : pitch < 195
        ? slim
        : wide;
  const row = { ...area, y: area.y + area.height - 2 * STRIP - 4 - height, height };
  const ids = moment.nodes.slice(0, acceptors).map(({ id }) => id);
  const gap = isNarrow ? clamp(pitch - CARD_WITH_FIELD, 2, 8) : drawing.width > 1000 ? 24 : 8;
  return lineLayout(
    drawing,
    moment,
    { width: 250, height },
    { area: row, ids, gap, wallGap: isNarrow ? 8 : 28 },
  );
}

/** Points out the acceptor whose report binds the latest proposal. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats */
function markForcing(drawing, { isStep, options, mark, nodes }, { rounds }, seats) {
  const round = rounds.find(({ ballot }) => ballot === mark.focus?.ballot) ?? rounds.at(-1);
  const { bound, value = "", node = 0 } = round?.proposals[0] ?? {};
  const seat = bound && seats.get(bound[1]);
  if (!seat || isStep || options.mutant || nodes[node].role !== "proposing") return;
  drawOutline(drawing, seat, "ink");
  drawing.note(`Its report forces ${shortened(value, 12)}`, grown(seat, 6), { optional: true });
}

/** Shows two chosen values side by side, above the acceptors. @param {Drawing} drawing @param {History} history @param {Map<number, Box>} seats */
function drawConflict(drawing, { chosen, conflict }, seats) {
  if (!conflict) return;
  const [{ y: top }] = seats.values();
  const side = drawing.width > 1000 ? 56 : 32;
  const [x, y] = [drawing.width / 2, top - 24 - side * (drawing.width > 1000 ? 1 : 0.5)];
  const style = { size: side * 0.42, bold: true, colour: "bad", halo: true };
  drawing.on("notes", () => {
    const words = drawing.text("Both chosen", { x, y }, { ...style, align: "middle" });
    [chosen[0], conflict].forEach(({ value }, k) => {
      const width = Math.min(110, Math.max(side, textWidth(value, side / 2, true) + 12));
      const centre = { x: x + (k === 0 ? -1 : 1) * (words.width / 2 + 14 + width / 2), y };
      drawing.cell(boxAround(centre, { width, height: side }), value, { colour: "bad", size: side / 2 });
    });
  });
}

/** Whether each acceptor has its card as proposer above it. @param {Drawing} drawing @param {Moment} moment @param {History} history */
const hasColumns = (drawing, moment, { acceptors }) =>
  isFree(drawing, moment) &&
  acceptors === moment.nodes.length &&
  drawing.area.width / acceptors >= COLUMN_MIN;

/** Places the latest proposers, and all nodes that are no acceptors. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats @param {number} height */
function seatLatestProposers(drawing, moment, history, seats, height) {
  const { area, isNarrow } = drawing;
  const others = moment.nodes.slice(history.acceptors).map(({ id }) => id);
  const named = moment.mark.focus?.proposer;
  const all = [...[...history.proposers.keys()].filter((id) => id !== named), named];
  const latest = all.filter((id) => seats.has(id) && history.proposers.has(id)).slice(isNarrow ? -2 : -3);
  const ids = [...[...seats.keys()].filter((id) => latest.includes(id)), ...others];
  // The user needs a card with a form.
  if (ids.length === 0 && drawing.desk) ids.push(0);
  const hasClients = moment.clients > 0 && !isFree(drawing, moment);
  const margin = !hasClients || isNarrow ? 0 : drawing.width > (ids.length > 2 ? 1000 : 700) ? 104 : 44;
  const indent = hasClients ? SMALL_CLIENT.width + 6 : 0;
  const row = isTight(drawing)
    ? { ...area, x: area.x + indent, width: area.width - indent, height }
    : { ...grown(area, -margin, 0), y: area.y + (isNarrow && !isFree(drawing, moment) ? 34 : 0), height };
  const columns = columnsOf(row, Math.max(2, ids.length), ids.length > 12 ? 1 : 8);
  return ids.map((id, k) => {
    const isRight = ids.length === 1 && centreOf(seats.get(id) ?? row).x > centreOf(row).x + 1;
    const column = columns[isRight ? 1 : k];
    return { id, box: boxAround(centreOf(column), { width: Math.min(350, column.width), height }) };
  });
}

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats */
function drawProposers(drawing, moment, history, seats) {
  const usual = drawing.height > 380 ? 84 : isTight(drawing) ? 58 : 64;
  const height = drawing.desk ? Math.min(usual, 80) : usual;
  const cards = hasColumns(drawing, moment, history)
    ? [...seats].map(([id, seat]) => ({ id, box: { ...seat, y: drawing.area.y, height } }))
    : seatLatestProposers(drawing, moment, history, seats, height);
  for (const { id, box: card } of cards) {
    const goal = { ...card, height: height + (drawing.desk ? proposeFormHeight(drawing, card.width) : 0) };
    const box = drawing.part(`proposer ${id}`, drawing.motion.ease(`proposer ${id}`, goal));
    drawProposer(drawing, moment, history, id, box);
    const seat = seats.get(id);
    if (!seat) continue;
    drawing.ports.set(`node ${id}`, box);
    drawing.secondCards.set(id, box);
    drawing.part(`node ${id}`, seat);
  }
}
