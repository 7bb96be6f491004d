// Recordings of `synod test` for the tests in Node and in the page.
import { readFileSync } from "node:fs";

const MS = 1e6;

/** n3 never gets 7. A test of crates/harness checks that `synod test` writes this format. */
export const sample = () => JSON.parse(readFileSync("tests/data/recording.json", "utf8"));

/**
 * A broadcast along a binary tree. The last node is cut off during the first value.
 * @param {number} nodes
 * @param {number} values each takes about two messages for each node
 */
export function treeBroadcast(nodes, values) {
  const [last, client, end] = [nodes - 1, nodes, (values + 1) * 100];
  const ids = [...Array(nodes).keys()];
  /** @type {any[][]} */
  const messages = [];
  /** @param {number} from @param {number} to @param {number} ms @param {object} body */
  const send = (from, to, ms, body) =>
    messages.push([
      from,
      to,
      ms * MS,
      5 * MS,
      to === last && ms < 100 ? "partitioned" : "delivered",
      JSON.stringify(body),
    ]);
  for (let message = 0; message < values; message++)
    for (const to of ids) {
      const from = to === 0 ? client : (to - 1) >> 1;
      const ms = 100 * message + 10 + 5 * Math.floor(Math.log2(to + 1));
      const msg_id = send(from, to, ms, { type: "broadcast", message, msg_id: messages.length + 1 });
      if (to !== last || message > 0) send(to, from, ms + 5, { type: "broadcast_ok", in_reply_to: msg_id });
    }
  const links = ids.slice(0, -1).flatMap((id) => [
    [id, last],
    [last, id],
  ]);
  const subject = { kind: "value", text: "0" };
  return {
    ...sample().whole,
    end: end * MS,
    actors: [...ids.map((id) => ({ name: `n${id}`, role: "node" })), { name: "c1", role: "client" }],
    messages: messages.sort((a, b) => a[2] - b[2]),
    operations: [],
    logs: [],
    faults: [
      { time: 0, kind: "partition", of: links },
      { time: 100 * MS, kind: "heal" },
    ],
    failure: {
      headline: `Node n${last} never got value 0.`,
      details: [],
      subject,
      nodes: [last],
      operations: [],
      messages: [],
    },
  };
}
