// Shows a recording: in the page, and at the top of a test's HTML report.

import { html, nothing, render } from "../../lib/dom.js";
import { drawNow, drawSoon } from "../../lib/frames.js";
import { COMMON, listenForKeys } from "../../lib/keys.js";
import { memoizeLast } from "../../lib/memo.js";
import { Store } from "../../lib/store.js";
import { Stage } from "../../run/stage/stage.js";
import { Timeline } from "../../run/stage/timeline.js";
import { drawHead, drawMoves, drawZoom } from "./bars.js";
import { oneLine } from "./bodies.js";
import { RecordingDiagram } from "./diagram.js";
import { NEVER } from "./excerpt.js";
import { Playback } from "./playback.js";
import { Lanes } from "./raft/lanes.js";
import { drawLogs, pinHeads } from "./raft/logs.js";
import { matchingEvents, placesInCode } from "./raft/search.js";
import { drawSide } from "./side.js";
import { whenWords, withCode } from "./words.js";

/** @import { RaftLog, Recording, Run, Subject } from "./types" */

/** The interval between updates of the words during playback, in real milliseconds. */
const WORDS_MS = 200;
/** A headline with more characters gets a smaller font. */
const HEADLINE_MAX = 64;
/** `only`, `kind`, `query` and `at` choose the events that the list shows. The diagram reads the other fields. */
const NO_SELECTION = {
  only: /** @type {number | null} */ (null),
  kind: "",
  query: "",
  at: "",
  marked: -1,
  message: -1,
  cursor: -1,
};

const LAYOUT = html`<main class="recording-viewer">
  <div class="recording-head"></div>
  <div class="story" aria-live="polite" aria-atomic="true"></div>
  <div class="recording-picture">
    <div class="raft-lanes"></div>
    <div class="raft-logs"></div>
    <div class="stage"></div>
    <div class="recording-diagram">
      <div class="actions" role="group" aria-label="Space-time diagram"></div>
      <div class="spacetime-diagram"></div>
    </div>
  </div>
  <section class="recording-side" aria-label="Events and details"></section>
  <div class="recording-foot">
    <div class="recording-moves"></div>
    <div class="timeline"></div>
  </div>
</main>`;

export class Viewer {
  /** `show` sets these two. @type {Recording} */
  recording = /** @type {never} */ (null);
  /** @type {Playback} */
  playback = /** @type {never} */ (null);
  /** When the words were last drawn, and for which state. */
  written = { at: 0, version: -1, list: "" };
  /** The name of the run, if the page knows a better one than the recording. */
  title = "";
  /** @type {Lanes | null} */
  lanes = null;
  /** @type {ReturnType<typeof memoizeLast<number[]>>} */
  matches = memoizeLast();
  /** The places in a Raft's code that have printed its states. @type {string[]} */
  places = [];

  /** @param {HTMLElement} host @param {unknown} [tools] more controls for the top bar */
  constructor(host, tools = nothing) {
    this.host = host;
    this.tools = tools;
    render(LAYOUT, host);
    const redraw = () => drawSoon(this.draw);
    const seek = (/** @type {number} */ ms) => this.playback.seek(ms);
    this.state = new Store(
      { ...NO_SELECTION, face: "cluster", side: "events", speed: 0, follows: true, quiet: false },
      () => this.playback.player.changed(),
    );
    this.stage = new Stage(this.part(".stage"), {
      openNode: (id) => this.select(id),
      focusNode: () => {},
      openClient: (id) => this.select(-id - 1),
      openMessage: (id) => this.openMessage(id),
      redraw,
      hasMenus: false,
    });
    const go = (/** @type {number} */ id) => this.openEvent(id);
    this.diagram = new RecordingDiagram(this.part(".spacetime-diagram"), this.state, { go, seek, redraw });
    this.timeline = new Timeline(this.part(".timeline"), { seek, redraw });
    new ResizeObserver(() => this.playback?.player.changed()).observe(this.part(".recording-picture"));
    listenForKeys(() => (this.isSeen ? this.commands() : []));
  }

  /** @param {string} selector */
  part(selector) {
    return /** @type {HTMLElement} */ (this.host.querySelector(selector));
  }

  get isSeen() {
    return this.playback !== null && this.host.offsetParent !== null;
  }

  /** The events of the list. */
  get listed() {
    const { excerpt } = this.playback;
    const { only, kind, query, at } = this.state.now;
    return this.matches([only, kind, query, at].join(), () => matchingEvents(excerpt, this.state.now));
  }

  /** Shows the shrunk run if there is one. @param {Recording} recording */
  show(recording) {
    this.recording = recording;
    this.play(/** @type {Run} */ (recording.shrunk ?? recording.whole));
    // No single message explains an anomaly of transactions.
    const { workload, failure, isLog, raft } = this.playback.excerpt.run;
    this.state.set({ side: failure && workload.startsWith("txn") ? "details" : "events" });
    // A plain log has no messages, so it has no ring.
    if (isLog) this.state.set({ face: "logs", speed: 0 });
    else if (!raft && this.state.now.face === "logs") this.state.set({ face: "cluster" });
  }

  /** @param {Run} run @param {Subject | null} [subject] */
  play(run, subject = run.failure?.subject ?? null) {
    this.playback = new Playback(run, subject, {
      onChange: () => drawSoon(this.draw),
      isInterrupted: this.stage.isInUse,
    });
    this.written = { at: 0, version: -1, list: "" };
    this.matches = memoizeLast();
    this.places = run.raft ? placesInCode(run.raft) : [];
    this.lanes = run.raft && new Lanes(this.playback);
    this.state.set(NO_SELECTION);
    this.stage.motion.forget();
  }

  /** @param {Subject | null} subject */
  follow(subject) {
    const { excerpt, player } = this.playback;
    this.play(excerpt.run, subject);
    // Without the filter, the user sees what else happens at the same moment.
    if (!subject) this.playback.seek(player.now);
    drawNow();
    this.part(".recording-filter button").focus();
  }

  /** Lists only the events at a place, or all events again. @param {number | null} place */
  select(place) {
    const only = this.state.now.only === place ? null : place;
    this.state.set({ only, marked: Math.max(-1, only ?? -1), side: "events" });
  }

  /** @param {number} id */
  openEvent(id) {
    this.playback.seekEvent(id);
    this.state.set({ side: "events" });
  }

  /** @param {number} id */
  openMessage(id) {
    const { sentBy, endedBy } = this.playback.excerpt;
    this.state.set(NO_SELECTION);
    this.openEvent(endedBy[id] === NEVER ? sentBy[id] : endedBy[id]);
  }

  /** Goes to the next or the previous event of the list. @param {1 | -1} way */
  moveByEvent(way) {
    const { position } = this.playback.player;
    const id =
      way > 0 ? this.listed.find((it) => it >= position) : this.listed.findLast((it) => it < position - 1);
    if (id !== undefined) this.openEvent(id);
  }

  /** @returns {import("../../lib/keys.js").Command[]} */
  commands() {
    const { playback, state } = this;
    const [next, previous] = [playback.move(1), playback.move(-1)];
    return [
      { ...COMMON.play, run: () => playback.togglePlay() },
      { ...COMMON.next, run: next.run, when: () => next.isPossible },
      { ...COMMON.previous, run: previous.run, when: () => previous.isPossible },
      { ...COMMON.on, run: () => this.moveByEvent(1) },
      { ...COMMON.back, run: () => this.moveByEvent(-1) },
      { ...COMMON.start, run: () => playback.seek(0) },
      {
        ...COMMON.face,
        run: () => state.set({ face: state.now.face === "time" ? "cluster" : "time" }),
        when: () => !playback.excerpt.run.isLog,
      },
    ];
  }

  /** @type {import("../../lib/frames.js").Draw} */
  draw = (realNow) => {
    if (!this.isSeen) return;
    const { playback, written } = this;
    const { player } = playback;
    const { face, speed, marked } = this.state.now;
    playback.tick(realNow, speed);
    const story = playback.story();
    if (player.playing ? realNow - written.at > WORDS_MS : player.version !== written.version) {
      Object.assign(written, { at: realNow, version: player.version });
      this.drawWords(story);
    }
    if (face === "time") this.diagram.drawPlayback(playback);
    if (face === "cluster") this.stage.draw(playback, story, realNow, { node: marked });
    this.timeline.draw(player, null);
    if (player.playing || (face === "cluster" && this.stage.isMoving)) drawSoon(this.draw);
  };

  /** @param {ReturnType<Playback["story"]>} story */
  drawWords(story) {
    const { face, side, only, kind, query, at } = this.state.now;
    const { raft, isLog } = this.playback.excerpt.run;
    this.part(".stage").hidden = face !== "cluster";
    this.part(".recording-diagram").hidden = face !== "time";
    this.part(".raft-logs").hidden = face !== "logs";
    this.part(".raft-lanes").hidden = !raft;
    this.part(".timeline").hidden = isLog;
    this.part(".recording-viewer").classList.toggle("has-raft", raft !== null);
    render(drawHead(this), this.part(".recording-head"));
    this.drawStory(story);
    if (raft) this.drawRaft(raft, story.mark);
    render(drawZoom(this.diagram), this.part(".actions"));
    render(drawMoves(this), this.part(".recording-moves"));
    render(drawSide(this), this.part(".recording-side"));
    const { histories, position } = this.playback.player;
    const list = [histories, position, side, only, kind, query, at].join();
    const row = this.part('.recording-events [aria-current="true"]');
    if (row?.parentElement && list !== this.written.list)
      row.parentElement.scrollTop = row.offsetTop - row.parentElement.clientHeight / 2;
    this.written.list = list;
  }

  /** @param {ReturnType<Playback["story"]>} story */
  drawStory({ headline, why, broken, cause, at, source }) {
    const { excerpt, player, index } = this.playback;
    const line =
      source !== undefined &&
      source !== player.position - 1 &&
      html`<button class="link" @click=${() => this.openEvent(source)}>
        Go to ${whenWords(excerpt, excerpt.events[source])}
      </button>`;
    const place =
      at &&
      html`Printed in
        <button
          class="link"
          title="List only the lines from this place"
          translate="no"
          @click=${() => this.state.set({ ...NO_SELECTION, at, side: "events" })}
        >
          ${oneLine(at, 100)}</button
        >.`;
    const band = this.part(".story");
    // The band keeps the height of a finding's words. Otherwise the lanes would move away under the pointer.
    band.style.minHeight = excerpt.run.raft && index < 0 ? `${band.getBoundingClientRect().height}px` : "";
    render(
      html`<h1 class=${broken ? "broken" : ""} ?data-long=${headline.length > HEADLINE_MAX}>
          ${cause === undefined ? headline : withCode(headline)}
        </h1>
        <p>${why} ${place} ${line || nothing}</p>
        ${cause ? html`<div class="raft-cause"><b>The usual cause:</b> ${withCode(cause)}</div>` : nothing}`,
      band,
    );
  }

  /**
   * @param {RaftLog} raft
   * @param {Mark} mark
   */
  drawRaft(raft, mark) {
    const [lanes, logs] = [this.part(".raft-lanes"), this.part(".raft-logs")];
    const width = lanes.clientWidth;
    render(this.lanes?.draw(width), lanes);
    if (logs.hidden) return;
    render(drawLogs(this, raft, mark, width), logs);
    const [table, focus] = [this.part(".raft-table"), this.part(".raft-table [data-focus]")];
    table.scrollLeft = (focus?.offsetLeft ?? 0) - 0.65 * width;
    pinHeads(table);
  }
}
