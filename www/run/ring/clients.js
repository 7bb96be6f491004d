// The clients of a picture without the user's cards, in a room of their own.

import { CLIENT_SIZE, drawClient } from "../picture/cards.js";
import { columnsOf, grown, rowsOf } from "../picture/geometry.js";
import { drawCells } from "./cells.js";
import { requestLines, showsRequests } from "./requests.js";
import { cutClients } from "./rooms.js";

const SIZES = [
  CLIENT_SIZE,
  { width: 36, height: 24 },
  { width: 16, height: 16 },
  { width: 12, height: 12 },
  { width: 6, height: 6 },
];

/** The heights of a card's name, and of each line below it. */
const [NAME, LINE] = [24, 22];
const LINES_MAX = 3;
const GAP = 6;

/**
 * Draws the clients at the edge of the picture, and returns the area that they leave.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Pick<import("./types").Ring, "client" | "requests" | "hasClients">} ring
 * @param {boolean} [areSeated] whether they have seats in their sites. A card with only a name would add nothing to those
 */
export function drawClients(drawing, moment, { client, requests, hasClients }, areSeated = false) {
  /** @type {typeof client} */
  const linesOf =
    requests && showsRequests(moment) ? (id, room) => requestLines(moment, requests, id, room) : client;
  if (areSeated && !linesOf) return drawing.area;
  const [room, rest] = cutClients(drawing, moment, { client: linesOf, hasClients });
  if (room) drawSeats(drawing, moment, room, linesOf);
  return rest;
}

/**
 * Draws the clients in a column or in a strip. If they are too many for that, they have only their names.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Box} room
 * @param {import("./types").Ring["client"]} [linesOf]
 */
function drawSeats(drawing, moment, room, linesOf) {
  // A script's later clients have their seats already, so the earlier ones stay in place.
  const count = (moment.scenario.script ?? []).reduce(
    (most, entry) => (entry.do === "request" ? Math.max(most, Math.min(4, (entry.client ?? 0) + 1)) : most),
    Math.max(2, moment.clients),
  );
  const seats = (room.width > room.height ? columnsOf : rowsOf)(room, count, GAP);
  if (seats[0].height < NAME || seats[0].width < 72) return drawClientGrid(drawing, moment, room);
  const fitting = Math.min(LINES_MAX, Math.floor((seats[0].height - NAME) / LINE));
  seats.slice(0, moment.clients).forEach((seat, id) => {
    const lines = linesOf && fitting > 0 ? linesOf(id, fitting).slice(-fitting) : [];
    const height = Math.min(seat.height, NAME + (linesOf ? Math.min(2, fitting) * LINE : 0) + GAP);
    const goal = {
      ...seat,
      y: seat.y + Math.max(0, seat.height - height - LINE) / 2,
      width: linesOf ? seat.width : Math.min(seat.width, CLIENT_SIZE.width),
      height: Math.max(height, NAME + lines.length * LINE),
    };
    const box = drawing.motion.ease(`client ${id}`, goal);
    const colour = lines.at(-1)?.some((cell) => cell.colour === "bad") ? "bad" : undefined;
    drawClient(drawing, moment, id, box, { colour, head: lines.length > 0 ? NAME + 2 : box.height });
    if (!linesOf) noteResult(drawing, moment, id, box);
    lines.forEach((cells, k) =>
      drawCells(drawing, grown({ ...box, y: box.y + NAME + k * LINE, height: LINE }, -6, -2), cells),
    );
  });
}

/**
 * A violation about a client is about a result that it has got. If its card has only its name, a note says what that was.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {number} id
 * @param {Box} card
 */
export function noteResult(drawing, moment, id, card) {
  const violation = moment.violations.find(({ subject }) => subject.clients?.includes(id));
  if (!violation || moment.mark.notes?.[`client ${id}`]) return;
  const last = moment
    .recent()
    .findLast((event) => event.kind === "answer" && event.client === id && event.id <= violation.event);
  if (last) drawing.note(`Got the result “${last.response}”`, grown(card, 3), { colour: "bad" });
}

/**
 * Fills a room row by row, with the largest cards that fit.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Box} room
 */
export function drawClientGrid(drawing, moment, room) {
  const grids = SIZES.map((size) => {
    const gap = size.height / 4;
    const [across, down] = [size.width + gap, size.height + gap];
    const columns = Math.floor((room.width + gap) / across);
    return { size, across, down, columns, seats: columns * Math.floor((room.height + gap) / down) };
  });
  const { size, across, down, columns, seats } =
    grids.find((grid) => grid.seats >= moment.clients) ?? grids[grids.length - 1];
  for (let id = 0; id < Math.min(seats, moment.clients); id++) {
    const place = { x: room.x + (id % columns) * across, y: room.y + Math.floor(id / columns) * down };
    drawClient(drawing, moment, id, { ...place, ...size });
  }
}
