// Single-decree Paxos: proposers above, acceptors in a row, and their quorums as bands.

import { capital, shortened } from "../../lib/format.js";
import { drawCard, drawClient, drawClientsInCorners } from "../../run/picture/cards.js";
import { boxAround, centreOf, columnsOf, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawOutline } from "../../run/picture/marks.js";
import { textWidth } from "../../run/picture/measure.js";
import { ROWS_WIDTH_MIN, drawAcceptor } from "./acceptor.js";
import { historyOf } from "./history.js";
import { ballotColour, shortName } from "./names.js";
import { STRIP, drawQuorums } from "./quorum-bands.js";

/** @typedef {import("./history.js").History} History */

const SMALL_CLIENT = { width: 32, height: 26 };

/** @type {Picture<PaxosView>} */
export const quorums = {
  title: "Quorums",
  when: ({ mode }) => mode === "single",
  draw(drawing, moment) {
    const history = historyOf(moment);
    const seats = seatAcceptors(drawing, moment, history);
    for (const [id, box] of seats) {
      drawAcceptor(drawing, moment, history, id, box);
      // Messages arrive at the upper edge, so that they pass no other card.
      const edge = { ...grown(box, -box.width / 20, 0), height: 12 };
      drawing.ports.set(`node ${id}`, edge).set(`acceptor ${id}`, edge);
    }
    drawQuorums(drawing, moment, history, seats);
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
    drawClients(drawing, moment);
  },
};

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
    pitch < ROWS_WIDTH_MIN + 16 ? slim + (isTight(drawing) ? 18 : 24) : pitch < 195 ? slim : wide;
  const row = { ...area, y: area.y + area.height - 2 * STRIP - 4 - height, height };
  const ids = moment.nodes.slice(0, acceptors).map(({ id }) => id);
  const gap = isNarrow ? 2 : drawing.width > 1000 ? 24 : 8;
  return lineLayout(
    drawing,
    moment,
    { width: 250, height },
    { area: row, ids, gap, wallGap: isNarrow ? 8 : 28 },
  );
}

/** Points out the acceptor whose report binds the latest proposal. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats */
function markForcing(drawing, { isStep, options }, { rounds }, seats) {
  const { bound, value = "" } = rounds.at(-1)?.proposals[0] ?? {};
  const seat = bound && seats.get(bound[1]);
  if (!seat || isStep || options.mutant) return;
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

/** Draws the latest proposers, and all nodes that are no acceptors. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats */
function drawProposers(drawing, moment, history, seats) {
  const { area, isNarrow } = drawing;
  const others = moment.nodes.slice(history.acceptors).map(({ id }) => id);
  const latest = [...history.proposers.keys()].filter((id) => seats.has(id)).slice(isNarrow ? -2 : -3);
  const ids = [...[...seats.keys()].filter((id) => latest.includes(id)), ...others];
  const margin =
    moment.clients === 0 || isNarrow ? 0 : drawing.width > (ids.length > 2 ? 1000 : 700) ? 104 : 44;
  const height = drawing.height > 380 ? 84 : isTight(drawing) ? 58 : 64;
  const indent = moment.clients > 0 ? SMALL_CLIENT.width + 6 : 0;
  const row = isTight(drawing)
    ? { ...area, x: area.x + indent, width: area.width - indent, height }
    : { ...grown(area, -margin, 0), y: area.y + (isNarrow ? 34 : 0), height };
  const columns = columnsOf(row, Math.max(2, ids.length), ids.length > 12 ? 1 : 8);
  ids.forEach((id, k) => {
    const isRight = ids.length === 1 && centreOf(seats.get(id) ?? row).x > centreOf(row).x + 1;
    const column = columns[isRight ? 1 : k];
    const box = drawing.ease(
      `proposer ${id}`,
      boxAround(centreOf(column), { width: Math.min(350, column.width), height }),
    );
    drawProposer(drawing, moment, history, id, drawing.part(`proposer ${id}`, box));
    const seat = seats.get(id);
    if (!seat) return;
    drawing.ports.set(`node ${id}`, box);
    drawing.part(`node ${id}`, seat);
  });
}

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {number} id @param {Box} box */
function drawProposer(drawing, moment, history, id, box) {
  const node = moment.nodes[id];
  const { proposer, wish, decided } = moment.detail(id).view;
  const ballot = history.proposers.get(id)?.ballot;
  const colour = ballotColour(ballot);
  const proposal = history.byBallot.get(ballot ?? "")?.proposals.find((each) => each.node === id);
  const name = ballot && shortName(ballot);
  const role = name ? [`Proposer · ${name}`, capital(name), "Proposer"] : ["Learner"];
  drawCard(drawing, node, box, { role, colour, active: Boolean(proposer) }, (body) => {
    if (box.width < 110) return;
    let { x } = body;
    const { y } = centreOf(body);
    const side = Math.min(36, body.height);
    /** @param {string} words @param {string} value @param {Parameters<Drawing["cell"]>[2]} style */
    const pair = (words, value, style) => {
      const width = Math.min(64, Math.max(side, textWidth(value, 16, true) + 10));
      const end = x + textWidth(words, 14) + 6 + width;
      if (end > body.x + body.width + 6) return;
      drawing.text(words, { x, y }, { colour: "soft" });
      drawing.cell({ x: end - width, y: y - side / 2, width, height: side }, value, { size: 16, ...style });
      x = end + 14;
    };
    const isUp = node.status !== "crashed";
    if (decided && isUp) {
      if (wish && wish !== decided && box.width > 240) pair("wanted", wish, { look: "struck" });
      const isRight = !history.conflict && history.chosen[0]?.value === decided;
      return pair("has learnt", decided, { colour: isRight ? "good" : "bad" });
    }
    if (proposal && wish && wish !== proposal.value && box.width > 240)
      pair("wanted", wish, { look: "struck" });
    if (proposal) pair(proposer && !proposer.backs_off ? "proposes" : "proposed", proposal.value, { colour });
    else if (wish) pair("wants", wish, { colour, look: "dashed" });
    if (!ballot && !wish && isUp)
      drawing.text(["knows no value yet", ""], { x, y }, { colour: "soft", room: body.width });
    if (!proposer || !isUp) return;
    // The bands count what acceptors have done. The proposer lags behind them until their replies arrive.
    const missing = proposer.needed - (proposer.phase === 1 ? proposer.promised : proposer.accepted).length;
    const replies = missing === 1 ? "reply" : "replies";
    const progress = proposer.backs_off
      ? ["overtaken, waits to retry", "waits to retry", "waits"]
      : [`waits for ${missing} more ${replies}`, `awaits ${missing} ${replies}`];
    const right = body.x + body.width;
    if (right > x && (missing > 0 || proposer.backs_off))
      drawing.text([...progress, ""], { x: right, y }, { align: "end", room: right - x });
  });
}
