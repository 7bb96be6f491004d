// The look inside the text: the tree of the letters around the cursor, why they have this order, and who has seen what.

import { drawLetters, treeLayer } from "../../../../common/letters/picture.js";
import { html, nothing } from "../../../../lib/dom.js";
import { counted, formatCount } from "../../../../lib/format.js";
import { table } from "../../../../lib/table.js";
import { routeHash } from "../../../../run/links/route.js";
import { reviewOf } from "../../model/merges/review.js";
import { resolveAnchor } from "../../model/passages.js";
import { sharingOf } from "../../relay/sharing.js";
import { copiesOf, waitingOf, writersToShow } from "./copies.js";
import { CONFLICT_OF_MEANING, editWords, isSameId, namesFor, orderWords } from "./words.js";

/** @import { SharedText } from "../../shared-text.js" */
/** @typedef {import("./words.js").Names} Names */
/** @typedef {import("./copies.js").Copy} Copy */

const TIE = { lesson: "one-place", step: "a-tie", side: "rust", code: "src/text/order.rs:goes_first" };

/** The picture's box, and the margins beside it on a phone. */
const BOX = { width: 468, height: 76, margins: 62 };
const STEP_MIN = 26;
/** The width of a digit of an ID. */
const DIGIT_WIDTH = 7;
const COLUMNS_MAX = 4;

/**
 * @param {SharedText[]} editors those of the page, its own first
 * @param {SharedText} text the one whose letters are shown
 * @param {Uint8Array | undefined} anchor
 * @param {boolean} isPinned whether the anchor is another place than the cursor
 */
export function drawInside(editors, text, anchor, isPinned) {
  if (!anchor) return nothing;
  const copies = copiesOf(editors, sharingOf(editors[0]).sync);
  const step = Math.max(STEP_MIN, DIGIT_WIDTH * String(Math.max(0, ...copies[0].counts.values())).length);
  const width = Math.min(BOX.width, innerWidth - BOX.margins);
  const inside = text.guard(() => text.replica.inside(anchor, Math.floor(width / step)));
  if (!inside) return nothing;

  const { letters, tie } = inside;
  const near = [...new Set(letters.map(({ id }) => id[0]))];
  const writers = writersToShow(copies, near, COLUMNS_MAX);
  const waiting = editors.map((text) => ({ text, ...waitingOf(text) })).filter(({ count }) => count > 0);
  const named = [
    ...letters.map(({ parent }) => parent),
    ...(tie?.siblings ?? []).map(([id]) => id),
    ...waiting.flatMap(({ edits }) => edits.flatMap(({ id, first }) => [id, first?.parent])),
  ];
  const replicas = [...near, ...writers, ...named.flatMap((id) => (id ? [id[0]] : []))];
  const names = namesFor(replicas, (replica) => text.author(replica).name);
  const drawWriter = (/** @type {string} */ replica) =>
    html`<span class="inside-writer tone-${text.author(replica).tone}"
      ><bdi>${names.writer(replica)}</bdi> <b>${names.replica(replica)}</b></span
    >`;
  const head = resolveAnchor(text.replica, anchor) ?? 0;
  const author = tie ? undefined : authorAt(text, head);
  const [headline, sentences] = orderWords(inside, names, author);
  const hasConflict =
    tie !== null || reviewOf(editors[0]).conflicts.some(({ from, to }) => from <= head && head <= to);
  const cursor = isPinned ? undefined : inside.cursor;
  return html`<h2>Inside the CRDT <span>(conflict-free replicated data type)</span></h2>
    <h3 class="inside-headline">${headline}</h3>
    <div class="inside-picture">
      ${letters.length > 0 ? drawTree(text, { letters, tie, cursor }, names, step) : nothing}
    </div>
    <p class="inside-legend">
      <span class="inside-caption">The tree, the text, and each ID: tab and number</span>
      ${near.map(drawWriter)}
      ${letters.some(({ visible }) => !visible) ? html`<span><s>Deleted</s> letters stay</span>` : nothing}
    </p>
    <p>${sentences}</p>
    ${hasConflict && waiting.length === 0 ? html`<p class="soft">${CONFLICT_OF_MEANING}</p>` : nothing}
    ${writers.length > 0 ? drawCopies(copies, writers, drawWriter) : nothing}
    <div class="inside-foot">
      <div>${drawWaiting(editors[0], waiting, names)}</div>
      <a href=${routeHash("sequence", TIE)}>The order in Rust</a>
      <a href=${routeHash("lab")}>Other CRDTs in the lab</a>
    </div>`;
}

/**
 * The replica that first wrote the letter before a position. A move keeps it.
 * @param {SharedText} text
 * @param {number} at
 */
function authorAt({ replica }, at) {
  let end = 0;
  return replica.attribution().find(({ len }) => at > 0 && (end += len) >= at)?.replica;
}

/**
 * @param {SharedText} text
 * @param {Omit<import("./words.js").TextInside, "cursor"> & { cursor?: number }} inside
 * @param {Names} names
 * @param {number} step
 */
function drawTree(text, { letters, cursor, tie }, names, step) {
  const shown = letters.map(({ id, letter, visible, parent }, k) => {
    // "…" stands for letters of one writer that have no room, and one of them may be the parent.
    const isAfterGap = letters[k - 1]?.letter === null && letters[k - 1].id[0] === parent?.[0];
    const found = letters.findIndex((each) => isSameId(each.id, parent));
    const above = found < 0 && isAfterGap ? k - 1 : found;
    return {
      letter: letter ?? "…",
      id: `${names.id(id)} by ${names.writer(id[0])}${visible ? "" : ", deleted"}`,
      tone: text.author(id[0]).tone,
      visible,
      parent: above < 0 ? null : above,
      label: letter === null ? [] : [names.replica(id[0]), String(id[1])],
      isMarked: tie?.siblings.some(([sibling]) => isSameId(sibling, id)),
    };
  });
  const layer = treeLayer(shown, { step, height: BOX.height, isFlat: true });
  const described = shown.map(({ letter, id }) => `${letter}, ${id}`).join("; ");
  return drawLetters(shown, { ...layer, cursor }, `The tree of the letters at the cursor: ${described}`);
}

/**
 * @param {Copy[]} copies
 * @param {string[]} writers
 * @param {(replica: string) => unknown} drawWriter
 */
function drawCopies(copies, writers, drawWriter) {
  const cell = (/** @type {Copy} */ { counts }, /** @type {string} */ writer) => {
    const [count, most] = [
      counts.get(writer) ?? 0,
      Math.max(...copies.map((each) => each.counts.get(writer) ?? 0)),
    ];
    return count < most
      ? html`<b class="warn">${formatCount(count)} of ${formatCount(most)}</b>`
      : formatCount(count);
  };
  const rows = copies.map((copy) => [copy.label, ...writers.map((writer) => cell(copy, writer))]);
  return table(rows, { kind: "inside-table", head: ["Has the operations of", ...writers.map(drawWriter)] });
}

/**
 * @param {SharedText} own
 * @param {({ text: SharedText } & ReturnType<typeof waitingOf>)[]} waiting
 * @param {Names} names
 */
function drawWaiting(own, waiting, names) {
  if (waiting.length === 0) {
    const hasEarlier = ["waiting", "held"].includes(sharingOf(own).unsent ?? "");
    return html`<p class="soft">
      ${hasEarlier ? "Earlier changes wait for the relay." : "No edits wait to be sent."}
    </p>`;
  }
  return waiting.map(({ text, count, edits }) => {
    const earlier = count - edits.reduce((sum, { len }) => sum + len, 0);
    return html`<p class="inside-waiting">
      <b class="warn"><bdi>${text.person.name}</bdi> has ${counted(count, "operation")} to send:</b>
      ${earlier > 0 ? html`<span>${formatCount(earlier)} earlier</span>` : nothing}
      ${edits.map((edit) => html`<span>${editWords(edit, names)}</span>`)}
    </p>`;
  });
}
