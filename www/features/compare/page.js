// The comparison page: two runs side by side on one clock, with their current differences.

import { html, nothing, render, valueOf } from "../../lib/dom.js";
import { inMs } from "../../lib/format.js";
import { listenForKeys } from "../../lib/keys.js";
import { firstDifference } from "../../lib/search.js";
import { table } from "../../lib/table.js";
import { readStored } from "../../run/counterexamples.js";
import { outcomeOf, outcomeRows } from "../../run/panels/branches.js";
import { momentAddress, withAndWithout } from "../../run/links/address.js";
import { offerOtherDefault } from "../../run/panels/earlier-default.js";
import { unpackRun } from "../../run/links/share.js";
import { leftOut } from "../../run/views.js";
import { Scene, timeKeys } from "../../run/scene.js";

/** How long before the runs diverge playback starts, in virtual milliseconds. */
const BEFORE_MS = 15;
/**
 * How long the runs continue after their scenarios end, to show the effects of the last events. In virtual
 * milliseconds.
 */
const AFTER_MS = 300;
/** The maximum length of a comparison, in virtual milliseconds. */
const LENGTH_MS_MAX = 60_000;
/** How many differing nodes the table lists. */
const LISTED_MAX = 12;

/** The default titles of the runs. */
const NAMES = ["First run", "Second run"];

/**
 * @typedef {object} Side
 * @property {Scene} scene
 * @property {string} title
 * @property {[name: string, words: string][]} outcome the run's results, as table rows
 */

export class ComparePage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    /** The time at which both runs end, in virtual milliseconds. */
    this.end = 1;
    /**
     * The first difference between the runs; null if they are the same.
     * @type {{ at_ms: number, texts: string[] } | null}
     */
    this.parting = null;
    /** The query of the current address. @type {string | null} */
    this.key = null;
    /** @type {Side[]} */
    this.sides = NAMES.map((title) => {
      const callbacks = { followed: () => this.follow(), more: () => this.drawTime() };
      return { scene: new Scene(document.createElement("div"), callbacks), title, outcome: [] };
    });
    this.draw(nothing, nothing);
    listenForKeys(() => (host.hidden || !this.clock?.sim ? [] : this.keys));
  }

  /** The left run's player, which sets the time for both runs. */
  get clock() {
    return /** @type {Player} */ (this.sides[0].scene.player);
  }

  /** @returns {import("../../lib/keys.js").Command[]} */
  get keys() {
    const step = (/** @type {number} */ ms) => () => this.goTo(this.clock.now + ms);
    return [
      ...timeKeys(this.sides[0].scene),
      { id: "on", label: "1 ms forward", group: "Time", keys: ["ArrowRight"], run: step(1) },
      { id: "back", label: "1 ms back", group: "Time", keys: ["ArrowLeft"], run: step(-1) },
      { id: "start", label: "To the start", group: "Time", keys: ["Home"], run: () => this.goTo(0) },
    ];
  }

  /** @param {Route} route */
  async go(route) {
    if (route.query === this.key) return this.clock.changed();
    this.key = null; // If this link fails halfway, it may already have replaced one of the runs.
    const fields = new URLSearchParams(route.query);
    const [left, right] = [fields.get("left"), fields.get("right")];
    if (left !== null && right !== null) {
      const runs = await Promise.all([unpackRun(left), unpackRun(right)]);
      await this.open(
        runs.map(({ scenario }) => scenario),
        runs[0].now_ms,
      );
    } else await this.openRule(route);
    this.key = route.query;
  }

  /** Opens a mutant's stored counterexample, with and without the rule. @param {Route} route */
  async openRule({ protocol, mutant }) {
    if (!protocol || !mutant) throw new Error("The link is damaged: it does not name two runs to compare.");
    const isName = (/** @type {string} */ name) => /^[a-z_]+$/.test(name);
    const stored = isName(protocol) && isName(mutant) ? await readStored(protocol, mutant) : null;
    if (!stored) throw new Error(`There is no rule “${mutant}” of “${protocol}” that can be left out here.`);
    const wrong = await this.sides[0].scene.open(stored);
    const { view } = this.sides[0].scene;
    if (wrong || !view) throw new Error(wrong);
    await this.open(withAndWithout(stored, leftOut(view, mutant) ?? ""), 0);
  }

  /** @param {Scenario[]} scenarios @param {number} now_ms */
  async open(scenarios, now_ms) {
    if (scenarios[0].protocol !== scenarios[1].protocol)
      throw new Error("The link is damaged: its two runs are of different protocols.");
    this.sides[0].scene.player?.pause();
    const ends = scenarios.map(({ until_ms }) => Number(until_ms ?? 0) + AFTER_MS);
    this.end = Math.min(LENGTH_MS_MAX, Math.max(now_ms, ...ends));
    for (const [k, side] of this.sides.entries()) {
      const wrong = await side.scene.open(scenarios[k], { ahead_ms: this.end });
      if (wrong) throw new Error(wrong);
      const player = /** @type {Player} */ (side.scene.player);
      player.until = this.end;
      player.seek(this.end);
      const report = player.simulation.report();
      side.outcome = [...outcomeOf(report), ...orderOf(report)];
      side.title = scenarios[k].title || NAMES[k];
    }
    offerOtherDefault(scenarios, this.end, (others) => void this.open(others, now_ms));
    this.parting = this.findParting();
    const from = this.parting ? this.parting.at_ms - BEFORE_MS : now_ms;
    this.goTo(from);
    this.clock.play();
  }

  /** Returns the time at which the runs diverge and the next event of each, or null if they are the same. */
  findParting() {
    const [a, b] = this.sides.map(({ scene }) => /** @type {Player} */ (scene.player).simulation);
    const first = firstDifference(a, b);
    const events = [a, b].map((sim) => sim.trace(first, first + 1)[0]);
    if (!events[0] && !events[1]) return null;
    const at_ms = Math.min(...events.map((event) => event?.at_ms ?? Infinity));
    return { at_ms, texts: events.map((event) => event?.text ?? "nothing more") };
  }

  /** Seeks both runs to the same time. @param {number} ms */
  goTo(ms) {
    const now = Math.max(0, Math.min(this.end, ms));
    for (const { scene } of this.sides) scene.player?.seek(now);
  }

  /** Runs after each frame: seeks the right run to the left run's time, and draws the differences. */
  follow() {
    const [left, right] = this.sides.map(({ scene }) => scene.player);
    if (!left?.sim || !right?.sim) return;
    if (right.now !== left.now) right.seek(left.now);
    this.draw(this.sides[0].scene.drawBar(/** @type {Director} */ (this.sides[0].scene.director)), this.drawWords(this.markDiffering()));
  }

  /** @param {unknown} bar the playback controls @param {unknown} words */
  draw(bar, words) {
    render(
      html`<main class="compare">
        <h1 class="hidden">Two runs side by side</h1>
        <div class="compare-pair">
          ${this.sides.map(
            ({ title, scene }) =>
              html`<section>
                <h2>${title}</h2>
                ${scene.host}
              </section>`,
          )}
        </div>
        <div class="compare-bar">${bar}</div>
        <section class="compare-words">${words}</section>
      </main>`,
      this.host,
    );
  }

  /** Marks the nodes that differ between the runs. Returns a table row for each, with both states. */
  markDiffering() {
    const looks = this.sides.map(({ scene }) => {
      const player = /** @type {Player} */ (scene.player);
      const view = /** @type {View} */ (scene.view);
      const detail = (/** @type {NodeSummary} */ node) =>
        view.wantsDetail(node) ? player.simulation.node(node.id) : null;
      const nodes = player.frame().everyNode();
      return nodes.map((node) => view.node(node, detail(node)).state);
    });
    const ids = Array.from({ length: Math.max(...looks.map((all) => all.length)) }, (_, id) => id);
    const differing = ids.filter((id) => looks[0][id] !== looks[1][id]);
    for (const { scene } of this.sides)
      scene.stage.svg
        .querySelectorAll(".node")
        .forEach((node, id) => node.classList.toggle("differs", differing.includes(id)));
    return differing.map((id) => [`Node ${id}`, ...looks.map((all) => all[id] ?? "not there")]);
  }

  /** The time slider and the button that goes to the first difference. */
  drawTime() {
    const { end, parting, clock } = this;
    return html`<input
        class="compare-time"
        type="range"
        aria-label="Time of both runs"
        aria-valuetext=${inMs(clock.now, 0)}
        min="0"
        max=${end}
        step="0.1"
        .value=${String(clock.now)}
        @input=${(/** @type {Event} */ event) => {
          clock.pause();
          this.goTo(Number(valueOf(event)));
        }}
      />
      ${parting ? html`<button @click=${() => this.goTo(parting.at_ms)}>Go to the first difference</button>` : nothing}`;
  }

  /** @param {string[][]} differing the nodes that differ now */
  drawWords(differing) {
    const { parting, sides, clock } = this;
    const outcomes = outcomeRows(sides.map(({ outcome }) => outcome));
    const heads = (/** @type {string} */ first) => [
      html`<span class="hidden">${first}</span>`,
      ...sides.map(({ title }) => title),
    ];
    const nodes = differing.slice(0, LISTED_MAX);
    return html`<div>
        <h2>Different now</h2>
        <p>
          ${partingWords(parting, clock.now, this.end)}
          ${nodes.length > 0 ? "Corners mark the nodes that differ." : ""}
        </p>
        ${nodes.length > 0 ? table(nodes, { kind: "compare-nodes", head: heads("Node") }) : nothing}
      </div>
      <div>
        <h2>In the end</h2>
        ${table(outcomes, { kind: "compare-nodes", head: heads("What") })}
        <p class="note">
          ${sides.map(
            ({ title, scene }) =>
              html`<button class="link" @click=${() => void this.openRun(scene)}>Open “${title}”</button> `,
          )}
        </p>
      </div>`;
  }

  /** Opens one of the runs on its own page, at the current time. @param {Scene} scene */
  async openRun({ player }) {
    if (!player) return;
    this.clock.pause();
    location.hash = await momentAddress(player);
  }
}

/** @param {ComparePage["parting"]} parting @param {number} now @param {number} end */
function partingWords(parting, now, end) {
  if (!parting) return `The two runs are the same up to ${inMs(end, 0)}, where this comparison ends.`;
  const { at_ms, texts } = parting;
  return now < at_ms
    ? `Both runs are the same so far. They diverge at ${inMs(at_ms)}.`
    : `They diverged at ${inMs(at_ms)}. In the first run: ${texts[0]}. In the second run: ${texts[1]}.`;
}

/**
 * The table row on linearizability, if the protocol guarantees it.
 * @param {RunReport} report
 * @returns {[string, string][]}
 */
const orderOf = ({ linearizable }) =>
  linearizable === null ? [] : [["Linearizable", linearizable ? "yes" : "no"]];
