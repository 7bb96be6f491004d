// Raft: a leader puts what clients ask into a log, and all nodes apply the log in the same order.
// This node is number `me`. `nodes` lists the numbers of all nodes.

const majority = Math.floor(nodes.length / 2) + 1;

// What a node must still know after a crash.
let term = 0; // terms are counted up; each has one leader at most
let voted_for = null; // the node that has this node's vote in this term
let entries = []; // the log: { term, client, op }. Entry 1 is entries[0].

let role = "follower"; // or "candidate" or "leader"
let leader = null;
let votes = {}; // a candidate's votes: { node: true }
let next_index = {}; // a leader's guess of what each node needs next
let match_index = {}; // how far each node's log is known to agree

let commit = 0; // how many entries are committed
let applied = 0; // how many of them are applied

function on_start(saved) {
  // ---- solution
  if (saved) ({ term, voted_for, entries } = saved);
  // ---- starter
  // // Part 5: go on with what was saved before a crash. `saved` is null at the first start.
  // ---- end
  wait();
}

function remember() {
  // ---- solution
  save({ term, voted_for, entries });
  // ---- starter
  // // Part 5: save what this node must still know after a crash.
  // // Some calls are there already. Call it in Parts 1 and 2 too, before the node answers.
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
  broadcast({ type: "vote", term, last_index: entries.length, last_term: term_at(entries.length) });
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
    message.last_term > own || (message.last_term === own && message.last_index >= entries.length);
  const granted = message.term === term && has_all && (voted_for === null || voted_for === sender);
  if (granted) {
    voted_for = sender;
    remember();
    wait();
  }
  send(sender, { type: "vote_reply", term, granted });
  // ---- starter
  // // Part 1: answer with { type: "vote_reply", term, granted }. A node has one vote a term, and gives it to nobody
  // // whose log lacks entries that its own log has: compare `last_term` first, then `last_index`.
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
  // An entry of its own term: those of older terms are committed with it.
  entries.push({ term, client: `start of term ${term}`, op: null });
  remember();
  set_timer("election", null);
  lead();
}

function lead() {
  // ---- library
  // if (time() >= next_tick) {
  //   next_tick = time() + 100;
  //   entries.push({ term, client: `tick ${entries.length}`, op: { tick: time() } });
  //   remember();
  // }
  // ---- end
  for (const node of nodes) if (node !== me) send_entries(node);
  set_timer("heartbeat", 50);
}

function send_entries(node) {
  const prev_index = next_index[node] - 1;
  send(node, {
    type: "append",
    term,
    prev_index,
    prev_term: term_at(prev_index),
    entries: entries.slice(prev_index),
    commit,
  });
}

function handle_append(sender, message) {
  if (message.term < term) return send(sender, { type: "append_reply", term, ok: false, match: 0 });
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
    if (index <= entries.length && term_at(index) !== entry.term) entries.length = index - 1;
    if (index > entries.length) entries.push(entry);
  }
  remember();
  commit = Math.max(commit, Math.min(message.commit, index));
  apply_committed();
  send(sender, { type: "append_reply", term, ok: true, match: index });
  // ---- starter
  // // Part 2: take the entries, if this log has the entry before them: `prev_index` with `prev_term`. Where an entry
  // // differs from one of the leader's, it and all behind it go. Answer with
  // //   { type: "append_reply", term, ok, match }
  // // `match` is the index up to which the logs agree, or 0 in a refusal. Then set `commit` and call apply_committed().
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
  // // Part 3: note in match_index and next_index how far the sender's log agrees. If it refused, try one entry earlier.
  // ---- end
  advance();
}

function advance() {
  // ---- solution
  for (let index = entries.length; index > commit && term_at(index) === term; index--) {
    const holders = nodes.filter((node) => node === me || match_index[node] >= index);
    if (holders.length >= majority) commit = index;
  }
  // ---- starter
  // // Part 4: set `commit` to the last entry that a majority holds. An entry of an older term does not count by itself.
  // ---- end
  apply_committed();
}

function on_request(client, op) {
  if (role !== "leader") return reply(client, { ask: leader });
  if (client in results) return answer(client, results[client]);
  if (entries.some((entry) => entry.client === client)) return;
  entries.push({ term, client, op });
  remember();
  lead();
  advance();
}

const LATER = "later"; // what execute returns if the answer is not known yet
let results = {}; // what each request came to: one that is repeated must not be applied twice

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
// ---- machine

// What the log is for: a store of values.
let store = {};

function execute(op) {
  if (op.put) {
    store[op.put[0]] = op.put[1];
    return "ok";
  }
  return store[op.get] ?? null;
}
