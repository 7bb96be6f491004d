// Draws an experiment as a line chart. Each point is a link to its run.

import * as Plot from "@observablehq/plot";
import { openMenu } from "../../lib/menu.js";
import { svgElement } from "../../lib/svg.js";
import { NARROW, fontSizeOf, textWidth } from "./sizes.js";
import { compact, figure, placeWords, withUnit } from "./words.js";

/** @typedef {import("./results.js").Point & { link: string }} Dot */

/**
 * A line: its points in order, the x values without a result, and the theoretical curve.
 * @typedef {object} Line
 * @property {import("./experiment.js").Series} series
 * @property {Dot[]} dots
 * @property {{ x: number, why: string }[]} gaps
 * @property {import("./experiment.js").Form | undefined} form
 * @property {number[]} xs
 */

/** @type {Plot.SymbolType[]} */
const SYMBOLS = ["circle", "square", "triangle", "diamond", "star", "hexagon"];
/** The colour of a line, from the same cycle as the colours of epochs. @param {number} place @returns */
const toneOf = (place) => `var(--t${(place % 6) + 1})`;

/** The radius of a point's click target: large enough for a finger. */
const HIT_RADIUS = 12;
/** The height of a line of text, and of the margin below the chart, in font sizes. */
const NAME_HEIGHT = 1.25;
const MARGIN_BOTTOM = 3.5;

/**
 * @param {import("./experiment.js").Axis} x
 * @param {import("./experiment.js").Measure} measure
 * @param {Line[]} lines
 * @param {number} width
 * @param {number} height
 */
export function drawLines(x, measure, lines, width, height) {
  const wide = width > NARROW;
  const font = fontSizeOf(width);
  const marginLeft = 4.3 * font;
  const marginRight = 20 + (wide ? Math.max(...lines.map(({ series }) => textWidth(series.name, font))) : 0);
  const xs = [...new Set(lines.flatMap((line) => line.xs))].sort((a, b) => a - b);
  const log = measure.log && lines.every(({ dots }) => dots.every(({ value }) => value > 0));
  const isLarge = lines.some(({ dots }) => dots.some(({ high }) => high > 10_000));
  const chart = Plot.plot({
    width,
    height,
    marginLeft,
    marginRight,
    marginTop: 2.4 * font,
    marginBottom: MARGIN_BOTTOM * font,
    className: "experiment-plot",
    style: { fontSize: `${font}px`, fontFamily: "inherit", overflow: "visible" },
    x: {
      type: x.log ? "log" : "linear",
      domain: [xs[0], xs[xs.length - 1]],
    },
    y: {
      type: log ? "log" : "linear",
      grid: true,
      zero: !log,
      domain: lines.every(({ dots }) => dots.every(({ value }) => value === 0)) && !log ? [0, 1] : undefined,
      nice: true,
      label: withUnit(measure),
      tickSize: 0,
      tickPadding: 12,
      labelArrow: "none",
      ticks: log ? roundTicks(lines) : 5,
      tickFormat: (/** @type {number} */ value) => (isLarge ? compact(value) : figure(value)),
    },
    marks: [
      // With `tickFormat` instead of `text`, a logarithmic axis would leave out some labels.
      Plot.axisX(ticksAmong(xs, x, width - marginLeft - marginRight, font), {
        text: (/** @type {number} */ value) => figure(value),
        label: withUnit(x),
        labelAnchor: "center",
        labelArrow: "none",
        labelOffset: MARGIN_BOTTOM * font - 6,
        tickSize: 0,
        tickPadding: 0.7 * font,
      }),
      ...lines.flatMap((line, place) => marksOf(line, place, x, font)),
    ],
  });
  for (const link of chart.querySelectorAll("a")) link.setAttribute("tabindex", "-1"); // The table has the same links.
  if (wide) nameLines(/** @type {SVGSVGElement & Plot.Plot} */ (chart), lines, font);
  return /** @type {SVGSVGElement} */ (chart);
}

/** If a click hits several points, lets the reader choose one. @param {MouseEvent} event */
export function chooseAmongPoints(event) {
  const { clientX: x, clientY: y } = event;
  const links = document.elementsFromPoint(x, y).flatMap((hit) => hit.closest(".experiment-plot a") ?? []);
  if (links.length < 2) return;
  event.preventDefault();
  const items = links.reverse().map((link) => ({
    label: link.querySelector("[aria-label]")?.ariaLabel ?? "",
    run: () => void (location.hash = link.getAttribute("href") ?? ""),
  }));
  openMenu({ x, y, title: "Open a run", text: "Several points are in this place.", items });
}

/**
 * A legend with the lines' names in their colours, for a chart that is too narrow for labels.
 * @param {import("./experiment.js").Series[]} series
 */
export function legendOf(series) {
  const legend = document.createElement("p");
  legend.className = "experiment-legend";
  series.forEach(({ name }, place) => {
    const words = document.createElement("span");
    words.textContent = name;
    words.style.color = toneOf(place);
    legend.append(words);
  });
  return legend;
}

/** @param {Line} line @param {number} place @param {import("./experiment.js").Axis} across the x axis @param {number} font */
function marksOf({ series, dots, gaps, form, xs }, place, across, font) {
  const tone = toneOf(place);
  const known = [...dots, ...gaps.map(({ x }) => ({ x, value: NaN }))].sort((a, b) => a.x - b.x);
  const words = (/** @type {Dot} */ { x, value }) =>
    `${series.name}: ${figure(value)} (${placeWords(across, x)})`;
  return [
    form &&
      Plot.line(
        xs.map((x) => ({ x, value: form.at(x) })),
        { x: "x", y: "value", stroke: tone, strokeDasharray: "2 6", strokeWidth: font / 10 },
      ),
    Plot.ruleX(
      dots.filter(({ low, high }) => high > low),
      { x: "x", y1: "low", y2: "high", stroke: tone, strokeOpacity: 0.35, strokeWidth: 5 },
    ),
    Plot.line(known, { x: "x", y: "value", stroke: tone, strokeWidth: font / 7 }),
    // The symbols are hollow, so that equal points do not hide each other.
    Plot.dot(dots, {
      x: "x",
      y: "value",
      stroke: tone,
      symbol: SYMBOLS[place % SYMBOLS.length],
      strokeWidth: font / 9,
      r: (place === 0 ? 0.45 : 0.27) * font,
    }),
    Plot.text(gaps, {
      x: "x",
      frameAnchor: "bottom",
      dy: -6 - font * place,
      text: () => "×",
      title: "why",
      fill: tone,
    }),
    Plot.dot(dots, {
      x: "x",
      y: "value",
      r: HIT_RADIUS,
      fill: "transparent",
      href: "link",
      title: (/** @type {Dot} */ dot) => `${words(dot)}\nOpen this run`,
      ariaLabel: words,
    }),
  ];
}

/**
 * Writes each line's name beside its last point, and moves names down if they would overlap.
 * @param {SVGSVGElement & Plot.Plot} chart
 * @param {Line[]} lines
 * @param {number} font
 */
function nameLines(chart, lines, font) {
  const nameWidth = Math.max(...lines.map(({ series }) => textWidth(series.name, font)));
  const names = lines
    .flatMap(({ series, dots }, place) => {
      const last = dots.at(-1);
      if (!last) return [];
      const [x, y] = [Number(chart.scale("x")?.apply(last.x)), Number(chart.scale("y")?.apply(last.value))];
      return [{ name: series.name, place, x: x + 16, y: y + font / 3 }];
    })
    .sort((a, b) => a.y - b.y);
  for (let k = 1; k < names.length; k++) {
    const near = names.slice(0, k).filter(({ x }) => Math.abs(x - names[k].x) < nameWidth);
    for (const { y } of near) names[k].y = Math.max(names[k].y, y + NAME_HEIGHT * font);
  }
  // Labels that would fall below the chart move up, and push the others up.
  let lowest = Number(chart.getAttribute("height")) - MARGIN_BOTTOM * font;
  for (const name of names.toReversed()) {
    name.y = Math.min(name.y, lowest);
    lowest = name.y - NAME_HEIGHT * font;
  }
  for (const { name, place, x, y } of names) {
    const attributes = { x, y, fill: toneOf(place), "text-anchor": "start", "font-weight": 600 };
    svgElement("text", attributes, chart).textContent = name;
  }
}

/**
 * Selects the x values whose labels have room, beginning with the last.
 * @param {number[]} xs
 * @param {import("./experiment.js").Axis} axis
 * @param {number} length of the axis, in pixels
 * @param {number} font
 */
function ticksAmong(xs, { log }, length, font) {
  const places = log ? xs.map(Math.log) : xs;
  const scale = length / (places[places.length - 1] - places[0]);
  const ticks = [];
  let free = Infinity;
  for (let k = xs.length - 1; k >= 0; k--) {
    const half = (textWidth(figure(xs[k]), font) + font / 2) / 2;
    if (places[k] * scale + half > free) continue;
    free = places[k] * scale - half;
    ticks.unshift(xs[k]);
  }
  return ticks;
}

/**
 * The ticks of a logarithmic axis: powers of ten, and for a small range also 2 and 5 times each power.
 * @param {Line[]} lines
 */
function roundTicks(lines) {
  const values = lines.flatMap(({ dots }) => dots.map(({ value }) => value));
  const [low, high] = [Math.min(...values), Math.max(...values)].map(Math.log10);
  const parts = high - low > 2.5 ? [1] : [1, 2, 5];
  const powers = Array.from({ length: Math.ceil(high) - Math.floor(low) + 1 }, (_, k) => Math.floor(low) + k);
  // The axis ends at the last power.
  return powers.flatMap((power) => (power < high ? parts : [1]).map((part) => part * 10 ** power));
}
