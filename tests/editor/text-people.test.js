// A person's identity is apart from their name.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { unpackText } from "../../www/features/editor/storage/files/synod-file.js";
import { migrateUser } from "../../www/features/editor/storage/migrate.js";
import { prefer } from "../../www/lib/preferences.js";
import { editor, send, write } from "./text-editors.js";

const names = (text) => text.replica.attribution().map(({ replica }) => text.author(replica).name);

test("two people with one name have the same two labels on both devices", () => {
  const [first, second] = [editor("Sam"), editor("Sam")];
  write(first, "One.");
  write(send(first, second), "Two.");
  for (const text of [second, send(second, first)]) assert.deepEqual(names(text), ["Sam", "Sam (2)"]);
  assert.notEqual(first.person.tone, second.person.tone);
  assert.equal(first.people.isMe(first.author(second.name)), false);
});

test("ten writers have ten colours, and a few have only those of earlier releases", () => {
  const texts = [];
  for (let k = 0; k < 10; k++) {
    texts.push(editor(`Writer ${k}`));
    if (k > 0) send(texts[k - 1], texts[k]).updatePeople();
    write(texts[k], "x");
  }
  const tones = texts.map(({ person }) => person.tone);
  assert.equal(new Set(tones).size, 10);
  assert.ok(Math.max(...tones.slice(0, 5)) <= 6);
});

test("the second editor takes a colour of its own, however late it meets the first", () => {
  const { identity } = editor();
  const person = { id: "0".repeat(16), name: "Ann", tone: identity.person.tone };
  identity.openedAt = -Infinity;
  identity.avoidClashes([{ person }]);
  assert.notEqual(identity.person.tone, person.tone);
});

/** Ann's first device, and a second one on which she has written too. */
function twoDevices(name = "Ann") {
  const [first, second] = [editor("Ann"), editor(name)];
  write(first, "One.");
  write(send(first, second), "Two.");
  return [send(second, first), second];
}

test("only the later of two namesakes is asked, until they say that they are somebody else", () => {
  const [first, second] = twoDevices();
  assert.deepEqual([first.identity.candidates(), second.identity.candidates()], [[], [first.person]]);
  second.identity.ruleOutCandidates();
  assert.deepEqual(second.identity.candidates(), []);
  assert.deepEqual(names(second), ["Ann", "Ann (2)"]);
  second.identity.reconsider();
  assert.deepEqual(second.identity.candidates(), [first.person]);
});

test("a person is one on two devices, in every text, and can take that back", () => {
  const [first, second] = twoDevices("ann");
  const [diary, before] = [editor(), second.person];
  diary.identity.users = second.identity.users;
  diary.identity.become(second.identity.user);
  write(diary, "Monday.");
  const undo = second.identity.join(second.identity.candidates()[0]);
  assert.deepEqual(second.person, first.person);
  assert.ok(send(second, first).people.isMe(before));
  assert.deepEqual(names(first), ["Ann", "Ann"]);
  diary.identity.refresh();
  assert.equal(diary.author(diary.name).id, first.person.id);
  undo();
  assert.deepEqual([second.person, names(send(second, first))], [before, ["Ann", "ann"]]);
});

test("a change of name on either device reaches the other", () => {
  const devices = twoDevices();
  devices[1].identity.join(devices[0].person);
  for (const name of ["Ann Lee", "Dr Lee", "A. Lee"]) {
    const [here, there] = devices.reverse();
    here.identity.correct(here.rename(name));
    assert.deepEqual(send(here, there).person, here.person);
    assert.deepEqual([names(there), there.rename(name)], [[name, name], null]);
  }
});

test("two devices that each take the other's ID are one person", () => {
  const [first, second] = twoDevices();
  const people = [first.person, second.person];
  first.identity.join(people[1]);
  second.identity.join(people[0]);
  send(send(first, second), first);
  assert.deepEqual([first.person, names(first)], [second.person, ["Ann", "Ann"]]);
});

test("a person can claim an author whom an earlier release knew only by name", async () => {
  const text = editor("Writer One");
  text.takeFile(await unpackText(readFileSync("tests/data/released/27b35a5c/two-writers.synod")));
  write(text, "More.");
  const all = () => [...new Set(names(send(text, editor())))].sort();
  const undo = text.identity.join(text.identity.candidates()[0]);
  assert.deepEqual(all(), ["Writer One", "Writer Two"]);
  undo();
  assert.deepEqual(all(), ["Writer One", "Writer One (2)", "Writer Two"]);
});

test("a first typed name renames earlier text and comments elsewhere, until the user corrects that", () => {
  const [here, there] = [editor(), editor("Other")];
  write(here, "One.");
  const commenter = here.sign();
  const renaming = here.rename("Ann");
  assert.deepEqual(names(send(here, there)), ["Ann"]);
  assert.equal(there.people.shown(commenter).name, "Ann");
  here.identity.correct(renaming);
  write(here, "Two.");
  assert.deepEqual(names(send(here, there)), [commenter.name, "Ann"]);
});

test("people take turns at one keyboard, and one of them corrects their name", () => {
  const text = editor();
  for (const name of ["Ann", "Bbo", "Ann", "Bbo"]) {
    text.rename(name);
    assert.deepEqual(text.goBack("undo"), [], "nobody undoes another's text");
    write(text, name);
  }
  text.identity.correct(text.rename("Bob"));
  assert.deepEqual(names(send(text, editor())), ["Ann", "Bob", "Ann", "Bob"]);
});

test("a user stays the same while a relay still lists their previous page load", () => {
  const text = editor();
  const { person } = text;
  text.sync = { peers: new Map([["00000000000000aa", { person, cursors: [] }]]), update() {}, close() {} };
  text.onRoom();
  assert.deepEqual(text.person, person);
});

test("a name alone stores nothing in a text, and a reader writes nothing", () => {
  const [writer, reader] = [editor("Ann"), editor()];
  assert.deepEqual(writer.annotations.all(), []);
  write(reader, "One.");
  reader.readOnly = true;
  const before = reader.annotations.all();
  reader.rename("Bob");
  reader.noteMoment();
  reader.goBack("undo");
  assert.throws(() => write(reader, "Two."), /only read/);
  assert.throws(() => reader.annotations.set("title", "Mine"), /only read/);
  assert.deepEqual([reader.replica.text(), reader.annotations.all()], ["One.", before]);
});

test("the authors of a released file keep their names, and their own browser can rename them", async () => {
  const text = editor();
  prefer("default-name", "Writer Two");
  migrateUser(text.identity.users);
  prefer("default-name", "");
  text.takeFile(await unpackText(readFileSync("tests/data/released/27b35a5c/two-writers.synod")));
  const elsewhere = () => [...new Set(names(send(text, editor())))];
  assert.deepEqual(elsewhere(), ["Writer One", "Writer Two"]);
  text.identity.become(text.identity.users.current());
  text.rename("Bob");
  assert.deepEqual(elsewhere(), ["Writer One", "Bob"]);
});
