// A person's identity is apart from their name.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { afterEach, test } from "node:test";
import { Users } from "../../www/features/editor/people/users.js";
import { SharedText } from "../../www/features/editor/shared-text.js";
import { unpackText } from "../../www/features/editor/synod-file.js";
import { prefer } from "../../www/lib/preferences.js";
import { initSync } from "../../www/pkg/text.js";

initSync({ module: readFileSync("www/pkg/text_bg.wasm") });

const opened = [];
afterEach(() => Promise.all(opened.splice(0).map((text) => text.close(false))));

/** An editor in a browser of its own. */
function editor(name) {
  const text = new SharedText("notes", false, { onPatches() {}, onStatus() {} });
  text.identity.users = new Users();
  if (name) text.rename(name);
  opened.push(text);
  return text;
}

const write = (text, words) => text.edit([{ at: text.replica.length, deleted: 0, text: words }]);
const names = (text) => text.replica.attribution().map(({ replica }) => text.author(replica).name);

/** Carries what a relay carries. */
function send(from, to) {
  from.annotateAuthors();
  to.annotations.take(JSON.parse(JSON.stringify(from.annotations.all())));
  to.takeIn(from.replica.encode());
  return to;
}

test("two people with one name have the same two labels on both devices", () => {
  const [first, second] = [editor("Sam"), editor("Sam")];
  write(first, "One.");
  write(send(first, second), "Two.");
  for (const text of [second, send(second, first)]) assert.deepEqual(names(text), ["Sam", "Sam (2)"]);
  assert.notEqual(first.person.tone, second.person.tone);
  assert.equal(first.people.isMe(first.author(second.name)), false);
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
  text.takeFile(await unpackText(readFileSync("tests/data/released/27b35a5c/two-writers.synod")));
  const elsewhere = () => [...new Set(names(send(text, editor())))];
  assert.deepEqual(elsewhere(), ["Writer One", "Writer Two"]);
  prefer("default-name", "Writer Two");
  text.identity.become(text.identity.users.current());
  prefer("default-name", "");
  text.rename("Bob");
  assert.deepEqual(elsewhere(), ["Writer One", "Bob"]);
});
