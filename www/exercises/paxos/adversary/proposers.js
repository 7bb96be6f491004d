// How the adversary of Paxos makes a node propose. A class proposes once for each request. Handlers go on by their timer.

import { nodesListed } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { View } from "./view.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/**
 * What the last clients of a run wait for. `isReached` also lets them ask again.
 * @typedef {{ isReached: () => boolean, isHopeless: () => boolean, what: string, request?: import("../../judge/search/request.js").Request }} Goal
 */

/** The adversary waits so long for one attempt. An attempt may sleep, and may wait for each silent node in turn. */
const ATTEMPT_MS = 5000;
/** A class that tries again by itself gets so many ballots in one round, and as many more if it is refused. */
const TRIES_MAX = 2;
/** Acceptors that know the chosen value may refuse all ballots. So a proposer gets only so many attempts then. */
const LATE_ATTEMPTS_MAX = 6;
/** After so much silence, the adversary ends a proposer's pause. Its earlier faults may have made that pause very long. */
const SILENCE_MS = 2000;
const LONG_PAUSE_MS = 600_000;
const RETRY_MS = 50;

/** Lets time pass on all clocks, which is quicker than waiting. @param {LiveRun} run @param {number} ms */
export function skipTime(run, ms) {
  for (const node of range(run.nodes)) run.skew(node, ms);
}

export class ClassProposers {
  /** @readonly */
  isClass = true;

  /** @param {LiveRun} run @param {boolean} [overlaps] whether a node may get a request while it proposes */
  constructor(run, overlaps = false) {
    this.run = run;
    this.overlaps = overlaps;
    this.view = new View(run, true);
  }

  /** Begins an attempt. @param {number} node @param {Json} value */
  begin(node, value) {
    if (!this.overlaps) this.follow(node);
    const request = this.run.request(node, { propose: value, once: true });
    this.run.wait(1);
    return request;
  }

  /** Begins the next attempt. @param {number} node @param {Json} value */
  retry(node, value) {
    this.begin(node, value);
  }

  /** Waits until the attempt has ended, or should stop. A restart ends one that goes on and on. Returns whether it was in time. @param {number} node */
  follow(node, shouldStop = () => false) {
    const { run, view } = this;
    const proposer = view.proposers[node];
    const { refusals } = view;
    const isOver = () => proposer.open === 0 || shouldStop();
    const isLooping = () => proposer.tries > TRIES_MAX + Math.min(TRIES_MAX, view.refusals - refusals);
    const isInTime = run.until(() => isOver() || isLooping(), ATTEMPT_MS);
    if (!isOver()) run.restart(node);
    return isInTime;
  }

  /** Keeps a node from competing with the last proposer. @param {number} node */
  silence(node) {
    this.follow(node);
  }

  /**
   * Lets a node propose until a value is chosen and the node has had its chance to hear of it.
   * @param {number} node @param {Json} value @returns {Goal}
   */
  insist(node, value) {
    const { run, view } = this;
    const proposer = view.proposers[node];
    const isHopeless = limitBallots(view, 30);
    let [attempts, ended_ms] = [1, Infinity];
    let { refusals, earlyRefusals } = view;
    let { ballots } = proposer;
    const request = this.begin(node, value);
    const isReached = () => {
      if (proposer.open > 0) {
        if (Math.round(run.now - proposer.sent_ms) === SILENCE_MS) skipTime(run, LONG_PAUSE_MS);
        return false;
      }
      if (view.chosen.length > 0 && (view.refusals === refusals || attempts > LATE_ATTEMPTS_MAX)) return true;
      ended_ms = Math.min(ended_ms, run.now);
      // An attempt that has asked nobody, or was refused without a higher ballot, may only need time.
      const needsTime = proposer.ballots === ballots || view.earlyRefusals > earlyRefusals;
      if (run.now < ended_ms + RETRY_MS * (needsTime ? attempts : 1)) return false;
      [attempts, ended_ms, ballots] = [attempts + 1, Infinity, proposer.ballots];
      ({ refusals, earlyRefusals } = view);
      this.begin(node, value);
      return false;
    };
    return { isReached, isHopeless, request, what: `node ${node} to get a value chosen` };
  }
}

export class HandlerProposers {
  /** @readonly */
  isClass = false;

  /** @param {LiveRun} run */
  constructor(run) {
    this.run = run;
    this.view = new View(run, false);
  }

  /** A node may put a request aside, or be busy with an earlier one. Then its timer begins the attempt. @param {number} node @param {Json} value */
  begin(node, value) {
    const proposer = this.view.proposers[node];
    const { ballots } = proposer;
    const request = this.run.request(node, { propose: value });
    this.run.wait(1);
    if (proposer.ballots === ballots && request.replies.length === 0) this.run.timeout(node);
    return request;
  }

  /** @param {number} node @param {Json} value */
  retry(node, value) {
    if (this.view.proposers[node].open === 0 || !this.run.timeout(node)) this.begin(node, value);
  }

  /** An attempt has ended when no message is under way. @param {number} _node */
  follow(_node, shouldStop = () => false) {
    this.run.until(() => shouldStop() || this.run.isQuiet, 150);
    return true;
  }

  /** @param {number} node */
  silence(node) {
    if (this.view.proposers[node].open > 0) this.run.restart(node);
  }

  /** Asks a node, and some others, for the chosen value. A client asks again if it hears nothing. @param {number} node @param {Json} value @param {number[]} [others] @returns {Goal} */
  insist(node, value, others = []) {
    const { run } = this;
    const nodes = [node, ...others];
    const requests = nodes.map((each) => run.request(each, { propose: value }));
    const isReached = () => {
      const waiting = requests.findIndex(({ isAnswered }) => !isAnswered);
      if (waiting >= 0 && run.now - requests[waiting].call_ms >= SILENCE_MS) {
        run.timeout(nodes[waiting]);
        requests[waiting] = run.request(nodes[waiting], { propose: value });
      }
      return waiting < 0;
    };
    return {
      isReached,
      isHopeless: limitBallots(this.view, 100 + 200 * others.length),
      what: `an answer from ${nodesListed(nodes)}`,
      request: requests[0],
    };
  }
}

/** Returns a test for too many further ballots. A proposer that only counts up needs as many as its rivals have used. @param {View} view @param {number} spare */
function limitBallots({ proposers }, spare) {
  const total = () => proposers.reduce((sum, { ballots }) => sum + ballots, 0);
  const limit = 3 * total() + spare;
  return () => total() > limit;
}

/** @typedef {ClassProposers | HandlerProposers} Proposers */
