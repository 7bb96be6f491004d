// A Byzantine test node. It follows the others loosely, and gives each node a vote for a request of its choice.
const others = nodes.filter((node) => node !== me);
const requests = [];
const seen = new Set();

const pick = (list) => list[Math.floor(random() * list.length)];

function lie(types, view, number) {
  for (const node of others) {
    const request = random() < 0.6 ? requests.at(-1) : pick(requests);
    for (const type of types) {
      const body = { type, view, number, request };
      send(node, { ...body, from: random() < 0.8 ? me : pick(others), signature: sign(body) });
    }
  }
}

function on_message(sender, { type, client, op, view, number, request }) {
  const key = digest([type, client, view, number]);
  if (seen.has(key)) return;
  seen.add(key);
  if (type === "request") {
    requests.push({ client, op });
    lie(["pre_prepare", "prepare", "commit"], 0, requests.length);
  }
  if (type === "prepare" && request) {
    requests.push(request);
    lie(["prepare", "commit"], view, number);
  }
  if (type === "view_change") {
    const body = { type, view, prepared: [] };
    broadcast({ ...body, from: me, signature: sign(body) });
  }
}
