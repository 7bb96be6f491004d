// One lane for each node of a Raft shows the run: terms, leaders, restarts and commits. A click goes there.

import { toneOf } from "../../../lib/color.js";
import { guard, html, nothing, svg } from "../../../lib/dom.js";
import { capital } from "../../../lib/format.js";
import { timesOf } from "../../../lib/process-lines.js";
import { drawZoom } from "../bars.js";
import { whenWords } from "../words.js";

/** @import { Excerpt } from "../excerpt.js" */
/** @import { Playback } from "../playback.js" */
/**
 * From this event on, a node has this role and term. The role is also "down", or "silent" before a restart.
 * @typedef {{ event: number, at: number, role: string, term: number, isRestart: boolean }} Span
 */

/** In pixels: a lane, the band in it, the room above the lanes and after them, a letter, and how far a click may miss. */
const [LANE, BAND, MARGIN, LETTER, SNAP] = [26, 17, 8, 7, 4];
/** The height of the scale, in pixels. */
const SCALE = 16;
/** The states of a plain log are so far apart. */
const STATE_MS = 10;
/** A thread reads the clock a moment before it prints, so times can be out of order by this much. */
const DISORDER_MS = 100;
const SPAN_MS = { least: 10 * STATE_MS, readable: 100 * STATE_MS };
const KEY = ["leader", "candidate", "follower", "down", "commit", "restart"];

/**
 * @param {Excerpt} excerpt
 * @param {number} node
 * @returns {{ spans: Span[], commits: number[] }} `commits` has the times at which the commit index rises
 */
export function laneOf(excerpt, node) {
  const { events, stated, faults, run } = excerpt;
  const earlier = run.raft?.earlier[node];
  /** @type {Span[]} */
  const spans = earlier ? [{ ...earlier, event: 0, at: 0, isRestart: false }] : [];
  const commits = [];
  for (const event of stated[node]) {
    const state = excerpt.stateOf(events[event]);
    if (!state) continue;
    const [{ at }, { role, term, isRestart }, last] = [events[event], state, spans.at(-1)];
    if (isRestart || role !== last?.role || term !== last.term)
      spans.push({ event, at, role, term, isRestart });
    if (state.commit > (state.before?.commit ?? 0)) commits.push(at);
    // A log does not say when a node has crashed. It may be down from its last state on.
    const next = run.isLog && state.restartsNext && role !== "down" && events[excerpt.positionAt(at)];
    if (next) spans.push({ event, at: next.at, role: "silent", term, isRestart: false });
  }
  for (const { event, at } of faults.filter((it) => it.node === node && it.kind === "kill"))
    spans.push({ event, at, role: "down", term: 0, isRestart: false });
  return { spans: spans.sort((a, b) => a.at - b.at), commits };
}

export class Lanes {
  width = 0;
  left = 0;
  /** The moment at which the lanes were last drawn. */
  now = 0;

  /** @param {Playback} playback */
  constructor(playback) {
    const { excerpt, replay } = playback;
    this.playback = playback;
    this.names = excerpt.nodes.map(excerpt.titleOf);
    this.lanes = excerpt.nodes.map((node) => laneOf(excerpt, node));
    this.states = excerpt.events.filter(({ kind }) => kind === "state");
    const clock = this.states.map((it) => excerpt.stateOf(it)?.ms ?? NaN);
    /** The first time in the lines. It is NaN if a line has none, or if the nodes' clocks differ or start anew. */
    this.start = clock.every((ms, k) => ms >= clock[Math.max(0, k - 1)] - DISORDER_MS) ? clock[0] : NaN;
    // The last state needs some width too.
    this.end = 1.02 * replay.end_ms + (excerpt.run.isLog ? STATE_MS : 1);
    /** What is in sight. */
    this.from = 0;
    this.span = this.end;
  }

  get scale() {
    return (this.width - this.left - MARGIN) / this.span;
  }

  x = (/** @type {number} */ ms) => this.left + (ms - this.from) * this.scale;
  timeAt = (/** @type {number} */ x) => Math.max(0, this.from + (x - this.left) / this.scale);
  isInSight = (/** @type {number} */ ms) => ms >= this.from && ms <= this.from + this.span;

  /**
   * @param {number} span
   * @param {number} ms a moment
   * @param {number} share where that moment is, from 0 at the left to 1
   */
  show(span, ms, share) {
    this.span = Math.min(this.end, Math.max(SPAN_MS.least, span));
    const last = Math.min(this.end, this.playback.replay.end_ms + this.span / 10);
    this.from = Math.max(0, Math.min(last - this.span, ms - share * this.span));
    this.playback.player.changed();
  }

  /**
   * @param {number} times more than 1 shows more
   * @param {number} [ms] the moment that stays where it is
   */
  zoom(times, ms = this.isInSight(this.now) ? this.now : this.from + this.span / 2) {
    this.show(this.span * times, ms, (ms - this.from) / this.span);
  }

  whole = () => this.show(this.end, 0, 0);
  toNow = () => this.show(Math.min(this.span, SPAN_MS.readable), this.now, 0.5);

  /** As in the space-time diagram, the wheel zooms, and moves sideways with Shift. @param {WheelEvent} event */
  wheel = (event) => {
    const { deltaX, deltaY, shiftKey, clientX, currentTarget } = event;
    const x = clientX - /** @type {SVGElement} */ (currentTarget).getBoundingClientRect().x;
    if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY))
      this.show(this.span, this.from, -(deltaX || deltaY) / 1000);
    else if (deltaY < 0 || this.span < this.end) this.zoom(Math.exp(deltaY / 400), this.timeAt(x));
    else return; // The page scrolls.
    event.preventDefault();
  };

  /** A long run has many changes in one pixel. Only the first of each kind is drawn. @template T @param {T[]} items @param {(item: T) => string | number} keyOf */
  thinned(items, keyOf) {
    const seen = new Set();
    return items.filter((item) => seen.size < seen.add(keyOf(item)).size);
  }

  /** A click near the start of a term or role goes exactly there. @param {PointerEvent} event */
  seek = (event) => {
    if (event.buttons !== 1) return;
    const { playback, lanes } = this;
    const picture = /** @type {SVGElement} */ (event.currentTarget);
    if (event.type === "pointerdown") picture.setPointerCapture(event.pointerId);
    else if (!picture.hasPointerCapture(event.pointerId)) return;
    const box = picture.getBoundingClientRect();
    const [x, place] = [event.clientX - box.x, Math.floor((event.clientY - box.y - MARGIN) / LANE)];
    const miss = (/** @type {number} */ event) => Math.abs(this.x(playback.excerpt.events[event].at) - x);
    const goals = [
      playback.steps.flatMap((it) => it.source ?? []),
      lanes[place]?.spans.map((it) => it.event),
    ];
    const near = goals.flatMap((ids = []) =>
      ids.filter((id) => miss(id) <= SNAP).sort((a, b) => miss(a) - miss(b)),
    );
    playback.seekState(near[0] ?? playback.excerpt.positionAt(this.timeAt(x)) - 1);
  };

  /** @param {KeyboardEvent} event */
  press = (event) => {
    const { playback } = this;
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (/^[-+=]$/.test(event.key)) this.zoom(event.key === "-" ? 2 : 1 / 2);
    else if (event.key === "0") this.whole();
    else if (event.key === ".") this.toNow();
    else if (event.key === "End") playback.seekState(playback.player.length - 1);
    else if (/^Arrow/.test(event.key)) playback.eventMove(/Right|Down/.test(event.key) ? 1 : -1).run();
    else return;
    event.preventDefault();
  };

  /** @param {number} width */
  draw(width) {
    const { excerpt, player, steps } = this.playback;
    this.width = width;
    this.left = Math.min(width / 2, LETTER * Math.max(...this.names.map((it) => it.length)) + 2 * MARGIN);
    // The lanes follow a move in time. So a drag past their end scrolls them.
    if (player.now !== this.now && !this.isInSight(player.now))
      this.show(this.span, player.now, player.now < this.now ? 0.1 : 0.9);
    this.now = player.now;
    const height = MARGIN + LANE * this.lanes.length;
    const marks = steps.map(({ source, mark }) => {
      const event = excerpt.events[source ?? -1];
      const y = MARGIN + LANE * excerpt.placeOf(event?.actor);
      if (!event || !this.isInSight(event.at)) return nothing;
      return svg`<circle class=${mark.wrong?.length ? "finding" : "stall"} cx=${this.x(event.at)} cy=${y} r="5.5" />`;
    });
    return html`<svg
        height=${height + SCALE}
        role="slider"
        tabindex="0"
        aria-label="The whole run, with one lane for each node"
        aria-valuemax=${player.length}
        aria-valuenow=${player.position}
        aria-valuetext=${whenWords(excerpt, excerpt.events[player.position - 1])}
        @pointerdown=${this.seek}
        @pointermove=${this.seek}
        @keydown=${this.press}
        @wheel=${this.wheel}
      >
        ${guard([this, width, this.from, this.span], () => [this.drawScale(height), this.lanes.map((_, place) => this.drawLane(place))])}
        <path
          class="now"
          d=${this.isInSight(this.now) ? `M${this.x(this.now)} ${height}V6l-4 -6h8l-4 6` : ""}
        />
        ${marks}
      </svg>
      <p class="raft-key">
        ${KEY.map((name) => html`<span class=${name}>${name}</span>`)} numbers are terms
        <span class="raft-zoom" role="group" aria-label="Zoom of the lanes">${drawZoom(this)}</span>
      </p>`;
  }

  /**
   * The states of a plain log are evenly spaced, so that a burst of them stays readable. So its ticks are not: each names
   * the line that stands there, and its time if the lines have one.
   * @param {number} y
   */
  drawScale(y) {
    const { excerpt } = this.playback;
    const { isLog, end } = excerpt.run;
    const labelOf = (/** @type {number} */ ms) => {
      if (!isLog) return `${Number((ms / 1000).toFixed(3))} s`;
      const event = this.states[Math.round(ms / STATE_MS)];
      const since = (excerpt.stateOf(event)?.ms ?? NaN) - this.start;
      return whenWords(excerpt, event) + (since >= 0 ? `, ${(since / 1000).toFixed(2)} s` : "");
    };
    // `timesOf` leaves 90 pixels for a label.
    const room = ((this.width - this.left) * 90) / (LETTER * Math.max(8, labelOf(end).length));
    const { times } = timesOf({ from: this.from, to: this.from + this.span, width: room, left: 0 });
    return times
      .filter(
        (ms) =>
          ms <= end && (!isLog || ms % STATE_MS === 0) && this.x(ms) + 6 * labelOf(ms).length < this.width,
      )
      .map(
        (ms) =>
          svg`<g class="tick"><path d="M${this.x(ms)} ${y - 2}v${SCALE}" /><text x=${this.x(ms) + 4} y=${y + 11}>${labelOf(ms)}</text></g>`,
      );
  }

  /** @param {number} place */
  drawLane(place) {
    const pixel = (/** @type {number} */ ms) =>
      Math.round(Math.max(this.left, Math.min(this.width - MARGIN, this.x(ms))));
    const { spans, commits } = this.lanes[place];
    const all = spans.flatMap((it, k) => {
      const to = spans[k + 1]?.at ?? Infinity;
      return to >= this.from && it.at <= this.from + this.span ? { ...it, to: pixel(to) } : [];
    });
    const shown = this.thinned(all, (it) => `${pixel(it.at)} ${it.to} ${it.role === "leader"}`);
    const path = (/** @type {number[]} */ times, /** @type {string} */ shape) =>
      this.thinned(times.filter(this.isInSight).map(pixel), (x) => x)
        .map((x) => `M${x} ${shape}`)
        .join("");
    const restarts = spans.flatMap((it) => (it.isRestart ? it.at : []));
    return svg`<g transform="translate(0 ${MARGIN + LANE * place})">
      <text class="name" y="13">${this.names[place]}</text>
      ${shown.map((it) => this.drawSpan(it, pixel(it.at), it.to - pixel(it.at)))}
      <path class="commit" d=${path(commits, `${BAND + 1}v4`)} />
      <path class="restart" d=${path(restarts, `-1v${BAND + 2}m0 -4l6 -5.5l-6 -5.5`)} />
    </g>`;
  }

  /**
   * @param {Span} span
   * @param {number} x
   * @param {number} width
   */
  drawSpan({ event, role, term, isRestart }, x, width) {
    const { excerpt } = this.playback;
    const isAway = role === "down" || role === "silent";
    const indent = isRestart ? 9 : 3;
    const isLong = width > 130;
    const words = isLong ? svg`<tspan>${capital(role)}</tspan>, term ${term}` : term;
    const fits = !isAway && width > indent + LETTER * String(term).length;
    const about = role === "silent" ? "No state until its restart" : `${capital(role)} in term ${term}`;
    return svg`<g class="${role.replace("pre", "")} tone-${toneOf(term)}">
      <title>${role === "down" ? "Down" : about}, from ${whenWords(excerpt, excerpt.events[event])}</title>
      <rect x=${x} y=${isAway ? BAND / 2 : 0} width=${Math.max(role === "leader" ? 2 : 1, width - Number(width > 4))} height=${isAway ? 1 : BAND} />
      ${fits ? svg`<text x=${x + indent} y="13">${words}</text>` : nothing}
    </g>`;
  }
}
