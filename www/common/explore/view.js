// Shows a search of every run within bounds: what it is doing, its bounds, and the run that it ends with. The hunt and
// the course arrange these parts.

import { html, nothing, saveFile } from "../../lib/dom.js";
import { counted, listed } from "../../lib/format.js";
import { errorWords } from "../../lib/notices.js";
import { FoundScene } from "../../run/scene/found-scene.js";
import { routeHash } from "../../run/links/route.js";
import { packRun } from "../../run/links/share.js";
import { Exploration } from "./exploration.js";

/** @import { ExploreOutcome } from "../../pkg/hunt" */

/** What a running search is doing. @param {Exploration} search */
export function stageWords({ progress }) {
  if (!progress) return "The search is loading.";
  if (progress.stage === "shortening")
    return "The search has found a violation, and looks for a shorter run.";
  if (progress.stage === "checking") return "The search checks that it has skipped no message that matters.";
  return progress.pass > 1
    ? `Pass ${progress.pass}: the search had skipped a message that matters, so it has begun again.`
    : "The search tries every next step from every state that it has found.";
}

/**
 * The counterexample or the witness, as a scenario with a title. Null for an unfinished search.
 * @param {ExploreOutcome} outcome
 * @param {string} watch says which rules the nodes follow
 */
function runOf({ counterexample, witness }, watch) {
  const found = counterexample ?? witness;
  if (!found) return null;
  const property = counterexample?.property;
  const title = `Found by the search: ${property ?? "a run that succeeds"}`;
  /** @type {Scenario} */
  const scenario = { ...found.scenario, title, watch, about: `${watch} ${found.text}.` };
  return { scenario, property, steps: found.steps };
}

export class ExplorationView {
  /** @type {Exploration | null} */
  search = null;
  /** @type {(NonNullable<ReturnType<typeof runOf>> & { link: string, scene: FoundScene }) | null} */
  run = null;
  /** Why the run cannot be shown. */
  runError = "";
  /** A witness stays folded away until the user asks for it. */
  showsWitness = false;
  /** Resolves the promise of the last `start`. */
  #settle = () => {};

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  get isRunning() {
    return this.search?.isRunning === true;
  }

  /**
   * Replaces the search. Resolves when this one has ended and its run is ready, or when it is cleared.
   * @param {import("../../wasm/start-hunt-worker.js").ExploreOrder} order
   * @param {string} watch says which rules the nodes follow
   * @returns {Promise<void>}
   */
  start(order, watch) {
    this.clear();
    return new Promise((resolve) => {
      this.#settle = resolve;
      /** @type {Exploration} */
      const search = (this.search = new Exploration(order, () => {
        this.onChange();
        if (!search.isRunning) resolve(this.openRun(search, watch));
      }));
    });
  }

  clear() {
    this.#settle();
    this.search?.end();
    this.run?.scene.close();
    Object.assign(this, { search: null, run: null, runError: "", showsWitness: false });
    this.onChange();
  }

  /** @param {Exploration} search @param {string} watch */
  async openRun(search, watch) {
    const run = search.outcome && runOf(search.outcome, watch);
    if (!run) return;
    const { scenario, property } = run;
    const scene = new FoundScene();
    try {
      await scene.show(scenario, { property });
      const packed = await packRun({ scenario, position: 0, now_ms: 0, ahead_ms: Number(scenario.until_ms) });
      if (this.search !== search) return scene.close();
      this.run = { ...run, scene, link: routeHash(scenario.protocol ?? "", { run: packed }) };
    } catch (error) {
      if (this.search === search) this.runError = `The run cannot be shown. ${errorWords(error)}`;
    }
    this.onChange();
    scene.redraw();
  }

  /** The bounds, and what was checked. */
  drawBounds() {
    const { within = [], outcome } = this.search ?? {};
    if (within.length === 0) return nothing;
    const names = (outcome?.properties ?? []).map((name) => `“${name}”`);
    return html`<section class="explore-bounds">
      <b>The bounds</b>
      <ul>
        ${within.map((sentence) => html`<li>${sentence}</li>`)}
        ${names.length > 0 ? html`<li>The search checks ${listed(names)}. It does not check that the nodes always reach a decision.</li>` : nothing}
      </ul>
    </section>`;
  }

  /** @param {boolean} [isNext] whether the link to a counterexample is the page's dark button */
  drawRun(isNext = false) {
    const { run, runError, showsWitness } = this;
    if (!run) return runError ? html`<p class="explore-run broken" role="alert">${runError}</p>` : nothing;
    const { scenario, property, steps, link, scene } = run;
    const toggle = () => {
      this.showsWitness = !showsWitness;
      this.onChange();
      if (showsWitness) scene.session?.pause();
      else scene.restart();
    };
    const save = () =>
      saveFile(
        `${scenario.protocol}-${property ? "counterexample" : "witness"}.json`,
        JSON.stringify(scenario, null, 2),
      );
    const isShown = Boolean(property) || showsWitness;
    return html`<section class="explore-run" aria-label=${property ? "Counterexample" : "Witness"}>
      ${
        property
          ? nothing
          : html`<p class="explore-witness">
              <span
                >The bounds leave room to succeed. After ${counted(steps, "step")}:
                ${this.search?.outcome?.witness?.text}.</span
              >
              <button aria-expanded=${showsWitness} @click=${toggle}>
                ${showsWitness ? "Hide this run" : "Play this run"}
              </button>
            </p>`
      }
      ${
        isShown
          ? html`<p class="explore-links">
                <a class=${isNext && property ? "button" : nothing} href=${link}>Open with all tools</a>
                <button @click=${save}>Save as a file</button>
              </p>
              ${scene.host}`
          : nothing
      }
    </section>`;
  }
}
