// The Rust source that the page shows: which text it gets, and what the parser finds in it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { functionAt, functionNamed, parseRust, textOfLine } from "../../../www/run/source/parse.js";
import { filesNaming, sourceOf } from "../../../www/run/source/source.js";
import { functionNames, readRust, rustFiles, rustPaths } from "../../../www/system/rust-files.js";

const SOURCES = rustPaths().map((path) => ({ path, ...parseRust(readRust(path)) }));

test("each file keeps its line numbers, and loses only its tests", () => {
  for (const { path, lines } of SOURCES) {
    const whole = readFileSync(path, "utf8").split("\n");
    assert.deepEqual(lines.map(textOfLine), whole.slice(0, lines.length), path);
    assert.doesNotMatch(readRust(path), /#\[(test|cfg\(test\))\]/, path);
    const rest = whole.slice(lines.length).join("\n").trim();
    assert.match(rest, /^(#\[cfg\(test\)\]\n.*\n(([ )].*)?\n)*\})?$/, `${path} has code after its tests`);
  }
});

test("each function ends where rustfmt's indentation says", () => {
  for (const { path, lines, functions } of SOURCES) {
    const texts = lines.map(textOfLine);
    const expected = texts.flatMap((text, index) => {
      const [, indent, name] = /^( *)(?:pub\S* )?(?:const )?fn (\w+)/.exec(text) ?? [];
      // The input of a macro is not a function.
      if (/^\w+! \{$/.test(texts.slice(0, index + 1).findLast((it) => /^\S/.test(it)))) return [];
      const end = new RegExp(`^${indent}(\\S.*)?[;}]$`);
      return name ? [[name, index + 1, texts.findIndex((it, at) => at >= index && end.test(it)) + 1]] : [];
    });
    assert.deepEqual(
      functions.map(({ name, head, last }) => [name, head, last]),
      expected,
      path,
    );
  }
});

test("the search lists the functions that the parser finds", () => {
  for (const { path, names } of functionNames()) {
    const { functions } = SOURCES.find((it) => it.path === path);
    assert.deepEqual(new Set(names), new Set(functions.map(({ name }) => name)), path);
  }
});

const SAMPLE = parseRust(`impl<M: Machine> Step for Node<M> {
    /// Unlike [\`Mutant::Other\`].
    #[inline]
    fn step(&mut self) {
        if self.is(Mutant::OldTerm) && let Some(x) = self.x {
            return explain::applied(Rule::Wait);
        }
        explain::note("step", || {
            1
        });
        self.explain_more();
    }
}
fn step() {}
`);

test("a function has its comment and its type", () => {
  const step = { name: "step", owner: "Node", first: 2, head: 4, last: 12 };
  assert.deepEqual(functionAt(SAMPLE, 6), step);
  assert.deepEqual(functionNamed(SAMPLE, "Node::step"), step);
  assert.equal(functionAt(SAMPLE, 13), undefined);
});

test("a line is pale only if it does nothing but explain", () => {
  const pale = SAMPLE.lines.filter(({ isPale }) => isPale).map(({ number }) => number);
  assert.deepEqual(pale, [8, 9, 10, 11]);
});

test("code names a mutant, and a comment does not", () => {
  const named = SAMPLE.lines.flatMap(({ number, mutants }) => mutants.map((name) => [number, name]));
  assert.deepEqual(named, [[5, "old_term"]]);
  assert.deepEqual(SAMPLE.lines[3].tokens[1], { text: "fn", classes: "tok-keyword" });
});

test("the page fetches a file once, and again after the server has refused it", async (t) => {
  const path = "src/protocol/raft/commit.rs";
  let status = 409;
  globalThis.document = { baseURI: "http://localhost/" };
  const respond = async (url) => new Response(rustFiles().get(url.pathname.slice(1))(), { status });
  const { mock } = t.mock.method(globalThis, "fetch", respond);
  await assert.rejects(sourceOf(path), /has changed since/);
  status = 200;
  assert.ok(functionNamed(await sourceOf(path), "advance_commit"));
  await sourceOf(path);
  await assert.rejects(sourceOf("../secret.rs"), /has no file/);
  assert.equal(mock.callCount(), 2);
  assert.ok((await filesNaming("old_term_commit")).includes(path));
});
