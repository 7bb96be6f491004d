// A session is one protocol's run as a user works with it: the player, the guide, the selection and the words on screen.
// It uses no DOM. Every page that shows a run has one, and tests drive it in Node.
//
//     player     runs the simulation, and has its script, branches and undo
//     guide      has the steps at which Next and Back pause: a lesson's, or those that it finds in free play
//     director   chooses the guide: a lesson's until the user changes the run
//     caption    the headline, the sentence and the marks of this moment
//     forms      what the user has typed into the picture's fields
//
// Anybody may read a session, but only its commands change it: `player`, `director` and `guide` have read-only types, so
// `tsc` refuses `session.player.seek(0)`. A command draws nothing. It tells the listener that something has changed, and
// the page draws in its next frame. For example, the user clicks "Crash" in the menu of node 0:
//
//     1. The menu calls `perform({ do: "crash", node: 0 })`.
//     2. The player writes the action into the script, and plays it. A refusal comes back as a message, and changes nothing.
//     3. The player calls `onChange`, and the page asks the browser for a frame.
//     4. In that frame, the page calls `tick`. The guide lets time pass if the run plays, and the history is checked.
//     5. `updateCaption` gets the words of this moment from the guide: "You crashed node 0".
//     6. The page draws the picture and its panels from `player`, `caption` and `selection`.
//
// So any number of commands between two frames cost one drawing, and all panels show the same moment.
//
// A command that can be refused returns an error message, or "". The address bar, dialogs and the focus belong to the page.
// playground.js adds what only the playground has: stored runs, the own cluster, and the way from one lesson to the next.

import { errorWords, refusalWords } from "../../lib/notices.js";
import { Store } from "../../lib/store.js";
import { viewOf } from "../catalog/views.js";
import { FormState } from "../controls/form-state.js";
import { goToPlace } from "../links/place.js";
import { momentOf } from "../picture/moment.js";
import { TIMELINE, pictureName } from "../picture/paint.js";
import { defineLesson } from "../picture/uses.js";
import { keepSpeed } from "../player/pace.js";
import { Player } from "../player/player.js";
import { isByUser, itemsFrom } from "../player/script.js";
import { codeOf } from "../story/code.js";
import { simulating } from "../player/slices.js";
import { Director, scenarioOf } from "../story/director.js";
import { FlickerGuard } from "../story/flicker-guard.js";
import { openingOf } from "../story/headline.js";
import { LongWork } from "./long-work.js";

/** @import { Intent } from "../controls/types" */
/** @import { Place } from "../player/player.js" */
/** @import { Stop as Step } from "../story/stepper.js" */

/** @typedef {NonNullable<Parameters<Player["load"]>[1]> & { lesson?: Lesson, rule?: number, isVariant?: boolean }} OpenOptions `isVariant`: it is the open run with other settings */
/** @typedef {Parameters<Player["replayWith"]>[0]} Settings */

/**
 * What a session tells its page, beside what a player does. Each callback is optional.
 * @typedef {object} SessionEvents
 * @property {(text: string, how?: { bad?: boolean, stays?: boolean }) => void} onNotice
 * @property {(scenario: Scenario, how: OpenOptions, isExact: boolean) => void} onOpen `open` has loaded a scenario
 * @property {() => void} onStep Back, Next or `goToStep` has arrived
 * @property {(isBranch: boolean) => void} onAct the user has acted. An action in the past begins a branch
 * @property {() => void} [onTurn] `showBranch` has turned to a run that needs another address
 * @property {(share: number | undefined, words?: string) => void} [onProgress] with it, long work takes several frames. Undefined ends it
 */
/** @typedef {import("../player/player.js").Listener & SessionEvents} Listener */

/** @type {Listener} */
const SILENT = {
  ...{ onChange() {}, onJump() {}, onTrouble() {}, onForgotten() {} },
  ...{ isInterrupted: () => false, onNotice() {}, onOpen() {}, onStep() {}, onAct() {} },
};

/** No message, no explained event and no keyboard cursor. */
const NOTHING = { message: -1, event: -1, cursor: -1 };

const INITIAL_SELECTION = {
  ...NOTHING,
  node: 0, // the node to inspect if nothing else is selected
  marked: 0, // that node, or the node of the selected event
  pinned: /** @type {"no" | "while up" | "always"} */ ("no"), // whether it stays selected, whatever the caption is about
  picture: "", // the picture that the user has chosen; "" lets the steps choose
  isTrying: false, // whether "Try it yourself" is on
};
/** @typedef {Readonly<typeof INITIAL_SELECTION>} Selection */

export class Session {
  /** The words and marks on screen. @type {Caption} */
  caption = { headline: "", watch: "", mark: {}, isStep: false };
  /** Whether the selection goes to the node that the caption is about. @protected */
  followsCaption = false;
  #player;
  #director;
  #long;
  #guard = new FlickerGuard();
  /** Whether the run was just opened, and its first headline is still to be shown. */
  #isFresh = false;
  /** What the user has typed into the picture, and the title of its run. @type {{ title: Scenario["title"], forms: FormState } | null} */
  #typed = null;
  /** The topic of the pseudocode that was lit last. @type {string | undefined} */
  #topic;
  #selection = new Store(INITIAL_SELECTION, () => {
    this.#player.changed();
    this.listener.onJump();
  });

  /** @param {ProtocolInfo} info @param {Partial<Listener>} [listener] @param {View} [view] */
  constructor(info, listener = {}, view = viewOf(info)) {
    this.info = info;
    this.view = view;
    /** @protected */
    this.listener = { ...SILENT, ...listener };
    this.#player = new Player(info, this.listener);
    this.#director = new Director(this.#player, view);
    this.#long = new LongWork(this.#player, this.listener);
  }

  // Reading.

  /** @returns {import("../player/types").ReadOnlyPlayer} */
  get player() {
    return this.#player;
  }

  /** The player, for the commands of a subclass. @protected */
  get writable() {
    return this.#player;
  }

  /** @returns {import("../story/types").ReadOnlyDirector} */
  get director() {
    return this.#director;
  }

  /** @returns {Selection} */
  get selection() {
    return this.#selection.now;
  }

  /** @returns {Guide} */
  get guide() {
    return this.#director.guide;
  }

  /** Whether there is a run to draw. */
  get isLoaded() {
    return this.#player.sim !== null && !this.#player.dead;
  }

  /** Whether the picture has its controls: in the own cluster, and after "Try it yourself". */
  get canAct() {
    return this.#player.isOwn || this.selection.isTrying;
  }

  /** What the user has typed into the picture of this run; null while the picture has no controls. */
  get forms() {
    const { title } = this.#player.scenario;
    if (!this.#typed || this.#typed.title !== title) this.#typed = { title, forms: new FormState(this.info) };
    return this.canAct ? this.#typed.forms : null;
  }

  /** The action that the intent `amend` would replace, or null. */
  get openEdit() {
    return this.#player.edits.open;
  }

  /** The name of the picture that is shown. */
  get picture() {
    const { view, player, director, selection } = this;
    if (selection.picture === TIMELINE) return TIMELINE;
    const wanted = selection.picture || director.picture || (this.canAct ? view.play?.picture : undefined);
    return pictureName(view, player.scenario.options, wanted);
  }

  /** The pseudocode of the topic that was lit last, and its lines that the last step has used. */
  get pseudocode() {
    const code = codeOf(this.#director, this.#topic);
    this.#topic = code.topic;
    return code;
  }

  /** What the menus of nodes, clients and links depend on. */
  get menuContext() {
    const { player, view, info, caption } = this;
    player.frame();
    return { moment: momentOf(player, { mark: { focus: caption.mark.focus } }), view, info };
  }

  /** Replaces some of the callbacks, for a page that shows a session which it has not made. @param {Partial<Listener>} listener */
  listen(listener) {
    Object.assign(this.listener, listener);
  }

  // Opening a run.

  /** Opens a scenario of this protocol. If it is invalid, the current run stays. @param {Scenario} scenario @param {OpenOptions} [how] */
  open(scenario, how) {
    return this.#errorOf(() => this.load(scenario, how), errorWords);
  }

  /** Like `open`, but it throws. @param {Scenario} scenario @param {OpenOptions} [how] */
  load(scenario, how = {}) {
    const { lesson, rule, ...loading } = how;
    const { exact } = this.#player.load(scenario, loading);
    this.begin(lesson, rule);
    this.listener.onOpen(scenario, how, exact);
  }

  /** Opens a lesson at its first step. One without steps plays. @param {Lesson} lesson @param {number} [rule] the rule to leave out or put back */
  openLesson(lesson, rule = -1) {
    const scenario = scenarioOf(lesson, rule);
    const error = this.open(scenario, { at_ms: openingOf(scenario), play: lesson.play, lesson, rule });
    if (error) return error;
    this.setTrying(false);
    this.resetPicture();
    if (!this.#director.start()) this.play();
    return "";
  }

  /** Goes to the step or the time that a link names in the open lesson. @param {Parameters<typeof goToPlace>[1]} place */
  goToPlace(place) {
    return goToPlace(this.#director, place);
  }

  /** Makes a snapshot the current run, and keeps the old one as a branch. Throws if it is damaged. @param {unknown} snapshot */
  restore(snapshot) {
    this.#player.restore(snapshot);
  }

  /** Marks the open run as changed by its user, who sits at another screen. @type {Player["restoreChanges"]} */
  markChanged(touched, acted, play) {
    this.#player.restoreChanges(touched, acted, play);
  }

  /** Gives the open run the steps of a lesson, or none. Throws if a step does not happen. @type {Director["begin"]} */
  setLesson(lesson, rule) {
    this.#topic = undefined;
    this.#director.begin(lesson, rule);
  }

  /** Gives it steps that a page has computed. With a `setting`, free play leads to the only one. @param {Step[]} steps @param {string} [setting] */
  setSteps(steps, setting) {
    this.#topic = undefined;
    if (setting === undefined) this.#director.stopAt(steps);
    else this.#director.stopAtPoint(steps[0], setting);
  }

  /** Lets the picture draw only what a lesson's author has used. @param {Scenario} scenario @param {Parameters<typeof defineLesson>[2]} lesson */
  limitPicture(scenario, lesson) {
    defineLesson(this.#player, scenario, lesson);
  }

  /** Starts the guide and the words on a run that the player has just loaded. @protected @param {Lesson} [lesson] @param {number} [rule] */
  begin(lesson, rule) {
    try {
      this.setLesson(lesson, rule);
    } catch (error) {
      // The run plays without its steps.
      this.listener.onNotice(errorWords(error), { bad: true, stays: true });
    }
    this.#isFresh = true;
    this.#selection.set({ pinned: "no" });
    this.clearSelection();
  }

  /** Frees the run's memory. */
  close() {
    if (this.#player.dead) return;
    this.#director.close();
    this.#player.close();
  }

  // Time.

  /** @param {number} [delay_ms] how long time still stands still, in real milliseconds */
  play(delay_ms) {
    this.#player.play();
    if (delay_ms) this.#player.hold(delay_ms);
  }

  pause() {
    this.#player.pause();
  }

  togglePlay() {
    this.#player.toggle();
  }

  /** Plays or pauses as another run does, which sets the time. @type {Player["follow"]} */
  playAlong(other) {
    this.#player.follow(other);
  }

  /** @param {number} speed @param {boolean} [isUsers] whether the user has chosen it, so that later runs get it too */
  setSpeed(speed, isUsers = false) {
    this.#player.setSpeed(speed);
    if (isUsers) keepSpeed(this.#player.speed);
  }

  /** Sets the time at which playback stops. @param {number} ms */
  endAt(ms) {
    this.#player.endAt(ms);
  }

  pauseAtViolations() {
    this.#player.narrate();
  }

  /** Goes to a time, or to an exact place. Playback goes on if the run plays. @param {number | Place} to */
  seek(to) {
    if (typeof to === "number") this.#player.seek(to);
    else this.#player.seekPlace(to);
  }

  /** Pauses just after an event. @param {number} id */
  seekEvent(id) {
    this.#player.seekEvent(id);
  }

  /** @param {number} ms */
  pauseAt(ms) {
    this.#player.pauseAt(ms);
  }

  /** Goes over one event. Returns whether there was one. @param {1 | -1} way */
  stepEvent(way) {
    return way > 0 ? this.#player.stepOn() : this.#player.stepBack();
  }

  /** Goes to the next step at once, or to the previous one. @param {1 | -1} way */
  step(way) {
    this.#director.guide.step(way);
    this.listener.onStep();
  }

  /** Goes to the next step, and lets the user see the messages travel. */
  next() {
    this.#director.guide.glide(() => this.listener.onStep());
  }

  /** Pauses at a named step. If the user has changed the run, that run remains as a branch. @param {number} index */
  goToStep(index) {
    this.#director.goTo(index);
    this.listener.onStep();
  }

  /** The same, but playback goes on. @param {number} index */
  showStep(index) {
    this.#director.showStep(index);
  }

  /** Pauses at a step that free play has found. @param {import("../story/types").FreeStop} step */
  goToFoundStep(step) {
    this.#director.goToStop(step);
  }

  /** Returns to where `director.spot` was. @type {Director["goToSpot"]} */
  returnTo(spot) {
    this.#director.goToSpot(spot);
  }

  // Changing the run.

  /** Does what a control asks for. The stage itself opens menus and dialogs. @param {Intent} intent @returns {string} */
  perform(intent) {
    if (Array.isArray(intent) || "do" in intent) return this.attempt(() => this.#act([intent].flat()));
    if ("amend" in intent) return this.attempt(() => this.#player.amend(intent.amend));
    if ("refuse" in intent) return intent.refuse;
    if ("options" in intent || "nodes" in intent) return this.attempt(() => this.#replay(intent, true));
    if ("card" in intent) return this.attempt(() => this.#openCard(intent.card));
    if ("history" in intent) this[intent.history]();
    else if ("follow" in intent) this.#director.follow(intent.follow.client);
    return "";
  }

  /** Applies actions as one step of undo. Returns false, with a notice, if they are refused. @param {Action[]} actions */
  act(...actions) {
    return this.report(this.perform(actions));
  }

  /** Applies one action as it is: it connects no client, and waits for no request. Throws if it is refused. @param {Action} action */
  apply(action) {
    this.#player.apply(action);
  }

  /** @param {Action[]} actions */
  #act(actions) {
    if (actions.length === 0) return;
    const { cut } = this.#player.act(actions);
    // The event under the cursor is gone.
    if (cut && this.selection.cursor >= this.#player.position) this.setCursor(-1);
    this.listener.onAct(cut);
  }

  /** Replays the user's actions up to now with other settings. @param {Settings} settings */
  replay(settings) {
    return this.#errorOf(() => this.#replay(settings, false), errorWords);
  }

  /** @param {Settings} settings @param {boolean} tellsSize whether a new size gets a notice */
  #replay(settings, tellsSize) {
    this.#long.start(this.#player.edits.replaying(settings), () => {
      const { leftOut } = this.#player.replayWith(settings);
      const misfits = leftOut === 1 ? "One of your actions does" : `${leftOut} of your actions do`;
      if (leftOut > 0) this.listener.onNotice(`The run was replayed. ${misfits} not fit it any more.`);
      else if (tellsSize && settings.nodes && itemsFrom(this.#player.branch, 0).some(isByUser))
        this.listener.onNotice("Your actions were replayed in a cluster of the new size.");
    });
  }

  /** Shows the picture's controls, and opens the form of a client. @param {number | "new"} client */
  #openCard(client) {
    if (!this.canAct) this.setTrying(true);
    this.forms?.open(client === "new" ? this.#player.addClient() : client);
    this.listener.onChange();
  }

  /** Lets the scenario's script go on beside the user's actions, or stops it. @param {boolean} isOn */
  keepScript(isOn) {
    this.report(this.attempt(() => this.#player.keepScript(isOn)));
  }

  /** Keeps the user's words for a lesson with the current branch. @param {unknown} draft */
  keepDraft(draft) {
    this.#player.keepDraft(draft);
  }

  undo() {
    this.#turn(this.#player.edits.undoing(), () => this.#player.undo());
  }

  redo() {
    this.#turn(this.#player.edits.redoing(), () => this.#player.redo());
  }

  /** Switches to a branch, at the current time. Returns whether it can be shown. @param {number} id @param {() => unknown} [onShown] */
  showBranch(id, onShown) {
    const { isOwn, branch, branches, current } = this.#player;
    const { scenario, end_ms } = branches.find((each) => each.id === id) ?? branch;
    return this.#turn(simulating(scenario, id === current ? 0 : end_ms), () => {
      this.#player.show(id);
      if (this.#player.isOwn !== isOwn) this.setLesson(null);
      onShown?.();
    });
  }

  /** Turns to another run. Returns false, with a notice, if that is refused. @type {(...job: Parameters<LongWork["start"]>) => boolean} */
  #turn(work, command) {
    const finish = () => {
      command();
      this.clearSelection();
    };
    return this.report(this.attempt(() => this.#long.start(work, finish)));
  }

  /** Returns why the simulator has refused some work, or "". @protected @param {() => void} work */
  attempt(work) {
    return this.#errorOf(work, refusalWords);
  }

  /** Turns a refusal into a notice. Returns whether there was none. @protected @param {string} refusal */
  report(refusal) {
    if (refusal && !this.#player.dead) this.listener.onNotice(refusal, { bad: true });
    return refusal === "";
  }

  /** @param {() => void} work @param {(error: unknown) => string} wordsOf */
  #errorOf(work, wordsOf) {
    try {
      work();
      return "";
    } catch (error) {
      if (this.#player.dead) this.listener.onTrouble("panic", error);
      return wordsOf(error);
    }
  }

  // The selection.

  /** @param {number} node */
  selectNode(node) {
    this.#selection.set({ ...NOTHING, node, marked: node });
  }

  /** Keeps the selection on a node that the user has chosen, until that node crashes. @param {number} node */
  pin(node) {
    this.#selection.set({ pinned: this.#isDown(node) ? "always" : "while up" });
  }

  /** @param {number} message */
  selectMessage(message) {
    this.#selection.set({ ...NOTHING, message, marked: this.selection.node });
  }

  /** Goes to just after an event, and selects it. @param {number} id */
  selectEvent(id) {
    const player = this.#player;
    player.seekEvent(id);
    const [event] = player.guard(() => player.simulation.trace(id, id + 1)) ?? [];
    this.#selection.set({ ...NOTHING, event: id, cursor: id, marked: event?.node ?? this.selection.node });
  }

  /** Leaves only the node selected. */
  clearSelection() {
    this.selectNode(this.selection.node);
  }

  /** Moves the keyboard's cursor to an event. @param {number} cursor -1 for none */
  setCursor(cursor) {
    this.#selection.set({ cursor });
  }

  /** @param {string} picture its name; "" lets the steps choose */
  showPicture(picture) {
    this.#selection.set({ picture });
  }

  /** Lets the steps choose the picture again. The timeline fits any run, so it stays. */
  resetPicture() {
    if (this.selection.picture !== TIMELINE) this.showPicture("");
  }

  /** Shows or hides the picture's controls. @param {boolean} isTrying */
  setTrying(isTrying) {
    this.#selection.set({ isTrying });
  }

  /** @param {number} node */
  #isDown(node) {
    return this.#player.frameReader.everyNode()[node]?.status === "crashed";
  }

  // A frame.

  /**
   * Lets time pass if the run plays, and checks the history. Returns false if the simulator has failed, or if long work
   * has taken this frame.
   * @param {number} realNow
   * @param {(realNow: number) => void} [advance] takes the place of `playOn`, such as the shared clock of a comparison
   */
  tick(realNow, advance) {
    const player = this.#player;
    let isReady = true;
    const catchingUp = this.#director.catchingUp(this.selection.picture === TIMELINE);
    this.report(this.attempt(() => void (isReady = this.#long.goOn(catchingUp))));
    if (!isReady || player.dead) return false;
    if (advance) advance(realNow);
    // The opening is shown before any time passes, or playback could skip its lead-in.
    else if (this.#isFresh) player.frame();
    else this.playOn(realNow);
    if (player.dead) return false;
    player.judge(realNow);
    return true;
  }

  /** Lets the guide play one frame. @param {number} realNow */
  playOn(realNow) {
    this.#director.guide.tick(realNow);
  }

  /** Plays one frame without a guide, but not past a place. Returns whether it has arrived. @type {Player["playTo"]} */
  playTo(place, realNow, speed) {
    return this.#player.playTo(place, realNow, speed);
  }

  /** Simulates up to a later time. Unlike `seek`, it asks a user's code for more of its run. @param {number} ms */
  advanceTo(ms) {
    const player = this.#player;
    if (ms > player.now) player.guard(() => player.simulation.advance_ms(ms - player.now));
  }

  /** Checks the clients' history at once, for a page that does not call `tick`. */
  checkHistory() {
    this.#player.judgeNow();
  }

  /** Call this after `tick`. Returns whether it has made `caption` again. @param {number} realNow */
  updateCaption(realNow) {
    const [isFresh, before] = [this.#isFresh, this.caption];
    if (isFresh) this.#guard = new FlickerGuard();
    this.#isFresh = false;
    if (!this.#guard.update(this.#director, realNow)) return false;
    this.caption = this.#guard.story;
    if (this.followsCaption && (isFresh || this.caption.headline !== before.headline)) this.#followCaption();
    return true;
  }

  /** Selects the node that the caption is about, unless the user has chosen something else. */
  #followCaption() {
    const { node, watched } = this.caption;
    const isDown = this.#isDown(this.selection.node);
    const isUsersNode = this.#player.acted !== null && node === this.selection.node;
    if (isDown && this.selection.pinned === "while up" && !isUsersNode) this.#selection.set({ pinned: "no" });
    const next = node ?? (this.#player.violationNow || isDown ? watched : null);
    const { pinned, message, event } = this.selection;
    if (pinned === "no" && next != null && message < 0 && event < 0)
      this.#selection.set({ node: next, marked: next });
  }
}
