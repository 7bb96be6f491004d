// Keeps some of a player's branches: those of the own cluster, or those of changed scenarios.
//
// Each tab has its own copy in `sessionStorage`, which a reload restores. Each change also goes to an item of the store. A new
// tab goes on with the cluster that was changed last, and writes to the same item, so that copies do not pile up. Suppose that
// tab B has done so with the item of tab A. Then A finds at its next change that the item is not as it left it, and begins
// an item of its own.

import { recall, remember } from "../../lib/session.js";
import { hashOf } from "../../lib/text.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { itemOf } from "../../lib/work/store.js";
import { isWorkedOn } from "../player/branches.js";
import { readSnapshot, snapshotOf } from "../player/snapshot.js";
import { asked, changedRuns, clusters, protocolOf, readRuns } from "./stored-runs.js";

/** @import { Player } from "../player/player.js" */
/** @import { StoredRuns } from "./stored-runs.js" */

/** A change is stored after at most this long, in real milliseconds. */
const DELAY_MS = 1000;

const freshId = () => Math.random().toString(36).slice(2, 10);
/** @param {unknown} runs */
const printOf = (runs) => hashOf(JSON.stringify(runs));

export class KeptRun {
  /** The tab's item in the store, or "". `print` is the item's hash as the tab knows it, and `time` says since when. */
  item = { id: "", print: "", time: Date.now() };
  writer = freshId();
  /** The branch that was shown last, with its place and its address. @type {{ id: number, snapshot: import("../player/snapshot.js").Snapshot, hash?: string } | null} */
  last = null;
  /** The parts of the branches that were stored last. A change replaces a part, and never alters it. @type {unknown[]} */
  stored = [];
  /** The id of the branch that the tab's copy names as shown. @type {number | undefined} */
  listed = undefined;
  /** The size of the shown branch when it was stored last, in characters. */
  size = 0;
  /** Whether a run is being opened, and so does not count as changed. */
  isOpening = false;
  /** Whether the tab's copy could not be read. */
  isDamaged = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer = undefined;

  /** Gives the player the branches that this tab had before a reload. @param {Player} player @param {boolean} isOwn */
  constructor(player, isOwn) {
    this.player = player;
    this.isOwn = isOwn;
    this.shelf = isOwn ? clusters : changedRuns;
    this.key = `${this.shelf.kind.name}-${player.info.name}`;
    /** The place changes far more often than the branches, so the shown branch has a key of its own. */
    this.shownKey = `synod-${isOwn ? "own" : "changed"}-${player.info.name}`;
    try {
      this.readTab();
    } catch {
      this.isDamaged = true;
    }
    player.watchers.add(() => this.keep());
    player.keepers.push(this);
    globalThis.addEventListener?.("pagehide", () => {
      // A run that plays for long changes its place without telling anybody.
      this.keep();
      this.flush();
    });
  }

  readTab() {
    const { id = "", print, time, writer, runs } = fieldsOf(recall(`synod-${this.key}`));
    const shown = recall(this.shownKey);
    this.item = { id: String(id), print: String(print), time: Number(time) || Date.now() };
    if (this.isDeleted) return;
    // After a crash, the store is ahead of `sessionStorage`.
    const there = this.shelf.list().find((each) => each.id === id);
    if (there && (!runs || (there.value.writer === writer && there.time > this.item.time)))
      return this.takeItem(there.id);
    if (!runs && !shown) return;
    // A tab of an earlier release has only the shown branch.
    const own = readRuns(runs ?? { branches: [shown], shown: 0 });
    Object.assign(own.branches[own.shown], shown);
    const isSame = (/** @type {StoredRuns} */ other) =>
      printOf(other.branches[other.shown].scenario) === printOf(fieldsOf(shown).scenario);
    const same = runs ? undefined : this.shelf.list().find(({ value }) => isSame(value));
    if (same) this.item = { id: same.id, print: printOf(same.value), time: Date.now() };
    this.take(readRuns(own));
    if (!this.item.id && fieldsOf(shown).touched) this.stored = [];
  }

  get isDeleted() {
    return itemOf(this.shelf.kind.name, this.item.id)?.json === null;
  }

  /** The id of an item that must take the place of the tab's runs; "" for none at all, and undefined if they stay. */
  get wanted() {
    const { key, item, isOwn, player, last } = this;
    if (asked.has(key)) return asked.get(key);
    if (!isOwn || (item.id && last && !this.isDeleted)) return undefined;
    if (this.isDeleted) return "";
    const all = this.shelf.list().filter(({ value }) => protocolOf(value) === player.info.name);
    const latest = all.find(({ id }) => id === item.id) ?? all.at(0);
    // An unchanged cluster gives way to work that is older than itself. Only a backup brings such work.
    return !last || (!last.snapshot.touched && latest && latest.time < item.time) ? latest?.id : undefined;
  }

  /** The snapshot that `wanted` would show. */
  get wantedSnapshot() {
    const runs = this.wanted ? this.shelf.get(this.wanted) : undefined;
    return runs?.branches[runs.shown];
  }

  /** Replaces the tab's runs by those of an item. They are in the store too, so nothing is lost. @param {string} id */
  takeItem(id) {
    const { player } = this;
    if (id) this.flush();
    asked.delete(this.key);
    const old = player.branches.filter((branch) => this.holds(branch));
    // The player drops its current run when it leaves that, unless the run has work in it.
    if (old.includes(player.branch))
      Object.assign(player.branch, { touched: false, draft: undefined, parent: null });
    player.branches = player.branches.filter((branch) => branch === player.branch || !old.includes(branch));
    const runs = this.shelf.get(id);
    [this.stored, this.listed] = [[], undefined];
    [this.item, this.last] = [{ id: runs ? id : "", print: printOf(runs), time: Date.now() }, null];
    if (runs) this.take(runs);
  }

  /** Drops the tab's runs, which do not open. @param {boolean} withItem whether the item becomes an earlier version too */
  discard(withItem) {
    const { item, shelf } = this;
    if (withItem) shelf.replace(item.id, null, "it failed to open");
    for (const key of [`synod-${this.key}`, this.shownKey]) remember(key, null);
    this.takeItem("");
    if (!withItem) this.item = item;
  }

  /** @param {StoredRuns} runs */
  take({ branches, shown, hash }) {
    const { player, isOwn } = this;
    const ids = player.adopt(
      branches.map((branch, id) => {
        const { name, scenario, end: end_ms, now: left_ms, parent = -1, fork_ms = 0 } = branch;
        const fields = { ...readSnapshot(branch, player.info.name), left_ms };
        return { ...fields, id, name, scenario, end_ms, fork_ms, isOwn, parent: parent < 0 ? null : parent };
      }),
    );
    this.last = { id: ids[shown], snapshot: { ...branches[shown], isOwn }, hash };
    this.stored = this.parts;
  }

  /** @param {Branch} branch */
  holds(branch) {
    return Boolean(branch.isOwn) === this.isOwn && !branch.isUnstored;
  }

  /** The branches to store. An unchanged cluster is one of them, although the player drops it when it shows another run. */
  get branches() {
    const { player, last, isOwn } = this;
    const worked = player.branches.filter((each) => this.holds(each) && isWorkedOn(player.branches, each.id));
    if (!isOwn || !last || last.snapshot.touched || worked.some(({ id }) => id === last.id)) return worked;
    const { id, snapshot } = last;
    return [...worked, { ...snapshot, id, parent: null, fork_ms: 0, end_ms: snapshot.end }];
  }

  get parts() {
    return this.branches.flatMap(({ scenario, draft, name }) => [scenario, draft, name]);
  }

  /**
   * Shows the last branch again. The player makes a new branch of it, which then takes the old one's place in the tree.
   * @param {() => void} show
   */
  resume(show) {
    const { player, last } = this;
    const all = player.branches;
    const old = all.find(({ id }) => id === last?.id);
    const isChanged = this.isChanged;
    player.branches = all.filter((branch) => branch !== old || branch === player.branch);
    this.isOpening = true;
    try {
      show();
    } catch (error) {
      player.branches = all;
      throw error;
    } finally {
      this.isOpening = false;
    }
    if (old) player.succeed(old, all);
    this.keep();
    if (!isChanged && (old || this.isOwn)) this.stored = this.parts;
  }

  get isChanged() {
    const { parts, stored } = this;
    return parts.length !== stored.length || parts.some((part, k) => part !== stored[k]);
  }

  /** Notes the shown branch, and stores soon. This runs after each change of the player, so it must be quick. */
  keep() {
    const { player, last } = this;
    if (this.isOpening || player.dead || !player.sim) return;
    const { branch } = player;
    const isLast = last?.id === branch.id;
    if (this.holds(branch) && (this.isOwn || isLast || branch.touched || branch.draft)) {
      const hash = this.isOwn ? undefined : isLast ? last.hash : globalThis.location?.hash;
      this.last = { id: branch.id, snapshot: player.snapshot(), hash };
    }
    if (this.last) this.timer ??= setTimeout(() => this.flush(), DELAY_MS);
  }

  flush() {
    if (this.timer === undefined) return;
    clearTimeout(this.timer);
    this.timer = undefined;
    const { shelf, writer, isChanged } = this;
    const runs = this.runsOf(this.branches);
    if (isChanged) {
      const isMine = this.item.id !== "" && printOf(shelf.get(this.item.id)) === this.item.print;
      const id = isMine ? this.item.id : `${this.player.info.name}-${freshId()}`;
      shelf.put(id, runs);
      [this.item, this.stored] = [{ id: runs ? id : "", print: printOf(runs), time: Date.now() }, this.parts];
    }
    if (isChanged || this.listed !== this.last?.id) {
      const [key, item] = [`synod-${this.key}`, { ...this.item, writer }];
      if (!remember(key, { ...item, runs })) remember(key, item);
      this.listed = this.last?.id;
    }
    const shown = runs?.branches[runs.shown] ?? null;
    this.size = JSON.stringify(shown).length;
    if (!remember(this.shownKey, shown)) remember(this.shownKey, null);
  }

  /** @param {Branch[]} branches @returns {StoredRuns | null} */
  runsOf(branches) {
    const { last, writer } = this;
    if (branches.length === 0) return null;
    const stored = branches.map((branch) => {
      const { id, name, end_ms: end, left_ms: now = end, fork_ms } = branch;
      const parent = branches.findIndex((other) => other.id === branch.parent);
      const snapshot = id === last?.id ? last.snapshot : snapshotOf({ branch, position: 0, now, end });
      return { ...snapshot, name, ...(parent >= 0 && { parent, fork_ms }) };
    });
    const shown = branches.findIndex(({ id }) => id === last?.id);
    return { branches: stored, shown: shown < 0 ? stored.length - 1 : shown, hash: last?.hash, writer };
  }

  /**
   * Moves a branch that leaves the player to the earlier versions. Returns whether it is kept.
   * @param {Branch} branch
   * @param {string} cause
   */
  setAside(branch, cause) {
    const runs = this.holds(branch) && this.runsOf([branch]);
    if (runs) this.shelf.keepEarlier(`${this.key}-${printOf(runs)}`, runs, cause);
    return Boolean(runs);
  }
}
