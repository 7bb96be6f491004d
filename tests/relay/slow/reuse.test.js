// What a connection to the real relay transfers: each entry once, whatever has happened to the relay, and on slow links.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { peek } from "../../../www/features/editor/relay/room-actions.js";
import { StoredLog } from "../../../www/features/editor/storage/relay-log.js";
import { RoomLog } from "../../../www/lib/relay/log.js";
import { converged, network, setUp, until } from "../editors.js";

const HELLO = 16;
/** 400 KB that do not compress. */
const LONG = randomBytes(400_000).toString("base64");
const sizeOf = (messages) => messages.reduce((sum, { length }) => sum + length, 0);

/** Returns how many bytes an editor sends and receives to connect again. */
async function reconnect(editor, meanwhile) {
  editor.text.setOnline(false);
  await meanwhile?.();
  const { sent, received } = editor.net;
  sent.length = received.length = 0;
  editor.text.setOnline(true);
  await converged(editor);
  return sizeOf([...sent, ...received]);
}

async function readBack(open) {
  const reader = await open("read");
  await converged(reader);
  return reader.read();
}

test("a reconnect to an unchanged long text transfers under 10 KB, with the longest tail and after a snapshot", async (t) => {
  const { open, relay } = await setUp(t);
  const [ann, bob] = [await open("owner"), await open("edit")];
  // An automatic snapshot is new to the other editor, who would download it during a measured reconnect.
  for (const { sync } of [ann, bob]) sync.room.threshold = Infinity;
  ann.type(LONG);
  await converged(ann, bob);
  const { connection } = ann.sync.room;
  const update = ann.sync.room.copy.difference(ann.sync.content);
  await Promise.all(Array.from({ length: 199 }, () => connection.append(update)));
  await until(() => bob.sync.room.connection.last === connection.last);
  const sizes = [await reconnect(bob, () => relay.restart())];
  await converged(ann);
  await ann.sync.room.compact();
  await until(() => bob.sync.room.connection.tail.records === 0);
  sizes.push(await reconnect(bob), await reconnect(ann));
  sizes.push(await reconnect(bob, () => (ann.type("!"), converged(ann))));
  t.diagnostic(`bytes: ${sizes}`);
  assert.ok(Math.max(...sizes) < 10_000, String(sizes));
  assert.ok(bob.read() === `${LONG}!`);
});

test("an editor sends again what a restored relay has replaced by other records with the same numbers", async (t) => {
  const { open, relay } = await setUp(t);
  const ann = await open("owner");
  ann.type(LONG);
  await converged(ann);
  const restore = await relay.backUp();
  ann.type("<lost>");
  await converged(ann);
  const { last } = ann.sync.room.connection;
  const bytes = await reconnect(ann, async () => {
    await restore();
    const bob = await open("edit");
    await converged(bob);
    while (bob.sync.room.connection.last <= last) {
      bob.type("~", 0);
      await converged(bob);
    }
  });
  assert.ok(bytes < 10_000);
  assert.match(await readBack(open), /^~+.*<lost>$/);
});

test("an editor that has missed a snapshot loads it, and repairs one that lacks its words", async (t) => {
  const { open } = await setUp(t);
  const [ann, bob] = [await open("owner"), await open("edit")];
  ann.type("one");
  await converged(ann, bob);
  await reconnect(bob, async () => {
    ann.type(" two");
    await converged(ann);
    await ann.sync.room.compact();
  });
  assert.equal(bob.read(), "one two");
  await ann.sync.room.connection.snapshot({ changes: [], annotations: "[]" });
  await ann.text.close(false);
  await reconnect(bob);
  assert.equal(await readBack(open), "one two");
});

test("a damaged cache, or one whose text is gone, loses nothing", async (t) => {
  const { open } = await setUp(t);
  const ann = await open("owner");
  for (const word of ["one", " two", " three"]) {
    ann.type(word);
    await converged(ann);
  }
  const log = new RoomLog();
  for (const entry of ann.sync.room.place.log.entries.values())
    log.add({ ...entry, payload: entry.seq === 2 ? entry.payload.slice(1) : entry.payload });
  const again = await open("edit", { log });
  await converged(again);
  assert.deepEqual([again.read(), again.sync.damaged, again.net.sockets.length], ["one two three", 0, 1]);
});

test("a link downloads its text once, and reports the progress", async (t) => {
  const { open, relay, keys } = await setUp(t);
  const ann = await open("owner");
  ann.type(LONG);
  await converged(ann);
  const [net, steps] = [network(), []];
  await peek(relay.url, keys, { WebSocket: net.WebSocket, onProgress: (step) => steps.push(step) });
  await converged(await open("edit", { net, log: new StoredLog("text", keys.room) }), ann);
  const shares = steps.map(({ bytes, total }) => bytes / total);
  assert.ok(sizeOf(net.received) < steps[0].total + 10_000);
  assert.deepEqual(
    shares,
    shares.toSorted((a, b) => a - b),
  );
  assert.ok(shares.length > 10 && shares[0] === 0 && shares.at(-1) > 0.99 && shares.at(-1) <= 1);
});

test("a relay without `tags` is refused by name, and gets the text after its update", async (t) => {
  const { open } = await setUp(t);
  const net = network();
  const { down } = net;
  const withoutTags = (hello) =>
    Buffer.from(Buffer.from(hello).toString("latin1").replace("tags", "none"), "latin1");
  net.down = (bytes) => [bytes[0] === HELLO ? new Uint8Array(withoutTags(bytes)) : bytes];
  const ann = await open("owner", { net });
  ann.type("one");
  await until(() => ann.sync.status === "refused");
  assert.match(ann.sync.why, /old version of Synod/);
  assert.deepEqual([net.sent, ann.sync.hasUnsent], [[], true]);
  net.down = down;
  await converged(ann);
  assert.equal(await readBack(open), "one");
});

test("a slow upload is no lost connection, and another tab does not repeat it", async (t) => {
  const { open } = await setUp(t);
  const [net, states] = [network(), new Set()];
  const ann = await open("owner", { net, browser: "shared", onState: () => states.add(ann.sync.status) });
  const tab = await open("owner", { browser: "shared" });
  await converged(ann, tab);
  // Just after loading the room, a tab sends at once whatever the relay lacks. So let it pass that first check.
  await until(() => tab.text.room.peers.size === 1 && tab.sync.othersSince === Infinity);
  // Like the system's buffer, this takes all bytes at once.
  const buffer = [];
  net.up = (bytes) => (buffer.push(bytes), []);
  states.clear();
  ann.type(LONG);
  await until(() => buffer.length > 10 && tab.read() === LONG);
  const { socket } = ann.sync.room.connection;
  const usual = socket.times;
  // The first part takes longer than a ping may.
  socket.times = { ...usual, answerMs: 20 };
  socket.wake();
  socket.times = usual;
  const link = setInterval(() => buffer.length > 0 && net.sockets[0].sendNow(buffer.shift()), 100);
  t.after(() => clearInterval(link));
  await converged(ann, tab);
  assert.deepEqual([[...states], net.sockets.length], [["saving", "saved"], 1]);
  assert.ok(sizeOf([...net.sent, ...tab.net.sent]) < 1.1 * LONG.length);
});
