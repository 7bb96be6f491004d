// PBFT as pseudocode, with the events that light each line. A rule that is left out changes its line.

/** @import { Line, Rule } from "../../run/story/types" */

/** @param {string} name */
const milestone = (name) => ({ kind: "milestone", name });

/** @param {ProtocolOptions} options @returns {Rule[]} */
function ordering({ mutant }) {
  /** @type {Line[]} */
  const commit =
    mutant === "no_commit_phase"
      ? [{ code: "  (left out: the commit phase)" }]
      : [
          { code: "  send all a commit", when: milestone("prepared") },
          { code: mutant === "small_commit_quorum" ? "on one commit too few:" : "on a quorum of commits:" },
          { code: "  it is committed", when: milestone("committed") },
        ];
  const refuses =
    mutant === "second_pre_prepare"
      ? "forged"
      : mutant === "no_authentication"
        ? "conflicting"
        : "forged or conflicting";
  return [
    {
      title: "Primary",
      topic: "order",
      lines: [
        { code: "on a client’s request:" },
        { code: "  give it the next number", when: milestone("ordered") },
        { code: "  send all a pre-prepare", when: milestone("ordered"), sends: { kind: "PrePrepare" } },
      ],
    },
    {
      title: "Every replica",
      topic: "order",
      lines: [
        { code: `on a ${refuses} claim:` },
        { code: "  refuse it", when: { kind: "deliver", rule: "refuse_message" } },
        { code: "on a pre-prepare:" },
        {
          code: "  accept it, send all a prepare",
          when: { rule: "send_prepare" },
          on: { name: "PrePrepare" },
        },
        { code: "on a vote for another request:" },
        {
          code: mutant === "digest_unchecked" ? "  count it anyway" : "  do not count it",
          when: milestone("conflict"),
        },
        { code: mutant === "small_prepared_quorum" ? "on one prepare too few:" : "on a quorum of prepares:" },
        { code: "  it is prepared", when: milestone("prepared") },
        ...commit,
        { code: "  execute in order, and reply", when: { rule: "execute" } },
      ],
    },
  ];
}

/** @param {ProtocolOptions} options @returns {Rule[]} */
function requests({ mutant, read_only: hasFastReads }) {
  const enough =
    mutant === "first_reply"
      ? "the first reply"
      : hasFastReads
        ? "a quorum of equal replies"
        : "f + 1 equal replies";
  return [
    {
      title: "Client",
      topic: "request",
      lines: [
        { code: "ask the primary", when: { kind: "request" } },
        { code: "on a reply:" },
        { code: "  count it, and wait for more", when: { rule: "await_replies" } },
        { code: `on ${enough}:` },
        { code: "  accept the result", when: { kind: "answer" } },
        { code: "on a timeout:" },
        { code: "  ask all replicas", when: { kind: "retry" } },
      ],
    },
    {
      title: "Backup",
      topic: "request",
      lines: [
        { code: "on a client’s request:" },
        ...(hasFastReads
          ? [{ code: "  answer a read at once", when: /** @type {const} */ ({ rule: "read_at_once" }) }]
          : []),
        { code: "  if it is executed, reply again", when: { rule: "repeat_reply" } },
        { code: "  else pass it to the primary,", when: { rule: "relay_request" } },
        { code: "    and start the timer", when: { rule: "relay_request" } },
      ],
    },
  ];
}

/** @param {ProtocolOptions} options @returns {Rule[]} */
function viewChange({ mutant }) {
  const begins = /** @type {const} */ ({ rule: "begin_view" });
  return [
    {
      title: "Every replica",
      topic: "view",
      lines: [
        { code: "when a request waits too long:" },
        { code: "  ask for the next view, and", when: { rule: "suspect_primary" } },
        { code: "  report what I have prepared", when: { rule: "suspect_primary" } },
        { code: "when f + 1 others ask for it:" },
        {
          code: mutant === "no_join" ? "  (left out: ask for it too)" : "  ask for it too",
          when: { rule: "join_view_change" },
        },
        { code: "when it does not begin in time:" },
        {
          code: mutant === "no_doubling" ? "  ask for the next" : "  ask for the next, wait longer",
          when: { rule: "skip_view" },
        },
        { code: "on a new view:" },
        {
          code:
            mutant === "new_view_unchecked"
              ? "  enter it without a check"
              : "  if it fits the reports, enter it",
          when: { rule: "accept_new_view" },
        },
        { code: "  else refuse it", when: milestone("new_view_refused") },
      ],
    },
    {
      title: "Next primary",
      topic: "view",
      lines: [
        { code: "on a quorum of view changes:" },
        {
          code:
            mutant === "drops_prepared" ? "  (left out: keep the prepared)" : "  keep each prepared request",
          when: begins,
        },
        { code: "  send all the new view", when: begins },
      ],
    },
  ];
}

/** @param {ProtocolOptions} options @returns {Rule[]} */
function recovery({ mutant, checkpoint_interval: interval = 10 }) {
  return [
    {
      title: "Checkpoints",
      topic: "recovery",
      lines: [
        { code: interval === 1 ? "after each number:" : `after every ${interval} numbers:` },
        { code: "  tell all my state’s digest" },
        { code: mutant === "single_checkpoint" ? "on any one digest:" : "on a quorum of equal digests:" },
        { code: "  delete the log up to there", when: milestone("stable") },
      ],
    },
    {
      title: "Catching up",
      topic: "recovery",
      lines: [
        { code: "when I make no progress:" },
        { code: "  ask the others what I miss", when: { rule: "ask_again" } },
        { code: "when my timer ends and I lag:" },
        { code: "  ask too, and wait once more", when: { rule: "catch_up_first" } },
        { code: "when a checkpoint is ahead:" },
        { code: "  ask a replica for its state", when: { rule: "fetch_state" } },
        { code: "on a state:" },
        { code: "  if its digest fits, copy it", when: milestone("state_fetched") },
        { code: "  else ask another replica", when: { rule: "refuse_false_state" } },
      ],
    },
  ];
}

/** @param {ProtocolOptions} options @returns {Rule[]} */
export const codeOf = (options) =>
  [ordering, viewChange, requests, recovery].flatMap((rules) => rules(options));
