// The picture of the cluster: each replica is a card with its certificates and the requests that it has executed.

import { drawBand } from "../../run/picture/bands.js";
import { drawClientsInCorners } from "../../run/picture/cards.js";
import { centreOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { ringLayout } from "../../run/picture/layout.js";
import { textWidth } from "../../run/picture/measure.js";
import {
  LEGEND,
  drawCertificate,
  drawClaims,
  drawLegend,
  drawLog,
  drawReplica,
  drawViewTimer,
} from "./pieces.js";
import { FORGED } from "./record.js";
import { certificatesAt, roundOf, slotAt, viewChangesAt } from "./round.js";

/** @typedef {import("./round.js").Round} Round */
/** A line of a card: its names, longest first, and what draws its value. @typedef {[string[], (box: Box) => void]} Line */

const RING_WIDTH = 940;
/** The room for the line from a client's card to the node that it asks. */
const CLIENT_GAP = 36;
const SIZES = [
  { width: 300, height: 144 },
  { width: 270, height: 132 },
  { width: 230, height: 112 },
  { width: 150, height: 130 },
  { width: 176, height: 64 },
  { width: 150, height: 78 },
];
/** Beside the clients' cards, smaller cards leave room for the labels of messages. */
const SIZES_BESIDE_CLIENTS = [
  { width: 236, height: 124 },
  { width: 210, height: 112 },
  { width: 152, height: 126 },
  { width: 152, height: 104 },
  ...SIZES.slice(-2),
];
/** More than four replicas keep their ring there, or stand in two columns on a phone. */
const SIZES_OF_MANY = [
  { width: 172, height: 86 },
  { width: 170, height: 60 },
];

/** @type {Picture<PbftView>} */
export const cluster = {
  title: "Cluster",
  draw(drawing, moment) {
    const round = roundOf(moment);
    const { area } = drawing;
    const legend = { ...area, y: area.y + area.height - LEGEND, height: LEGEND };
    // Four cards stand in the corners. A narrower ring leaves those corners to the clients.
    const isSmall = moment.nodes.length <= 4;
    const margin = Math.max(drawing.isNarrow ? 0 : 6, isSmall ? (area.width - RING_WIDTH) / 2 : 0);
    const room = grown({ ...area, height: area.height - LEGEND }, -margin, -8);
    drawing.colourOfEpoch = () => "soft";
    const left = drawing.isNarrow ? 0 : CLIENT_GAP;
    const sizes = !drawing.hasCards ? SIZES : isSmall ? SIZES_BESIDE_CLIENTS : SIZES_OF_MANY;
    const how = drawing.hasCards
      ? { area: { ...room, x: room.x + left, width: room.width - left }, gap: isSmall ? 24 : 16 }
      : { area: room };
    for (const [id, box] of ringLayout(drawing, moment, sizes, how)) {
      drawReplica(drawing, moment, moment.nodes[id], box, (body) => drawBody(drawing, round, id, body));
      const bar = { x: box.x + 10, y: box.y + box.height - 4, width: box.width - 20, height: 7 };
      if (round.views.length > 0) drawViewTimer(drawing, moment, moment.nodes[id], bar);
    }
    if (round.views.length > 0) drawLegend(drawing, round, legend);
    else drawing.text(tallyOf(moment), { x: legend.x, y: centreOf(legend).y }, { room: legend.width });
    drawClientsInCorners(drawing, moment);
    if (!moment.mark.focus?.checkpoints) drawQuorums(drawing, round);
  },
};

/** How far a large cluster is. @param {Moment} moment */
function tallyOf({ nodes }) {
  const last = Math.max(...nodes.map(({ glance }) => glance.executed));
  const done = nodes.filter(({ glance }) => glance.executed === last).length;
  const state =
    last === 0 ? "Nothing is executed yet" : `${done} of ${nodes.length} have executed number ${last}`;
  return [`${state}. A certificate takes ${nodes[0].glance.quorum} replicas.`, state];
}

/** @param {Drawing} drawing @param {Round} round @param {number} id @param {Box} body */
function drawBody(drawing, round, id, body) {
  if (round.views.length === 0) return;
  const { checkpoints } = round.moment.mark.focus ?? {};
  const own = (checkpoints ? checkpointLines : round.isChange ? changeLines : voteLines)(drawing, round, id);
  const shown = drawing.hasCards ? besideState(own, rowCount(body), round, id) : own;
  drawLines(drawing, shown, (box) => drawState(drawing, round, id, box), body);
}

/** @param {Box} body */
const rowCount = ({ height }) => Math.max(1, Math.min(3, Math.floor(height / 22)));

/** In free play the last row always has the state. A small card shows the vote that is still open. @param {Line[]} lines @param {number} rows @param {Round} round @param {number} id @returns {Line[]} */
function besideState(lines, rows, round, id) {
  /** @type {Line} */
  const blank = [[""], () => {}];
  if (lines.length < rows) return [...lines, ...Array(rows - 1 - lines.length).fill(blank)];
  const slot = slotAt(round, id);
  const open =
    slot?.prepared && round.moment.mark.focus?.phase !== "prepare" ? lines.slice(-1) : lines.slice(0, 1);
  return rows === 1 && slot?.executed ? [] : open;
}

/** The executed requests, and the value of the key that the user has asked for. @param {Drawing} drawing @param {Round} round @param {number} id @param {Box} box */
function drawState(drawing, round, id, box) {
  const { key } = round.record;
  const value = key ? round.views[id].machine[key] : undefined;
  if (value === undefined) return drawLog(drawing, round, id, box);
  const text = `${key} is ${value}`;
  const width = Math.min(box.width, textWidth(text, 14, true) + 6);
  const at = { x: box.x + box.width, y: centreOf(box).y };
  drawing.text([text, String(value)], at, { bold: true, align: "end", room: box.width });
  if (box.width - width >= 26) drawLog(drawing, round, id, { ...box, width: box.width - width });
}

/** Draws the lines of a card, and below them its executed requests. @param {Drawing} drawing @param {Line[]} own @param {Line[1]} drawExecuted @param {Box} body */
export function drawLines(drawing, own, drawExecuted, body) {
  /** @type {Line[]} */
  const lines = [...own, [["executed", "done"], drawExecuted]];
  const rows = rowsOf(body, rowCount(body), body.height > 80 ? 5 : 2);
  const taken = drawing.taken.length;
  const indent = body.width >= 240 ? 110 : body.width >= 185 ? 90 : 62;
  lines.slice(0, rows.length).forEach(([names, draw], k) => {
    const row = rows[k];
    const isLog = k === own.length;
    const left = isLog && body.width < 240 ? Math.min(indent, 66) : indent;
    drawing.text(names, { x: row.x, y: centreOf(row).y }, { size: 13, colour: "soft", room: left - 3 });
    draw({ ...row, x: row.x + left, width: row.width - left });
  });
  // All of this lies inside the card, so the search for free places can skip it.
  drawing.taken.length = taken;
}

/** @param {Drawing} drawing @param {Round} round @param {number} id @returns {Line[]} */
function voteLines(drawing, round, id) {
  const certificates = certificatesAt(round, id);
  if (certificates.length === 0) return waitingLines(drawing, round, id);
  return certificates.map((certificate, k) => {
    const name = ["prepare", "commit"][k];
    return [
      [
        `${name} no. ${certificate.seq}`,
        ...(drawing.hasCards ? [`${k === 0 ? "no." : name} ${certificate.seq}`] : []),
        name,
      ],
      (box) => drawCertificate(drawing, certificate, drawing.part(`${name}s ${id}`, box)),
    ];
  });
}

/** The request that a node has refused, or for which it has no number. @param {Drawing} drawing @param {Round} round @param {number} id @returns {Line[]} */
function waitingLines(drawing, { said, cluster, record, named }, id) {
  const refused = said.find(
    ({ phase, to, fate }) => phase === "pre-prepare" && to === id && fate === "refused",
  );
  const { waiting } = cluster.nodes[id];
  /** @param {string[]} names @param {import("./record.js").Request} request @param {Colour} colour @returns {Line} */
  const line = (names, { op, name, letter }, colour) => [
    names,
    (box) =>
      drawing.cell(box, [name ?? op, letter === FORGED ? "a forgery" : letter, letter], {
        colour,
        look: "dashed",
        size: 13,
      }),
  ];
  return [
    ...(refused ? [line(["refused"], named(refused.digest), "bad")] : []),
    ...(waiting ? [line(["waits for"], record.withId(waiting), record.withId(waiting).colour)] : []),
  ];
}

/** @param {Drawing} drawing @param {Round} round @param {number} id @returns {Line[]} */
function changeLines(drawing, round, id) {
  const own = round.said.find(({ phase, from }) => phase === "view change" && from === id);
  if (!own) return [];
  return [
    [
      ["has prepared", "prepared"],
      (box) =>
        drawClaims(drawing, round, own.claims, drawing.part(`report ${id}`, box), {
          isWrong: Boolean(own.lie),
        }),
    ],
    [
      ["view changes", "changes"],
      (box) => drawCertificate(drawing, viewChangesAt(round, id), drawing.part(`view changes ${id}`, box)),
    ],
  ];
}

/** @param {Drawing} drawing @param {Round} round @param {number} id @returns {Line[]} */
function checkpointLines(drawing, { views, cluster }, id) {
  const { checkpoints, log } = views[id];
  const last = checkpoints.findLast(({ seq }) => seq > 0);
  const needed = cluster.needed.checkpoints;
  const numbers = log.filter(({ digest }) => digest).map(({ seq }) => seq);
  const kept =
    numbers.length > 1
      ? `numbers ${numbers[0]}–${numbers.at(-1)}`
      : numbers.length > 0
        ? `number ${numbers[0]}`
        : "nothing";
  /** @type {(text: string) => Line[1]} */
  const words = (text) => (box) =>
    drawing.text(
      [text, text.replace(/numbers?/, "no.")],
      { x: box.x + 4, y: centreOf(box).y },
      { size: 13, room: box.width - 4 },
    );
  const votes = last && { request: null, voters: last.by.slice(0, needed), needed, isFull: last.stable };
  return [
    votes
      ? [
          [`checkpoint at ${last.seq}`, `state ${last.seq}`],
          (box) => drawCertificate(drawing, votes, drawing.part(`checkpoint ${id}`, box), "Stable: "),
        ]
      : [["checkpoint", "state"], words("none")],
    [["log holds", "log"], words(kept)],
  ];
}

/** Draws a band around the voters of each request that an honest replica has prepared. @param {Drawing} drawing @param {Round} round */
function drawQuorums(drawing, round) {
  const { isStep, mark } = round.moment;
  const k =
    !isStep && round.cluster.has_commit_phase && ["commit", "reply"].includes(mark.focus?.phase) ? 1 : 0;
  const full = round.views
    .flatMap(({ faulty }, id) => (faulty ? [] : certificatesAt(round, id).slice(k, k + 1)))
    .filter(({ isFull }) => isFull);
  const byLetter = new Map(full.reverse().map((each) => [each.request?.letter, each]));
  // A twin votes under the number of another node, so the voters do not say which cards to enclose.
  if (round.moment.nodes.some(({ glance }) => glance.twin)) return;
  [...byLetter.values()].slice(0, 2).forEach(({ request, voters }, place) => {
    const own = round.views.findIndex((view, id) => !view.faulty && voters.includes(id));
    const near = drawing.parts.get(`node ${own}`);
    if (!request || !near) return;
    drawBand(drawing, { nodes: voters, colour: request.colour, pad: 11 - 5 * place });
    const ids = voters.toSorted((a, b) => a - b).join(", ");
    drawing.note(
      `${k === 0 ? "Certificate" : "Commits"} for ${request.name ?? request.letter}\nnodes ${ids}`,
      grown(near, 10),
      {
        colour: request.colour,
        optional: true,
      },
    );
  });
}
