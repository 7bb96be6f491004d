// Chooses places in a walk, and orders what it shows there.

/** @import { Change, WalkedLine } from "../../engine.js" */
/** A variable or a change. `isNew`: whether the current statement has made the change. @typedef {Change & { isChange?: boolean, isNew?: boolean }} Row */

/** The index of the last statement that has a line, or else 0. @param {WalkedLine[]} lines @param {number} [wanted] */
export function indexOfLine(lines, wanted = 0) {
  return Math.max(
    0,
    lines.findLastIndex(({ line, last }) => line <= wanted && wanted <= last),
  );
}

/** The index of the nearest statement that is in no call from the current one. @param {WalkedLine[]} lines @param {number} index @param {1 | -1} way */
export function overCalls(lines, index, way) {
  let at = index + way;
  while (lines[at + way] && lines[at].depth > lines[index].depth) at += way;
  return lines[at] ? at : index;
}

/** The local variables in their own order. A change stands in the place of its variable, or after it. @param {WalkedLine} line @returns {Row[]} */
export function localRows({ locals, changes }) {
  return locals.flatMap(({ name, text }) => {
    const own = changes.locals.filter((change) => change.name.split(/[.[{…]/)[0] === name);
    const rows = own.map((change) => ({ ...change, isChange: true, isNew: true }));
    return own[0]?.name === name ? rows : [{ name, after: text }, ...rows];
  });
}

/**
 * First what the statement has changed, then what the step has changed before, then the fields that the statement names.
 * @param {WalkedLine} line
 * @param {string} source the statement
 * @returns {Row[]}
 */
export function fieldRows({ fields, changes, changed }, source) {
  const isAmong = (/** @type {{ name: string }[]} */ rows, /** @type {string} */ name) =>
    rows.some((row) => row.name === name);
  const rows = [
    ...changes.fields.map((change) => ({ ...change, isChange: true, isNew: true })),
    ...changed.filter(({ name }) => !isAmong(changes.fields, name)).map((it) => ({ ...it, isChange: true })),
  ];
  /** @type {string[]} */
  const words = source.match(/[\p{L}\p{N}_$]+/gu) ?? [];
  const isNamed = (/** @type {Row} */ { name }) => Number(words.includes(name.replace(/^self\./, "")));
  const others = fields
    .filter(({ name }) => !isAmong(rows, name))
    .map(({ name, text }) => ({ name, after: text }));
  return [...rows, ...others.sort((a, b) => isNamed(b) - isNamed(a))];
}
