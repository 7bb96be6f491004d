// Places the locks and clients of the wait-for graph: in a ring if every edge joins two neighbours, or else in three rows.

import { boxAround, centreOf, clamp, transposed } from "../../run/picture/geometry.js";
import { lockNames } from "./scene.js";

/** @typedef {import("./wait-graph.js").Edge} Edge */
/** @typedef {ReturnType<typeof import("./wait-graph.js").graphOf>} Graph */
/** A place in a row. `row` is -1, 0 or 1, and `at` runs from -0.5 to 0.5. @typedef {{ name: string, row: number, at: number }} Place */

const CARDS = {
  large: { width: 176, height: 72 },
  medium: { width: 132, height: 50 },
  small: { width: 88, height: 46 },
};

/**
 * Returns the box of each part, and how many clients have none.
 * @param {import("./scene.js").Scene} scene
 * @param {Graph} graph
 * @param {Box} area
 * @param {boolean} vertical turns the rows into columns
 */
export function seatsOf(scene, { edges, cycle }, area, vertical) {
  const capacity = Math.max(1, Math.floor(vertical ? area.height / 62 : area.width / 112));
  const inCycle = edges.filter((edge) => edge.inCycle).map(({ lock }) => lock);
  const locks = lockNames(scene, capacity, [...inCycle, ...lockNames(scene, capacity)]);
  const shown = edges.filter(({ lock }) => locks.includes(lock));
  const all = [...new Set([...cycle, ...shown.map(({ client }) => client), ...scene.clients])];
  const clients = all.slice(0, 2 * capacity).sort((a, b) => a - b);
  const isRing = clients.length <= locks.length + 1 && clients.length + locks.length <= 2 * capacity;
  const ring = isRing ? inRing(locks, clients, shown) : null;
  const places = ring ?? inRows(locks, clients, shown, capacity);
  return { seats: boxesOf(places, area, vertical), hidden: all.length - clients.length };
}

/** Locks stand evenly between clients, clockwise. Returns null if an edge would skip a place. @param {string[]} locks @param {number[]} clients @param {Edge[]} edges @returns {Place[] | null} */
function inRing(locks, clients, edges) {
  const names = [
    ...locks.map((name, k) => ({ name: `lock ${name}`, turn: k / locks.length })),
    ...clients.map((id, k) => ({ name: `client ${id}`, turn: (k + 0.01) / clients.length })),
  ]
    .sort((a, b) => a.turn - b.turn)
    .map(({ name }) => name);
  const apart = (/** @type {Edge} */ { lock, client }) =>
    Math.abs(names.indexOf(`lock ${lock}`) - names.indexOf(`client ${client}`));
  if (edges.some((edge) => ![1, names.length - 1].includes(apart(edge)))) return null;
  const half = Math.floor(names.length / 2);
  return [...evenly(names.slice(0, half), -1), ...evenly(names.slice(half).reverse(), 1)];
}

/** @param {string[]} names @param {number} row @returns {Place[]} */
const evenly = (names, row) =>
  names.map((name, k) => ({ name, row, at: names.length > 1 ? k / (names.length - 1) - 0.5 : 0 }));

/** Locks stand in the middle row, and each client near its locks: holders above, and waiters below. @param {string[]} locks @param {number[]} clients @param {Edge[]} edges @param {number} capacity of a row */
function inRows(locks, clients, edges, capacity) {
  const order = chained(locks, edges);
  const middle = (/** @type {string} */ lock) => (order.indexOf(lock) + 0.5) / order.length - 0.5;
  const wishes = clients.map((id) => {
    const own = edges.filter(({ client }) => client === id);
    const held = own.find(({ kind }) => kind === "holds");
    const wanted = own.find(({ kind }) => kind !== "holds");
    // A cycle runs to the right above the locks, and back below them.
    const isAbove = held && (!wanted || middle(held.lock) <= middle(wanted.lock));
    const at = own.length > 0 ? own.reduce((sum, { lock }) => sum + middle(lock), 0) / own.length : 0.5;
    return { name: `client ${id}`, row: own.length === 0 ? 0 : isAbove ? -1 : 1, at };
  });
  const rows = [-1, 1].map((row) => wishes.filter((wish) => wish.row === row));
  const rest = [...rows.flatMap((row) => row.splice(capacity)), ...wishes.filter(({ row }) => row === 0)];
  for (const wish of rest) rows[Number(rows[1].length < rows[0].length)].push(wish);
  const pitch = 1 / Math.max(1, Math.min(5, capacity - 1), ...rows.map(({ length }) => length - 1));
  return [
    ...order.map((name) => ({ name: `lock ${name}`, row: 0, at: middle(name) })),
    ...rows.flatMap((row, k) => spread(row, pitch, 2 * k - 1)),
  ];
}

/** Orders locks so that those with a common client are neighbours, if possible. @param {string[]} locks @param {Edge[]} edges */
function chained(locks, edges) {
  const neighboursOf = (/** @type {string} */ lock) => {
    const users = edges.filter((edge) => edge.lock === lock).map(({ client }) => client);
    return new Set(
      edges.filter((edge) => edge.lock !== lock && users.includes(edge.client)).map((edge) => edge.lock),
    );
  };
  const neighbours = new Map(locks.map((lock) => [lock, neighboursOf(lock)]));
  /** @type {Set<string>} */
  const order = new Set();
  const visit = (/** @type {string} */ lock) => {
    if (order.has(lock)) return;
    order.add(lock);
    neighbours.get(lock)?.forEach(visit);
  };
  // A chain begins at one of its ends.
  const isInner = (/** @type {string} */ lock) => Number((neighbours.get(lock)?.size ?? 0) > 1);
  locks.toSorted((a, b) => isInner(a) - isInner(b)).forEach(visit);
  return [...order];
}

/** Moves places apart until they keep a distance, and stay in the row. @param {Place[]} wishes @param {number} pitch @param {number} row */
function spread(wishes, pitch, row) {
  const sorted = wishes.toSorted((a, b) => a.at - b.at);
  const pushed = (/** @type {number} */ k) => sorted.map(({ at }, other) => at + (k - other) * pitch);
  return sorted.map(({ name }, k) => {
    const [right, left] = [Math.max(...pushed(k).slice(0, k + 1)), Math.min(...pushed(k).slice(k))];
    return {
      name,
      row,
      at: clamp((right + left) / 2, k * pitch - 0.5, 0.5 - (sorted.length - 1 - k) * pitch),
    };
  });
}

/** @param {Place[]} places @param {Box} area @param {boolean} vertical */
function boxesOf(places, area, vertical) {
  const turn = (/** @type {Box} */ box) => (vertical ? transposed(box) : box);
  const room = turn(area);
  const rows = [-1, 0, 1].map((row) => places.filter((place) => place.row === row).length);
  const [longest, isRing] = [Math.max(...rows), rows[1] === 0];
  const fits = (/** @type {Size} */ { width, height }) =>
    Math.max(longest + Number(!isRing && rows[1] > 4), isRing ? 0 : 6) * (width + (isRing ? 66 : 16)) <=
      room.width && height * (isRing ? 3.5 : 4.6) <= room.height;
  const card = vertical ? CARDS.small : ([CARDS.large, CARDS.medium].find(fits) ?? CARDS.small);
  const size = turn({ x: 0, y: 0, ...card });
  const length = Math.min(
    room.width - size.width,
    isRing ? Math.max(1, longest - 1) * room.height * 2 : Infinity,
  );
  const { x, y } = centreOf(room);
  return new Map(
    places.map(({ name, row, at }) => [
      name,
      turn(boxAround({ x: x + at * length, y: y + (row * (room.height - size.height)) / 2 }, size)),
    ]),
  );
}
