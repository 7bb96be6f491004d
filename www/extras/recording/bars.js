// The controls above and below the picture of a recorded run.

import { fieldOf, html, keyed, nothing, onSubmit } from "../../lib/dom.js";
import { choice, toggle } from "../../lib/fields.js";
import { drawSteps, drawTransport } from "../../run/panels/transport.js";
import { oneLine } from "./bodies.js";
import { LOG_VERDICTS, VERDICTS, drawNotes, leftOutWords, whenWords } from "./words.js";

/** @import { Viewer } from "./viewer.js" */

/** @type {[speed: number, label: string][]} */
const SPEEDS = [
  [0, "Automatic speed"],
  [0.01, "1/100 of real time"],
  [0.1, "1/10 of real time"],
  [1, "Real time"],
];
/** The states of a plain log are 10 ms apart. @type {typeof SPEEDS} */
const LOG_SPEEDS = [
  [0, "4 states a second"],
  [0.2, "20 states a second"],
  [2, "200 states a second"],
];
const HAS_KEYS = /^(lin-kv|kafka|txn-.*)$/;

/** @param {Viewer} viewer */
export function drawHead(viewer) {
  const { recording, state } = viewer;
  const { run } = viewer.playback.excerpt;
  const { whole, shrunk } = recording;
  const warnings = run.warnings.map((text) => `${run.isLog ? "Note" : "Warning"}: ${text}`);
  const notes = drawNotes([...warnings, ...(run.raft?.notes ?? []), leftOutWords(run)].filter(Boolean));
  const openVerdict = () => {
    viewer.play(run);
    state.set({ side: "details" });
    // On a phone the panel is below the picture.
    viewer.part(".recording-side").scrollIntoView({ block: "nearest" });
  };
  const runs =
    whole &&
    shrunk &&
    html`<div class="segments" role="group" aria-label="Which run is shown">
      ${toggle("Shrunk run", run === shrunk, () => viewer.play(shrunk))}
      ${toggle("Whole run", run === whole, () => viewer.play(whole))}
    </div>`;
  const { name, failure } = run.raft?.test ?? {};
  const hasStalled = run.isLog && run.verdict === "valid" && run.raft?.stalls.length;
  const standing = failure && run.verdict !== "invalid" ? "failed" : run.verdict;
  const title = run.isLog ? oneLine(viewer.title || name || "Raft log", 200) : run.workload;
  const verdict = html`<button
    class="quiet recording-verdict"
    data-verdict=${hasStalled ? "stalled" : standing}
    title="Show the verdict with its details"
    @click=${openVerdict}
  >
    ${title}: <b>${(run.isLog ? LOG_VERDICTS : VERDICTS)[standing]}</b>
  </button>`;
  // A plain log has no messages to follow, or to draw in a diagram.
  if (run.isLog)
    return html`${verdict}
      <div class="recording-filter">${viewer.tools}</div>
      ${failure ? html`<samp class="raft-failure">${oneLine(failure, 400)}</samp>` : nothing} ${notes}`;
  return html`${verdict} ${runs ?? nothing} ${keyed(viewer.playback, drawFilter(viewer))}
    <div class="segments" role="group" aria-label="How the run is shown">
      ${toggle("Cluster", state.now.face === "cluster", () => state.set({ face: "cluster" }))}
      ${run.raft ? toggle("Logs", state.now.face === "logs", () => state.set({ face: "logs" })) : nothing}
      ${toggle("Timeline", state.now.face === "time", () => state.set({ face: "time" }))}
    </div>
    ${viewer.tools} ${notes}`;
}

/** @param {Viewer} viewer */
function drawFilter(viewer) {
  const { run, subject } = viewer.playback.excerpt;
  const follow = (/** @type {SubmitEvent} */ event) => {
    const text = fieldOf(event, "subject")
      .trim()
      .replace(/^"(.*)"$/, "$1");
    viewer.follow(text ? { kind: fieldOf(event, "kind") === "key" ? "key" : "value", text } : null);
  };
  const kind = subject?.kind ?? (HAS_KEYS.test(run.workload) ? "key" : "value");
  return html`<form class="recording-filter" aria-label="Filter" @submit=${onSubmit(follow)}>
    ${choice(
      "What to follow",
      kind,
      [
        ["value", "Value"],
        ["key", "Key"],
      ],
      () => {},
      { name: "kind" },
    )}
    <input
      name="subject"
      aria-label="The value or key to follow"
      placeholder="any"
      maxlength="200"
      autocomplete="off"
      value=${subject?.text ?? ""}
    />
    <button>Follow</button>
    ${subject ? html`<button type="button" @click=${() => viewer.follow(null)}>All messages</button>` : nothing}
  </form>`;
}

/** @param {{ zoom(times: number): void, whole(): void, toNow(): void }} diagram */
export const drawZoom = (diagram) =>
  html`<button aria-label="Zoom in" title="Zoom in (+)" @click=${() => diagram.zoom(1 / 2)}>+</button>
    <button aria-label="Zoom out" title="Zoom out (−)" @click=${() => diagram.zoom(2)}>−</button>
    <button title="From the start to the end (0)" @click=${() => diagram.whole()}>Whole</button>
    <button title="Go to the current moment (.)" @click=${() => diagram.toNow()}>Now</button>`;

/** @param {Viewer} viewer */
export function drawMoves({ playback, state }) {
  const { excerpt, player } = playback;
  const back = { label: "Back", ...playback.move(-1) };
  const next = { label: "Next step", ...playback.move(1) };
  return html`<div class="transport">${drawTransport(playback, back, next)}</div>
    <div class="steps-host">
      ${playback.isGuided || playback.hasFindings ? drawSteps(playback, (index) => playback.goTo(index)) : nothing}
    </div>
    <time>${whenWords(excerpt, excerpt.events[player.position - 1], player.now)}</time>
    ${choice("Speed", state.now.speed, excerpt.run.isLog ? LOG_SPEEDS : SPEEDS, (speed) => state.set({ speed: Number(speed) }))}`;
}
