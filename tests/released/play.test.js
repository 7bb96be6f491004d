// The playground opens the clusters and lessons that the releases stored.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadView, viewOf } from "../../www/app/views.js";
import { Draft } from "../../www/common/lesson/draft.js";
import { lessonOfFile } from "../../www/common/lesson/file.js";
import { lessonOfLink } from "../../www/common/lesson/format.js";
import { savedLessons } from "../../www/common/lesson/saved.js";
import { parseRoute } from "../../www/run/links/route.js";
import { unpackRun } from "../../www/run/links/share.js";
import { OwnCluster } from "../../www/run/play/own-cluster.js";
import { setViews } from "../../www/run/catalog/views.js";
import { directorOf, guided, sessionOf } from "../common/lessons.js";
import { started } from "../common/modules.js";
import { linkOf, read, readJson, useStorage } from "./samples.js";

const RELEASE = "debd4afc";
const { own: clusters, lesson: expected } = readJson(RELEASE, "expected.json");
const { localStorage: stored } = readJson(RELEASE, "storage.json");
/** The names are listed as the page showed them, with spaces that do not break. */
const STEPS = expected.steps.map((name) => name.replaceAll("\u00a0", " "));

setViews({ loadView, viewOf });

/** Opens a stored cluster. No frame is played, so its time stands still. */
async function openCluster(protocol, items = stored) {
  const director = await directorOf({ protocol });
  // An earlier test's cluster stores itself on a timer. So nothing is awaited between these two lines.
  useStorage({ ...items });
  assert.equal(new OwnCluster(director.player, director.view).open(), "");
  director.begin(null);
  return director;
}

for (const { protocol, now_ms, script } of clusters)
  test(`a stored ${protocol} cluster opens at its moment, with its actions and settings`, async () => {
    const { player } = await openCluster(protocol);
    assert.deepEqual([player.now, player.scenario.script], [now_ms, script]);
    const { scenario, origins } = JSON.parse(stored[`synod-own-${protocol}`]);
    assert.deepEqual(player.branch.origins, origins);
    const { run } = await started(protocol);
    const [now, then] = [player.scenario, scenario].map((it) => run({ ...it, until_ms: now_ms + 1000 }));
    assert.equal(now.trace_hash, then.trace_hash);
  });

test("a cluster of 4fefe6d5 opens at its moment, with its two waiting requests", async () => {
  const { protocol, now_ms, scenario } = readJson("4fefe6d5", "expected.json").own;
  const { localStorage: items } = readJson("4fefe6d5", "storage.json");
  const { player } = await openCluster(protocol, items);
  assert.deepEqual([player.now, player.scenario.script], [now_ms, readJson("4fefe6d5", scenario).script]);
  assert.deepEqual(player.snapshot().queued, JSON.parse(items[`synod-own-${protocol}`]).queued);
});

for (const release of ["a49579a7", "8caf3ed1", "88185d29"])
  for (const { protocol, now_ms, nodes, script } of [readJson(release, "expected.json").own].flat())
    test(`a ${protocol} cluster of ${release} keeps its size, seed, moment and actions`, async () => {
      const storage = readJson(release, "storage.json");
      const { localStorage: items } = storage.own ?? storage;
      const { now, scenario } = (await openCluster(protocol, items)).player;
      const { seed } = JSON.parse(items[`synod-own-${protocol}`]).scenario;
      assert.deepEqual([now, scenario.nodes, scenario.seed, scenario.script], [now_ms, nodes, seed, script]);
    });

for (const [release, kind] of [
  ["8caf3ed1", "new"],
  ["8caf3ed1", "situation"],
  ["88185d29", "point-kv"],
  ["88185d29", "point-raft"],
  ["9c451347", "situation-kv"],
  ["9c451347", "situation-raft"],
])
  test(`the link “${kind}” of ${release} opens at its moment, with its actions`, async () => {
    const expected = readJson(release, "expected.json");
    const { protocol, now_ms, nodes, script } = (expected.situations ?? expected)[kind];
    const shared = await unpackRun(parseRoute(readJson(release, "links.json")[kind]).run);
    const { player } = await directorOf({ protocol });
    const { exact } = player.load(shared.scenario, { at_ms: shared.now_ms, position: shared.position });
    assert.deepEqual(
      [exact, player.now, player.scenario.nodes, player.scenario.script],
      [true, now_ms, nodes, script],
    );
  });

test("the stored draft of a lesson keeps its author's words", async () => {
  const draft = new Draft(sessionOf(await openCluster("raft")), "cluster");
  const { scenario, steps } = draft.file();
  draft.free();
  // The page writes the words of the other steps.
  const [{ name, headline, why }] = steps;
  assert.deepEqual(
    [scenario.title, name, headline, why],
    [expected.title, STEPS[0], expected.headline, expected.sentence],
  );
});

const unpackLesson = async (packed) => lessonOfLink(await unpackRun(packed), packed);

for (const [source, open] of Object.entries({
  "a file": () => lessonOfFile(expected.file, new Blob([read(RELEASE, expected.file)])),
  "a link": () => unpackLesson(parseRoute(linkOf(RELEASE, "a lesson").hash).run),
  "a browser's storage": () => {
    useStorage({ ...stored });
    return unpackLesson(savedLessons("raft")[0].packed);
  },
}))
  test(`a lesson from ${source} has its steps and its author's words`, async () => {
    await started("raft");
    const director = await guided(await open());
    assert.deepEqual(
      director.steps.map(({ name }) => name),
      STEPS,
    );
    director.goTo(0);
    const { headline, watch } = director.guide.story();
    assert.deepEqual(
      [director.player.scenario.title, headline, watch],
      [expected.title, expected.headline, expected.sentence],
    );
    director.goTo(STEPS.length - 1);
    assert.equal(director.player.simulation.node(1).status, "crashed");
  });

test("a lesson of 8caf3ed1 has its headlines, from its file and from its link", async () => {
  const { file, title, headlines } = readJson("8caf3ed1", "expected.json").lesson;
  await started("kv");
  for (const lesson of [
    await lessonOfFile(file, new Blob([read("8caf3ed1", file)])),
    await unpackLesson(parseRoute(readJson("8caf3ed1", "links.json").lesson).run),
  ]) {
    const director = await guided(lesson);
    const shown = director.steps.map((_, k) => (director.goTo(k), director.guide.story().headline));
    assert.deepEqual([director.player.scenario.title, shown], [title, headlines]);
  }
});
