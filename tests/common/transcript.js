// Writes a drawing as text without coordinates: each part's name, words and state.

import { boxAround, centreOf, contains, encloses, grown } from "../../www/run/picture/geometry.js";

/** An outline runs at most this far outside its part. */
const OUTLINE = 5;

const areaOf = ({ width, height }) => width * height;
const isAbout = (a, b) => encloses(grown(a, OUTLINE), b) && encloses(grown(b, OUTLINE), a);

/** The rectangles and circles in some markup, each with its colours as words. */
function shapesIn(markup) {
  return [...markup.matchAll(/<(?:rect|circle) [^>]*>/g)].map(([tag]) => {
    const [x, y, width, height, cx, cy, r] = ["x", "y", "width", "height", "cx", "cy", "r"].map((name) =>
      parseFloat(tag.split(` ${name}="`)[1]),
    );
    const colours = tag.match(/(?<=var\(--)[\w-]+/g)?.filter((colour) => colour !== "panel") ?? [];
    return {
      box: r ? boxAround({ x: cx, y: cy }, { width: 2 * r, height: 2 * r }) : { x, y, width, height },
      state: [...(tag.includes("dasharray") ? ["dashed"] : []), ...colours].join(" "),
    };
  });
}

/** Returns what each part shows, by its name. A text or a cell belongs to the smallest part around it, or else to "other". */
export function transcriptOf({ parts, texts, cells, labels, markup, messages, controls, editors, spoken }) {
  const bySize = [...parts].sort(([, a], [, b]) => areaOf(a) - areaOf(b));
  const shown = new Map([...parts.keys(), "other"].map((name) => [name, []]));
  const add = (box, words) =>
    shown.get(bySize.find(([, part]) => contains(part, centreOf(box)))?.[0] ?? "other").push(words);
  const isIn = (outer, { box }) => contains(outer.box, centreOf(box));

  for (const text of texts)
    if (![...cells, ...labels, ...messages].some((outer) => isIn(outer, text))) add(text.box, text.text);
  for (const cell of cells.filter((cell) => !messages.some((message) => isIn(message, cell)))) {
    const words = texts.filter((text) => isIn(cell, text)).map(({ text }) => text);
    add(cell.box, [...words, `[${cell.look.split(" ")[0]} ${cell.colour}]`].join(" "));
  }
  const frames = shapesIn(markup.cards).filter((shape) => !cells.some(({ box }) => isAbout(box, shape.box)));
  const outlines = shapesIn(markup.notes).map(({ box, state }) => ({ box, state: `outlined ${state}` }));
  for (const [name, part] of parts)
    for (const { box, state } of [...frames, ...outlines])
      if (state && isAbout(box, part)) shown.get(name).push(`[${state}]`);

  const buttons = controls.flatMap(({ items }) => items.flatMap(({ button }) => button?.label ?? []));
  shown.set("buttons", [...new Set(buttons)]);
  shown.set("messages", [...new Set(messages.map(({ label }) => label.replace(/,? from .*/, "")))]);
  shown.set("notes", [spoken]);
  for (const { label, letters } of editors)
    shown.set(label, [JSON.stringify(letters.map(({ text }) => text).join(""))]);
  // A part's own name becomes "~", so that parts in the same state share a line.
  const lineOf = (name, words) => words.map((word) => (word.toLowerCase() === name ? "~" : word)).join(" | ");
  return new Map([...shown].map(([name, words]) => [name, lineOf(name, words)]));
}

/** Writes "node 0 entry 1, node 1 entry 1" as "node 0,1 entry 1". */
function joinNames(names) {
  for (const number of [/\d+(?=\D*$)/, /[\d,]+/]) {
    const groups = groupBy(names, (name) => name.replace(number, "#"));
    names = [...groups].map(([form, all]) =>
      form.replace("#", all.map((name) => number.exec(name)).join(",")),
    );
  }
  return names.join("; ");
}

function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

/** Returns a line for the parts that show the same, if they differ from the transcript before. */
export function changesOf(now, before = new Map()) {
  const names = [...new Set([...now.keys(), ...before.keys()])];
  const changed = names.filter((name) => now.get(name) !== before.get(name));
  const groups = groupBy(changed, (name) => (now.has(name) ? now.get(name) || "(empty)" : "(gone)"));
  return [...groups].map(([words, all]) => `${joinNames(all)}: ${words}`);
}
