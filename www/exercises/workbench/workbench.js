// The workbench: an exercise's text, an editor, the stage, and the checks that run while the learner types.
//
// A learner wants a verdict soon after each edit. But a thorough search takes long, and half-written code may never
// return. So that code runs only in sandboxes (checker.js), and the checks come in two rounds. The quick ones (grader.js)
// begin after a short pause in typing. Only if they all pass does the deep search (hunter.js) begin.
//
// For example, the learner deletes a line of the vote handler. `typed` saves the work, stops the deep search, and starts
// the quick checks again. `graded` hears of each verdict, and marks the line of the first failure in the editor. The
// stage (stage.js) can then play the failing run.
//
// This class has the state and the commands, as a session has for a run. page.js lays out the panels, and each panel
// names the members that it needs. Two things must stay true. The result of a check is dropped if the code has been
// edited meanwhile. And storing a verdict never overwrites newer code from another tab.

import { capital } from "../../lib/format.js";
import { drawSoon, drawWithin } from "../../lib/frames.js";
import { followPersistence } from "../../lib/persistence.js";
import { prefer, preference } from "../../lib/preferences.js";
import { recall, remember } from "../../lib/session.js";
import { Change } from "./change.js";
import { openChange } from "./change-view.js";
import { unreachedLines } from "./covered.js";
import { Files } from "./files.js";
import { syntaxErrorOf } from "../common/words.js";
import { exerciseFor } from "../engine.js";
import { Grader } from "./grader.js";
import { Guide } from "./guide.js";
import { openHomework } from "./homework.js";
import { Hunter } from "./hunter.js";
import { keptChanges } from "./kept-changes.js";
import { WorkStore, keptCode } from "./kept-code.js";
import { openLinkedFailure } from "./linked-failure.js";
import { markOf, verdictsOf } from "../common/mark.js";
import { Meter } from "./meter.js";
import { MisplacedClass } from "./misplaced-class.js";
import { RAFT, assembled, lineInRaft } from "../common/own-raft.js";
import { Panes } from "./panes.js";
import { linkedPart } from "./parts.js";
import { fetchExercise, fetchFile } from "./fetch-exercise.js";
import { StagePanel } from "./stage-panel.js";
import { standingOf } from "./standing.js";
import { isWritten } from "./starters.js";
import { hasSolution, inStyle, isStarter, languageOf, starterWork, styleOf } from "../common/styles.js";
import { TestLines } from "./test-lines.js";
import { LANGUAGE, LANGUAGES, codesOf } from "../common/work.js";
import { describePlace, locate, withPlaces } from "../code/bundle.js";
import { decodeText } from "../../lib/encoding.js";
import { errorWords, notice } from "../../lib/notices.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { onRoute, routeHash } from "../../run/links/route.js";

/** @import { Check, Exercise, Language } from "../engine.js" */
/** @typedef {import("../common/work.js").Work} Work */
/** @typedef {import("../common/styles.js").Style} Style */

/** The pause in typing after which the checks run, in milliseconds. */
const PAUSE_MS = 250;
/** How often the page shows the progress of the deep search, in milliseconds. */
const PROGRESS_MS = 200;
/** The `sessionStorage` key of the exercise whose language the learner has chosen last. */
const CHOSEN = "synod-language-chosen";

/** What a panel needs of the workbench. @template {keyof Workbench} K @typedef {Readonly<Pick<Workbench, K>>} Part */

export class Workbench {
  /** @param {HTMLElement} host @param {() => void} draw draws the page at once */
  constructor(host, draw) {
    this.host = host;
    this.draw = draw;
    this.shelf = new WorkStore();
    /** @type {{ id: string, title: string, class?: string }[]} */
    this.list = [];
    /** The exercise with all its styles. @type {Exercise | null} */
    this.whole = null;
    /** The form of the exercise that fits the code. @type {Exercise | null} */
    this.exercise = null;
    const preferred = preference(LANGUAGE);
    /** The style in which an exercise without saved work begins. @type {Style} */
    this.preferred = preferred === "javascript" || preferred === "class" ? preferred : "python";
    this.language = languageOf(this.preferred);
    this.grader = new Grader(() => this.graded());
    this.hunter = new Hunter(this.grader, () =>
      this.hunter.runs > 0 ? drawWithin(draw, PROGRESS_MS) : drawSoon(draw),
    );
    /** @type {import("./code-editor.js").CodeEditor | null} */
    this.editor = null;
    /** @type {Work} */
    this.work = { code: "", hints: 0, shown: false, passed: [] };
    /** In "Change a rule", it has the work, and `shelf` is left alone. @type {Change | null} */
    this.change = null;
    /** The text that runs: the code in the editor, and the learner's Raft if that code imports it. */
    this.code = "";
    /** @type {import("../common/own-raft.js").OwnRaft | null} */
    this.raft = null;
    /** The ID of the exercise that the learner chose last. */
    this.wanted = "";
    /** Resolves when the page shows what its address names. */
    this.arrival = Promise.resolve();
    /** Removes the notices about a work when the page turns to another. */
    this.leaving = new AbortController();
    this.guide = new Guide(this);
    this.meter = new Meter(this);
    this.misplaced = new MisplacedClass(this);
    this.testLines = new TestLines(this);
    this.files = new Files(this);
    this.panes = new Panes(this);
    this.panel = new StagePanel(this);
    this.stage = this.panel.stage;
    onRoute(() => this.panel.suspend());
    followPersistence(() => this.draw());
    keptCode.onChange(() => {
      if (!this.whole) return;
      const saved = this.savedWork(this.whole);
      if (saved.code !== this.work.code) return this.turn(this.language);
      // The next key stores this object, so it must have the other style as it is now.
      this.work = saved;
      if (this.raft && this.assemble()) this.grade(PAUSE_MS);
      this.draw();
    });
    keptChanges.onChange((id) => {
      if (id === this.change?.id) this.showChange(new Change(this.change.original, this.change.style));
    });
  }

  /** @param {Route} route */
  go(route) {
    return (this.arrival = this.arrive(route));
  }

  /** @param {Route} route */
  async arrive(route) {
    try {
      if (this.list.length === 0) this.list = JSON.parse(decodeText(await fetchFile("index.json")));
      if (!this.editor) {
        const { CodeEditor } = await import("./code-editor.js");
        this.editor = new CodeEditor(
          /** @type {HTMLElement} */ (this.host.querySelector(".exercise-editor")),
          (code, isReplaced) => this.typed(code, isReplaced),
        );
      }
      if (route.failure !== null) return await openLinkedFailure(this, route);
      const exists = this.list.some(({ id }) => id === route.lesson);
      if (route.lesson !== null && !exists)
        notice(`There is no exercise “${route.lesson}” here.`, { bad: true, stays: true });
      const { works } = this.shelf;
      const begun = this.list.find(({ id }) => works[id]);
      const id = (exists ? route.lesson : this.exercise?.id) ?? (begun ?? this.list[0]).id;
      this.wanted = id;
      const fields = new URLSearchParams(route.query);
      if (exists && route.change !== null) {
        await openChange(this, id, route.change, fields.get("style"));
        return this.preview();
      }
      const wantsClass = fields.get("style") === "class";
      const named = LANGUAGES.find((it) => it === fields.get("language"));
      // Stored work keeps its language, and finished work comes first.
      const stored = [this.language, ...LANGUAGES].filter((it) => works[id]?.[it]);
      // The first exercise with a class opens with it, as from the list. A link's parts are those of the handlers.
      const classes = this.list.filter((it) => it.class).map((it) => it.id);
      const isPlain = !named && !fields.has("style") && route.part === null && recall(CHOSEN) !== id;
      const isFirst = classes.includes(id) && this.preferred === "python" && !classes.some((it) => works[it]);
      if (wantsClass ? stored.length === 0 : isPlain && isFirst && id !== this.exercise?.id)
        this.preferred = "class";
      if (fields.get("style") === "handlers" && this.preferred === "class") this.preferred = "python";
      if (wantsClass || named) {
        await this.open(id, named ?? stored.find((it) => works[id][it]?.mark) ?? stored[0]);
        this.leaveStarter();
        // A reload must keep the language that the learner chooses next.
        if (named && id === this.wanted && !this.host.hidden)
          writeRoute(routeHash("exercises", { lesson: id }));
      } else if (id !== this.exercise?.id || this.change) await this.open(id);
      else if (this.languageFor(id) !== this.language) this.turn(this.languageFor(id));
      if (route.part !== null && route.lesson === this.exercise?.id) this.openPart(route.part);
      const isSet = new URLSearchParams(route.query).has("homework") && !this.host.hidden;
      if (isSet && this.exercise?.id === route.lesson) openHomework(this.exercise);
      this.preview();
    } catch (error) {
      notice(`The exercise cannot be opened. ${errorWords(error)}`, { bad: true, stays: true });
    }
  }

  /** A look at the other style has left its starter open. This goes back to the learner's own code. */
  leaveStarter() {
    const { whole, language, work } = this;
    if (whole && work.set_aside !== undefined && isStarter(whole, language, work.code))
      this.chooseStyle(styleOf(whole, language, work.set_aside));
  }

  /** @param {string} id */
  read(id) {
    return fetchExercise(id);
  }

  /** Makes an exercise the one that `open` may show. @param {string} id */
  want(id) {
    this.wanted = id;
  }

  /** @param {string} id @param {Language} [language] */
  async open(id, language) {
    const exercise = await this.read(id);
    if (id !== this.wanted) return;
    this.whole = exercise;
    this.change = null;
    if (language) remember(CHOSEN, id);
    this.turn(language ?? this.languageFor(id));
  }

  /** The preferred language, unless only the other has written code. A choice for this exercise stands. @param {string} id */
  languageFor(id) {
    const preferred = languageOf(this.preferred);
    const hasCode = (/** @type {Language} */ language) => {
      const work = this.shelf.workOn(id, language);
      return work && codesOf(work).some((code) => isWritten(id, code));
    };
    return recall(CHOSEN) === id ? preferred : ([preferred, ...LANGUAGES].find(hasCode) ?? preferred);
  }

  /** @param {Change} change */
  showChange(change) {
    this.whole = change.exercise;
    this.change = change;
    this.turn(change.language);
    change.keep("opening another change");
    this.editor?.showLine(change.firstLine);
  }

  /** Opens the saved work on an exercise, and puts that exercise into the address. @param {string} id @param {Language} language */
  async visit(id, language) {
    this.wanted = id;
    const opening = this.open(id, language);
    this.arrival = opening.catch(() => {});
    await opening;
    if (id === this.wanted && !this.host.hidden) location.hash = routeHash("exercises", { lesson: id });
  }

  /** @param {string} name of a part in a link */
  openPart(name) {
    const part = linkedPart(this.guide.parts, name);
    if (part) this.choose(part);
    else notice(`This exercise has no part “${name}”.`, { bad: true, stays: true });
  }

  /** Switches to a language, and shows the learner's work in it. @param {Language} language */
  turn(language) {
    const { whole } = this;
    if (!whole) return;
    this.language = language;
    if (!this.change && languageOf(this.preferred) !== language) this.preferred = language;
    this.panel.clear();
    this.misplaced.withdraw();
    this.testLines.clear();
    this.leaving.abort();
    this.leaving = new AbortController();
    prefer(LANGUAGE, this.preferred);
    this.work = this.savedWork(whole);
    this.assemble();
    this.exercise = exerciseFor(whole, language, this.code);
    this.panes.chosen = "checks";
    this.editor?.show(this.work.code, language);
    this.guide.open(this.exercise);
    this.grade(0);
    this.draw();
  }

  /** Switches to a language, or between the two styles of Python. @param {Style} style */
  chooseStyle(style) {
    const { whole, shelf } = this;
    if (this.change) return this.showChange(new Change(this.change.original, style));
    const language = languageOf(style);
    const saved = whole && shelf.workOn(whole.id, language);
    if (saved) this.replace(whole, language, inStyle(whole, saved, style), "changing the style");
    this.preferred = style;
    remember(CHOSEN, whole?.id);
    this.turn(language);
  }

  /** @returns {Style} */
  get style() {
    return this.whole ? styleOf(this.whole, this.language, this.work.code) : this.language;
  }

  /** Makes the text that runs from the code in the editor. Returns whether that text has changed. */
  assemble() {
    const { code: before, work, whole } = this;
    if (whole)
      Object.assign(this, assembled(whole, this.language, work.code, this.change ? null : this.shelf));
    return this.code !== before;
  }

  /** Follows code that begins or ceases to define the exercise's class. Returns whether it has. */
  refit() {
    const fitting = this.whole && exerciseFor(this.whole, this.language, this.code);
    if (!fitting || fitting === this.exercise) return false;
    this.exercise = fitting;
    this.work.passed = [];
    this.panel.clear();
    this.editor?.fold([]);
    this.guide.divide(fitting);
    return true;
  }

  /** The saved work, or else the starter. @param {Exercise} exercise @returns {Work} */
  savedWork(exercise) {
    if (this.change) return this.change.work;
    return this.shelf.workOn(exercise.id, this.language) ?? starterWork(exercise, this.preferred);
  }

  /** @param {string} code @param {boolean} isReplaced whether nothing of the earlier code is left */
  typed(code, isReplaced) {
    const before = { ...this.work };
    this.work.code = code;
    this.assemble();
    this.refit();
    if (!this.change) this.misplaced.edited(before);
    this.guide.edited(isReplaced);
    this.keep();
    this.grade(PAUSE_MS);
    // The earlier verdicts say nothing about entirely different code.
    if (isReplaced) this.grader.former = [];
    this.draw();
  }

  keep(exercise = this.exercise, language = this.language, work = this.work) {
    if (work === this.change?.work) this.change.keep();
    else if (exercise) this.shelf.keep(exercise.id, language, work);
  }

  /**
   * Stores other work. The code that it lacks becomes earlier code, and the result says whether there was any.
   * @param {Exercise} exercise @param {Language} language @param {Work | null} work
   * @param {string} cause such as "opening raft.py"
   */
  replace(exercise, language, work, cause) {
    const [saved, staying] = [this.shelf.workOn(exercise.id, language), work ? codesOf(work) : []];
    const lost = (saved ? codesOf(saved) : []).filter(
      (it) => !staying.includes(it) && !isStarter(exercise, language, it),
    );
    for (const code of lost) this.shelf.keepEarlier(exercise.id, language, code, cause);
    this.shelf.keep(exercise.id, language, work);
    return lost.length > 0;
  }

  /** @param {number} after_ms */
  grade(after_ms) {
    this.hunter.stop();
    this.meter.clear();
    const { exercise, language, code, guide } = this;
    if (!exercise) return;
    const marked = verdictsOf(this.work.mark, exercise, code);
    this.grader.grade(exercise, language, code, after_ms, guide.part?.number, marked);
  }

  /** Called when grading begins, after each check, and when the quick checks have ended. */
  graded() {
    const { exercise, grader } = this;
    if (!exercise) return;
    const isDone = standingOf(exercise, grader, this.hunter).phase === "done";
    // The saved work keeps the previous results until the quick checks have finished.
    if (grader.state === "done") {
      this.work.passed = grader.verdicts.filter(({ passed }) => passed).map(({ name }) => name);
      if (isDone && !this.change && hasSolution(exercise, this.language))
        this.work.mark = markOf(exercise, this.code, grader.verdicts);
      else if (grader.isMarked) delete this.work.mark;
      // Do not save unedited starter code, and do not overwrite newer code from another tab.
      if (this.shelf.workOn(exercise.id, this.language)?.code === this.work.code) this.keep();
      if (grader.passesQuickChecks && this.hunter.state === "idle") {
        void this.meter.measure();
        const isNeedless = this.change ? !this.change.isMade : grader.isMarked && isDone;
        if (isNeedless) this.hunter.pause();
        else void this.hunter.start();
      }
    }
    const { follows } = this.guide;
    this.guide.follow();
    const line = this.markFailure()?.line;
    // The deep search can find a fault in any line. The editor goes there, unless the learner has begun to work.
    if (line && follows && grader.passesQuickChecks) this.editor?.showLine(line);
    this.editor?.markUnreached(isDone ? unreachedLines(this) : []);
    void this.testLines.find();
    this.draw();
    this.preview();
  }

  /** Fills the stage once it is in view. It waits for the first verdict, so that it does not delay it. */
  preview() {
    const { hasRun, state } = this.grader;
    if (!this.host.hidden && this.panes.showsRun && (hasRun || state === "done")) void this.panel.preview();
  }

  showRun() {
    this.panes.leadTo("run");
  }

  /** Marks the line of the first failure among the checks that the page shows, and returns that failure. */
  markFailure() {
    const { grader, code } = this;
    const finished = this.guide.checks.filter(({ name }) => !grader.isPending(name));
    const failure = finished.map(({ name }) => grader.verdictOf(name)?.failure).find((it) => it?.line);
    this.editor?.mark(
      failure && { ...failure, text: withPlaces(syntaxErrorOf(failure) || failure.text, code) },
    );
    if (failure && !failure.places) void grader.findPlaces(failure).then(() => failure.places && this.draw());
    return failure;
  }

  /** Names a line of the text that runs. @param {number} line */
  lineWords(line) {
    return capital(describePlace(locate(this.code, line)));
  }

  /** Puts the cursor on a line of the text that runs. @param {number} line */
  goTo(line) {
    const inRaft = this.raft && lineInRaft(this.raft, this.work.code, line);
    if (!inRaft) return this.editor?.goTo(line);
    const failure = this.grader.verdicts.find((it) => it.failure?.line === line)?.failure;
    void this.openRaft(inRaft, failure && withPlaces(failure.text, this.code));
  }

  /** Goes to the learner's Raft class, and offers the way back. @param {number} [line] @param {string} [failure] what leads there */
  async openRaft(line, failure) {
    const { id = "", title } = this.exercise ?? {};
    try {
      await this.visit(RAFT, "python");
    } catch (error) {
      return notice(`The exercise cannot be opened. ${errorWords(error)}`, { bad: true });
    }
    if (this.style !== "class") this.chooseStyle("class");
    if (line) {
      this.guide.follows = false;
      this.editor?.goTo(line);
    }
    notice(failure ? `In “${title}”: ${failure}` : `“${title}” runs on this class.`, {
      actions: [{ label: `Back to “${title}”`, run: () => void this.visit(id, "python") }],
      signal: this.leaving.signal,
    });
  }

  /** Opens the part of a check. @param {Check} check */
  showCheck(check) {
    const part = this.guide.parts.find(({ number }) => number === check.part);
    if (part) this.choose(part);
    this.panes.leadTo("checks");
  }

  /** @param {import("./parts.js").Part} part */
  choose(part) {
    this.guide.moveTo(part);
    this.markFailure();
    this.panes.open("checks");
    this.host.querySelector(".exercise-checks")?.scrollTo(0, 0);
  }

  /** Moves to a part, and the focus to its heading. @param {import("./parts.js").Part} part */
  goOn(part) {
    this.choose(part);
    this.host.querySelector("h1")?.focus();
  }

  reset() {
    const { whole, style } = this;
    if (!whole || this.change || !confirm("Reset this exercise? “Earlier code” can bring your code back."))
      return;
    const { set_aside, mark } = this.work;
    this.replace(
      whole,
      this.language,
      set_aside ? { ...starterWork(whole, style), set_aside, mark } : null,
      "Reset",
    );
    this.preferred = style;
    this.turn(this.language);
  }

  /** Shows one more hint, or the solution. @param {Partial<Work>} change */
  help(change) {
    Object.assign(this.work, change);
    this.guide.follows = false;
    this.keep();
    this.draw();
    const shown = change.shown ? ".exercise-diff" : "[aria-live] > :last-child";
    if (change.shown !== false)
      this.host.querySelector(`.exercise-help ${shown}`)?.scrollIntoView({ block: "nearest" });
  }
}
