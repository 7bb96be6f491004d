// Gathers what helps with a failure: the prints of its run, a link that plays it, and a recording for the debugger.
import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { hasPlaces } from "../engine.js";
import { withPlaces } from "../code/bundle.js";
import { routeTo, shortPathOf } from "./links.js";
import { PYTHON, quoted } from "./options.js";
import { REPLAY_SCRIPT, printsIn, recordingOf, stepsUpTo } from "./recording.js";
import { PRINTS_MAX, printLine } from "./report.js";
import { shownPath } from "./source.js";
import { storeIn, writeStored } from "./store.js";
import { textOfLine } from "./terminal.js";

/** @import { Failure, Verdict } from "../engine.js" */
/** @typedef {import("./source.js").Source} Source */
/**
 * @typedef {object} Details
 * @property {string} text the failure's whole text, whose lines are those of the files
 * @property {number | null} line of the whole work
 * @property {(import("../engine.js").Place & { link?: string })[]} [places]
 * @property {import("./report.js").Print[]} prints
 * @property {string} [printsFile] has all prints, if they are too many to show
 * @property {string} [link]
 * @property {string} [replay] the command that replays the failing node
 * @property {string} [problem] why one of these is missing
 */
/** The page that links name, and whether they take the short form. @typedef {{ address: string, isShort: boolean }} Site */

/** A name that a shell and a file system take as it is. @param {string} words */
const slugOf = (words) => (words.toLowerCase().match(/[a-z0-9]+/g) ?? ["check"]).join("-").slice(0, 60);

/**
 * A terminal cannot unfold steps, so they count as skipped.
 * @param {Failure["places"]} places
 */
function unfolded(places = []) {
  let skipped = 0;
  return places.flatMap((place) => {
    const shown = { ...place, skipped: skipped + place.skipped };
    skipped = place.isFolded ? shown.skipped + 1 : 0;
    return place.isFolded ? [] : shown;
  });
}

/** The failures of one grading of a work. */
export class Failures {
  #hasFirst = false;

  /** @param {Source} source @param {Site} site */
  constructor(source, site) {
    this.source = source;
    this.site = site;
    this.folder = dirname(source.file);
    this.store = storeIn(this.folder);
  }

  /** @param {string} name that of a check */
  #runName(name) {
    const { id, checks } = this.source.exercise;
    const alike = checks.filter((check) => slugOf(check.name) === slugOf(name));
    const place = alike.findIndex((check) => check.name === name);
    return `${slugOf(id)}/${slugOf(name)}${place > 0 ? `_${place + 1}` : ""}`;
  }

  /** Removes what an earlier failure of a check has left. @param {string} name */
  forget(name) {
    try {
      for (const ending of ["json", "txt"])
        rmSync(join(this.store, `${this.#runName(name)}.${ending}`), { force: true });
    } catch {
      // `describe` reports a store that cannot be written.
    }
  }

  /** @param {Verdict} verdict @param {Failure} failure @param {import("../grader/pool.js").Grader} grader @returns {Promise<Details>} */
  async describe(verdict, failure, grader) {
    const { name, scenario } = verdict;
    const { source, site, store } = this;
    const text = withPlaces(failure.text, source.code);
    /** @type {Details} */
    const details = { text, line: failure.line, prints: [] };
    if (!scenario) return details;
    if (hasPlaces(failure))
      details.places = unfolded(
        await grader.placesOf({ scenario, failure }, source.language).catch(() => []),
      );
    // A link needs only what leads to each step.
    const places = details.places?.map(({ node, at_ms, line }) => ({ node, at_ms, line }));
    const route = await routeTo(source, { ...verdict, scenario }, { ...failure, places }, text);
    details.link = `${site.address}${route}`;
    const states = await grader.statesOf(scenario, source.language).catch(() => null);
    if (!states)
      return { ...details, problem: "The run could not be played again, so its prints are missing." };
    const run = stepsUpTo(states, scenario, failure);
    details.prints = printsIn(run.steps, scenario);
    try {
      if (site.isShort) {
        const linkTo = (/** @type {string} */ to) => `${site.address}${shortPathOf(store, to)}`;
        details.link = linkTo(route);
        details.places?.forEach((place, at) => (place.link = linkTo(`${route}&look=${at + 1}`)));
      }
      if (details.prints.length > PRINTS_MAX) details.printsFile = this.#storePrints(name, details.prints);
      if (source.language === "python" && run.focus) {
        const about = { source, folder: this.folder, scenario, check: name, text, line: failure.line };
        details.replay = this.#storeRecording(name, recordingOf(run, about));
      }
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (!code) throw error;
      details.problem = `There is no replay, because ${shownPath(store)} cannot be written (${code}).`;
    }
    return details;
  }

  /** @param {string} name @param {Details["prints"]} prints */
  #storePrints(name, prints) {
    const file = `${this.#runName(name)}.txt`;
    writeStored(this.store, file, prints.map((print) => `${textOfLine([printLine(print)])}\n`).join(""));
    return shownPath(join(this.store, file));
  }

  /** @param {string} name @param {string} recording */
  #storeRecording(name, recording) {
    const run = this.#runName(name);
    writeStored(this.store, `${run}.json`, recording);
    if (!this.#hasFirst) {
      writeStored(this.store, "replay.py", REPLAY_SCRIPT);
      writeStored(this.store, "first.txt", run);
    }
    this.#hasFirst = true;
    return `${PYTHON} ${quoted(shownPath(join(this.store, "replay.py")))} ${run} --pdb`;
  }
}
