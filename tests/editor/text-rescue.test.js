// The history has a version before each large deletion, restore and merge, and a restore names the words that it removes.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { cleanFile } from "../../www/features/editor/storage/files/clean-copy.js";
import { addComment } from "../../www/features/editor/model/comments/comments.js";
import { editWithMoves } from "../../www/features/editor/model/merges/moves.js";
import { passageOf } from "../../www/features/editor/model/passages.js";
import { packText, unpackText } from "../../www/features/editor/storage/files/synod-file.js";
import { restoresOf } from "../../www/features/editor/model/versions/records.js";
import { editor, send, write } from "./text-editors.js";
import { landmarks } from "./text-landmarks.js";

const paragraph = (name) => `${name}: ${"it took a long time to agree on this sentence. ".repeat(3)}\n`;
const [ONE, TWO, THREE] = ["One", "Two", "Three"].map(paragraph);

const read = (text) => text.replica.text();
const fileOf = (text) => ({
  document: text.replica.encode(),
  authors: [],
  annotations: text.annotations.all(),
});

/** Replaces a passage. A typed edit continues the last step. */
const replace = (text, old, words, isTyped = false) =>
  text.edit([{ at: read(text).indexOf(old), deleted: old.length, text: words }], isTyped);
const append = (text, words) => text.edit([{ at: text.replica.length, deleted: 0, text: words }], false);

function backspace(text, times) {
  while (times-- > 0) text.edit([{ at: text.replica.length - 1, deleted: 1, text: "" }]);
}

/** Ends everybody's step, and exchanges all edits. */
function meet(...texts) {
  for (const text of texts) text.noteMoment();
  for (const from of texts) for (const to of texts) if (from !== to) send(from, to);
}

/** Ann and Bob have each written a paragraph. */
function pair() {
  const [ann, bob] = [editor("Ann"), editor("Bob")];
  append(ann, ONE);
  meet(ann, bob);
  append(bob, TWO);
  meet(ann, bob);
  return [ann, bob];
}

const rescued = (text) => landmarks(text).map(([, words]) => words);

const DELETIONS = {
  "typing over": (text) => replace(text, read(text), "c", true),
  "pasting over": (text) => replace(text, read(text), THREE.repeat(3)),
  cutting: (text) => replace(text, ONE, ""),
  "holding Backspace": (text) => backspace(text, 200),
  "Backspace with pauses": (text) => {
    for (let k = 0; k < 20; k++) {
      backspace(text, 10);
      text.steps.end();
    }
  },
  "replacing all matches": (text) => {
    const matches = [...read(text).matchAll(/a long time to agree on/g)].reverse();
    text.edit(
      matches.map(({ 0: old, index }) => ({ at: index, deleted: old.length, text: "x" })),
      false,
    );
  },
};

for (const [how, remove] of Object.entries(DELETIONS))
  test(`there is one version before ${how}`, () => {
    const [ann, bob] = pair();
    remove(ann);
    meet(ann, bob);
    for (const text of [ann, bob]) assert.deepEqual(rescued(text), [ONE + TWO]);
    assert.match(landmarks(bob)[0][0], /^Before Ann deleted \d+ characters$/);
    // The first release recorded no moments. Nothing shows there whether Bob wrote before Ann cut her own text.
    const bare = editor();
    bare.takeIn(ann.replica.encode());
    const [only, ...more] = rescued(bare);
    assert.deepEqual(more, []);
    assert.ok(only === ONE + TWO || (how === "cutting" && only === ONE), only);
  });

test("the version has what was typed in the deletion's own step, also if the tab then crashes", () => {
  for (const crashes of [false, true]) {
    const [ann, bob] = pair();
    write(bob, "Last words");
    replace(bob, read(bob), "c", true);
    if (!crashes) bob.noteMoment();
    write(send(bob, ann), "What?");
    assert.deepEqual(rescued(ann), [`${ONE}${TWO}Last words`]);
  }
});

test("an undone paste, two cuts in a row and the whole of a short text are large; corrections are not", () => {
  const [ann] = pair();
  for (let k = 0; k < 60; k++) {
    write(ann, "typo");
    backspace(ann, 4);
  }
  assert.deepEqual(rescued(ann), []);
  append(ann, THREE);
  ann.goBack("undo");
  replace(ann, ONE, "");
  replace(ann, TWO, "");
  append(ann, "The hall is booked.");
  replace(ann, read(ann), "x");
  assert.deepEqual(rescued(ann), [ONE + TWO + THREE, ONE + TWO, TWO, "The hall is booked."]);
});

test("moving a passage is no deletion, but replacing it with another of its length is", () => {
  const [ann] = pair();
  const move = (...edits) =>
    ann.edit(
      edits.map(([at, deleted, text]) => ({ at, deleted, text })),
      false,
    );
  move([0, ONE.length, ""], [TWO.length, 0, ONE]);
  move([0, 0, ONE], [ONE.length + TWO.length, ONE.length, ""]);
  assert.deepEqual(rescued(ann), []);
  replace(ann, ONE, paragraph("Six"));
  assert.deepEqual(rescued(ann), [ONE + TWO]);
});

test("if two people wipe the text at once and type on, both versions have it", () => {
  const [ann, bob] = pair();
  for (const text of [ann, bob]) replace(text, ONE + TWO, "c", true);
  send(send(ann, bob), ann);
  for (const text of [ann, bob]) write(text, "at");
  meet(ann, bob);
  assert.deepEqual(rescued(ann), [ONE + TWO, ONE + TWO]);
});

test("every paragraph that a random history deletes is in a landmark", () => {
  for (let seed = 1; seed <= 15; seed++) {
    let state = seed;
    const below = (limit) => (state = (state * 48271) % 0x7fffffff) % limit;
    const all = ["Ann", "Bob", "Eve"].map((name) => editor(name));
    const deleted = [];
    for (let step = 0; step < 30; step++) {
      const [one, other] = [all[below(3)], all[below(3)]];
      if (below(2) === 0) other.noteMoment();
      if (below(2) === 0 && one !== other) send(other, one);
      const lines = read(one).match(/.+\n/g) ?? [];
      const line = below(3) === 0 && lines[below(lines.length || 1)];
      if (line) deleted.push(line);
      if (line) replace(one, line, "", below(2) === 0);
      else append(one, paragraph(`Step ${step}`));
    }
    meet(...all);
    const texts = rescued(all[0]);
    for (const line of deleted)
      assert.ok(
        texts.some((each) => each.includes(line)),
        `seed ${seed}: ${line}`,
      );
  }
});

test("each side of a merge has a version, but edits that cross live have none", () => {
  const [ann, bob] = pair();
  for (const text of [ann, bob]) append(text, "!");
  meet(ann, bob);
  assert.deepEqual(landmarks(ann), []);
  for (const round of ["a", "b"]) {
    const base = read(ann);
    ann.setOnline(false);
    for (const text of [ann, bob, ann]) append(text, round + text.person.name);
    const sides = [read(ann), read(bob)];
    ann.setOnline(true);
    meet(ann, bob);
    for (const text of [ann, bob]) {
      append(text, ".");
      meet(ann, bob);
    }
    const latest = landmarks(bob).filter(([, words]) => words.startsWith(base));
    assert.deepEqual(latest.sort(), sides.map((side) => ["Before a merge", side]).sort());
  }
});

test("there is a version before each file that brings edits", () => {
  const [ann, bob] = pair();
  const eve = send(ann, editor("Eve"));
  const before = [];
  for (const text of [bob, eve]) {
    append(text, text.person.name);
    text.noteMoment();
    before.push(read(ann));
    ann.takeFile(fileOf(text));
  }
  ann.takeFile(fileOf(eve));
  const files = landmarks(ann).filter(([words]) => words === "Before a file was merged");
  assert.deepEqual(
    files.map(([, words]) => words),
    before,
  );
});

test("a restore, its undo and its redo each have a version, and name who lost words", () => {
  const [ann, bob] = pair();
  const first = ann.replica.version();
  replace(bob, "Two", "2");
  meet(ann, bob);
  const edited = read(ann);
  ann.revert(first, ann.replica.version());
  ann.goBack("undo");
  ann.goBack("redo");
  append(ann, "x");
  ann.goBack("undo");
  meet(ann, bob);
  assert.deepEqual(landmarks(bob), [
    ["Before Ann restored a version", edited],
    ["Before Ann undid a restore", ONE + TWO],
    ["Before Ann restored a version", edited],
  ]);
  const named = restoresOf(bob.annotations).map(
    ({ kind, lost }) => `${kind} ${lost.map(({ name }) => name)}`,
  );
  assert.deepEqual(named, ["restore Bob", "undo Bob", "redo Bob"]);
});

test("a released file has a version before its restore", async () => {
  const text = editor();
  text.takeFile(await unpackText(readFileSync("tests/data/released/27b35a5c/restored.synod")));
  const [[words, before]] = landmarks(text).filter(([words]) => /restored/.test(words));
  assert.match(words, /^Before .+ restored a version$/);
  assert.notEqual(before, read(text));
});

test("a released file has a version of each side of its merge", async () => {
  const text = editor();
  text.takeFile(await unpackText(readFileSync("tests/data/released/d60f3611/garden.synod")));
  const [, ...wordings] = JSON.parse(readFileSync("tests/data/released/d60f3611/expected.json")).text
    .conflict;
  const sides = landmarks(text).filter(([words]) => words === "Before a merge");
  assert.equal(sides.length, 2);
  for (const wording of wordings)
    assert.ok(
      sides.some(([, words]) => words.includes(wording)),
      wording,
    );
});

/** Restores a version and keeps the words of others. Returns these words by name. */
function restoreKeeping(text, version) {
  const seen = text.replica.version();
  const losses = text.restores.preview(version, seen);
  text.revert(
    version,
    seen,
    losses.flatMap(({ ranges }) => ranges),
  );
  return Object.fromEntries(losses.map(({ person, words }) => [person.name, words]));
}

test("a restore names words that are older than its version, if they have come back since", () => {
  const [ann, bob] = pair();
  replace(bob, TWO, "");
  meet(ann, bob);
  const without = ann.replica.version();
  bob.goBack("undo");
  append(send(bob, ann), "Mine.");
  assert.deepEqual(restoreKeeping(ann, without), { Bob: TWO });
  assert.equal(read(ann), ONE + TWO);
  assert.deepEqual(restoresOf(ann.annotations)[0].lost, []);
});

test("a passage that a restore moves back is not lost, and is not doubled", () => {
  const [ann, bob] = pair();
  const first = ann.replica.version();
  replace(bob, ONE, "");
  append(bob, ONE);
  append(bob, "New.");
  meet(ann, bob);
  assert.deepEqual(restoreKeeping(ann, first), { Bob: "New." });
  assert.equal(read(ann), `${ONE}${TWO}New.`);
});

test("a clean copy has the words, and no trace of anything else", async () => {
  const [ann, bob] = pair();
  addComment(bob, passageOf(bob.replica, { from: 0, to: 3 }), "One", "Is One right?");
  meet(ann, bob);
  replace(ann, ONE, "😀");
  ann.annotations.set("line-end", "\r\n");
  const bytes = new Uint8Array(await (await packText(cleanFile(ann, "Copy", read(ann)))).arrayBuffer());
  const file = await unpackText(bytes);
  const copy = editor();
  copy.takeFile(file);
  assert.equal(read(copy), `😀${TWO}`);
  assert.equal(copy.replica.historyLength, [...read(copy)].length);
  assert.deepEqual(
    file.annotations.map(({ key }) => key.split("/")[0]),
    ["identity", "author", "person", "line-end"],
  );
  assert.deepEqual(
    file.authors.map(({ name }) => name),
    ["Ann"],
  );
  assert.equal(copy.replica.behind(ann.replica.version()), ann.replica.historyLength);
});

test("a restore asks about Bob's words although Ann has moved them", () => {
  const [ann, bob] = pair();
  const first = ann.replica.version();
  append(bob, THREE);
  meet(ann, bob);
  editWithMoves(ann, [{ at: read(ann).indexOf(THREE), deleted: THREE.length, text: "" }]);
  editWithMoves(ann, [{ at: 0, deleted: 0, text: THREE }]);
  assert.deepEqual(restoreKeeping(ann, first), { Bob: THREE });
  assert.equal(read(ann), THREE + ONE + TWO);
});

test("an empty piece of the storage counts as damaged", () => {
  const [text, other] = [editor(), editor()];
  write(other, ONE);
  assert.equal(text.takeAll([new Uint8Array(), other.replica.encode()]), 1);
  assert.equal(read(text), ONE);
});
