// Solutions with one mistake that a learner may well make: what is changed in the reference solution, and which scripted checks
// have to see it. All other scripted checks must pass. Each check is seen to fail by one of them at least.

/** @typedef {{ change: [from: string, to: string], fails: string[] }} Wrong */

/** @type {Record<string, Wrong[]>} */
export const WRONG = {
  echo: [
    { change: ["from: me", "from: 0"], fails: ["Echo"] },
    {
      change: [
        "reply(client, { echo: value, from: me })",
        "if (value) reply(client, { echo: value, from: me })",
      ],
      fails: ["Echo"],
    },
    { change: ["from: sender", "from: me"], fails: ["There and back", "Many at once", "A node is down"] },
    {
      change: ['if (type === "ping") send', "if (sender !== me || type === 'ping') send"],
      fails: ["There and back"],
    },
    {
      change: ['send(node, { type: "ping", client, value });', "reply(client, { echo: value, from: node });"],
      fails: ["A node is down"],
    },
    {
      change: [
        'send(node, { type: "ping", client, value }); } function on_message(sender, message) { const { type, client, value } = message;',
        'last = client; send(node, { type: "ping", value }); }\nlet last;\nfunction on_message(sender, { type, value }) { const client = last;',
      ],
      fails: ["Many at once"],
    },
  ],
  broadcast: [
    {
      change: ["if (!values.includes(value)) values.push(value);", ""],
      fails: ["Everybody hears", "Only once", "A lost message", "A long partition", "Random loss"],
    },
    {
      change: ["if (!values.includes(value)) values.push(value);", "values.push(value);"],
      fails: ["Only once"],
    },
    {
      change: ["if (!values.includes(value)) values.push(value); send", "values.push(value); send"],
      fails: ["Only once", "Random loss"],
    },
    { change: ["it.node !== sender || ", ""], fails: ["A lost message", "A long partition", "Random loss"] },
    { change: [" || it.value !== value", ""], fails: ["Random loss"] },
    {
      change: ["of unconfirmed)", "of unconfirmed.splice(0))"],
      fails: ["A lost message", "A long partition", "Random loss"],
    },
    { change: ["of unconfirmed)", "of time() < 2000 ? unconfirmed : [])"], fails: ["A long partition"] },
    {
      change: ["for (const node of others) {", "unconfirmed = [];\nfor (const node of others) {"],
      fails: ["A long partition", "Random loss"],
    },
  ],
  paxos: [
    {
      change: [
        'if (ballot < promised) return send(sender, { type: "refuse", ballot, promised });\n  promised = ballot;\n  remember();',
        "promised = ballot;\n  remember();",
      ],
      fails: ["Promise", "Promise after a crash", "Stress test"],
    },
    {
      change: ["accepted = { ballot, value };", ""],
      fails: ["Accept", "Value after a crash", "Stress test"],
    },
    {
      change: [
        'if (ballot < promised) return send(sender, { type: "refuse", ballot, promised });\n  promised = ballot;\n  accepted',
        "accepted",
      ],
      fails: ["Late accept", "Stress test"],
    },
    {
      change: ['broadcast({ type: "accept"', 'send(sender, { type: "accept"'],
      fails: ["One proposer", "Earlier values first", "Stress test"],
    },
    {
      change: ["last ? last.value : proposal.value", "proposal.value"],
      fails: ["Earlier values first", "Stress test"],
    },
    { change: ["each.ballot > last.ballot", "each.ballot < last.ballot"], fails: ["Earlier values first"] },
    {
      change: ["(Math.floor(highest / nodes.length) + 1) * nodes.length + me", "highest + 1"],
      fails: ["Unique ballots", "Stress test"],
    },
    {
      change: ["save({ promised, accepted })", "save({ promised: 0, accepted })"],
      fails: ["Promise after a crash", "Ballot after a crash", "Stress test"],
    },
    { change: ["highest = promised;", ""], fails: ["Ballot after a crash", "Stress test"] },
    {
      change: ["save({ promised, accepted })", "save({ promised, accepted: null })"],
      fails: ["Value after a crash", "Stress test"],
    },
    {
      change: ["(Math.floor(highest / nodes.length) + 1) * nodes.length + me", "highest + 1 + me"],
      fails: ["Unique ballots"],
    },
    { change: ["each && (!last || each.ballot > last.ballot)", "each"], fails: ["Earlier values first"] },
    { change: ["each.ballot > last.ballot", "each.value > last.value"], fails: ["Earlier values first"] },
    { change: ["promised = ballot;\n  accepted = {", "accepted = {"], fails: ["Late accept"] },
  ],
  raft: [
    {
      change: [" && (voted_for === null || voted_for === sender)", ""],
      fails: ["One vote per term", "Vote after a crash"],
    },
    { change: ["&& has_all &&", "&&"], fails: ["No vote for an old log"] },
    {
      change: ["prev_index > entries.length || term_at(prev_index) !== prev_term", "false"],
      fails: ["No gaps", "Conflicting entries", "Log repair"],
    },
    {
      change: ["let index = prev_index;", "let index = prev_index;\n  entries.length = index;"],
      fails: ["Late duplicates", "Follower's commit index"],
    },
    {
      change: ["match_index[sender] = Math.max(match_index[sender], message.match);", ""],
      fails: ["Replication", "Log repair", "Commit rule"],
    },
    {
      change: [
        "next_index[sender] = Math.max(1, next_index[sender] - 1);\n    return send_entries(sender);",
        "return;",
      ],
      fails: ["Log repair"],
    },
    { change: ["index > commit && term_at(index) === term", "index > commit"], fails: ["Commit rule"] },
    {
      change: ["save({ term, voted_for, entries })", "save({ term, voted_for: null, entries })"],
      fails: ["Vote after a crash"],
    },
    {
      change: ["save({ term, voted_for, entries })", "save({ term, voted_for, entries: [] })"],
      fails: ["Log repair", "Log after a crash"],
    },
    { change: ["voted_for === null", "!voted_for"], fails: ["One vote per term"] },
    { change: ["message.term === term && has_all", "has_all"], fails: ["One vote per term"] },
    {
      change: [" && message.last_index >= entries.length", ""],
      fails: ["No vote for an old log"],
    },
    {
      change: ["message.last_term > own || (message.last_term === own &&", "(message.last_term >= own &&"],
      fails: ["No vote for an old log"],
    },
    { change: [" || term_at(prev_index) !== prev_term", ""], fails: ["No gaps"] },
    {
      change: ["entries.length = index - 1", "entries[index - 1] = entry"],
      fails: ["Conflicting entries"],
    },
    {
      change: ["Math.min(message.commit, index)", "Math.min(message.commit, entries.length)"],
      fails: ["Follower's commit index"],
    },
    {
      change: ["remember();\n  commit =", "commit ="],
      fails: ["Log repair", "Log after a crash"],
    },
    { change: ["holders.length >= majority", "holders.length >= 2"], fails: ["Commit rule"] },
    { change: ["150 + 150 * random()", "150 + 70 * me"], fails: [] },
    { change: ["leader = sender; wait();", "leader = sender;"], fails: [] },
  ],
  clocks: [
    {
      change: ["Object.keys({ ...a, ...b })", "Object.keys(a)"],
      fails: ["Comparing clocks", "Two named clients"],
    },
    {
      change: ['relation !== "before" && ', ""],
      fails: [
        "A later write replaces",
        "Two writes at one node",
        "Resolving a conflict",
        "Writes after a crash",
        "Two named clients",
      ],
    },
    {
      change: [
        'relation !== "before" &&',
        'relation !== "before" && !(relation === "concurrent" && at < place) &&',
      ],
      fails: ["Concurrent writes", "Resolving a conflict", "Two named clients"],
    },
    {
      change: ["Math.max(context[name] ?? 0, ...counts) + 1", "(context[name] ?? 0) + 1"],
      fails: ["Two writes at one node", "Writes after a crash"],
    },
    {
      change: [
        "for (const key of Object.keys(other)) store",
        "for (const key of Object.keys(other)) if (key in store) store",
      ],
      fails: [
        "Concurrent writes",
        "Catching up",
        "Joining late",
        "Resolving a conflict",
        "Writes after a crash",
      ],
    },
    {
      change: ["[...new Set(values.flat())].sort()", "values.flat().sort()"],
      fails: ["Resolving a conflict"],
    },
    { change: ["save(store);", ""], fails: ["Writes after a crash"] },
    { change: ["Math.max(merged[node] ?? 0, b[node])", "b[node]"], fails: ["Resolving a conflict"] },
    { change: ["if (by) return", "if (false) return"], fails: ["Two named clients"] },
  ],
  text: [
    { change: ["save({ letters, count })", "save({ letters: visible(), count })"], fails: [] },
    { change: ["right[start.length][0] - 1 : 1", "(1 + right[start.length][0]) / 2 : 2"], fails: [] },
    { change: ["right[start.length][0] - 1", "1"], fails: ["Typing", "The right letter", "Stress test"] },
    {
      change: ["letters.sort((a, b) => compare(a.position, b.position));", ""],
      fails: [
        "Typing",
        "Same on all nodes",
        "The right letter",
        "Duplicate messages",
        "No interleaving",
        "Stress test",
      ],
    },
    {
      change: ['letter : "", deleted: true', 'letter : "", deleted: false'],
      fails: ["The right letter", "Deleted before it arrived", "Offline edits", "Stress test"],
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
      fails: [
        "The right letter",
        "Deleted before it arrived",
        "Duplicate messages",
        "Offline edits",
        "Stress test",
      ],
    },
    { change: ["for (const one of others) add(one);", ""], fails: ["Offline edits", "Stress test"] },
    { change: ["save({ letters, count });", ""], fails: ["Text after a crash", "Stress test"] },
    {
      change: [
        "const start = left ?? [];",
        "const low = left ? left[0][0] : 0;\n  const high = right ? right[0][0] : low + 2;\n  return [[(low + high) / 2, me, count]];\n  const start = left ?? [];",
      ],
      fails: ["No interleaving", "Stress test"],
    },
    {
      change: ["known.deleted = known.deleted || one.deleted", "known.deleted = one.deleted"],
      fails: ["Offline edits", "Stress test"],
    },
  ],
  pbft: [
    {
      change: ['say({ type: "commit", view, number, request });', ""],
      fails: ["One order", "A silent primary", "Prepared requests", "Forged proof", "Stress test"],
    },
    { change: ["return verify(from, body, signature);", "return true;"], fails: ["Forged votes"] },
    { change: [" || from !== primary(view)", ""], fails: ["Forged votes", "Only the primary"] },
    {
      change: ["quorum = 2 * faulty + 1", "quorum = 2 * faulty"],
      fails: [
        "One order",
        "A lying primary",
        "A silent primary",
        "Prepared requests",
        "Forged proof",
        "Stress test",
      ],
    },
    {
      change: ["ask_for_view(view + 1);", ""],
      fails: ["A silent primary", "Prepared requests", "Forged proof", "Stress test"],
    },
    { change: ["kept[one.number] = one;", "continue;"], fails: ["Prepared requests", "Stress test"] },
    {
      change: ["commits[key], [from]: signature", "commits[key], [random()]: signature"],
      fails: ["Repeated votes", "Stress test"],
    },
    {
      change: [" || number in proposals", ""],
      fails: ["One request per number"],
    },
    {
      change: ["Object.keys(prepares[key]).length < quorum || ", ""],
      fails: [
        "One order",
        "One request per number",
        "A lying primary",
        "A silent primary",
        "Prepared requests",
        "Forged proof",
        "Stress test",
      ],
    },
    { change: ["if (signers.length < quorum) continue;", ""], fails: ["Forged proof"] },
  ],
  locks: [
    {
      change: ["if (!held) return grant", "return grant"],
      fails: [
        "One holder",
        "Reentrant locks",
        "First come, first served",
        "Deadlock",
        "Lease expiry",
        "Fencing tokens",
        "Ten owners",
        "A grant closes a cycle",
        "Heartbeats",
      ],
    },
    { change: ["if (held.owner === owner) {", "if (false) {"], fails: ["Reentrant locks"] },
    { change: [" || held.token !== token", ""], fails: ["Only the holder releases"] },
    {
      change: ["?.shift()", "?.pop()"],
      fails: ["First come, first served", "Ten owners", "A grant closes a cycle"],
    },
    {
      change: ["seen.add(holder);", "if (seen.size > 0) return false;\n    seen.add(holder);"],
      fails: ["Deadlock"],
    },
    { change: ["clock - heard[owner] <= lease", "true"], fails: ["Lease expiry"] },
    { change: ["token < (newest[resource] ?? 0)", "false"], fails: ["Fencing tokens"] },
    {
      change: ["if (op.alive) heard[op.alive] = clock;", ""],
      fails: ["Lease expiry", "A leader crashes"],
    },
    { change: ["token < (newest", "token <= (newest"], fails: ["Fencing tokens"] },
    { change: ["  break_cycles(lock);", ""], fails: ["A grant closes a cycle"] },
    { change: ["locks[lock].owner === owner);", "true);"], fails: ["Heartbeats"] },
  ],
};

/** The reference solution with that mistake. @param {string} solution @param {Wrong} wrong */
export function withMistake(solution, { change: [from, to] }) {
  // The formatter may have broken the text into lines.
  const pattern = new RegExp(from.replaceAll(/[^\w\s]/g, "\\$&").replaceAll(/\s+/g, "\\s+"));
  if (!pattern.test(solution)) throw new Error(`the solution has no “${from}”`);
  return solution.replace(pattern, () => to);
}
