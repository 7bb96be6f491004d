// Raft: a leader puts client requests into a log, and all nodes apply the log
// in the same order.
// This node is number `me`. `nodes` lists the numbers of all nodes.

const majority = Math.floor(nodes.length / 2) + 1;

// The state that must survive a crash.
let term = 0; // each term has at most one leader
let voted_for = null; // the candidate that this node voted for in this term
let entries = []; // the log: { term, client, op }. Entry 1 is entries[0].

let role = "follower"; // or "candidate" or "leader"
let leader = null;
let votes = {}; // a candidate's votes: { node: true }
let next_index = {}; // the index of the next entry to send to each node
let match_index = {}; // how far each node's log is known to match

let commit = 0; // how many entries are committed
let applied = 0; // how many of them are applied

function on_start(saved) {
  // ---- solution
  if (saved) ({ term, voted_for, entries } = saved);
  // ---- starter
  // // Part 5: the node starts. `saved` is null at the first start.
  // ---- end
  wait();
}

function remember() {
  // ---- solution
  save({ term, voted_for, entries });
  // ---- starter
  // // Part 5: what must survive a crash?
  // ---- end
}

function wait() {
  set_timer("election", 150 + 150 * random());
}

function on_timer(name) {
  if (name === "heartbeat" && role === "leader") lead();
  if (name === "election" && role !== "leader") campaign();
}

function campaign() {
  role = "candidate";
  leader = null;
  term += 1;
  voted_for = me;
  votes = {};
  remember();
  wait();
  log("asks for votes in term", term);
  broadcast({
    type: "vote",
    term,
    last_index: entries.length,
    last_term: term_at(entries.length),
  });
}

function on_message(sender, message) {
  if (message.term > term) {
    term = message.term;
    voted_for = null;
    if (role === "leader") wait();
    role = "follower";
    remember();
  }
  if (message.type === "vote") handle_vote(sender, message);
  if (message.type === "vote_reply") handle_vote_reply(sender, message);
  if (message.type === "append") handle_append(sender, message);
  if (message.type === "append_reply") handle_append_reply(sender, message);
}

/** The term of an entry, or 0 if the log has no such entry. */
function term_at(index) {
  return index > 0 && index <= entries.length ? entries[index - 1].term : 0;
}

function handle_vote(sender, message) {
  // ---- solution
  const own = term_at(entries.length);
  const has_all =
    message.last_term > own ||
    (message.last_term === own && message.last_index >= entries.length);
  // ---- starter
  // // Part 3: is the candidate's log good enough? Its end is in `message`:
  // // `last_term` and `last_index`.
  // const has_all = true;
  // ---- end
  // ---- solution
  const granted =
    message.term === term &&
    has_all &&
    (voted_for === null || voted_for === sender);
  if (granted) {
    voted_for = sender;
    remember();
    wait();
  }
  send(sender, { type: "vote_reply", term, granted });
  // ---- starter
  // // Part 1: a candidate asks for a vote in the `term` of `message`. Send it
  // //   { type: "vote_reply", term, granted: … }
  // ---- end
}

function handle_vote_reply(sender, message) {
  if (role !== "candidate" || message.term !== term || !message.granted) return;
  votes[sender] = true;
  if (Object.keys(votes).length < majority) return;
  role = "leader";
  leader = me;
  log("leads term", term);
  for (const node of nodes) {
    next_index[node] = entries.length + 1;
    match_index[node] = 0;
  }
  // Committing this empty entry also commits the entries of older terms.
  entries.push({ term, client: `start of term ${term}`, op: null });
  remember();
  set_timer("election", null);
  lead();
}

function lead() {
  // ---- library
  // if (time() >= next_tick) {
  //   next_tick = time() + 100;
  //   const client = `tick ${entries.length}`;
  //   entries.push({ term, client, op: { tick: time() } });
  //   remember();
  // }
  // ---- end
  for (const node of nodes) if (node !== me) send_entries(node);
  set_timer("heartbeat", 50);
}

function send_entries(node) {
  const prev_index = next_index[node] - 1;
  // One append has the entries of one term.
  const unsent = entries.slice(prev_index);
  const batch = unsent.filter((it) => it.term === unsent[0].term);
  send(node, {
    type: "append",
    term,
    prev_index,
    prev_term: term_at(prev_index),
    entries: batch,
    commit,
  });
}

function handle_append(sender, message) {
  if (message.term < term)
    return send(sender, { type: "append_reply", term, ok: false, match: 0 });
  role = "follower";
  leader = sender;
  wait();
  // ---- solution
  const { prev_index, prev_term } = message;
  if (prev_index > entries.length || term_at(prev_index) !== prev_term)
    return send(sender, { type: "append_reply", term, ok: false, match: 0 });
  let index = prev_index;
  for (const entry of message.entries) {
    index += 1;
    if (index <= entries.length && term_at(index) !== entry.term)
      entries.length = index - 1;
    if (index > entries.length) entries.push(entry);
  }
  remember();
  commit = Math.max(commit, Math.min(message.commit, index));
  apply_committed();
  send(sender, { type: "append_reply", term, ok: true, match: index });
  // ---- starter
  // // Part 2: `message` has the `entries` that follow the leader's entry at
  // // `prev_index`, that entry's `prev_term`, and the leader's `commit`. Send
  // //   { type: "append_reply", term, ok: …, match: … }
  // // `match` is the index at which the message ends, or 0 in a refusal.
  // ---- end
}

function handle_append_reply(sender, message) {
  if (role !== "leader" || message.term !== term) return;
  // ---- solution
  if (!message.ok) {
    next_index[sender] = Math.max(1, next_index[sender] - 1);
    return send_entries(sender);
  }
  match_index[sender] = Math.max(match_index[sender], message.match);
  next_index[sender] = match_index[sender] + 1;
  // ---- starter
  // // Part 4: a follower has answered, with `ok` and `match`.
  // ---- end
  advance();
}

function advance() {
  // ---- solution
  for (
    let index = entries.length;
    index > commit && term_at(index) === term;
    index--
  ) {
    const holders = nodes.filter(
      (node) => node === me || match_index[node] >= index,
    );
    if (holders.length >= majority) commit = index;
  }
  // ---- starter
  // // Part 4: how far can the leader raise `commit`?
  // ---- end
  apply_committed();
}

function on_request(client, op) {
  if (role !== "leader") return reply(client, { ask: leader });
  if (client in results) return answer(client, results[client]);
  if (entries.some((entry) => entry.client === client)) return;
  // ---- library
  // const result = typeof answer_at_once === "function" && answer_at_once(op);
  // if (result) return reply(client, result);
  // ---- end
  entries.push({ term, client, op });
  remember();
  lead();
  advance();
}

const LATER = "later"; // what execute returns if the answer is not known yet
let results = {}; // by request, so that a retry is not applied twice

function apply_committed() {
  while (applied < commit) {
    applied += 1;
    const { client, op } = entries[applied - 1];
    if (op === null || client in results) continue;
    results[client] = LATER;
    answer(client, execute(op, client));
  }
}

function answer(client, result) {
  results[client] = result;
  if (role === "leader" && result !== LATER) reply(client, result);
}
// ---- library
//
// let next_tick = 0;
// // exports: answer, LATER
// ---- machine

// The state machine: a key-value store.
let store = {};

function execute(op) {
  if (op.put) {
    store[op.put[0]] = op.put[1];
    return "ok";
  }
  return store[op.get] ?? null;
}
