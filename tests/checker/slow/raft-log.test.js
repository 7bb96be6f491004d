// The page plays and draws a Raft's log.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { readRecording } from "../../../www/extras/recording/file.js";
import { Playback } from "../../../www/extras/recording/playback.js";
import { entryOf, stateAt } from "../../../www/extras/recording/raft/states.js";
import { RaftLogs, check, initSync } from "../../../www/pkg/check.js";

initSync({ module: readFileSync("www/pkg/check_bg.wasm") });

const EXAMPLE = readFileSync("examples/raft.log", "utf8");

async function open(content) {
  const { whole } = await readRecording(
    new Blob([new RaftLogs(["out.log"], [Buffer.from(content)]).recording(0)]),
  );
  return new Playback(whole, null, { onChange() {} });
}

/** A node's log at the current moment. */
function logOf({ excerpt, player }, node) {
  const state = stateAt(excerpt, node, player.position);
  const entries = Array.from({ length: state.last }, (_, k) => entryOf(excerpt.run.raft, state, k + 1));
  return { terms: entries.map(({ term }) => term), commit: state.commit };
}

test("a log opens at its first finding, with the entry marked", async () => {
  for (const content of [EXAMPLE, gzipSync(EXAMPLE)]) {
    const playback = await open(content);
    const { headline, why, mark, broken } = playback.story();
    assert.equal(headline, "Node 0 leads term 3, and commits entry 2 of term 1 by counting copies");
    assert.match(why, /^At line 29\. A leader counts copies .* Missing lines can look like this too\.$/);
    assert.deepEqual([mark.wrong, broken], [["node 0 entry 2"], true]);
    assert.deepEqual(logOf(playback, 0), { terms: [1, 1], commit: 2 });
    assert.deepEqual(logOf(playback, 2), { terms: [1, 2], commit: 1 });
  }
});

test("Back and Next move by states, and Play stops at the next finding", async () => {
  const playback = await open(EXAMPLE);
  playback.move(-1).run();
  assert.equal(playback.story().headline, "Node 1 adds entry 2");
  assert.equal(logOf(playback, 0).commit, 1);
  playback.move(1).run();
  assert.equal(playback.index, 0);
  playback.player.play();
  for (let ms = 0; playback.player.playing && ms < 60_000; ms += 16) playback.tick(ms, 0);
  assert.match(playback.story().headline, /^Node 2 leads term 4 without entry 2 of term 1/);
  playback.move(1).run();
  assert.equal(playback.story().headline, "Node 1 removes entry 2, adds entry 2");
});

test("a log without its cluster's size gets no verdict if a rule that counts would break", async () => {
  const passed = [...EXAMPLE.split("\n").slice(0, 29), "PASS"].join("\n");
  const playback = await open(passed.replaceAll('"nodes":3,', ""));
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
  assert.deepEqual(logOf(playback, 0), { terms: [4, 5], commit: 0 });
});

const BEFORE_THE_BUG = EXAMPLE.split("\n").slice(0, 20);

test("each of the user's lines has its number, whatever ends the lines", async () => {
  const lines = ["a title", "", ...BEFORE_THE_BUG, "", "the end"];
  for (const end of ["\n", "\r\n", "\r"]) {
    const { logs } = (await open(lines.join(end))).excerpt.run;
    assert.deepEqual(
      logs.map(({ line, text }) => [line, text]),
      lines.flatMap((text, k) => (text ? [[k + 1, text]] : [])),
    );
  }
});

test("a stall may print many lines: all are kept that fit, and always the last ones", async () => {
  const name = "TestLeaderChanges";
  const failure = "    config.go:600: one(7) failed to reach agreement";
  const output = (count) =>
    [...BEFORE_THE_BUG, "S0 heartbeat\n".repeat(count), `--- FAIL: ${name} (9s)`, failure].join("\n");
  assert.equal((await open(output(50_000))).excerpt.run.leftOut.logs, 0);
  const { logs, leftOut, verdict, raft } = (await open(output(420_000))).excerpt.run;
  assert.deepEqual([logs.at(-1).text, logs.at(-1).line], [failure, 420_023]);
  assert.equal(logs.length + leftOut.logs, 420_022);
  assert.ok(leftOut.logs > 0);
  assert.deepEqual([verdict, raft.test], ["unknown", { name, failure: failure.trim() }]);
});

test("a history passes only if the states of a Raft in its file pass too", () => {
  const history = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n";
  const faulty = check(history + EXAMPLE);
  assert.deepEqual([faulty.verdict, faulty.linearizable], ["unknown", "unknown"]);
  assert.match(JSON.stringify(faulty.notes), /also has states of a Raft, and they do not pass/);
  const beforeTheBug = [...BEFORE_THE_BUG, "PASS"].join("\n");
  assert.equal(check(history + beforeTheBug).verdict, "yes");
});
