// The small picture of a playlist's moment. The page draws it when it first scrolls into sight.

import { ref } from "lit-html/directives/ref.js";
import { html, keyed, render } from "../../lib/dom.js";
import { capital } from "../../lib/format.js";
import { readStored } from "../../run/catalog/counterexamples.js";
import { ruleIndex } from "../../run/links/place.js";
import { nameOfPage } from "../../run/links/playlist.js";
import { namesPosition, parseRoute } from "../../run/links/route.js";
import { unpackRun } from "../../run/links/share.js";
import { newScenario, ownScenario } from "../../run/play/scenario.js";
import { playOf } from "../../run/player/shared.js";
import { scenarioOf } from "../../run/story/director.js";
import { lessonsOf } from "../../run/story/lessons.js";
import { sketch, thumbnail, toKeyStep } from "../../run/slides/thumbnail.js";
import { TITLES, hasOwnCluster } from "../../run/catalog/titles.js";
import { loadProtocol, viewOf } from "../../run/catalog/views.js";
import { protocolInfo } from "../../wasm/simulator.js";

/** @import { Session } from "../../run/session/session.js" */

/** A later moment would keep the page busy for too long, in virtual milliseconds. */
const TIME_MS_MAX = 60_000;

/** A run, and the way to the moment that its picture shows. @typedef {{ scenario: Scenario, play?: SharedPlay, go: (session: Session) => void }} Subject */

/** The markup of each link's picture; "" if it has none. @type {Map<string, Promise<string>>} */
const known = new Map();

const inSight = new IntersectionObserver((entries) => {
  for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
    inSight.unobserve(target);
    void fill(/** @type {HTMLElement} */ (target));
  }
});

const observe = (/** @type {Element | undefined} */ element) => element && inSight.observe(element);

/** @param {string} link */
export const momentThumbnail = (link) =>
  keyed(
    link,
    html`<div class="playlist-thumbnail" aria-hidden="true" data-link=${link} ${ref(observe)}></div>`,
  );

/** Shows the picture, or else the name of the link's page. @param {HTMLElement} element */
async function fill(element) {
  const link = element.dataset.link ?? "";
  const route = parseRoute(link);
  // A damaged link says what is wrong when the user opens it.
  const markup = known.get(link) ?? markupOf(route).catch(() => "");
  known.set(link, markup);
  const name = Object.hasOwn(TITLES, route.page) ? TITLES[route.page] : capital(nameOfPage(route.page));
  render((await markup) ? thumbnail(markup) : html`<span>${name}</span>`, element);
}

/** @param {Route} route */
async function markupOf(route) {
  if (namesPosition(route))
    return (await import("../../common/position/sketch.js")).sketchPosition(route.protocol ?? "raft", route);
  const subject = await subjectOf(route);
  const protocol = subject?.scenario.protocol ?? "";
  // A user's code runs only on request.
  if (!subject || protocol === "custom" || !Object.hasOwn(TITLES, protocol)) return "";
  await loadProtocol(protocol);
  return sketch(subject.scenario, subject.go, route.view ?? undefined, subject.play);
}

/** A comparison shows its second run. @param {Route} route @returns {Promise<Subject | null>} */
async function subjectOf(route) {
  const isRun = Object.hasOwn(TITLES, route.page);
  if (!isRun && !["embed", "compare"].includes(route.page)) return null;
  const packed = route.run ?? new URLSearchParams(route.query).get("right");
  if (packed !== null) {
    const shared = await unpackRun(packed);
    const { scenario, now_ms: now, position, play } = shared;
    if ("lesson" in shared) {
      const { lessonOfLink } = await import("../../common/lesson/format.js");
      return stepSubject(await lessonOfLink(shared, packed), route);
    }
    const subject = subjectAt(scenario, Number(route.at ?? now));
    // Free play has several stops at one time.
    const go = (/** @type {Session} */ session) => session.seek({ position, now });
    return subject && { ...subject, play, ...(play && route.run !== null && { go }) };
  }
  const protocol = isRun ? route.page : (route.protocol ?? "");
  if (!Object.hasOwn(TITLES, protocol)) return null;
  if (route.cluster !== null) return ownSubject(protocol, route);
  const mutant = route.counterexample ?? route.mutant;
  if (mutant === null) return lessonSubject(protocol, route);
  const stored = /^[a-z_]+$/.test(mutant) ? await readStored(protocol, mutant) : null;
  return stored && subjectAt(stored, stored.until_ms ?? 0);
}

/** The own cluster as it first opens, or a new one. @param {string} protocol @param {Route} route @returns {Promise<Subject | null>} */
async function ownSubject(protocol, route) {
  if (!hasOwnCluster(protocol)) return null;
  await loadProtocol(protocol);
  const play = /** @type {Play} */ (viewOf(protocolInfo(protocol)).play);
  const scenario = route.cluster === "new" ? newScenario(protocol, play, route) : ownScenario(protocol, play);
  const subject = subjectAt(scenario, scenario.open_ms ?? 0);
  return subject && { ...subject, play: playOf({ scenario, isOwn: true }) };
}

/** @param {Scenario} scenario @param {number} ms @returns {Subject | null} */
const subjectAt = (scenario, ms) =>
  ms <= TIME_MS_MAX ? { scenario, go: (session) => session.seek(ms) } : null;

/** @param {string} protocol @param {Route} route @returns {Promise<Subject | null>} */
async function lessonSubject(protocol, route) {
  const lesson = (await lessonsOf(protocol)).find(({ name }) => name === (route.lesson ?? name));
  return lesson ? stepSubject(lesson, route) : null;
}

/** A link without a step or a time shows the scenario's key step. @param {Lesson} lesson @param {Route} route @returns {Subject | null} */
function stepSubject(lesson, route) {
  if (!(Number(route.at) <= TIME_MS_MAX)) return null;
  const rule = ruleIndex(lesson, route.rule ?? (route.page === "compare" ? "1" : null));
  const go = (/** @type {Session} */ session) => {
    toKeyStep(lesson, rule)(session);
    session.goToPlace({ step: route.step, at: route.at });
  };
  return { scenario: scenarioOf(lesson, rule), play: lesson.play, go };
}
