// The pseudocode beside a free run. It shows the design and the broken rule that the run has.

import { hasPromises } from "./names.js";

/** @typedef {import("../../run/story/types").Rule} Rule */
/** @typedef {import("../../run/story/types").Line} Line */

/** @param {RuleName[]} rules */
const byRule = (...rules) => rules.map((rule) => ({ rule }));
/** @param {string} name */
const arrives = (name) => ({ kind: "deliver", name });
const REFUSED = { kind: "milestone", name: "refused" };

/** What a proposer does with reported votes. @type {Record<string, string>} */
const ADOPTIONS = {
  keeps_own_value: "ignore it (broken)",
  lowest_accepted: "take the lowest (broken)",
  most_frequent: "take most frequent (broken)",
};

/** The rules of an acceptor for Prepare. @param {ProtocolOptions} options @param {string} report @returns {Line[]} */
function onPrepare(options, report) {
  const on = arrives("Prepare");
  if (!hasPromises(options)) return [{ code: "on a question:" }, { code: "  report my vote", when: on }];
  return [
    { code: "on Prepare:" },
    { code: "  below my promise? refuse", when: REFUSED, on },
    { code: `  else promise; report ${report}`, when: { name: "promised" }, on },
  ];
}

/** The rules of an acceptor for Accept. @param {ProtocolOptions} options @returns {Line[]} */
function onAccept(options) {
  const on = arrives("Accept");
  const accepts = { when: byRule("accept_value", "accept_again"), on };
  const { design, mutant } = options;
  /** @type {Line | undefined} */
  const guard =
    design === "first_value"
      ? { code: "  have another value? ignore", when: { rule: "keep_first_value" } }
      : design === "rising_ballots"
        ? { code: "  below my vote? ignore", when: { rule: "keep_later_ballot" } }
        : hasPromises(options) && mutant !== "accept_below_promise"
          ? { code: "  below my promise? refuse", when: REFUSED, on }
          : undefined;
  if (guard) return [{ code: "on Accept:" }, guard, { code: "  else accept the value", ...accepts }];
  return [{ code: "on Accept:" }, { code: `  always accept${mutant ? " (broken)" : ""}`, ...accepts }];
}

/** @param {ProtocolOptions} options @param {string} replies */
const onQuorum = ({ mutant }, replies) =>
  mutant === "half_quorum" ? `on half the ${replies} (broken):` : `on a quorum of ${replies}:`;

/** @param {ProtocolOptions} options @returns {Rule[]} */
function singleCode(options) {
  const { mutant = "", design, back_off: backsOff } = options;
  const asksFirst = !["first_value", "every_value"].includes(design ?? "");
  const promises = hasPromises(options);
  const prepared = { name: "prepared" };
  /** @type {Line[]} */
  const phase1 = [
    { code: promises ? "  send Prepare, higher ballot" : "  ask for the acceptors’ votes", when: prepared },
    {
      code: onQuorum(options, promises ? "promises" : "answers"),
      when: byRule("count_promise", "ignore_old_promise", "ignore_repeated_promise"),
      on: arrives("Promise"),
    },
    { code: "  if any reports a vote:" },
    {
      code: `    ${ADOPTIONS[mutant] ?? "take the highest one’s value"}`,
      when: byRule("adopt_reported_value", "ignore_reported_value"),
    },
    { code: "  else take my own value", when: { rule: "propose_own_value" } },
    { code: "  send Accept to all" },
  ];
  /** @type {Line[]} */
  const proposer = [
    { code: "on a value, or a timeout:", when: arrives("Request") },
    ...(asksFirst ? phase1 : [{ code: "  send Accept to all", when: prepared }]),
    { code: onQuorum(options, "votes"), when: { rule: "repeated_vote" } },
    { code: "  it is chosen: all learn it", when: [{ name: "chosen" }, { name: "learned" }] },
    ...(backsOff && asksFirst
      ? [{ code: "on a refusal: wait, then retry", when: { name: "backed_off" }, on: arrives("Refuse") }]
      : []),
  ];
  return [
    { title: "Proposer", lines: proposer },
    { title: "Acceptor", lines: [...(asksFirst ? onPrepare(options, "my vote") : []), ...onAccept(options)] },
  ];
}

/** @param {ProtocolOptions} options @returns {Rule[]} */
function multiCode(options) {
  const { mutant = "", reads } = options;
  const leases = reads === "lease";
  /** @type {Line[]} */
  const candidate = [
    { code: "on an election timeout:" },
    { code: "  send Prepare, higher ballot", when: { name: "prepared" } },
    { code: onQuorum(options, "promises") },
    { code: "  lead; in each reported slot:", when: { name: "elected" } },
    { code: `    ${(mutant !== "keeps_own_value" && ADOPTIONS[mutant]) || "take the highest vote’s value"}` },
    {
      code: `  fill gaps with no-ops${mutant === "gaps_unasked" ? " (broken)" : ""}`,
      when: { name: "gap_filled" },
    },
    { code: "on a higher ballot: step down", when: { name: "stepped_down" } },
  ];
  /** @type {Line[]} */
  const leader = [
    { code: "on a client’s command:" },
    { code: "  not the leader? redirect", when: { rule: "redirect" } },
    ...(leases ? [{ code: "  a read in my lease? answer", when: { name: "read_served" } }] : []),
    { code: "  done before? repeat the result", when: { rule: "repeat_result" } },
    { code: "  else send Accept, next slot", when: { rule: "assign_slot" } },
    { code: onQuorum(options, "votes") },
    { code: "  the slot is chosen", when: { name: "chosen" } },
    { code: mutant === "skips_holes" ? "  execute at once (broken)" : "  execute in order, and answer" },
  ];
  /** @type {Line[]} */
  const lease = leases ? [{ code: "in a rival’s lease: no promise", when: { rule: "honour_lease" } }] : [];
  /** @type {Line} */
  const oldLeader = { code: "on an old heartbeat: refuse", when: { rule: "refuse_old_leader" } };
  const snapshot = { code: "on a snapshot: install it", when: { name: "snapshot_installed" } };
  return [
    { title: "Leader", topic: "log", lines: leader },
    {
      title: "Acceptor",
      topic: "log",
      lines: [...onAccept(options), ...(options.snapshot_every ? [snapshot] : [])],
    },
    { title: "Proposer", topic: "election", lines: candidate },
    { title: "Acceptor", topic: "election", lines: [...onPrepare(options, "my votes"), ...lease, oldLeader] },
  ];
}

/** @param {ProtocolOptions} options */
export const code = (options) => (options.mode === "single" ? singleCode : multiCode)(options);
