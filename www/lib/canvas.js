// A canvas that matches its size on the page and the screen's pixel density, and helpers that draw simple shapes.

import { onThemeChange } from "./color.js";

export class Canvas {
  /**
   * @param {HTMLElement} host
   * @param {() => void} onStale called when the drawing is out of date: the host was resized, or the theme changed
   */
  constructor(host, onStale) {
    this.element = document.createElement("canvas");
    this.element.setAttribute("aria-hidden", "true");
    // This option turns off the GPU. The CPU draws many small shapes faster than it can send them to a GPU.
    const how = { willReadFrequently: true };
    this.context = /** @type {CanvasRenderingContext2D} */ (this.element.getContext("2d", how));
    new ResizeObserver(onStale).observe(host);
    onThemeChange(onStale);
  }

  /** Canvas pixels per CSS pixel. */
  get scale() {
    return Math.min(2, devicePixelRatio || 1) * enlargementOf(this.element);
  }

  /** Resizes and clears the canvas. The size is in CSS pixels. @param {number} width @param {number} height */
  begin(width, height) {
    const { context, element, scale } = this;
    const [across, down] = [Math.round(width * scale), Math.round(height * scale)];
    // Setting the size is slow, even if the value does not change.
    if (element.width !== across) element.width = across;
    if (element.height !== down) element.height = down;
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.clearRect(0, 0, width, height);
    return context;
  }
}

/**
 * Creates a 2D context on a new canvas, `pen.canvas`.
 * @param {number} width
 * @param {number} height
 * @param {number} [scale]
 */
export function newPen(width, height, scale = 1) {
  const canvas = document.createElement("canvas");
  canvas.width = width * scale;
  canvas.height = height * scale;
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  pen.scale(scale, scale);
  return pen;
}

/**
 * Returns the pointer's position in the element's own pixels, without the scaling of the presentation view.
 * @param {Element} element
 * @param {{ clientX: number, clientY: number }} pointer
 */
export function pointOn(element, { clientX, clientY }) {
  const { left, top } = element.getBoundingClientRect();
  const enlargement = enlargementOf(element);
  return { x: (clientX - left) / enlargement, y: (clientY - top) / enlargement };
}

/** The factor by which the presentation view scales an element (www/features/playground/presentation.css). @param {Element} element */
const enlargementOf = (element) => Number(getComputedStyle(element).getPropertyValue("--enlargement")) || 1;

/**
 * Sets the colour of lines, fills and text. By default, lines are 1 pixel wide, solid and opaque.
 * @param {Pen} pen
 * @param {string} color
 * @param {{ width?: number, dash?: number[], alpha?: number }} [how]
 */
export function setPen(pen, color, { width = 1, dash = [], alpha = 1 } = {}) {
  pen.strokeStyle = pen.fillStyle = color;
  pen.lineWidth = width;
  pen.globalAlpha = alpha;
  pen.setLineDash(dash);
}

/**
 * Sets the font, and centres text vertically.
 * @param {Pen} pen
 * @param {string} font
 * @param {"left" | "center" | "right"} [align]
 */
export function setFont(pen, font, align = "left") {
  pen.font = font;
  pen.textAlign = align;
  pen.textBaseline = "middle";
}

/** Starts a path through the points. @param {Pen} pen @param {number[]} at x and y of each point */
function tracePath(pen, at) {
  pen.beginPath();
  pen.moveTo(at[0], at[1]);
  for (let k = 2; k < at.length; k += 2) pen.lineTo(at[k], at[k + 1]);
}

/** Draws a line through the points. @param {Pen} pen @param {...number} at x and y of each point */
export function stroke(pen, ...at) {
  tracePath(pen, at);
  pen.stroke();
}

/**
 * Fills a polygon, and leaves its path ready for `pen.stroke()`.
 * @param {Pen} pen
 * @param {...number} at x and y of each corner
 */
export function fill(pen, ...at) {
  tracePath(pen, at);
  pen.closePath();
  pen.fill();
}

/**
 * Starts the path of a circle, for the caller to stroke or fill.
 * @param {Pen} pen
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 */
export function circle(pen, x, y, radius) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
}

/** @param {Pen} pen @param {number} x @param {number} y @param {number} half half the width */
export function cross(pen, x, y, half) {
  pen.beginPath();
  for (const down of [half, -half]) {
    pen.moveTo(x - half, y - down);
    pen.lineTo(x + half, y + down);
  }
  pen.stroke();
}
