// Paxos: the nodes agree on one of the values that clients propose.
// This node is number `me`. `nodes` lists the numbers of all nodes.

const majority = Math.floor(nodes.length / 2) + 1;

// As an acceptor: what this node has promised and accepted.
let promised = 0; // it refuses ballots below this one
let accepted = null; // the last value that it accepted: { ballot, value }

// As a proposer: this node's current proposal.
let highest = 0; // the highest ballot that it has seen
// { ballot, value, promises: { node: accepted }, asks, votes: { node: true } }
let proposal = null;

let chosen = null; // { value }, once this node knows it
let waiting = []; // clients that wait for the value

function on_start(saved) {
  // ---- solution
  if (saved) ({ promised, accepted } = saved);
  highest = promised;
  // ---- starter
  // // Part 5: the node starts. `saved` is null at the first start.
  // ---- end
}

function remember() {
  // ---- solution
  save({ promised, accepted });
  // ---- starter
  // // Part 5: what must survive a crash?
  // ---- end
}

function on_request(client, op) {
  if (chosen) return reply(client, chosen.value);
  if (!waiting.includes(client)) waiting.push(client);
  if (!proposal) propose(op.propose);
}

function next_ballot() {
  // ---- solution
  return (Math.floor(highest / nodes.length) + 1) * nodes.length + me;
  // ---- starter
  // // Part 4: return the ballot for this node's next attempt.
  // return highest + 1;
  // ---- end
}

function propose(value) {
  proposal = {
    ballot: next_ballot(),
    value,
    promises: {},
    asks: false,
    votes: {},
  };
  log("proposes", value, "in ballot", proposal.ballot);
  broadcast({ type: "prepare", ballot: proposal.ballot });
  set_timer("retry", 60 + 60 * random());
}

function on_timer(name) {
  if (!chosen && proposal) propose(proposal.value);
}

function on_message(sender, message) {
  highest = Math.max(highest, message.ballot ?? 0, message.promised ?? 0);
  if (message.type === "prepare") handle_prepare(sender, message);
  if (message.type === "promise") handle_promise(sender, message);
  if (message.type === "accept") handle_accept(sender, message);
  if (message.type === "accepted") handle_accepted(sender, message);
  if (message.type === "chosen") learn(message.value);
}

function handle_prepare(sender, { ballot }) {
  // ---- solution
  if (ballot < promised)
    return send(sender, { type: "refuse", ballot, promised });
  promised = ballot;
  remember();
  send(sender, { type: "promise", ballot, accepted });
  // ---- starter
  // // Part 1: a proposer asks for a promise. Send it one of
  // //   { type: "promise", ballot, accepted }
  // //   { type: "refuse", ballot, promised }
  // ---- end
}

function handle_promise(sender, { ballot, accepted }) {
  if (!proposal || ballot !== proposal.ballot) return;
  proposal.promises[sender] = accepted;
  const promises = Object.values(proposal.promises);
  if (promises.length < majority || proposal.asks) return;
  proposal.asks = true; // send only one value per ballot
  // ---- solution
  let last = null;
  for (const each of promises)
    if (each && (!last || each.ballot > last.ballot)) last = each;
  broadcast({
    type: "accept",
    ballot,
    value: last ? last.value : proposal.value,
  });
  // ---- starter
  // // Part 3: a majority has promised. `promises` lists what each of them has
  // // accepted: { ballot, value } or null. Broadcast
  // //   { type: "accept", ballot, value: … }
  // ---- end
}

function handle_accept(sender, { ballot, value }) {
  // ---- solution
  if (ballot < promised)
    return send(sender, { type: "refuse", ballot, promised });
  promised = ballot;
  accepted = { ballot, value };
  remember();
  send(sender, { type: "accepted", ballot, value });
  // ---- starter
  // // Part 2: a proposer asks to accept a value. Send it one of
  // //   { type: "accepted", ballot, value }
  // //   { type: "refuse", ballot, promised }
  // ---- end
}

function handle_accepted(sender, { ballot, value }) {
  if (!proposal || ballot !== proposal.ballot) return;
  proposal.votes[sender] = true;
  if (Object.keys(proposal.votes).length < majority) return;
  if (!chosen) broadcast({ type: "chosen", value });
}

function learn(value) {
  if (!chosen) log("learns that", value, "is chosen");
  chosen = { value };
  for (const client of waiting) reply(client, value);
  waiting = [];
  set_timer("retry", null);
}
