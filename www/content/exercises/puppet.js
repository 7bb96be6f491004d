// A test node. It sends the message that a client gives it, and ignores all answers.

function on_request(client, { send: message, to }) {
  send(to, message);
  reply(client, "sent");
}
