// A sheet is a position as the user types it on the board. Each change returns a new sheet.

import { capital } from "../../lib/format.js";

/** @import { Look, Row, Sheet } from "./types" */

/** @param {Sheet} sheet @param {number} node */
export const nameOf = ({ rows }, node) => rows[node].name || `Node ${node}`;

/** @param {{ names?: (string | null)[], down?: number[] }} position @param {string[][]} cells by node @returns {Row[]} */
export const rowsOf = ({ names = [], down = [] }, cells) =>
  cells.map((own, node) => ({ name: names[node] ?? "", isDown: down.includes(node), cells: trimmed(own) }));

/** @param {string[]} cells */
const trimmed = (cells) => cells.slice(0, cells.findLastIndex((cell) => cell !== "") + 1);

/** As in src/position/names.rs. */
const ALL_NODES = "# Each line is a node.";

/** Matches a line whose start could be taken for a name: `x 1` or `1:2`, but not `A {x:1}`. */
const LIKE_A_NAME = /^(\p{L}[^{([<@]*$|[^{([<@]*[:=])/u;

/**
 * The last lines of a text whose nodes have these names. A name outside a series, such as "Servers", could be taken for a title.
 * So the text then ends in `ALL_NODES`.
 * @param {string[]} names
 */
export function endingFor(names) {
  const patterns = new Set(names.map((name) => name.replace(/\d+$|(?<!\S)\p{L}$/u, "#")));
  // A letter without a neighbour is outside its series, as N is beside A, B and C.
  const letters = names.flatMap((name) => /(?<!\S)\p{L}$/u.exec(name)?.[0].codePointAt(0) ?? []);
  const hasStray = letters.some((code) => !letters.some((other) => Math.abs(other - code) === 1));
  return patterns.size > 1 || hasStray ? [ALL_NODES] : [];
}

/** Writes the text that Rust reads. @param {Look} look @param {Sheet} sheet */
export function textOf(look, { rows, r }) {
  // Either all lines have a name, or none.
  const isNamed = rows.some(
    ({ name, cells, currentTerm }) =>
      name !== "" || currentTerm !== undefined || LIKE_A_NAME.test(look.lineOf(cells)),
  );
  const lines = rows.map(({ isDown, cells, currentTerm }, node) => {
    const term = currentTerm === undefined ? "" : ` currentTerm=${currentTerm}`;
    return `${isNamed ? `${nameOf({ rows }, node)}: ` : ""}${look.lineOf(cells)}${term}${isDown ? " down" : ""}`;
  });
  // Above three or more logs without names, `1 2 3` could be a row of indexes.
  const mayBeIndexes = rows.length > 3 && /^1 2 3\b/.test(lines[0]);
  const ending = mayBeIndexes ? [ALL_NODES] : endingFor(rows.map((_, node) => nameOf({ rows }, node)));
  return [...(r === undefined ? [] : [`R = ${r}`]), ...lines, ...ending].join("\n");
}

/** Finds the first cell that must be filled before Rust can read the sheet. @param {Look} look @param {Sheet} sheet */
export function gapIn(look, sheet) {
  for (const [node, { cells }] of sheet.rows.entries()) {
    const gap = look.gapIn(cells);
    if (!gap) continue;
    const { part, label } = look.fieldsOf(cells, node)[gap.cell];
    return {
      part,
      headline: `${capital(label)} of ${sheet.rows[node].name || `node ${node}`} is empty`,
      why: gap.text,
    };
  }
  return null;
}

/** @param {Sheet} sheet @param {number} node @param {Partial<Row>} change @returns {Sheet} */
export const withRow = (sheet, node, change) => ({
  ...sheet,
  rows: sheet.rows.with(node, { ...sheet.rows[node], ...change }),
});

/** @param {Sheet} sheet @param {number} node @param {string[]} cells */
export const withCells = (sheet, node, cells) => withRow(sheet, node, { cells: trimmed(cells) });

/** The smallest empty position. @param {Look} look @returns {Sheet} */
export const blankSheet = ({ blank }) => ({ ...blank, rows: rowsOf({}, [[], [], []]) });

/** Empties all rows. The nodes and their names stay. @param {Sheet} sheet @returns {Sheet} */
export const cleared = (sheet) => ({
  ...sheet,
  rows: sheet.rows.map(({ name }) => ({ name, isDown: false, cells: [] })),
});

/** @param {Sheet} sheet @returns {Sheet} */
export const withNewNode = (sheet) => ({
  ...sheet,
  rows: [...sheet.rows, { name: nextName(sheet.rows), isDown: false, cells: [] }],
});

/** A read cannot ask more replicas than there are. @param {Sheet} sheet @param {number} node @returns {Sheet} */
export function withoutNode({ rows, r }, node) {
  return { rows: rows.toSpliced(node, 1), ...(r !== undefined && { r: Math.min(r, rows.length - 1) }) };
}

/** Continues names such as "S5" and "f". Other nodes get no name. @param {Row[]} rows */
function nextName(rows) {
  const last = rows.at(-1)?.name ?? "";
  const name = /^[a-y]$/i.test(last)
    ? String.fromCharCode(last.charCodeAt(0) + 1)
    : last.replace(/\d+$/, (number) => String(Number(number) + 1));
  return rows.some((row) => row.name === name) ? "" : name;
}
