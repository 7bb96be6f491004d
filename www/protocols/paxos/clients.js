// The clients of a picture, side by side in a room of their own.

import { CLIENT_SIZE, drawClient } from "../../run/picture/cards.js";

const SIZES = [CLIENT_SIZE, { width: 36, height: 24 }, { width: 16, height: 16 }, { width: 6, height: 6 }];

/** Fills a room row by row, with the largest cards that fit. @param {Drawing} drawing @param {Moment} moment @param {Box} room */
export function drawClients(drawing, moment, room) {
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
