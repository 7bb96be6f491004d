// The course's page: the list of chapters, one chapter, or the puzzles.

import { nothing, render } from "../../lib/dom.js";
import { errorWords, notice, noticeError } from "../../lib/notices.js";
import { onPrint } from "../../lib/paper.js";
import { followPersistence } from "../../lib/persistence.js";
import { FILE_VERSION } from "../../lib/results.js";
import { fieldsOf } from "../../lib/unchecked.js";
import { takeExport } from "../../lib/work/hand-in.js";
import { parseRoute, routeHash, withFields } from "../../run/links/route.js";
import { viewOf } from "../../run/catalog/views.js";
import { prepareReadyRun } from "../../wasm/simulator.js";
import { ArticleView } from "./article/article.js";
import { loadTextFont } from "./article/font.js";
import { scenariosOf } from "./article/parts.js";
import { addressOf, loadProtocolsOf, readChapters, resolveAddress } from "./chapters.js";
import { navigate, writeRoute } from "../../run/links/address-bar.js";
import { drawList } from "./list.js";
import { readOwnChapter } from "./own-chapter.js";
import { OWN, dataFileOf, keptFile } from "./own-file.js";
import { keptChapters } from "./progress.js";
import { PuzzlePages, openOwnPuzzle } from "./puzzle/page.js";
import { drawResults, exercisesIn } from "./results.js";
import "./styles.css";

/** @import { Article } from "./article/types" */
/** @typedef {import("./chapters.js").Listed} Listed */

export class LearnPage {
  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    /** All chapters, in their order. @type {Listed[]} */
    this.chapters = [];
    /** The chapter from a teacher's file. @type {Listed | null} */
    this.own = null;
    /** An article keeps its figures as the reader left them. @type {WeakMap<Article, ArticleView>} */
    this.articles = new WeakMap();
    this.puzzles = new PuzzlePages();
    /** Null while the page shows the list of chapters. @type {ArticleView | PuzzlePages | null} */
    this.shown = null;
    /** Counts changes of the address. */
    this.turns = 0;
    /** The export that the reader has opened. @type {import("./results.js").Results | null} */
    this.results = null;
    const refresh = () => this.chapters.length > 0 && !this.shown && this.draw();
    followPersistence(refresh);
    keptChapters.onChange((name) => {
      refresh();
      if (keptChapters.get(name)) return;
      // The figures remember the answers that were deleted.
      this.articles = new WeakMap();
      if (!host.hidden && this.shown instanceof ArticleView) void this.go(parseRoute(location.hash));
    });
    onPrint(
      () => !host.hidden && this.shown instanceof ArticleView,
      () => /** @type {ArticleView} */ (this.shown).print(),
    );
  }

  /** @param {Route} route */
  async go({ query, step }) {
    const turn = ++this.turns;
    const fields = new URLSearchParams(query);
    const name = fields.get("chapter") ?? "";
    let show = () => this.show(null);
    try {
      if (this.chapters.length === 0) this.chapters = await readChapters();
      if (name) show = await this.prepare(name, step, fields.get("answer"));
      else if (fields.has("puzzle")) show = await this.preparePuzzles(fields);
    } catch (error) {
      notice(`The course cannot be opened. ${errorWords(error)}`, { bad: true, stays: true });
    }
    if (turn === this.turns) show();
  }

  /**
   * Loads a chapter. Returns a function that shows it.
   * @param {string} name
   * @param {string | null} asked its step
   * @param {string | null} answer the number of the paragraph that the reader looks up in that step
   */
  async prepare(name, asked, answer) {
    const found =
      name === OWN
        ? { ...(this.own ??= await readOwnChapter(keptFile("chapter"))), step: asked }
        : resolveAddress(this.chapters, name, asked);
    if (!found) throw new Error(`There is no chapter “${name}” here. Choose one from the list.`);
    const { chapter, step } = found;
    const article = await this.articleOf(found.name, chapter, name === OWN);
    return () => this.showArticle(article, step, answer);
  }

  /** Loads a puzzle, or their list. Returns a function that shows it. @param {URLSearchParams} fields */
  async preparePuzzles(fields) {
    const show = await this.puzzles.prepare(fields);
    return () => {
      this.show(this.puzzles);
      show();
    };
  }

  /** @param {string} name @param {Article} chapter @param {boolean} isOwn */
  async articleOf(name, chapter, isOwn) {
    const known = this.articles.get(chapter);
    if (known) return known;
    await Promise.all([loadProtocolsOf(chapter), loadTextFont()]);
    if (!isOwn) for (const scenario of scenariosOf(chapter)) await prepareReadyRun(scenario);
    const address = (/** @type {string} */ step) => addressOf(isOwn ? OWN : name, step);
    const article = new ArticleView(
      { name, source: { chapter, viewOf }, addressOf: address },
      this.after(chapter),
    );
    this.articles.set(chapter, article);
    return article;
  }

  /** Where a chapter leads. @param {Listed["chapter"]} chapter */
  after(chapter) {
    const next = this.chapters.find((_, k) => this.chapters[k - 1]?.chapter === chapter);
    if (next) return { label: `Next: ${next.chapter.title}`, href: addressOf(next.name) };
    return { label: "All chapters", href: routeHash("learn") };
  }

  /** @param {ArticleView} article @param {string | null} step @param {string | null} answer */
  showArticle(article, step, answer) {
    const { source, addressOf: address } = article.context;
    const isKnown = source.chapter.steps.some(({ name }) => name === step);
    if (step && !isKnown)
      notice(`This chapter has no step “${step}”, so it opens at its start.`, { bad: true });
    this.show(article);
    article.lookUp(answer ? step : null);
    article.enter(this.host);
    if (step && isKnown) article.goTo(step);
    if (step && answer) article.pointAt(step, Number(answer));
    writeRoute(step && isKnown ? withFields(address(step), { answer: answer ?? "" }) : address(""));
  }

  /** @param {LearnPage["shown"]} shown */
  show(shown) {
    const isOther = shown !== this.shown;
    this.shown = shown;
    this.puzzles.closePuzzle();
    this.draw();
    if (isOther) this.host.scrollTo(0, 0);
  }

  draw() {
    const { chapters, results } = this;
    const take = async () => {
      const taken = results && (await takeExport(results.value, results.name).catch(noticeError));
      if (!taken) return;
      this.results = null;
      notice([taken.words, ...taken.left].join(" "), { bad: taken.left.length > 0 });
      this.draw();
    };
    render(
      this.shown?.host ?? drawList(chapters, results ? drawResults(results, chapters, take) : nothing),
      this.host,
    );
  }

  /** @param {File} file */
  async openChapter(file) {
    this.own = await readOwnChapter(await dataFileOf(file));
    navigate(addressOf(OWN));
  }

  /** @param {File} file */
  async openPuzzle(file) {
    await openOwnPuzzle(await dataFileOf(file));
  }

  /** @param {File} file */
  async showExport(file) {
    const value = fieldsOf((await dataFileOf(file)).value);
    if (value.synod_exercises !== FILE_VERSION) throw new Error("It comes from a later version of Synod.");
    this.results = { name: file.name, value, exercises: await exercisesIn(value).catch(errorWords) };
    writeRoute(routeHash("learn"), { addsEntry: this.shown !== null });
    this.show(null);
    this.host.querySelector(".course-results")?.scrollIntoView({ block: "nearest" });
  }
}
