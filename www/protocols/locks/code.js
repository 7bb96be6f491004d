// The lock manager's pseudocode, with the events that light each line.

/** @typedef {import("../../run/story/types").Rule} Rule */

/** @param {string[]} names */
const facts = (...names) => names.map((name) => ({ kind: "milestone", name }));

/** @param {string} why */
const waitEnded = (why) => ({ name: "wait_ended", fact: { machine: { fact: { wait_ended: { why } } } } });

/** @param {ProtocolOptions} options @returns {Rule[]} */
export function code({ machine, mutant }) {
  const isFenced = machine?.fencing !== false && mutant !== "no_fencing_check";
  return [
    {
      title: "Leader",
      topic: "locks",
      lines: [
        { code: "on a request:" },
        { code: "  if I do not lead, redirect", when: { kind: "deliver", rule: "redirect" } },
        { code: "  else append it to the log", when: { kind: "deliver", rule: "append_command" } },
        { code: "if a lease or a wait runs out:" },
        {
          code: "  append its end to the log",
          when: [
            { kind: "fire", rule: "propose_expiry" },
            { kind: "fire", rule: "propose_end_of_wait" },
          ],
        },
      ],
    },
    {
      title: "Lock table",
      topic: "locks",
      lines: [
        { code: "on acquire:" },
        { code: "  if its holder asks, count up", when: facts("reentered") },
        { code: "  if it is taken, queue", when: facts("queued") },
        machine?.detect === false
          ? { code: "  (left out: look for a cycle)" }
          : { code: "  on a cycle, refuse one client", when: facts("deadlock") },
        { code: "on the end of a lease:" },
        { code: "  end the client’s session", when: facts("expired") },
        { code: "on release or a session’s end:" },
        { code: "  free the lock", when: facts("released") },
        { code: "if a waiter gives up:" },
        { code: "  leave the queue", when: ["timed_out", "given_up"].map(waitEnded) },
        { code: "if a wanted lock is free:" },
        { code: "  grant it, with a new token", when: facts("granted") },
      ],
    },
    {
      title: "Storage",
      topic: "storage",
      lines: [
        { code: "on a write with a token:" },
        ...(isFenced
          ? [
              { code: "  if I have seen a newer token:" },
              { code: "    reject it", when: facts("write_refused") },
            ]
          : [{ code: "  (left out: check the token)" }]),
        { code: "  store the value and the token", when: facts("written") },
      ],
    },
    {
      title: "Node",
      topic: "election",
      lines: [
        { code: "if I hear no leader:" },
        { code: "  ask for votes", when: facts("pre_campaigned", "campaigned") },
        { code: "if a majority votes for me:" },
        { code: "  lead", when: facts("elected") },
        mutant === "expires_at_once"
          ? { code: "  (left out: restart all leases)" }
          : { code: "  restart all leases", when: facts("elected") },
        { code: "if I may no longer lead:" },
        { code: "  step down", when: facts("stepped_down") },
      ],
    },
  ];
}
