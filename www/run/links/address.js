// Builds the addresses that several pages need: short links, comparisons and embedded runs.

import { escape } from "html-escaper";
import { pageAddress, parseRoute, routeHash, withFields } from "./route.js";
import { scenarioOf } from "../story/director.js";
import { lessonFields } from "./place.js";
import { packRun } from "./share.js";
import { withSimulation } from "../../wasm/simulator.js";

/** The size of the iframe: wide enough for the labels beside the nodes. */
const FRAME = { width: 720, height: 560 };
/** A position also needs room for the assumptions below its answers. */
const POSITION_HEIGHT = 640;

/**
 * Returns a short link to the ready scenario at the current step or time, or "" if such a link cannot reproduce the current
 * state.
 * @param {Director} director
 * @param {string} view the picture that the user has chosen, or ""
 */
export function lessonLink(director, view) {
  const { player, lesson, rule, guide, tourScenario } = director;
  if (!lesson || !tourScenario) return "";
  const link = (/** @type {Record<string, string>} */ more) =>
    withFields(pageAddress() + routeHash(player.info.name), { ...lessonFields(director), ...more, view });
  if (guide.index >= 0) return link({});
  // A step may have replaced the script, and only a link to a step says so.
  if (director.steps.some(({ script, scenario }) => script && scenario === tourScenario)) return "";
  const at = Number(player.now.toFixed(3));
  // A link to a time shows all events at that time, but the user may have stopped between them.
  const position = withSimulation(player.info.name, scenarioOf(lesson, rule), (sim) => {
    sim.seek_ms(at);
    return sim.position;
  });
  return position === player.position ? link({ at: String(at) }) : "";
}

/** Returns the address of a run's current moment. @param {Player} player */
export async function momentAddress(player, page = player.info.name) {
  return routeHash(page, { run: await packRun(player.moment) });
}

/**
 * Returns the address of the page that shows two runs side by side.
 * @param {Scenario} left
 * @param {Scenario} right
 * @param {number} now_ms the initial time
 * @param {(SharedPlay | undefined)[]} [plays] of the two runs
 */
export async function compareAddress(left, right, now_ms, plays = []) {
  const packed = [left, right].map((scenario, k) =>
    packRun({ scenario, position: 0, now_ms, play: plays[k] }),
  );
  return routeHash("compare", { left: await packed[0], right: await packed[1] });
}

/**
 * @param {Scenario} scenario with a mutant in its options
 * @param {string} rule the label of the rule that the mutant leaves out
 * @returns {[Scenario, Scenario]}
 */
export const withAndWithout = (scenario, rule) => [
  { ...scenario, options: { ...scenario.options, mutant: null }, title: "With all rules" },
  { ...scenario, title: `Deliberate bug: ${rule}` },
];

/**
 * Returns the link to the embedded view of a run or a position.
 * @param {string} link
 */
export function embedLink(link) {
  const [start, hash = ""] = link.split("#");
  const { page, query } = parseRoute(`#${hash}`);
  // The link of a position names its protocol itself.
  return withFields(`${start}#/embed${query && `?${query}`}`, { protocol: page === "position" ? "" : page });
}

/**
 * Returns the HTML that embeds a run in another page.
 * @param {string} link of a run
 * @param {string} title
 */
export function frameCode(link, title) {
  const height = link.includes("#/position") ? POSITION_HEIGHT : FRAME.height;
  return `<iframe src="${escape(embedLink(link))}" title="${escape(title)}" width="${FRAME.width}" height="${height}" style="border: 1px solid #ccc; max-width: 100%" loading="lazy"></iframe>`;
}
