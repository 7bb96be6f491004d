// The parts of the editor's preview that need no browser: its blocks, and the positions of its letters.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ChangeSet } from "@codemirror/state";
import { BlockReader, blocksOf as wholeBlocksOf } from "../../www/features/editor/panels/preview/blocks.js";
import { findRuns, narrowChanges } from "../../www/features/editor/panels/preview/positions.js";
import { breaksIn } from "../common/breaks.js";
import { seeded } from "../common/truth.js";

const blocksOf = (text) => new BlockReader().read(text);
const sourcesOf = (text) => blocksOf(text).map(({ from, to }) => text.slice(from, to));
const htmlOf = (text) => blocksOf(text).reduce((all, { html }) => all + html, "");

test("an element is one block up to its end tag, and without one it hides nothing", () => {
  const fold = "<details><summary>A</summary>\n\n- `</details>`\n\nlast</details>\n\n";
  assert.deepEqual(sourcesOf(`# One\n${fold}Two`), ["# One\n", fold, "Two"]);
  assert.deepEqual(sourcesOf(`<DETAILS>\n\nOne\n\n${fold}`), ["<DETAILS>\n\n", "One\n\n", fold]);
  assert.deepEqual(sourcesOf("\nOne\r\n\r\nTwo\r\n"), ["\n", "One\r\n\r\n", "Two\r\n"]);
  assert.deepEqual(sourcesOf(""), []);
});

test("a new, empty item does not make a heading of the line above it", () => {
  for (const text of ["- tent\n  - ", "- tent\n  - \n- rope", "Bring:\n- "])
    assert.doesNotMatch(htmlOf(text), /<h2/);
  assert.equal(htmlOf("Title\n--"), "<h2>Title</h2>\n");
});

test("a link takes its first definition from anywhere in the text", () => {
  assert.match(htmlOf("[a]\n\n> [a]: /first\n\n[a]: /second"), /href="\/first"/);
  assert.doesNotMatch(htmlOf("Text\n[a]: /head\n|-|\n\n[a]"), /href/);
  assert.equal(htmlOf("[constructor]"), "<p>[constructor]</p>\n");
});

test("nesting that is too deep for the parser is shown as text", () => {
  assert.match(
    htmlOf(`# Title\n\n${"- ".repeat(3000)}<b>`),
    /^<h1>Title<\/h1>\n<pre>- - [^<]*&lt;b&gt;<\/pre>$/,
  );
});

test("after any edits, the blocks are those of a fresh reading", () => {
  const parts = ["word", " ", "\n", "\n", "\n\n", "\n\n", "# ", "- ", "1. ", "> ", "    ", "```", "---", "===", "**", "[a]",
    "\n[a]: /x\n", "\n[a]: /y\n", "|a|b|\n", "|-|-|\n", "<details>", "</details>", "<!--", "-->", "<pre>", "\r\n"]; // prettier-ignore
  for (let seed = 1; seed <= (process.env.SYNOD_LONG ? 200 : 15); seed++) {
    const random = seeded(seed);
    const below = (count) => Math.floor(random() * count);
    const reader = new BlockReader();
    let text = "";
    for (let step = 0; step < 50; step++) {
      const edits = Array.from({ length: 1 + below(2) }, () => {
        const from = below(text.length + 1);
        return { from, to: Math.min(text.length, from + below(3)), insert: parts[below(parts.length)] };
      });
      const changes = ChangeSet.of(edits, text.length, "\n");
      const before = text;
      let shift = 0;
      changes.iterChanges((from, to, _, __, inserted) => {
        text = text.slice(0, from + shift) + inserted + text.slice(to + shift);
        shift += inserted.length - (to - from);
      });
      assert.deepEqual(reader.read(text, changes), blocksOf(text), JSON.stringify({ seed, before, text }));
    }
  }
});

const linesOf = (line) => Array.from({ length: 1500 }, (_, k) => `${line(k)} has **some** words\n`).join("");

test("a long paragraph or list is cut where that changes nothing, and an edit renders only a few parts", async () => {
  const joined = (blocks) =>
    blocks
      .map(({ html, goesOn }) => (goesOn ? `${html}|` : html))
      .join("")
      .replaceAll("</p>\n|<p>", "<br>")
      .replaceAll(/<\/[ou]l>\n\|<[ou]l.*\n/g, "");
  const kinds = [
    (k) => `Line ${k}`,
    (k) => (k % 2 ? "7. no list" : `Line ${k}`),
    (k) => `- item ${k}\n  - inner`,
    (k) => `${k + 1}. item`,
  ];
  for (const line of kinds) {
    const [reader, text] = [new BlockReader(), linesOf(line)];
    const before = reader.read(text);
    assert.ok(before.every(({ from, to }) => to - from < 10_000));
    const at = text.indexOf("words", 20_000);
    const insert = "more ".repeat(100);
    const edited = text.slice(0, at) + insert + text.slice(at);
    const after = reader.read(edited, ChangeSet.of({ from: at, insert }, text.length));
    assert.ok(after.filter(({ html }) => !before.some((old) => old.html === html)).length <= 4);
    assert.equal(joined(after), joined(await wholeBlocksOf(edited)));
  }
});

test("a list is not cut if its parts would count anew, and a saved page has no cuts", async () => {
  assert.equal(blocksOf(linesOf(() => "1. item")).length, 1);
  assert.equal((await wholeBlocksOf(linesOf(() => "- item"))).length, 1);
});

test("the blocks of a saved page are read in many tasks", async (t) => {
  assert.ok((await breaksIn(t, () => wholeBlocksOf("A paragraph.\n\n".repeat(100)))) >= 20);
});

test("rendered letters are found in their Markdown", () => {
  const found = (strings, source) => {
    const marks = [...source].fill(".");
    for (const { from, to } of findRuns(strings, source)) marks.fill("^", from, to);
    return marks.join("");
  };
  assert.equal(found(["un", "fair", "!"], "# un**fair**!"), "..^^..^^^^..^");
  assert.equal(found(["Bär ä"], "B&auml;r ä"), "^......^^^");
  assert.equal(found(["\n", "☐ да", "\n", "нет"], "- [ ] да\n- нет"), ".^....^^...^^^");
});

test("a replacement keeps the positions of what stays the same", () => {
  const [before, after] = ["The door code is 4711.", "Note: the door code is 4711!"];
  const whole = ChangeSet.of({ from: 0, to: before.length, insert: after }, before.length);
  assert.equal(narrowChanges(before, after, whole).mapPos(before.indexOf("4711")), after.indexOf("4711"));
});
