// A canvas context that writes SVG, so that a drawing can be saved as a vector image. It implements only the methods
// that our drawing code uses.

import { escape } from "html-escaper";

/** @typedef {Pick<CanvasRenderingContext2D, "fillStyle" | "strokeStyle" | "lineWidth" | "globalAlpha" | "font" | "textAlign" | "textBaseline" | "setLineDash" | "beginPath" | "closePath" | "moveTo" | "lineTo" | "arc" | "rect" | "stroke" | "fill" | "fillRect" | "fillText">} Pen */

const ANCHORS = { left: "start", center: "middle", right: "end" };

/** @implements {Pen} */
export class SvgPen {
  fillStyle = "#000000";
  strokeStyle = "#000000";
  lineWidth = 1;
  globalAlpha = 1;
  font = "12px sans-serif";
  /** @type {keyof typeof ANCHORS} */
  textAlign = "left";
  /** Ignored: text is always centred vertically. @type {CanvasTextBaseline} */
  textBaseline = "middle";
  dash = "none";
  path = "";
  /** @type {string[]} */
  parts = [];

  /** @param {Iterable<number>} dash */
  setLineDash(dash) {
    this.dash = [...dash].join(" ") || "none";
  }

  beginPath() {
    this.path = "";
  }

  closePath() {
    this.path += "Z";
  }

  /** Adds to the path. @param {string} command @param {...number} numbers */
  go(command, ...numbers) {
    this.path += command + numbers.map(formatNumber).join(" ");
  }

  /** @param {number} x @param {number} y */
  moveTo(x, y) {
    this.go("M", x, y);
  }

  /** @param {number} x @param {number} y */
  lineTo(x, y) {
    this.go("L", x, y);
  }

  /**
   * Always draws a full circle, because our drawings have no other arcs.
   * @param {number} x
   * @param {number} y
   * @param {number} r
   */
  arc(x, y, r) {
    this.go("M", x - r, y);
    for (const across of [2 * r, -2 * r]) this.go("a", r, r, 0, 1, 0, across, 0);
  }

  /** @param {number} x @param {number} y @param {number} width @param {number} height */
  rect(x, y, width, height) {
    this.go("M", x, y);
    this.go("h", width);
    this.go("v", height);
    this.go("h", -width);
    this.closePath();
  }

  stroke() {
    const { path: d, strokeStyle: stroke, lineWidth, dash } = this;
    if (d) this.add("path", { d, fill: "none", stroke, "stroke-width": lineWidth, "stroke-dasharray": dash });
  }

  fill() {
    if (this.path) this.add("path", { d: this.path, fill: this.fillStyle });
  }

  /** @param {number} x @param {number} y @param {number} width @param {number} height */
  fillRect(x, y, width, height) {
    this.add("rect", { x, y, width: Math.max(0, width), height: Math.max(0, height), fill: this.fillStyle });
  }

  /** @param {string} text @param {number} x @param {number} y */
  fillText(text, x, y) {
    const [, weight = "normal", size = "12", family = "sans-serif"] =
      this.font.match(/^(?:(\d+|bold) )?([\d.]+)px (.*)$/) ?? [];
    const font = { "font-family": family, "font-size": size, "font-weight": weight };
    // SVG viewers differ in their support for baselines, so shift the text instead.
    const place = { x, y: y + 0.35 * Number(size), "text-anchor": ANCHORS[this.textAlign] };
    this.add("text", { ...place, ...font, fill: this.fillStyle }, text);
  }

  /** @param {string} name @param {Record<string, string | number>} attributes @param {string} [text] */
  add(name, attributes, text = "") {
    const written = Object.entries({ ...attributes, opacity: this.globalAlpha }).map(
      ([key, value]) => ` ${key}="${typeof value === "number" ? formatNumber(value) : escaped(value)}"`,
    );
    this.parts.push(`<${name}${written.join("")}>${escaped(text)}</${name}>`);
  }

  /** Returns the SVG document. @param {number} width @param {number} height @param {string} title */
  picture(width, height, title) {
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
      `<title>${escaped(title)}</title>`,
      ...this.parts,
      "</svg>",
      "",
    ].join("\n");
  }
}

/** Formats a number with at most two decimals. @param {number} number */
export const formatNumber = (number) => String(Math.round(number * 100) / 100);

/** Escapes XML's special characters, and removes those that XML forbids. @param {string} text */
export const escaped = (text) =>
  escape(text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ud800-\udfff\ufffe\uffff]/gu, ""));
