// The panel beside the editor. It chooses the run on the stage, and draws the run's caption and buttons.

import { openDialog } from "../../lib/dialog.js";
import { html, nothing, saveFile } from "../../lib/dom.js";
import { fileName } from "../../lib/format.js";
import { errorWords, notice } from "../../lib/notices.js";
import { withPlaces } from "../code/bundle.js";
import { programsOf } from "../code/options.js";
import { pageAddress } from "../../run/links/route.js";
import { drawPictureChoice } from "../../run/panels/picture-choice.js";
import { TIMELINE } from "../../run/picture/paint.js";
import { linkSharing } from "../../run/panels/link-sharing.js";
import {
  drawCaption,
  drawOutdatedCaption,
  drawPreviewCaption,
  drawRunActions,
  drawWaiting,
} from "./drawing.js";
import { exerciseFor, scenarioOf } from "../engine.js";
import { Stage } from "./stage.js";
import { PrintsList } from "./walk/prints-list.js";
import { WalkPanel } from "./walk/walk-panel.js";

/**
 * @typedef {import("./workbench.js").Part<
 *   "change" | "code" | "draw" | "editor" | "exercise" | "goTo" | "grader" | "host" | "language" | "preview"
 *   | "showRun" | "work"
 * >} Workbench
 */
/** @import { Failure, Verdict } from "../engine.js" */

export class StagePanel {
  /** Counts the requests for a run. The stage shows only the last one. */
  requests = 0;
  /** The name of the check on the stage, or "Hunt"; "" until there is one. */
  name = "";
  /** Whether the page chose that check, and not the learner. */
  isPreview = false;
  /** The run itself, once the stage shows it. @type {Scenario | null} */
  run = null;
  /** Why the run cannot be shown, or "". */
  errorText = "";
  /** Whether the caption was last drawn away from the failure. */
  wasAway = false;

  /** @param {Workbench} workbench */
  constructor(workbench) {
    this.workbench = workbench;
    this.stage = new Stage(
      () => /** @type {HTMLElement} */ (workbench.host.querySelector(".exercise-scene")),
      (player) => this.follow(player),
    );
    this.walk = new WalkPanel(this);
    this.prints = new PrintsList(({ event = 0, node, text }) => {
      this.stage.goTo(event, node);
      this.walk.goToPrint(text);
    });
  }

  /** Brings the editor, the prints and the walk to the stage's moment. @param {Player} player */
  follow(player) {
    const { workbench, stage, prints } = this;
    if (this.isOfThisCode(player.scenario))
      workbench.editor?.markRan(stage.linesThatRan, stage.wrongLine, stage.isNoticed);
    else workbench.editor?.markRan([]);
    if (prints.follow(player, stage.loads, stage.acting)) {
      workbench.draw();
      prints.scroll(workbench.host);
    }
    if (stage.isAwayFromFailure !== this.wasAway) workbench.draw();
    // The editor has just scrolled to the lines that ran.
    this.walk.mark();
    void this.walk.follow();
  }

  /** The name of the run that the learner has chosen, or "". */
  get watched() {
    return this.isPreview ? "" : this.name;
  }

  /** Empties the stage. @param {string} [name] of the run that comes next */
  clear(name = "", isPreview = false) {
    Object.assign(this, { name, isPreview, run: null, errorText: "" });
    this.stage.pause();
    this.walk.close();
    return ++this.requests;
  }

  /** Whether the nodes of a run have the code that is in the editor. @param {Scenario} run */
  isOfThisCode(run) {
    const { exercise, language } = this.workbench;
    // Shrinking removes an option that has its default value.
    const [{ language: used = "javascript", code }] = programsOf(run);
    return used === language && code === this.workbench.code + exercise?.library[language];
  }

  /** Fills an empty stage with a paused run. It prefers a check in which several nodes run the learner's code. */
  async preview() {
    const { change, language, code } = this.workbench;
    // A search has no run of its own.
    const exercise = change ? exerciseFor(change.original, language, code) : this.workbench.exercise;
    if (!exercise || this.name) return;
    const check =
      exercise.checks.find(({ scenario }) => scenario.nodes > 1 && !scenario.parts) ?? exercise.checks[0];
    const scenario = scenarioOf(exercise, check, language, this.workbench.code);
    await this.show(check.name, async () => ({ scenario }), true);
  }

  /** Plays the smallest run in which this code fails a check, or the check's own run. @param {string} name */
  async watch(name) {
    const { workbench } = this;
    const { exercise } = workbench;
    const check = exercise?.checks.find((each) => each.name === name);
    if (!exercise || !check) return;
    await this.show(name, async () => {
      const verdict = await workbench.grader.smallest(name);
      // The learner may have typed while the run was being shrunk.
      if (verdict?.scenario && this.isOfThisCode(verdict.scenario)) return verdict;
      if (verdict?.example && this.isOfThisCode(verdict.example)) return { scenario: verdict.example };
      return { scenario: scenarioOf(exercise, check, workbench.language, workbench.code) };
    });
  }

  /**
   * Puts the run that `find` returns on the stage. It plays, unless it is a preview.
   * @param {string} name the name of the run's check
   * @param {() => Promise<Partial<Verdict> & { isLong?: boolean, place?: Parameters<Stage["goToPlace"]>[0] }>} find it may name a place to show
   */
  async show(name, find, isPreview = false) {
    const { workbench, stage } = this;
    const request = this.clear(name, isPreview);
    workbench.draw();
    if (!isPreview) workbench.showRun();
    try {
      const [found] = await Promise.all([find(), stage.open()]);
      const { scenario, failure, isLong = found.plan !== undefined } = found;
      if (request !== this.requests || !scenario) return;
      await (isPreview
        ? stage.preview(scenario)
        : stage.play(scenario, failure && withFiles(failure, workbench.code), isLong));
      if (request !== this.requests) return stage.pause();
      this.run = scenario;
      if (found.place) {
        stage.goToPlace(found.place);
        if (found.place.line) workbench.goTo(found.place.line);
      }
    } catch (error) {
      if (request !== this.requests) return;
      this.errorText = `The run cannot be shown. ${errorWords(error)}`;
      if (!isPreview) notice(this.errorText, { bad: true });
    }
    workbench.draw();
  }

  /** Pauses the run when the student goes to another page. That page may play other code, and so make the run unusable. */
  suspend() {
    const { stage } = this;
    if (!stage.isForgotten) return stage.pause();
    stage.close();
    this.clear();
    this.workbench.draw();
    this.workbench.preview();
  }

  async share() {
    const { stage } = this;
    const scenario = stage.player?.simulation.scenario();
    if (!scenario) return;
    stage.pause();
    const title = scenario.title ?? "";
    const drawLink = linkSharing(pageAddress() + (await stage.address()), title);
    const save = () => saveFile(`${fileName(title || "run")}.json`, JSON.stringify(scenario, null, 2));
    openDialog(
      "Share this run",
      () =>
        html`<h1>Share this run</h1>
          <p class="soft">The link opens this run at the current moment. It includes your code.</p>
          ${location.protocol === "file:" ? html`<p class="note">Synod is open as a file, so this link works only on this computer. To share the run, save it as a file.</p>` : nothing}
          ${drawLink(html`<button @click=${save}>Save as a file</button>`)}`,
    );
  }

  drawPictures() {
    const { director, scene, picture } = this.stage;
    if (!director) return nothing;
    return drawPictureChoice(director, picture, (chosen) => {
      scene?.state.set({ picture: chosen });
      this.workbench.draw();
    });
  }

  drawCaption() {
    const { name, run, workbench } = this;
    if (!run) return html`<p><strong>${name}</strong> ${this.errorText || "Preparing the run…"}</p>`;
    if (this.isOfThisCode(run))
      return this.isPreview ? drawPreviewCaption(name) : drawCaption(name, run, this.stage);
    const isCheck = workbench.exercise?.checks.some((check) => check.name === name);
    return drawOutdatedCaption(name, isCheck ? () => void this.watch(name) : null);
  }

  draw() {
    const { stage, run, walk } = this;
    const failure = this.workbench.grader.verdictOf(this.watched)?.failure;
    const isWaiting = this.watched && !run && !this.errorText;
    this.wasAway = stage.isAwayFromFailure;
    return html`<section
      class="exercise-stage ${run ? "" : "empty"} ${stage.picture === TIMELINE ? "shows-timeline" : ""}"
      aria-label="The run"
      aria-busy=${!run && !this.errorText}
    >
      <header>
        ${this.drawCaption()}
        ${drawRunActions({
          isWalking: walk.isOpen,
          walk: () => (walk.isOpen ? walk.close() : walk.open()),
          share: () => void this.share(),
          enlarge: async () => void (location.hash = await stage.address()),
        })}
      </header>
      <div class="exercise-frame">
        <div class="exercise-pictures">${this.drawPictures()}</div>
        <div class="exercise-scene" tabindex="-1"></div>
        ${isWaiting ? drawWaiting(failure && withPlaces(failure.text, this.workbench.code)) : nothing}
      </div>
      ${this.prints.draw()}
    </section>`;
  }

  drawWalk() {
    return this.walk.draw();
  }
}

/** Names the file of each line that the stage's words mention. @param {Failure} failure @param {string} code @returns {Failure} */
function withFiles(failure, code) {
  const { text, detail, step } = failure;
  return {
    ...failure,
    text: withPlaces(text, code),
    ...(detail && { detail: withPlaces(detail, code) }),
    ...(step && { step: { ...step, action: withPlaces(step.action, code) } }),
  };
}
