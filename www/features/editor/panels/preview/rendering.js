// The preview's nodes, with one element for each block. It patches the blocks that have changed, and translates between
// its nodes and positions in the Markdown.

import { morphInner } from "morphlex";
import { firstWhere } from "../../../../lib/search.js";
import { ticksIn } from "../../codemirror/keys/markup.js";
import { BlockReader } from "./blocks.js";
import { findRuns } from "./positions.js";
import { sanitise } from "./sanitise.js";

/** @typedef {import("./blocks.js").Block & { element: HTMLElement, letters?: Letters }} ShownBlock */
/** The positions of the runs count from the start of their block. @typedef {{ nodes: Text[], runs: import("./positions.js").Run[] }} Letters */
/** @typedef {[node: Node, offset: number]} Point */
/** Whether a position means the letter after it (1) or the one before it (-1). @typedef {1 | -1} Side */

/** The box of a task, as blocks.js writes it. */
export const TASK = "li span[title=Task]";

/**
 * The blocks stand in groups of about this many. The browser skips an unchanged group in one step, while it would visit
 * each of 30,000 siblings in every layout.
 */
const GROUP = 100;

export class Rendering {
  root = newDiv();
  text = "";
  /** @type {ShownBlock[]} */
  #blocks = [];
  #reader = new BlockReader();

  /** @param {string} text @param {import("@codemirror/state").ChangeDesc} changes since the text that is shown */
  update(text, changes) {
    const blocks = this.#reader.read(text, changes);
    /** The shown block that each new block continues. @type {Map<number, ShownBlock>} */
    const heirs = new Map();
    for (const old of this.#blocks) {
      const from = changes.mapPos(old.from, 1);
      const index = firstWhere(blocks.length, (k) => blocks[k].to > from);
      if (from < changes.mapPos(old.to, -1) && !heirs.has(index)) heirs.set(index, old);
      else remove(old.element);
    }
    /** @type {HTMLElement | undefined} */
    let previous;
    this.#blocks = blocks.map(({ from, to, html, goesOn }, index) => {
      const old = heirs.get(index);
      const element = (previous = old?.element ?? this.#insert(elementOf(html), previous));
      if (old && old.html !== html) morphInner(element, elementOf(html), { preserveChanges: true });
      if (goesOn !== (old?.goesOn ?? false)) element.classList.toggle("goes-on", goesOn);
      const keepsLetters = old?.letters && old.html === html && !changes.touchesRange(old.from, old.to);
      return { from, to, html, goesOn, element, letters: keepsLetters ? old.letters : undefined };
    });
    this.text = text;
  }

  /**
   * Adds a block after another, or at the start. No shown block moves, because the browser would lay it out again.
   * @param {HTMLElement} element
   * @param {Element} [previous]
   */
  #insert(element, previous) {
    const group = previous?.parentElement ?? this.root.firstElementChild ?? this.root.appendChild(newDiv());
    const next = previous ? previous.nextSibling : group.firstChild;
    if (next || group.childElementCount < GROUP) return group.insertBefore(element, next);
    return this.root.insertBefore(newDiv(), group.nextSibling).appendChild(element);
  }

  /** The length of the block that grows when more text is shown. */
  get lastLength() {
    return this.text.length - (this.#blocks.at(-1)?.from ?? 0);
  }

  /** Each `<details>` element, with its start tag in the Markdown. */
  *folds() {
    for (const { element, html, from, to } of this.#blocks) {
      if (!/<details/i.test(html)) continue;
      // Code and comments may mention the tag.
      const found = this.text.slice(from, to).matchAll(/(`+)[^]*?\1|<!--[^]*?-->|(<details\b[^>]*)/gi);
      const tags = [...found].filter((match) => match[2]);
      for (const [k, details] of element.querySelectorAll("details").entries())
        if (tags[k]) yield { details, at: from + tags[k].index, tag: tags[k][0] };
    }
  }

  /** The position of a task's tick in the Markdown. @param {Element} box @returns {number | undefined} */
  tickOf(box) {
    const block = this.#blocks.find(({ element }) => element.contains(box));
    if (!block) return undefined;
    const boxes = [...block.element.querySelectorAll(TASK)];
    const ticks = ticksIn(this.text.slice(block.from, block.to));
    // The two parsers may disagree on odd markup. A click must never tick another task.
    return ticks.length === boxes.length ? block.from + ticks[boxes.indexOf(box)] : undefined;
  }

  /**
   * The position of the letter after a point, or the position behind the letter before it.
   * @param {Point} point
   * @param {Side} side
   */
  positionOf([node, offset], side) {
    const range = new Range();
    range.setStart(node, offset);
    const isAfter = (/** @type {Point} */ point) => range.comparePoint(...point) > 0;
    const blocks = this.#blocks;
    const block = blocks[firstWhere(blocks.length, (k) => isAfter([blocks[k].element, 0])) - 1] ?? blocks[0];
    if (!block) return 0;
    const { nodes, runs } = this.#lettersOf(block);
    const index = firstWhere(runs.length, (k) => isAfter([nodes[runs[k].index], endOffset(runs[k])]));
    const run = runs[index];
    if (run && nodes[run.index] === node && run.offset < offset)
      return block.from + run.from + offset - run.offset;
    if (side < 0) return block.from + (runs[index - 1]?.to ?? 0);
    return run ? block.from + run.from : block.to;
  }

  /**
   * The point before the next letter, or behind the previous one.
   * @param {number} at
   * @param {Side} side
   * @returns {Point | null} null if no letter is on that side
   */
  pointAt(at, side) {
    for (let k = this.#indexAt(at); this.#blocks[k]; k += side) {
      const point = this.#pointIn(this.#blocks[k], at, side);
      if (point) return point;
    }
    return null;
  }

  /** Where the window shows the letter on one side of a position, or else the edge of its block. @param {number} at @param {Side} side */
  boxAt(at, side) {
    const block = this.#blocks[this.#indexAt(at)];
    if (!block) return this.root.getBoundingClientRect();
    const point = this.#pointIn(block, at, side);
    if (point) return boxOf(point, side);
    const { top, bottom } = block.element.getBoundingClientRect();
    return side < 0 || at === block.from ? { top, bottom: top } : { top: bottom, bottom };
  }

  /** The position of the first letter that is below a height in the window. @param {number} y */
  positionBelow(y) {
    const blocks = this.#blocks;
    const block =
      blocks[firstWhere(blocks.length, (k) => blocks[k].element.getBoundingClientRect().bottom > y)];
    if (!block) return this.text.length;
    const { nodes, runs } = this.#lettersOf(block);
    const run =
      runs[firstWhere(runs.length, (k) => boxOf([nodes[runs[k].index], runs[k].offset], 1).top >= y)];
    return run ? block.from + run.from : block.to;
  }

  /** @param {number} at */
  #indexAt(at) {
    return firstWhere(this.#blocks.length - 1, (k) => this.#blocks[k].to > at);
  }

  /** @param {ShownBlock} block @param {number} at @param {Side} side @returns {Point | null} */
  #pointIn(block, at, side) {
    const { nodes, runs } = this.#lettersOf(block);
    const local = at - block.from;
    const run =
      side > 0
        ? runs[firstWhere(runs.length, (k) => runs[k].to > local)]
        : runs[firstWhere(runs.length, (k) => runs[k].from >= local) - 1];
    if (!run) return null;
    return [nodes[run.index], run.offset + Math.max(0, Math.min(local, run.to) - run.from)];
  }

  /** @param {ShownBlock} block */
  #lettersOf(block) {
    if (block.letters) return block.letters;
    /** @type {Text[]} */
    const nodes = [];
    const walker = document.createTreeWalker(block.element, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) nodes.push(/** @type {Text} */ (walker.currentNode));
    const strings = nodes.map((node) => node.data);
    return (block.letters = { nodes, runs: findRuns(strings, this.text.slice(block.from, block.to)) });
  }
}

/** @param {import("./positions.js").Run} run */
const endOffset = ({ offset, from, to }) => offset + to - from;

const newDiv = () => document.createElement("div");

/** Removes a block, and its group if that becomes empty. @param {Element} element */
function remove(element) {
  const isAlone = !element.previousSibling && !element.nextSibling;
  (isAlone ? element.parentElement : element)?.remove();
}

/** @param {string} html */
function elementOf(html) {
  const element = newDiv();
  element.append(sanitise(html));
  for (const box of element.querySelectorAll(TASK)) {
    box.setAttribute("role", "checkbox");
    box.setAttribute("tabindex", "0");
    box.setAttribute("aria-checked", String(box.textContent === "☑"));
    box.setAttribute("aria-label", box.parentElement?.textContent?.slice(1).trim().split("\n")[0] || "Task");
  }
  return element;
}

/**
 * The box of the letter beside a point. A closed fold stands for the letters that it hides.
 * @param {Point} point in a text node
 * @param {Side} side
 * @returns {{ top: number, bottom: number }}
 */
function boxOf([node, offset], side) {
  let hider = null;
  for (let child = node; child.parentElement; child = child.parentElement)
    if (child.parentElement.matches("details:not([open])") && child.nodeName !== "SUMMARY")
      hider = child.parentElement;
  if (hider) return hider.getBoundingClientRect();
  const range = new Range();
  range.setStart(node, Math.min(offset, offset + side));
  range.setEnd(node, Math.max(offset, offset + side));
  // A space that the browser has collapsed may have no box.
  return range.getClientRects()[0] ?? /** @type {Element} */ (node.parentElement).getBoundingClientRect();
}
