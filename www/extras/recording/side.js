// The panel beside the picture: the events around the current moment with their log lines, or the details of the run.

import { StepBack, StepForward } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { toggle } from "../../lib/fields.js";
import { counted } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { firstWhere } from "../../lib/search.js";
import { oneLine } from "./bodies.js";
import { drawSearch, fromMatch, matchingCommands, withMatches } from "./raft/search.js";
import { eventWords, sizeWords, whenWords, withCode } from "./words.js";

/** @import { Playback } from "./playback.js" */
/** @import { RaftLog } from "./types" */
/** @import { Viewer } from "./viewer.js" */

/** The list has this many events before the current moment, and as many after it. */
const AROUND = 25;
/** How many log lines an event shows, and how many characters of each. */
const LIMITS = { current: { lines: 200, length: 4000 }, other: { lines: 3, length: 160 } };

/** @param {Viewer} viewer */
export function drawSide(viewer) {
  const { state, playback } = viewer;
  const { side } = state.now;
  const move = (/** @type {1 | -1} */ way, /** @type {string} */ label) =>
    html`<button
      class="quiet"
      aria-label=${label}
      title="${label} (${way > 0 ? "→" : "←"})"
      @click=${() => viewer.moveByEvent(way)}
    >
      ${icon(way > 0 ? StepForward : StepBack)}
    </button>`;
  return html`<div class="recording-tabs">
      <div class="segments" role="group" aria-label="What the panel shows">
        ${toggle("Events", side === "events", () => state.set({ side: "events" }))}
        ${toggle("Details", side === "details", () => state.set({ side: "details" }))}
      </div>
      ${move(-1, "Previous event")} ${move(1, "Next event")}
    </div>
    ${side === "events" ? drawEvents(viewer) : drawDetails(playback)}`;
}

/** @param {Viewer} viewer */
function drawEvents(viewer) {
  const { playback, state, listed } = viewer;
  const { excerpt, player } = playback;
  const { only } = state.now;
  const next = firstWhere(listed.length, (k) => listed[k] >= player.position);
  const [from, to] = [Math.max(0, next - AROUND), next + AROUND];
  const more = (/** @type {string} */ label, /** @type {number | undefined} */ id) =>
    id === undefined
      ? nothing
      : html`<li><button class="soft" @click=${() => viewer.openEvent(id)}>${label}</button></li>`;
  const selection =
    only !== null &&
    html`<p class="note">
      Only the events at ${excerpt.nameAt(only)}.
      <button class="link" @click=${() => viewer.select(null)}>Show all events</button>
    </p>`;
  return html`${excerpt.run.raft ? drawSearch(viewer) : selection || nothing}
    <ol class="recording-events" aria-label="Events" tabindex="0">
      ${more("Earlier events", listed[from - 1])}
      ${listed.slice(from, to).map((id) => drawEvent(viewer, id, id === listed[next - 1]))}
      ${more("Later events", listed[to])}
    </ol>`;
}

/** @param {Viewer} viewer @param {number} id @param {boolean} isCurrent */
function drawEvent(viewer, id, isCurrent) {
  const { excerpt, player } = viewer.playback;
  const { query } = viewer.state.now;
  const event = excerpt.events[id];
  const isOpen = isCurrent && !player.playing;
  const most = isOpen ? LIMITS.current : LIMITS.other;
  const { raft, isLog } = excerpt.run;
  const sample = (/** @type {string} */ line) =>
    html`<samp>${withMatches(oneLine(isOpen ? line : fromMatch(line, query), most.length), query)}</samp>`;
  const all = excerpt.linesOf(event);
  // In a plain log, a line of the user's own is all that its event has to say.
  const own = isLog ? all[0] : undefined;
  const state = excerpt.stateOf(event);
  const lines = isLog || state ? matchingCommands(state, query) : all;
  const body = isOpen && (state ? excerpt.lineOf(event)?.text : excerpt.messageOf(event)?.body);
  const isFinding = raft?.findings.some((it) => it.state === state);
  const when = whenWords(excerpt, event);
  const author = own && excerpt.files[event.actor] ? `${excerpt.titleOf(event.actor)}: ` : "";
  return html`<li
    data-kind=${isFinding ? "failure" : event.kind}
    class=${id < player.position ? "" : "soft"}
    aria-current=${isCurrent}
  >
    <button tabindex="-1" @click=${() => viewer.openEvent(id)}>
      <time title=${isLog ? when : nothing}>${isLog ? excerpt.lineOf(event)?.line || "" : when}</time>
      <span
        >${author}${own ? sample(own) : withMatches(eventWords(excerpt, event), query)}
        ${state?.at ? html`<small translate="no">${withMatches(oneLine(state.at, 200), query)}</small>` : nothing}</span
      >
    </button>
    ${body ? html`<code tabindex=${state ? 0 : nothing}>${oneLine(body, most.length)}</code>` : nothing}
    ${lines.slice(0, most.lines).map(sample)}
    ${lines.length > most.lines ? html`<p class="note">${counted(lines.length - most.lines, "more line")}</p>` : nothing}
  </li>`;
}

/**
 * What the check of a Raft says, apart from its notes and the finding that the picture shows.
 * @param {Playback} playback
 * @param {RaftLog} raft
 */
function drawReport({ hasFindings, index }, { findings, stalls, summary }) {
  const others = [...findings, ...stalls].filter((_, k) => !hasFindings || k !== index);
  return html`<p>${withCode(summary)}</p>
    ${others.map(
      ({ rule, state, headline, why, cause }) =>
        html`<p>
          <b>${rule}, ${state.place}:</b> ${withCode(headline.replace(/\.?$/, "."))} ${why}
          ${state.at && `Printed in ${oneLine(state.at, 200)}.`}
          ${cause && html`The usual cause: ${withCode(cause)}`}
        </p>`,
    )}`;
}

/** @param {Playback} playback */
function drawDetails(playback) {
  const { excerpt } = playback;
  const { command, isVirtual, end, workload, raft, isLog } = excerpt.run;
  const report = raft ? drawReport(playback, raft) : nothing;
  if (isLog)
    return html`<div class="recording-details" role="group" aria-label="Details" tabindex="0">
      ${report}
    </div>`;
  // A finding in the states is the failure, and the report has it.
  const failure = raft?.findings.length ? null : excerpt.run.failure;
  return html`<div class="recording-details" role="group" aria-label="Details" tabindex="0">
    ${failure ? html`<p><b>${failure.headline}</b></p>` : nothing}
    ${failure?.details.map((line) => html`<p class="verbatim">${line}</p>`)}
    ${failure && workload.startsWith("txn") ? html`<p>To see all anomalies as pictures, use “synod open” on this test’s history.edn.</p>` : nothing}
    ${report}
    <p>
      The run has ${sizeWords(excerpt)}. It takes ${(end / 1000).toFixed(1)} s of
      ${isVirtual ? "virtual" : "real"} time.
    </p>
    <p>
      ${isVirtual ? "This command repeats it:" : "This command runs the test again. The result may differ."}
    </p>
    <code>${command}</code>
  </div>`;
}
