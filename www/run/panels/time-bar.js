// The bar of a run that plays freely: a slider over what was played, the clock, and the speed.

import { html, render } from "../../lib/dom.js";
import { menuButton } from "../../lib/menu.js";
import { STEADY, clockWords, factorWords, setStopsAtSteps, stopsAtSteps } from "../player/pace.js";
import { Timeline } from "../stage/timeline.js";

/** @import { Session } from "../session/session.js" */

/** The factors on the steady speed that the menu offers. */
const FACTORS = [0.25, 0.5, 1, 2, 4, 16, 1 / STEADY];
/** While a run plays, the bar is drawn this often, in real milliseconds. */
const DRAW_MS = 100;

/**
 * @param {Pick<Session, "player" | "setSpeed">} session
 * @param {boolean} [isGliding]
 */
export function speedButton(session, isGliding) {
  const { player } = session;
  const items = () => [
    ...FACTORS.map((factor) => ({
      label: factor === 1 / STEADY ? "Real time" : `×${factor}`,
      checked: player.speed === factor * STEADY,
      run: () => session.setSpeed(factor * STEADY, true),
    })),
    { label: "Stop at each step", checked: stopsAtSteps(), run: () => setStopsAtSteps(!stopsAtSteps()) },
  ];
  const label = html`<span class="hidden">Speed</span> ${factorWords(player, isGliding)}`;
  return menuButton(label, items, { kind: "speed", title: "Speed" });
}

export class TimeBar {
  drawnAt = 0;

  /**
   * @param {HTMLElement} host
   * @param {Timeline["callbacks"]} callbacks
   */
  constructor(host, callbacks) {
    this.host = host;
    host.classList.add("time-bar");
    this.timeline = new Timeline(document.createElement("div"), callbacks);
  }

  /**
   * @param {Pick<Session, "player" | "director" | "setSpeed" | "goToFoundStep">} session
   * @param {number} realNow
   * @param {import("../player/fates.js").NoReturn | null} [noReturn]
   */
  draw(session, realNow, noReturn = null) {
    const { player, director } = session;
    if (player.playing && realNow - this.drawnAt < DRAW_MS) return;
    this.drawnAt = realNow;
    const clock = html`<span class="clock" aria-hidden="true">${clockWords(player.now)}</span>`;
    render([this.timeline.host, clock, speedButton(session, director.guide.isGliding)], this.host);
    const steps = director.playedStops;
    this.timeline.draw(player, noReturn, steps && { steps, goTo: (k) => session.goToFoundStep(steps[k]) });
  }
}
