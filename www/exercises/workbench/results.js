// Draws the results of the checks: the line below the editor, and the pane "Checks".

import { CircleCheck, CircleX, Hourglass } from "lucide";
import { html, nothing } from "../../lib/dom.js";
import { capital, counted } from "../../lib/format.js";
import { icon } from "../../lib/icons.js";
import { withPlaces } from "../code/bundle.js";
import { answerOf } from "./change.js";
import { drawCoverage } from "./covered.js";
import { drawDone } from "./done.js";
import { repetitionOf } from "../common/words.js";
import { isHunt, mayRun } from "../engine.js";
import { hasSolution } from "../common/styles.js";
import { drawHelp } from "./help.js";
import { standingOf } from "./standing.js";
import { drawPlaces } from "./what-ran.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "change" | "code" | "exercise" | "goOn" | "goTo" | "grader" | "guide" | "help" | "host" | "hunter" |
 *   "language" | "lineWords" | "list" | "meter" | "openRaft" | "panel" | "panes" | "raft" | "work"
 * >} Workbench
 */
/** @import { Check, Exercise } from "../engine.js" */

/** @param {boolean | undefined} passed undefined for a check without a verdict */
export function drawMark(passed) {
  const [mark, word, look] =
    passed === undefined
      ? ["…", "not run yet", ""]
      : passed
        ? ["✓", "passes", "good"]
        : ["✗", "fails", "bad"];
  return html`<span class="mark ${look}" role="img" aria-label=${word}>${mark}</span>`;
}

/** @param {number} share from 0 to 1 @param {string} label */
const drawProgress = (share, label) =>
  html`<progress max="100" value=${Math.floor(share * 100)} aria-label=${label}></progress>`;

/** The line below the editor, which stays in view whichever pane is open. @param {Exercise} exercise @param {Workbench} workbench */
export function drawStatus(exercise, { grader, hunter, panes, change }) {
  const unchanged = { phase: "stopped", words: "The search starts at your first edit." };
  const { phase, words } = change && !change.isMade ? unchanged : standingOf(exercise, grader, hunter);
  return html`<div class="exercise-status ${phase}">
    ${icon(phase === "done" ? CircleCheck : phase === "fails" ? CircleX : Hourglass)}
    <p role="status">${words}</p>
    ${panes.current !== "checks" && (phase === "fails" || phase === "done") ? html`<button class="link" @click=${() => panes.leadTo("checks")}>Show the checks</button>` : nothing}
    ${grader.loaded === null ? nothing : drawProgress(grader.loaded / 100, "Python loaded so far")}
    ${hunter.isBusy ? drawProgress(hunter.share, "Deep search so far") : nothing}
  </div>`;
}

/**
 * Sets apart the broken rule, what the nodes did, and what came later.
 * @param {import("../engine.js").Failure} failure
 * @param {string} code
 */
function drawFailure({ text, rule }, code) {
  const headline = `Broken rule: ${rule}`;
  return withPlaces(text, code)
    .split(/(?=Broken rule: |Later in this run: )/)
    .flatMap((part) =>
      part.startsWith(headline)
        ? [html`<strong>${headline}</strong>`, html`<span>${part.slice(headline.length)}</span>`]
        : html`<span>${part}</span>`,
    );
}

/**
 * A deep check without a verdict. Code with a stored mark starts no search, so its open extra checks need a button.
 * @param {Check} check
 * @param {Workbench} workbench
 */
function drawWaiting(check, { exercise, grader, hunter }) {
  if (!exercise || !grader.isMarked || !mayRun(exercise, check, grader.verdicts))
    return html`<p>The deep search runs this once the quick checks pass.</p>`;
  return html`<p>
    <button class="link" @click=${() => void hunter.start()}>Run the open extra checks</button>
  </p>`;
}

/** @param {Check} check @param {Workbench} workbench @param {Check[]} [above] the checks that stand above it */
function drawCheck(check, workbench, above = []) {
  const { name, demands, deep, extra } = check;
  const { grader, panel } = workbench;
  const verdict = grader.verdictOf(name);
  const { failure } = verdict ?? {};
  const { line } = failure ?? {};
  const isPending = grader.isPending(name);
  // A search has no run to show until it finds one.
  const watch = html`<button
    aria-pressed=${panel.watched === name ? "true" : "false"}
    @click=${() => void panel.watch(name)}
  >
    ${failure ? "Watch it fail" : "Watch"}
  </button>`;
  const isOutdated = deep && isPending;
  const earlier = above.flatMap((it) => grader.verdictOf(it.name) ?? []);
  const repetition = failure && repetitionOf(failure, earlier);
  const words = repetition ? `${capital(repetition)}.` : failure && drawFailure(failure, workbench.code);
  return html`<li class=${isPending ? "pending" : ""}>
    ${drawMark(verdict?.passed)}
    <h3>${name}${extra && !workbench.guide.part?.extra ? " (extra)" : ""}</h3>
    <div class="exercise-acts">
      ${line && !isOutdated ? html`<button class="link" @click=${() => workbench.goTo(line)}>${workbench.lineWords(line)}</button>` : nothing}
      ${!deep || (failure && !isOutdated) ? watch : nothing}
    </div>
    ${failure ? html`<p class="failure bad">${isOutdated ? "Before your last edit: " : ""}${words}</p>` : nothing}
    ${!repetition && failure?.text.includes(demands) ? nothing : html`<p>${demands}</p>`}
    ${deep && !verdict && !workbench.hunter.isBusy ? drawWaiting(check, workbench) : nothing}
    ${verdict?.figures ? html`<p class="figures">${verdict.figures}</p>` : nothing}
    ${verdict && !isPending && !repetition ? drawPlaces(verdict, workbench) : nothing}
  </li>`;
}

/** @param {Workbench} workbench */
function drawSearch({ hunter, change }) {
  const { isBusy, isShrinking, check, runs } = hunter;
  const doing = isShrinking ? "has found a fault, and shortens its run" : "is trying to break your code";
  const idle = change ? "It may still find harm." : "The exercise is done only after the deep search.";
  return html`<div class="exercise-card exercise-search">
    <h3>The deep search ${isBusy ? doing : "has stopped"}</h3>
    <p class="soft">${isBusy ? "You can keep working. After an edit, it begins again." : idle}</p>
    <div class="exercise-acts">
      ${isBusy ? drawProgress(hunter.share, "Deep search so far") : nothing}
      <span class="soft figures"
        >${isBusy ? `${check}${runs > 0 ? `: ${counted(runs, "run")}` : ""}` : nothing}</span
      >
      <button @click=${() => (isBusy ? hunter.pause() : void hunter.start())}>
        ${isBusy ? "Stop" : "Go on searching"}
      </button>
    </div>
  </div>`;
}

/**
 * Says what a changed rule breaks.
 * @param {Exercise} exercise
 * @param {Workbench} workbench
 */
function drawAnswer({ checks }, workbench) {
  const { verdicts } = workbench.grader;
  const { failed, words } = answerOf(verdicts);
  const { kind, text = "" } = failed?.failure ?? {};
  const isOver = verdicts.length === checks.length || kind === "answer";
  const stall = kind === "progress" ? " All faults had ended, and the unchanged code finishes this run." : "";
  const harm = (/** @type {import("../engine.js").Verdict} */ { name }) =>
    html`<div class="exercise-card first-failure">
      <h3>${words}</h3>
      <p class="failure bad">
        ${kind === "answer" ? "The harm: " : ""}${withPlaces(text, workbench.code)}${stall}
      </p>
      <button @click=${() => void workbench.panel.watch(name)}>Watch it fail</button>
    </div>`;
  const noHarm = () =>
    html`<div class="exercise-card exercise-no-harm">
      <h3>${words}</h3>
      <p>The search tried to break these promises, and no others:</p>
      <ul>
        ${checks[0].promises?.map((promise) => html`<li>${promise}</li>`)}
      </ul>
      ${workbench.change?.base?.waived.length ? html`<p>It did not demand the extra parts that the unchanged code lacks.</p>` : nothing}
      <p class="soft">That is no proof: a rarer order of events may still break one.</p>
    </div>`;
  const isLoading = workbench.hunter.state === "idle";
  const search = isLoading
    ? html`<p class="soft">The search starts when the code has loaded.</p>`
    : drawSearch(workbench);
  return html`<h2 class="hidden">What breaks</h2>
    ${failed ? harm(failed) : isOver ? noHarm() : nothing} ${isOver ? nothing : search}`;
}

/** What matters most comes first: the first failure, or how far the code has come. @param {Exercise} exercise @param {Workbench} workbench */
export function drawResults(exercise, workbench) {
  if (workbench.change) return workbench.change.isMade ? drawAnswer(exercise, workbench) : nothing;
  const { grader, hunter, guide, meter } = workbench;
  const { phase } = standingOf(exercise, grader, hunter);
  const { checks, part } = guide;
  const isUrgent = (/** @type {Check} */ check) => !check.extra || part?.extra || isHunt(check);
  const first = checks.find((check) => isUrgent(check) && grader.verdictOf(check.name)?.failure);
  const others = checks.filter((check) => check !== first);
  const isSearching = phase === "searching" || phase === "stopped";
  // An extra part has its own work to show.
  const isDone = phase === "done" && !(first && part?.extra);
  const { target } = exercise;
  const showsCost = target && !part?.extra && (part?.isTarget || phase === "done");
  return html`<h2 class="hidden">Checks</h2>
    ${drawOwnRaft(workbench.raft, () => workbench.openRaft())}
    ${isDone && hasSolution(exercise, workbench.language) ? drawDone(exercise, workbench) : nothing}
    ${isSearching && !(first && part?.extra) ? drawSearch(workbench) : nothing}
    ${
      first
        ? html`<ol class="first-failure">
            ${drawCheck(first, workbench)}
          </ol>`
        : nothing
    }
    ${showsCost ? meter.draw(target, phase) : nothing} ${isDone ? drawCoverage(exercise, workbench) : nothing}
    ${drawHelp(exercise, workbench)}
    ${
      others.length > 0
        ? html`<ol>
            ${others.map((check, k) => drawCheck(check, workbench, [...(first ? [first] : []), ...others.slice(0, k)]))}
          </ol>`
        : nothing
    }`;
}

/**
 * Says which Raft the lock manager runs on.
 * @param {import("../common/own-raft.js").OwnRaft | null} raft
 * @param {() => void} open opens the student's class
 */
function drawOwnRaft(raft, open) {
  if (!raft) return nothing;
  const link = (/** @type {string} */ label) => html`<button class="link" @click=${open}>${label}</button>`;
  if (raft.stored)
    return html`<p class="exercise-raft">
      <code>${raft.module}</code> is your own <code>RaftNode</code>: the checks run on it.
      ${link("Open your Raft")}
    </p>`;
  return html`<p class="exercise-raft lacking">
    Your code imports <code>${raft.module}</code>, but this browser has no <code>RaftNode</code> of yours. The
    checks run on Synod's Raft instead. Open your file here, or ${link("write the class")}.
  </p>`;
}
