// A mistake in a teacher's file is reported with its place, in any usual encoding.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DataFile } from "../../www/lib/data/file.js";
import { fields, listOf, text, whole, within } from "../../www/lib/data/shapes.js";
import { started } from "../common/modules.js";

const SHAPE = fields({ title: text }, { steps: listOf(fields({ node: whole })) });
const read = (content) => new DataFile("a.json", content).read(SHAPE);

test("files from Windows editors open", () => {
  const json = '{\r\n "title": "Café"\r\n}\r\n';
  const wide = Buffer.from(`\ufeff${json}`, "utf16le");
  for (const content of [`\ufeff${json}`, Buffer.from(`\ufeff${json}`), wide, Buffer.from(wide).swap16()])
    assert.deepEqual(read(content), { title: "Café" });
  assert.throws(() => read(Buffer.from(json, "latin1")), /a\.json: .* line 2 .*save it as UTF-8/);
});

test("a mistake has its line, column and path", () => {
  for (const [content, message] of [
    ["", "line 1, column 1: Expected a value, but the file ends."],
    ['{\r\n "title": "A",\r\n}', "line 2, column 14: Remove this comma"],
    ['{\r "title": "A"\r "steps": []}', "line 3, column 2: Expected a comma, but found"],
    ["{ “title”: 1 }", "line 1, column 3: Expected a number, or a text in straight quotes"],
    ["{ // mine\n}", "line 1, column 3: JSON has no comments."],
    ['{ "title": "A"', "line 1, column 15: Expected a comma or “}”, but the file ends."],
    ['{ "title": "A\n" }', "line 1, column 12: This text must end"],
    ['{ "title": "A", "title": "B" }', "line 1, column 17: The field “title” appears twice."],
    ["{} {}", "line 1, column 4: Expected the end of the file"],
    ["[".repeat(100_000), "line 1, column 102: The values are nested too deeply."],
    ["{}", "line 1, column 1: The field “title” is missing."],
    ['{ "titel": "A" }', "line 1, column 3, at titel: This field is unknown. There are: “title”, “steps”."],
    [
      '{ "steps": [{ "node": 1 },\n { "node": "2" }] }',
      "line 2, column 4, at steps[1].node: Expected a whole",
    ],
  ])
    assert.throws(
      () => read(content),
      (error) => error.message.startsWith(`a.json, ${message}`) || assert.fail(error.message),
    );
});

test("a scenario that the simulator refuses has the place of the refused field", async () => {
  const { Simulation } = await started("paxos");
  const run = '{ "protocol": "paxos", "script": [\n{ "at_ms": 1, "do": "crash",\n"node": 9 }] }';
  const file = new DataFile("a.json", `{ "run": ${run} }`);
  assert.throws(
    () => file.read((value) => within(["run"], () => new Simulation(value.run))),
    /a\.json, line 3, column 1, at run\.script\[0\]\.node: /,
  );
});
