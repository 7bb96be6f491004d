// The wasm modules of today open what each release stored.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readAddress } from "../../www/extras/position/quiz/address.js";
import * as npmPackage from "../../www/package/node.js";
import { loadView, viewOf } from "../../www/app/views.js";
import { allMarks, removeMark } from "../../www/features/editor/storage/unsent.js";
import { lessonOfLink } from "../../www/common/lesson/format.js";
import { cellOf, situationNamed } from "../../www/common/systems/situations.js";
import { goToPlace, ruleIndex } from "../../www/run/links/place.js";
import { parseRoute } from "../../www/run/links/route.js";
import { unpackRun } from "../../www/run/links/share.js";
import { picturesOf } from "../../www/run/picture/paint.js";
import { EXAMPLES } from "../../www/common/position/examples.js";
import { setViews } from "../../www/run/catalog/views.js";
import { guided, lessonsOf } from "../common/lessons.js";
import { started, viewFor } from "../common/modules.js";
import { testEngine } from "../positions/engine.js";
import { read, readJson, useStorage, withKeysOf } from "./samples.js";

setViews({ loadView, viewOf });

const bytesOf = (/** @type {string} */ base64) => new Uint8Array(Buffer.from(base64, "base64"));

for (const release of ["cb12141", "27b35a5c"])
  test(`texts that ${release} stored open whole`, async () => {
    const { TextReplica } = await started("text");
    for (const { name, document, updates, version, text, authors, cursor } of readJson(
      release,
      "texts.json",
    )) {
      const opened = TextReplica.decode(bytesOf(document), "ffffffffffff0001");
      const updated = new TextReplica("ffffffffffff0002");
      for (const update of updates) updated.apply(bytesOf(update));
      for (const replica of [opened, updated]) {
        assert.equal(replica.text(), text, name);
        assert.equal(Buffer.from(replica.version()).toString("base64"), version, name);
        assert.deepEqual(replica.attribution(), authors, name);
        assert.equal(replica.resolve(bytesOf(cursor.anchor)), cursor.at, name);
        replica.free();
      }
    }
  });

test("the flag for unsent changes of d60f3611 becomes one mark", () => {
  const { localStorage: items } = readJson("d60f3611", "storage.json");
  useStorage(items);
  const marks = allMarks();
  const { doc } = readJson("d60f3611", "expected.json").storage;
  assert.deepEqual(
    marks.map(({ doc, kind }) => [doc, kind]),
    [[doc, "waiting"]],
  );
  assert.deepEqual(allMarks(), marks);
  removeMark(marks[0]);
  assert.deepEqual(allMarks(), []);
});

test("links open the run that they were made of", async () => {
  const links = readJson("cb12141", "links.json");
  assert.equal(links.length, 6);
  for (const { hash, protocol, now_ms, title, nodes, script_entries } of links) {
    const { scenario, position, now_ms: then } = await unpackRun(hash.split("run=")[1]);
    assert.deepEqual([scenario.protocol, scenario.title, then], [protocol, title, now_ms]);
    const { Simulation } = await started(protocol);
    const sim = new Simulation(scenario);
    sim.seek_ms(now_ms);
    assert.equal(sim.position, position, title);
    const run = sim.scenario();
    assert.deepEqual([run.nodes, run.script?.length], [nodes, script_entries], title);
    sim.free();
  }
});

test("histories of 27b35a5c keep their models and verdicts", async () => {
  const { check } = await started("check");
  const { histories } = readJson("27b35a5c", "expected.json");
  assert.equal(histories.length, 5);
  for (const { file, model, linearizable } of histories) {
    const judged = check(read("27b35a5c", file), undefined);
    assert.deepEqual([judged.model, judged.linearizable], [model, linearizable], file);
  }
});

const lessonAt = ({ page, lesson }) => lessonsOf(page).find(({ name }) => name === lesson);

for (const [release, count] of Object.entries({ d60f3611: 4, debd4afc: 2 }))
  test(`links of ${release} lead to their moments`, async () => {
    const links = readJson(release, "links.json").filter(({ run }) => run);
    assert.equal(links.length, count);
    for (const { hash, run } of links) {
      const route = parseRoute(hash);
      const { Simulation } = await started(run.protocol);
      const shared = route.run && (await unpackRun(route.run));
      if (shared && !shared.lesson) {
        const { scenario, now_ms, position } = shared;
        const sim = new Simulation(scenario);
        sim.seek_ms(now_ms);
        assert.deepEqual([sim.now_ms, sim.position], [run.now_ms, position]);
        sim.free();
      } else {
        const lesson = shared ? await lessonOfLink(shared, route.run) : lessonAt(route);
        const director = await guided(lesson, ruleIndex(lesson, route.rule));
        assert.deepEqual([goToPlace(director, route), director.player.now], ["", run.now_ms], hash);
      }
    }
  });

test("each scenario offers the pictures that links of d60f3611 name", async () => {
  for (const [link, released] of Object.entries(readJson("d60f3611", "link-names.json").pictures)) {
    const route = parseRoute(link);
    const { player } = await guided(lessonAt(route));
    const pictures = picturesOf(await viewFor(route.page), player.scenario.options);
    const offered = ["time", ...pictures.map(([name]) => name)];
    for (const name of released) assert.ok(offered.includes(name), `${link}: ${name}`);
  }
});

test("each preset, ready scenario and ready position of debd4afc keeps its name", async () => {
  const { presets, ready_scenarios, ready_positions } = readJson("debd4afc", "link-names.json");
  const assertOffers = (offered, released) => {
    for (const name of released)
      assert.ok(
        offered.some((each) => each.name === name),
        name,
      );
  };
  const { explorePresets } = await started("hunt");
  for (const [protocol, names] of Object.entries(presets)) assertOffers(explorePresets(protocol), names);
  for (const [protocol, names] of Object.entries(ready_positions)) assertOffers(EXAMPLES[protocol], names);
  for (const [protocol, name] of ready_scenarios.map((path) => path.split("/")))
    assertOffers(lessonsOf(protocol), [name]);
});

const { positions, quizzes } = readJson("debd4afc", "expected.json");

for (const { protocol, file, answers, runs } of positions)
  test(`${file} of debd4afc keeps its answers and its runs`, async () => {
    const text = read("debd4afc", file);
    const analysis = await npmPackage.analyse(protocol, text);
    assert.deepEqual(withKeysOf(answers, analysis), answers);
    for (const id of runs) {
      const finding = analysis.findings.find((each) => each.id === id);
      assert.ok(finding?.has_run, id);
      const { scenario } = await npmPackage.positionRun(protocol, text, finding.question);
      assert.equal(scenario.protocol, protocol, id);
    }
  });

for (const { order, tasks } of quizzes)
  test(`the address of a ${order.protocol} quiz that debd4afc printed gives the same sheet and key`, async () => {
    const { query } = parseRoute(`#/quiz?${new URLSearchParams(order)}`);
    const quiz = await testEngine().quiz(readAddress(query).order);
    assert.deepEqual(
      quiz.tasks.map(({ text, solution }) => ({ text, picked: solution.picked })),
      tasks,
    );
  });

test("with the journals of 4fefe6d5, `mendLines` mends the lines that a merge has joined", async () => {
  const { document, pages, joined, mended } = readJson("4fefe6d5", "journals.json");
  const replica = (await started("text")).TextReplica.decode(bytesOf(document), "ffffffffffff0001");
  replica.mendLines();
  assert.equal(replica.text(), joined);
  for (const [key, bytes] of Object.entries(pages)) {
    const [writer, page] = key.split("/");
    replica.readJournal(writer, Number(page), bytesOf(bytes));
  }
  replica.mendLines();
  assert.equal(replica.text(), mended);
});

test("with the journals of a49579a7, the line that an undo has joined has its mark and its repair", async () => {
  const { document, pages, text, marks, repaired } = readJson("a49579a7", "journals.json");
  const replica = (await started("text")).TextReplica.decode(bytesOf(document), "ffffffffffff0001");
  for (const [key, bytes] of Object.entries(pages)) {
    const [writer, page] = key.split("/");
    replica.readJournal(writer, Number(page), bytesOf(bytes));
  }
  const found = replica.marks();
  assert.deepEqual([replica.text(), withKeysOf(marks, found)], [text, marks]);
  for (const key of readJson("a49579a7", "expected.json").text.mark_keys) assert.ok(key in found[0], key);
  replica.settle(found[0].id, 0);
  assert.equal(replica.text(), repaired);
});

test("the table keeps the rows, columns and runs that addresses of 8caf3ed1 name", () => {
  const { situations, systems, without_run } = readJson("8caf3ed1", "expected.json").table;
  for (const row of situations)
    for (const system of systems) {
      const cell = `${row} ${system}`;
      assert.ok(cellOf(situationNamed(row), system).until_ms || without_run.includes(cell), cell);
    }
});
