// The ready scenarios with their steps, played and painted without a browser.

import { protocolsWithLessons, readLessons, scenarioPath, stepsPath } from "../../tools/lessons.js";
import { encloses, grown, overlap } from "../../www/run/picture/geometry.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { paint } from "../../www/run/picture/paint.js";
import { Player } from "../../www/run/player.js";
import { Director, scenarioOf } from "../../www/run/story/director.js";
import { protocolInfo, startRuns } from "../../www/wasm/simulator.js";
import { isChanged } from "./changed.js";
import { names } from "./link-names.js";
import { started, viewFor } from "./modules.js";
import { isAll } from "./sample.js";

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

/** The default suite takes one in so many of the released scenarios. */
const QUICK_ONE_IN = 6;

/** The lessons for a slow test. A sample includes each scenario that is not released yet, or that an author has changed. */
export const sampledLessonsOf = (protocol) =>
  lessonsOf(protocol).filter(
    ({ name }, k) =>
      isAll ||
      k % QUICK_ONE_IN === 0 ||
      !names.steps[`${protocol}?lesson=${name}`] ||
      [scenarioPath(protocol, name), stepsPath(protocol, name)].some(isChanged),
  );

/** Returns a director whose player has loaded a scenario. */
export async function directorOf(scenario, lesson = null, rule = -1) {
  const { protocol } = scenario;
  await started(protocol);
  await startRuns(protocol);
  const fail = (_, error) => {
    throw error;
  };
  const player = new Player(protocolInfo(protocol), {
    onChange() {},
    onJump() {},
    onForgotten() {},
    onTrouble: fail,
  });
  player.load(scenario);
  const director = new Director(player, await viewFor(protocol));
  director.begin(lesson, rule);
  return director;
}

export const guided = (lesson, rule = -1) => directorOf(scenarioOf(lesson, rule), lesson, rule);

/** Paints the director's current moment. */
export function painted(director, size, picture = director.picture) {
  director.player.frame();
  return paint(director.view, picture, momentOf(director.player, director.story()), size);
}

/** Lists what is wrong with a drawing. */
export function faultsOf({ problems, texts, width, height, markup }) {
  const faults = [...problems];
  if (/NaN|undefined|Infinity|\[object/.test(Object.values(markup).join("")))
    faults.push("a value is missing");
  texts.forEach(({ text, box }, k) => {
    if (!encloses({ x: -1, y: -1, width: width + 2, height: height + 2 }, box))
      faults.push(`“${text}” leaves the picture`);
    for (const other of texts.slice(0, k))
      if (overlap(grown(box, -0.5), other.box)) faults.push(`“${text}” overlaps “${other.text}”`);
  });
  return faults;
}
