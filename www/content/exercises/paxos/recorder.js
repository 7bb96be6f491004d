// A test node for the class PaxosNode. It records calls and answers none. A client can make it repeat one, with another value.
const calls = { prepare: [], accept: [] };

function on_message(sender, message) {
  if (message.call) calls[message.type]?.push(message);
}

function on_request(client, { repeat, place, value, to }) {
  reply(client, "done");
  const message = calls[repeat]?.[place];
  if (!message) return;
  if (repeat === "prepare") return send(to, message);
  const [proposal, ...rest] = message.call.args;
  const args = [proposal.items ? proposal : { ...proposal, value }, ...rest];
  send(to, { ...message, ...(!proposal.items && { value }), call: { ...message.call, args } });
}
