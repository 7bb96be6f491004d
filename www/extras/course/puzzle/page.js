// The part of the course's page that shows the list of puzzles, or one puzzle.

import { html, nothing, render } from "../../../lib/dom.js";
import { errorWords, notice } from "../../../lib/notices.js";
import { TITLES } from "../../../run/catalog/titles.js";
import { navigate } from "../../../run/links/address-bar.js";
import { OWN, keepFile, keptFile } from "../own-file.js";
import { puzzleAddress, puzzleNames, readOwnPuzzle, readPuzzle } from "./files.js";
import { shortestOf } from "./format.js";
import { drawPuzzles } from "./list.js";
import { mountPuzzle } from "./puzzle.js";
import { recordSolved, standingOf } from "./solved.js";

/** @typedef {import("./list.js").Listed} Listed */

/** @param {string} name @returns {Promise<Listed>} */
const readListed = async (name) => ({ name, puzzle: await readPuzzle(name) });

/** Checks a teacher's file, and goes to its puzzle. Throws if the file has a mistake. @param {import("../../../lib/data/file.js").DataFile} file */
export async function openOwnPuzzle(file) {
  await readOwnPuzzle(file);
  if (!keepFile("puzzle", file))
    throw new Error("The browser does not let this page keep the file, so it cannot show the puzzle.");
  navigate(puzzleAddress(OWN));
}

export class PuzzlePages {
  constructor() {
    this.host = document.createElement("div");
    /** @type {string[]} */
    this.names = [];
    /** Only the list needs all puzzles. @type {Listed[]} */
    this.all = [];
    /** The open puzzle; null while the page shows the list. @type {Listed | null} */
    this.shown = null;
    /** The protocol whose puzzles the list shows; "" for all. */
    this.protocol = "";
    /** Holds the open puzzle. */
    this.box = document.createElement("div");
    this.closePuzzle = () => {};
  }

  /** Loads what an address names. Returns a function that shows it. @param {URLSearchParams} fields */
  async prepare(fields) {
    this.protocol = fields.get("protocol") ?? "";
    if (this.names.length === 0) this.names = await puzzleNames();
    const found = await this.find(fields.get("puzzle") ?? "").catch((error) => {
      notice(errorWords(error), { bad: true, stays: true });
      return null;
    });
    if (!found && this.all.length === 0) this.all = await Promise.all(this.names.map(readListed));
    return () => this.show(found, fields.get("moves"));
  }

  /** @param {string} name @returns {Promise<Listed | null>} */
  async find(name) {
    if (name === OWN) return { name, puzzle: await readOwnPuzzle(keptFile("puzzle")) };
    if (this.names.includes(name)) return readListed(name);
    if (name) throw new Error(`There is no puzzle “${name}” here. Choose one from the list.`);
    return null;
  }

  /** @param {Listed | null} listed @param {string | null} moves a packed solution */
  show(listed, moves) {
    this.closePuzzle();
    this.shown = listed;
    this.draw();
    for (const scroller of [this.host.parentElement, window]) scroller?.scrollTo(0, 0);
    if (!listed) return;
    const { name, puzzle } = listed;
    this.closePuzzle = mountPuzzle(this.box, puzzle, {
      moves,
      name: name === OWN ? undefined : name,
      takesFocus: true,
      addressOf: (packed) => puzzleAddress(name, packed),
      onSolved: (count) => {
        recordSolved(name === OWN ? `file: ${puzzle.title}` : name, count <= shortestOf(puzzle));
        this.draw();
      },
    });
  }

  draw() {
    render(this.shown ? this.drawPuzzle(this.shown) : drawPuzzles(this.all, this.protocol), this.host);
  }

  /** @param {Listed} listed */
  drawPuzzle({ name, puzzle }) {
    const next = this.names.find((_, k) => this.names[k - 1] === name);
    const facts = [
      TITLES[puzzle.run.protocol],
      puzzle.level,
      ...(standingOf(name).isSolved ? ["solved"] : []),
    ];
    return html`<main class="puzzle-page">
      <header>
        <a class="back" href=${puzzleAddress("")}>All puzzles</a>
        <h1>${puzzle.title}</h1>
        <span class="soft">${facts.join(" · ")}</span>
        ${next ? html`<a class="puzzle-onward" href=${puzzleAddress(next)}>Next puzzle</a>` : nothing}
      </header>
      ${this.box}
    </main>`;
  }
}
