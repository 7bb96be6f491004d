// One of the lecturer's runs on a student's screen. The student can take it over.

import { html, nothing } from "../../../lib/dom.js";
import { clientVerbs } from "../../../run/controls/verbs.js";
import { mirrorRun } from "../../../common/lecture/mirror.js";
import { lessonFields } from "../../../run/links/place.js";
import { routeHash, withFields } from "../../../run/links/route.js";
import { packRun } from "../../../run/links/share.js";
import { TIMELINE } from "../../../run/picture/paint.js";
import { stepCount } from "../../../run/panels/transport.js";
import { OWN_TITLE } from "../../../run/play/scenario.js";
import { playOf } from "../../../run/player/shared.js";
import { SceneTimeline } from "../../../run/scene/scene-timeline.js";
import { Scene } from "../../../run/scene.js";
import { StageInput } from "../../../run/stage/input.js";
import { leftOut } from "../../../run/catalog/views.js";

export class FollowedRun {
  /** Null while the run loads, and after the student has branched off. @type {ReturnType<typeof mirrorRun> | null} */
  mirror = null;
  /** @type {import("../../../common/lecture/slide.js").Position | null} */
  target = null;
  isOwn = false;
  /** Two runs side by side have no room for the controls of requests. */
  isAlone = true;
  /** @type {import("../../../common/lecture/slide.js").RunSource | null} */
  source = null;

  /** @param {() => void} onAct called when the student has changed the run */
  constructor(onAct) {
    const host = document.createElement("div");
    /** @type {StageInput} */
    const input = new StageInput(() => this.session, host);
    /** @type {Scene} */
    const scene = new Scene(host, {
      input,
      clientActions: (client) => input.menuOf(clientVerbs, client),
      actions: (node) => scene.faultItems(node),
      cuts: true,
      moves: true,
      quiet: true,
      acted: onAct,
      goToStop: (stop) => {
        onAct();
        this.session.goToFoundStep(stop);
      },
      tick: (realNow) => {
        this.session.setTrying(this.isOwn && this.isAlone);
        if (this.isOwn) this.session.playOn(realNow);
        else if (this.target) this.mirror?.tick(this.target, realNow);
      },
      drawn: () => void (scene.state.now.picture === TIMELINE && this.timeline.draw()),
      bar: () => (this.isOwn ? undefined : this.drawTitle()),
    });
    scene.headline.setAttribute("role", "heading");
    scene.headline.setAttribute("aria-level", "1");
    this.scene = scene;
    this.timeline = new SceneTimeline(scene);
  }

  get session() {
    return /** @type {import("../../../run/session/session.js").Session} */ (this.scene.session);
  }

  get director() {
    return this.session.director;
  }

  get player() {
    return this.session.player;
  }

  /** Throws if the run is invalid. @param {import("../../../common/lecture/slide.js").RunSource} source */
  async open(source) {
    const { scene } = this;
    [this.mirror, this.target, this.isOwn, this.source] = [null, null, false, source];
    scene.session?.pause();
    const wrong = await scene.open(source.scenario);
    if (wrong || !scene.session) throw new Error(wrong);
    this.mirror = mirrorRun(scene.session, source);
    this.timeline.diagram.reset();
    // "Start again" returns to where the student has branched off.
    scene.restart = async () => {
      const { target } = this;
      await this.open(source);
      if (target) this.show(target);
      this.release();
    };
  }

  /** @param {import("../../../common/lecture/slide.js").Position} target */
  show(target) {
    this.target = target;
    this.mirror?.tick(target, performance.now());
    this.showPicture(target.picture);
  }

  /** @param {string} picture */
  showPicture(picture) {
    this.scene.state.set({ picture });
    this.scene.host.classList.toggle("shows-timeline", picture === TIMELINE);
    this.scene.redraw();
  }

  /** Gives the run to the student. */
  release() {
    const { session, state } = this.scene;
    [this.mirror, this.isOwn] = [null, true];
    if (!session) return;
    session.endAt(Infinity);
    session.pause();
    // The space-time diagram has no nodes to act on.
    if (state.now.picture === TIMELINE) this.showPicture("");
  }

  /** Returns the route of this run in the playground: with all its steps, unless somebody has changed it. */
  async hash() {
    const { info, touched, moment, branch } = this.player;
    const link = !touched && this.source?.link;
    const { step } = lessonFields(this.director);
    /** @type {Record<string, string>} */
    const fields = link
      ? { ...link, step, at: step ? "" : String(moment.now_ms) }
      : { run: await packRun({ ...moment, play: playOf(branch) }) };
    return withFields(routeHash(info.name), fields);
  }

  drawTitle() {
    const { view, player, guide } = this.director;
    const { mutant } = /** @type {ProtocolOptions} */ (player.scenario.options ?? {});
    const isBug = this.source?.leftOut === leftOut(view, mutant);
    return html`<span
        ><b>${view.title}</b>
        ${player.scenario.title === OWN_TITLE ? "The lecturer’s cluster" : player.scenario.title}</span
      >
      <span class="scene-more"
        >${guide.steps.length > 0 ? stepCount(guide) : `${player.now.toFixed(0)} ms`}</span
      >
      ${this.source?.leftOut ? html`<span class="class-trouble"><b>${isBug ? "Deliberate bug" : "Rule left out"}:</b> ${this.source?.leftOut}</span>` : nothing}`;
  }
}
