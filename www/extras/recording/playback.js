// Plays one recorded run through one filter, and leads through the steps of its failure. It draws nothing.
//
// It stands in for a session (run/session), with the same names for its commands. A session needs a simulator: its
// guides search a second copy of the run, and its commands edit the script. A recording has neither, and each test's
// HTML report would carry that code unused.

import { counted } from "../../lib/format.js";
import { Player } from "../../run/player/player.js";
import { Stepper } from "../../run/story/stepper.js";
import { Excerpt } from "./excerpt.js";
import { viewOf } from "./picture.js";
import { findingSteps } from "./raft/states.js";
import { Replay } from "./replay.js";
import { stepsOf } from "./steps.js";
import { trailOf } from "./trail.js";
import { eventWords, fateWords, sizeWords, whenWords } from "./words.js";

/** @import { Run, Subject } from "./types" */

/** At the automatic speed, a message and a time without messages take this long, in real milliseconds. */
const [FLIGHT_MS, IDLE_MS] = [900, 250];
const HEADLINES = {
  valid: "The run is valid",
  invalid: "The run is invalid",
  unknown: "The test has no verdict",
};
const INFO = /** @type {ProtocolInfo} */ (
  /** @type {unknown} */ ({ name: "recording", glance: [], roles: [] })
);

export class Playback {
  picture = "cluster";
  isRecap = false;
  #player;

  /** @param {Run} run @param {Subject | null} subject @param {{ onChange: () => void, isInterrupted?: () => boolean }} listener */
  constructor(run, subject, listener) {
    this.excerpt = new Excerpt(run, subject);
    this.trail = trailOf(this.excerpt);
    const findings = findingSteps(this.excerpt);
    /** The findings in a Raft's states, and the notes on its stall, are moments of the run. Back and Next then move by events, to show what led there. */
    this.hasFindings = findings.length > 0;
    this.steps = this.hasFindings ? findings : stepsOf(this.excerpt, this.trail);
    this.isGuided = this.steps.length > 1 && !this.hasFindings;
    this.view = viewOf(this.excerpt, this.trail);
    this.replay = new Replay(this.excerpt);
    this.#player = new Player(INFO, {
      ...listener,
      onJump: () => this.tour?.leave(),
      onTrouble: (_, error) => reportError(error),
      onForgotten: () => {},
    });
    // A replay has only the methods for watching a simulation.
    this.#player.open(/** @type {Simulation} */ (/** @type {unknown} */ (this.replay)));
    const from = subject ? 0 : (run.operations[0]?.start ?? 0);
    /** The first event of the workload, or of the subject. */
    this.first = this.excerpt.events.findIndex(({ kind, at }) => kind === "send" && at >= from);
    // Without steps, the only stop is the opening moment. That of a plain log is its end.
    const opening = run.isLog
      ? this.excerpt.events.findLastIndex(({ kind }) => kind === "state")
      : this.first;
    const events = this.steps.length > 0 ? this.steps.map(({ event }) => event) : [opening];
    // The overview shows the failure, but it counts as earlier than every event.
    const stops = events.map((event, k) => ({
      place: k === 0 && !this.hasFindings ? { position: -1, now: 0 } : this.placeAfter(event),
    }));
    /** @type {Stepper} */
    this.tour = new Stepper(this.player, stops, { seek: (index) => this.seekEvent(events[index]) });
    this.goTo(0);
  }

  /** @returns {import("../../run/player/types").ReadOnlyPlayer} */
  get player() {
    return this.#player;
  }

  togglePlay() {
    this.#player.toggle();
  }

  pause() {
    this.#player.pause();
  }

  /** @param {number} ms */
  seek(ms) {
    this.#player.seek(ms);
  }

  /** @param {number} id */
  seekEvent(id) {
    this.#player.seekEvent(id);
  }

  /** @param {number} event */
  placeAfter(event) {
    return { position: event + 1, now: this.excerpt.events[event]?.at ?? 0 };
  }

  /** The step that is shown, or -1. A user who goes to the same event in another way sees the words of the event. */
  get index() {
    if (this.hasFindings) return this.tour.index;
    return this.tour.isAtLast ? this.tour.last : -1;
  }

  get reached() {
    return this.tour.reached;
  }

  /** @param {number} index */
  goTo(index) {
    this.tour.goTo(index);
  }

  /** @param {1 | -1} way */
  eventMove(way) {
    const { player } = this;
    const { events, run } = this.excerpt;
    let id = player.position - 1 + way;
    // The user's own lines do not change the picture of a log.
    while (run.isLog && events[id]?.kind === "log") id += way;
    return { isPossible: id >= -1 && id < player.length, run: () => this.seekEvent(id) };
  }

  /** Goes to an event. In a plain log, it goes to the last state up to there. @param {number} id */
  seekState(id) {
    const { events, run } = this.excerpt;
    while (run.isLog && id > 0 && events[id].kind === "log") id--;
    this.seekEvent(id);
  }

  /** Moves by a step, or by an event if the run has no steps. @param {1 | -1} way */
  move(way) {
    if (!this.isGuided) return this.eventMove(way);
    const { tour } = this;
    return { isPossible: way > 0 ? tour.hasNext : tour.hasPrevious, run: () => tour.step(way) };
  }

  /** @param {number} realNow @param {number} speed a share of real time, or 0 for the automatic speed */
  tick(realNow, speed) {
    const player = this.#player;
    if (!player.playing) return void player.tick(realNow);
    // From the overview and from the end, Play starts at the beginning.
    if ((this.index === 0 && !this.hasFindings) || player.goesOn) {
      player.seekPlace(this.placeAfter(this.first));
      player.endAt(this.replay.end_ms);
    }
    this.tour.leave();
    const pace = speed > 0 ? { speed, stop_ms: Infinity } : this.automaticPace();
    const next = this.hasFindings ? this.tour.stops[this.reached + 1]?.place : undefined;
    if (!next || next.now > pace.stop_ms) player.playTo({ now: pace.stop_ms }, realNow, pace.speed);
    else if (player.playTo(next, realNow, pace.speed)) player.pause();
  }

  /** A message may take a thousandth of the time between two requests, so no fixed speed shows both. */
  automaticPace() {
    const { replay, excerpt } = this;
    const delays = replay
      .flying()
      .map((it) => replay.dueOf(it) - it.sent)
      .sort((a, b) => a - b);
    if (delays.length > 0)
      return { speed: Math.max(0.01, delays[delays.length >> 1]) / FLIGHT_MS, stop_ms: Infinity };
    let next = replay.position;
    while (excerpt.events[next]?.kind === "log") next++;
    const stop_ms = excerpt.events[next]?.at ?? replay.end_ms;
    const idle = stop_ms - (excerpt.events[replay.position - 1]?.at ?? 0);
    return { speed: Math.max(idle, 10) / IDLE_MS, stop_ms };
  }

  /** The words and marks of the current moment. @returns {{ headline: string, why: string, mark: Mark, isStep: boolean, broken: boolean, cause?: string, at?: string, source?: number }} */
  story() {
    const step = this.steps[this.index];
    const isOverview = this.index === 0 && !this.hasFindings;
    if (step) return { ...step, isStep: true, broken: isOverview || Boolean(step.mark.wrong?.length) };
    const { excerpt, player } = this;
    const event = excerpt.events[player.position - 1];
    const plain = { mark: {}, isStep: false, broken: false };
    if (this.index === 0 || player.playing || !event) return { ...plain, ...this.summary() };
    const message = excerpt.messageOf(event);
    const why = message ? fateWords(excerpt, message) : `This happens at ${whenWords(excerpt, event)}.`;
    const state = excerpt.stateOf(event);
    const mark = {
      ...(state && { outline: [excerpt.partOf(state.node)] }),
      messages: message ? [{ id: message.id }] : [],
      focus: { lacking: event.kind === "failure" },
    };
    return { ...plain, headline: eventWords(excerpt, event), why, mark, at: state?.at };
  }

  summary() {
    const { subject, carriers, run } = this.excerpt;
    if (run.isLog && run.raft) {
      // The top bar quotes the tester.
      const { summary, test } = run.raft;
      const words = test.failure ? summary.replace(`: "${test.failure}"`, "") : summary;
      const [headline, ...rest] = words.replaceAll(/`(.*?)`/g, "“$1”").split(/(?<=\.) /);
      return { headline: headline.replace(/\.$/, ""), why: [...rest, run.raft.report.at(-1)].join(" ") };
    }
    if (!subject) return { headline: HEADLINES[run.verdict], why: `It has ${sizeWords(this.excerpt)}.` };
    const name = `${subject.kind} ${subject.text}`;
    if (carriers.size === 0)
      return { headline: `No message contains ${name}`, why: "Type another one, or show all messages." };
    return { headline: `Following ${name}`, why: `It is in ${counted(carriers.size, "message")}.` };
  }
}
