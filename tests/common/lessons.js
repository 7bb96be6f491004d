// The ready scenarios with their steps, played and painted without a browser.

import { protocolsWithLessons, readLessons } from "../../tools/lessons.js";
import { encloses, grown, overlap, pointsAlong, stretchIn } from "../../www/run/picture/geometry.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { paint } from "../../www/run/picture/paint.js";
import { Session } from "../../www/run/session/session.js";
import { scenarioOf } from "../../www/run/story/director.js";
import { protocolInfo, startRuns } from "../../www/wasm/simulator.js";
import { started, viewFor } from "./modules.js";

export const PROTOCOLS = protocolsWithLessons().filter((name) => name !== "custom");

/** The sizes at which the page lays out a picture. The presentation view enlarges its picture. */
export const SIZES = {
  laptop: { width: 1232, height: 460 },
  presented: { width: 800, height: 320 },
  half: { width: 620, height: 400 },
  compared: { width: 400, height: 330 },
  phone: { width: 366, height: 420 },
};

/** Throws if a file has a mistake, also in the earlier layout. */
export const lessonsOf = (protocol) =>
  readLessons(protocol, (mistake) => {
    throw mistake;
  });

const sessions = new WeakMap();

/** The session of a director that `directorOf` has made. */
export const sessionOf = (director) => sessions.get(director);

/** Returns a director whose player has loaded a scenario. */
export async function directorOf(scenario, lesson = null, rule = -1) {
  const { protocol } = scenario;
  await started(protocol);
  await startRuns(protocol);
  const fail = (_, error) => {
    throw error;
  };
  const session = new Session(protocolInfo(protocol), { onTrouble: fail }, await viewFor(protocol));
  const { player, director } = session;
  sessions.set(director, session);
  player.load(scenario);
  director.begin(lesson, rule);
  return director;
}

export const guided = (lesson, rule = -1) => directorOf(scenarioOf(lesson, rule), lesson, rule);

/** Paints the director's current moment. */
export function painted(director, size, picture = director.picture) {
  director.player.frame();
  return paint(director.view, picture, momentOf(director.player, director.guide.story()), size);
}

/** Lists what is wrong with a drawing. */
export function faultsOf(drawing) {
  const { problems, texts, width, height, markup } = drawing;
  const faults = [...problems];
  if (/NaN|undefined|Infinity|\[object/.test(Object.values(markup).join("")))
    faults.push("a value is missing");
  texts.forEach(({ text, box }, k) => {
    if (!encloses({ x: -1, y: -1, width: width + 2, height: height + 2 }, box))
      faults.push(`“${text}” leaves the picture`);
    for (const other of texts.slice(0, k))
      if (overlap(grown(box, -0.5), other.box)) faults.push(`“${text}” overlaps “${other.text}”`);
  });
  return [...faults, ...labelFaults(drawing), ...wallFaults(drawing)];
}

const cardsIn = ({ parts }) => [...parts].filter(([name]) => /^(node|client|proposer) \d+$/.test(name));

/** Notes and the labels of messages cover nothing, a note's line crosses no text, and no arrow its own label. */
function labelFaults(drawing) {
  const { labels, texts, controls, editors } = drawing;
  const covered = [
    // A picture may offer the empty room in its cards to notes.
    ...cardsIn(drawing).flatMap(([name, box]) =>
      drawing.taken.includes(box) ? [[`the card of ${name}`, box]] : [],
    ),
    ...controls.flatMap(({ name, items }) => items.map(({ box }) => [`the control “${name}”`, box])),
    ...editors.map(({ name, box }) => [`the editor “${name}”`, box]),
  ];
  return labels.flatMap(({ text, box, pointer = [], way }, k) => {
    const others = [
      ...covered,
      ...labels.slice(0, k).map((other) => [`the label “${other.text}”`, other.box]),
    ];
    const isOnLabel = (other) => labels.some((label) => encloses(grown(label.box, 1), other.box));
    const struck = texts.filter(
      (other) => pointer.some(([a, b]) => stretchIn(other.box, a, b)) && !isOnLabel(other),
    );
    return [
      ...others
        .filter(([, other]) => overlap(grown(box, -0.5), other))
        .map(([name]) => `the label “${text}” covers ${name}`),
      ...(way &&
      pointsAlong(way, 2).some((point) => overlap(grown(box, -2), { ...point, width: 0.1, height: 0.1 }))
        ? [`the arrow of “${text}” crosses its label`]
        : []),
      ...struck.map((other) => `the line of the note “${text}” strikes through “${other.text}”`),
    ];
  });
}

/** No wall runs through the card of a node or client that has a side. */
function wallFaults(drawing) {
  return cardsIn(drawing)
    .filter(([name]) => drawing.sides?.has(name))
    .filter(([, box]) => drawing.walls.some(([a, , b]) => stretchIn(grown(box, -1), a, b)))
    .map(([name]) => `a wall runs through the card of ${name}`);
}
