// The stand-ins for the starters of the exercise sheet. They have its interface, its gaps and its mistakes.
// The files beside this one finish them. Their edits must also fit the sheet, which slow/sheet.test.js passes in.

import { readFileSync } from "node:fs";

export const standInFor = (id) => readFileSync(`tests/data/starters/${id}.py`, "utf8");

/** The first method that a learner has to write in each. */
export const FIRST_METHOD = {
  paxos: "handle_prepare",
  raft: "request_vote",
  clocks: "_find_concurrent_versions",
  text: "_generate_position_between",
  pbft: "handle_prepare",
  locks: "_grant_lock",
};
