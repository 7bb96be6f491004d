// PBFT: the nodes execute requests in one order, though one in four may lie.
// This node is number `me`. `nodes` lists the numbers of all nodes.
//
// sign(value) makes a signature of this node.
// verify(node, value, signature) returns whether that node signed the value.
// digest(value) is a short text that is the same for equal values.

const faulty = Math.floor((nodes.length - 1) / 3); // how many nodes may lie
const quorum = 2 * faulty + 1;

let view = 0; // the view's number determines the primary
let changing = false; // whether this node waits for a new view to begin
let last = 0; // the last number that the primary has given to a request
let proposals = {}; // what this view's primary proposes: { number: request }
let prepares = {}; // each vote's signatures: { digest: { node: signature } }
let commits = {};
let prepared = {}; // { number: { view, request, proof: { node: signature } } }
let committed = {}; // { number: request }
let changes = {}; // who asks for a later view: { view: { node: message } }

let text = ""; // what the requests have written
let executed = 0;
let answers = {}; // { client: text }
let pending = {}; // requests that are not executed yet: { client: op }

const primary = (of) => nodes[of % nodes.length];

/** Signs a message and broadcasts it. */
function say(body) {
  broadcast({ ...body, from: me, signature: sign(body) });
}

/** Whether a message is from the node that it names. */
function is_genuine(message) {
  // ---- solution
  const { from, signature, ...body } = message;
  return verify(from, body, signature);
  // ---- starter
  // // Part 2: say() shows how an honest node signs a message.
  // return true;
  // ---- end
}

function on_request(client, op) {
  if (op === "read") return reply(client, text);
  if (client in answers) return reply(client, answers[client]);
  broadcast({ type: "request", client, op });
}

function on_message(sender, message) {
  if (message.type === "request")
    return handle_request(message.client, message.op);
  if (!is_genuine(message)) return;
  if (message.type === "pre_prepare") handle_pre_prepare(message);
  if (message.type === "prepare") handle_prepare(message);
  if (message.type === "commit") handle_commit(message);
  if (message.type === "view_change") handle_view_change(message);
  if (message.type === "new_view") handle_new_view(message);
}

function handle_request(client, op) {
  if (client in answers || client in pending) return;
  pending[client] = op;
  set_timer("progress", 300);
  if (primary(view) === me && !changing) propose(client);
}

function propose(client) {
  last += 1;
  say({
    type: "pre_prepare",
    view,
    number: last,
    request: { client, op: pending[client] },
  });
}

function handle_pre_prepare({ from, view: its_view, number, request }) {
  // ---- solution
  if (
    changing ||
    its_view !== view ||
    from !== primary(view) ||
    number in proposals
  )
    return;
  // ---- starter
  // // Part 1: return here if this node must not prepare the proposal.
  // ---- end
  proposals[number] = request;
  say({ type: "prepare", view, number, request });
}

function handle_prepare({ from, signature, view: its_view, number, request }) {
  // ---- solution
  const key = digest([its_view, number, request]);
  prepares[key] = { ...prepares[key], [from]: signature };
  if (
    its_view !== view ||
    !(number in proposals) ||
    digest(proposals[number]) !== digest(request)
  )
    return;
  if (
    Object.keys(prepares[key]).length < quorum ||
    prepared[number]?.view === view
  )
    return;
  prepared[number] = { view, request, proof: prepares[key] };
  say({ type: "commit", view, number, request });
  // ---- starter
  // // Part 3: a node has voted to prepare. When it is time, fill `prepared` and
  // //   say({ type: "commit", view, number, request })
  // ---- end
}

function handle_commit({ from, signature, view: its_view, number, request }) {
  // ---- solution
  const key = digest([its_view, number, request]);
  commits[key] = { ...commits[key], [from]: signature };
  if (Object.keys(commits[key]).length < quorum) return;
  committed[number] = request;
  // ---- starter
  // // Part 3: a node has voted to commit. When it is time, fill `committed`.
  // ---- end
  execute_committed();
}

function execute_committed() {
  while (executed + 1 in committed) {
    executed += 1;
    const request = committed[executed];
    if (request === null || request.client in answers) continue;
    text += request.op.write;
    answers[request.client] = text;
    reply(request.client, text);
    delete pending[request.client];
  }
  set_timer("progress", Object.keys(pending).length > 0 ? 300 : null);
}

function on_timer() {
  // ---- solution
  ask_for_view(view + 1);
  // ---- starter
  // // Part 4: a request has waited too long.
  // ---- end
}

function ask_for_view(next) {
  view = next;
  changing = true;
  log("asks for view", view);
  const proofs = Object.entries(prepared).map(([number, of]) => ({
    number: Number(number),
    ...of,
  }));
  say({ type: "view_change", view, prepared: proofs });
  set_timer("progress", 300 + 100 * (view % 8));
}

function handle_view_change(message) {
  if (message.view < view || (message.view === view && !changing)) return;
  changes[message.view] = { ...changes[message.view], [message.from]: message };
  const wanted = Object.values(changes[message.view]);
  // If more than `faulty` nodes ask for this view, one of them is honest.
  if (message.view > view && wanted.length > faulty) ask_for_view(message.view);
  if (primary(message.view) === me && wanted.length === quorum)
    say({ type: "new_view", view: message.view, changes: wanted });
}

function handle_new_view(message) {
  const askers = new Set(
    message.changes
      .filter((one) => one.view === message.view && is_genuine(one))
      .map((one) => one.from),
  );
  if (
    message.view < view ||
    message.from !== primary(message.view) ||
    askers.size < quorum
  )
    return;
  // A second copy of the message must not begin the view again.
  if (message.view === view && !changing) return;
  view = message.view;
  changing = false;
  proposals = {};
  log("begins view", view);
  const kept = what_stays(message.changes);
  last = Math.max(0, ...Object.keys(kept).map(Number));
  for (let number = 1; number <= last; number++) {
    proposals[number] = kept[number]?.request ?? null;
    say({ type: "prepare", view, number, request: proposals[number] });
  }
  const known = Object.values(proposals).map((request) => request?.client);
  if (primary(view) === me)
    for (const client of Object.keys(pending))
      if (!known.includes(client)) propose(client);
}

/** What keeps its number in a new view: { number: { view, request } } */
function what_stays(changes) {
  const kept = {};
  // ---- solution
  for (const change of changes)
    for (const one of change.prepared) {
      const body = {
        type: "prepare",
        view: one.view,
        number: one.number,
        request: one.request,
      };
      const signers = Object.keys(one.proof).filter((node) =>
        verify(Number(node), body, one.proof[node]),
      );
      if (signers.length < quorum) continue;
      if (!(one.number in kept) || kept[one.number].view < one.view)
        kept[one.number] = one;
    }
  // ---- starter
  // // Part 5: fill `kept`. Each item of `changes` has a list `prepared` of
  // //   { number, view, request, proof: { node: signature } }
  // ---- end
  return kept;
}
