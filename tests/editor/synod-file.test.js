// Texts as files: what comes back is what was saved, and a damaged file says so.
import assert from "node:assert/strict";
import { test } from "node:test";
import { packText, unpackText } from "../../www/features/editor/storage/files/synod-file.js";
import { ENTRIES_MAX } from "../../www/features/editor/model/entries.js";
import { readFile } from "../../www/features/editor/storage/files/read-file.js";

const file = {
  title: "Minutes <b>",
  document: Uint8Array.from({ length: 70_000 }, (_, k) => k % 251),
  authors: [{ replica: "00000000000000aa", name: "Ann", tone: 2 }],
  annotations: [{ key: "title", rev: 1, by: "00000000000000aa", value: "Minutes <b>" }],
};
const bytesOf = async (/** @type {Blob} */ blob) => new Uint8Array(await blob.arrayBuffer());

test("a saved text comes back as it was", async () => {
  assert.deepEqual(await unpackText(await bytesOf(await packText(file))), file);
});

test("no damage goes unnoticed", async () => {
  const whole = await bytesOf(await packText(file));
  for (const at of [0, 3, 12, Math.floor(whole.length / 2), whole.length - 6, whole.length - 1]) {
    const damaged = whole.slice();
    damaged[at] ^= 0x10;
    // The operating system and the time in gzip's header mean nothing.
    if (at === 3) continue;
    await assert.rejects(unpackText(damaged), /damaged|missing/, `byte ${at}`);
  }
  await assert.rejects(unpackText(whole.slice(0, -9)), /damaged/);
});

test("a file of something else, or of a later version, is recognised", async () => {
  const pack = async (/** @type {unknown} */ value) =>
    bytesOf(
      await new Response(
        new Blob([JSON.stringify(value)]).stream().pipeThrough(new CompressionStream("gzip")),
      ).blob(),
    );
  await assert.rejects(unpackText(await pack({ a: 1 })), /not saved by Synod/);
  await assert.rejects(unpackText(await pack({ synod: 0 })), /not saved by Synod/);
  await assert.rejects(unpackText(await pack({ synod: 2 })), /newer version/);
  await assert.rejects(unpackText(await pack({ synod: 1, title: "x" })), /missing/);
  await assert.rejects(unpackText(await pack({ ...file, synod: 1, document: "A=?A" })), /missing or invalid/);
  const forged = { ...file, synod: 1, document: "AA==", authors: [{ replica: "x", name: "y", tone: 1 }] };
  await assert.rejects(unpackText(await pack(forged)), /missing/);
});

test("a file with more annotations than a text can hold is refused", async () => {
  const annotations = Array(ENTRIES_MAX + 1).fill(file.annotations[0]);
  await assert.rejects(unpackText(await bytesOf(await packText({ ...file, annotations }))), /too large/);
});

test("another file under such a name is refused, and not imported as a text", async () => {
  const read = await readFile(new File(["<p>Not found</p>"], "notes.synod"));
  assert.deepEqual(read, {
    kind: "refused",
    why: "notes.synod was not opened. It is damaged, or was not saved by Synod.",
  });
});

test("a file with an empty document is damaged", async () => {
  const packed = await packText({ ...file, document: new Uint8Array() });
  await assert.rejects(unpackText(await bytesOf(packed)), /missing or invalid/);
});
