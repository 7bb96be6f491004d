// What a lesson uses, so that its picture can leave out the rest. A lesson is a ready scenario, a figure or a puzzle.
//
// An election without requests needs no log. But a picture that asked "is the log empty now?" would rearrange itself at the
// first entry. So the answer comes from the lesson's definition: the whole script, every button, and the marks of all steps.
// It is the same at each moment of the run, until the user makes a request that the lesson did not foresee.

import { markedParts } from "./marks.js";

/** @typedef {{ mark?: Mark, script?: ScriptEntry[], headline?: string, why?: string, say?: string }} Stop */
/**
 * The fields that matter here, of a guide, a figure or a puzzle.
 * @typedef {object} Definition
 * @property {string} [picture]
 * @property {Stop[]} [steps]
 * @property {Stop[]} [stops]
 * @property {Stop[]} [after]
 * @property {Stop} [start]
 * @property {{ part?: string }[]} [guesses]
 * @property {{ do: object }[]} [buttons]
 * @property {(string | { do: object })[]} [menu]
 * @property {string} [task]
 * @property {string} [won]
 * @property {Mark["focus"]} [focus]
 * @property {string[]} [hides]
 */
/**
 * @typedef {object} Uses
 * @property {Action[]} planned the actions of the lesson's script, buttons and menus
 * @property {any[]} ops the operations that it requests, and those that the user has added
 * @property {boolean} hasWorkload whether clients make requests by themselves
 * @property {string[]} parts what any step marks, or any guess points at
 * @property {Record<string, any>} focus the settings of all steps in one object
 * @property {string[]} hides what the picture leaves out, by its words in the key, such as "match index"
 * @property {string} words all its sentences
 * @property {boolean} hasClients whether a step is about a client, or the reader can make a request
 */

/** A player's `uses`: what its lesson uses, and the same with the requests of the script as it is now. @typedef {{ defined: Uses, now?: Uses, script?: ScriptEntry[] }} LessonUses */

/** A change of the members is a request too. @param {Action[]} actions */
const opsOf = (actions) =>
  actions.flatMap((action) =>
    action.do === "request" ? [action.op] : ["join", "leave", "remove"].includes(action.do) ? [{}] : [],
  );

/**
 * Says which lesson a player shows. Without one, its pictures draw everything.
 * @param {import("../player/player.js").Player} player
 * @param {Scenario} [scenario] before the user has changed it
 * @param {Definition} [definition]
 */
export function defineLesson(player, scenario, definition) {
  if (!scenario || !definition) return void (player.uses = undefined);
  const {
    steps = [],
    stops = [],
    after = [],
    start = {},
    guesses = [],
    buttons = [],
    menu = [],
  } = definition;
  const all = [start, ...steps, ...stops, ...after];
  const marks = all.map(({ mark = {} }) => mark);
  const offered = /** @type {Action[]} */ (
    [...buttons, ...menu].flatMap((each) => (typeof each === "string" ? [] : each.do))
  );
  const planned = [...(scenario.script ?? []), ...offered];
  const parts = [...marks.flatMap(markedParts), ...guesses.flatMap(({ part }) => part ?? [])];
  const sentences = all.flatMap(({ headline, why, say }) => [headline, why, say]);
  const words = [definition.task, definition.won, ...sentences].join(" ");
  // A pattern without a kind may select a client's message.
  const kinds = marks.flatMap(({ messages = [] }) => messages.map(({ kind = "Request" }) => kind));
  const defined = {
    planned,
    ops: opsOf([...planned, ...all.flatMap(({ script = [] }) => script)]),
    hasWorkload: (scenario.clients?.count ?? 0) > 0,
    parts,
    focus: Object.assign({}, definition.focus, ...marks.map(({ focus }) => focus)),
    hides: definition.hides ?? [],
    words,
    hasClients:
      opsOf(offered).length > 0 ||
      /client/i.test(`${parts} ${words}`) ||
      kinds.some((kind) => kind === "Request" || kind === "Reply"),
  };
  player.uses = { defined };
}

/**
 * Returns nothing for a run that is no lesson, such as one's own cluster. A lesson with the clients' cards allows any
 * request, so it counts only if it says what to hide.
 * @param {Pick<Player, "scenario"> & { hasCards?: boolean, uses?: unknown }} player
 */
export function usesOf(player) {
  const lesson = /** @type {LessonUses | undefined} */ (player.uses);
  if (!lesson || (player.hasCards && lesson.defined.hides.length === 0)) return undefined;
  const { defined } = lesson;
  const { script = [] } = player.scenario;
  if (lesson.script !== script) lesson.now = { ...defined, ops: [...defined.ops, ...opsOf(script)] };
  lesson.script = script;
  return lesson.now;
}

/**
 * Whether this step, or any other of its lesson, marks a part with such a name. The picture must then draw that part.
 * @param {Moment} moment
 * @param {RegExp} name
 */
export const isMarked = ({ uses, mark, isStep }, name) =>
  [...(uses?.parts ?? []), ...(isStep ? markedParts(mark) : [])].some((part) => name.test(part));

/** Whether the run can have a request. @param {Moment} moment */
export const hasRequests = ({ uses }) => !uses || uses.hasWorkload || uses.ops.length > 0;
