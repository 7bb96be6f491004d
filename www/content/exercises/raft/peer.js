// A test node. It sends the messages that a client gives it. After the request `stores`, it also votes for every candidate,
// and follows it with a log that holds at most that many entries.
let limit = null;
let term = 0;
let length = 0;
const answers = [];

function on_message(sender, message) {
  if (limit === null || message.term < term) return;
  if (message.term > term) [term, length] = [message.term, 0];
  if (message.type === "vote") send(sender, { type: "vote_reply", term, granted: true });
  if (message.type !== "append") return;
  const ok = message.prev_index <= length;
  const match = ok ? Math.min(limit, message.prev_index + message.entries.length) : 0;
  length = Math.max(length, match);
  answers.push([sender, { type: "append_reply", term, ok, match }]);
  send(...answers.at(-1));
}

function on_request(client, op) {
  reply(client, "done");
  if (op.send) send(op.to, op.send);
  if (op.stores !== undefined) limit = Math.max(limit, op.stores);
  if (op.repeat !== undefined && answers.length > 0) send(...answers[op.repeat % answers.length]);
}
