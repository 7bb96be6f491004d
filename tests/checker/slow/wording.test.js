// The page words a verdict as the program does, and has the notes that the program prints.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { answer } from "../../../www/extras/histories/answer.js";
import { customScenarioIn } from "../../../www/extras/histories/custom.js";
import { EXAMPLES } from "../../../www/extras/histories/examples.js";
import { headline } from "../../../www/extras/histories/words.js";
import { check, run } from "../../../www/package/node.js";
import { RaftLogs } from "../../../www/pkg/check.js";
import { findProgram } from "../../relay/program.js";

const PROGRAM = await findProgram();
const printed = (input) => spawnSync(PROGRAM, ["check"], { input, encoding: "utf8" }).stdout;
const words = (text) => text.toLowerCase().replaceAll("-", " ");

test("a history's verdict has the same words", async () => {
  const reportOf = async (protocol, until_ms) =>
    JSON.stringify(await run({ protocol, clients: { count: 2 }, until_ms }));
  const table = (row) => `process,op,value,result,call,return\n${row}\n`;
  const texts = [
    ...EXAMPLES.map(({ document }) => JSON.stringify(document)),
    ...[await reportOf("kv", 150), await reportOf("kv", 2000), await reportOf("sequence", 500)],
    ...["A,echo,1,1,0,1", "A,echo,1,2,0,1", "A,read,,,0,", "A,txn,[[:w 1 2]],[[:w 1 2]],0,1"].map(table),
    '{"version":1,"model":"register","operations":[]}',
  ];
  for (const text of texts) {
    const [, verdict] = /^[^:]*: (.*?)(?: \(.*)?$/m.exec(printed(text));
    assert.equal(words(headline(check(text))), words(verdict));
  }
});

test("the row of a Raft's run has its notes", () => {
  const log = readFileSync("examples/raft.log", "utf8").split("\n").slice(0, 20).join("\n");
  const unsized = log.replaceAll('"nodes":3,', "");
  const notes = Array.from(printed(unsized).matchAll(/^Note: (.*)$/gm), ([, note]) => note);
  assert.notEqual(notes.length, 0);
  assert.deepEqual(JSON.parse(new RaftLogs(["out.log"], [Buffer.from(unsized)]).list()).runs[0].notes, notes);
});

test("a scenario with a key twice gets no verdict", async () => {
  const text = '{ "protocol": "custom", "options": { "code": "", "code": "" } }';
  assert.equal(customScenarioIn(text), null);
  await assert.rejects(answer({ text }), /“code” appears twice/);
});
