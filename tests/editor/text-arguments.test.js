// The text library takes an argument rightly, or refuses it by name.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { TabSync, TextReplica, init } from "synod/text";

await init();

function written() {
  const replica = new TextReplica("000000000000000a");
  replica.insert(0, "hello");
  return replica;
}

const other = new TextReplica("000000000000000b");
other.insert(0, "Oh, ");
const [changes, version, anchor] = [other.takeChanges(), written().version(), written().anchor(2, false)];

/** Each call that takes bytes, with good ones. */
const CALLS = [
  ["decode", written().encode(), (_, bytes) => TextReplica.decode(bytes).text()],
  ["apply", changes],
  ["applyQuietly", changes],
  ...["changesSince", "behind", "ahead", "at"].map((name) => [name, version]),
  ["lastEdits", version, (it, bytes) => it.lastEdits(bytes, 5)],
  ["revert", version, (it, bytes) => it.revert(bytes, version)],
  ["revert", version, (it, bytes) => it.revert([], bytes)],
  ["revertDeletions", version, (it, bytes) => it.revertDeletions(bytes)],
  ["revertSparing", version, (it, bytes) => it.revertSparing(bytes, bytes, [0, 1])],
  ["resolve", anchor],
  ["followCursor", anchor],
  ["inside", anchor, (it, bytes) => it.inside(bytes, 5)],
  ["follow", anchor, (it, bytes) => it.follow([bytes, bytes])],
  ["readJournal", Uint8Array.of(1), (it, bytes) => it.readJournal(other.name, 0, bytes)],
].map(([name, bytes, call = (it, given) => it[name](given)]) => ({ name, bytes, call }));

const formsOf = (bytes) => [
  bytes.slice().buffer,
  [...bytes],
  Buffer.from(bytes),
  Int8Array.from(bytes),
  new DataView(Uint8Array.of(9, ...bytes, 9).buffer, 1, bytes.length),
];

test("a buffer, a view and a list work as bytes do", () => {
  for (const { name, bytes, call } of CALLS) {
    const outcome = (given, replica = written()) => [call(replica, given), replica.text()];
    for (const form of formsOf(bytes)) assert.deepEqual(outcome(form), outcome(bytes), name);
  }
});

test("anything else is refused by name, and changes nothing", () => {
  for (const { name, bytes, call } of CALLS)
    for (const wrong of ["", "123", 5, null, undefined, { ...bytes }, new Blob([bytes]), ["1"], [256]]) {
      const replica = written();
      assert.throws(() => call(replica, wrong), new RegExp(`^TypeError: ${name}: argument`));
      assert.equal(replica.text(), "hello");
    }
});

test("no method that takes bytes is left out", () => {
  const declared = readFileSync("www/pkg/text.d.ts", "utf8").split("export class TextReplica")[1];
  const names = declared.match(/\w+(?=\([^)\n]*Uint8Array)/g);
  const tested = [...CALLS.map(({ name }) => name), "replaceByLines", "replaceWithUtf8"];
  assert.deepEqual(new Set(names), new Set(tested));
});

test("a call that takes UTF-8 takes a string too", () => {
  for (const name of ["replaceByLines", "replaceWithUtf8"])
    for (const text of [" wörld 😀", ...formsOf(new TextEncoder().encode(" wörld 😀"))]) {
      const replica = written();
      replica[name](5, 0, text);
      assert.equal(replica.text(), "hello wörld 😀");
    }
});

test("a call that takes a string or numbers refuses other values", () => {
  const replica = written();
  assert.throws(() => replica.replace(0, 5, new ArrayBuffer(2)), /replace: argument 3 must be a string/);
  assert.throws(() => replica.insert("world", 5), /insert: argument 1 must be an index or a length/);
  assert.throws(() => replica.insert(0, 5), /insert: argument 2 must be a string, not Number/);
  assert.throws(() => replica.settleRange(0, 5, 7), /settleRange: argument 3/);
  assert.throws(() => replica.replaceWithScalar(5, 0, "!"), /must be a code point, not String/);
  assert.throws(() => replica.revertSparing([], version, "05"), /must be a list of indexes/);
  assert.throws(() => new TabSync(replica, 42).close(), /the channel must be a string/);
  assert.equal(replica.text(), "hello");
});

test("no changes change nothing, but no bytes are no document", () => {
  const [replica, none] = [written(), new TextReplica().takeChanges()];
  assert.deepEqual([replica.apply(none), replica.applyQuietly(none)], [[], undefined]);
  assert.deepEqual(replica.version(), version);
  assert.throws(() => TextReplica.decode(none));
});

test("a sync shares a buffer, and refuses a string", (t) => {
  const [replica, sent] = [written(), []];
  const sync = new TabSync(replica, "arguments", { onSend: ({ changes }) => changes && sent.push(changes) });
  t.after(() => sync.close());
  const own = replica.takeChanges();
  assert.throws(() => sync.share("hello"), /share: argument 1 must be bytes/);
  sync.share(own.slice().buffer);
  assert.deepEqual(sent, [own]);
});

test("an index that is no number is refused, and not read as 0", () => {
  const replica = written();
  for (const wrong of ["end", undefined, NaN, 2 ** 32]) {
    assert.throws(() => replica.insert(wrong, "!"), /^TypeError: insert: argument 1 must be an index/);
    assert.throws(() => replica.delete(0, wrong), /^TypeError: delete: argument 2/);
  }
  replica.insert("5", "!");
  assert.equal(replica.text(), "hello!");
});
