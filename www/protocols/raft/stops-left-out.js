// The stops at which a rule that is left out makes a difference.

import { joined, stopAt } from "./step.js";
import { endOf } from "./stops-election.js";

/** @typedef {import("./step.js").Step} Step */

/** @param {Step} step */
const unchecked = ({ id, from, view: { log } }) => [
  `Node ${id} votes for node ${from}, although its own log is newer`,
  `It has ${endOf({ index: log.last, term: log.last_term })}, which node ${from} lacks. Correct Raft refuses here.`,
];

/** The headline and the sentence for each mutant. @type {Record<string, (step: Step) => string[]>} */
const WORDS = {
  no_log_check: unchecked,
  length_only_check: unchecked,
  old_term_commit: ({ id, view }) => [
    `Node ${id} commits entry ${view.commit} of an older term`,
    "It only counted the copies. A later leader may still overwrite this entry.",
  ],
  no_term_check: ({ id, from, body, view }) => [
    `Node ${id} obeys node ${from}, the leader of an older term`,
    `The message is from term ${body.term}, and node ${id} is in term ${view.term}. Correct Raft refuses it.`,
  ],
  truncate_always: ({ id }) => [
    `Node ${id} cuts its log, although nothing conflicts`,
    "It may have confirmed the removed entries already. Correct Raft keeps them.",
  ],
  commit_own_last: ({ id, from, view }) => [
    `Node ${id} takes its entry ${view.commit} as committed`,
    `This message does not show that node ${from} has the same entry. Correct Raft commits only what the message covers.`,
  ],
  match_own_last: ({ id, from, view }) => [
    `Node ${id} confirms entry ${view.log.last}, which this message did not cover`,
    `Node ${from} will count it as a copy of its own entry ${view.log.last}, even if the two differ.`,
  ],
  keeps_leading: ({ id, view }) => [
    `Node ${id} does not step down in term ${view.term}`,
    "Nobody has elected it in this term. If another node wins, the term has two leaders.",
  ],
  read_before_commit: ({ id, view }) => [
    `Node ${id} takes a read too early`,
    `It has committed no entry of term ${view.term}, so its state may lack confirmed writes. Correct Raft waits.`,
  ],
  early_single_change: ({ id, view }) => [
    `Node ${id} changes the members in one step`,
    `It has committed no entry of term ${view.term}, so it may not know of an earlier leader’s change.`,
  ],
  votes_not_voters: ({ id, from, view }) => [
    `Node ${id} counts node ${from}’s answer twice`,
    joined(
      "Correct Raft counts each node once.",
      view.role === "leader" && `Here node ${id} now leads term ${view.term}.`,
    ),
  ],
  old_snapshot: ({ id, view }) => [
    `Node ${id} installs a snapshot that is not ahead of its state`,
    `Its state is now that after entry ${view.applied}. Correct Raft ignores such a snapshot.`,
  ],
  no_rearm: ({ id }) => [
    `Node ${id} steps down, and sets no election timer`,
    "Until it hears from a leader or gives its vote, it never stands for election.",
  ],
};

/** What a crash loses that correct Raft keeps on disk. @type {Record<string, string>} */
const FORGOTTEN = {
  vote_not_persisted: "Its vote is not on disk. After a restart, it can vote again in the same term.",
  acknowledge_before_durable:
    "Its disk has only the entries that it knew to be committed, whatever it has confirmed.",
};

/** @type {import("./step.js").Decision[]} */
export const leftOutStops = [
  stopAt(
    ["deliver", "fire"].map((kind) => ({ kind, rule: "left_out" })),
    (step) => {
      const [headline, why] = WORDS[step.moment.options.mutant ?? ""]?.(step) ?? [];
      const mark = { focus: { at: step.view.log.last } };
      return headline !== undefined && { name: "The rule is missing", headline, why, mark };
    },
  ),
  {
    when: { kind: "action", name: "crash" },
    tell(_, { options: { mutant = "" } }, { common }) {
      const words = FORGOTTEN[mutant] && common();
      return words ? { ...words, why: FORGOTTEN[mutant] } : null;
    },
  },
];
