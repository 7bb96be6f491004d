// "Your own cluster" of one system: it opens the run, keeps it over a reload, and warns near its limits. It draws nothing.

import { SCRIPT_MAX, scriptOf } from "../player/script.js";
import { KeptRun } from "./kept-run.js";
import { Planner } from "./planner.js";
import { OWN_TITLE, ownScenario } from "./scenario.js";
import { restoreSnapshot } from "../player/snapshot.js";

/** @import { Player } from "../player/player.js" */

/** The share of a limit at which the warning begins. */
const NEAR = 0.8;
/** The size of a run that a link can still hold, in characters. */
const LINK_SIZE_MAX = 1_000_000;

export class OwnCluster {
  /** @param {Player} player @param {Pick<View, "play">} view */
  constructor(player, { play }) {
    if (!play) throw new Error(`${player.info.name} has no cluster of one's own`);
    this.player = player;
    this.play = play;
    this.kept = new KeptRun(player, true);
    player.edits.planner = new Planner(play);
  }

  get isShown() {
    return this.player.isOwn;
  }

  /** Whether `open` has nothing to do. */
  get isOpen() {
    return this.isShown && this.kept.wanted === undefined;
  }

  /** What `open` is going to restore, if anything. */
  get comingSnapshot() {
    const { kept } = this;
    if (kept.wanted !== undefined) return kept.wantedSnapshot;
    return this.isShown ? undefined : kept.last?.snapshot;
  }

  /** Shows the kept run, or else a new one. Returns a sentence if a kept run was damaged, or "". */
  open() {
    const { player, kept } = this;
    if (this.isOpen) return "";
    let { isDamaged } = kept;
    kept.isDamaged = false;
    let isRestored = false;
    // If the tab's copy fails, the store has another one.
    for (const isLastTry of [kept.wanted !== undefined, true]) {
      const { wanted } = kept;
      if (wanted !== undefined) kept.takeItem(wanted);
      const { last } = kept;
      if (!last) break;
      try {
        kept.resume(() => restoreSnapshot(player, last.snapshot, false));
        isRestored = true;
      } catch {
        isDamaged = true;
        // A run that makes the simulator fail must not come back by itself.
        kept.discard(isLastTry || player.dead !== "");
      }
      if (isRestored || isLastTry || player.dead) break;
    }
    if (player.dead) throw new Error(player.dead);
    if (!isRestored) kept.resume(() => this.begin());
    player.pause();
    if (!isDamaged) return "";
    return `Synod could not read your saved cluster, and has opened ${isRestored ? "another copy" : "a new one"}.`;
  }

  /**
   * Begins a new run. If the user has changed the old one, it remains as a branch.
   * @param {Scenario} [scenario] the default is the system's own
   * @param {string[]} [names] see `Branch`
   */
  startFresh(scenario, names) {
    this.begin(scenario && { ...scenario, title: OWN_TITLE }, names);
    this.player.pause();
  }

  /** Goes on with a run from another page. If the user has changed the old one, it remains as a branch. @param {unknown} snapshot */
  takeOver(snapshot) {
    restoreSnapshot(this.player, snapshot, false);
  }

  /** @param {Scenario} [scenario] @param {string[]} [names] */
  begin(scenario = ownScenario(this.player.info.name, this.play), names = undefined) {
    const { player } = this;
    const at_ms = scenario.open_ms ?? 0;
    // The script only sets the cluster up, so no action stops it.
    player.load(scenario, { at_ms, fields: { isOwn: true, keepsScript: true, names } });
    // The page never shows a run before the events at its time.
    player.seek(at_ms);
  }

  get switches() {
    return this.player.switches;
  }

  /** @param {keyof import("./types").Switches} name @param {boolean} isOn */
  setSwitch(name, isOn) {
    const { switches } = this;
    if (this.isShown && switches[name] !== isOn)
      this.player.edits.make({ switches: { ...switches, [name]: isOn } });
  }

  /** The limit that the run is near, if any. A fresh start helps with each. @returns {import("./types").LimitWarning | null} */
  get warning() {
    const { player, kept } = this;
    if (!this.isShown || player.dead) return null;
    const { used, budget } = player.simulation.progress();
    if (used >= budget) return { kind: "events", text: "This run has reached the simulator’s limit." };
    if (used >= NEAR * budget) return { kind: "events", text: "This run is close to the simulator’s limit." };
    if (scriptOf(player.branch).length >= NEAR * SCRIPT_MAX)
      return { kind: "script", text: "This run has nearly as many actions as a run can have." };
    if (kept.size >= NEAR * LINK_SIZE_MAX)
      return { kind: "link", text: "This run is getting too long for a link." };
    return null;
  }
}
