// The start page: a running cluster, a short task for the visitor, and the ways on from there.

import { html, render } from "../../lib/dom.js";
import { listenForKeys } from "../../lib/keys.js";
import { errorWords, notice } from "../../lib/notices.js";
import { ownHash, routeHash } from "../../run/links/route.js";
import { leaveStart } from "../../run/play/start.js";
import { drawStep, moveFocus } from "./guide-step.js";
import { Guide, PROTOCOL } from "./guide.js";
import { drawSystems } from "./systems.js";
import { STEPS } from "./tasks.js";
import { PROTOCOLS } from "../../run/catalog/titles.js";
import { timeKeys } from "../../run/scene.js";

export class HomePage {
  /** @param {HTMLElement} host */
  constructor(host) {
    const stage = document.createElement("div");
    render(
      html`<main class="door">
        <div class="door-words">
          <h1>See how machines agree</h1>
          <p class="door-about">
            With <b>consensus</b>, machines agree on the order of writes, and act as one. Run and break real
            protocols: Rust, compiled to WebAssembly.
          </p>
          <div class="door-step"></div>
          <nav class="door-ways" aria-label="Ways into Synod">
            <header>
              <h2>Six systems</h2>
              <a href=${routeHash("six-ways")}>How do they differ?</a>
            </header>
            <ul>
              ${drawSystems()}
            </ul>
            <p>
              <a class="button secondary" href=${routeHash("learn")}>Take the course</a>
              <a class="button secondary" href=${routeHash("learn", { puzzle: "" })}>Solve puzzles</a>
              <a class="button secondary" href=${routeHash("exercise-list")}>Write a protocol</a>
            </p>
          </nav>
        </div>
        <section class="door-scene" aria-label="A running cluster">${stage}</section>
      </main>`,
      host,
    );
    this.panel = /** @type {HTMLElement} */ (host.querySelector(".door-step"));
    this.guide = new Guide(stage, (lesson) => this.draw(lesson));
    listenForKeys(() => (host.hidden ? [] : timeKeys(this.guide.scene)));
  }

  /** A returning reader finds the cluster unchanged. If all steps are done, the page starts a new cluster. */
  async go() {
    const { lesson, scene } = this.guide;
    if (lesson && lesson.step !== STEPS.at(-1)) return scene.redraw();
    await this.begin();
  }

  async begin() {
    try {
      const problem = await this.guide.open();
      if (problem) notice(problem, { bad: true });
    } catch (error) {
      notice(`The cluster cannot be started. ${errorWords(error)}`, { bad: true, stays: true });
    }
  }

  /** @param {import("./lesson.js").StartLesson} lesson */
  draw(lesson) {
    const takeAlong = () => {
      const { player } = this.guide;
      leaveStart({ cluster: player.scenario, snapshot: player.snapshot() });
    };
    const chapter = routeHash("learn", { chapter: PROTOCOLS[PROTOCOL].home?.firstChapter ?? "" });
    const ways = html`<a class="button" href=${chapter}>Start chapter 1</a>
      <a class="button secondary" href=${routeHash("six-ways")}>Compare six ways to agree</a>`;
    const more = html`<button class="link" @click=${() => void this.begin()}>Start again</button>
      <a href=${ownHash(PROTOCOL)} @click=${takeAlong}>Go on in the playground</a>`;
    render(drawStep(this.guide, lesson, { ways, more }), this.panel);
    moveFocus(this.panel, lesson);
  }
}
