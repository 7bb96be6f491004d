// The start page: a running cluster, and a short task for the visitor.

import { html, render } from "../../../lib/dom.js";
import { listenForKeys } from "../../../lib/keys.js";
import { menuButton } from "../../../lib/menu.js";
import { readDoor } from "./tasks.js";
import { errorWords, notice } from "../../../lib/notices.js";
import { ownHash, routeHash } from "../../../run/links/route.js";
import { leaveStart } from "../../../run/play/start.js";
import { drawStep, moveFocus } from "./guide-step.js";
import { Guide, PROTOCOL } from "./guide.js";
import { timeKeys } from "../../../run/scene.js";

/** The six systems, each in a few words. */
const SYSTEMS = [
  ["raft", "Raft", "one leader, one log"],
  ["paxos", "Paxos", "no leader needed"],
  ["pbft", "PBFT", "agreement despite liars"],
  ["kv", "Key-value store", "always writable"],
  ["locks", "Lock manager", "one holder at a time"],
  ["sequence", "Replicated text", "everybody types at once"],
];

/** The exercises whose ids differ from those of their systems. @type {Record<string, string>} */
const EXERCISES = { kv: "clocks", sequence: "text" };

/** Each system's exercise, as a Python class. */
const exerciseItems = () =>
  SYSTEMS.map(([page, label]) => ({
    label,
    run: () =>
      void (location.hash = routeHash("exercises", { lesson: EXERCISES[page] ?? page, style: "class" })),
  }));

export class HomePage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    const stage = document.createElement("div");
    render(
      html`<main class="door">
        <div class="door-words">
          <h1>See how machines agree</h1>
          <p class="door-about">
            Synod runs the real protocols that keep databases and clusters consistent, here in your browser.
            Crash nodes, cut the network, go back in time, and see what still works.
          </p>
          <div class="door-step"></div>
          <nav class="door-ways" aria-label="Ways into Synod">
            <p>
              <a href=${routeHash("learn")}>Take the course</a>,
              ${menuButton("write a protocol", exerciseItems, { kind: "link", title: "Exercises" })},
              <a href=${routeHash("position")}>set up a position</a>, or play with a cluster of your own:
            </p>
            <ul>
              ${SYSTEMS.map(
                ([page, title, words]) =>
                  html`<li>
                    <a href=${ownHash(page)}><b>${title}</b> <span>${words}</span></a>
                  </li>`,
              )}
            </ul>
          </nav>
        </div>
        <section class="door-scene" aria-label="A running cluster">${stage}</section>
      </main>`,
      host,
    );
    this.panel = /** @type {HTMLElement} */ (host.querySelector(".door-step"));
    this.guide = new Guide(stage, () => this.draw());
    listenForKeys(() => (host.hidden ? [] : timeKeys(this.guide.scene)));
  }

  /** A returning reader finds the cluster unchanged. If all steps are done, the page starts a new cluster. */
  async go() {
    const { door, done, scene } = this.guide;
    if (door && !done) return scene.redraw();
    await this.begin();
  }

  async begin() {
    try {
      const problem = await this.guide.open(await readDoor());
      if (problem) notice(problem, { bad: true });
    } catch (error) {
      notice(`The cluster cannot be started. ${errorWords(error)}`, { bad: true, stays: true });
    }
  }

  draw() {
    const takeAlong = () => {
      const { player } = this.guide;
      leaveStart({ cluster: player.scenario, snapshot: player.snapshot() });
    };
    const end = html`<div class="step-buttons">
      <a class="button primary follows" href=${ownHash(PROTOCOL)} @click=${takeAlong}
        >Go on in the playground</a
      >
      <button @click=${() => void this.begin()}>Start again</button>
    </div>`;
    render(drawStep(this.guide, end), this.panel);
    moveFocus(this.panel, this.guide);
  }
}
