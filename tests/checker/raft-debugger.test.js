// What the page shows of a Raft's run: lanes, folded logs, names and the search.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readRecording } from "../../www/extras/recording/file.js";
import { Playback } from "../../www/extras/recording/playback.js";
import { Lanes, laneOf } from "../../www/extras/recording/raft/lanes.js";
import { foldLogs } from "../../www/extras/recording/raft/logs.js";
import { shortNames } from "../../www/extras/recording/raft/names.js";
import { matchingEvents, placesInCode } from "../../www/extras/recording/raft/search.js";
import { entryOf, stateAt } from "../../www/extras/recording/raft/states.js";
import { eventWords, whenWords } from "../../www/extras/recording/words.js";

/** Plays a log whose lines are states, or the user's own text. Each state has its whole log. */
async function play(lines, { names = ["0", "1", "2"], files, stalls } = {}) {
  const [logs, states] = [[], []];
  for (const [row, line] of lines.entries()) {
    if (typeof line === "string") {
      logs.push([Math.max(0, states.length - 1) * 1e7, states.at(-1)?.[2] ?? 0, line, row + 1]);
      continue;
    }
    const { node, role = "follower", term = 1, commit = 0, snapshot = 0, log = [], restarts = false } = line;
    const added = log.map((entry, k) => [snapshot + k + 1, entry[0] ?? entry, entry[1] ?? null]);
    const place = files ? `${files[node]}:${row + 1}` : `line ${row + 1}`;
    logs.push([states.length * 1e7, node, "a state line", row + 1]);
    states.push([
      row,
      place,
      node,
      role,
      term,
      null,
      commit,
      snapshot,
      snapshot + log.length,
      restarts,
      added,
      line.at,
      line.applied,
      line.ms,
    ]);
  }
  const whole = {
    workload: "raft-log",
    command: "",
    end: (states.length - 1) * 1e7,
    verdict: "valid",
    warnings: [],
    left_out: { messages: 0, logs: 0, bodies: 0 },
    actors: names.map((name) => ({ name, role: "node" })),
    faults: [],
    operations: [],
    messages: [],
    logs,
    raft: { states, findings: [], stalls, summary: "", report: [] },
  };
  const recording = await readRecording(new Blob([JSON.stringify({ synod_recording: 1, whole })]));
  return new Playback(recording.whole, null, { onChange() {} });
}

const times = (count, term) => Array(count).fill(term);

async function fold(lines, { entry = 0, room = 10 } = {}) {
  const { excerpt, player } = await play(lines);
  const states = excerpt.nodes.map((node) => stateAt(excerpt, node, player.position));
  const folded = foldLogs(excerpt.run.raft, states, entry, room);
  const words = ({ from, to, look, first, last }) =>
    first ? `${[...new Set([first.term, last.term])].join("…")}×${to - from + 1}` : look;
  return {
    ...folded,
    states,
    raft: excerpt.run.raft,
    text: folded.rows.map((row) => row.map(words).join(" ")),
  };
}

test("the logs show where they part, however long the longest one is", async () => {
  const { text, partings } = await fold([
    { node: 0, log: [...times(40, 1), ...times(25, 3)] },
    { node: 1, log: [...times(40, 1), ...times(400, 2)] },
    { node: 2, snapshot: 30, commit: 30, log: times(5, 1) },
  ]);
  assert.deepEqual(partings, [41]);
  assert.deepEqual(text, ["1×40 3×1 3×24 none", "1×40 2×1 2×399", "snapshot 1×5 none none none"]);
});

test("logs part at a command too, unless one of them has printed none", async () => {
  const log = (command) => [[1, "a"], [1, command], 1];
  assert.deepEqual((await fold([0, 1].map((node) => ({ node, log: log(`x=${node}`) })))).partings, [2]);
  assert.deepEqual((await fold([0, 1].map((node) => ({ node, log: log(node ? "x" : null) })))).partings, []);
});

test("of many terms, those at the parting and at the ends get columns", async () => {
  const terms = Array.from({ length: 500 }, (_, k) => k + 1);
  const logs = [terms, [...terms.slice(0, 99), 99]].map((log, node) => ({ node, log }));
  const { text, columns } = await fold(logs, { room: 7 });
  assert.equal(columns.length, 7);
  assert.match(text[0], /^1…\d+×\d+ .*99×1 100×1 .*500×1$/);
});

test("each cell of random logs is true of all its entries, and the rows are aligned", async () => {
  let seed = 1;
  const below = (count) => (seed = (seed * 48271) % 2147483647) % count;
  for (let round = 0; round < 100; round++) {
    const lines = [0, 1, 2].map((node) => {
      const [snapshot, log] = [below(3) * below(9), times(below(30), 0).map(() => 1 + below(6))];
      return { node, snapshot, log: log.sort(), commit: snapshot + below(log.length + 1) };
    });
    const { rows, columns, states, raft } = await fold(lines, { entry: below(20), room: 2 + below(12) });
    for (const [node, cells] of rows.entries()) {
      assert.equal(
        cells.reduce((sum, it) => sum + it.columns, 0),
        columns.length,
      );
      const { snapshot, commit, last } = states[node];
      for (const cell of cells)
        for (let index = cell.from; index <= cell.to; index++) {
          const held = index <= commit ? "committed" : "open";
          assert.equal(cell.look, index <= snapshot ? "snapshot" : index > last ? "none" : held);
          const term = entryOf(raft, states[node], index)?.term;
          if (term) assert.ok(cell.first.term <= term && term <= cell.last.term);
        }
    }
  }
});

test("a lane has roles, terms, commits and restarts, and no leader while the node may be down", async () => {
  const { excerpt } = await play([
    { node: 0, role: "candidate" },
    { node: 0, role: "leader", log: [1] },
    { node: 0, role: "leader", log: [1], commit: 1 },
    { node: 1, role: "leader", term: 2 },
    { node: 0, restarts: true, log: [1] },
  ]);
  const { spans, commits } = laneOf(excerpt, 0);
  assert.deepEqual(
    spans.map(({ at, role, isRestart }) => `${at} ${role}${isRestart ? " restart" : ""}`),
    ["0 candidate", "10 leader", "30 silent", "40 follower restart"],
  );
  assert.deepEqual(commits, [20]);
});

test("long names keep the part in which they differ", () => {
  const short = (name) => shortNames([1, 2, 13].map(name), 16);
  assert.equal(short((k) => `10.0.0.${k}:8080`)[1], "10.0.0.2:8080");
  assert.equal(short((k) => `raft-node-${k}.raft.default.svc`)[2], "raft-node-13…");
  assert.equal(short((k) => `a-long-name-of-a-cluster-node-${k}.svc`)[0], "…a-cluster-node-1…");
  assert.equal(short((k) => `${k}f0e9d8c-7b6a-5f4e-3d2c-1b0a9f8e7d6c`)[0], "1f0e9d8c…");
  const alike = ["a-0123456789abcdef-x", "a-0123456789abcdef-y", "b-0123456789abcdef-z"];
  assert.deepEqual(shortNames(alike, 16), alike);
});

const listed = ({ excerpt }, filter) =>
  matchingEvents(excerpt, { only: null, kind: "", query: "", ...filter }).map((id) =>
    eventWords(excerpt, excerpt.events[id]),
  );

test("in a shared file, a line belongs to the first node that it names", async () => {
  const own = [
    "S1 -> S2 AppendEntries",
    "2025/01/04 22:37:29 server 1 starts an election for term 2",
    "[term 2] [1] timeout",
    "12:00:01.5 1 becomes leader",
    "term=2 me=1 votes for 0",
  ];
  const others = ["S2 <- S1", "term 1 begins", "server 10 is away", "1.5 seconds", "lastIndex=1"];
  const playback = await play([{ node: 0 }, ...own, ...others, { node: 1 }, { node: 2 }]);
  assert.deepEqual(listed(playback, { only: 1, kind: "log" }), own);
  assert.deepEqual(listed(playback, { only: 0 }), ["Node 0 begins as follower in term 1"]);
  const names = ["10.0.0.1:80", "10.0.0.1:8080", "a(b"];
  const named = await play([{ node: 0 }, "at 10.0.0.1:8080: hello", "a(b too", { node: 1 }], { names });
  assert.deepEqual(listed(named, { only: 1, kind: "log" }), ["at 10.0.0.1:8080: hello"]);
});

test("a node has written all lines of its own file, whose name is shortened", async () => {
  const files = [0, 1, 2].map((node) => `out/2025-01-04/raft-node-${node}-of-the-first-test.log`);
  const playback = await play([{ node: 0 }, "sent to server 1", { node: 1 }, { node: 2 }], { files });
  assert.deepEqual(listed(playback, { only: 0, kind: "log" }), ["sent to server 1"]);
  assert.equal(whenWords(playback.excerpt, playback.excerpt.events[1]), "…2025-01-04/raft-node-0…:2");
});

test("a headline has the short names too", async () => {
  const names = [1, 12].map((it) => `raft-node-${it}.raft.default.svc`);
  const stalls = [
    { state: 0, kind: "a", headline: `Node ${names[1]} is behind ${names[0]}.`, why: "", cause: "" },
  ];
  const playback = await play([{ node: 0 }, { node: 1 }], { names, stalls });
  assert.equal(playback.story().headline, "Node raft-node-12… is behind raft-node-1…");
});

test("the search takes plain text in any case, and Back skips the user's lines", async () => {
  const playback = await play([{ node: 0 }, "nextIndex[1] = 4", "NEXTINDEX 1", { node: 1, role: "leader" }]);
  assert.deepEqual(listed(playback, { query: " nextindex[1" }), ["nextIndex[1] = 4"]);
  assert.deepEqual(listed(playback, { query: "leader" }), ["Node 1 begins as leader in term 1"]);
  playback.move(-1).run();
  assert.equal(playback.story().headline, "Node 0 begins as follower in term 1");
});

test("a stall opens at the last states, which its note compares, and is not marked as wrong", async () => {
  const stalls = [{ state: 0, kind: "follower-behind", entry: 2, headline: "A fact.", why: "", cause: "c" }];
  const playback = await play([{ node: 2, log: [1], at: "Vote" }, { node: 0, log: [1, 1] }, "FAIL"], {
    stalls,
  });
  const { headline, broken, source, mark, cause, at } = playback.story();
  assert.deepEqual([headline, broken, source, cause, at], ["A fact", false, 0, "c", undefined]);
  assert.deepEqual([playback.player.position, mark.outline], [2, ["node 2 entry 2"]]);
});

test("the lines are filtered by a function or one of its lines, and the search finds places and commands", async () => {
  const places = ["Append raft.go:150", "Append raft.go:99", "AppendAll raft.go:7", undefined];
  const lines = places.map((at, k) => ({ node: 0, term: k + 1, at, log: k === 1 ? [[1, '"put x"']] : [] }));
  const playback = await play([...lines, "Append raft.go:150"]);
  const terms = (filter) =>
    listed(playback, filter)
      .map((it) => it.match(/term (\d)/)?.[1])
      .join();
  assert.deepEqual(placesInCode(playback.excerpt.run.raft), ["Append", places[1], places[0], places[2]]);
  assert.deepEqual([terms({ at: "Append" }), terms({ at: places[0] })], ["1,2", "1"]);
  assert.deepEqual([terms({ query: "go:7" }), terms({ query: "PUT X" })], ["3", "2"]);
  playback.seekEvent(1);
  assert.equal(playback.story().at, places[1]);
});

test("a line that changes only `applied` says so, and none is called unchanged", async () => {
  const playback = await play([0, 3, 1, 1].map((applied) => ({ node: 2, applied })));
  assert.deepEqual(listed(playback).slice(1), [
    "Node 2 applies up to 3",
    "Node 2 lowers its applied index to 1",
    "Node 2 prints its state again",
  ]);
});

test("the scale of the lanes names lines, and their times only if there is one clock", async () => {
  const ticks = async (msOf) => {
    const lanes = new Lanes(await play(times(100).map((_, k) => ({ node: k % 3, ms: msOf(k) }))));
    lanes.width = 800;
    return lanes.drawScale(0).map(({ values }) => values.at(-1));
  };
  assert.deepEqual((await ticks((k) => 5000 + k * k)).slice(0, 2), ["line 1, 0.00 s", "line 21, 0.40 s"]);
  for (const msOf of [() => null, (k) => (k % 3) * 1e6])
    assert.match((await ticks(msOf)).join(), /^(line \d+,?){4,}$/);
});
