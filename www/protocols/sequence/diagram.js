// The replicated text's tables: what each replica shows, and what each knows.

import { toneOf } from "../../lib/color.js";
import { html, nothing, render } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { counted } from "../../lib/format.js";
import { drawVectorRows } from "../kv/vectors.js";
import { groupsOf, pieces } from "./words.js";
import { drawTabs, shownTab } from "../common/tabs.js";
import { region } from "../common/parts.js";

/** @typedef {import("./words.js").Piece} Piece */
/** @typedef {import("./view.js").TextNode} TextNode */

const TABS = Object.entries({ texts: "Texts", vectors: "Vectors" });

/** The height of the tabs. */
const TABS_HIGH = 46;

/** @param {HTMLElement} host @param {Moment} _moment @param {TableControls<SequenceView>} controls */
export function drawSequence(host, _moment, controls) {
  const { tombstones = true } = controls.choices;
  const showsTexts = shownTab(TABS, controls) === "texts";
  const height = Math.max(96, host.clientHeight - TABS_HIGH);
  const strike = () => controls.choose({ tombstones: !tombstones });
  const struck = showsTexts ? toggle("Deleted letters", tombstones, strike, { kind: "seq-toggle" }) : nothing;
  const body = showsTexts ? drawTexts(controls.nodes, tombstones, height) : drawKnown(controls, height);
  render(html`${drawTabs(TABS, controls, struck)} ${body}`, host);
}

/** How many edits of each replica every node knows. @param {{ nodes: TextNode[] }} controls @param {number} height */
function drawKnown({ nodes }, height) {
  const rows = nodes.map(({ id, view: { version, waiting } }) => ({
    id,
    clock: Object.fromEntries(version.map(({ name, count }) => [name, count])),
    note: waiting > 0 ? counted(waiting, "edit waits", "edits wait") : "",
  }));
  if (nodes.every(({ view }) => view.version.length === 0))
    return html`<p class="note">Nobody has edited yet.</p>`;
  return drawVectorRows(rows, height, compare);
}

/** How the edits that one node knows relate to those of another. @param {Record<string, number>} a @param {Record<string, number>} b */
function compare(a, b) {
  const less = Object.keys(b).some((name) => (a[name] ?? 0) < b[name]);
  const more = Object.keys(a).some((name) => a[name] > (b[name] ?? 0));
  if (less && more) return "concurrent";
  return less ? "before" : more ? "after" : "equal";
}

/** @param {TextNode[]} nodes @param {boolean} tombstones @param {number} height */
function drawTexts(nodes, tombstones, height) {
  const texts = nodes.map(({ view }) => pieces(view, tombstones));
  const groups = groupsOf(nodes.map(({ view }) => view.text));
  const different = new Set(groups).size > 1;
  const content = html`<ul class="seq-rows">
      ${nodes.map(
        ({ id, status, view }, k) =>
          html`<li class=${`is-${status}`}>
            <span class=${`seq-node tone-${toneOf(id + 1)}`}>Node ${id}</span>
            <span class="seq-text" aria-label=${`Node ${id}: ${view.text || "empty"}`} role="img"
              >${texts[k].map(drawPiece)}${
                view.left_out > 0 ? html`<span class="faint">… ${view.left_out} more</span>` : nothing
              }${texts[k].length === 0 ? html`<span class="faint">empty</span>` : nothing}</span
            >
            <span class="seq-side" title="Nodes that show the same text have the same letter"
              >${view.waiting > 0 ? html`<span class="seq-waits">${view.waiting} waiting</span>` : nothing}
              <b class=${different ? "seq-group" : "seq-group is-one"}>${groups[k]}</b></span
            >
          </li>`,
      )}
    </ul>
    <p class="note seq-key">
      Colour: the node that wrote a letter. <span class="seq-fresh">Underlined</span>: not yet at every node,
      as far as this one has heard. <s>Crossed out</s>: deleted, but kept. At the right: nodes with the same
      letter show the same text.
    </p>`;
  return region("seq-texts", "Texts", content, height);
}

/** @param {Piece} piece */
function drawPiece({ text, node, deleted, fresh, carets }) {
  const caret =
    carets.length > 0
      ? html`<i class="seq-caret" title=${`cursor of client ${carets.join(", ")}`}
          ><sup>${carets.join("\u00a0")}</sup></i
        >`
      : nothing;
  if (text === "") return caret;
  const tone = `tone-${toneOf(node + 1)}`;
  const shown = text.replaceAll("\n", "⏎");
  return html`${caret}<span
      class=${`seq-piece ${tone}${deleted ? " is-deleted" : ""}${fresh ? " seq-fresh" : ""}`}
      >${shown}</span
    >`;
}
