// The script of a branch, and who has made each of its entries.

/**
 * Who has made an entry. A gesture of the user begins with "user", and its further entries are "gesture". In a run that
 * somebody has shared, they are "author" and "author gesture". The story tells those as the user's, but they are part of the script.
 * @typedef {typeof ORIGINS[number]} Origin
 */
/** @typedef {{ entry: ScriptEntry, origin: Origin }} Item */
/** @typedef {Pick<Branch, "scenario" | "origins">} Scripted */
/**
 * The entries that a scenario's script had left when it was stopped, and the time of that.
 * @typedef {{ entries: ScriptEntry[], since_ms: number }} Stopped
 */

export const ORIGINS = /** @type {const} */ ([
  "script",
  "user",
  "gesture",
  "author",
  "author gesture",
  "traffic",
  "faults",
]);
/** The most entries that a script may have: `SCRIPT_MAX` in src/scenario/format.rs. */
export const SCRIPT_MAX = 100_000;
/** The shortest time in a run, in milliseconds. */
const TICK_MS = 0.001;

/** @param {Scripted} branch */
export const scriptOf = ({ scenario }) => scenario.script ?? [];

/** @param {Branch} branch @returns {Origin[]} */
const originsOf = (branch) => branch.origins ?? scriptOf(branch).map(() => "script");

/** @param {Scripted} branch @param {number} from @returns {Item[]} */
export const itemsFrom = (branch, from) =>
  scriptOf(branch)
    .slice(from)
    .map((entry, k) => ({ entry, origin: branch.origins?.[from + k] ?? "script" }));

/**
 * Returns the scenario and the origins of a branch that has other entries from an index on.
 * @param {Branch} branch
 * @param {number} from
 * @param {Item[]} items in any order; those of the same time keep theirs
 */
export function withItems(branch, from, items) {
  const sorted = items.toSorted((a, b) => a.entry.at_ms - b.entry.at_ms);
  const script = scriptOf(branch)
    .slice(0, from)
    .concat(sorted.map(({ entry }) => entry));
  const origins = originsOf(branch)
    .slice(0, from)
    .concat(sorted.map(({ origin }) => origin));
  return { scenario: { ...branch.scenario, script }, origins };
}

/** @param {Item} item */
export const isByUser = ({ origin }) => origin === "user" || origin === "gesture";

/** @param {Item} item */
export const isScripted = ({ origin }) => ["script", "author", "author gesture"].includes(origin);

/** Who the story says has made an entry. @param {Origin} origin */
export const actorOf = (origin) =>
  origin === "script" || origin === "traffic" || origin === "faults" ? origin : "user";

/** @param {ScriptEntry} entry */
export const actionIn = ({ at_ms: _, after: __, optional: ___, ...action }) => /** @type {Action} */ (action);

/** The actions of the user's gesture that begins with an entry; none if none does. @param {Branch} branch @param {number} first */
export function gestureAt(branch, first) {
  const { origins = [] } = branch;
  if (origins[first] !== "user" && origins[first] !== "author") return [];
  let end = first + 1;
  while (origins[end] === (origins[first] === "user" ? "gesture" : "author gesture")) end++;
  return scriptOf(branch).slice(first, end).map(actionIn);
}

/** Returns the stopped entries with the times that they have if the script goes on now. @param {Stopped | undefined} stopped @param {number} now */
export function resumed(stopped, now) {
  if (!stopped) return [];
  const pause = Math.max(0, now - stopped.since_ms);
  return stopped.entries.map((entry) => {
    // An entry at this very time could come before events that have already happened.
    const at_ms = Math.round(Math.max(entry.at_ms + pause, now + TICK_MS) * 1000) / 1000;
    return at_ms === entry.at_ms
      ? entry
      : { ...actionIn(entry), at_ms, ...(entry.optional && { optional: true }) };
  });
}

/** Gives a simulation that plays the script `old` another one. Entries are equal if they are the same object. @param {Simulation} sim @param {ScriptEntry[]} old @param {ScriptEntry[]} script */
export function patchScript(sim, old, script) {
  let from = 0;
  while (from < script.length && script[from] === old[from]) from++;
  if (from < Math.max(old.length, script.length)) sim.replace_script(from, script.slice(from));
}
