// The npm package's entry `synod/text`, in Node and in bundles that are no ES modules.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { test } from "node:test";
import { rolldown } from "rolldown";
import { TextReplica, init } from "synod/text";

const { exports } = JSON.parse(readFileSync("package.json", "utf8"));

test("in Node, the entry finds its module, and a replica chooses its name", async () => {
  await init();
  const first = new TextReplica();
  const names = [first, new TextReplica(), TextReplica.decode(first.encode())].map(({ name }) => name);
  assert.equal(new Set(names).size, 3);
  assert.throws(() => new TextReplica("ann"), /16 hexadecimal digits/);
});

test("a replica has each member that the reference lists", () => {
  const [, section] = /## `TextReplica`([^]*?)\n## /.exec(readFileSync("docs/reference/tab-sync.md", "utf8"));
  const listed = section.match(/^\|.*/gm).flatMap((row) => row.match(/(?<=`)\w+(?=`)/g) ?? []);
  const notOfInstances = listed.filter((name) => !(name in TextReplica.prototype));
  assert.deepEqual(notOfInstances, ["decode"]);
});

test("a bundle without top-level await takes the bytes of the module", async () => {
  for (const platform of ["node", "default"]) {
    const bundle = await rolldown({ input: resolve(exports["./text"][platform]), logLevel: "silent" });
    const { output } = await bundle.generate({ format: "cjs" });
    assert.equal(output.length, 1);
    const bundled = {};
    new Function("exports", "require", output[0].code)(bundled, createRequire(import.meta.url));
    await bundled.init(readFileSync(exports["./text.wasm"]));
    assert.equal(new bundled.TextReplica().text(), "");
  }
});
