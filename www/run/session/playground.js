// The session of the playground. It adds the runs that outlast a reload, the user's own cluster, links, and the way from one
// lesson to the next. The page has one for each protocol, which stays as the user left it while another one is shown.

import { counted } from "../../lib/format.js";
import { errorWords } from "../../lib/notices.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { resizedSites } from "../catalog/sites.js";
import { lessonFields } from "../links/place.js";
import { ownHash, routeHash, withFields } from "../links/route.js";
import { packRun } from "../links/share.js";
import { TIMELINE, pictureName } from "../picture/paint.js";
import { KeptRun } from "../play/kept-run.js";
import { OwnCluster } from "../play/own-cluster.js";
import { replay } from "../player/replay.js";
import { isByUser, itemsFrom, withItems } from "../player/script.js";
import { playOf } from "../player/shared.js";
import { restoreSnapshot } from "../player/snapshot.js";
import { divergedAt, freeName, isWorkedOn, without } from "../player/branches.js";
import { contains } from "../player/selector.js";
import { scenarioOf } from "../story/director.js";
import { fixOf } from "../story/rules.js";
import { keptSpeed, prefersStillness } from "../player/pace.js";
import { galleryOrder, lessonsOf } from "../story/lessons.js";
import { differingSettings } from "../words/settings.js";
import { Inspection } from "./inspection.js";
import { NoReturnSearch } from "./no-return.js";
import { Session } from "./session.js";

/** A lesson, and the index of its rule that is left out or put back; -1 for none. @typedef {{ lesson: Lesson, rule: number }} Variant */
/** @typedef {{ href: string, label: string }} Link */
/** A row of "Six ways to agree". @typedef {{ name: string, title: string, deeper: Link, cells: Record<string, { until_ms?: number, also?: Link }> }} Situation */
/** What a panel needs of the session. @template {keyof PlaygroundSession} K @typedef {Readonly<Pick<PlaygroundSession, K>>} Part */

/**
 * A comparison goes on at least this long after the user's last action, to show its effect. In virtual milliseconds. The
 * client of the traffic may need a second to find a node that runs, and that must not look like an outage without end.
 */
const EFFECT_MS = { quiet: 1000, traffic: 4000 };

export class PlaygroundSession extends Session {
  /** The protocol's ready scenarios, once they have arrived. @type {Lesson[]} */
  lessons = [];
  /** The lessons that Next has left, so that Back can return. @type {{ from: Variant, to: Variant }[]} */
  #trail = [];
  /** Whether the run was playing when the user left it. */
  #resumes = false;
  /** Stores the runs that the user changes, apart from the own cluster. */
  #changed;
  /** @type {Situation | null} */
  #situation = null;
  /** The picture that the timeline has replaced. */
  #pictureBefore = "";
  inspection = new Inspection(this.player);
  noReturn = new NoReturnSearch(this.player);

  /**
   * @param {ProtocolInfo} info
   * @param {Partial<import("./session.js").Listener>} [listener]
   * @param {boolean} [isFramed] a frame stores no changed runs
   */
  constructor(info, listener, isFramed = false) {
    super(info, listener);
    this.pauseAtViolations();
    this.followsCaption = true;
    /** The user's own cluster, if the protocol offers one. */
    this.own = this.view.play?.cluster ? new OwnCluster(this.writable, this.view) : null;
    // A user's code runs only after a question, which its link asks.
    this.#changed = isFramed || info.name === "custom" ? null : new KeptRun(this.writable, false);
  }

  async fetchLessons() {
    this.lessons = await lessonsOf(this.info.name);
    this.player.changed();
  }

  /** The page turns to this protocol. */
  enter() {
    this.selectNode(0);
    this.setTrying(false);
    this.setSpeed(keptSpeed());
  }

  /** Time stands still while another page or protocol is shown. */
  suspend() {
    this.#resumes = this.player.playing;
    this.pause();
    // The next page may list the user's work, or back it up.
    for (const keeper of this.writable.keepers) keeper.flush();
  }

  resume() {
    if (this.#resumes) this.play();
    this.#resumes = false;
  }

  /** @override @type {Session["tick"]} */
  tick(realNow, advance) {
    const isAlive = super.tick(realNow, advance);
    this.noReturn.forgetIfStale();
    return isAlive;
  }

  /** Shows the timeline, or the picture that it has replaced. */
  toggleTimeline() {
    const { picture } = this.selection;
    if (picture !== TIMELINE) this.#pictureBefore = picture;
    this.showPicture(picture === TIMELINE ? this.#pictureBefore : TIMELINE);
  }

  /** Replays the user's actions with other nodes or sites. The run before remains as a branch. @param {import("./session.js").Settings} setup */
  changeSetup(setup) {
    this.report(this.perform({ options: {}, ...setup }));
  }

  /** Resumes or pauses the scenario's automatic clients. @param {boolean} isOn */
  runClients(isOn) {
    const clients = this.player.clients.filter(
      ({ is_automatic, is_paused }) => is_automatic && is_paused === isOn,
    );
    /** @type {Action[]} */
    const actions = clients.map(({ id }) => ({ do: isOn ? "resume_client" : "pause_client", client: id }));
    this.report(this.attempt(() => this.writable.act(actions)));
  }

  /** @param {Branch} branch @param {string} name gets a number if it is taken; an empty one changes nothing */
  renameBranch(branch, name) {
    const others = this.player.branches.filter((other) => other !== branch);
    if (name) branch.name = freeName(others, name);
    this.player.changed();
  }

  /** Takes over the branches from before a reload. @param {Branch[]} branches */
  adoptBranches(branches) {
    this.writable.adopt(branches);
  }

  /**
   * Returns two branches as runs that end at the same time. Each has its traffic and random faults up to there, also
   * if the user has left it long before.
   *
   * Suppose that the user changes W, and only then starts traffic. The run before has had no requests, so its figures
   * would say nothing about W. In its place comes a replay of the current run with the old settings.
   * @param {number[]} ids
   * @param {boolean} isChange whether the second has come from the first by a change of settings
   * @returns {import("../player/slices.js").Work<Branch[]>}
   */
  *runsToCompare(ids, isChange) {
    const player = this.writable;
    player.remember();
    const pair = ids.map((id) => player.branches.find((branch) => branch.id === id) ?? player.branch);
    let until_ms = Math.ceil(Math.max(...pair.map((branch) => lengthOf(branch, player.branches))));
    const [first, second] = pair.map((branch) => {
      const more = player.edits.planner?.extend({ branch, end: branch.end_ms }, until_ms)?.items ?? [];
      return { ...branch, ...(more.length > 0 && withItems(branch, 0, [...itemsFrom(branch, 0), ...more])) };
    });
    if (isChange && second.id === player.current && hasGoneOn([first, second], until_ms)) {
      const { info, simulation, now, edits } = player;
      const branch = { ...second, scenario: { ...first.scenario, script: second.scenario.script } };
      const replayed = yield* replay({ info, branch, simulation, now, edits }, {});
      const { sim, origins } = /** @type {import("../player/replay.js").Replayed} */ (replayed);
      Object.assign(first, { scenario: sim.scenario(), origins });
      sim.free();
      // An action may have waited for the slower run.
      until_ms = Math.max(until_ms, Math.ceil(lengthOf(first, player.branches)));
    }
    return [first, second].map((branch) => ({ ...branch, scenario: { ...branch.scenario, until_ms } }));
  }

  /** A branch of the same run opens at the current time. Any other has its own time, and its own scenario. @override @type {Session["showBranch"]} */
  showBranch(id, onShown) {
    const { branches, current, isOwn } = this.player;
    const isOtherRun = divergedAt(branches, current, id) === null;
    const { left_ms, end_ms = 0 } = branches.find((branch) => branch.id === id) ?? {};
    return super.showBranch(id, () => {
      if (isOtherRun) {
        this.pauseAt(left_ms ?? end_ms);
        this.#findLesson();
        if (!isOwn || !this.player.isOwn) this.listener.onTurn?.();
      }
      onShown?.();
    });
  }

  /** Gives the run the lesson that it comes from, if any. A stored branch has only its scenario, so the words must tell. */
  #findLesson() {
    const { scenario, touched, isOwn } = this.player;
    const named = [this.director.lesson, ...this.lessons].find((it) => it?.scenario.title === scenario.title);
    const rule = named?.rules.findIndex(({ then }) => then === scenario.about) ?? -1;
    const { script, options } = named ? scenarioOf(named, rule) : {};
    // A link may have the title, but another run. The steps would then lead through events that it lacks.
    if (named && !isOwn && (touched || contains(scenario, { script, options }))) this.begin(named, rule);
    else this.begin();
  }

  /**
   * After a reload or a change of the branch, no edit remembers the action that has begun the branch. To take it back
   * then means to return to the parent.
   * @override
   */
  undo() {
    const { branch, edits } = this.writable;
    const last = branch.origins?.lastIndexOf("user") ?? -1;
    const isAtFork =
      last === branch.forkedBy || Number(branch.scenario.script?.[last]?.at_ms) < branch.fork_ms;
    if (edits.done.length > 0 || branch.parent === null || !isAtFork) super.undo();
    else this.showBranch(branch.parent, () => this.pauseAt(branch.fork_ms));
  }

  /** Returns a function that undoes it. @param {number} id */
  deleteBranch(id) {
    return this.writable.forget(id);
  }

  // Opening a run.

  /** @override @type {Session["open"]} */
  open(scenario, how = {}) {
    const error = super.open(scenario, how);
    const { player } = this;
    if (!error) this.#situation = null;
    if (error || how.lesson) return error;
    // A run from somebody's own cluster is about the clients' cards, and one with own code is there to be tried.
    if (this.info.name === "custom" || player.hasCards || player.clients.some(({ is_own }) => is_own))
      this.setTrying(true);
    return "";
  }

  /**
   * Opens the run of a link.
   * @param {import("../links/share.js").SharedRun} shared
   * @param {boolean} [isUsers] whether it is the user's changed run, which a failure of the simulator has put into the link
   */
  openShared({ scenario, now_ms: at_ms, position, ahead_ms, play }, isUsers = false) {
    const error = this.open(scenario, { at_ms, position, ahead_ms, play });
    if (error) return `The run of this link cannot be played here. ${error}`;
    const player = this.writable;
    // The tab has kept that run as a branch too.
    const twin = isUsers && player.branches.find(({ id }) => id === this.#changed?.last?.id);
    if (twin && JSON.stringify(twin.scenario.script) === JSON.stringify(scenario.script))
      player.succeed(twin, player.branches);
    player.restoreChanges(isUsers);
    // Free play has no end.
    if (play) player.endAt(Infinity);
    if (position === 0 && at_ms === 0) this.play();
    else this.pause();
    return "";
  }

  /** Opens a cluster paused at its very start. It counts as somebody else's, so it is not stored over the user's own. @param {Scenario} scenario */
  openNew(scenario) {
    const error = this.open(scenario, { play: playOf({ scenario, isOwn: true }) });
    if (error) return error;
    this.writable.branch.isUnstored = true;
    this.showPicture("");
    this.endAt(Infinity);
    this.pauseAt(0);
    return "";
  }

  /** Opens the run of a situation. @param {Scenario} scenario @param {Situation} situation @param {string | null} picture that of the link */
  openSituation(scenario, situation, picture) {
    const error = this.open(scenario, { at_ms: scenario.open_ms ?? 0 });
    if (error) return error;
    this.#situation = situation;
    this.pause();
    // The time bar then shows how long the run is.
    this.writable.lookAhead(situation.cells[this.info.name].until_ms ?? 0);
    // The pictures of free play look alike, so they are easy to compare. So are timelines.
    const usual = this.selection.picture === TIMELINE ? TIMELINE : this.view.play?.picture;
    this.setTrying(false);
    this.showPicture(picture ?? usual ?? "");
    if (!prefersStillness()) this.play();
    return "";
  }

  /** Says that the open run is that of a situation. @param {Situation} situation */
  setSituation(situation) {
    this.#situation = situation;
    this.player.changed();
  }

  /** The situation that is shown. The user may have turned to another branch since it opened. */
  get situation() {
    return this.#situation?.title === this.player.scenario.title ? this.#situation : null;
  }

  /** In the own cluster, replays the user's actions with the scenario's settings. Elsewhere, plays it from its start. @param {Scenario} wanted */
  changeOptions(wanted) {
    const { options, nodes, seed, network, clients } = wanted;
    if (this.player.isOwn) return this.replay({ options, nodes, seed, network, clients });
    // The scenario's own words and expected results describe the unchanged run.
    const {
      watch: _,
      about: __,
      expect: ___,
      ...kept
    } = /** @type {Scenario & { expect?: unknown }} */ (wanted);
    const { script = [], title = "Changed options" } = kept;
    const fitting = script.filter((entry) => fits(entry, nodes ?? 5));
    const before = this.player.branch;
    const sites = resizedSites(before.scenario, nodes ?? 5);
    const error = this.open({ ...kept, sites, script: fitting, title }, { keep: true, isVariant: true });
    if (error) return error;
    const { branch, scenario } = this.player;
    // As a changed run, it outlasts a reload together with the one before. It still stops at the scenario's end.
    Object.assign(branch, { parent: before.id, touched: true, keepsScript: true });
    this.renameBranch(branch, differingSettings(this.info, [before.scenario, scenario])[1].join(", "));
    this.play();
    const dropped = script.length - fitting.length;
    if (dropped > 0)
      this.listener.onNotice(
        `Synod left out ${counted(dropped, "action")} of the script, because the cluster is now smaller.`,
      );
    return "";
  }

  // The own cluster.

  /**
   * Opens the own cluster as the user left it, or in the position of "Play from here". The protocol must have one.
   * @param {{ start?: import("../play/start.js").Start, isPaused?: boolean }} [how]
   * @returns {{ replaced?: number } | undefined} something if it has taken `start`: the branch of a changed cluster that has made way
   */
  openOwn({ start, isPaused = false } = {}) {
    const { own, player } = this;
    if (own?.isOpen && !start) return void this.resume();
    const damage = own?.open();
    if (damage) this.listener.onNotice(damage, { stays: true });
    const { id } = player.branch;
    const take = () =>
      start?.snapshot ? own?.takeOver(start.snapshot) : own?.startFresh(start?.cluster, start?.names);
    const isTaken = start && this.report(this.attempt(take));
    if (isTaken) this.showPicture(start.picture ?? "");
    else if (!start) this.resetPicture();
    this.#beginOwn(isPaused);
    return isTaken ? { replaced: player.branches.find((branch) => branch.id === id)?.id } : undefined;
  }

  /** Begins a new own cluster. Returns whether it has. */
  startAgain() {
    const { own, player } = this;
    const wasChanged = player.isOwn && player.touched;
    if (!own || !this.report(this.attempt(() => own.startFresh()))) return false;
    this.forms?.typed.clear();
    this.#beginOwn(false);
    if (wasChanged) this.listener.onNotice("This is a new cluster. The old one is under More, Branches.");
    return true;
  }

  /** @param {boolean} isPaused */
  #beginOwn(isPaused) {
    this.begin();
    if (!isPaused && !prefersStillness()) this.play();
  }

  /** Turns traffic or random faults on or off. @param {keyof import("../play/types").Switches} name @param {boolean} isOn */
  setSwitch(name, isOn) {
    this.report(this.attempt(() => this.own?.setSwitch(name, isOn)));
  }

  // Reloads. The own cluster keeps itself.

  /** Whether a reload must find the own cluster paused. */
  get isOwnPaused() {
    return this.player.isOwn && (!this.player.playing || this.guide.isGliding);
  }

  /** What a reload needs to show a changed scenario or link again, as JSON can hold it; null if there is no change. */
  get changes() {
    const { player, selection } = this;
    const isChanged = this.isLoaded && (player.touched || player.branch.draft);
    if (!isChanged || player.isOwn || this.info.name === "custom") return null;
    return { snapshot: player.snapshot(), trying: selection.isTrying, face: selection.picture };
  }

  /** The changed run that `restoreChanges` is going to show, if any. Not yet validated. @param {Record<string, unknown>} [changes] */
  comingSnapshot(changes) {
    const snapshot = fieldsOf(this.#changed?.wantedSnapshot ?? changes?.snapshot);
    return snapshot.touched ? snapshot : undefined;
  }

  /**
   * Puts the user's changes back into the run that has just been opened. A run that "Your work" has asked for comes first.
   * @param {Record<string, unknown>} [changes] from before the reload, not yet validated
   */
  restoreChanges(changes) {
    const [player, changed] = [this.writable, this.#changed];
    if (!player.sim) return;
    const wanted = changed?.wanted;
    if (wanted) {
      changed.takeItem(wanted);
      changes = changed.last ? { snapshot: changed.last.snapshot, trying: true } : undefined;
    }
    if (!changes) return;
    const { snapshot, trying, face } = changes;
    const { touched, draft, isUnstored } = fieldsOf(snapshot);
    // The user may have changed only the words of a lesson.
    const show = () =>
      !touched && draft ? player.keepDraft(draft) : restoreSnapshot(player, snapshot, false);
    try {
      if (changed && !isUnstored) changed.resume(show);
      else show();
      if (!touched) return;
      this.setTrying(trying === true);
      this.showPicture(typeof face === "string" ? face : "");
    } catch (error) {
      const words = `Your changes to this run could not be restored. ${errorWords(error)}`;
      this.listener.onNotice(words, { bad: true, stays: true });
    }
  }

  // The browser's Back.

  /** Where the user is, for `returnToRun`. */
  get bookmark() {
    const { player, director, selection } = this;
    const { current: branch, playing, until } = player;
    return {
      branch,
      playing,
      until,
      selection,
      spot: director.spot,
      lesson: director.lesson,
      rule: director.rule,
    };
  }

  /** Shows a run as it was left. If it is no branch any more, its address must have opened it again. @param {PlaygroundSession["bookmark"]} bookmark */
  returnToRun({ branch, playing, until, selection, spot, lesson, rule }) {
    const player = this.writable;
    const { current } = player;
    const finish = () => {
      // The own cluster knows its place, and may have gone on at a later address.
      if (!player.isOwn) this.returnTo(spot);
      this.endAt(until);
      this.showPicture(selection.picture);
      this.setTrying(selection.isTrying);
      if (playing) this.play();
      else this.pause();
    };
    if (!player.branches.some(({ id, isOwn }) => id === branch && id !== current && !isOwn)) return finish();
    this.pause();
    this.showBranch(branch, () => {
      if (!isWorkedOn(player.branches, current)) player.branches = without(player.branches, current);
      this.begin(lesson ?? undefined, rule);
      finish();
    });
  }

  /** Tells "Your work" the address that opens the changed run. @param {string} hash */
  keepAddress(hash) {
    if (this.#changed?.last?.id === this.player.current) this.#changed.last.hash = hash;
  }

  // Routes.

  /** The route that leads back to the run as it stands. */
  get hash() {
    return (this.player.isOwn ? ownHash : routeHash)(this.info.name);
  }

  /** The route of the named step that is shown, or "". */
  get stepHash() {
    const { index } = this.guide;
    const fields = { ...lessonFields(this.director), ...(index === 0 && { step: "" }) };
    return index < 0
      ? ""
      : withFields(routeHash(this.info.name), { ...fields, view: this.selection.picture });
  }

  /** The picture that a link must name: one that the user has chosen, or one that the link's run would not choose itself. */
  get linkedPicture() {
    const { selection, view, player, picture } = this;
    return selection.picture || (picture === pictureName(view, player.scenario.options) ? "" : picture);
  }

  /** The route of this very event of this run, or of another branch at its end. */
  async link(branch = this.player.branch) {
    const { player, linkedPicture: view } = this;
    const place =
      branch.id === player.current
        ? player.moment
        : player.atEnd(branch.id, ({ position, now_ms }) => ({ position, now_ms }));
    // The scenario's own sentence describes the run before the user changed it.
    const { watch: _, ...rest } = branch.scenario;
    const run = await packRun({
      ...place,
      scenario: branch.touched ? rest : branch.scenario,
      play: playOf(branch),
    });
    const situation = (branch === player.branch && !branch.touched && this.situation?.name) || "";
    return withFields(routeHash(this.info.name, { run }), { situation, view });
  }

  // From one lesson to the next.

  /** What follows a recap: the variant with the next rule changed, or else the next lesson. @returns {(Variant & { label: string }) | undefined} */
  get sequel() {
    const { lesson, rule } = this.director;
    if (!lesson || lesson.source || !this.guide.isRecap) return undefined;
    // A scenario with a fix is about that alone.
    const following = fixOf(lesson) < 0 ? lesson.rules[rule + 1] : undefined;
    if (following)
      return { lesson, rule: rule + 1, label: following.missing ? "Put the rule back" : "Break a rule" };
    const order = galleryOrder(this.lessons);
    const next = order[order.indexOf(lesson) + 1];
    return next && { lesson: next, rule: -1, label: "Next scenario" };
  }

  /** The route of the comparison with the fix, while the recap of a scenario that has one is shown; otherwise "". */
  get fixHash() {
    const { lesson, rule } = this.director;
    const isAtEnd = this.guide.isRecap || (this.player.isOver && !this.player.touched);
    if (!lesson || lesson.source || rule >= 0 || !isAtEnd || fixOf(lesson) < 0) return "";
    return routeHash("compare", { protocol: this.info.name, lesson: lesson.name, rule: "fix" });
  }

  openSequel() {
    const [{ lesson, rule }, to] = [this.director, this.sequel];
    if (!lesson || !to) return;
    this.openLesson(to.lesson, to.rule);
    this.#trail.push({ from: { lesson, rule }, to });
  }

  /** Whether the open lesson was reached as a sequel. */
  get hasPrequel() {
    const [{ lesson, rule }, to] = [this.director, this.#trail.at(-1)?.to];
    return this.guide.steps.length > 0 && to?.lesson === lesson && to.rule === rule;
  }

  /** Returns to the recap that `openSequel` has left. */
  openPrequel() {
    const from = this.#trail.pop()?.from;
    if (!from) return;
    this.openLesson(from.lesson, from.rule);
    this.goToStep(this.director.steps.length);
  }
}

/**
 * How long a branch lasts in a comparison. A run in which somebody has played has no end of its own.
 * @param {Branch} branch
 * @param {Branch[]} branches
 * @returns {number}
 */
function lengthOf(branch, branches) {
  const { scenario, end_ms, origins, isOwn, fork_ms } = branch;
  const items = itemsFrom(branch, 0);
  const traffic = items.find(({ origin }) => origin === "traffic");
  const acted = Math.max(items.findLast(isByUser)?.entry.at_ms ?? 0, traffic?.entry.at_ms ?? 0);
  // Other settings have replayed the parent's script, so that is to be seen as far as there.
  const parent = fork_ms === 0 && branches.find(({ id }) => id === branch.parent);
  const own =
    origins || isOwn ? acted + EFFECT_MS[traffic ? "traffic" : "quiet"] : Number(scenario.until_ms ?? 0);
  return Math.max(end_ms, own, parent ? lengthOf(parent, branches) : 0);
}

/**
 * Whether the second run has got other actions or traffic since the change. If it has lost an action that did not fit, the
 * first run must keep that. A gesture counts once: in other sites, it has other entries.
 * @param {Branch[]} pair
 * @param {number} until_ms
 */
function hasGoneOn(pair, until_ms) {
  const done = pair.map((branch) =>
    itemsFrom(branch, 0).flatMap(({ entry, origin }) =>
      entry.at_ms > until_ms || origin.endsWith("gesture") ? [] : origin,
    ),
  );
  const [before, after] = done.map((origins) => origins.filter((origin) => origin === "user").length);
  return String(done[0]) !== String(done[1]) && (after >= before || !pair[1].origins);
}

/** Whether an entry of a script can be read with that many nodes. @param {ScriptEntry} entry @param {number} nodes */
function fits(entry, nodes) {
  const {
    node,
    from,
    to,
    groups = [],
    nodes: cutOff = [],
  } = /** @type {{ node?: number, from?: number, to?: number, groups?: number[][], nodes?: number[] }} */ (
    entry
  );
  return [node, from, to, ...groups.flat(), ...cutOff].every((id) => id == null || id < nodes);
}
