// The page "Check your Raft": its instructions, the table of runs, and the viewer for one run.
// Each has its own address, so the browser's Back leads from a run to the table, and from there to the instructions.

import { html, nothing, render, saveBlob, takesText } from "../../../lib/dom.js";
import { errorWords } from "../../../lib/notices.js";
import { recall, remember } from "../../../lib/session.js";
import { waitAtMost } from "../../../lib/work/store.js";
import { currentVisit, writeRoute } from "../../../run/links/address-bar.js";
import { routeHash } from "../../../run/links/route.js";
import { fetchServedFile } from "../../../run/links/served-file.js";
import { oneLine } from "../bodies.js";
import { readRecording } from "../file.js";
import { RecordingPage, fetchExample, fetchFile } from "../page.js";
import { hasKept, keep, kept } from "./kept.js";
import { Checker, bundleOf, drawRuns, placeOf } from "./runs.js";
import { SHOWN_MAX, drawInstructions } from "./start.js";

/** @import { RunList } from "../types" */
/** @import { Bundle } from "./kept.js" */
/**
 * What has been checked. `source` has the fields of the address that lead to its files, if any do.
 * `shown` says for each list of the table how many items it draws.
 * @typedef {{ list: RunList, checker: Checker, source: Record<string, string>, shown: Map<number, number> }} Result
 */

const PAGE = "raft-log";
/** The storage key of the texts in the fields. */
const DRAFT = "synod-raft-log-draft";

/** Whether both texts name nodes, and none is in both. @param {string[]} texts */
function areOtherNodes(...texts) {
  const [old, added] = texts.map((text) => new Set(text.match(/(?<=\bnode\\?["']: ?)[^,}]+/g)));
  return old.size > 0 && added.size > 0 && ![...added].some((node) => old.has(node));
}

export class RaftLogPage extends RecordingPage {
  /** The texts in the fields. @type {string[]} */
  texts = [recall(DRAFT) ?? []].flat().map(String);
  /** @type {Result | null} */
  result = null;
  /** The last one that was started. @type {Checker | undefined} */
  checker;

  /** @param {HTMLElement} host */
  constructor(host) {
    super(host, { page: PAGE, status: "Checking the log…" });
    this.table = host.appendChild(
      Object.assign(document.createElement("main"), { className: "raft-runs", hidden: true }),
    );
    this.parts.push(this.table);
    addEventListener("paste", (event) => host.hidden || this.paste(event));
  }

  hasChecked() {
    return Boolean(this.result || hasKept() || this.news.error);
  }

  /**
   * A paste into a text edits it. Any other paste fills the next field. After a check, it replaces the texts instead,
   * unless it is from other nodes.
   * @param {ClipboardEvent} event
   */
  paste(event) {
    const { target } = event;
    const text = event.clipboardData?.getData("text") ?? "";
    const field = target instanceof HTMLTextAreaElement ? target : null;
    if (!text || (field ? field.value && text.length <= SHOWN_MAX : takesText(target))) return;
    event.preventDefault();
    const isNew = !field?.value && this.hasChecked() && !areOtherNodes(this.texts.join("\n"), text);
    if (this.start.hidden) this.showInstructions();
    if (isNew) this.setTexts([]);
    const fields = [...this.start.querySelectorAll("textarea")];
    if (!field?.value) this.setTexts([...this.texts.filter(Boolean), text]);
    else {
      const { value, selectionStart, selectionEnd } = field;
      const edited = value.slice(0, selectionStart) + text + value.slice(selectionEnd);
      this.setTexts(this.texts.with(fields.indexOf(field), edited));
    }
    this.start.querySelectorAll("textarea")[this.texts.length].focus();
  }

  /** @param {string[]} texts */
  setTexts(texts) {
    this.texts = texts.slice(0, texts.findLastIndex(Boolean) + 1);
    // A text that does not fit must not leave an older one.
    if (!remember(DRAFT, this.texts)) remember(DRAFT, null);
    // A refusal stays in sight while the user mends its line.
    this.drawStart(this.texts.length > 0 ? this.news : {});
  }

  clearResult() {
    this.result = null;
    void keep(null);
  }

  /** Takes the last result out of sight while the app reads a folder. @param {string} status "" at the end */
  showReading(status) {
    if (status) this.showInstructions();
    this.drawStart({ status });
  }

  checkTexts() {
    const nameOf = (/** @type {number} */ k) => (this.texts.length > 1 ? `Log ${k + 1}` : "The pasted text");
    this.openFiles(this.texts.flatMap((text, k) => (text ? new File([text], nameOf(k)) : [])));
  }

  /** @param {string} name of a printer */
  async download(name) {
    await fetchFile(name).then(
      (blob) => saveBlob(name, blob),
      (error) => this.drawStart({ error: errorWords(error) }),
    );
  }

  /** @param {number | "runs"} view the index of a run, or the table */
  addressOf(view) {
    return routeHash(PAGE, { ...this.result?.source, view: view === "runs" ? view : String(view + 1) });
  }

  /**
   * @override
   * @param {Route} route
   */
  async go({ file, example, view }) {
    /** @type {Result["source"]} */
    const source = file ? { file } : example ? { example } : {};
    const isKnown = JSON.stringify(source) === JSON.stringify(this.result?.source);
    if (isKnown && (view || file || example)) return this.show(view);
    if (!file && !example && !(view && hasKept())) {
      writeRoute(routeHash(PAGE)); // The address may name the runs of another tab.
      return this.showInstructions();
    }
    const files = file
      ? fetchServedFile(file).then(({ content, logs }) => (logs ? { content, logs } : content))
      : example
        ? fetchExample(example, "figure-8", "raft.log").then((blob) =>
            bundleOf([new File([blob], "raft.log")]),
          )
        : kept();
    if (await this.check(files, source)) await this.show(view);
  }

  /**
   * @override
   * @param {File[]} files
   */
  async openFiles(files) {
    if (files.length === 0) return;
    this.showInstructions();
    const visit = currentVisit();
    this.clearResult();
    const bundle = bundleOf(files);
    if (!(await this.check(bundle, {}))) return;
    const turn = this.opened;
    await waitAtMost(keep(await bundle));
    if (turn !== this.opened) return;
    writeRoute(this.addressOf("runs"), { visit, addsEntry: true });
    await this.show(null);
  }

  /**
   * @param {Promise<Bundle | Blob>} given a blob is the recording of one run
   * @param {Result["source"]} source
   * @returns {Promise<boolean>} whether there is a new result to show
   */
  async check(given, source) {
    const turn = ++this.opened;
    this.checker?.worker.terminate();
    this.result = null;
    this.drawStart({ status: this.kind.status });
    try {
      const files = await given;
      if (turn !== this.opened) return false;
      Object.assign(this.viewer, { title: "", tools: this.tools });
      if (files instanceof Blob) return this.open(files).then(() => false);
      const checker = (this.checker = new Checker(
        (status) => turn === this.opened && this.drawStart({ status }),
      ));
      this.result = { list: await checker.ask(files), checker, source, shown: new Map() };
    } catch (error) {
      if (turn === this.opened) this.drawStart({ error: errorWords(error) });
    }
    return this.result !== null && turn === this.opened;
  }

  /** Shows a run by its number, or else the table. A single run has no table. @param {string | null} view */
  async show(view) {
    if (!this.result) return;
    const { result } = this;
    const { runs, notes } = result.list;
    const index = runs.length === 1 ? 0 : Number(view) - 1;
    const turn = ++this.opened;
    if (!runs[index]) return this.drawTable(result, "");
    this.table.ariaBusy = "true";
    try {
      const recording = await readRecording(await result.checker.ask(index));
      if (turn !== this.opened) return;
      if (runs.length === 1) recording.whole?.warnings.push(...notes);
      const title =
        runs.length > 1 ? [runs[index].name, placeOf(runs[index])].filter(Boolean).join(", ") : "";
      const tools = html`${runs.length > 1 ? this.drawMoves(runs, index) : nothing} ${this.tools}`;
      Object.assign(this.viewer, { title, tools });
      this.viewer.show(recording);
      this.showOnly(this.viewer.host);
    } catch (error) {
      if (turn !== this.opened) return;
      if (runs.length > 1) return this.drawTable(result, errorWords(error));
      this.clearResult();
      this.showInstructions();
      this.drawStart({ error: errorWords(error) });
    }
  }

  /**
   * @param {RunList["runs"]} runs
   * @param {number} index
   */
  drawMoves(runs, index) {
    const next = runs.findIndex(({ states }, k) => k > index && states > 0);
    return html`<a href=${this.addressOf("runs")}>All ${runs.length} runs</a>
      ${next > 0 ? html`<a href=${this.addressOf(next)}>Next run</a>` : nothing}`;
  }

  /**
   * @param {Result} result
   * @param {string} error
   */
  drawTable(result, error) {
    const { list, shown } = result;
    this.table.ariaBusy = "false";
    render(
      html`<header>
          <h1>${list.summary.replace(/\.$/, "")}</h1>
          <div>${this.tools}</div>
        </header>
        ${list.notes.map((note) => html`<p class="note">${oneLine(note, 1000)}</p>`)}
        <p role="alert">${error}</p>
        ${drawRuns(
          list,
          (index) => this.addressOf(index),
          shown,
          () => this.drawTable(result, error),
        )}`,
      this.table,
    );
    this.showOnly(this.table);
  }

  /**
   * @override
   * @param {unknown} news
   */
  instructions(news) {
    return drawInstructions(this, news);
  }
}
