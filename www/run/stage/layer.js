// Shows one layer of a drawing. In most frames only a few attributes change. Setting those is cheaper than new elements,
// for which the browser would match all styles again.

import { svgElement } from "../../lib/svg.js";

const ATTRIBUTE = / ([\w-]+)="([^"]*)"/g;

/** An element's markup up to the next element, without the values of its attributes. @param {string} piece */
const shapeOf = (piece) => piece.replace(ATTRIBUTE, " $1");

export class Layer {
  markup = "";
  /** The markup of each element, in the order of the document. @type {string[]} */
  pieces = [];
  /** @type {Element[]} */
  elements = [];

  /** @param {SVGElement} parent */
  constructor(parent) {
    this.root = svgElement("g", {}, parent);
  }

  /** @param {string} markup of a `Drawing`, which escapes the "<" and the quotation marks of a text */
  show(markup) {
    if (markup === this.markup) return;
    const [old, pieces] = [this.pieces, markup.split(/(?=<\w)/)];
    [this.markup, this.pieces] = [markup, pieces];
    const isAlike = (/** @type {string} */ piece, /** @type {number} */ k) =>
      piece === old[k] || shapeOf(piece) === shapeOf(old[k]);
    if (pieces.length !== old.length || !pieces.every(isAlike)) {
      this.root.innerHTML = markup;
      this.elements = [...this.root.querySelectorAll("*")];
      return;
    }
    pieces.forEach((piece, k) => {
      for (const [whole, name, value] of piece === old[k] ? [] : piece.matchAll(ATTRIBUTE))
        if (!old[k].includes(whole)) this.elements[k].setAttribute(name, value);
    });
  }
}
