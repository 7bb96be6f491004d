// Opens runs in the playground: ready scenarios, links, files and stored counterexamples. It also keeps the address true.

import { fileText } from "../../lib/encoding.js";
import { errorWords, notice } from "../../lib/notices.js";
import { readStored, watchOf } from "../../run/catalog/counterexamples.js";
import { TITLES } from "../../run/catalog/titles.js";
import { rulesOf } from "../../run/catalog/views.js";
import { currentVisit, writeRoute } from "../../run/links/address-bar.js";
import { fetchProtocol } from "../../run/links/fetch-protocol.js";
import { isInPlaylist } from "../../run/links/kept-playlists.js";
import { lessonFields, ruleIndex } from "../../run/links/place.js";
import { parseRoute, routeHash, withFields } from "../../run/links/route.js";
import { fetchServedFile } from "../../run/links/served-file.js";
import { unpackRun } from "../../run/links/share.js";
import { simulateVisibly } from "../../run/panels/progress.js";
import { newScenario } from "../../run/play/scenario.js";
import { contains } from "../../run/player/selector.js";
import { scenarioOf } from "../../run/story/director.js";
import { prepareSteps } from "../../run/story/lessons.js";
import { openOwn } from "./own.js";

/** @import { PlaygroundSession } from "../../run/session/playground.js" */

/**
 * What opening an address needs beside the session of its protocol.
 * @typedef {object} Navigation
 * @property {() => boolean} isLeft whether the user has meanwhile gone to another page or protocol
 * @property {boolean} isChanged whether the user's changes from before a reload are going to replace the run
 * @property {(scenario: Scenario) => PlaygroundSession} sessionFor a link or a file may have a run of another protocol
 * @property {import("../../run/play/start.js").Start} [start] what "Play from here" has left for the own cluster
 * @property {boolean} isUsersLink whether a failure of the simulator has put the user's changed run into the address
 */

const LASTING = { bad: true, stays: true };

/** Returns an error message, or nothing. @param {PlaygroundSession} session @param {Route} route @param {Navigation} navigation @returns {Promise<string | void>} */
export async function openRoute(session, route, navigation) {
  const { run: packed, lesson, counterexample, file, view, cluster, situation } = route;
  const { player, own, info } = session;
  const { isLeft } = navigation;
  const canResume = () => player.sim && !player.sim.isForgotten && !player.isOwn;
  const namesNoRun = file === null && packed === null && lesson === null && counterexample === null;
  if (namesNoRun && situation !== null) return openSituation(session, route, isLeft);
  // One's own cluster needs no ready scenario. The gallery fetches them.
  if (!(namesNoRun && cluster === "own" && own)) await session.fetchLessons();
  if (isLeft()) return;
  if (file !== null) return openServed(file, navigation);
  if (namesNoRun && cluster !== null) {
    if (cluster !== "own" && cluster !== "new")
      return `There is no cluster “${cluster}” here. The address of your own ends in “cluster=own”.`;
    if (!own) await openInstead(session, isLeft);
    else if (cluster === "own") {
      await simulateVisibly(own.comingSnapshot, isLeft);
      if (isLeft()) return;
      openOwn(session, navigation.start);
    } else {
      const error = session.openNew(newScenario(info.name, own.play, route));
      if (error) return error;
    }
    if (view !== null) session.showPicture(view);
    return;
  }
  if (namesNoRun && canResume()) {
    session.resume();
    // Other fields, such as a note, are still to be read.
    if (route.query === "") await writeRun(session);
    return;
  }
  if (packed === null) await prepareSteps(session.lessons);
  if (isLeft()) return;
  if (counterexample !== null) await openCounterexample(session, counterexample, isLeft);
  else if (packed !== null) {
    const error = await openLink(route, navigation);
    if (error) return error;
    if (situation !== null) await joinSituation(session, situation, isLeft);
  } else await openReady(session, route, isLeft);
  // A moment of a playlist must not inherit the picture of the moment before it.
  if (view !== null || isInPlaylist()) session.showPicture(view ?? "");
}

/** Opens a ready scenario at the step or time of a link. @param {PlaygroundSession} session @param {Route} route @param {() => boolean} isLeft */
function openReady(session, route, isLeft) {
  const name = route.lesson ?? session.lessons[0]?.name ?? "";
  const lesson = session.lessons.find((each) => each.name === name);
  if (lesson) return openLessonAt(session, lesson, route, isLeft);
  notice(`There is no scenario “${name}” here. Choose one from the list of scenarios.`, LASTING);
  writeRoute(routeHash(session.info.name));
  return openFirst(session);
}

/** Returns an error message, or "". A missing step gets only a notice. @param {PlaygroundSession} session @param {Lesson} lesson @param {Route} route @param {() => boolean} isLeft */
async function openLessonAt(session, lesson, route, isLeft) {
  const rule = ruleIndex(lesson, route.rule);
  if (route.at !== null && route.step === null) {
    await simulateVisibly({ scenario: scenarioOf(lesson, rule), end: route.at }, isLeft);
    if (isLeft()) return "";
  }
  const error = session.openLesson(lesson, rule);
  const missing = error ? "" : session.goToPlace(route);
  if (missing) notice(missing, LASTING);
  return error;
}

/** Opens the first ready scenario, unless a run other than the own cluster is open. @param {PlaygroundSession} session */
function openFirst(session) {
  const { player, lessons } = session;
  if ((!player.sim || player.isOwn) && lessons[0]) session.openLesson(lessons[0]);
}

/** A protocol without an own cluster offers a ready scenario to act in. @param {PlaygroundSession} session @param {() => boolean} isLeft */
async function openInstead(session, isLeft) {
  await prepareSteps(session.lessons);
  if (isLeft()) return;
  writeRoute(session.hash);
  openFirst(session);
  session.setTrying(true);
  notice(
    `${TITLES[session.info.name]} has only ready scenarios. You can send your own requests in each of them.`,
  );
}

/** Opens the stored run that shows what a rule is for. @param {PlaygroundSession} session @param {string} mutant @param {() => boolean} isLeft */
async function openCounterexample(session, mutant, isLeft) {
  const { title, protocol } = session.view;
  const known = mutant !== "" && rulesOf(session.view).some(([key]) => key === mutant);
  const stored = known ? await readStored(protocol, mutant).catch(() => null) : null;
  if (isLeft()) return;
  const error = stored
    ? session.open({ ...stored, watch: watchOf(stored.about ?? "") }, { ahead_ms: stored.until_ms })
    : known
      ? `The run that is stored for “${mutant}” cannot be fetched.`
      : `${title} has no rule “${mutant}” to break.`;
  if (!error) return session.play();
  notice(error, LASTING);
  openFirst(session);
}

/** Opens the run or the lesson of a link. Returns an error message, or "". Throws if the link is damaged. @param {Route} route @param {Navigation} navigation */
async function openLink(route, { isLeft, sessionFor, isUsersLink, isChanged }) {
  const packed = route.run ?? "";
  const start = isChanged && { now_ms: 0, position: 0, ahead_ms: 0 };
  const shared = { ...(await unpackRun(packed)), ...start };
  if ("lesson" in shared) {
    const lesson = await (await import("../../common/lesson/format.js")).lessonOfLink(shared, packed);
    if (isLeft()) return "";
    const session = sessionFor(lesson.scenario);
    session.showPicture("");
    return openLessonAt(session, lesson, route, isLeft);
  }
  const missing = await fetchProtocol(shared.scenario);
  const { scenario, now_ms, ahead_ms = 0 } = shared;
  if (!missing) await simulateVisibly({ scenario, end: Math.max(now_ms, ahead_ms) }, isLeft);
  return isLeft() ? "" : missing || sessionFor(shared.scenario).openShared(shared, isUsersLink);
}

/** Opens the file of `synod open`. The user must agree before its code runs, as with a link. @param {string} id @param {Navigation} navigation */
async function openServed(id, { isLeft, sessionFor }) {
  const { content, ahead_ms } = await fetchServedFile(id);
  /** @type {Scenario} */
  const scenario = JSON.parse(await fileText(content));
  const missing = isLeft() ? "" : await fetchProtocol(scenario);
  if (!missing)
    await simulateVisibly({ scenario, end: Math.max(scenario.open_ms ?? 0, ahead_ms ?? 0) }, isLeft);
  if (isLeft()) return "";
  if (missing) return missing;
  const session = sessionFor(scenario);
  const error = session.open(scenario, { at_ms: scenario.open_ms ?? undefined, ahead_ms: ahead_ms ?? 0 });
  if (!error) session.play();
  return error;
}

const loadSituations = () =>
  Promise.all([import("../../common/systems/situations.js"), import("../../common/systems/cell-guide.js")]);

/**
 * Gives a link from a cell its outcome and its row back. The link has the whole run, so it also opens if the table has
 * changed since. Then it is a run like any other.
 * @param {PlaygroundSession} session
 * @param {string} name
 * @param {() => boolean} isLeft
 */
async function joinSituation(session, name, isLeft) {
  const [{ scenarioOfCell, situationNamed }, { guideCell }] = await loadSituations();
  const [situation, system] = [situationNamed(name), session.info.name];
  if (isLeft() || !situation?.cells[system]?.until_ms) return;
  const { title, script, options, nodes, seed } = scenarioOfCell(situation, system);
  if (!contains(session.player.scenario, { title, script, options, nodes, seed })) return;
  guideCell(session, situation, system);
  session.setSituation(situation);
}

/** Opens a cell of "Six ways to agree". @param {PlaygroundSession} session @param {Route} route @param {() => boolean} isLeft */
async function openSituation(session, { situation: name, view }, isLeft) {
  const [{ noSituationWords, scenarioOfCell, situationNamed }, { guideCell }] = await loadSituations();
  if (isLeft()) return "";
  const [situation, system] = [situationNamed(name), session.info.name];
  if (!situation) return noSituationWords(name);
  const cell = situation.cells[system];
  if (!cell?.until_ms)
    return `“${situation.title}” has no run for “${session.view.title}”. ${cell?.shows ?? ""}`;
  const error = session.openSituation(scenarioOfCell(situation, system), situation, view);
  if (!error) guideCell(session, situation, system);
  return error;
}

/** @param {string} text */
export async function parseScenario(text) {
  try {
    JSON.parse(text);
  } catch (error) {
    throw new Error(`This is not JSON: ${errorWords(error)}`, { cause: error });
  }
  const { DataFile } = await import("../../lib/data/file.js");
  return new DataFile("The text", text).read();
}

/**
 * Plays a scenario from a file or a pasted text, or throws. If it has code, the user must agree first.
 * @param {Scenario} scenario not yet validated
 * @param {(scenario: Scenario) => PlaygroundSession | Promise<PlaygroundSession>} sessionFor shows the playground with its protocol
 * @param {boolean} keep whether the run that is open stays as a branch
 */
export async function openOwnScenario(scenario, sessionFor, keep) {
  const missing = await fetchProtocol(scenario);
  if (missing) throw new Error(missing);
  const session = await sessionFor(scenario);
  const error = session.open(scenario, { keep });
  if (error) throw new Error(error);
  session.play();
  await writeRun(session);
}

/** Names the open run in the address. Otherwise a reload would show another one. @param {PlaygroundSession} session */
export async function writeRun(session) {
  const { info, director, selection, player } = session;
  if (player.isOwn) return void writeRoute(session.hash);
  const [visit, plain] = [currentVisit(), routeHash(info.name)];
  const hash = director.lesson
    ? withFields(plain, { ...lessonFields(director), view: selection.picture })
    : await session.link().catch(() => plain);
  if (writeRoute(hash, { visit })) session.keepAddress(hash);
}

/**
 * Says if a run that has just opened may differ from its author's, and names it in the address.
 * @param {PlaygroundSession} session
 * @param {Scenario} scenario
 * @param {import("../../run/session/session.js").OpenOptions} options
 * @param {boolean} isExact
 * @param {import("../../run/panels/earlier-default.js").DefaultOffer} offer
 */
export function afterOpen(session, scenario, { lesson, rule = -1, ...how }, isExact, offer) {
  const protocol = session.info.name;
  const reopen = (/** @type {Scenario[]} */ [other]) => void session.open(other, { ...how, isVariant: true });
  if (!offer.show([{ ...scenario, protocol }], how.at_ms ?? 0, reopen) && !isExact)
    notice(
      `This version of Synod does not replay the link as it was: event ${how.position} is not at ${how.at_ms} ms here. What you see may differ from what was shared.`,
      LASTING,
    );
  const route = parseRoute(location.hash);
  const isReady = lesson && !lesson.source;
  // The address stays if it already names this run, because it may say more.
  const isNamed = route.lesson === lesson?.name && route.page === protocol && Number(route.rule) - 1 === rule;
  if (isReady && !isNamed)
    writeRoute(withFields(routeHash(protocol), { ...lessonFields(session.director), step: "" }));
  else if (route.cluster === "own") writeRoute(session.hash);
  if (isReady) document.querySelector(".run-page")?.scrollTo(0, 0);
}

/** Writes the current step into the address, so that a reload returns to it. @param {PlaygroundSession} session */
export function writeStep({ stepHash }) {
  // A playlist recognises its moments by their addresses.
  if (stepHash && !isInPlaylist()) writeRoute(stepHash);
}
