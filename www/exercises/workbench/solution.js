// Shows the differences between the code in the editor and the reference solution.

import { diff } from "@codemirror/merge";
import { html } from "../../lib/dom.js";

/** The number of unchanged lines to show before and after a change. */
const CONTEXT_LINES = 2;
/** With more changed lines than this, the comparison is coarser, so that it stays fast. */
const EXACT_LINES = 2000;

/** @param {string} code @param {string} solution */
export function solutionView(code, solution) {
  if (code === solution) return html`<p class="soft">Your code is the same as our solution.</p>`;
  return html`<p class="soft">Lines with a minus are yours. Lines with a plus are from our solution.</p>
    ${diffView(code, solution, "Your code and the solution")}`;
}

/**
 * @param {string} before its own lines get a minus
 * @param {string} after its own lines get a plus
 * @param {string} label
 */
export function diffView(before, after, label) {
  const rows = diffLines(before, after);
  const near = (/** @type {number} */ place) =>
    rows.slice(Math.max(0, place - CONTEXT_LINES), place + CONTEXT_LINES + 1).some(([sign]) => sign !== " ");
  return html`<pre class="exercise-diff" tabindex="0" aria-label=${label}>
${rows.map(([sign, line], place) =>
      near(place)
        ? html`<span class=${sign === "+" ? "good" : sign === "-" ? "bad" : "soft"}>${sign} ${line} </span>`
        : place > 0 && near(place - 1)
          ? html`<span class="soft">⋮ </span>`
          : "",
    )}</pre>`;
}

/**
 * Compares two texts line by line. A line has "-" if only `a` has it, "+" if only `b` has it, and " " if both have it.
 * @param {string} a
 * @param {string} b
 * @returns {[sign: " " | "-" | "+", line: string][]}
 */
function diffLines(a, b) {
  const [own, other] = [a.split("\n"), b.split("\n")];
  // Map each distinct line to one character, so that `diff` compares whole lines.
  const signs = new Map(
    [...new Set([...own, ...other])].map((line, at) => [line, String.fromCharCode(0x4e00 + at)]),
  );
  const text = (/** @type {string[]} */ lines) => lines.map((line) => signs.get(line)).join("");
  /** @type {[" " | "-" | "+", string][]} */
  const rows = [];
  let at = 0;
  for (const { fromA, toA, fromB, toB } of diff(text(own), text(other), { scanLimit: EXACT_LINES })) {
    for (const line of own.slice(at, fromA)) rows.push([" ", line]);
    for (const line of own.slice(fromA, toA)) rows.push(["-", line]);
    for (const line of other.slice(fromB, toB)) rows.push(["+", line]);
    at = toA;
  }
  for (const line of own.slice(at)) rows.push([" ", line]);
  return rows;
}
