// A live figure: caption, picture, the rules beside it, and the controls that its step adds.

import { ExternalLink, StepBack, StepForward } from "lucide";
import { html, nothing, render } from "../../../lib/dom.js";
import { drawSoon } from "../../../lib/frames.js";
import { icon } from "../../../lib/icons.js";
import { noticeError } from "../../../lib/notices.js";
import { momentAddress } from "../../../run/links/address.js";
import { withFields } from "../../../run/links/route.js";
import { momentOf } from "../../../run/picture/moment.js";
import { TIMELINE } from "../../../run/picture/paint.js";
import { messageHead, nodeHead, showMenu } from "../../../run/stage/menus.js";
import { Stage } from "../../../run/stage/stage.js";
import { ClockFigure } from "./clock-figure.js";
import { inline } from "./prose.js";
import { drawLitRules } from "../../../run/panels/code.js";

/** @typedef {import("./guided-run.js").GuidedRun | import("./attack.js").Attack} Shown */

/**
 * What a step adds to its figure.
 * @typedef {object} Parts
 * @property {() => unknown} bar the controls below the picture
 * @property {(say: string) => unknown} [caption] replaces the plain caption
 * @property {(drawing: Drawing) => unknown} [overlay] lies on the picture
 * @property {(node: NodeSummary) => import("../../../lib/menu.js").MenuItem[]} [menu] the entries of a node's menu
 * @property {(message: MessageDetail) => import("../../../lib/menu.js").MenuItem[]} [messageMenu]
 * @property {(...actions: Action[]) => void} [drag] applies a gesture
 * @property {() => void} [drawn] called after each frame
 */

/** A disabled button would lose the focus. @param {unknown} content @param {boolean} isPossible @param {() => void} run @param {{ kind?: string, name?: string }} [how] `name` labels an icon */
export const control = (content, isPossible, run, { kind, name } = {}) =>
  html`<button
    class=${kind ?? nothing}
    aria-label=${name ?? nothing}
    title=${name ?? nothing}
    aria-disabled=${!isPossible}
    @click=${() => isPossible && run()}
  >
    ${content}
  </button>`;

export class Figure {
  /** @param {HTMLElement} host @param {Parts} parts */
  constructor(host, parts) {
    this.host = host;
    this.parts = parts;
    /** @type {Shown | null} */
    this.shown = null;
    /** @type {import("./types").Rule[]} */
    this.rules = [];
    /** Takes the place of the stage in a figure with clocks. @type {ClockFigure | null} */
    this.timeline = null;
    this.stage = new Stage(Object.assign(document.createElement("div"), { className: "stage" }), {
      openNode: (id) => this.openNode(id),
      focusNode: () => {},
      openMessage: (id, at) => this.openMessage(id, at),
      openClient: (id, at) =>
        showMenu({ ...at, title: `Client ${id}`, text: "A client sends requests to the nodes." }),
      act: parts.drag,
      redraw: () => this.redraw(),
    });
  }

  /** @param {Shown} shown @param {import("./types").Rule[]} rules */
  show(shown, rules) {
    this.shown?.close();
    [this.shown, this.rules] = [shown, rules];
    shown.session.listen({
      onChange: () => this.redraw(),
      onTrouble: (_, error) => noticeError(error),
      isInterrupted: this.stage.isInUse,
    });
    this.timeline = shown.figure.clocks ? new ClockFigure(shown, () => this.redraw()) : null;
    this.stage.motion.forget();
    this.drawStill();
  }

  redraw() {
    drawSoon(this.draw);
  }

  /** Draws at once, with all motion finished. */
  drawStill() {
    const { motion } = this.stage;
    const { isReduced } = motion;
    motion.isReduced = true;
    this.draw(performance.now());
    motion.isReduced = isReduced;
  }

  /** @type {import("../../../lib/frames.js").Draw} */
  draw = (realNow) => {
    const { shown, stage, timeline, host } = this;
    if (!shown?.player.sim || shown.player.dead || host.offsetParent === null) return;
    shown.tick(realNow);
    const { player, view, picture } = shown;
    const caption = shown.caption();
    player.frame();
    // The stage needs its size before it draws, and the overlay needs the drawing.
    if (!(timeline ?? stage).host.isConnected) render(this.template(shown, caption.say), host);
    if (timeline) timeline.drawFigure();
    else stage.draw(/** @type {Director} */ ({ player, view }), caption, realNow, { picture: picture ?? "" });
    render(this.template(shown, caption.say), host);
    this.parts.drawn?.();
    if (player.playing || stage.isMoving) this.redraw();
  };

  /** @param {Shown} shown @param {string} say */
  template(shown, say) {
    const { parts, stage, rules } = this;
    return html`<div class="figure-caption" aria-live="polite">
        ${parts.caption?.(say) ?? html`<p>${inline(say)}</p>`}
      </div>
      <div class="figure-picture">
        ${(this.timeline ?? stage).host} ${(stage.drawing && parts.overlay?.(stage.drawing)) ?? nothing}
      </div>
      ${rules.length > 0 ? html`<div class="figure-rules" role="group" aria-label="Pseudocode">${drawLitRules(rules, shown)}</div>` : nothing}
      <div class="figure-bar">${parts.bar()}</div>`;
  }

  /** Draws the buttons that go over single messages, and the way to the run's own page. @param {boolean} back @param {boolean} [on] */
  drawTools(back, on) {
    const step = (/** @type {1 | -1} */ way) => () => this.shown?.step(way);
    return html`<div class="figure-tools">
      <span aria-hidden="true">One message</span>
      ${control(icon(StepBack), back, step(-1), { kind: "quiet", name: "One message back" })}
      ${on === undefined ? nothing : control(icon(StepForward), on, step(1), { kind: "quiet", name: "One message on" })}
      ${control(icon(ExternalLink), true, () => void this.openRun(), { kind: "quiet", name: "Open with all tools" })}
    </div>`;
  }

  async openRun() {
    const { shown } = this;
    const view = this.timeline ? TIMELINE : (shown?.picture ?? "");
    shown?.session.pause();
    if (shown) location.hash = withFields(await momentAddress(shown.player), { view });
  }

  /** @param {number} id */
  openNode(id) {
    if (!this.shown) return;
    const { player, view } = this.shown;
    showMenu(nodeHead({ player, view, stage: this.stage }, id), this.parts.menu?.(player.frame().node(id)));
  }

  /** @param {number} id @param {Point} at */
  openMessage(id, at) {
    const { shown } = this;
    const message = shown?.player.simulation.message(id);
    if (!shown || !message) return;
    const head = messageHead(message, shown.view, momentOf(shown.player, shown.caption()));
    const items = this.parts.messageMenu?.(message) ?? [];
    // The message must still be on its way when the reader chooses.
    if (items.length > 0) shown.session.pause();
    showMenu({ ...at, ...head }, items);
  }
}
