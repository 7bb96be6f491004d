// The page reads, filters, plays and draws a recording of `synod test`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { headerOf, summaryOf } from "../../../www/extras/recording/bodies.js";
import { RecordingDiagram } from "../../../www/extras/recording/diagram.js";
import { readRecording } from "../../../www/extras/recording/file.js";
import { Playback } from "../../../www/extras/recording/playback.js";
import { patternOf } from "../../../www/extras/recording/subject.js";
import { withoutTime } from "../../../www/extras/recording/words.js";
import { gapBetween } from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { Lives, MARK, Parts, SEEN, Stretch } from "../../../www/run/spacetime/data.js";
import { breaksIn } from "../../common/breaks.js";
import { sample, staleRead, treeBroadcast } from "../recordings.js";

const SIZES = [
  { width: 912, height: 380 },
  { width: 366, height: 420 },
];
const read = (/** @type {any} */ content) => readRecording(new Blob([content]));

/** @param {any} [whole] a run as the file has it @param {any} [subject] */
async function open(whole = sample().whole, subject = whole.failure?.subject) {
  const { whole: run } = await read(JSON.stringify({ synod_recording: 1, whole }));
  assert.ok(run);
  return new Playback(run, subject, { onChange() {} });
}

/** @param {Playback} playback */
function drawn(playback, size = SIZES[0]) {
  playback.player.frame();
  return paint(playback.view, undefined, momentOf(playback.player, playback.story()), size);
}

/** @param {Drawing} drawing @param {number} node */
function cardOf({ texts, parts }, node) {
  const { x, y, width, height } = /** @type {Box} */ (parts.get(`node ${node}`));
  const inside = texts.filter(
    ({ box }) => box.x >= x && box.x < x + width && box.y >= y && box.y < y + height,
  );
  return inside.map(({ text }) => text).join(" ");
}

test("the overview shows who lacks the value, the lost message and the partition", async () => {
  for (const size of SIZES) {
    const drawing = drawn(await open(), size);
    assert.deepEqual(
      [1, 2].map((node) => cardOf(drawing, node)),
      ["n2 got 7", "n3 lacks 7"],
    );
    assert.deepEqual(
      drawing.messages.map(({ label }) => label),
      ["Lost: gossip 7, from n1 to n3", "gossip 7, from n1 to n2"],
    );
    assert.equal(drawing.walls.length, 1);
  }
});

test("the steps are in the order of time, and each fits its picture", async () => {
  const small = await open();
  assert.deepEqual(
    small.steps.map(({ name }) => name),
    ["Overview", "Partition", "n1 gets 7", "Lost to n3", "Read at n3"],
  );
  for (const playback of [small, await open(treeBroadcast(25, 2))])
    for (const step of playback.steps.keys()) {
      playback.goTo(step);
      for (const size of SIZES) assert.deepEqual(drawn(playback, size).problems, [], `step ${step}`);
    }
});

test("a node whose read has the value does not lack it, whatever else is wrong", async () => {
  const { whole } = sample();
  whole.messages[6][5] = '{"type":"read_ok","messages":[7,7],"in_reply_to":1}';
  const drawing = drawn(await open(whole));
  assert.equal(cardOf(drawing, 2), "n3 got 7");
});

test("pauses and kills show on the card and in the diagram, and a kill takes the value away", async () => {
  const playback = await open();
  const cards = [250, 450, 550, 650].map((ms) => (playback.player.seek(ms), cardOf(drawn(playback), 1)));
  assert.deepEqual(cards, ["n2 Paused got 7", "n2 got 7", "n2 Crashed", "n2"]);
  const lives = new Lives();
  lives.follow(playback.replay);
  assert.deepEqual(
    lives.within(1, 0, 1000).map(({ state }) => state),
    ["up", "paused", "up", "down", "up"],
  );
});

test("the overview names the kill after which a node lacks the value", async () => {
  const { whole } = sample();
  whole.failure.nodes.push(1);
  assert.match(drawn(await open(whole)).spoken, /Got 7 at 0.1020 s.*killed at 0.5000 s/);
});

test("the overview's arrow leads to the node of the headline", async () => {
  const { whole } = sample();
  whole.messages[1][4] = "partitioned";
  for (const [nodes, name] of [
    [[2, 1], "n3"],
    [[1, 2], "n2"],
  ]) {
    whole.failure.nodes = nodes;
    assert.deepEqual(
      drawn(await open(whole)).messages.flatMap(({ label }) => label || []),
      [`Lost: gossip 7, from n1 to ${name}`],
    );
  }
});

test("the steps lead from the fault to the node that gave the wrong answer", async () => {
  const playback = await open(staleRead());
  const { steps } = playback;
  assert.deepEqual(
    steps.map(({ name }) => name),
    ["Overview", "Partition", "Write at n0", "n2 takes over", "Read at n2"],
  );
  assert.deepEqual([steps[0].mark.wrong, steps[4].mark.wrong], [["node 2"], ["node 2"]]);
  assert.match(steps[4].why, /^Client c1 asks n1 at/);
  assert.match(cardOf(drawn(playback), 2), /read key 0 as 1/);
  // The filter follows the key, which these messages lack.
  for (const [step, message] of [
    [1, 1],
    [3, 3],
  ]) {
    playback.goTo(step);
    assert.equal(playback.player.position - 1, playback.excerpt.endedBy[message]);
  }
  const damaged = { ...staleRead(), story: [{ ...staleRead().story[0], message: 99 }] };
  await assert.rejects(open(damaged), /a step of the story is missing or wrong/);
});

test("at the overview, the timeline spans all steps", async () => {
  const diagram = Object.create(RecordingDiagram.prototype, { most: { value: Infinity } });
  Object.assign(diagram, { playback: await open(staleRead()), store: { set() {} } }).open();
  assert.ok(diagram.from < 103 && diagram.to > 505, `${diagram.from} to ${diagram.to}`);
});

test("a card shows a log line without its time stamp", async () => {
  const stamps = ["2030-01-01 10:02:03.123456 ", "2030/01/01 10:02:03 ", "[2030-01-01T10:02:03Z] "];
  for (const stamp of [
    ...stamps,
    "10:02:03,123 - ",
    "time=2030-01-01T10:02:03+01:00 ",
    "1893456000.25: ",
    "",
  ])
    assert.equal(withoutTime(`${stamp}leader of term 3`), "leader of term 3");
  for (const line of ["10:02:03", "the lease of this leader ends at 10:02:03"])
    assert.equal(withoutTime(line), line);
  const run = { ...staleRead(), logs: [[200e6, 1, `${stamps[0]}key 0 is old`]] };
  assert.match(cardOf(drawn(await open(run)), 1), /log: key 0 is old/);
});

test("a wrong reply does not look like a lost one", async () => {
  const playback = await open();
  playback.goTo(Infinity);
  for (const size of SIZES)
    assert.ok(drawn(playback, size).texts.some(({ text }) => text.startsWith("Wrong: read_ok")));
});

test("a note keeps away from the outlines of cards", async () => {
  const run = treeBroadcast(3, 1);
  run.failure.nodes = [0, 1, 2];
  for (const size of SIZES) {
    const { texts, parts } = drawn(await open(run), size);
    const cards = [0, 1, 2].map((id) => /** @type {Box} */ (parts.get(`node ${id}`)));
    const lines = texts.filter(({ text }) => /^Got|^but|lacks it/.test(text));
    const gap = Math.min(...lines.flatMap(({ box }) => cards.map((card) => gapBetween(box, card))));
    assert.ok(gap >= 10 && gap < 30, `${gap} pixels`);
  }
});

test("a cycle of transactions is the overview", async () => {
  const { whole } = sample();
  whole.failure.cycle = [
    [0, "T1", "realtime"],
    [1, "T2", "rw"],
  ];
  for (const size of SIZES)
    assert.deepEqual(
      drawn(await open(whole), size).texts.map(({ text }) => text),
      ["T1 on n1", "7", "T1 ends before T2 begins", "T2 on n3", "[]", "T2 misses a write of T1"],
    );
  whole.failure.cycle[0][0] = 99;
  await assert.rejects(open(whole), /damaged/);
});

test("the filter keeps replies and the failure's read, and drops a message whose id is the value", async () => {
  assert.deepEqual(
    (await open()).excerpt.messages.map(({ id }) => id),
    [0, 1, 2, 3, 5, 6],
  );
  const other = await open(undefined, { kind: "value", text: "(8" });
  assert.equal(other.story().headline, "No message contains value (8");
  assert.deepEqual(drawn(other).messages, []);
});

test("a value or key is found in the usual forms of messages", () => {
  const cases = {
    value: [
      ['{"message": 7}', '{"m":[1,7]}', '{"m":[7.0]}', '{"seen":{"7":true}}', '{"m":[1…,7,…9]}'],
      ['{"m":[17,70,-7,7.5,0.7]}', '{"msg_id": 7}', '{"in_reply_to":7}', '{"from":"n7"}', '{"term":7}'],
    ],
    key: [
      [
        '{"key": 7}',
        '{"key":"7"}',
        '{"key":"log-7"}',
        '{"txn":[["r", 7, null]]}',
        '{"offsets":{"7":0}}',
        '{"keys":["1","7"]}',
      ],
      ['{"key":1,"value":7}', '{"key":70}', '{"key":"log-1-7"}', '{"key":"n7"}', '{"txn":[["w",1,7]]}'],
    ],
  };
  for (const kind of /** @type {const} */ (["value", "key"])) {
    const pattern = patternOf({ kind, text: "7" }, "");
    assert.deepEqual(
      cases[kind].flat().filter((body) => pattern.test(body)),
      cases[kind][0],
    );
  }
});

test("a label has the outer type, and all digits of a long number", () => {
  assert.equal(headerOf('{"op":{"type":"cas"},"type":"forward"}', "type"), "forward");
  const body = '{"type":"generate_ok","id":9007199254740993}';
  assert.equal(summaryOf(/** @type {any} */ ({ body })), "generate_ok 9007199254740993");
});

test("a log line stands at the message that caused it, or alone", async () => {
  const { whole } = sample();
  whole.logs.push([150e6, 0, "timer"]);
  const { excerpt } = await open(whole, null);
  const lines = excerpt.events.flatMap((event) => excerpt.linesOf(event).map((line) => [event.kind, line]));
  assert.deepEqual(lines, [
    ["deliver", whole.logs[0][2]],
    ["log", "timer"],
  ]);
});

test("the automatic speed shows every message, and reaches the end", async () => {
  const { whole } = sample();
  whole.messages[2][3] = 0; // The partition drops this one at once.
  const playback = await open(whole, null);
  const { player } = playback;
  for (const round of ["from the overview", "from the end"]) {
    const seen = new Set();
    player.play();
    for (let frame = 0; player.playing && frame < 1000; frame++) {
      playback.tick(player.lastTick + 16, 0);
      for (const { id } of player.frameReader.everyFlight()) seen.add(id);
    }
    assert.deepEqual([seen.size, player.now, player.playing], [7, 1000, false], round);
  }
});

test("the diagram gets arrows for a short time, and counts for a long one", async () => {
  const { replay } = await open(treeBroadcast(25, 100), null);
  const { flights } = new Stretch(replay.window(0, 99, 1000));
  assert.equal(flights.length, 49);
  assert.deepEqual(
    flights.filter(({ flags }) => flags & MARK.lost).map(({ from, to }) => [from, to]),
    [[11, 24]],
  );
  assert.equal(new Stretch(replay.window(0, 10_000, 1000)).isWhole, false);
  const parts = new Parts(replay.bins(0, 100, 100));
  assert.deepEqual(
    [0, 1].map((part) => [parts.count(part, 24), parts.seen(part, 24)]),
    [
      [1, SEEN.lost],
      [2, 0],
    ],
  );
});

test("a file may be compressed or in another encoding, and a damaged one is refused", async () => {
  const json = JSON.stringify(sample());
  for (const file of [gzipSync(json), `\ufeff${json}\r\n`, Buffer.from(`\ufeff${json}`, "utf16le")])
    assert.deepEqual(await read(file), await read(json));
  for (const file of [gzipSync(json).subarray(0, 200), json.slice(0, 200)])
    await assert.rejects(read(file), /incomplete/);
  for (const file of ["", "{:type :ok}"]) await assert.rejects(read(file), /not a recording/);
  await assert.rejects(read('{"synod_recording":2}'), /version 2/);
});

test("long lists are parsed in pieces, whatever their texts hold", async (t) => {
  const { whole } = sample();
  const texts = Array.from({ length: 50_000 }, (_, k) => `${k} ${['],["', "\\", '\\"}é', "{[,"][k % 4]}`);
  whole.logs = texts.map((text, k) => [k, 0, text]);
  whole.faults = texts.map((_, time) => ({ time, kind: "partition", of: [[0, 1]] }));
  const json = JSON.stringify({ synod_recording: 1, whole });
  const parse = t.mock.method(JSON, "parse");
  for (const file of [json, JSON.stringify({ synod_recording: 1, whole }, null, 1)]) {
    const { logs, faults } = (await read(file)).whole;
    assert.deepEqual([logs.map(({ text }) => text), faults.length], [texts, texts.length]);
  }
  assert.ok(parse.mock.calls.every((call) => call.arguments[0].length < 1e6));
  const damaged = ["[}", "[{]}", "[}}", "]}", "[1}]}", "[[]}", '["]}', "[1][2]}"];
  for (const file of [json.slice(0, -2), ...damaged.map((end) => `${json.slice(0, -1)},"more":${end}`)])
    await assert.rejects(read(file), /incomplete/, file.slice(-20));
});

test("a recording with any one wrong field is refused clearly, or plays", async () => {
  const { whole } = sample();
  /** @param {any} parent @returns {[any, string][]} */
  const fieldsIn = (parent) =>
    Object.keys(parent).flatMap((key) => [
      [parent, key],
      ...(parent[key] instanceof Object ? fieldsIn(parent[key]) : []),
    ]);
  for (const [k, [parent, key]] of fieldsIn(whole).entries()) {
    const right = parent[key];
    for (const wrong of [[null, 99, "x"][k % 3], Array.isArray(right) ? [] : 0]) {
      parent[key] = wrong;
      const playback = await open(whole).catch((error) =>
        assert.match(error.message, /damaged: .* is missing or wrong/),
      );
      if (playback) drawn(playback);
    }
    parent[key] = right;
  }
});

test("with the states of a Raft, a finding stands between the message that caused it and the reply", async () => {
  const whole = sample().whole;
  const [from, to, sent, delay] = whole.messages.find(
    ([from, to, , , fate]) => from < 3 && to < 3 && fate === "delivered",
  );
  const at = sent + delay;
  whole.messages.push([to, from, at, 1_000_000, "delivered", '{"type":"late_reply"}']);
  whole.logs = [[at, to, "the state line"]];
  whole.raft = {
    states: [[0, "n2.log:1", to, "leader", 3, null, 0, 0, 1, false, [[1, 2, null]]]],
    findings: [{ state: 0, rule: "a-rule", entry: 1, headline: "A finding", why: "A rule.", cause: "" }],
    summary: "",
    report: [],
  };
  const playback = await open(whole, null);
  const { headline, mark } = playback.story();
  const { events, run } = playback.excerpt;
  assert.deepEqual([headline, run.messages[mark.messages[0].id].from], ["A finding", from]);
  assert.equal(events[playback.player.position].kind, "send");
  for (const size of SIZES) assert.ok(drawn(playback, size).parts.has(`node ${to} entry 1`));
  assert.match(cardOf(drawn(playback), to), new RegExp(`${run.actors[to].name} term 3`));
});

test("decoding, parsing, checking and sorting a recording are separate tasks", async (t) => {
  assert.ok((await breaksIn(t, () => read(JSON.stringify(sample())))) >= 4);
});
