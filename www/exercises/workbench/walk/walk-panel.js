// The panel below the editor, in which the learner walks through the lines of the step that the stage shows.

import { ChevronLeft, ChevronRight, RedoDot, SkipBack, SkipForward, X } from "lucide";
import { html, nothing, valueOf } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { icon } from "../../../lib/icons.js";
import { errorWords } from "../../../lib/notices.js";
import { withPlaces } from "../../code/bundle.js";
import { programsOf } from "../../code/options.js";
import { iconButton } from "../drawing.js";
import { fieldRows, indexOfLine, localRows, overCalls } from "./moves.js";
import { answeringStep, neighbourStep } from "./steps.js";

/** @import { Walk, WalkedLine } from "../../engine.js" */

/** A longer text may not fit its room. */
const SHORT_MAX = 40;

export class WalkPanel {
  isOpen = false;
  /** @type {Walk | null} */
  walk = null;
  index = 0;
  /** Why there is no walk, or "". */
  note = "";
  /** The node whose step it shows. @type {number | null} */
  node = null;
  /** Identifies that step. */
  key = "";
  /** Chooses the first place in the next walk. @type {((lines: WalkedLine[]) => number) | null} */
  placeIn = null;
  /** The lines of the run's code. @type {string[]} */
  source = [];

  /** @param {import("../stage-panel.js").StagePanel} panel */
  constructor(panel) {
    this.panel = panel;
  }

  /** Opens at the current step. At a client's answer, that is the step which has sent it. */
  open() {
    const { stage, workbench } = this.panel;
    const { session } = stage;
    if (!session) return;
    session.pause();
    const { wrongLine } = stage;
    this.placeIn = (lines) => indexOfLine(lines, wrongLine);
    const sent = answeringStep(session.player.simulation);
    if (sent !== null) session.seekEvent(sent);
    this.isOpen = true;
    void this.follow();
    const section = /** @type {HTMLElement | null} */ (workbench.host.querySelector(".walk"));
    section?.focus({ preventScroll: true });
    // On a narrow page, the editor and the walk are far from the stage.
    section?.parentElement?.scrollIntoView({ block: "nearest" });
  }

  close() {
    if (!this.isOpen) return;
    Object.assign(this, { isOpen: false, key: "", placeIn: null });
    this.show(null);
  }

  /** Shows the step of the stage's moment. */
  async follow() {
    const { stage } = this.panel;
    const { player } = stage;
    if (!this.isOpen || !player) return;
    const key = player.playing ? "playing" : stage.moment;
    if (key === this.key) return this.walk && this.placeIn ? this.show(this.walk) : undefined;
    this.key = key;
    const { simulation, scenario } = player;
    const node = (this.node = player.playing ? null : stage.acting);
    if (player.playing) return this.show(null, "Pause the run to walk through a step.");
    if (node === null) return this.show(null, "No node has acted just now.");
    const [{ code = "" }, ...testNodes] = programsOf(scenario);
    if (testNodes.some((part) => part.node === node))
      return this.show(null, `Node ${node} is a test node: it does not run your code.`);
    this.source = code.split("\n");
    this.show(null, "Replaying the step…");
    try {
      const walk =
        (await /** @type {import("../../engine.js").WalkedRun} */ (simulation).walk?.(node)) ?? null;
      if (key === this.key) this.show(walk, walk ? "" : `Node ${node} is down.`);
    } catch (error) {
      if (key === this.key) this.show(null, `This step cannot be replayed. ${errorWords(error)}`);
    }
  }

  /** @param {Walk | null} walk */
  show(walk, note = "") {
    const { placeIn } = this;
    Object.assign(this, { walk, note }, walk && { placeIn: null });
    const lines = walk?.lines ?? [];
    this.goTo(placeIn ? placeIn(lines) : indexOfLine(lines, this.panel.stage.wrongLine));
  }

  /** @param {number} index */
  goTo(index) {
    const { workbench } = this.panel;
    this.index = Math.max(0, Math.min(index, (this.walk?.lines.length ?? 0) - 1));
    workbench.draw();
    this.mark();
    for (const list of workbench.host.querySelectorAll(".walk ul")) {
      const row = /** @type {HTMLElement | null} */ (list.querySelector(".new"));
      list.scrollTop = row ? Math.max(0, row.offsetTop + row.offsetHeight - list.clientHeight) : 0;
    }
  }

  /** Marks the current statement in the editor, unless the code has changed. */
  mark() {
    const { workbench, run } = this.panel;
    const { line = 0, last = 0 } =
      (run && this.panel.isOfThisCode(run) && this.walk?.lines[this.index]) || {};
    workbench.editor?.markWalked(line, last);
  }

  /** Goes to the statement that has printed a text, once the stage shows its step. @param {string} text */
  goToPrint(text) {
    if (!this.isOpen) return;
    this.placeIn = (lines) =>
      lines.findIndex(({ effects }) => effects.some((effect) => effect.text === text));
    void this.follow();
  }

  /** Moves the stage to the node's next or previous step. @param {1 | -1} way */
  toStep(way) {
    const { stage } = this.panel;
    const { player } = stage;
    const event = player && this.node !== null ? neighbourStep(player.simulation, this.node, way) : null;
    if (event === null) return;
    stage.goTo(event, Number(this.node));
    void this.follow();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { index } = this;
    const lines = this.walk?.lines ?? [];
    const move = (/** @type {1 | -1} */ way) =>
      this.goTo(event.shiftKey ? overCalls(lines, index, way) : index + way);
    const act = {
      ArrowRight: () => move(1),
      ArrowLeft: () => move(-1),
      Home: () => this.goTo(0),
      End: () => this.goTo(lines.length),
      PageDown: () => this.toStep(1),
      PageUp: () => this.toStep(-1),
      Escape: () => this.leave(),
    }[event.key];
    if (!act || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    act();
  }

  /** Closes the panel, and returns the focus to the button that opens it. */
  leave() {
    this.close();
    /** @type {HTMLElement | null} */ (this.panel.workbench.host.querySelector(".walk-opener"))?.focus();
  }

  draw() {
    if (!this.isOpen) return nothing;
    const { walk, index, note } = this;
    const line = walk?.lines[index];
    return html`<section
      class="walk"
      aria-label="Walk through the lines"
      tabindex="-1"
      @keydown=${(/** @type {KeyboardEvent} */ event) => this.onKey(event)}
    >
      ${this.drawInput()} ${this.drawControls()}
      ${walk && line ? this.drawLine(walk, line) : html`<p class="soft" role="status">${note || "No line of yours runs in this step."}</p>`}
    </section>`;
  }

  drawInput() {
    const { walk, node } = this;
    const isPossible = node !== null;
    return html`<header>
      ${iconButton("This node’s previous step", SkipBack, () => this.toStep(-1), { key: "Page Up", isPossible })}
      ${iconButton("This node’s next step", SkipForward, () => this.toStep(1), { key: "Page Down", isPossible })}
      <strong>${isPossible ? `At node ${node}:` : ""}</strong>
      ${drawValue(walk?.input ?? "")}
      ${iconButton("Close the walk", X, () => this.leave(), { key: "Escape" })}
    </header>`;
  }

  drawControls() {
    const { index } = this;
    const lines = this.walk?.lines ?? [];
    const button = (/** @type {unknown} */ label, /** @type {string} */ key, /** @type {number} */ to) =>
      html`<button title=${key} aria-disabled=${!lines[to] || to === index} @click=${() => this.goTo(to)}>
        ${label}
      </button>`;
    return html`<div class="walk-controls">
      ${button(html`${icon(ChevronLeft)} Previous line`, "Left arrow", index - 1)}
      ${button(html`Next line ${icon(ChevronRight)}`, "Right arrow", index + 1)}
      ${button(html`${icon(RedoDot)} <span>Step over</span>`, "Shift + right arrow", overCalls(lines, index, 1))}
      <input
        type="range"
        aria-label="Place in the step"
        min="1"
        max=${Math.max(1, lines.length)}
        .value=${String(index + 1)}
        @input=${(/** @type {Event} */ event) => this.goTo(Number(valueOf(event)) - 1)}
      />
      <span class="soft">${lines.length > 0 ? `${index + 1} of ${lines.length}` : ""}</span>
    </div>`;
  }

  /** @param {Walk} walk @param {WalkedLine} line */
  drawLine(walk, line) {
    const { workbench, run } = this.panel;
    const source = this.source.slice(line.line - 1, line.last).join("\n");
    const isInEditor =
      run && this.panel.isOfThisCode(run) && line.line <= workbench.work.code.split("\n").length;
    const calls = [...(line.depth > line.calls.length ? ["…"] : []), ...line.calls].join(" › ");
    const code = this.source.join("\n");
    const notes = [
      line.skipped > 0 && `This step is long, so the walk leaves out ${counted(line.skipped, "line")} here.`,
      walk.isCut && line === walk.lines.at(-1) && "The step goes on, but it is too long to walk further.",
      walk.differs && "This replay sent or printed something else than the run did.",
    ];
    return html`<div class="walk-line" role="status">
        <p><strong>After ${withPlaces(`line ${line.line}`, code)}</strong> in <code>${calls}</code></p>
        ${isInEditor ? nothing : html`<p>${drawValue(source.trim())}</p>`}
        ${line.effects.map(
          ({ verb, text, isError }) =>
            html`<p class=${isError ? "bad" : ""}>
              ${verb} ${drawValue(isError ? withPlaces(text, code) : text)}
            </p>`,
        )}
        ${notes.map((text) => (text ? html`<p class="soft">${text}</p>` : nothing))}
      </div>
      <div class="walk-variables">
        ${drawRows("Local variables", localRows(line))} ${drawRows("Fields", fieldRows(line, source))}
      </div>`;
  }
}

/** Beyond its room, a long text shows only while it has the focus. @param {string} text */
const drawValue = (text) =>
  text.length > SHORT_MAX ? html`<code class="long" tabindex="0">${text}</code>` : html`<code>${text}</code>`;

/** @param {string} title @param {import("./moves.js").Row[]} rows */
const drawRows = (title, rows) =>
  html`<section aria-label=${title}>
    <h3>${title}</h3>
    <ul tabindex="0">
      ${rows.map(drawRow)}
    </ul>
  </section>`;

/** @param {import("./moves.js").Row} row */
function drawRow({ name, before, after, isChange, isNew }) {
  const isLong = !isChange && name.length + (after ?? "").length > SHORT_MAX;
  return html`<li class=${isNew ? "new" : isChange ? "changed" : ""} tabindex=${isLong ? 0 : nothing}>
    <b>${name}</b>${before === undefined ? " =" : html`: <span>${before}</span> →`}
    ${after ?? html`<i>removed</i>`}
  </li>`;
}
