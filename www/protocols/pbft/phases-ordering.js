// The columns in which one number is ordered: from the client's request to the replies.

import { centreOf } from "../../run/picture/geometry.js";
import { LETTER, drawCertificate, drawLetter, drawLog, lastExecuted } from "./pieces.js";
import { resultText } from "./record.js";
import { certificatesAt, slotAt } from "./round.js";

/** @typedef {import("./sheet.js").Sheet} Sheet */

/** The room for "no. 2" beside a request, where replicas have heard different numbers. */
const NUMBER = 40;

/** The column of the logs. It has room for the used numbers only. @param {import("./round.js").Round} round @returns {import("./sheet.js").Column} */
export const logColumn = (round) => ({
  phase: "executed",
  before: 0,
  after: Math.max(76, Math.min(4, lastExecuted(round)) * (LETTER + 7)),
  share: 0,
});

/** A step can choose up to three phases with `focus.columns`. @param {Sheet} sheet @returns {import("./sheet.js").Column[]} */
function columnsOf({ width, round }) {
  const isWide = width >= 1000;
  const meter = isWide ? 112 : width >= 760 ? 92 : width >= 520 ? 64 : 46;
  const hasLies = round.said.some((each) => each.phase === "prepare" && each.lie);
  const sender = width >= 760 && hasLies ? 2 * LETTER : 0;
  const votes = [
    { phase: "pre-prepare", before: 0, after: LETTER + 2 + (round.second ? NUMBER : 0), share: 1.15 },
    { phase: "prepare", before: sender, after: meter, share: 1 },
    ...(round.cluster.has_commit_phase ? [{ phase: "commit", before: 0, after: meter, share: 1 }] : []),
  ];
  const request = { phase: "request", before: LETTER, after: 0, share: 0.65 };
  const reply = { phase: "reply", before: 0, after: isWide ? 92 : width >= 760 ? 62 : 44, share: 0.7 };
  const { phase, columns } = round.moment.mark.focus ?? {};
  if (columns) return [request, ...votes, reply].filter((column) => columns.includes(column.phase));
  if (width >= 580)
    return [
      request,
      ...votes,
      reply,
      ...(isWide || !round.cluster.has_commit_phase ? [logColumn(round)] : []),
    ];
  // A narrow picture has room for three phases. It follows the request through them.
  if (phase === "request" || round.seq === 0) return [request, ...votes.slice(0, 2)];
  const hasReplies = phase ? phase === "reply" : round.said.some((each) => each.phase === "reply");
  return hasReplies ? [...votes.slice(-2), reply] : votes;
}

/** @param {Sheet} sheet */
export function drawOrdering(sheet) {
  const { drawing, round } = sheet;
  sheet.drawColumns(columnsOf(sheet));
  for (const id of sheet.rows.keys()) {
    if (id < 0) {
      drawRequestAndResult(sheet, id);
      continue;
    }
    drawProposal(sheet, id);
    drawVotes(sheet, id);
    drawCertificates(sheet, id);
    drawReply(sheet, id);
    const log = sheet.place("executed", "after", id);
    if (log) drawLog(drawing, round, id, log);
    else drawExecuted(sheet, id);
  }
  sheet.drawArrows();
}

/** @param {Sheet} sheet @param {number} end */
function drawRequestAndResult(sheet, end) {
  const { drawing, round } = sheet;
  const id = round.said.findLast(({ from, to }) => from === end || to === end)?.request;
  const request = round.record.requests.get(id ?? "");
  if (!request) return;
  const [start, box] = [sheet.place("request", "before", end), sheet.place("reply", "after", end, 26)];
  if (start) drawLetter(drawing, request, centreOf(start));
  if (!box || request.result === undefined) return;
  const replies = round.said.filter(
    (each) =>
      each.phase === "reply" && each.request === id && resultText(request, each.result) === request.result,
  );
  const isFalse = replies.length > 0 && replies.every(({ lie }) => lie);
  const style = { colour: isFalse ? "bad" : request.colour, size: 13 };
  drawing.part(`result ${-1 - end}`, drawing.cell(box, resultTexts(request, request.result), style));
}

/** A read's result is named after its key: "x = 1". @param {import("./record.js").Request} request @param {string} result */
const resultTexts = ({ read }, result) => (read === undefined ? [result] : [`${read} = ${result}`, result]);

/** The request that the primary gave to a replica, or the one that the replica waits for. @param {Sheet} sheet @param {number} id */
function drawProposal(sheet, id) {
  const { drawing, round } = sheet;
  const { record, named, cluster, views, said } = round;
  const box = sheet.place("pre-prepare", "after", id);
  if (!box) return;
  const slot = slotAt(round, id);
  const refused = said.find(
    ({ phase, to, fate }) => phase === "pre-prepare" && to === id && fate === "refused",
  );
  const draw = (
    /** @type {import("./record.js").Request} */ request,
    /** @type {"solid" | "dashed"} */ look,
  ) =>
    drawing.part(
      `proposal ${id}`,
      drawLetter(
        drawing,
        request,
        centreOf({ ...box, width: LETTER + 2 }),
        look,
        Math.min(LETTER, box.height),
      ),
    );
  if (slot && round.second) {
    const style = { size: 13, bold: true, colour: slot.seq === round.seq ? "ink" : "bad", halo: true };
    const at = { x: box.x + LETTER + 5, y: centreOf(box).y };
    drawing.text([`no. ${slot.seq}`, `${slot.seq}`], at, { ...style, room: NUMBER - 2 });
  }
  if (slot) return void draw(named(slot.digest), "solid");
  const isSilent = round.moment.nodes[id].conduct.includes("silent") && !cluster.nodes[id].audience;
  if (views[id].role === "primary" && isSilent) drawSilence(sheet, id);
  const waiting = round.seq === 0 && views[id].role !== "primary" && cluster.nodes[id].waiting;
  const request = refused ? named(refused.digest) : waiting && record.withId(waiting);
  const beside = sheet.place("prepare", "after", id);
  if (!request || !beside) return;
  draw(request, "dashed");
  const at = { x: box.x + box.width + 6, y: centreOf(box).y };
  drawing.text(refused ? "dropped" : ["waits for a number", "waits"], at, {
    size: 13,
    colour: "soft",
    halo: true,
    room: beside.x + beside.width - at.x,
  });
}

/** Letters at the start of a replica's prepares, if they name other requests than the one that it has. @param {Sheet} sheet @param {number} id */
function drawVotes(sheet, id) {
  const { drawing, round } = sheet;
  const box = sheet.place("prepare", "before", id);
  const votes = round.said.filter(({ phase, from }) => phase === "prepare" && from === id);
  const digests = [...new Set(votes.map(({ digest }) => digest))].slice(0, 2);
  if (!box || !slotAt(round, id) || digests.every((digest) => digest === slotAt(round, id)?.digest)) return;
  digests.forEach((digest, k) => {
    const centre = { x: box.x + box.width - 10 - k * LETTER, y: centreOf(box).y };
    drawLetter(drawing, round.named(digest), centre, "open", 20);
  });
}

/** @param {Sheet} sheet @param {number} id */
function drawCertificates(sheet, id) {
  const { drawing, round } = sheet;
  certificatesAt(round, id).forEach((certificate, k) => {
    const box = sheet.place(["prepare", "commit"][k], "after", id);
    if (!box || certificate.voters.length === 0) return;
    drawing.part(`${["prepares", "commits"][k]} ${id}`, box);
    drawCertificate(drawing, certificate, box);
  });
}

/** What a replica has replied, once a reply is false. @param {Sheet} sheet @param {number} id */
function drawReply(sheet, id) {
  const { drawing, round } = sheet;
  const replies = round.said.filter(({ phase }) => phase === "reply");
  const own = replies.find(({ from }) => from === id);
  const box = sheet.place("reply", "after", id, 24);
  if (!own || !box || !replies.some(({ lie }) => lie)) return;
  const request = round.record.withId(own.request);
  const style = {
    colour: own.lie ? "bad" : request.colour,
    look: /** @type {const} */ ("open"),
    size: 13,
  };
  drawing.part(
    `reply ${id}`,
    drawing.cell(box, resultTexts(request, resultText(request, own.result)), style),
  );
}

/** Without a column for the logs, a word says that a replica has executed the shown number. @param {Sheet} sheet @param {number} id */
function drawExecuted(sheet, id) {
  const { drawing, round } = sheet;
  const box = sheet.place("reply", "after", id);
  const slot = slotAt(round, id);
  if (!box || !slot?.executed || drawing.parts.has(`reply ${id}`)) return;
  const style = { size: 13, bold: true, colour: round.named(slot.digest).colour, room: box.width };
  drawing.text(["executed", "done"], centreOf(box), { ...style, align: "middle" });
}

/** Marks the place where a silent primary should send its pre-prepare. @param {Sheet} sheet @param {number} id */
function drawSilence(sheet, id) {
  const [[left], [, right]] = [sheet.ends("pre-prepare"), sheet.ends("prepare")];
  const y = sheet.yOf(id);
  sheet.drawing.cross({ x: left + 8, y });
  const style = { size: 14, bold: true, colour: "bad", halo: true, room: right - left - 20 };
  sheet.drawing.text(["sends no pre-prepare", "silent"], { x: left + 20, y }, style);
}
