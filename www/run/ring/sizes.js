// The sizes of the picture of a cluster, in pixels unless they are shares. rooms.js has a sketch of the parts.

/**
 * What depends on the number of nodes. A line holds for up to `nodes` of them.
 * - `disc`: the largest width of a disc with its timer.
 * - `gap`: the least space between two discs, in widths of a disc. It belongs to the messages.
 * - `tall`: the ring's greatest height, in widths of the ring.
 * - `least`: the height below which there is no ring, but a list.
 * - `good`: the height from which its messages can be told apart.
 * - `side`: the room for roles left and right of the ring. A small ring has them above and below its discs.
 */
const BY_COUNT = [
  { nodes: 2, disc: 88, gap: 1.4, tall: 1, least: 80, good: 100, side: 2 },
  { nodes: 3, disc: 88, gap: 1.4, tall: 1, least: 120, good: 180, side: 2 },
  { nodes: 4, disc: 88, gap: 1.4, tall: 1, least: 130, good: 200, side: 24 },
  { nodes: 5, disc: 88, gap: 0.55, tall: 1.3, least: 150, good: 250, side: 2 },
  { nodes: 6, disc: 72, gap: 0.4, tall: 1.3, least: 190, good: 280, side: 2 },
  { nodes: 7, disc: 72, gap: 0.4, tall: 1.3, least: 190, good: 300, side: 66 },
  { nodes: 13, disc: 72, gap: 0.1, tall: 1.3, least: 190, good: 300, side: 66 },
  { nodes: Infinity, disc: 72, gap: 0.1, tall: 1.3, least: 190, good: 190, side: 2 },
];

/** @param {number} count of nodes */
export const sizesFor = (count) => BY_COUNT[BY_COUNT.findIndex(({ nodes }) => count <= nodes)];

/** The most nodes with lines between them, with a role beside each, and with a row each. A frame has no time for more. */
export const NODES_MAX = { linked: 7, roles: 13, rows: 13 };

/**
 * The sites of a ring.
 * - `most`: more sites get no frames there.
 * - `across`, `down`: the gaps between frames, which have the distances.
 * - `extra`: how much higher a ring must be for each further row of frames.
 * - `low`: a lower frame keeps no room for a role above and below its disc. Several discs need twice that.
 * - `apart`: the least space between two discs.
 * - `seat`: the width of a client's seat.
 */
export const SITES = {
  most: 6,
  across: 52,
  down: 24,
  extra: 30,
  low: 115,
  apart: 22,
  seat: { most: 76, least: 28 },
};

/** Between two parts of the picture. */
export const GAP = 12;
/** From these widths on, the rows can stand beside the ring, and always do. */
export const BESIDE = { can: 540, always: 700 };
/** The ring's share of the width beside rows and beside a block, its greatest share of the height, and its greatest width in heights. */
export const RING = { besideRows: 0.47, besideBlock: 0.41, above: 0.66, wide: 1.2 };
/** A ring that is lower and wider than this is flat: its roles stand left and right, and its discs closer together. */
export const FLAT = { height: 250, width: 300, gap: 0.55 };
/** A list's width in front of the rows, the part of it for the roles, and its largest disc. */
export const LIST = { width: 156, role: 72, disc: 42 };
/** The clients' strip and column: with names only, and with lines below the names. The latter column takes a share of the width. */
export const CLIENTS = {
  strip: 26,
  column: 92,
  linedStrip: 46,
  lined: { least: 130, share: 0.17, most: 190 },
};

/** The least widths of a disc with large letters, with its name, with its epoch, and of any. It shrinks in steps, from `phone` in a tight ring. */
export const DISC = { large: 88, named: 72, epoch: 56, least: 22, step: 4, phone: 60 };
/** How far a quorum's halo reaches beyond a disc. */
export const HALO = 6;
/** The greatest and the least side of a vote's mark. */
export const VOTE = { most: 16, least: 8 };
/** A role's line, its width beside a disc, and its greatest width. */
export const ROLE = { line: 15, beside: 66, most: 150 };

/** The heights of the columns' titles, of a quorum's caption, and of the legend. */
export const [HEAD, CAPTION, LEGEND] = [20, 18, 24];
/** The heights of a row. It has room for two lines from `good` on. */
export const ROW = { least: 23, good: 38, most: 62 };
/** The width of a row's head with the node's name and with only its number, and of the narrowest table with names. */
export const ROW_HEAD = { named: 74, numbered: 32, namedFrom: 480 };
/** The width of a letter, and the least width of a log's cell in its short form. */
export const [LETTER, BRIEF] = [7.5, 28];
