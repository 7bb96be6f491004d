// A test acceptor of node 0. It answers when a client says so. With `late`, it answers the request before the last.
const requests = { prepare: [], accept: [] };

function on_message(sender, message) {
  requests[message.type]?.push(message);
}

function on_request(client, op) {
  reply(client, "done");
  if (op.send) return send(op.to, op.send);
  const request = requests[op.answer].at(op.late ? -2 : -1);
  if (!request) return;
  const { ballot, value } = request;
  if (op.answer === "accept") send(0, { type: "accepted", ballot, value });
  else if (op.accepted?.ballot >= ballot) send(0, { type: "refuse", ballot, promised: op.accepted.ballot });
  else send(0, { type: "promise", ballot, accepted: op.accepted });
}
