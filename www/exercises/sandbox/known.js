// Plays runs whose nodes have custom code. The page never runs that code. The sandbox computes the nodes' states, and
// the page replays them. When the page runs out of known states, the run waits until the sandbox has sent more. That
// happens after an action by the user, and at the end of the computed period.

import { notice } from "../../lib/notices.js";
import { programsOf } from "../code/options.js";
import { nodeWithChanges, pastOf } from "../runtime/past.js";
import { Sandbox } from "./sandbox.js";
import { Tree } from "../runtime/tree.js";
import { confirmCode } from "./trust.js";

/** How far the sandbox computes ahead of the current moment, in virtual milliseconds. */
const AHEAD_MS = 1000;
/** With this many states or more, the page clears them all before it shows another run. */
const STATES_MAX = 50_000;

class KnownStates extends Tree {
  constructor() {
    super();
    /** Whether the simulator has asked for a state that is not known yet, in its latest call. */
    this.lacks = false;
    /** How often `clear` has removed the states. A run from before that has wrong numbers for its states. */
    this.clearings = 0;
    this.sandbox = new Sandbox();
    /**
     * Which start of the sandbox (`Sandbox.lives`) sent the latest states, their offset in `states`, and their number.
     */
    this.life = 0;
    this.base = 0;
    this.count = 1;
    /** @type {Promise<void>} */
    this.learning = Promise.resolve();
  }

  /** @param {number} before */
  find(before) {
    this.lacks = true;
    return before;
  }

  /**
   * Gets a run's states up to `to_ms` from the sandbox. Calls run one at a time, because each response continues the
   * known states.
   * @param {Scenario} scenario
   * @param {number} to_ms
   */
  learn(scenario, to_ms) {
    const learnt = this.learning.then(() => this.learnNow(scenario, to_ms));
    this.learning = learnt.catch(() => {});
    return learnt;
  }

  /** Has the sandbox compute a walk. It waits its turn, as `learn` does. @param {import("../runtime/walk/types").NodePast} past */
  walk(past) {
    const walked = this.learning.then(async () => {
      if (past.inputs[0].start?.language === "python") await this.loadPython();
      return this.sandbox.ask("walk", past);
    });
    this.learning = walked.then(
      () => {},
      () => {},
    );
    return walked;
  }

  /** Clears the states before another run, if there are too many. */
  clear() {
    this.learning = this.learning.then(async () => {
      if (this.states.length < STATES_MAX) return;
      this.sandbox.stop(); // the next task restarts it
      this.forget();
      this.clearings++;
    });
  }

  /** Shows a notice while Python loads. It changes in few steps, because a screen reader reads each one. */
  async loadPython() {
    let [text, shown] = ["", new AbortController()];
    const show = (/** @type {number} */ share) => {
      const next = share < 1 ? `Loading Python: ${Math.floor(share * 5) * 20} %` : "Starting Python…";
      if (next === text) return;
      shown.abort();
      [text, shown] = [next, new AbortController()];
      notice(text, { stays: true, signal: shown.signal });
    };
    await this.sandbox.load("python", show).finally(() => shown.abort());
  }

  /** @param {Scenario} scenario @param {number} to_ms */
  async learnNow(scenario, to_ms) {
    if (programsOf(scenario).some(({ language }) => language === "python")) await this.loadPython();
    const known = this.sandbox.port && this.life === this.sandbox.lives ? this.count : 1;
    const { states } = await this.sandbox.ask("learn", { scenario, to_ms, known });
    if (known === 1) {
      this.life = this.sandbox.lives;
      this.base = this.states.length - 1;
      this.count = 1;
    }
    for (const state of states)
      this.add({ ...state, next: 0, before: state.before === 0 ? 0 : state.before + this.base });
    this.count += states.length;
  }
}

export const known = new KnownStates();

/**
 * Computes a whole run before the page shows it. The user must first confirm code that is not trusted yet.
 * @param {Scenario} scenario
 */
export async function prepareRun(scenario) {
  await confirmCode(scenario);
  await computeRun(scenario);
}

/** Computes a whole run without asking the user. @param {Scenario} scenario */
export async function computeRun(scenario) {
  known.clear();
  await known.learn(scenario, (scenario.until_ms ?? 5000) + AHEAD_MS);
}

/**
 * Creates a run that replays known states. It has the same methods as any other simulation.
 * @param {new (scenario: Scenario) => Simulation} Simulation
 * @param {Scenario} scenario
 * @returns {Simulation}
 */
export function shownRun(Simulation, scenario) {
  const run = new ShownRun(Simulation, scenario);
  return new Proxy(run.inner, {
    get: (_, name) => {
      const owner = name in run ? run : run.inner;
      const found = Reflect.get(owner, name);
      if (typeof found !== "function") return found;
      if (owner === run) return found.bind(run);
      return (/** @type {unknown[]} */ ...args) => run.watch(() => found.apply(owner, args));
    },
  });
}

class ShownRun {
  /** @param {new (scenario: Scenario) => Simulation} Simulation @param {Scenario} scenario */
  constructor(Simulation, scenario) {
    this.Simulation = Simulation;
    this.clearings = known.clearings;
    /** Whether this run has used a state that is not known yet. Its hidden copies share the states, but not this. */
    this.lacks = false;
    this.inner = this.watch(() => new Simulation(scenario));
    /** The virtual time up to which the states are known. */
    this.until = (scenario.until_ms ?? 5000) + AHEAD_MS;
    this.learning = false;
    /** The error that kept the sandbox from computing more states. @type {Error | null} */
    this.failure = null;
    this.gone = false;
    /** @type {(corrected: boolean) => void} */
    this.notify = () => {};
    if (this.lacks) this.learnMore();
  }

  get isForgotten() {
    return this.clearings !== known.clearings;
  }

  /** Calls the simulator, and notes whether it lacks a state. @template T @param {() => T} call @returns {T} */
  watch(call) {
    known.lacks = false;
    try {
      return call();
    } finally {
      this.lacks ||= known.lacks;
    }
  }

  /** @param {ShownRun["notify"]} listener */
  onUpdate(listener) {
    this.notify = listener;
  }

  /** @param {number} id */
  node(id) {
    return this.watch(() => nodeWithChanges(known, this.inner, id));
  }

  /** The walk through a node's latest step; null if the node is down. @param {number} id */
  async walk(id) {
    const past = this.watch(() => pastOf(known, this.inner, id));
    return past && known.walk(past);
  }

  free() {
    this.gone = true;
    this.inner.free();
  }

  copy() {
    const copy = shownRun(this.Simulation, this.inner.scenario());
    copy.explain();
    copy.seek_ms(this.inner.now_ms);
    return copy;
  }

  /** @param {number} ms */
  advance_ms(ms) {
    const { now_ms } = this.inner;
    if (this.failure && (this.lacks || now_ms >= this.until)) throw this.failure;
    if (now_ms + ms > this.until - AHEAD_MS / 2) this.learnMore();
    if (!this.lacks) this.watch(() => this.inner.advance_ms(Math.max(0, Math.min(ms, this.until - now_ms))));
    if (this.lacks) this.learnMore();
  }

  /** @param {number} ms */
  seek_ms(ms) {
    this.watch(() => this.inner.seek_ms(Math.min(ms, this.until)));
    if (this.lacks) this.learnMore();
  }

  step() {
    if (this.inner.now_ms >= this.until || this.lacks) {
      this.learnMore();
      return true;
    }
    const moved = this.watch(() => this.inner.step());
    if (this.lacks) this.learnMore();
    return moved;
  }

  /** @param {Action} action */
  apply(action) {
    const cut = this.watch(() => this.inner.apply(action));
    this.until = this.inner.now_ms;
    this.failure = null;
    this.learnMore();
    return cut;
  }

  learnMore() {
    if (this.learning || this.failure) return;
    this.learning = true;
    void this.learn()
      .catch((error) => (this.failure = error))
      .finally(() => (this.learning = false));
  }

  async learn() {
    const { now_ms } = this.inner;
    const scenario = this.inner.scenario();
    const until = now_ms + 2 * AHEAD_MS;
    await known.learn(scenario, until);
    if (this.gone) return;
    // The user may have acted meanwhile. Those actions are in the script, and the next call computes their states.
    const now = this.inner.scenario();
    const corrected = this.lacks;
    const next = new this.Simulation(now);
    this.lacks = false;
    next.explain();
    this.watch(() => next.seek_ms(this.inner.now_ms));
    this.inner.free();
    this.inner = next;
    this.until = until;
    if (this.lacks) setTimeout(() => this.learnMore()); // after this call has finished
    this.notify(corrected);
  }
}
