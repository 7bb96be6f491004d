// Plays each short race of a lock manager once. A random search has too few runs to be sure of meeting them all.

import { numbered } from "./large.js";
import { Adversary } from "./moves.js";
import { NAMES, SKEW_MS } from "./plans.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./clients.js").Ask} Ask */

/** A lease that outlasts a race, in seconds. */
const LONG = 3;
/** @type {Record<string, Ask>} */
const { release, again, rival, repeat, leave } = {
  release: { act: "release", who: "holder" },
  again: { act: "acquire", who: "holder", lease: LONG },
  rival: { act: "acquire", who: "other" },
  repeat: { act: "acquire", who: "waiter" },
  leave: { act: "release", who: "same" },
};
const SINGLES = [release, again, rival];
const PAIRS = SINGLES.flatMap((first) => SINGLES.map((second) => [first, second]));
const LEASED = { ...rival, lease: LONG };

/** Each object of the result has one value of each field. @param {Record<string, unknown[]>} fields @returns {Json[]} */
const combined = (fields) =>
  Object.entries(fields).reduce(
    (all, [field, values]) => all.flatMap((one) => values.map((value) => ({ ...one, [field]: value }))),
    [{}],
  );

const CRASH = { how: "crash", next: "other" };

/** The requests come before the end of a lease is in the log, or after it. */
const EXPIRIES = [
  ...combined({ asks: [...SINGLES.map((it) => [it]), ...PAIRS, [release, LEASED]], crowd: [1, 2] }),
  ...combined({
    asks: [
      [release, { ...again, lease: undefined }],
      [release, rival, leave],
    ],
    crowd: [1],
  }),
  ...combined({ later: SINGLES.map((it) => [it]), crowd: [1, 2], stall_ms: [250] }),
  ...combined({ asks: [[], [again], [release]], crowd: [3], failover: [CRASH] }),
].map((move) => ({
  ...{ kind: "race", lease: 0.15, asks: [], later: [], stall_ms: 0, patience_ms: 1100, ...move },
  then: move.crowd === 2 && move.asks?.length === 1 ? LONG : undefined,
  renews: move.asks?.[0] === again || move.later?.[0] === again,
}));

/** The requests are committed together, by this leader or by the next one. */
const BURSTS = [
  ...combined({ asks: PAIRS, crowd: [2] }),
  ...combined({
    asks: [
      [rival, rival],
      [rival, leave, rival],
      [rival, { ...rival, who: "same" }, leave],
    ],
    crowd: [0],
  }),
  ...combined({
    asks: SINGLES.map((it) => [it]),
    crowd: [2],
    failover: [CRASH, { how: "cut", next: "other" }],
  }),
].map((move) => ({ kind: "burst", gap_ms: 0, stall_ms: 10, ...move }));

/** The leader gets a request as it is cut off, or after the next one has changed the lock. */
const DEPOSALS = [
  ...combined({ asks: SINGLES.map((it) => [it]), meanwhile: [[], [release]], crowd: [2] }),
  ...combined({ later: [[release], [again], [repeat]], meanwhile: [[release]], crowd: [2] }),
  ...combined({ asks: [[rival]], meanwhile: [[rival]], crowd: [0, 1], catchesUp: [true] }),
  ...combined({ later: [[rival]], meanwhile: [[rival]], crowd: [0], stall_ms: [0, 2200] }),
].map((move) => ({ kind: "depose", asks: [], later: [], stall_ms: 0, fate: "leads again", ...move }));

/** The replaced leader first hears only that its command is lost. What else has happened reaches it later. */
const LATE_NEWS = [
  { later: [again], meanwhile: [release, rival], crowd: 1 },
  { later: [rival], meanwhile: [rival], crowd: 0 },
].map((move) => ({ kind: "depose", asks: [], stall_ms: 0, hearsLate: true, fate: "returns", ...move }));

/** To a leader that has only just been elected, a lock still seems free, or seems to have its former holder. */
export const RUSHES = [
  { crowd: 0, asks: [rival], who: "other" },
  { crowd: 1, asks: [], who: "other", restarts: true },
  { crowd: 1, asks: [rival, release], who: "holder" },
].map((move) => ({ kind: "rush", ...move }));

/** A candidate's log is too short, or long but old. With `isUncommitted` it may win, as in Figure 8 of the Raft paper. */
const USURPERS = [{ piled: 0 }, { piled: 8 }, { piled: 1, isUncommitted: true }].map((move) => ({
  kind: "usurp",
  ...move,
}));

/** A request closes a cycle whose members have other waits too, or have had them. */
const RINGS = [
  ...combined({ size: [2, 3], forks: ["outsider"], served: [undefined, "forks"] }),
  { size: 2, forks: "member", served: "forks" },
  { size: 3, forks: "member" },
  { size: 3, isQueued: true },
  ...combined({ size: [2], served: [undefined, "ring"], isInherited: [true] }),
  { size: 3, served: "ring" },
].map((move) => ({ kind: "ring", ...move }));

/** A release or an expiry passes a lock on, and that closes a cycle. */
const CYCLES = combined({
  kind: ["cross"],
  frees: [true],
  lease: [undefined, 0.4],
  isLong: [false, true],
  isReversed: [false, true],
});

/** A queue or a lease goes on at a leader whose clock is behind, or ahead. */
const CLOCKS = combined({
  ahead_ms: [
    [SKEW_MS, 0, 0],
    [0, SKEW_MS, SKEW_MS],
  ],
  failover: [CRASH],
  crowd: [2],
}).flatMap((move) => [
  { ...move, kind: "fail", asks: [rival] },
  { ...move, kind: "expire", lease: 0.8, then: 0.8 },
]);

/** A holder has a new grant when the end of its last one comes. */
const REGRANTS = [
  { isLate: false, rooms: 1 },
  { isLate: true, rooms: 8 },
].map((move) => ({ kind: "regain", lease: 0.25, then: LONG, ...move }));

const KINDS = [EXPIRIES, BURSTS, DEPOSALS, CYCLES, CLOCKS, LATE_NEWS, RINGS, USURPERS, REGRANTS];
/** The kinds take turns, so that a shallow search has some of each. */
export const RACES = EXPIRIES.flatMap((_, at) => KINDS.flatMap((moves) => moves[at] ?? []));

/** @param {import("./plans.js").Style} Style @param {Json[]} races @returns {import("../../judge/search/plan.js").Strategy} */
export const lockRaces = (Style, races = RACES) => ({
  situations: [],
  setup(_, index) {
    const { ahead_ms, ...move } = races[index % races.length];
    const { owners, locks } = NAMES[0];
    const rooms = move.size ? move.size + 2 : move.rooms;
    const used = rooms ? numbered("room", rooms) : locks.slice(0, move.kind === "cross" ? 3 : 1);
    return { nodes: 3, owners, locks: used, ahead_ms, move };
  },
  cluster: ({ nodes }) => ({ nodes }),
  begin: (run, setup) => ({
    finish() {
      const adversary = new Adversary(new Style(run, setup), 100);
      adversary.play({ ...setup.move, lock: 0 });
      adversary.finish();
    },
  }),
});
