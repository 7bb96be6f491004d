// The editor opens the texts that the releases saved as files, and the text in the data of a released relay.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { commentsOf } from "../../www/features/editor/model/comments/comments.js";
import { conflictsOf } from "../../www/features/editor/model/merges/conflicts.js";
import { tokenIn } from "../../www/features/editor/relay/links.js";
import { unpackText } from "../../www/features/editor/storage/files/synod-file.js";
import { writeVersion } from "../../www/features/editor/model/version-vector.js";
import { readToken } from "../../www/lib/relay/keys.js";
import { parseRoute } from "../../www/run/links/route.js";
import { converged, setUp, until } from "../relay/editors.js";
import { pathOf, readJson, restoreRelay } from "./samples.js";

const RELEASE = "d60f3611";
const { text: expected, relay: links } = readJson(RELEASE, "expected.json");

function assertWhole(text) {
  const { replica, annotations } = text;
  assert.deepEqual([annotations.get("title"), replica.text()], [expected.title, expected.text]);
  const people = new Set(replica.attribution().map(({ replica }) => text.author(replica).name));
  assert.deepEqual([...people].sort(), expected.people);

  const wordsOf = (comments) => comments.flatMap((it) => [it, ...it.replies]).map(({ text }) => text);
  const [open, resolved] = [false, true].map((is) => commentsOf(text).filter((it) => it.resolved === is));
  assert.deepEqual([wordsOf(open), wordsOf(resolved)], [expected.comments, [expected.resolved]]);
  assert.equal(expected.text.slice(open[0].from, open[0].to), expected.passage);

  const [{ before, sides }] = conflictsOf(text);
  assert.deepEqual([before, ...sides.map(({ words }) => words)].sort(), expected.conflict.toSorted());

  const [[, { name, shown }]] = annotations.under("version/");
  const earlier = replica.at(writeVersion(new Map(Object.entries(shown))));
  assert.deepEqual({ name, text: earlier.text }, expected.version);
}

test("a released file has its text, people, comments, conflict and named version", async (t) => {
  const { open } = await setUp(t);
  const { text } = await open("owner", {
    stored: await unpackText(readFileSync(pathOf(RELEASE, expected.file))),
  });
  assertWhole(text);
});

test("the journals in a file of debd4afc keep its conflicts, its choice and a comment on a moved line", async (t) => {
  const { file, text: whole, conflicts, wordings, commented } = readJson("debd4afc", "expected.json").text;
  const { open } = await setUp(t);
  const { text } = await open("owner", { stored: await unpackText(readFileSync(pathOf("debd4afc", file))) });
  assert.equal(text.replica.text(), whole);
  const wordsAt = ({ from, to }) => whole.slice(from, to);
  // The settled conflict is not among them.
  const found = conflictsOf(text);
  assert.deepEqual(
    found.flatMap(({ places }) => places.map(wordsAt)),
    conflicts,
  );
  assert.deepEqual(found[0].sides.map(({ words }) => words).sort(), wordings);
  assert.deepEqual(commentsOf(text).map(wordsAt), commented);
});

test("a file of a49579a7 keeps the mark of a joined line, and its repair", async (t) => {
  const { file, text: whole, marked, repaired } = readJson("a49579a7", "expected.json").file;
  const { open } = await setUp(t);
  const { text } = await open("owner", { stored: await unpackText(readFileSync(pathOf("a49579a7", file))) });
  const [{ id, places }] = text.replica.marks();
  assert.deepEqual([text.replica.text(), places[0].from], [whole, whole.indexOf(marked)]);
  text.replica.settle(id, 0);
  assert.equal(text.replica.text(), repaired);
});

test("a file of 8caf3ed1 keeps its nested list, and the typing behind a replaced word", async (t) => {
  const { file, text: whole } = readJson("8caf3ed1", "expected.json").file;
  const { open } = await setUp(t);
  const { text } = await open("owner", { stored: await unpackText(readFileSync(pathOf("8caf3ed1", file))) });
  assert.deepEqual([text.replica.text(), conflictsOf(text)], [whole, []]);
});

test("a file of 88185d29 keeps its comment, and the typing beside a deleted letter", async (t) => {
  const { file, file_text, comment } = readJson("88185d29", "expected.json").editor;
  const { open } = await setUp(t);
  const { text } = await open("owner", { stored: await unpackText(readFileSync(pathOf("88185d29", file))) });
  assert.deepEqual([text.replica.text(), commentsOf(text).map((it) => it.text)], [file_text, [comment]]);
});

test("a relay serves its released data to the released links", async (t) => {
  const { relay, open } = await setUp(t);
  await restoreRelay(relay, pathOf(RELEASE, links.folder));
  const follow = (link, role = link) => open(role, { keys: readToken(tokenIn(parseRoute(links[link]))) });
  const [reader, writer, owner] = [await follow("read"), await follow("edit"), await follow("owner")];
  await converged(reader, writer, owner);
  for (const { text } of [reader, writer, owner]) assertWhole(text);
  writer.type("More.");
  await until(() => reader.read() === `${expected.text}More.`);
  for (const end of ["replaced", "deleted"]) {
    const { sync } = await follow(end, "edit");
    await until(() => sync.status === end);
  }
});
