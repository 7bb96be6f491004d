// Broadcast: a client gives a number to one node, and all nodes get it.
// This node is number `me`. `nodes` lists the numbers of all nodes.

const others = nodes.filter((node) => node !== me);
let values = []; // the numbers that this node knows, each of them once
let unconfirmed = []; // yours to use in Part 2

function on_start(saved) {
  set_timer("tick", 100);
}

function on_request(client, op) {
  if (op === "read") {
    const sorted = [...values].sort((a, b) => a - b);
    return reply(client, sorted);
  }
  spread(op.broadcast);
  reply(client, "ok");
}

function spread(value) {
  // ---- solution
  if (!values.includes(value)) values.push(value);
  for (const node of others) {
    send(node, { type: "value", value });
    unconfirmed.push({ node, value });
  }
  // ---- starter
  // // Part 1: a client has given this node a number. You choose the messages.
  // ---- end
}

function on_message(sender, message) {
  // ---- solution
  const { type, value } = message;
  if (type === "value") {
    if (!values.includes(value)) values.push(value);
    send(sender, { type: "confirm", value });
  } else {
    const is_other = (it) => it.node !== sender || it.value !== value;
    unconfirmed = unconfirmed.filter(is_other);
  }
  // ---- starter
  // // Part 1: one of your messages arrives.
  // ---- end
}

function on_timer(name) {
  set_timer("tick", 100);
  // ---- solution
  for (const { node, value } of unconfirmed)
    send(node, { type: "value", value });
  // ---- starter
  // // Part 2: this runs every 100 ms.
  // ---- end
}
