// A lesson while the user writes it: the stops of a run, and the user's changes to them. It draws nothing. The changes
// stay with the run's branch, so further play, undo and a reload keep them.

import { counted, fileName, shortened } from "../../lib/format.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { isStepId } from "../../run/story/step-id.js";
import { playOf } from "../../run/player/shared.js";
import { order } from "../../run/story/stepper.js";
import { IDEA, LIST_MAX, RUN_MAX, STEPS_MAX, TEXT_MAX, VERSION } from "./format.js";
import { AFTERMATH_MS, PlayedRun } from "./played-run.js";

/** @import { Session } from "../../run/session/session.js" */
/** @import { PlayedStop } from "./played-run.js" */

/** What the user has changed at a stop. An empty text stands for the stop's own. @typedef {{ name?: string, headline?: string, why?: string, picture?: string, mark?: Mark, isRemoved?: boolean }} StopEdit */
/**
 * @typedef {object} Edits
 * @property {string} title
 * @property {string} answer
 * @property {string} picture that of the lesson which the user edits, or ""
 * @property {string} saved the hash of the link of the lesson that was last saved from this run, or "". Earlier releases have its id here
 * @property {Record<string, StopEdit>} stops by their keys
 * @property {PlayedStop[]} added the steps of that lesson which are at no stop
 */

const WORDS = /** @type {const} */ (["name", "headline", "why"]);

export class Draft {
  /** Throws if the run is too long. @param {Pick<Session, "director" | "keepDraft">} session @param {string} picture the one that the page shows */
  constructor(session, picture) {
    const { director } = session;
    const { player, view, lesson, steps, guide } = director;
    this.session = session;
    /** Whether the user changes only the words of a lesson, not its run. */
    this.isRevision = Boolean(lesson?.play) && guide.steps.length > 0;
    const end = this.isRevision
      ? steps[steps.length - 1].place
      : { position: player.length, now: player.end };
    if (end.position > RUN_MAX.events || end.now + 2 * AFTERMATH_MS > RUN_MAX.ms)
      throw new Error(
        `This run is too long for a lesson. The limits are ${counted(RUN_MAX.events, "event")} and ${counted(RUN_MAX.ms / 1000, "virtual second")}. Start again, and play only what you want to show.`,
      );
    const { branch } = player;
    const play = /** @type {SharedPlay} */ (
      playOf({ ...branch, shared: branch.shared ?? { cluster: false, cards: false } })
    );
    this.run = new PlayedRun(view, player.scenario, play, end);
    /** @type {Edits} */
    this.edits = branch.draft ? readEdits(branch.draft) : this.firstEdits(director);
    this.picture = this.edits.picture || picture;
    // A step at no stop belongs to the lesson's own run, which ends at the user's first action.
    const first = branch.origins?.indexOf("user") ?? -1;
    const fork = first < 0 ? Infinity : (branch.scenario.script?.[first].at_ms ?? 0);
    const added = this.edits.added.filter(({ place }) => place.now < fork && order(place, end) <= 0);
    this.stops = [...this.run.stops, ...added].sort((a, b) => order(a.place, b.place));
  }

  free() {
    this.run.free();
  }

  /** A run that has come from a lesson begins with that lesson's words. @param {Director} director @returns {Edits} */
  firstEdits({ lesson, steps, view, tourTitle, player }) {
    const edits = readEdits({});
    // The director keeps its lesson while the page shows a branch of another run.
    if (!lesson?.play || player.scenario.title !== tourTitle) return edits;
    const own = this.isRevision
      ? this.run
      : new PlayedRun(view, lesson.scenario, lesson.play, steps[steps.length - 1].place);
    for (const { key } of own.stops) edits.stops[key] = { isRemoved: true };
    for (const { id, place, name, headline, why, picture, mark } of steps) {
      const stop = own.stops.find(
        (each) => order(each.place, place) === 0 && edits.stops[each.key].isRemoved,
      );
      const key = stop?.key ?? `step ${id}`;
      if (!stop) edits.added.push({ key, place, name, headline, why });
      edits.stops[key] = { name, headline, why, picture, mark };
    }
    if (own !== this.run) own.free();
    return {
      ...edits,
      title: lesson.scenario.title ?? "",
      answer: lesson.answer,
      picture: lesson.guide?.picture ?? "",
    };
  }

  /** @param {Partial<Edits>} change */
  change(change) {
    this.edits = { ...this.edits, ...change };
    this.session.keepDraft(this.edits);
  }

  /** @param {PlayedStop[]} stops @param {StopEdit} change */
  changeStops(stops, change) {
    const changed = stops.map((stop) => [stop.key, { ...this.editOf(stop), ...change }]);
    this.change({ stops: { ...this.edits.stops, ...Object.fromEntries(changed) } });
  }

  /** @param {PlayedStop} stop @returns {StopEdit} */
  editOf({ key }) {
    return this.edits.stops[key] ?? {};
  }

  /** A text of a stop, as the lesson will have it. @param {PlayedStop} stop @param {typeof WORDS[number]} field */
  textOf(stop, field) {
    return (
      tidy(this.editOf(stop)[field] ?? "", TEXT_MAX[field]) ||
      tidy(stop[field] || `${stop.headline}.`, TEXT_MAX[field])
    );
  }

  /** The stops that become steps. */
  get kept() {
    return this.stops.filter((stop) => !this.editOf(stop).isRemoved);
  }

  /** The title and the recap of a lesson whose author has written none. */
  get usual() {
    const last = this.kept.at(-1);
    const headline = last ? this.textOf(last, "headline") : "";
    return {
      title: tidy(headline || "A lesson", TEXT_MAX.title),
      answer: last ? `${headline.replace(/(?<![.?!])$/, ".")} ${this.textOf(last, "why")}` : "",
    };
  }

  get title() {
    return tidy(this.edits.title, TEXT_MAX.title) || this.usual.title;
  }

  /** Why the stops make no lesson yet, or "". */
  get obstacle() {
    const { length } = this.kept;
    if (length === 0) return "A lesson needs at least one step. Put a step back.";
    return length > STEPS_MAX ? `A lesson has at most ${STEPS_MAX} steps. Remove ${length - STEPS_MAX}.` : "";
  }

  /** Throws if there is an obstacle. @param {string} [title] @returns {import("./format.js").LessonFile} */
  file(title = this.title) {
    const { kept, obstacle, picture } = this;
    if (obstacle) throw new Error(obstacle);
    const { scenario, play, whens } = this.run.excerpt(kept.map(({ place }) => place));
    if (play.origins.length > RUN_MAX.entries)
      throw new Error(
        `A lesson has at most ${counted(RUN_MAX.entries, "action")}. End it at an earlier step.`,
      );
    /** @type {Set<string>} */
    const ids = new Set();
    const steps = kept.map((stop, k) => {
      const [name, headline, why] = WORDS.map((field) => this.textOf(stop, field));
      const edit = this.editOf(stop);
      const mark = edit.mark ?? (stop.wrong?.length ? { wrong: stop.wrong.slice(0, LIST_MAX) } : undefined);
      return {
        ...{ id: freeId(ids, name), name, ...(whens[k] !== undefined && { when: whens[k] }), headline, why },
        ...(mark && { mark }),
        ...(edit.picture && edit.picture !== picture && { picture: edit.picture }),
      };
    });
    const answer = tidy(this.edits.answer, TEXT_MAX.answer) || this.usual.answer;
    return { lesson: VERSION, idea: IDEA, answer, picture, steps, scenario: { ...scenario, title }, play };
  }
}

/** One line without space at its ends. @param {string} text @param {number} max */
const tidy = (text, max) => shortened(text.replaceAll(/\s+/g, " ").trim(), max);

/** Makes an id from a step's name, and adds it to the used ones. @param {Set<string>} used @param {string} name */
function freeId(used, name) {
  const plain = fileName(name.slice(0, 40));
  const wanted = isStepId(plain) && /[a-z]/i.test(name) ? plain : `step-${used.size + 1}`;
  let id = wanted;
  for (let k = 2; used.has(id); k++) id = `${wanted}-${k}`;
  used.add(id);
  return id;
}

/** Stored edits may be damaged. This keeps what can be read. @param {unknown} stored @returns {Edits} */
function readEdits(stored) {
  const { stops, added, ...rest } = fieldsOf(stored);
  const texts = (/** @type {unknown} */ value) =>
    Object.fromEntries(Object.entries(fieldsOf(value)).filter(([, each]) => typeof each === "string"));
  const stopEdit = (/** @type {unknown} */ value) => {
    const { isRemoved, mark } = fieldsOf(value);
    return { ...texts(value), isRemoved: isRemoved === true, mark: mark ?? undefined };
  };
  const isStop = (/** @type {unknown} */ value) => {
    const { position, now } = fieldsOf(fieldsOf(value).place);
    return (
      isInteger(position) && Number.isFinite(now) && ["key", ...WORDS].every((field) => field in texts(value))
    );
  };
  return {
    ...{ title: "", answer: "", picture: "", saved: "", ...texts(rest) },
    stops: Object.fromEntries(Object.entries(fieldsOf(stops)).map(([key, value]) => [key, stopEdit(value)])),
    added: Array.isArray(added) ? added.filter(isStop) : [],
  };
}
