// The board of positions without a browser: typing, undo, the order of answers, and the pictures.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadLook } from "../../../www/protocols/positions.js";
import { isSlide } from "../../../www/common/lecture/slide.js";
import { slideOf } from "../../../www/common/lecture/mirror.js";
import { embedLink } from "../../../www/run/links/address.js";
import { POSITION_PROTOCOLS, namesPosition, parseRoute, positionHash } from "../../../www/run/links/route.js";
import { encloses } from "../../../www/run/picture/geometry.js";
import { Draft } from "../../../www/common/position/draft.js";
import { EXAMPLES, linkedPosition } from "../../../www/common/position/examples.js";
import { withNames } from "../../../www/common/position/names.js";
import { fitInto, paintPosition, positionSvg } from "../../../www/common/position/paint.js";
import { blankSheet, textOf, withNewNode, withoutNode } from "../../../www/common/position/sheet.js";
import { erase, type } from "../../../www/common/position/typing.js";
import { faultsOf } from "../../common/lessons.js";
import { testEngine } from "../engine.js";

const LOOKS = Object.fromEntries(
  await Promise.all(POSITION_PROTOCOLS.map(async (name) => [name, await loadLook(name)])),
);

/** Types into an empty board, key by key or one line at a time. A cell's text is selected when the cursor enters it. */
function typed(look, lines, keysOf = (line) => [...line]) {
  let sheet = blankSheet(look);
  lines.forEach((line, node) => {
    let [cursor, field] = [{ node, cell: 0 }, ""];
    for (const key of keysOf(line)) {
      const next = type(look, sheet, cursor, field + key);
      const text = next.sheet.rows[node].cells[next.cursor.cell] ?? "";
      field = next.cursor.cell === cursor.cell || key.endsWith(text) ? text : "";
      ({ sheet, cursor } = next);
    }
  });
  return sheet;
}

async function analysed(protocol, text) {
  const draft = new Draft(LOOKS[protocol], testEngine());
  draft.write(text);
  await draft.settled;
  return draft;
}

test("a row is typed as its line is written, key by key or all at once", () => {
  for (const [protocol, lines, text] of [
    ["raft", ["1 2 4", "[1, 12,13]", "-"], "1 2 4\n[1 12 13]\n-"],
    ["raft", [" 1  x2 ", "3.1 4.1 (2, a) 2'", "12"], "1 x2\n3.1 4.1 (2, a) 2'\n[12]"],
    ["raft", ["1:1 2:1", "", ""], "Node 0: 1:1 2:1\nNode 1: -\nNode 2: -"],
    ["paxos", ["3! A/B@2 3", "-", "-"], "3! A/B@2 3\n-\n-"],
    ["kv", ["A [2, 0]", "B<1,1>", "C+ x/1"], "R = 2\nA [2, 0]\nB <1,1>\nC+ {x/1}"],
    ["paxos", ["3 A@2", "B@2.10", "-"], "3 A@2\n? B@2.10\n-"],
    ["paxos", ["3, tea, 2 ", "3 -", " 7 1"], "3 tea@2\n3 -\n? 7@1"],
    [
      "kv",
      ["A x:1; B x:1 + y:1", "D3 {Sx:2 Sy:1}", "A"],
      "R = 2\nA {x:1}; B {x:1} + y:1\nD3 {Sx:2 Sy:1}\nA {x:1}",
    ],
    ["kv", ["D3 ([Sx,2],[Sy,1])", "A {} + x:1", ""], "R = 2\nD3 ([Sx,2],[Sy,1])\nA {} + x:1\n-"],
  ]) {
    const look = LOOKS[protocol];
    assert.equal(textOf(look, typed(look, lines)), text);
    assert.equal(
      textOf(
        look,
        typed(look, lines, (line) => [line]),
      ),
      text,
    );
  }
});

test("a separator keeps a selected term, and an emptied cell waits for its term", async () => {
  const { raft } = LOOKS;
  const [sheet, cursor] = [typed(raft, ["1 2 4"]), { node: 0, cell: 1 }];
  assert.deepEqual(type(raft, sheet, cursor, " "), { sheet, cursor: { node: 0, cell: 2 } });
  const draft = new Draft(raft, testEngine());
  draft.edit(type(raft, sheet, cursor, "").sheet);
  await draft.settled;
  assert.deepEqual([draft.answers, draft.obstacle.part], [null, "entry 2 at 0"]);
  assert.equal(textOf(raft, erase(raft, draft.sheet, cursor, true).sheet), "1 4\n-\n-");
});

test("typed cells get the answers of their pasted text, and no text of a cell removes its node", async () => {
  const typedDraft = async (lines) => {
    const draft = new Draft(LOOKS.raft, testEngine());
    draft.edit(typed(LOOKS.raft, lines));
    await draft.settled;
    return draft;
  };
  for (const lines of [
    ["3.1 4.1", "3.1 3.2", "3.1"],
    ["1 2", "1 2", "1 2'"],
    ["(1, a) (2, b)", "1:a 2:c", "-"],
  ])
    assert.deepEqual((await typedDraft(lines)).answers, (await analysed("raft", lines.join("\n"))).answers);
  const { scene } = (await typedDraft(["1:3 2:4", "1:3 2:4", "1:3"])).explain("entry 2 at 0");
  assert.deepEqual(scene.mark.outline, ["entry 2 at 0", "entry 2 at 1"]);
  const draft = await analysed("raft", "Ann: 1\nBob: 1\nCy: 1\nDee: 1");
  draft.edit(type(LOOKS.raft, draft.sheet, { node: 0, cell: 0 }, "not known").sheet);
  await draft.settled;
  assert.deepEqual([draft.answers, draft.obstacle.canRetry], [null, false]);
});

test("a new vector reaches all copies of its version", () => {
  const { kv } = LOOKS;
  const { sheet } = type(kv, typed(kv, ["A x:1", "B y:1; A"]), { node: 0, cell: 1 }, "x:2");
  assert.equal(textOf(kv, sheet), "R = 2\nA {x:2}\nB {y:1}; A {x:2}\n-");
});

test("a new node continues the names, and R stays within the replicas", async () => {
  for (const [names, next] of [
    ["S1 S2 S3", "S4"],
    ["a b c", "d"],
    ["S3 S1 S2", ""],
    ["Ann Bob Cy", ""],
  ]) {
    const { sheet } = await analysed(
      "raft",
      names
        .split(" ")
        .map((name) => `${name}: 1`)
        .join("\n"),
    );
    const draft = await analysed("raft", textOf(LOOKS.raft, withNewNode(sheet)));
    assert.equal(draft.sheet.rows[3].name, next);
  }
  assert.equal(withoutNode({ ...blankSheet(LOOKS.kv), r: 3 }, 0).r, 2);
});

test("an edit drops the answers at once, and a late answer to an earlier text is ignored", async () => {
  const real = testEngine();
  const held = [];
  const hold = (method) => async (source) => {
    const answer = await real[method](source);
    await new Promise((release) => held.push(release));
    return answer;
  };
  const draft = new Draft(LOOKS.raft, { future: (source) => real.future(source), past: hold("past") });
  const untilHeld = async (count) => {
    while (held.length < count) await new Promise(setImmediate);
  };
  draft.write("2 1\n1\n1");
  const impossible = draft.settled;
  await untilHeld(1);
  assert.ok(draft.answers && draft.isThinking);
  draft.write("1\n1\n1");
  assert.equal(draft.answers, null);
  await untilHeld(2);
  held[0]();
  await impossible;
  assert.deepEqual([draft.possible, draft.isThinking], [undefined, true]);
  held[1]();
  await draft.settled;
  assert.deepEqual([draft.possible.answer, draft.isThinking], [true, false]);
});

test("undo takes back all letters of one cell together", async () => {
  const draft = await analysed("raft", "1\n1\n1");
  for (const [cell, text] of [
    [1, "1"],
    [1, "12"],
    [2, "13"],
  ])
    draft.edit(type(draft.look, draft.sheet, { node: 0, cell }, text).sheet, `cell ${cell}`);
  const after = (move) => (draft[move](), draft.text.split("\n")[0]);
  assert.deepEqual(["undo", "undo", "undo", "redo"].map(after), ["1 12", "1", "1", "1 12"]);
});

test("the cards follow the headline until the user points, and a contradiction is marked", async () => {
  const draft = await analysed("raft", "1 2 4\n1 2\n1 2\n1\n1 3");
  const { cards, scene } = draft.explain();
  assert.deepEqual(cards[0].finding.question, { ask: "lose", index: 2, term: 2 });
  assert.deepEqual(scene.mark.outline, ["entry 2 at 0", "entry 2 at 1", "entry 2 at 2"]);
  const { band, against } = draft.explain("node 4").scene.mark;
  assert.deepEqual([band, against], [[1, 2, 3, 4], [0]]);
  assert.deepEqual((await analysed("raft", "2 1\n-\n-")).explain().scene.mark.wrong, [
    "entry 1 at 0",
    "entry 2 at 0",
  ]);
  assert.equal((await analysed("raft", "1\n1 x\n1")).obstacle.line, 2);
});

const ROOMS = [
  [900, 440],
  [450, 330],
  [374, 0],
  [304, 0],
  [1400, 800],
].map(([width, height]) => ({ width, height }));
const lines = (count, line) => Array.from({ length: count }, (_, k) => line(k)).join("\n");
const EXTREMES = {
  raft: [
    "-\n-\n- down",
    "1 2' currentTerm=3\n1 2' currentTerm=2 down\n1",
    lines(7, (k) => `A-rather-long-name-${k}: ${"99 ".repeat(20 - k)}`),
  ],
  paxos: ["-\n-\n-", lines(7, (k) => `10.1${k} a-rather-long-value-${k}@10.1${k}`), lines(6, () => "? A@1")],
  kv: [
    "R = 1\n-",
    `R = 3\n${lines(7, (k) => `version-${k} {writer${k}:100}; B${k} {x:${k + 1}} + y:${9 - k}`)}`,
  ],
};

for (const protocol of POSITION_PROTOCOLS)
  test(`${protocol}: each position survives the board, and its picture has all parts and no overlap`, async () => {
    for (const { text, point = "" } of [
      ...EXAMPLES[protocol],
      ...EXTREMES[protocol].map((text) => ({ text })),
    ]) {
      const draft = await analysed(protocol, text);
      assert.equal(draft.obstacle, null, text);
      const { look, sheet, answers } = draft;
      assert.deepEqual((await analysed(protocol, textOf(look, sheet))).answers.position, answers.position);
      const { scene, part } = draft.explain(point);
      if (point) assert.equal(part, point, text);
      for (const shown of [{ ...scene, isEditable: true }, scene, { look, sheet }])
        for (const room of ROOMS) {
          const { size } = fitInto(shown, room, { min: 1 });
          const { drawing, spots } = paintPosition(shown, size);
          const place = `${text}\nat ${room.width} px`;
          assert.deepEqual(faultsOf(drawing), [], place);
          const outside = spots.filter(
            ({ box }) => !encloses({ x: 0, y: 0, width: size.width + 1, height: size.height + 1 }, box),
          );
          const marked = [...(shown.mark?.outline ?? []), ...(shown.mark?.wrong ?? [])];
          assert.deepEqual(
            [outside, marked.filter((name) => !drawing.parts.has(name) && !name.startsWith("pair "))],
            [[], []],
            place,
          );
        }
    }
  });

test("typed names stay text in a picture", () => {
  const sheet = { rows: [{ name: '"><b>', isDown: false, cells: ["1", "<i>", "1"] }] };
  assert.doesNotMatch(positionSvg({ look: LOOKS.paxos, sheet }, { width: 600, height: 200 }), /<[bi]>/);
});

test("a position reaches a frame and a class unchanged", () => {
  const board = { protocol: "kv", text: "R = 1\nB {x:1} + x:3; é&? {y:1}", point: "version B at 0" };
  const { protocol, ...fields } = board;
  const route = parseRoute(embedLink(positionHash(protocol, fields)));
  assert.ok(namesPosition(route));
  assert.deepEqual(
    [new URLSearchParams(route.query).getAll("protocol"), linkedPosition("kv", route)],
    [["kv"], fields],
  );
  const slide = JSON.parse(JSON.stringify(slideOf([{ board }])));
  assert.ok(isSlide(slide));
  assert.ok(!isSlide({ ...slide, content: { runs: [], board: { ...board, text: 1 } } }));
});

test("the position of a run gets its typed names back, also with more or fewer nodes", async () => {
  const reader = await testEngine();
  const namesIn = async (names) =>
    (await reader.read({ protocol: "raft", text: withNames("1 2\n1 down\n-\n1\n", names) })).position.names;
  assert.deepEqual(await namesIn(["S1", "S2", "S3"]), ["S1", "S2", "S3", "S4"]);
  assert.deepEqual(await namesIn(["a", "b", "c", "d", "e"]), ["a", "b", "c", "d"]);
  assert.deepEqual((await namesIn(["Ann", "Bob", "Cy"])).slice(0, 3), ["Ann", "Bob", "Cy"]);
  assert.equal(withNames("1\n1\n1\n", ["", "", ""]), "1\n1\n1\n");
});

const PAPER = { width: 450, height: 212 };

test("terms and ballots that are six apart have different colours", () => {
  for (const [look, lines] of [
    [LOOKS.raft, ["1 7", "1 2", "1"]],
    [LOOKS.paxos, ["7 A@1", "7 A@7", "2 A@2"]],
  ]) {
    const svg = positionSvg({ look, sheet: typed(look, lines) }, PAPER);
    assert.equal(new Set(svg.match(/--t\d/g)).size, 3);
  }
});

test("a short note leaves the names beside their logs on paper", () => {
  const sheet = typed(LOOKS.raft, ["1", "-", "1 2 3 3 3"]);
  const mark = { notes: { "node 0": "Candidate" } };
  const { spots, drawing } = paintPosition({ look: LOOKS.raft, sheet, mark }, PAPER);
  const [name, cell] = ["name", "cell"].map((kind) => spots.find((it) => it.kind === kind).box);
  assert.ok(name.x + name.width <= cell.x);
  assert.ok(drawing.texts.some(({ text }) => text === "Candidate"));
});

test("Rust reads the text of any names and cells as the board has them", async () => {
  const NAMES = [
    "Observer",
    "Servers",
    "Next term",
    "Next term 4",
    "Host",
    "Name",
    "N",
    "Figure",
    "None",
    "Value",
  ];
  const STATES = {
    raft: [
      { cells: ["1"] },
      { cells: ["1", "2"] },
      { cells: [], currentTerm: 3 },
      { cells: [], isDown: true },
    ],
    paxos: [{ cells: ["3"] }, { cells: ["3", "A", "2"] }],
  };
  const engine = testEngine();
  for (const [protocol, states] of Object.entries(STATES))
    for (const name of NAMES)
      for (const state of states)
        for (const place of [0, 1, 3]) {
          const series = ["S1", "S2", "S3"].map((it) => ({ name: it, cells: ["1"] }));
          const rows = series.toSpliced(place, 0, { name, ...state });
          const text = textOf(LOOKS[protocol], { rows });
          const { position } = await engine.read({ protocol, text });
          assert.deepEqual(
            position.names,
            rows.map((row) => row.name),
            text,
          );
        }
  const { position } = await engine.read({
    protocol: "raft",
    text: withNames("1\n1\n1\n1\n", ["a", "b", "c", "Peers"]),
  });
  assert.equal(position.names.at(-1), "Peers");
});

test("the page finds the notes on doubtful lines, and no ready position has one", async () => {
  const { doubts } = await analysed("raft", "Figure 7\nN: 1 2\nA: 1\nB: 1\nC: 1");
  assert.match(doubts.join("|"), /^“N” counts as a node[^|]*$/);
  const other = await analysed("raft", "S1: 1\nS2: 1\nS3: 1\nPeers: 1");
  assert.match(other.doubts.join("|"), /^“Peers” does not count[^|]*$/);
  for (const [protocol, examples] of Object.entries(EXAMPLES))
    for (const { text } of examples) assert.deepEqual((await analysed(protocol, text)).doubts, []);
});

test("no ready position, and nothing that is typed on the board, has several readings", async () => {
  for (const [protocol, examples] of Object.entries(EXAMPLES))
    for (const { text } of examples) assert.deepEqual((await analysed(protocol, text)).readings, []);
  for (const text of ["1 2 3\n1 2\n1\n1", "N: 3\nA: 1 2\nB: 1 2\nC: 1"]) {
    const draft = await analysed("raft", text);
    assert.equal(draft.readings.length, 2);
    draft.edit(draft.sheet);
    await draft.settled;
    assert.deepEqual([draft.readings, draft.sheet.rows.length], [[], 4]);
  }
});
