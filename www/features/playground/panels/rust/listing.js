// Draws lines of Rust. Their numbers and counts come from the style sheet, so that a copy has only the code.

import { guard, html, nothing } from "../../../../lib/dom.js";
import { counted } from "../../../../lib/format.js";
import { textOfLine } from "../../../../run/source/parse.js";

/** @typedef {import("../../../../run/source/parse.js").SourceLine} Line */

/** @param {Line} line */
const indentOf = (line) => Math.max(0, textOfLine(line).search(/\S/));

/**
 * @param {Line[]} lines
 * @param {object} marks
 * @param {number} [marks.lit]
 * @param {number[]} marks.changed the lines that the mutant changes
 * @param {Map<number, Uint32Array>} marks.events
 * @param {(line: number) => void} goToNext
 */
export function drawListing(lines, { lit, changed, events }, goToNext) {
  const margin = lines[0] ? indentOf(lines[0]) : 0;
  // The counts share one tab stop.
  const tabStop = events.has(lit ?? 0) ? lit : lines.find(({ number }) => events.has(number))?.number;
  const drawLine = (/** @type {Line} */ line) => {
    const { number, isPale } = line;
    const count = events.get(number)?.length ?? 0;
    const label = `Line ${number} acts in ${counted(count, "step")}. Go to the next one`;
    const button = html`<button
      data-count=${count}
      title=${label}
      aria-label=${label}
      tabindex=${number === tabStop ? 0 : -1}
      @click=${() => goToNext(number)}
    ></button>`;
    return html`<li
      data-line=${number}
      class="${isPale ? "is-pale" : ""} ${changed.includes(number) ? "is-bug" : ""}"
      aria-current=${number === lit ? "step" : nothing}
    >
      ${count > 0 ? button : nothing}${guard([line, margin], () => drawCode(line, margin))}
    </li>`;
  };
  return html`<div class="rust-code" role="group" aria-label="Rust source" tabindex="0" @keydown=${press}>
    <ol translate="no">
      ${lines.map(drawLine)}
    </ol>
  </div>`;
}

/**
 * @param {Line} line
 * @param {number} margin the function's own indentation, which is left out
 */
function drawCode(line, margin) {
  const indent = indentOf(line);
  const tokens = line.tokens.map(({ text, classes }, k) =>
    classes ? html`<span class=${classes}>${text}</span>` : text.slice(k ? 0 : Math.min(margin, indent)),
  );
  return html`<code .style=${`--indent: ${Math.max(0, indent - margin)}ch`}>${tokens}${"\n"}</code>`;
}

/** The arrows go from count to count, and "select all" selects only the code. @param {KeyboardEvent} event */
function press(event) {
  const area = /** @type {HTMLElement} */ (event.currentTarget);
  const counts = [...area.querySelectorAll("button")];
  const at = counts.findIndex((count) => count.matches(":focus-visible"));
  const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (way && at >= 0) counts[at + way]?.focus();
  else if (event.key === "a" && (event.ctrlKey || event.metaKey)) getSelection()?.selectAllChildren(area);
  else return;
  event.preventDefault();
}
