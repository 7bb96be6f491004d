// A user who plays at random. After each move it checks the laws that must hold at that point.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { isConnection } from "../../../www/run/clients.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { StepLogs } from "../../../www/run/story/step-log.js";
import { judgeRun } from "../../common/oracle.js";
import { randomKey, randomMove } from "../../common/random-moves.js";
import { checkWords } from "../../common/truth.js";
import { assertSame, futureIn, momentIn, pictureIn, seenIn, wordsIn } from "./seen.js";
import { Tab } from "./tab.js";

const [UNDO, REDO, NEXT, BACK] = ["Ctrl+Z", "Ctrl+Shift+Z", "ArrowDown", "ArrowUp"];

/** A tab that opens at a distant moment reads only the last events, so its list may be shorter. */
const withListOf = (tab, shown) =>
  tab.director.hasEarlierStops ? { ...shown, words: { ...shown.words, list: wordsIn(tab).list } } : shown;

/** The user's entries without their times. A request waits for its client's earlier one, so other gestures may overtake it. */
const gesturesIn = ({ scenario: { script = [] }, origins = [] }) =>
  script.filter((_, k) => origins[k] === "user").map((it) => ({ ...it, at_ms: 0, after: 0 }));

export class RandomUser {
  /** What the user has done, for the message of a failure. */
  log = [];
  /** What was seen before and after each change that can still be undone. */
  changes = [];

  constructor(tab, random, oracle) {
    Object.assign(this, { tab, random, oracle });
  }

  press(key) {
    this.log.push(`${key} at ${this.tab.player.now} ms`);
    this.tab.press(key);
  }

  /** Makes a random move. Returns whether the session has taken it. */
  move() {
    const move = randomMove(this.tab, this.random);
    if (!move) return false;
    const { label, actions, ...settings } = move;
    return this.change(
      `${label}: ${JSON.stringify(actions ?? settings)}`,
      () => this.tab.session.perform(actions ?? settings),
      actions,
    );
  }

  /** `make` changes the run, or returns why it cannot. */
  change(label, make, actions) {
    const { tab } = this;
    const { player } = tab;
    const [before, branch, { shownTo }] = [seenIn(tab), player.current, player];
    const [branches, old] = [player.branches.length, player.scenario.script];
    this.log.push(`at ${player.now} ms, ${label}`);
    const refusal = make();
    tab.draw();
    if (refusal) {
      assertSame(seenIn(tab), before, `A refused move changes nothing: ${refusal}`);
      return false;
    }
    this.changes.push({ before, after: seenIn(tab), branches });
    assert.ok(player.canUndo && !player.canRedo, "A new move can be undone, and leaves nothing to redo");
    if (!actions) return true;
    assert.equal(player.now, before.moment.now, "An action takes no time");
    assert.equal(
      player.current !== branch,
      shownTo > player.position,
      "Only an action in the past begins a branch",
    );
    if (player.current !== branch)
      assertSame(
        player.branches.find(({ id }) => id === branch).scenario.script,
        old,
        "The old run stays as it was",
      );
    if (player.queued.length === 0) {
      const { last } = tab.director.free.log;
      assert.ok(tab.director.free.stop?.isByUser, "An action is a step of the user");
      // To add a client, or to deliver a message by hand, only sets the stage.
      if (actions.some((action) => action.do !== "deliver" && !isConnection(action)))
        assert.equal(last.at(-1)?.place.now, player.now, "The list has the last action");
    }
    return true;
  }

  /** Moves in time, by keys or by playing. */
  wander() {
    const { tab, random } = this;
    for (let presses = Math.floor(random() * 5); presses > 0; presses--) this.press(randomKey(random));
    if (random() < 0.7) return;
    const { now } = tab.player;
    this.press("Space");
    tab.watch(3 + random() * 20);
    if (tab.player.playing) this.press("Space");
    assert.ok(tab.player.now > now || tab.player.violationNow, "Play lets time pass");
    const paused = momentIn(tab);
    tab.draw();
    assertSame(momentIn(tab), paused, "Pause stops time");
  }

  /** The words are true, and the list tells only the past, in order. */
  checkScreen() {
    const { tab, oracle } = this;
    const { player, director, view, story } = tab;
    if (director.tour.isOn) return;
    const { stop, log, passed } = director.free;
    const drawn = { picture: tab.session.picture, size: "laptop", drawing: tab.drawing };
    checkWords({ stop, view, director }, story, momentOf(player, story));
    judgeRun(oracle, { player, view, stop }, story, [drawn]);
    if (stop) assert.equal(story.headline, stop.headline, "At a step, the headline tells that step");
    for (const rows of [log.actions, log.rows]) {
      const indexes = rows.map((row) => passed.indexOf(row.stop));
      assert.ok(
        indexes.every((index, k) => index > (indexes[k - 1] ?? -1)),
        "The list has past steps, in order",
      );
    }
    const newest = director.free.news.findLast(({ listed }) => listed);
    const low = new StepLogs({ hasRows: ({ rows }) => rows.length <= 2 }).after(director.free.news);
    for (const { actions, rows, explained } of newest ? [log, low] : []) {
      const stops = rows.map((row) => row.stop);
      assert.ok(
        [actions.at(-1)?.stop, stops.at(-1)].includes(newest),
        "The list has the newest step, also in a low box",
      );
      assert.ok(!explained || stops.includes(explained), "The list has the explained step");
      if (stops.some(({ broken }) => broken))
        assert.ok(explained.broken, "A violation is the explained step");
    }
    assert.equal(director.listedStops.at(-1), newest, "The list is made of these steps");
  }

  /** Next goes to the first step ahead, whether it glides or jumps, and Back returns. */
  checkSteps() {
    const { tab } = this;
    const { free } = tab.director;
    const from = free.stop && seenIn(tab);
    const count = free.passed.length;
    this.press(NEXT);
    if (!from || !free.stop || tab.player.switches.traffic) return;
    assert.equal(free.passed.length, count + 1, "Next passes no step");
    const next = momentIn(tab);
    this.press(BACK);
    assertSame(
      [momentIn(tab), wordsIn(tab)],
      [from.moment, from.words],
      "Back returns to the step before Next",
    );
    tab.session.step(1);
    tab.draw();
    assertSame(momentIn(tab), next, "Next arrives at the same step with and without motion");
  }

  /** Undoes some changes and redoes them. Between any two, the user may go to another time. */
  checkUndo(count = this.changes.length) {
    const { tab } = this;
    const changes = this.changes.slice(this.changes.length - count);
    for (const { before, branches } of changes.toReversed()) {
      this.press(UNDO);
      assertSame(seenIn(tab), before, "Undo returns to the run and the moment before the change");
      assert.equal(tab.player.branches.length, branches, "Undo removes the branch that the change has begun");
    }
    for (const change of changes) {
      // In a ready scenario, Next may go to another step of the same moment, or load another script.
      const isBack = this.random() < 0.5 || tab.director.tour.isOn;
      this.press(isBack ? "ArrowLeft" : NEXT);
      change.branches = tab.player.branches.length;
      this.press(REDO);
      assertSame(seenIn(tab), change.after, "Redo gives the run and the moment after the change");
    }
    assert.ok(!tab.player.canRedo, "Each change is redone once");
  }

  /** Somebody else opens the link. That tab has computed nothing in advance, so it also shows what this one has cached wrongly. */
  async checkLink() {
    const { tab } = this;
    // A waiting request is part of the script, so a link has it only from the time at which it is sent.
    const hasPicture = tab.player.isOwn && tab.player.queued.length === 0;
    const shownIn = (each) => ({
      ...seenIn(each),
      picture: hasPicture ? pictureIn(each) : each.session.picture,
    });
    const shown = shownIn(tab);
    const other = await Tab.open(await tab.session.link());
    assertSame(shownIn(other), withListOf(other, shown), "A link gives the same moment");
    assert.ok(
      !other.opensPlaying && !other.player.canUndo,
      "A link opens paused, and its actions are its author's",
    );
    other.close();
    assert.deepEqual([...other.storage.local.keys()], [], "A link does not replace one's own cluster");
    tab.draw();
  }

  async checkReload() {
    const shownIn = (tab) => ({
      ...seenIn(tab),
      picture: pictureIn(tab),
      switches: tab.player.switches,
      canAct: tab.session.canAct,
      canUndo: tab.player.canUndo,
    });
    const shown = shownIn(this.tab);
    const { isOwn, branch } = this.tab.player;
    this.log.push("Reload");
    const tab = (this.tab = await this.tab.reload());
    this.changes = [];
    assertSame(
      shownIn(tab),
      { ...withListOf(tab, shown), canUndo: branch.origins.includes("user") },
      "A reload gives the same moment",
    );
    assert.ok(!tab.opensPlaying, "A paused run stays paused");
    if (!isOwn) return;
    const other = await Tab.open(tab.storage.location.hash, { local: new Map(tab.storage.local) });
    other.player.seekPlace(tab.player.place);
    assertSame(
      [momentIn(other), futureIn(other)],
      [shown.moment, shown.future],
      "A new tab has one's own cluster",
    );
    other.close();
    tab.draw();
  }

  /** After a reload only the script is left, and undo takes whole gestures out of it. */
  checkUndoAfterReload() {
    const { tab } = this;
    const gestures = () => gesturesIn(tab.player.branch).length;
    const [count, { origins }, { script }] = [gestures(), tab.player.branch, tab.player.scenario];
    if (count === 0) return;
    const last = origins.lastIndexOf("user");
    const { id, parent, fork_ms } = tab.player.branch;
    const left = gesturesIn(tab.player.branch);
    this.press(UNDO);
    if (tab.player.current !== id) {
      for (const kept of gesturesIn(tab.player.branch)) {
        const at = left.findIndex((it) => isDeepStrictEqual(it, kept));
        if (at >= 0) left.splice(at, 1);
      }
      assert.ok(left.length <= 1, "Undo leaves a branch only if its parent lacks just one gesture");
      return assertSame([tab.player.current, tab.player.now], [parent, fork_ms], "It returns to the parent");
    }
    // The time just before an event is no place of a run, so undo may end at the event before.
    const { now, position, simulation } = tab.player;
    const times = [now, simulation.trace(position, position + 1)[0]?.at_ms];
    assertSame(
      [gestures(), times.includes(script[last].at_ms)],
      [count - 1, true],
      "Undo after a reload takes back the last gesture",
    );
    assert.ok(!tab.player.branch.origins.slice(last).includes("gesture"), "Undo takes back all of a gesture");
  }

  /** An action in the past, and then the old branch again. */
  checkBranch() {
    const { tab } = this;
    const { player } = tab;
    this.press(NEXT);
    const [old, id, { place }] = [seenIn(tab), player.current, player];
    this.press(BACK);
    if (!this.move() || player.current === id) return;
    this.checkUndo(1);
    const { now } = player;
    this.log.push("Show the old branch");
    tab.session.showBranch(id);
    this.changes = [];
    assert.equal(player.now, now, "Another branch opens at the same time");
    player.seekPlace(place);
    tab.draw();
    assertSame(seenIn(tab), old, "The old branch has the old run");
  }

  async play(moves) {
    for (let k = 0; k < moves; k++) {
      const isTaken = this.move();
      this.checkScreen();
      if (this.tab.director.tour.isOn) continue;
      if (k % 2 === 0) this.checkSteps();
      this.wander();
      if (isTaken && this.random() < 0.3) this.checkUndo(1);
      this.checkScreen();
    }
    if (!this.tab.player.touched) return;
    await this.checkLink();
    this.checkUndo();
    this.checkBranch();
    if (this.random() < 0.5) this.wander();
    await this.checkReload();
    this.checkUndoAfterReload();
    this.checkScreen();
  }
}
