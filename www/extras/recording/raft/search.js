// Searches and filters the list of a Raft's events, which has the user's own lines too.

import { live } from "lit-html/directives/live.js";
import { html, nothing, onSubmit, valueOf } from "../../../lib/dom.js";
import { choice } from "../../../lib/fields.js";
import { counted } from "../../../lib/format.js";
import { oneLine } from "../bodies.js";
import { eventWords } from "../words.js";
import { literal } from "./names.js";

/** @import { Excerpt } from "../excerpt.js" */
/** @import { RaftLog, RaftState } from "../types" */
/** @import { Viewer } from "../viewer.js" */

/** @type {[kind: string, label: string][]} */
const KINDS = [
  ["", "All lines"],
  ["state", "Only states"],
  ["log", "Only my lines"],
];
/** A line is cut so that so many characters before a match stay. */
const CONTEXT = 60;
/** A program can print anything as `at`. The search finds the others. */
const PLACES_MAX = 300;

/** Case does not matter. @param {string} query */
const patternOf = (query) => new RegExp(`(${literal(query.trim())})`, "i");

const functionOf = (/** @type {string} */ at) => at.split(" ", 1)[0];

/**
 * The choices of the filter by `at`: each place, and before them their function if it has several.
 * @param {RaftLog} raft
 */
export function placesInCode({ states }) {
  const places = [...new Set(states.map(({ at }) => at))].filter(Boolean).slice(0, PLACES_MAX);
  const functions = Map.groupBy(places.sort(new Intl.Collator("en", { numeric: true }).compare), functionOf);
  return [...new Set([...functions].flatMap(([name, its]) => (its.length > 1 ? [name, ...its] : its)))];
}

/**
 * The commands that a state adds and the search finds. The words for the state have none.
 * @param {RaftState | undefined} state
 * @param {string} query
 */
export const matchingCommands = (state, query) =>
  ((query.trim() && state?.added) || []).flatMap(({ command }) =>
    command && patternOf(query).test(command) ? command : [],
  );

/**
 * The events that the list shows.
 * @param {Excerpt} excerpt
 * @param {{ only: number | null, kind: string, query: string, at: string }} filter `only` is a node's place, and `at` a function or one of its lines
 */
export function matchingEvents(excerpt, { only, kind, query, at }) {
  const pattern = query.trim() && patternOf(query);
  const ids = [];
  for (const [id, event] of excerpt.events.entries()) {
    if (only !== null && excerpt.placeOf(event.actor) !== only) continue;
    if (kind && (kind === "log" ? excerpt.linesOf(event).length === 0 : event.kind !== kind)) continue;
    const state = excerpt.stateOf(event);
    if (at && !(state?.at === at || functionOf(state?.at ?? "") === at)) continue;
    const isIn = (/** @type {RegExp} */ it) =>
      [...excerpt.linesOf(event), state?.at ?? ""].some((line) => it.test(line)) ||
      state?.added.some(({ command }) => it.test(command ?? "")) ||
      (event.kind !== "log" && it.test(excerpt.messageOf(event)?.body ?? eventWords(excerpt, event)));
    if (!pattern || isIn(pattern)) ids.push(id);
  }
  return ids;
}

/**
 * A line from shortly before its first match on, so that cutting it does not hide the match.
 * @param {string} line
 * @param {string} query
 */
export function fromMatch(line, query) {
  const from = line.search(patternOf(query)) - CONTEXT;
  return from > CONTEXT ? `…${line.slice(from)}` : line;
}

/**
 * @param {string} text
 * @param {string} query
 */
export const withMatches = (text, query) =>
  query.trim()
    ? text.split(patternOf(query)).map((part, k) => (k % 2 ? html`<mark>${part}</mark>` : part))
    : text;

/** @param {Viewer} viewer */
export function drawSearch(viewer) {
  const { state, playback, listed } = viewer;
  const { only, kind, query, at } = state.now;
  const inCode = [...new Set([...viewer.places, at])]
    .filter(Boolean)
    .map((it) => /** @type {[string, string]} */ ([it, oneLine(it, 80)]));
  const { nodes, titleOf, events } = playback.excerpt;
  const places = nodes.map((node, place) => /** @type {[number, string]} */ ([place, titleOf(node)]));
  // Enter goes to the next match, and from the last one to the first.
  const next = () =>
    listed.length > 0 && viewer.openEvent(listed.find((id) => id >= playback.player.position) ?? listed[0]);
  return html`<form class="raft-search" role="search" @submit=${onSubmit(next)}>
    <input
      type="search"
      aria-label="Search the lines"
      placeholder="Search your lines"
      maxlength="200"
      .value=${live(query)}
      @input=${(/** @type {Event} */ event) => state.set({ query: valueOf(event) })}
    />
    ${choice("Node", only ?? "", [["", "All nodes"], ...places], (it) => viewer.select(it ? Number(it) : null))}
    ${choice("Kind of lines", kind, KINDS, (kind) => state.set({ kind }))}
    ${inCode.length > 0 ? choice("Place in the code", at, [["", "All places in the code"], ...inCode], (at) => state.set({ at })) : nothing}
    <p role="status">
      ${listed.length < events.length ? `${counted(listed.length, "match", "matches")}` : nothing}
    </p>
  </form>`;
}
