// What the look inside a text says about the order of letters, the copies, and the edits that wait.
import assert from "node:assert/strict";
import { test } from "node:test";
import { copiesOf, waitingOf, writersToShow } from "../../www/features/editor/panels/inside/copies.js";
import { editWords, namesFor, orderWords } from "../../www/features/editor/panels/inside/words.js";
import { textReplica } from "../../www/wasm/text.js";
import { editor, send, write } from "./text-editors.js";

const WRITERS = { "3f00000000000000": "Ann", "3fa0000000000000": "Bob", c000000000000000: "Eve" };
const replicas = () => Object.keys(WRITERS).map(textReplica);

function explain(replica, at) {
  const inside = replica.inside(replica.anchor(at, false), 12);
  return orderWords(
    inside,
    namesFor(Object.keys(WRITERS), (name) => WRITERS[name]),
  ).join(". ");
}

test("two words at one place are explained by their IDs, in both tabs", () => {
  const [ann, bob] = replicas();
  ann.insert(0, "- ");
  bob.merge(ann);
  bob.insert(2, "juice");
  ann.insert(2, "applx");
  ann.replace(6, 1, "es");
  ann.merge(bob);
  bob.merge(ann);
  assert.equal(explain(ann, 8), explain(bob, 13));
  assert.match(
    explain(ann, 8),
    /^Why “apples” comes before “juice”\. Ann and Bob typed .* lower ID first: 3f0:2 before 3fa:0 /,
  );
});

test("only words that have moved have an old place", () => {
  const [ann, bob] = replicas();
  ann.insert(0, "- ");
  bob.merge(ann);
  bob.insert(2, "juice");
  ann.insert(2, "xfigs");
  ann.delete(2, 1);
  ann.merge(bob);
  assert.match(explain(ann, 6), /^Why “figs” comes before “juice”\./);
  const since = ann.historyLength - 5;
  ann.delete(2, 4);
  assert.match(explain(ann, 2), /^Why the deleted “xfigs” comes before “juice”\./);
  ann.insert(0, "figs");
  ann.recordPastes(since, ann.cutsSince(since));
  assert.match(explain(ann, 6), /^Why the old place of “xfigs” comes before “juice”\./);
});

test("the headline quotes no further line", () => {
  const [ann, bob] = replicas();
  ann.insert(0, "apples\ntea");
  bob.insert(0, "\njuice");
  ann.merge(bob);
  assert.match(explain(ann, 10), /^Why “apples” comes before “juice”\./);
});

test("two new lines are quoted, and the picture has the letter that both hang from", () => {
  const [ann, bob] = replicas();
  ann.insert(0, "Plan\nEnd");
  bob.merge(ann);
  for (const [replica, line] of [
    [ann, "Book the hall"],
    [bob, "Order the food"],
  ]) {
    replica.replaceByLines(4, 0, Buffer.from("\n"));
    replica.insert(5, line);
  }
  ann.merge(bob);
  assert.match(explain(ann, 19), /^Why “Book.the.hall” comes before “Order.the.food”\. .* both lines hang/);
  const { letters, cursor } = ann.inside(ann.anchor(19, false), 12);
  const shown = letters.map(({ letter }) => letter ?? "…").toSpliced(cursor, 0, "|");
  assert.equal(shown.join(""), "all\n|Order…\nE");
});

test("an order that the IDs do not decide is not explained by them", () => {
  const [ann, bob, eve] = replicas();
  ann.insert(0, "a");
  eve.insert(0, "e");
  bob.merge(ann);
  ann.merge(eve);
  ann.insert(1, "1");
  bob.insert(1, "2");
  ann.merge(bob);
  assert.equal(ann.text(), "a21e");
  assert.match(explain(ann, 2), /^Why “2” comes before “1”\. .* further right: 3fa:0 before 3f0:1\.$/);
});

test("without concurrent words, the letter at the cursor is explained by its neighbour", () => {
  const [ann] = replicas();
  assert.match(explain(ann, 0), /^No letters yet/);
  ann.insert(0, "a😀");
  ann.insert(1, "\n");
  assert.match(explain(ann, 1), /^Ann typed this “a”\. Its ID is 3f0:0\. .* the tree starts with it/);
  assert.match(
    explain(ann, 2),
    /^Ann typed this “¶”\. Its ID is 3f0:2\. It was typed just before “😀” \(3f0:1\)/,
  );
  assert.match(explain(ann, 4), /just after “a” \(3f0:0\)/);
  ann.insert(0, " ");
  assert.match(explain(ann, 1), /^Ann typed this space\./);
});

test("an offline tab's edits wait, and the other copy lacks them", () => {
  const [ann, bob] = [editor("Ann"), editor("Bob")];
  write(bob, "Buy ");
  write(send(bob, ann), "a ");
  send(ann, bob);
  ann.setOnline(false);
  write(ann, "figs");
  ann.edit([{ at: 4, deleted: 2, text: "" }]);
  const { count, edits } = waitingOf(ann);
  const names = { id: ([name, seq]) => `${name === ann.name ? "ann" : "bob"}:${seq}` };
  const wordsOf = (edit) => editWords(edit, names);
  assert.deepEqual(
    [count, ...edits.map(wordsOf)],
    [6, "ann:2–5 insert “figs” after ann:1", "ann:6–7 delete 2 letters"],
  );
  const copies = copiesOf([ann, bob], null);
  assert.deepEqual(
    copies.map(({ label, counts }) => [label, counts.get(ann.name)]),
    [
      ["Ann's editor, offline", 8],
      ["Bob's editor", 2],
    ],
  );
  assert.deepEqual(writersToShow(copies, [bob.name], 1), [ann.name]);
  ann.edit([{ at: 1, deleted: 0, text: "x" }]);
  ann.edit([{ at: 1, deleted: 1, text: "" }]);
  assert.equal(wordsOf(waitingOf(ann).edits.at(-2)), "ann:8 insert “x” before bob:1");
  ann.setOnline(true);
  assert.deepEqual(waitingOf(ann), { count: 0, edits: [] });
});
