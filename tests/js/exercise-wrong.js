// Solutions with one mistake that a learner may well make: what is changed in the reference solution, and which checks have to
// see it. All other checks must pass. Each check is seen to fail by one of them at least.

/** @typedef {{ change: [from: string, to: string], fails: string[] }} Wrong */

/** @type {Record<string, Wrong[]>} */
export const WRONG = {
  paxos: [
    {
      change: [
        'if (ballot < promised) return send(sender, { type: "refuse", ballot, promised });\n  promised = ballot;\n  remember();',
        "promised = ballot;\n  remember();",
      ],
      fails: ["Promise", "Memory of a promise"],
    },
    { change: ["accepted = { ballot, value };", ""], fails: ["Accept", "Memory of a value", "Storm"] },
    {
      change: [
        'if (ballot < promised) return send(sender, { type: "refuse", ballot, promised });\n  promised = ballot;\n  accepted',
        "accepted",
      ],
      fails: ["No late acceptance", "Storm"],
    },
    {
      change: ['broadcast({ type: "accept"', 'send(sender, { type: "accept"'],
      fails: ["One proposer", "Earlier values first", "Storm"],
    },
    {
      change: ["last ? last.value : proposal.value", "proposal.value"],
      fails: ["Earlier values first", "Storm"],
    },
    { change: ["each.ballot > last.ballot", "each.ballot < last.ballot"], fails: ["Earlier values first"] },
    {
      change: ["(Math.floor(highest / nodes.length) + 1) * nodes.length + me", "highest + 1"],
      fails: ["Ballots of its own", "Storm"],
    },
    {
      change: ["save({ promised, accepted })", "save({ promised: 0, accepted })"],
      fails: ["Memory of a promise", "Memory of a ballot"],
    },
    { change: ["highest = promised;", ""], fails: ["Memory of a ballot"] },
    {
      change: ["save({ promised, accepted })", "save({ promised, accepted: null })"],
      fails: ["Memory of a value", "Storm"],
    },
  ],
  raft: [
    {
      change: [" && (voted_for === null || voted_for === sender)", ""],
      fails: ["One vote a term", "Memory of a vote"],
    },
    { change: ["&& has_all &&", "&&"], fails: ["No vote for an old log"] },
    {
      change: ["prev_index > entries.length || term_at(prev_index) !== prev_term", "false"],
      fails: ["No gaps", "Log repair", "Storm"],
    },
    {
      change: ["let index = prev_index;", "let index = prev_index;\n  entries.length = index;"],
      fails: ["Late copies do no harm"],
    },
    {
      change: ["match_index[sender] = Math.max(match_index[sender], message.match);", ""],
      fails: ["A leader at work", "Log repair", "Only its own term", "Storm"],
    },
    {
      change: [
        "next_index[sender] = Math.max(1, next_index[sender] - 1);\n    return send_entries(sender);",
        "return;",
      ],
      fails: ["Log repair"],
    },
    { change: ["index > commit && term_at(index) === term", "index > commit"], fails: ["Only its own term"] },
    {
      change: ["save({ term, voted_for, entries })", "save({ term, voted_for: null, entries })"],
      fails: ["Memory of a vote"],
    },
    {
      change: ["save({ term, voted_for, entries })", "save({ term, voted_for, entries: [] })"],
      fails: ["Log repair"],
    },
  ],
  clocks: [
    {
      change: ["Object.keys({ ...a, ...b })", "Object.keys(a)"],
      fails: ["Before and after", "One cart again", "Storm"],
    },
    {
      change: ['relation !== "before" && ', ""],
      fails: ["A later write replaces", "Two writes at one node", "One cart again"],
    },
    {
      change: [
        'relation !== "before" &&',
        'relation !== "before" && !(relation === "concurrent" && at < place) &&',
      ],
      fails: ["Both stay", "One cart again", "Storm"],
    },
    {
      change: ["Math.max(context[name] ?? 0, ...counts) + 1", "(context[name] ?? 0) + 1"],
      fails: ["Two writes at one node"],
    },
    {
      change: [
        "for (const key of Object.keys(other)) store",
        "for (const key of Object.keys(other)) if (key in store) store",
      ],
      fails: ["Both stay", "Catching up", "Joining late", "Counting on after a crash", "Storm"],
    },
    { change: ["[...new Set(values.flat())].sort()", "values.flat().sort()"], fails: ["One cart again"] },
    { change: ["save(store);", ""], fails: ["Counting on after a crash"] },
  ],
  text: [
    { change: ["right[start.length][0] / 2", "1"], fails: ["Typing", "The right letter"] },
    {
      change: ["letters.sort((a, b) => compare(a.position, b.position));", ""],
      fails: ["Typing", "Same for all", "The right letter", "Twice is once", "Storm"],
    },
    {
      change: ['letter : "", deleted: true', 'letter : "", deleted: false'],
      fails: ["The right letter", "Deleted before it arrived", "Offline edits", "Storm"],
    },
    {
      change: [
        'add({ position, letter: known ? known.letter : "", deleted: true });',
        "if (known) known.deleted = true;",
      ],
      fails: ["Deleted before it arrived"],
    },
    {
      change: ["if (known) {", "if (false) {"],
      fails: ["The right letter", "Deleted before it arrived", "Twice is once", "Offline edits", "Storm"],
    },
    { change: ["for (const one of others) add(one);", ""], fails: ["Offline edits", "Storm"] },
    { change: ["save({ letters, count });", ""], fails: ["Nothing forgotten", "Storm"] },
    {
      change: [
        "const start = left ?? [];",
        "const low = left ? left[0][0] : 0;\n  const high = right ? right[0][0] : low + 2;\n  return [[(low + high) / 2, me, count]];\n  const start = left ?? [];",
      ],
      fails: ["Whole words"],
    },
    {
      change: ["known.deleted = known.deleted || one.deleted", "known.deleted = one.deleted"],
      fails: ["Offline edits", "Storm"],
    },
  ],
  pbft: [
    {
      change: ['say({ type: "commit", view, number, request });', ""],
      fails: ["One order", "A silent primary", "Prepared stays", "Storm"],
    },
    { change: ["return verify(from, body, signature);", "return true;"], fails: ["Forged votes"] },
    { change: [" || from !== primary(view)", ""], fails: ["Only the primary"] },
    { change: ["quorum = 2 * faulty + 1", "quorum = 2 * faulty"], fails: ["Two faces", "Prepared stays"] },
    { change: ["ask_for_view(view + 1);", ""], fails: ["A silent primary", "Prepared stays", "Storm"] },
    { change: ["kept[one.number] = one;", "continue;"], fails: ["Prepared stays", "Storm"] },
  ],
  locks: [
    {
      change: ["if (!held) return grant", "return grant"],
      fails: [
        "One holder",
        "Taken twice",
        "First come, first served",
        "A circle of three",
        "A holder is gone",
        "Rush hour",
      ],
    },
    { change: ["if (held.owner === owner) {", "if (false) {"], fails: ["Taken twice"] },
    { change: [" || held.token !== token", ""], fails: ["Not yours"] },
    { change: ["?.shift()", "?.pop()"], fails: ["First come, first served", "Rush hour"] },
    {
      change: ["seen.add(holder);", "if (seen.size > 0) return false;\n    seen.add(holder);"],
      fails: ["A circle of three"],
    },
    { change: ["clock - heard[owner] <= lease", "true"], fails: ["A holder is gone"] },
    { change: ["token < (newest[resource] ?? 0)", "false"], fails: ["An old token"] },
    {
      change: ["if (op.alive) heard[op.alive] = clock;", ""],
      fails: ["A holder is gone", "A leader crashes"],
    },
  ],
};

/** The reference solution with that mistake. @param {string} solution @param {Wrong} wrong */
export function withMistake(solution, { change: [from, to] }) {
  if (!solution.includes(from)) throw new Error(`the solution has no “${from}”`);
  return solution.replace(from, () => to);
}
