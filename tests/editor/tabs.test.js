// The tabs' sync in its wasm module, with the editor's presence and annotations. tests/editor/sync.rs tests the protocol itself.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Annotations } from "../../www/features/editor/storage/annotations.js";
import { TabRoom } from "../../www/features/editor/tabs/tab-room.js";
import { Wire } from "../../www/features/editor/tabs/wire.js";
import { TabSync as PackagedSync } from "../../www/package/tab-sync.js";
import { TabSync, TextReplica, initSync } from "../../www/pkg/text.js";
import { World } from "./tabs-world.js";

initSync({ module: readFileSync("www/pkg/text_bg.wasm") });

const CHANNEL = "synod-text/notes";
const [ANN, BOB, EVE] = ["aa", "bb", "ee"].map((digits) => digits.padStart(16, "0"));
const FROM_BOB = { mark: "synod-text", protocol: 1, from: BOB };
const BOB_HELLO = {
  ...FROM_BOB,
  kind: "hello",
  version: new Uint8Array(),
  person: { name: "Bob", tone: 1 },
  cursors: [],
};

/** What a tab of release d60f3611 sent in the session of the first test. */
const EARLIER = JSON.parse(readFileSync("tests/data/tabs-protocol-1.json", "utf8"), (_, value) =>
  value?.hex === undefined ? value : Uint8Array.from(Buffer.from(value.hex, "hex")),
);

/** The same from a tab of 0.1.8, which also repeats the digest of a hello under its earlier name. */
const RELEASED = EARLIER.map(({ digest, ...rest }) => ({
  ...rest,
  ...(digest !== undefined && { entriesDigest: digest }),
  ...(rest.kind === "hello" && { digest }),
}));

function editor(name, person = { name, tone: 1 }) {
  const text = new TextReplica(name);
  const annotations = new Annotations("notes", name, (own) => own && room.shareAnnotations([own]));
  const reverts = [];
  const room = new TabRoom({
    text,
    person,
    annotations,
    apply: (changes) => text.apply(changes),
    onChange() {},
    onRevert: (who) => reverts.push(who.name),
  });
  const type = (letters, at = text.length) => {
    text.insert(at, letters);
    room.share(text.takeChanges());
  };
  return {
    text,
    annotations,
    room,
    reverts,
    type,
    enter: (wire = new Wire(false)) => room.enter("notes", wire),
  };
}

function joinedEditors(world, count) {
  const editors = Array.from({ length: count }, (_, k) => editor(String(k + 1).padStart(16, "0")));
  for (const { enter } of editors) enter();
  world.pass(100);
  return editors;
}

test("a tab sends the messages that a released tab sent", (t) => {
  const world = new World(t);
  const { text, annotations, room, type, enter } = editor(ANN, {
    id: "00000000000000a1",
    name: "Ann",
    tone: 2,
  });
  type("Hello");
  enter();
  type(" 🙂");
  room.point([{ anchor: text.anchor(0, true), head: text.anchor(5, false) }]);
  for (const message of [{ ...FROM_BOB, kind: "cursors", cursors: [] }, BOB_HELLO]) {
    world.pass(100);
    world.broadcast(CHANNEL, message);
  }
  world.pass(100);
  annotations.set("title", "Greeting");
  room.announceRevert();
  room.leave();
  // The order of the heartbeat and the answer is random.
  const byKind = (messages) => messages.toSorted((a, b) => a.kind.localeCompare(b.kind));
  const expected = RELEASED.map((message) => ({ ...message }));
  for (const message of expected) delete message.digest;
  assert.deepEqual(byKind(world.posted), byKind(expected));
  assert.equal(new Set(RELEASED.map(({ kind }) => kind)).size, 7);
  assert.deepEqual([world.channels.size, world.due], [0, []], "no channel or timer is left");
});

for (const [name, messages, isOutdated] of [
  ["a tab understands the messages of a released tab", RELEASED, false],
  ["a tab of an early release is asked to reload, and loses no edit", EARLIER, true],
])
  test(name, (t) => {
    const world = new World(t);
    const { text, annotations, room, reverts, enter } = editor(BOB);
    enter();
    for (const message of messages.slice(0, -1)) world.broadcast(CHANNEL, message);
    world.pass(10);
    assert.deepEqual([text.text(), annotations.get("title"), reverts], ["Hello 🙂", "Greeting", ["Ann"]]);
    const { person, cursors, wasFirst } = room.peers.get(ANN);
    assert.deepEqual([person.name, text.resolve(cursors[0].head), wasFirst], ["Ann", 5, false]);
    assert.equal(room.foreign, isOutdated);
    world.broadcast(CHANNEL, messages.at(-1));
    world.pass(10);
    assert.deepEqual([room.peers.size, room.counts.garbage], [0, 0]);
  });

test("texts and annotations reach everybody, whatever the channel loses", (t) => {
  const world = new World(t, 7);
  const editors = [ANN, BOB, EVE].map((name) => editor(name));
  editors[0].annotations.set("title", "made before anybody was here");
  for (const { enter } of editors) enter(new Wire(true, world.random));
  for (const [k, { annotations, type }] of editors.entries()) {
    annotations.set("title", `by ${k}`);
    annotations.set(`comment/${k}`, { text: "?" });
    for (const letter of "words") type(letter);
  }
  world.pass(60_000);
  for (const { text, annotations, room } of editors) {
    assert.ok(room.wire.counts.dropped > 0 && room.wire.counts.duplicated > 0);
    assert.deepEqual([text.text(), annotations.all().length], ["words".repeat(3), 4]);
    assert.deepEqual([annotations.get("title"), room.counts.garbage], ["by 0", 0]);
  }
});

test("entries that cross on a sound channel, and unchanged names, cause no further message", (t) => {
  const world = new World(t);
  const editors = joinedEditors(world, 10);
  world.posted = [];
  for (const [k, { annotations }] of editors.entries()) annotations.set(`moments/${k}`, k);
  for (const { room } of editors) room.rename({ ...room.person });
  world.pass(10_000);
  for (const { annotations } of editors) assert.equal(annotations.all().length, 10);
  assert.deepEqual(
    world.posted.map(({ kind, entries }) => entries?.length ?? kind),
    [...Array(10).fill(1), ...Array(50).fill("here")],
  );
});

test("ten tabs repair each other's annotations with a few messages", (t) => {
  const world = new World(t);
  const editors = joinedEditors(world, 10);
  for (const { annotations } of [editors[0], editors.at(-1)]) {
    world.posted = [];
    // Entries from a file are not announced.
    annotations.take([{ key: annotations.by, rev: 1, by: BOB, value: 1 }]);
    world.pass(10_000);
    for (const other of editors) assert.equal(other.annotations.get(annotations.by), 1);
    const repairs = world.posted.filter(({ kind, entries }) => kind !== "here" || entries);
    assert.ok(repairs.length <= 5, `${repairs.length} messages`);
  }
});

test("the package's sync carries the journal, so each tab finds the conflict", (t) => {
  const world = new World(t);
  const [ann, bob, eve] = [new TextReplica(), new TextReplica(), new TextReplica()];
  const [annSync, bobSync] = [ann, bob].map((text) => new PackagedSync(text, CHANNEL));
  ann.insert(0, "Pay 100 euros.");
  annSync.share(ann.takeChanges());
  world.pass(100);
  assert.equal(bob.text(), "Pay 100 euros.");
  bob.replace(6, 1, "9"); // Bob does not even share it.
  ann.replace(5, 1, "5");
  annSync.share(ann.takeChanges());
  world.pass(5000);
  const wordings = (text) => text.conflicts().map(({ sides }) => sides.map(({ words }) => words).sort());
  assert.deepEqual(wordings(ann), [["109", "150"]]);

  // Bob's next sync still has all pages. An editor accepts them, and has the same digest.
  for (const sync of [annSync, bobSync]) sync.close();
  new PackagedSync(bob, CHANNEL);
  new PackagedSync(eve, CHANNEL);
  const { annotations, enter } = editor(ANN);
  enter();
  world.pass(5000);
  assert.deepEqual([eve.text(), wordings(eve)], ["Pay 159 euros.", [["109", "150"]]]);
  assert.equal(world.posted.findLast(({ from }) => from === bob.name).entriesDigest, annotations.digest);
});

test("a program and the package's sync each get all pages of the journal, whoever asks first", (t) => {
  const world = new World(t);
  const ann = new TextReplica();
  const sync = new PackagedSync(ann, CHANNEL);
  ann.insert(0, "a");
  sync.share(ann.takeChanges());
  assert.equal(ann.takeJournal().length, 1);
  ann.undo();
  const [[, bytes]] = ann.takeJournal();
  sync.share(ann.takeChanges());
  assert.equal(world.posted.findLast(({ entries }) => entries).entries[0].rev, bytes.length);
});

test("two tabs with one name each get one error", (t) => {
  const world = new World(t);
  const errors = [];
  new TabSync(new TextReplica(ANN), CHANNEL, { onError: (error) => errors.push(error.message) });
  world.broadcast(CHANNEL, { ...FROM_BOB, from: ANN, kind: "bye" });
  world.pass(10);
  assert.deepEqual(errors, []);
  new TabSync(new TextReplica(ANN), CHANNEL);
  assert.throws(() => world.pass(3000), /two tabs use the name 0+aa/);
  world.pass(10_000);
  assert.equal(errors.length, 1);
});

test("malformed and foreign messages are counted and change nothing", (t) => {
  const world = new World(t);
  const { text, room, type, enter } = editor(ANN);
  enter();
  type("sound");
  const bytes = new Uint8Array([0xa1, 1, 2, 3, 4, 5, 6, 7]);
  const changed = (field, values) => values.map((value) => ({ ...BOB_HELLO, [field]: value }));
  const malformed = [
    ...[42, null, undefined, "hello", [], bytes, new Map(), { mark: "synod-text" }],
    ...changed("mark", [undefined, "other"]),
    ...changed("protocol", [undefined, "1", 1.5]),
    ...changed("kind", [undefined, 1, "constructor", "ping", "changes", "missing"]),
    ...changed("from", [undefined, 1, "bb", BOB.toUpperCase(), `+${BOB.slice(1)}`, "é".repeat(16)]),
    ...changed("to", [null, "bob"]),
    ...changed("version", [undefined, null, [], bytes, new Uint8Array(12)]),
    ...changed("changes", [bytes, new Uint8Array(), "x", { length: 4e9 }]),
    ...changed("person", [undefined, 1, { name: "Bob" }, { name: "x".repeat(201), tone: 1 }]),
    ...changed("cursors", [undefined, "abc", [null], new Array(1), [{ anchor: 1, head: 2 }]]),
    ...changed("reverted", [0.5]),
    ...changed("entries", [{}]),
  ];
  for (const [k, data] of malformed.entries()) {
    world.broadcast(CHANNEL, data);
    world.pass(1);
    assert.deepEqual([room.counts.garbage, room.peers.size], [k + 1, 0], JSON.stringify(data));
  }
  world.broadcast(CHANNEL, { ...BOB_HELLO, protocol: 2 });
  world.pass(1);
  assert.deepEqual([room.foreign, room.peers.size, text.text()], [true, 0, "sound"]);
  world.pass(10_000);
  assert.equal(room.foreign, false);
  const bob = editor(BOB);
  bob.enter();
  world.pass(100);
  assert.equal(bob.text.text(), "sound");
});

test("a sync without hooks joins an editor, and is missed when its channel dies", (t) => {
  const world = new World(t);
  const { room, type, enter } = editor(ANN);
  enter();
  type("from the editor");
  const text = new TextReplica(BOB);
  const sync = new TabSync(text, CHANNEL);
  world.pass(100);
  assert.equal(text.text(), "from the editor");
  assert.deepEqual(sync.peers, [{ name: ANN, wasFirst: true, version: text.version() }]);
  assert.deepEqual([room.peers.get(BOB).person.name, room.counts.garbage], ["Somebody", 0]);
  [...world.channels][1].postMessage = () => {};
  world.pass(12_000);
  assert.equal(room.peers.size, 0);
});

test("a hook may edit, throw or close the sync", (t) => {
  const world = new World(t);
  const ann = editor(ANN);
  ann.enter();
  const text = new TextReplica(BOB);
  let react = () => {
    text.insert(text.length, " pong");
    sync.share(text.takeChanges());
  };
  const sync = new TabSync(text, CHANNEL, { onPatches: () => react() });
  ann.type("ping");
  world.pass(100);
  assert.equal(ann.text.text(), "ping pong");

  react = () => assert.fail("the caller's error");
  ann.type("!");
  assert.throws(() => world.pass(100), /the caller's error/);

  react = () => {
    sync.close();
    sync.free();
  };
  ann.type("?");
  world.pass(100);
  ann.type(" unheard");
  world.pass(10_000);
  assert.deepEqual([text.text(), ann.room.peers.size], ["ping pong!?", 0]);
});

test("a sync that cannot start leaves nothing open", (t) => {
  const world = new World(t);
  const onSend = (message) => (message.notCopyable = () => {});
  assert.throws(() => new TabSync(new TextReplica(ANN), CHANNEL, { onSend }), { name: "DataCloneError" });
  assert.deepEqual([world.channels.size, world.due], [0, []]);
});
