// Single-decree Paxos: proposers above, acceptors in a row, and their quorums as bands.

import { capital } from "../../lib/format.js";
import { drawCard, drawClientsInCorners, headOf } from "../../run/picture/cards.js";
import { boxAround, centreOf, columnsOf, grown } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawOutline } from "../../run/picture/marks.js";
import { textWidth } from "../../run/picture/measure.js";
import { ballotColour, historyOf } from "./history.js";
import { STRIP, drawQuorum, quorumsOf } from "./quorum-bands.js";

/** @typedef {import("./history.js").History} History */

/** A narrower card has no room for words. */
const WORDS_WIDTH_MIN = 66;

/** @type {Picture<PaxosView>} */
export const quorums = {
  title: "Quorums",
  when: ({ mode }) => mode === "single",
  draw(drawing, moment) {
    const history = historyOf(moment);
    const seats = seatAcceptors(drawing, moment, history);
    for (const [id, box] of seats) drawAcceptor(drawing, moment, history, id, box);
    quorumsOf(moment, history).forEach((quorum, level) => drawQuorum(drawing, seats, quorum, level));
    drawProposers(drawing, moment, history, seats);
    const shared = seats.get(history.rounds.at(-1)?.proposals[0]?.bound?.[1] ?? -1);
    if (shared && !moment.isStep) drawOutline(drawing, shared, "ink");
    // A request goes from a proposer to an acceptor, and its reply goes back. A client talks to a proposer.
    const above = (/** @type {string} */ name) => {
      const proposer = name.replace("node", "proposer");
      return drawing.parts.has(proposer) ? proposer : name;
    };
    drawing.endsOf = (from, to, isReply) => {
      if (from.startsWith("client") || to.startsWith("client")) return [above(from), above(to)];
      return isReply ? [from, above(to)] : [above(from), to];
    };
    drawClientsInCorners(drawing, moment);
  },
};

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history */
function seatAcceptors(drawing, moment, { acceptors }) {
  const { area, isNarrow } = drawing;
  const [wide, slim] = drawing.height > 380 ? [108, 140] : [88, 104];
  const height = area.width / acceptors < 195 ? slim : wide;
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

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {number} id @param {Box} box */
function drawAcceptor(drawing, moment, history, id, box) {
  const node = moment.nodes[id];
  if (box.width < 20) return drawCard(drawing, node, box, {});
  const { promised, accepted, decided } = moment.detail(id).view;
  const colour = ballotColour(accepted?.ballot);
  const bottom = box.y + box.height;
  if (box.width < WORDS_WIDTH_MIN) {
    drawCard(drawing, node, box, {});
    const cell = { x: box.x + 2, y: bottom - 28, width: box.width - 4, height: 24 };
    return void (accepted && drawing.cell(cell, accepted.value, { colour }));
  }
  const look = { role: decided ? [`Learnt ${decided}`, "Learnt"] : "Acceptor" };
  drawCard(drawing, node, box, look, () => {
    const top = box.y + headOf(box);
    const body = grown({ ...box, y: top, height: bottom - top }, box.width < 150 ? -4 : -10, 0);
    const size = box.width > 200 ? 15 : 13;
    const promise = promised ? history.name(promised) : "nothing";
    const promiseStyle = { size, bold: Boolean(promised), colour: ballotColour(promised) };
    const at = { x: body.x, y: top + (box.height < 106 ? 5 : 12) };
    const right = body.x + body.width;
    const room = body.width - textWidth("promised ", size);
    drawing.text("promised", at, { size, colour: "soft" });
    if (textWidth(promise, size, true) <= room)
      drawing.text(promise, { ...at, x: right }, { ...promiseStyle, align: "end" });
    else
      drawing.text(
        [promise, promise.split(" of ")[0]],
        { x: body.x, y: at.y + 16 },
        { ...promiseStyle, room: body.width },
      );
    const side = box.height < 106 ? 22 : 30;
    const y = bottom - side / 2 - (box.height < 106 ? 5 : 7);
    const isStacked = body.width < 110;
    if (!isStacked || box.height > 120)
      drawing.text("accepted", { x: body.x, y: isStacked ? y - 26 : y }, { size, colour: "soft" });
    if (!accepted)
      return void drawing.text("nothing", { x: right, y }, { size, colour: "soft", align: "end" });
    const width = Math.min(body.width / 2.2, Math.max(side, textWidth(accepted.value, 16, true) + 10));
    const cell = { x: right - width, y: y - side / 2, width, height: side };
    drawing.cell(drawing.part(`vote ${id}`, cell), accepted.value, { colour, size: 16 });
    const free = body.width - width - textWidth("accepted ", size) - 6;
    const where = [`in ${history.name(String(accepted.ballot))}`, ""];
    if (free > 0) drawing.text(where, { x: cell.x - 6, y }, { size: 13, colour, align: "end", room: free });
  });
}

/** Draws the latest proposers, and all nodes that are no acceptors. @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {Map<number, Box>} seats */
function drawProposers(drawing, moment, history, seats) {
  const { area, isNarrow } = drawing;
  const others = moment.nodes.slice(history.acceptors).map(({ id }) => id);
  const latest = [...history.proposers.keys()].filter((id) => seats.has(id)).slice(isNarrow ? -2 : -3);
  const ids = [...[...seats.keys()].filter((id) => latest.includes(id)), ...others];
  const margin = moment.clients === 0 || isNarrow ? 0 : drawing.width > 1000 ? 104 : 44;
  const height = drawing.height > 380 ? 84 : 68;
  const row = { ...grown(area, -margin, 0), y: area.y + (isNarrow ? 34 : 0), height };
  const columns = columnsOf(row, Math.max(2, ids.length), ids.length > 12 ? 1 : 8);
  ids.forEach((id, k) => {
    const isRight = ids.length === 1 && centreOf(seats.get(id) ?? row).x > centreOf(row).x + 1;
    const column = columns[isRight ? 1 : k];
    const box = drawing.ease(
      `proposer ${id}`,
      boxAround(centreOf(column), { width: Math.min(310, column.width), height }),
    );
    drawProposer(drawing, moment, history, id, drawing.part(`proposer ${id}`, box));
    const seat = seats.get(id);
    if (seat) drawing.part(`node ${id}`, seat);
  });
}

/** @param {Drawing} drawing @param {Moment<PaxosView>} moment @param {History} history @param {number} id @param {Box} box */
function drawProposer(drawing, moment, history, id, box) {
  const node = moment.nodes[id];
  const { proposer, wish, decided } = moment.detail(id).view;
  const ballot = history.proposers.get(id)?.ballot;
  const colour = ballotColour(ballot);
  const proposal = history.byBallot.get(ballot ?? "")?.proposals.find((each) => each.node === id);
  const name = ballot && history.name(ballot);
  const role = name ? [`Proposer · ${name}`, capital(name), "Proposer"] : ["No acceptor"];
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
    if (decided && isUp) return pair("has learnt", decided, { colour: "good" });
    if (proposal && wish && wish !== proposal.value && box.width > 240)
      pair("wanted", wish, { look: "struck" });
    if (proposal) pair(proposer && !proposer.backs_off ? "proposes" : "proposed", proposal.value, { colour });
    else if (wish) pair("wants", wish, { colour, look: "dashed" });
    if (!proposer || !isUp) return;
    const [have, what] =
      proposer.phase === 1 ? [proposer.promised, "promises"] : [proposer.accepted, "votes"];
    const progress = proposer.backs_off
      ? ["waits to retry", "waits"]
      : [`has ${have.length} of ${proposer.needed} ${what}`];
    const right = body.x + body.width;
    if (right > x) drawing.text([...progress, ""], { x: right, y }, { align: "end", room: right - x });
  });
}
