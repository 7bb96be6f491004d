// The card of one counterexample: the progress of shrinking, and then its picture and explanation.

import { html, nothing, saveFile } from "../../lib/dom.js";
import { capital, counted, inMs } from "../../lib/format.js";
import { FoundScene } from "../../run/scene/found-scene.js";
import { loadProtocol, viewOf } from "../../run/catalog/views.js";
import { protocolInfo } from "../../wasm/simulator.js";
import { explanationOf } from "./explanation.js";
import { drawNoReturn } from "./no-return-chart.js";
import { STRATEGIES, breachName, number, paragraph } from "./words.js";

/** A list with more steps than this scrolls. */
const STEPS_LONG = 40;

/** A counterexample and the state of its analysis. */
export class Counterexample {
  /** @type {"waiting" | "next" | "shrinking" | "done" | "failed"} */
  state = "waiting";
  /** The smallest scenario so far. @type {Scenario | null} */
  reached = null;
  /** @type {import("../../wasm/start-hunt-worker.js").Shrunk | null} */
  shrunk = null;
  /** @type {import("./explanation.js").Explanation | null} */
  explanation = null;
  /** @type {FoundScene | null} */
  scene = null;
  /** @type {import("../../run/player/fates.js").NoReturn | null} */
  noReturn = null;
  /** The link that opens the run at the point of no return. */
  pointLink = "";
  errorText = "";

  /** @param {import("../../wasm/start-hunt-worker.js").Catch} found */
  constructor(found) {
    this.found = found;
    this.progress = { entries: found.scenario.script?.length ?? 0, tried: 0, again: false };
  }

  /**
   * Explains the shrunk run, and opens it in a scene.
   * @param {string} protocol
   * @param {string | null} left the label of the rule that is left out
   */
  async explain(protocol, left) {
    const { found, shrunk } = this;
    if (!shrunk) return;
    await loadProtocol(shrunk.scenario.protocol ?? protocol);
    this.explanation = await explanationOf(found, shrunk, left, viewOf(protocolInfo(protocol)));
    const scene = new FoundScene();
    await scene.show(this.explanation.scenario, { isSilent: found.breach === "silence" });
    this.scene = scene;
  }
}

/**
 * @param {Counterexample} counterexample
 * @param {number} k its index in the list
 * @param {string | null} left the label of the rule that is left out
 * @param {{ shrink: (counterexample: Counterexample) => void, showNoReturn: (counterexample: Counterexample) => void }} callbacks
 */
export function drawCounterexample(counterexample, k, left, callbacks) {
  const { found, state, progress, errorText, explanation, scene } = counterexample;
  const { strategy, run, scenario } = found;
  const entries = (/** @type {number} */ count) => counted(count, "entry", "entries");
  const doing = progress.again ? "Looking for a shorter run" : "Shrinking the run";
  const status = {
    waiting: html`<p>
      ${STRATEGIES[strategy].name}, ${strategy === "exhaustive" ? "state" : "run"} ${number(run)}:
      ${entries(scenario.script?.length ?? 0)} in its script.
      <button type="button" @click=${() => callbacks.shrink(counterexample)}>Shrink it</button>
    </p>`,
    next: html`<p role="status">Waiting to shrink…</p>`,
    shrinking: html`<p role="status">
      ${doing}: ${entries(progress.entries)} left, ${number(progress.tried)} scenarios tried…
    </p>`,
    done: nothing,
    failed: nothing,
  }[state];
  return html`<section class="counterexample" aria-label=${`Counterexample ${k + 1}`}>
    <header>
      <h2><span class="broken">✕</span> ${capital(breachName(found.breach))}</h2>
      ${explanation ? drawPlayLink(explanation.link, k === 0) : nothing}
    </header>
    ${status} ${errorText ? html`<p class="broken">${errorText}</p>` : nothing} ${scene?.host ?? nothing}
    ${drawExplanation(counterexample, left, () => callbacks.showNoReturn(counterexample))}
  </section>`;
}

/** @param {string} link @param {boolean} isFirst the first counterexample has the page's dark button */
const drawPlayLink = (link, isFirst) =>
  html`<a class=${isFirst ? "button" : nothing} id=${isFirst ? "hunt-play" : nothing} href=${link}
    >Open with all tools</a
  >`;

/**
 * The summary and the steps of a shrunk counterexample.
 * @param {Counterexample} counterexample
 * @param {string | null} left
 * @param {() => void} showNoReturn
 */
function drawExplanation({ found, shrunk, explanation, noReturn, pointLink }, left, showNoReturn) {
  if (!shrunk || !explanation) return nothing;
  const { scenario, minimal, tried } = shrunk;
  const { breach, strategy, run } = found;
  const { steps, differences, said } = explanation;
  const of = { breach, said, left, minimal, strategy, run, nodes: scenario.nodes ?? 0 };
  const save = () =>
    saveFile(`${scenario.protocol}-counterexample.json`, JSON.stringify(explanation.scenario, null, 2));
  return html`<p class="paragraph">${paragraph({ ...of, steps: scenario.script?.length ?? 0 })}</p>
    ${differences.length > 0 ? html`<p class="differences">Settings that differ from the defaults: ${differences.join("; ")}.</p>` : nothing}
    <div class="hunt-bar">
      <button type="button" @click=${save}>Save as a file</button>
      <button type="button" ?disabled=${noReturn !== null && !noReturn.done} @click=${showNoReturn}>
        When was it unavoidable?
      </button>
    </div>
    ${noReturn ? drawNoReturn(noReturn, explanation.last, explanation.wordsOf, pointLink, explanation.isManual) : nothing}
    <ol class=${steps.length > STEPS_LONG ? "hunt-steps long" : "hunt-steps"}>
      ${steps.map(({ at, text }) => html`<li><time>${inMs(at)}</time> ${text}</li>`)}
    </ol>
    <p class="soft">
      The hunt tried ${counted(tried, "scenario")} to shrink this
      run.${minimal ? "" : " A shorter run may exist."}
    </p>`;
}
