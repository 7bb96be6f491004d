// Leads through a run. It follows the named steps of a ready scenario until the user changes the run, and then the
// headlines of the trace. It draws nothing.

import { PACES, paceNow } from "../pace.js";
import { Narrator } from "./narrator.js";
import { without } from "./rules.js";
import { placeSteps, seekPlace } from "./steps.js";

/** @typedef {import("./lessons.js").Lesson} Lesson */
/** @typedef {import("./steps.js").PlacedStep} PlacedStep */
/** The words and the marks of a moment. @typedef {import("./narrator.js").Words & { mark: Mark, isStep: boolean }} Story */

/** Times that differ by less than this count as equal, in virtual milliseconds. */
const SAME_MS = 0.0005;
/** Above this speed, playback does not stop for reading. */
export const READING_SPEED_MAX = 1 / 10;
/** The time to read a headline and its sentence, in real milliseconds. */
const READING = { base: 900, letter: 28, max: 7000 };
/** Playback speeds up so that it reaches the next step within this time, in real milliseconds. */
const GAP_MS_MAX = 4000;

/** How long playback waits for the user to read a text, in real milliseconds. @param {number} letters */
export const readingTime = (letters) =>
  PACES[paceNow()].times * Math.min(READING.max, READING.base + letters * READING.letter);

/** The scenario of a lesson, or of its variant with one rule changed. @param {Lesson} lesson @param {number} rule -1 for none */
export const scenarioOf = ({ scenario, rules }, rule) =>
  rule < 0 ? scenario : without(scenario, rules[rule]);

export class Director {
  /** @param {Player} player @param {View} view */
  constructor(player, view) {
    this.player = player;
    this.view = view;
    this.narrator = new Narrator(player, view);
    /** @type {Lesson | null} */
    this.lesson = null;
    /** The index of the lesson's rule that is left out, or put back; -1 for none. */
    this.rule = -1;
    /** @type {PlacedStep[]} */
    this.steps = [];
    /** The step that was shown last. The index after the last step is the recap. */
    this.last = -1;
    /** The scenario that the player has loaded for the steps, and its branch. @type {{ scenario: Scenario, branch: number } | null} */
    this.loaded = null;
    /** Set while a playlist shows this run. @type {import("./visit.js").Visit | null} */
    this.visit = null;
  }

  /**
   * Starts on the run that the player has just loaded. Throws if a step's event does not happen; the run stays usable.
   * @param {Lesson | null} [lesson] the ready scenario that the run comes from
   * @param {number} [rule]
   */
  begin(lesson = null, rule = -1) {
    Object.assign(this, { lesson, rule, steps: [], last: -1, loaded: null, visit: null });
    this.narrator = new Narrator(this.player, this.view);
    if (!lesson) return;
    const scenario = scenarioOf(lesson, rule);
    this.loaded = { scenario, branch: this.player.current };
    this.steps = placeSteps(scenario, this.variant?.steps ?? []);
  }

  get variant() {
    return this.rule < 0 ? this.lesson?.guide : this.lesson?.guide?.without?.[this.rule];
  }

  /** Whether the named steps describe the run that is shown. */
  get isGuided() {
    const { player } = this;
    return this.steps.length > 0 && player.current === this.loaded?.branch && !player.touched;
  }

  /** Whether a step lies before the current moment (negative), at it (0) or after it. @param {number} index */
  compare(index) {
    const { steps, player } = this;
    const { scenario, place } = steps[Math.min(index, steps.length - 1)];
    if (scenario !== this.loaded?.scenario)
      return index - steps.findIndex((step) => step.scenario === this.loaded?.scenario);
    return (
      place.position - player.position ||
      (Math.abs(place.now - player.now) < SAME_MS ? 0 : place.now - player.now)
    );
  }

  /** The index of the step at the current moment, or -1. */
  get index() {
    if (!this.isGuided) return -1;
    return this.last >= 0 && this.compare(this.last) === 0
      ? this.last
      : this.steps.findIndex((_, k) => this.compare(k) === 0);
  }

  /** The index of the current step, or else of the last one that has passed, or -1. */
  get reached() {
    const { index } = this;
    return index >= 0 || !this.isGuided ? index : this.steps.findLastIndex((_, k) => this.compare(k) < 0);
  }

  get isRecap() {
    return this.isGuided && this.index === this.steps.length;
  }

  get hasNext() {
    return this.isGuided ? !this.isRecap : !this.player.isOver;
  }

  get hasPrevious() {
    const { player, index, reached, visit } = this;
    if (visit?.isAtStart || visit?.isAtLatest) return !visit.isAtStart;
    if (!this.isGuided) return player.position > player.frameReader.nodes;
    return index >= 0 ? index > 0 : reached >= 0;
  }

  /** @returns {import("./visit.js").Spot} */
  get spot() {
    const { position, now, touched } = this.player;
    return { reached: this.reached, isAtStep: this.index >= 0, isChanged: touched, position, now };
  }

  /** The picture that the current step asks for, if any. */
  get picture() {
    const { steps, variant, lesson } = this;
    const step = steps[Math.min(Math.max(0, this.isGuided ? this.reached : this.last), steps.length - 1)];
    return step?.picture ?? variant?.picture ?? lesson?.guide?.picture;
  }

  /** Pauses at a step. If the user has changed the run, that run remains as a branch. @param {number} index */
  goTo(index) {
    this.player.pause();
    this.show(index);
  }

  /** @param {import("./visit.js").Spot} spot */
  goToSpot(spot) {
    this.player.pause();
    // The step also loads its script.
    if (this.steps.length > 0 && !spot.isChanged) this.show(Math.max(0, spot.reached));
    if (!spot.isAtStep) seekPlace(this.player, spot);
  }

  goToRecap() {
    if (this.isGuided) this.goTo(this.steps.length);
  }

  /** @param {number} index */
  show(index) {
    const { player, steps } = this;
    const { scenario, place } = steps[Math.min(index, steps.length - 1)];
    if (!this.isGuided || scenario !== this.loaded?.scenario) {
      player.load(scenario);
      this.loaded = { scenario, branch: player.current };
    }
    this.last = Math.min(index, steps.length);
    seekPlace(player, place);
    player.judgeAt = 0;
    player.frame();
    player.judge(0);
  }

  /** Goes to the next step or headline, or to the previous one. @param {1 | -1} way */
  move(way) {
    if (this.visit) this.visit.move(way);
    else this.step(way);
  }

  /** @param {1 | -1} way */
  step(way) {
    if (!this.isGuided) return this.narrator.toHeadline(way);
    const { index, reached } = this;
    this.goTo(Math.max(0, way > 0 || index >= 0 ? reached + way : reached));
  }

  /** Advances playback, and waits at each step for the user to read it. @param {number} realNow */
  tick(realNow) {
    const { player, steps } = this;
    const isOn = player.playing && player.held === 0 && this.isGuided;
    const next = isOn ? this.reached + 1 : -1;
    player.stop_ms = Infinity;
    // The recap follows the last step at once. Playback that begins there runs on to the scenario's end.
    if (next < 0 || next > steps.length || (next === steps.length && this.index < 0))
      return player.tick(realNow);
    if (next === steps.length) {
      this.goTo(next);
      return player.frame();
    }
    const { place, scenario, headline, why } = steps[next];
    const isSlow = player.speed <= READING_SPEED_MAX;
    const gap = place.now - (steps[next - 1]?.place.now ?? 0);
    player.fastForward = isSlow ? Math.max(1, gap / (player.speed * GAP_MS_MAX)) : 1;
    player.stop_ms = place.now;
    if (scenario === this.loaded?.scenario) player.tick(realNow);
    if (scenario === this.loaded?.scenario && player.now < place.now - SAME_MS) return player.frameReader;
    this.show(next);
    if (player.playing && isSlow) player.hold(readingTime(headline.length + why.length));
    return player.frameReader;
  }

  /** Returns the words and marks of the current moment. The player's frame must have been read. @returns {Story} */
  story() {
    const { player, steps, index, reached } = this;
    // Between two steps, playback keeps the earlier headline.
    const shown = index >= 0 ? index : player.playing && reached < steps.length - 1 ? reached : -1;
    if (shown < 0) {
      const words = this.narrator.tell();
      const named = namedIn(words.headline);
      const wrong = words.broken ? partsAtFault(player) : [];
      return { ...words, mark: { outline: words.calm ? [] : named, wrong }, isStep: false };
    }
    const { headline, why, mark = {} } = steps[Math.min(shown, steps.length - 1)];
    const broken = (mark.wrong ?? []).length > 0 || player.isBroken;
    const node = Number(/\bnode (\d+)/i.exec(headline)?.[1] ?? NaN);
    const words = { headline, watch: why, broken, node: Number.isNaN(node) ? null : node };
    if (index < 0) return { ...words, mark: { focus: mark.focus }, isStep: false };
    const recap = shown === steps.length ? { headline: "What this run shows", watch: this.recap } : {};
    return { ...words, ...recap, mark: { outline: namedIn(headline), ...mark }, isStep: true };
  }

  get recap() {
    return (this.rule < 0 ? this.lesson?.answer : this.lesson?.rules[this.rule].then) ?? "";
  }
}

/** The nodes of the first violation, or else the client that got the wrong response. @param {Player} player */
function partsAtFault({ violationNow, simulation }) {
  if (!violationNow) return [];
  const { nodes, event } = violationNow;
  if (nodes.length > 0) return nodes.map((id) => `node ${id}`);
  const client = simulation.trace(event, event + 1)[0]?.client;
  return typeof client === "number" ? [`client ${client}`] : [];
}

/** The parts that a headline names: "Nodes 1 and 2 beat client 0" gives "node 1", "node 2" and "client 0". @param {string} headline */
function namedIn(headline) {
  return [...headline.matchAll(/\b(node|client)s? (\d+(?:(?:, | and )\d+)*)/gi)].flatMap(([, kind, ids]) =>
    ids.split(/, | and /).map((id) => `${kind.toLowerCase()} ${id}`),
  );
}
