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

/** n2 misses a write in a partition, takes over, and answers a read that a client has sent to n1. */
export function staleRead() {
  const [client, ok] = [3, "delivered"];
  /** @type {(from: number, to: number, ms: number, fate: string, body: object) => any[]} */
  const row = (from, to, ms, fate, body) => [from, to, ms * MS, MS, fate, JSON.stringify(body)];
  /** @type {(name: string, ms: number, message: number) => object} */
  const step = (name, ms, message) => ({ name, headline: name, why: "Because.", time: ms * MS, message });
  return {
    ...sample().whole,
    workload: "lin-kv",
    actors: ["n0", "n1", "n2", "c1"].map((name) => ({ name, role: name === "c1" ? "client" : "node" })),
    messages: [
      row(client, 0, 100, ok, { type: "write", key: 0, value: 2, msg_id: 1 }),
      row(0, 2, 102, "partitioned", { type: "append" }),
      row(0, client, 104, ok, { type: "write_ok", in_reply_to: 1 }),
      row(1, 2, 400, ok, { type: "vote" }),
      row(client, 1, 500, ok, { type: "read", key: 0, msg_id: 2 }),
      row(1, 2, 502, ok, { type: "read", key: 0, msg_id: 2 }),
      row(2, client, 504, ok, { type: "read_ok", value: 1, in_reply_to: 2 }),
    ],
    operations: [
      [0, client, 0, "write", 100 * MS, 105 * MS, "ok", "2 to key 0"],
      [0, client, 1, "read", 500 * MS, 505 * MS, "ok", "key 0 as 1"],
    ],
    logs: [],
    faults: [
      {
        time: 50 * MS,
        kind: "partition",
        of: [
          [0, 2],
          [2, 0],
        ],
      },
      { time: 300 * MS, kind: "heal" },
    ],
    failure: {
      headline: "On n2 at 0.505 s, the read returned 1, but key 0 can only have been 2 then.",
      details: [],
      subject: { kind: "key", text: "0" },
      nodes: [2],
      operations: [0, 1],
      messages: [],
    },
    story: [step("Partition", 103, 1), step("n2 takes over", 401, 3), step("n2 answers", 504, 6)],
  };
}
