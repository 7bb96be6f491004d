// The branches of runs form a forest: each branch names its parent and the time of the fork.

/**
 * @typedef {object} Fork
 * @property {number} id
 * @property {number | null} parent
 * @property {number} fork_ms the time at which the branch diverged from its parent
 */

/**
 * A run that the user can return to: a scenario and how far it has run.
 * @typedef {object} Branch
 * @property {number} id
 * @property {string} name
 * @property {Scenario} scenario
 * @property {number} fork_ms the time at which it diverged from its parent
 * @property {number} end_ms how far it has run
 * @property {number} [forkedBy] the index in the script of the user's action that has begun it
 * @property {number} [left_ms] the time at which the user has left it
 * @property {number | null} parent
 * @property {boolean} touched whether the user has changed this run
 * @property {import("./script.js").Origin[]} [origins] who has made each entry of the script; by default the scenario
 * @property {import("./queue.js").Queued[]} [queued] the user's requests that wait, or have waited, for an earlier one
 * @property {boolean} [keepsScript] whether the scenario's script goes on after an action of the user
 * @property {import("./script.js").Stopped} [stopped] what that script had left when an action stopped it
 * @property {boolean} [isOwn] whether it is the user's own cluster
 * @property {boolean} [isUnstored] whether it stays out of the store, as a run of `cluster=new` does
 * @property {Pick<SharedPlay, "cluster" | "cards">} [shared] set if it has come from somebody's free play
 * @property {string[]} [names] what the user has called its nodes, in the position that it began in
 * @property {unknown} [draft] the user's words for a lesson about it; lesson/draft.js reads them
 * @property {import("./types").Plan} [plan] its traffic and random faults
 */

/**
 * Maps a run and each of its ancestors to the time up to which it equals that run.
 * @param {Fork[]} forks
 * @param {number} id
 * @returns {Map<number, number>}
 */
function ancestryOf(forks, id, same = Infinity) {
  const fork = forks.find((each) => each.id === id);
  if (!fork || fork.parent === null) return new Map([[id, same]]);
  return new Map([[id, same], ...ancestryOf(forks, fork.parent, Math.min(same, fork.fork_ms))]);
}

/**
 * Returns the time at which two runs diverge, or null if they have no common ancestor.
 * @param {Fork[]} forks
 * @param {number} a
 * @param {number} b
 * @returns {number | null}
 */
export function divergedAt(forks, a, b) {
  const line = ancestryOf(forks, a);
  for (const [id, same] of ancestryOf(forks, b)) {
    const other = line.get(id);
    if (other !== undefined) return Math.min(other, same);
  }
  return null;
}

/**
 * Returns the runs without the run `id`. Its children move to its parent. If it was a root, its oldest child becomes
 * the root.
 * @template {Fork} T
 * @param {T[]} forks
 * @param {number} id
 * @returns {T[]}
 */
export function without(forks, id) {
  const gone = forks.find((fork) => fork.id === id);
  const rest = forks.filter((fork) => fork.id !== id);
  if (!gone) return rest;
  const eldest = gone.parent === null ? rest.find((fork) => fork.parent === id) : undefined;
  const heir = gone.parent ?? eldest?.id ?? null;
  const limit = gone.parent === null ? (eldest?.fork_ms ?? 0) : gone.fork_ms;
  return rest.map((fork) => {
    if (fork.parent !== id) return fork;
    if (fork.id === heir) return { ...fork, parent: null, fork_ms: 0 };
    return { ...fork, parent: heir, fork_ms: Math.min(fork.fork_ms, limit) };
  });
}

/**
 * Returns an unused name: `wanted`, with a number appended if necessary.
 * @param {{ name: string }[]} named
 * @param {string} wanted
 */
export function freeName(named, wanted) {
  const taken = new Set(named.map((each) => each.name));
  let name = wanted;
  for (let k = 2; taken.has(name); k++) name = `${wanted} (${k})`;
  return name;
}

/** Whether the user has changed a branch or written words for it, or for another one of the same tree. @param {(Fork & { touched: boolean, draft?: unknown })[]} branches @param {number} id */
export const isWorkedOn = (branches, id) =>
  branches.some((branch) => (branch.touched || branch.draft) && divergedAt(branches, branch.id, id) !== null);
