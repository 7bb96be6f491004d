// One lane for each node of a Raft shows the whole run: terms, leaders, restarts and commits. A click goes there.

import { toneOf } from "../../../lib/color.js";
import { guard, html, nothing, svg } from "../../../lib/dom.js";
import { capital } from "../../../lib/format.js";
import { whenWords } from "../words.js";

/** @import { Excerpt } from "../excerpt.js" */
/** @import { Playback } from "../playback.js" */
/**
 * From this event on, a node has this role and term. The role is also "down", or "silent" before a restart.
 * @typedef {{ event: number, at: number, role: string, term: number, isRestart: boolean }} Span
 */

/** In pixels: a lane, the band in it, the room above the lanes and after them, a letter, and how far a click may miss. */
const [LANE, BAND, MARGIN, LETTER, SNAP] = [26, 17, 8, 7, 4];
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
    const next = events[excerpt.positionAt(at)];
    if (run.isLog && state.restartsNext && role !== "down" && next)
      spans.push({ event, at: next.at, role: "silent", term, isRestart: false });
  }
  for (const { event, at } of faults.filter((it) => it.node === node && it.kind === "kill"))
    spans.push({ event, at, role: "down", term: 0, isRestart: false });
  return { spans: spans.sort((a, b) => a.at - b.at), commits };
}

export class Lanes {
  /**
   * @param {Playback} playback
   * @param {number} width
   */
  constructor(playback, width) {
    const { excerpt, replay } = playback;
    this.playback = playback;
    this.width = width;
    this.names = excerpt.nodes.map(excerpt.titleOf);
    this.left = Math.min(width / 2, LETTER * Math.max(...this.names.map((it) => it.length)) + 2 * MARGIN);
    // The last state needs some width too.
    this.scale = (width - this.left - MARGIN) / (1.02 * replay.end_ms + (excerpt.run.isLog ? 10 : 1));
    this.lanes = excerpt.nodes.map((node) => laneOf(excerpt, node));
  }

  x = (/** @type {number} */ ms) => this.left + ms * this.scale;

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
    playback.seekState(near[0] ?? playback.excerpt.positionAt(Math.max(0, x - this.left) / this.scale) - 1);
  };

  /** @param {KeyboardEvent} event */
  press = (event) => {
    const { playback } = this;
    if (event.key === "End") playback.seekState(playback.player.length - 1);
    else if (/^Arrow/.test(event.key)) playback.eventMove(/Right|Down/.test(event.key) ? 1 : -1).run();
    else return;
    event.preventDefault();
  };

  draw() {
    const { excerpt, player, steps } = this.playback;
    const height = MARGIN + LANE * this.lanes.length;
    const marks = steps.map(({ source, mark }) => {
      const event = excerpt.events[source ?? -1];
      const y = MARGIN + LANE * excerpt.placeOf(event?.actor);
      return (
        event &&
        svg`<circle class=${mark.wrong?.length ? "finding" : "stall"} cx=${this.x(event.at)} cy=${y} r="5.5" />`
      );
    });
    return html`<svg
        height=${height}
        role="slider"
        tabindex="0"
        aria-label="The whole run, with one lane for each node"
        aria-valuemax=${player.length}
        aria-valuenow=${player.position}
        aria-valuetext=${whenWords(excerpt, excerpt.events[player.position - 1])}
        @pointerdown=${this.seek}
        @pointermove=${this.seek}
        @keydown=${this.press}
      >
        ${guard([this], () => this.lanes.map((_, place) => this.drawLane(place)))}
        <path class="now" d="M${this.x(player.now)} ${height}V6l-4 -6h8l-4 6" />
        ${marks}
      </svg>
      <p class="raft-key">
        ${KEY.map((name) => html`<span class=${name}>${name}</span>`)} numbers are terms
      </p>`;
  }

  /** @param {number} place */
  drawLane(place) {
    const pixel = (/** @type {number} */ ms) => Math.round(this.x(ms));
    const { spans, commits } = this.lanes[place];
    const all = spans.map((it, k) => ({
      ...it,
      to: spans[k + 1] ? pixel(spans[k + 1].at) : this.width - MARGIN,
    }));
    const shown = this.thinned(all, (it) => `${pixel(it.at)} ${it.to} ${it.role === "leader"}`);
    const path = (/** @type {number[]} */ times, /** @type {string} */ shape) =>
      this.thinned(times.map(pixel), (x) => x)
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
