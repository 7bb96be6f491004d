// A bad byte in a submission matters only where it can change what the code does.
import assert from "node:assert/strict";
import { test } from "node:test";
import { rowsOf } from "./handed-in.js";

const latin = (text) => Buffer.from(text, "latin1");
const PYTHON = "def on_start(saved): pass\n";
const SCRIPT = "function on_start() {}\n";
const notebook = (code) =>
  JSON.stringify({
    cells: [
      { cell_type: "markdown", source: "é" },
      { cell_type: "code", source: code },
    ],
  }).replaceAll("},", "},\n");

test("a bad byte in a comment, or in text that is skipped, changes nothing", async () => {
  for (const files of [
    { "a/own.py": latin(`# l'é\n${PYTHON}x = "#" # é`) },
    { "a/own.py": Buffer.concat([Buffer.from(`${PYTHON}x = "\ufffd"`), latin(" # é")]) },
    { "a/own.js": latin(`/* é\n é */${SCRIPT}x = /"/; // é`) },
    { "a/own.ipynb": latin(notebook(`${PYTHON}# é`)) },
    { "a/own.txt": latin(`Voilà.\n${PYTHON}`) },
    { "a/own.py": PYTHON, "a/notes.txt": latin("é"), "a/scratch.py": latin('x = "é"') },
  ]) {
    const rows = (await rowsOf(files)).filter(({ isMinor }) => !isMinor);
    assert.deepEqual(
      rows.map(({ exercise, problem }) => [exercise?.id, problem]),
      [["own", undefined]],
    );
  }
});

test("code with a bad byte elsewhere is not graded, and its row names the line", async () => {
  for (const [files, cause] of [
    [{ "a/own.py": latin(`# é\r\n${PYTHON}x = "# é"`) }, /line 3 /],
    [{ "a/own.js": latin(`${SCRIPT}x = \`\n// é\`;`) }, /line 3 /],
    [{ "a/own.ipynb": latin(notebook(`${PYTHON}x = "é"`)) }, /line 2 /],
    [
      { "a/own.py": `import words\n${PYTHON}`, "a/words.py": latin('x = "é"') },
      /imports .*words.py.* line 1 /,
    ],
    [{ "a/own.txt": Buffer.from(PYTHON, "utf16le") }, /not a text file/],
  ]) {
    const [row, ...others] = await rowsOf(files);
    assert.deepEqual([row.exercise?.id, row.code, others], ["own", undefined, []]);
    assert.match(row.problem, cause);
    assert.match(row.problem, /save it as UTF-8/);
  }
});
