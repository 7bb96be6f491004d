// What the pictures of the replicated text show.
import assert from "node:assert/strict";
import { test } from "node:test";
import { lettersOf } from "../../../www/protocols/sequence/document.js";
import { centreOf, contains } from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { SIZES, directorOf, faultsOf, lessonsOf, painted } from "../../common/lessons.js";

async function at(name, ms) {
  const director = await directorOf(lessonsOf("sequence").find((lesson) => lesson.name === name).scenario);
  director.player.seek(ms);
  return director;
}

const wordsOf = (director, picture) => painted(director, SIZES.laptop, picture).texts.map(({ text }) => text);

test("edits in flight and waiting edits say what they change", async () => {
  const { messages } = painted(await at("deletion-meets-insertion", 420), SIZES.laptop);
  const labels = messages.map(({ label }) => label);
  assert.ok(labels.includes("Delete “ on Monday”, from node 0 to node 1"));
  assert.ok(labels.includes("Insert “ or Tuesday”, from node 1 to node 0"));
  assert.ok(wordsOf(await at("overtaken", 300)).includes("Waiting: delete “e”"));
});

test("every letter gets an ID of its own, also where an author typed into its own words", async () => {
  const { player } = await at("five-typists", 6500);
  player.frame();
  const ids = lettersOf(momentOf(player), 0).map(({ id }) => id);
  assert.ok(ids.length > 150 && !ids.includes(null));
  assert.equal(new Set(ids).size, ids.length);
});

test("the letters name the neighbours of the latest insertion, and a violation is drawn without a step", async () => {
  assert.ok(
    wordsOf(await at("whose-neighbour", 260), "letters").includes("Node 2 typed “X” between “A” and the end"),
  );
  const broken = await at("two-orders", 800);
  broken.player.frame();
  broken.player.judge(0);
  assert.match(wordsOf(broken).join(" "), /Same edits, different texts/);
});

test("a long text shows the part around the latest edit", async () => {
  const insert = (at_ms, at, text) => ({ at_ms, do: "request", node: 0, op: { insert: { at, text } } });
  const script = [10, 40, 70, 100].map((ms) => insert(ms, 0, "word ".repeat(50)));
  script.push(insert(200, 600, "needle "));
  const director = await directorOf({ version: 2, protocol: "sequence", nodes: 3, seed: 1, script });
  director.player.seek(400);
  for (const size of Object.values(SIZES)) {
    const drawing = painted(director, size);
    assert.equal(drawing.texts.filter(({ text }) => text === "needle").length, 3);
    assert.deepEqual(faultsOf(drawing), []);
  }
});

test("a step can show indexes or IDs, also behind a deleted or forgotten letter", async () => {
  const script = [
    { at_ms: 0, do: "request", node: 0, op: { insert: { at: 0, text: "bee" } } },
    { at_ms: 50, do: "request", node: 0, op: { delete: { at: 1, len: 1 } } },
  ];
  for (const [mutant, tags, expected] of [
    [null, "index", ["b 0", "e", "e 1"]],
    [null, "id", ["b 0:0", "e 0:1", "e 0:2"]],
    ["tombstones_dropped", "id", ["b 0:0", "e 0:2"]],
  ]) {
    const { player, view } = await directorOf({
      protocol: "sequence",
      nodes: 2,
      options: { mutant },
      script,
    });
    player.seek(100);
    player.frame();
    const { parts, texts } = paint(
      view,
      "texts",
      momentOf(player, { mark: { focus: { tags } } }),
      SIZES.laptop,
    );
    const wordsIn = (part) =>
      texts
        .filter(({ box }) => contains(part, centreOf(box)))
        .map(({ text }) => text)
        .join(" ")
        .trim();
    assert.deepEqual(
      expected.map((_, k) => wordsIn(parts.get(`letter ${k} at 1`))),
      expected,
    );
  }
});
