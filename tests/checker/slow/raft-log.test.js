// The page plays and draws a Raft's log.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { readRecording } from "../../../www/extras/recording/file.js";
import { Playback } from "../../../www/extras/recording/playback.js";
import { check, initSync, recordRaftLogs } from "../../../www/pkg/check.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";

initSync({ module: readFileSync("www/pkg/check_bg.wasm") });

const EXAMPLE = readFileSync("examples/raft.log", "utf8");

async function open(content) {
  const { whole } = await readRecording(new Blob([recordRaftLogs(["out.log"], [Buffer.from(content)])]));
  return new Playback(whole, null, () => {});
}

function drawn(playback, size = { width: 912, height: 440 }) {
  playback.player.frame();
  return paint(playback.view, undefined, momentOf(playback.player, playback.story()), size);
}
const rowsOf = (playback) => drawn(playback).rowsAsText.flatMap(({ lines }) => lines());

test("a log opens at its first finding, with the entry marked", async () => {
  for (const content of [EXAMPLE, gzipSync(EXAMPLE)]) {
    const playback = await open(content);
    const { headline, why, mark, broken } = playback.story();
    assert.equal(headline, "Node 0 leads term 3, and commits entry 2 of term 1 by counting copies");
    assert.match(why, /^At line 29\. A leader counts copies .* Missing lines can look like this too\.$/);
    assert.deepEqual([mark.wrong, broken], [["node 0 entry 2"], true]);
    for (const size of [undefined, { width: 366, height: 420 }])
      assert.ok(drawn(playback, size).parts.has("node 0 entry 2"));
    const [first, , third] = rowsOf(playback);
    assert.match(first, /Leader, term 3.* entry 2: term 1, x=2, committed\. vote: 0$/);
    assert.match(third, /Leader, term 2.* entry 2: term 2, x=3, not committed\. vote: 2$/);
  }
});

test("Back and Next move by states, and Play stops at the next finding", async () => {
  const playback = await open(EXAMPLE);
  playback.move(-1).run();
  assert.equal(playback.story().headline, "Node 1 adds entry 2");
  assert.match(rowsOf(playback)[0], /entry 2: term 1, x=2, not committed/);
  playback.move(1).run();
  assert.equal(playback.index, 0);
  playback.player.play();
  for (let ms = 0; playback.player.playing && ms < 60_000; ms += 16) playback.tick(ms, 0);
  assert.match(playback.story().headline, /^Node 2 leads term 4 without entry 2 of term 1/);
  playback.move(1).run();
  assert.equal(playback.story().headline, "Node 1 removes entry 2, adds entry 2");
});

test("a log without its cluster's size gets no verdict if a rule that counts would break", async () => {
  const playback = await open(EXAMPLE.split("\n").slice(0, 29).join("\n").replaceAll('"nodes":3,', ""));
  const { headline, why } = playback.story();
  assert.equal(playback.excerpt.run.verdict, "unknown");
  assert.match(headline, /^No verdict .* no line has “nodes”$/);
  assert.match(why, /^With 3 voters, line 29 breaks commits-old-term/);
});

test("of a long log the page plays the part around the first finding", async () => {
  const line = (node, term, log) => `${JSON.stringify({ node, term, role: "follower", commit: 0, log })}\n`;
  const playback = await open(line(0, 5, [4, 5]) + line(1, 2, []).repeat(125_000) + line(1, 1, []));
  assert.match(playback.story().why, /^At line 125002\./);
  assert.ok(playback.excerpt.events.every(({ at }, id) => at === 10 * id));
  assert.equal(playback.player.position, 120_000);
  assert.equal(playback.excerpt.run.leftOut.logs, 5002);
  assert.match(rowsOf(playback)[0], /term 5\. entry 1: 4, not committed\. entry 2: 5/);
});

test("a history passes only if the states of a Raft in its file pass too", () => {
  const history = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n";
  const faulty = check(history + EXAMPLE);
  assert.deepEqual([faulty.verdict, faulty.linearizable], ["unknown", "unknown"]);
  assert.match(JSON.stringify(faulty.notes), /also has states of a Raft, and they do not pass/);
  const beforeTheBug = EXAMPLE.split("\n").slice(0, 20).join("\n");
  assert.equal(check(history + beforeTheBug).verdict, "yes");
});
