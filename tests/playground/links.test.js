// What addresses carry beside a run: words for their receivers, and playlists. Whatever is damaged or too long says so.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { embedLink } from "../../www/run/links/address.js";
import { greetingOf, wrongIn } from "../../www/run/links/greeting.js";
import { itemOf, packPlaylist } from "../../www/run/links/playlist.js";
import { itemsOf, parsePlaylist, playlistText, unpackPlaylist } from "../../www/extras/playlist/input.js";
import { parseRoute, withFields } from "../../www/run/links/route.js";
import { packRun, unpackRun } from "../../www/run/links/share.js";

test("any link can carry a title and a note", () => {
  const words = { title: "Who wins & why?", note: "Look at <b>node 2</b>.\nThen go on." };
  for (const link of ["#/raft?lesson=leader-crash&at=700", "#/hunt", "#/raft?run=abc_-"]) {
    const route = parseRoute(withFields(link, words));
    assert.deepEqual(greetingOf(route), words);
    assert.equal(wrongIn(route), "");
    assert.equal(route.lesson, parseRoute(link).lesson);
  }
  assert.equal(greetingOf(parseRoute("#/raft?title=%20")), null);
});

test("a note that was written by hand may ask something", () => {
  const route = parseRoute("#/raft?at=5&note=Who+wins?+And+why?&title=A+crash");
  assert.deepEqual(greetingOf(route), { title: "A crash", note: "Who wins? And why?" });
});

test("a link whose words are too long, or whose time is none, says so", () => {
  const wrong = (/** @type {string} */ hash) => wrongIn(parseRoute(hash));
  assert.match(
    wrong(`#/raft?note=${"a".repeat(1001)}`),
    /its note has 1,001 characters, and the limit is 1,000/,
  );
  assert.match(wrong(`#/raft?title=${"a".repeat(121)}`), /its title has 121 characters/);
  for (const at of ["", "soon", "-1", "1e9", "NaN"])
    assert.match(wrong(`#/raft?at=${at}`), /is not a time/, at);
  assert.equal(wrong("#/raft?lesson=leader-crash&at=700.125"), "");
});

test("a link whose letters cannot be decoded says which", () => {
  assert.match(wrongIn(parseRoute("#/raft?title=%E0%A4%A")), /what follows “title=” cannot be read/);
  assert.equal(wrongIn(parseRoute("#/raft?title=100%25+sure")), "");
  assert.equal(wrongIn(parseRoute("#/raft?title=100% sure")), "");
});

test("links that stand on a line each are read one by one", () => {
  const { items, left, wrong } = itemsOf(`#/raft\n\n${"x".repeat(50)}\n#/raft?at=soon\n#/paxos`);
  assert.deepEqual(
    items.map(({ link }) => link),
    ["#/raft", "#/paxos"],
  );
  assert.deepEqual(left, ["x".repeat(50), "#/raft?at=soon"]);
  assert.equal(wrong[0], `Line 3, “${"x".repeat(40)}…”, was not added. It has no link to a page of Synod.`);
  assert.match(wrong[1], /^Line 4, “#\/raft\?at=soon”, was not added\. The link is damaged/);
});

test("a short text that unpacks to very much is refused", async () => {
  const packed = deflateRawSync(Buffer.alloc(64 * 2 ** 20, " ")).toString("base64url");
  assert.ok(packed.length < 100_000);
  await assert.rejects(unpackRun(packed), /too long: it holds more than 16 MiB/);
  await assert.rejects(unpackRun("nonsense"), /damaged/);
  const run = { scenario: { protocol: "raft" }, position: 3, now_ms: 12.5 };
  const scenario = { version: 2, protocol: "raft" };
  assert.deepEqual(await unpackRun(await packRun(run)), { ...run, scenario, ahead_ms: 0 });
});

test("a playlist is the same from its link and from its file", async () => {
  const items = [
    itemOf("https://example.org/synod/#/raft?lesson=leader-crash&at=700&title=A+crash&note=Look"),
    itemOf("#/paxos"),
  ];
  assert.deepEqual(items[0], { link: "#/raft?lesson=leader-crash&at=700", title: "A crash", note: "Look" });
  const playlist = { title: "Monday", items };
  assert.deepEqual(await unpackPlaylist(await packPlaylist(playlist)), playlist);
  assert.deepEqual(parsePlaylist(playlistText(playlist)), playlist);
});

test("a playlist that is damaged or too long says what is wrong", () => {
  const parse = (/** @type {any} */ data) => () => parsePlaylist(JSON.stringify({ playlist: 1, ...data }));
  const item = { link: "#/raft" };
  assert.throws(() => parsePlaylist("{"), /not JSON/);
  assert.throws(() => parsePlaylist('{"playlist":1,"items":[],"items":[]}'), /“items” appears twice/);
  assert.throws(parse({ playlist: 2, items: [] }), /not a playlist of version 1/);
  assert.throws(parse({ items: Array(201).fill(item) }), /too long: it has 201 moments/);
  assert.throws(parse({ items: [item, { link: "javascript:alert(1)" }] }), /Moment 2 .* no link to a page/);
  assert.throws(parse({ items: [{ ...item, note: 5 }] }), /Moment 1 .* must be texts/);
  assert.throws(parse({ items: [{ ...item, note: "a".repeat(1001) }] }), /Moment 1 .* too long/);
});

test("the small view has the run of the link", () => {
  const link = embedLink("http://localhost/x/#/raft?lesson=leader-crash&at=700");
  assert.equal(link, "http://localhost/x/#/embed?lesson=leader-crash&at=700&protocol=raft");
  assert.equal(embedLink("http://localhost/#/raft"), "http://localhost/#/embed?protocol=raft");
});

test("a link keeps its moment, and who has made each action", async () => {
  const scenario = { version: 4, protocol: "raft", script: [{ at_ms: 5, do: "crash", node: 0 }] };
  const play = { version: 1, origins: "u", cluster: true, cards: true };
  const run = { scenario, position: 4, now_ms: 7, ahead_ms: 20, play };
  assert.deepEqual(await unpackRun(await packRun(run)), run);
});
