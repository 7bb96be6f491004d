// Echo: a client says something, and hears it back.
// This node is number `me`. `nodes` lists the numbers of all nodes.

function on_request(client, op) {
  if ("via" in op) relay(client, op.echo, op.via);
  else echo(client, op.echo);
}

function echo(client, value) {
  // ---- solution
  reply(client, { echo: value, from: me });
  // ---- starter
  // // Part 1: the client waits for
  // //   { echo: the value, from: this node's number }
  // ---- end
}

function relay(client, value, node) {
  // ---- solution
  send(node, { type: "ping", client, value });
  // ---- starter
  // // Part 2: the client wants the echo from `node`. You choose the messages.
  // ---- end
}

function on_message(sender, message) {
  // ---- solution
  const { type, client, value } = message;
  if (type === "ping") send(sender, { type: "pong", client, value });
  if (type === "pong") reply(client, { echo: value, from: sender });
  // ---- starter
  // // Part 2: one of your messages arrives.
  // ---- end
}
