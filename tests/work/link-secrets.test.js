// No secret of a link gets into a file, and opening that file takes none away.

import assert from "node:assert/strict";
import { test } from "node:test";
import { keptCode } from "../../www/exercises/workbench/kept-code.js";
import { pack, unpack } from "../../www/lib/packed.js";
import { exportText, takeExport } from "../../www/lib/work/hand-in.js";
import { withSecrets, withoutSecrets } from "../../www/lib/work/link-secrets.js";
import { useStorage } from "../released/samples.js";
import "./handed-in.js";

const TOKEN = "ESHwcR4Q0gRs8Yj6UrQ1SILvVvBG";
const LINKS = [`#/editor?key=${TOKEN}`, `#/follow?a=1&key=${TOKEN}`, "#/quiz?seed=424242&sheets=3&key=1"];
const SECRET = /ESHwcR4Q|424242/;
const cleaned = async (value) => JSON.parse(await withoutSecrets(JSON.stringify(value)));

test("a link loses its secret, also inside another link and inside a packed lesson", async () => {
  for (const link of LINKS) {
    const note = `See ${link}.`;
    const value = { note, link: `#/raft?note=${encodeURIComponent(note)}`, packed: await pack({ note }) };
    const clean = await cleaned(value);
    assert.doesNotMatch(JSON.stringify([clean, await unpack(clean.packed, "")]), SECRET);
    assert.deepEqual(await cleaned(clean), clean);
    assert.deepEqual(await withSecrets(clean, [null, value]), value);
  }
});

test("a link loses its secret wherever a mail has wrapped it", async () => {
  const link = LINKS[0];
  for (let at = link.indexOf("?") + 1; at < link.length; at++)
    for (const wrap of ["\n", "\r\n> "]) {
      const value = { note: link.slice(0, at) + wrap + link.slice(at) };
      const clean = await cleaned(value);
      assert.doesNotMatch(clean.note.replace(wrap, ""), /SHwc|4Q0g|Yj6U/);
      assert.deepEqual(await withSecrets(clean, [value]), value);
    }
});

test("other links and code stay as they are", async () => {
  const value = [
    "#/quiz?seed=7",
    "#/raft?seed=7",
    "max(a, key=ElectionTimeoutOfNode)",
    await pack([Math.E, Math.PI, Math.LN2, Math.SQRT2]),
  ];
  assert.deepEqual(await cleaned(value), value);
});

test("an export has no key, and gets it back beside the original", async () => {
  useStorage({});
  const code = `// ${LINKS[0]}`;
  keptCode.put("echo javascript", { code });
  const text = await exportText();
  assert.doesNotMatch(text, SECRET);
  keptCode.put("echo javascript", { code, hints: 1 });
  await takeExport(JSON.parse(text), "a.json");
  assert.deepEqual([keptCode.get("echo javascript").code, keptCode.earlier("echo javascript")], [code, []]);
});
