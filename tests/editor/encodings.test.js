// Files in UTF-8 and in marked UTF-16 open. A bad byte is refused with its line.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readFile } from "../../www/features/editor/storage/files/read-file.js";
import { fileText } from "../../www/lib/encoding.js";

const marked = (text) => Buffer.from(`\ufeff${text}`, "utf16le");

test("a file gives the same text in each Unicode encoding, also if it has a U+FFFD of its own", async () => {
  for (const text of ["", "Café", "½ ý \ufffd1\ufffd \ufdfd 😽"])
    for (const bytes of [text, `\ufeff${text}`, marked(text), marked(text).swap16()])
      assert.equal(await fileText(new Blob([bytes])), text);
});

test("the editor refuses a text with a bad byte, and names its line", async () => {
  for (const [parts, cause] of [
    [["é \ufffd\r\n\rK", Uint8Array.of(0xf6), "ln"], /line 3 /],
    [["a\n", Uint8Array.of(0xfd)], /line 2 /],
    [[marked("a\n\ud83d.")], /line 2 /],
    [[Buffer.from("Text", "utf16le")], /not a text file/],
  ]) {
    const { why } = await readFile(new File(parts, "a.txt"));
    assert.match(why, cause);
    assert.match(why, /^a\.txt was not opened\..*save it as UTF-8/);
  }
});

test("a file keeps the line end that it uses most", async () => {
  for (const lineEnd of ["\n", "\r\n", "\r"]) {
    const read = await readFile(new File([`a\nb${lineEnd}c${lineEnd}`], "list.txt"));
    assert.deepEqual(read, { kind: "text", text: "a\nb\nc\n", lineEnd });
  }
});
