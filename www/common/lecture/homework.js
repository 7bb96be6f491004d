// The address at which a lecturer sets the exercise on a protocol as homework.

import { routeHash } from "../../run/links/route.js";

/** @type {Record<string, string>} */
export const EXERCISE_OF = {
  paxos: "paxos",
  raft: "raft",
  pbft: "pbft",
  kv: "clocks",
  locks: "locks",
  sequence: "text",
};

/** For a protocol without an exercise, it leads to the page of all exercises. @param {string} protocol */
export const homeworkHash = (protocol) =>
  routeHash(
    "exercises",
    Object.hasOwn(EXERCISE_OF, protocol) ? { lesson: EXERCISE_OF[protocol], homework: "1" } : {},
  );
