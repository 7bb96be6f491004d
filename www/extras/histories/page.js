// The histories page: checks a history of client operations and draws it.

import { isGzip } from "../../lib/bytes.js";
import { render } from "../../lib/dom.js";
import { encodingProblem, lossyText } from "../../lib/encoding.js";
import { listed } from "../../lib/format.js";
import { drawNow, drawSoon } from "../../lib/frames.js";
import { recall, remember } from "../../lib/session.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { customHistory, customScenarioIn } from "./custom.js";
import { Drawing } from "./drawing.js";
import { EXAMPLES } from "./examples.js";
import { readFolder } from "./folder.js";
import { Judge, NOT_LOADED } from "./judge.js";
import { drawPage } from "./layout.js";
import { optionNotes, readOptions, writeOptions } from "./options.js";
import { printable } from "./printable.js";
import { openServedHistory } from "./served.js";
import { ALL_KEYS } from "./tools.js";
import { TRANSACTION_EXAMPLES } from "./transaction-examples.js";
import { blamesOrder } from "./words.js";
import { DefaultOffer } from "../../run/panels/earlier-default.js";
import { notice } from "../../lib/notices.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { routeHash } from "../../run/links/route.js";
import { FIXED_DEFAULTS_VERSION, unpackRun } from "../../run/links/share.js";
import { started } from "../../wasm/check.js";
import { startRuns } from "../../wasm/simulator.js";
import "./transactions.css";
import "./histories.css";

/** @typedef {NonNullable<Judgement["sessions"]>[number]["breaches"][number]} Breach */

/** A text longer than this is not shown in the text field. */
const SHOWN_MAX = 200_000;
/** The storage key of the text that the user has typed, or of the open file. It survives a reload of the tab. */
const DRAFT = "synod-history-draft";
/** That of the level and the options of the last check. Without them, a reload could change the verdict. */
const CHOICES = "synod-history-choices";

export class HistoriesPage {
  #defaultOffer = new DefaultOffer();
  /** The level from before a reload, until its history is open again. @type {string | null} */
  #keptLevel = null;

  judge = new Judge(() => this.redraw());
  /** @type {Judgement | null} */
  judgement = null;
  /** @type {import("./judge.js").CheckError | null} */
  wrong = null;
  stopped = false;
  /** Whether a verdict is on its way. That starts before the checker's worker does, and ends after it. */
  busy = false;
  /** Whether that verdict is for a new history of the user. The result for the previous one is hidden meanwhile. */
  opening = false;
  /** Counts the checks that were requested: only the last one is shown. */
  requests = 0;
  /** The title and the description of the history. */
  title = "";
  about = "";
  /** The example that is shown. @type {string | undefined} */
  example = undefined;
  /** The selected key. */
  key = ALL_KEYS;
  chosen = -1;
  /** The highlighted violation of a session guarantee. @type {Breach | null} */
  breach = null;
  /** The content of the text field. */
  pasted = "";
  tooLong = false;
  /** The open file, until the user edits its text. @type {{ name: string, text: string, bytes: Uint8Array } | null} */
  file = null;
  /** The folder of the test that the open file belongs to. @type {import("./folder.js").Surroundings | null} */
  folder = null;
  /** The isolation level for transactions, unless it is the default or that of the test. @type {string | null} */
  level = null;
  /** What `synod open` was told to forbid or allow at each level. @type {{ anomalies?: string, allow?: string }} */
  exceptions = {};
  /** The index of the anomaly that is shown. */
  anomaly = 0;
  /** The question that the judgement answers. @type {import("./judge.js").Question | null} */
  question = null;

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.draw();
    const canvas = /** @type {HTMLElement} */ (host.querySelector(".history-drawing"));
    this.drawing = new Drawing(canvas, (place) => {
      this.chosen = place;
      this.redraw();
    });
  }

  /** @param {Route} route */
  async go(route) {
    // A file is on its way, so no other verdict may show.
    if (new URLSearchParams(route.query).has("opening")) return void this.beginOpening();
    const draft = fieldsOf(this.requests === 0 && recall(DRAFT));
    const choices = fieldsOf(this.requests === 0 && recall(CHOICES));
    const hasDraft = Object.keys(draft).length > 0 && (route.query === "" || draft.address === location.hash);
    const isSame = hasDraft || choices.address === location.hash;
    this.#keptLevel = isSame && typeof choices.level === "string" ? choices.level : null;
    if (hasDraft) {
      writeOptions(this.form, { model: String(choices.model ?? ""), initial: String(choices.initial ?? "") });
      const [name, text] = [String(draft.name), String(draft.text)];
      if (!("text" in draft)) {
        this.#keptLevel = null;
        return this.fail({ message: `The page has not kept ${printable(name)}. Open it again.` });
      }
      if ("name" in draft) return this.openFile(new File([text], name));
      this.pasted = text;
      this.#takeKeptLevel();
      return this.judgeInput();
    }
    const linked = new URLSearchParams(route.query).get("history");
    if (linked !== null) {
      this.beginOpening();
      this.hold(linked);
      return this.ask(
        { text: linked, options: { consistency: this.level } },
        { title: "The history in the link", about: "" },
      );
    }
    if (route.file !== null) return openServedHistory(this, route.file);
    if (route.run !== null) {
      const request = this.beginOpening();
      try {
        const { scenario, now_ms } = await unpackRun(route.run);
        if (request !== this.requests) return;
        const title = scenario.title ? `The clients of “${scenario.title}”` : "The clients of a run";
        if (scenario.protocol === "custom") {
          const text = await customHistory(scenario, now_ms);
          if (request !== this.requests) return;
          this.hold(text);
          return await this.ask({ text }, { title, about: "" });
        }
        await this.ask({ scenario, until_ms: now_ms }, { title, about: "" });
      } catch (error) {
        if (request === this.requests) this.fail(/** @type {Error} */ (error));
      }
      return;
    }
    const example = [...EXAMPLES, ...TRANSACTION_EXAMPLES].find(({ name }) => name === route.lesson);
    if (!example && route.lesson !== null) {
      notice(`There is no example “${route.lesson}” here.`, { bad: true, stays: true });
      writeRoute(routeHash("histories", this.example ? { lesson: this.example } : {}));
    }
    if (example || (!this.judgement && !this.wrong && !this.busy)) await this.show(example ?? EXAMPLES[1]);
  }

  /** @param {typeof EXAMPLES[number]} example */
  async show({ name, title, about, document, level }) {
    this.hold(typeof document === "string" ? document : JSON.stringify(document, null, 1));
    this.level ??= level ?? null;
    await this.ask(
      { text: this.pasted, options: { consistency: this.level } },
      { title, about, example: name },
    );
  }

  /** @param {File[]} files @param {import("../../lib/files").Folder} [folder] that of a test */
  async openFiles(files, folder) {
    this.leaveExample();
    remember(DRAFT, { name: folder?.name ?? listed(files.map(({ name }) => name)) });
    if (folder) return this.openFolder(folder);
    return files.length > 1 ? this.refuseSeveral(files) : this.openFile(files[0]);
  }

  /** @param {import("../../lib/files").Folder} chosen */
  async openFolder(chosen) {
    const request = this.beginOpening();
    try {
      const { file, folder } = await readFolder(chosen);
      if (request !== this.requests) return;
      await this.openFile(file, () => {
        this.folder = folder;
        return this.judgeInput();
      });
    } catch (error) {
      if (request === this.requests) this.fail(/** @type {Error} */ (error));
    }
  }

  /** A verdict on one of several files would pass for a verdict on all. @param {File[]} files */
  refuseSeveral(files) {
    this.beginOpening();
    const names = printable(listed(files.map(({ name }) => name)));
    this.fail({
      message: `You dropped ${files.length} files, and none was checked: ${names}. Drop one file, or the folder of one test. If the files are parts of one history, join them first.`,
    });
  }

  /** Cancels the running check, and hides the previous result. Returns the number of this request. */
  beginOpening() {
    this.judge.stop();
    this.busy = this.opening = true;
    this.redraw();
    return ++this.requests;
  }

  /** Ends the wait for a verdict. */
  settle() {
    this.busy = this.opening = false;
    this.redraw();
  }

  /** Judges the history that is shown at another isolation level. @param {string} level */
  chooseLevel(level) {
    const { question, title, about, example } = this;
    if (!question || !("text" in question)) return;
    this.level = level;
    void this.ask(
      { ...question, options: { ...question.options, consistency: level } },
      { title, about, example },
    );
  }

  /** @param {number} index */
  showAnomaly(index) {
    this.anomaly = index;
    this.redraw();
  }

  /** @param {File | undefined} file @param {() => Promise<void>} [check] gets the verdict and shows it */
  async openFile(file, check = () => this.judgeInput()) {
    if (!file) return;
    const request = this.beginOpening();
    const content = await file.arrayBuffer().catch(() => null);
    if (request !== this.requests) return;
    if (!content) return this.fail({ message: `${printable(file.name)} could not be read.` });
    const bytes = new Uint8Array(content);
    // Only the checker unpacks a file.
    const lossy = isGzip(bytes) ? "" : lossyText(bytes);
    // After an edit in the field, two values that differ in a bad byte would be equal. So only the checker gets such a file.
    const text = lossy.includes("\ufffd") && encodingProblem(bytes) ? "" : lossy;
    this.hold(text);
    this.file = { name: file.name, text, bytes };
    await check();
  }

  /** Puts a text into the text field. @param {string} text */
  hold(text) {
    remember(DRAFT, null);
    this.file = this.folder = null;
    this.#takeKeptLevel();
    this.exceptions = {};
    this.tooLong = text.length > SHOWN_MAX;
    this.pasted = this.tooLong ? "" : text;
  }

  #takeKeptLevel() {
    this.level = this.#keptLevel;
    this.#keptLevel = null;
  }

  /** Records the text that the user has typed. @param {string} text */
  edit(text) {
    this.pasted = text;
    remember(DRAFT, { text, address: location.hash });
    this.file = this.folder = null;
    // The template must know the current value, or it would skip the next update.
    this.redraw();
  }

  /** Removes the example from the URL, so that its link works again. */
  leaveExample() {
    writeRoute(routeHash("histories"));
  }

  get form() {
    return /** @type {HTMLFormElement} */ (this.host.querySelector("form"));
  }

  /** The user's options for the next check. */
  get options() {
    return { ...readOptions(this.form), ...this.exceptions, consistency: this.level };
  }

  /** Checks the open file, or else the text in the field, with the user's options. */
  async judgeInput() {
    this.leaveExample();
    const { options } = this;
    const { name = "Your history", text = this.pasted, bytes } = this.file ?? {};
    // After a reload, a text without its folder or its bytes could get another verdict.
    if (this.file) remember(DRAFT, { name, ...(text && !this.tooLong && !this.folder && { text }) });
    const heading = { title: name, about: "" };
    const scenario = customScenarioIn(text);
    if (!scenario) return this.ask({ text, bytes, folder: this.folder, options }, heading);
    const request = this.beginOpening();
    try {
      const text = await customHistory(scenario);
      if (request === this.requests) await this.ask({ text, options }, heading);
    } catch (error) {
      if (request === this.requests) this.fail(/** @type {Error} */ (error));
    }
  }

  judgePasted() {
    void this.judgeInput();
    // The verdict is at the top of the page.
    this.host.querySelector("h1")?.scrollIntoView({ block: "center" });
  }

  /**
   * @param {import("./judge.js").Question} question
   * @param {{ title: string, about: string, example?: string }} of
   * @param {ReturnType<Judge["ask"]>} [asking] the result, if the check runs elsewhere
   * @returns {Promise<void>}
   */
  async ask(question, { title, about, example }, asking = this.judge.ask(question)) {
    const request = ++this.requests;
    const { level, form } = this;
    remember(CHOICES, {
      level,
      model: form.model.value,
      initial: form.initial.value,
      address: location.hash,
    });
    this.#defaultOffer.withdraw();
    this.busy = true;
    this.stopped = false;
    this.wrong = null;
    this.redraw();
    const answer = await asking;
    if (!answer || request !== this.requests) return;
    // The worker has run the scenario and returned its history.
    if ("scenario" in question) this.hold(answer.text ?? "");
    const { judgement, error } = answer;
    if (!judgement) return this.fail(error);
    if (judgement.transactions) {
      // The checker's module also draws the anomalies.
      const isLoaded = await started().catch(() => false);
      if (request !== this.requests) return;
      if (!isLoaded) return this.fail(NOT_LOADED);
    }
    if (this.level && !judgement.transactions && "text" in question) {
      // The level was chosen for the transactions that the text had before an edit.
      this.level = null;
      return this.judgeInput();
    }
    if ("text" in question) judgement.notes.unshift(...optionNotes(question.options));
    this.settle();
    this.judgement = judgement;
    this.question = question;
    this.anomaly = 0;
    this.title = judgement.title || printable(title);
    this.about = judgement.about || about;
    this.example = example;
    this.chosen = -1;
    this.breach = null;
    const { keys } = judgement;
    const broken = keys.find((key) => key.linearizable === "no");
    this.key = broken?.key ?? (keys.length === 1 ? keys[0].key : ALL_KEYS);
    this.picture(true);
    if (answer.scenario) await this.explainVersion(answer.scenario, question, { title, about });
  }

  /**
   * Shows which default a scenario of an older version was played with, and offers to check it with the other default.
   * @param {Scenario} scenario
   * @param {import("./judge.js").Question} question
   * @param {{ title: string, about: string }} heading
   */
  async explainVersion(scenario, question, heading) {
    if ((scenario.version ?? 1) >= FIXED_DEFAULTS_VERSION) return;
    const { requests } = this;
    await startRuns(scenario.protocol ?? "");
    if (requests !== this.requests) return;
    const until_ms = "text" in question ? 0 : (question.until_ms ?? 0);
    this.#defaultOffer.show([scenario], until_ms, ([other]) => {
      const again = "text" in question ? { text: JSON.stringify(other) } : { scenario: other };
      void this.ask({ ...question, ...again }, heading);
    });
  }

  /** @param {import("./judge.js").CheckError | null} [wrong] */
  fail(wrong = null) {
    this.wrong = wrong;
    this.example = undefined;
    this.settle();
  }

  stop() {
    this.judge.stop();
    this.requests++;
    this.stopped = true;
    this.settle();
  }

  /** The result for the selected key, if one is selected. */
  get keyed() {
    return this.judgement?.keys.find(({ key }) => key === this.key);
  }

  /** The evidence for the selected key's violation, if there is any. */
  get evidence() {
    return this.judgement?.evidence?.find(({ key }) => key === this.key);
  }

  /** The order to draw: the selected key's linearization or its valid prefix, or else the order of all keys. */
  get order() {
    const { keyed, judgement } = this;
    if (keyed) return keyed.order ?? keyed.blame?.order ?? [];
    return judgement?.linearizable === "yes" ? (judgement.sequential?.order ?? []) : [];
  }

  /** The blamed operations, starting with the one that cannot be placed. */
  get blamed() {
    const { keyed, breach } = this;
    const of = [keyed?.blame, breach].flatMap((each) => (each ? [each.operation, ...each.against] : []));
    return [...new Set(of)];
  }

  /** Selects a key, and highlights a violation of a session guarantee. @param {string} key @param {Breach | null} [breach] */
  showKey(key, breach = null) {
    this.key = key;
    this.breach = breach;
    this.picture(false);
    if (breach) this.drawing.choose(breach.operation);
  }

  /** @param {number} step 1 for the next blamed operation, -1 for the previous one */
  showBlamed(step) {
    const { blamed } = this;
    const at = blamed.indexOf(this.chosen);
    const from = at >= 0 ? at : step > 0 ? -1 : 0;
    const place = blamed[(from + step + blamed.length) % blamed.length];
    this.drawing.choose(place);
    this.drawing.reveal(place);
  }

  /**
   * Draws the page first, so that the history's drawing knows its size.
   * @param {boolean} fresh whether this is a new history
   */
  picture(fresh) {
    this.redraw();
    drawNow();
    const { judgement, keyed, breach, order } = this;
    if (!judgement || judgement.transactions) return;
    const blame = keyed?.blame;
    this.drawing.show(
      {
        judgement,
        key: this.key === ALL_KEYS ? null : this.key,
        order,
        bad: this.blamed,
        worst: blame?.operation ?? breach?.operation ?? -1,
        beside: blame?.under_way ?? [],
        excerpt: this.evidence?.excerpt ?? [],
        cut: blame && blamesOrder(judgement) ? judgement.operations[blame.operation].return : null,
      },
      fresh,
    );
  }

  redraw = () => drawSoon(this.draw);

  draw = () => render(drawPage(this), this.host);
}
