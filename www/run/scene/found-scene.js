// Shows a run that a search has found in the protocol's picture, at its violation or at its end.

import { duration } from "../../lib/format.js";
import { LONG_WAIT_MS } from "../clients.js";
import { STEADY } from "../player/pace.js";
import { Scene } from "../scene.js";

/** The playing time of a whole run, in real milliseconds. */
const PLAYS_MS = 15_000;
/** Where another picture than the protocol's first one shows a violation best: the picture, by property. @type {Record<string, string>} */
const PICTURES = {
  "leader append-only": "logs",
  "log matching": "logs",
  "leader completeness": "logs",
  "state machine safety": "logs",
  "acknowledged is never lost": "logs",
  "mutual exclusion at the resource": "leases",
  "a lease lasts while its holder trusts it": "leases",
  "deadlocks are real": "waits",
  "no deadlock outlives its detection": "waits",
};

export class FoundScene extends Scene {
  /** The note on a client that gets no response, or "". */
  waitNote = "";

  constructor() {
    super(document.createElement("div"), { moves: true, quiet: true });
    this.host.classList.add("found-scene");
  }

  /**
   * Opens a run at its first violation, or else at its end. Throws if that fails.
   * @param {Scenario} scenario
   * @param {{ isSilent?: boolean, property?: string }} [how] `isSilent`: whether the violation is a missing response.
   *   `property`: only its violations count
   */
  async show(scenario, { isSilent = false, property } = {}) {
    const until_ms = Number(scenario.until_ms);
    const problem = await this.open(scenario, { ahead_ms: until_ms });
    const { session } = this;
    if (problem || !session) throw new Error(problem);
    const { player } = session;
    if (isSilent) this.callbacks.followed = () => this.markWaiting(player);
    session.pauseAtViolations();
    session.setSpeed(Math.max(STEADY, until_ms / PLAYS_MS));
    this.restart = () => {
      session.seek(0);
      session.play();
    };
    const first = player.violations.find(({ invariant }) => !property || invariant === property);
    this.state.set({ picture: PICTURES[first?.invariant ?? ""] ?? "" });
    if (first) session.seekEvent(first.event);
    else session.seek(until_ms);
  }

  /** Marks the client whose request has had no response for a long time. @param {Player} player */
  markWaiting({ longestWait: { client, ms } }) {
    const note = ms >= LONG_WAIT_MS ? `No response for ${duration(ms)}` : "";
    if (note === this.waitNote) return;
    this.waitNote = note;
    const part = `client ${client}`;
    this.state.set(note ? { notes: { [part]: note }, wrong: [part] } : { notes: {}, wrong: [] });
  }
}
