// The logical time of a diagram: its switch, the stamps in sight, and the two events that the user compares.
// While the switch is off, nothing asks for a clock.

import { html, nothing } from "../../lib/dom.js";
import { choice } from "../../lib/fields.js";
import { NEITHER } from "./cones.js";
import { marksOf } from "./draw.js";
import { weightOf } from "./marks.js";
import { orderOf, stampsOf, vectorWords } from "./order.js";

/** @typedef {"" | "lamport" | "vector"} ClockKind */

/** @type {[ClockKind, string][]} */
const KINDS = [
  ["", "No clocks"],
  ["lamport", "Lamport clocks"],
  ["vector", "Vector clocks"],
];
/** Among more marks than this, only the chosen events show their stamps. */
const MARKS_MAX = 800;
/** The same while a chain is drawn, which the stamps would cover. */
const MARKS_BESIDE_CHAIN_MAX = 30;
/** A vector in the picture has at most so many counters. The tooltip has the others. */
const COUNTERS_MAX = 10;

export class LogicalTime {
  /** @type {ClockKind} */
  kind = "";
  /** The first events of the steps A and B, as far as they are chosen. @type {number[]} */
  chosen = [];
  /** @type {import("./order.js").Order | null} */
  order = null;
  /** Why the last choice was refused. */
  refusal = "";
  /** Whether the user may compare events. A question in the course must not give its answer away. */
  compares = true;

  /** @param {import("./spacetime.js").Spacetime} diagram */
  constructor(diagram) {
    this.diagram = diagram;
  }

  /** Null while the switch is off, or the clocks are loading. */
  get source() {
    return this.kind ? this.diagram.clockSource() : null;
  }

  /** @param {ClockKind} kind */
  switchTo(kind) {
    if (!kind) {
      // A question without events frees the clocks' memory.
      if (this.source) stampsOf(this.source, []);
      this.compare([]);
    }
    this.kind = kind;
    this.diagram.redraw();
  }

  /** @param {number[]} steps none, one or two */
  compare(steps) {
    const source = steps.length === 2 && this.source;
    [this.chosen, this.refusal] = [steps, ""];
    this.order = source ? orderOf(source, steps) : null;
  }

  /** The stamp of an event. A violation is drawn over the step in which it was found. @param {number} id */
  stampOf(id) {
    const { source } = this;
    if (!source) return null;
    const [event] = this.diagram.sim.trace(id, id + 1);
    if (!event) return null;
    return stampsOf(source, [source.idOf(event.kind === "violation" ? (event.cause ?? id) : id)])[0];
  }

  /** Chooses an event, or takes that choice back. A third event begins a new pair. @param {number} id */
  choose(id) {
    const { chosen, diagram } = this;
    const step = this.stampOf(id)?.step;
    if (step === undefined) this.refusal = "The clocks count only what a node or a client does.";
    else if (chosen.includes(step)) this.compare(chosen.filter((each) => each !== step));
    else if (this.compares) this.compare(chosen.length === 1 ? [...chosen, step] : [step]);
    diagram.store.set({ follows: false });
    diagram.hideTip();
    diagram.walk.speak(this.words.join(" "));
    diagram.redraw();
  }

  /** What a tooltip adds to an event's sentence. @param {number} id */
  tipOf(id) {
    const stamp = this.stampOf(id);
    if (!stamp) return "";
    return this.kind === "vector" ? `. Vector ${vectorWords(stamp)}` : `. Lamport number ${stamp.lamport}`;
  }

  /** What the clocks add to a scene. @param {import("./draw.js").Scene} scene @returns {Partial<import("./draw.js").Scene>} */
  layerOf(scene) {
    const { source, chosen, order } = this;
    if (!source) return {};
    const path = order?.path ?? [];
    const inSight = marksOf(scene).filter(({ y }) => y >= scene.top && y <= scene.height);
    const marks = path.length > 0 && inSight.length > MARKS_BESIDE_CHAIN_MAX ? [] : inSight;
    const isWhole = marks.length <= MARKS_MAX;
    const shown = new Map(isWhole ? marks.map(({ id }) => [source.idOf(id), scene.stretch.event(id)]) : []);
    const ids = [...new Set([...shown.keys(), ...chosen])].sort((a, b) => a - b);
    const steps = new Map();
    for (const [k, stamp] of (ids.length > 0 ? stampsOf(source, ids) : []).entries()) {
      if (!stamp) continue;
      const event = shown.get(ids[k]);
      const weight = event ? weightOf(event.code) : 0;
      if (steps.get(stamp.step)?.weight >= weight) continue;
      const { at, place } = event ?? source.spotOf(ids[k]);
      const text = this.kind === "vector" ? vectorWords(stamp, COUNTERS_MAX) : String(stamp.lamport);
      steps.set(stamp.step, { at, place, text, weight, letter: "AB"[chosen.indexOf(stamp.step)] ?? "" });
    }
    const clocks = { stamps: [...steps.values()], path: path.map(source.spotOf), isWhole };
    // A chain stands out, because all else is faint.
    return { clocks, cones: path.length > 0 ? () => NEITHER : null };
  }

  /** The verdict and its proof, or what to do next. */
  get words() {
    const { order, refusal, chosen, kind, compares } = this;
    if (refusal) return ["", refusal];
    if (order) return [order.verdict, order.proof];
    const columns =
      kind === "vector" ? "A vector has a counter for each node and client, from top to bottom." : "";
    if (!compares) return ["", columns];
    if (chosen.length === 1) return ["", "A is chosen. Choose a second event."];
    return ["", `Choose two events to see whether one happened before the other. ${columns}`];
  }

  drawWords() {
    const [verdict, proof] = this.words;
    return this.kind ? html`<p><b>${verdict}</b> ${proof}</p>` : nothing;
  }

  drawSwitch() {
    return choice("Logical time", this.kind, KINDS, (kind) => this.switchTo(/** @type {ClockKind} */ (kind)));
  }
}
