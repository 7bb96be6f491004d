// Holds the pictures and sentences at the steps of a protocol's runs against their stored hashes. The oracles judge
// whether they are true, but take minutes. This test only notices that one has changed.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { momentOf } from "../../www/run/picture/moment.js";
import { picturesOf } from "../../www/run/picture/paint.js";
import { waitingWords } from "../../www/run/story/waiting.js";
import { stageStateOf } from "../../www/run/view-data.js";
import { FreeRun, freePlay } from "./free-play.js";
import { SIZES, guided, lessonsOf } from "./lessons.js";
import { randomMove } from "./random-moves.js";
import { seeded } from "./truth.js";

/** In each of these runs of one's own cluster, a user acts so often, and presses Next so often after each action. */
const OWN = { seeds: [1, 2, 3], moves: 3, presses: 3 };

/** The steps take turns with these. */
const ALL_SIZES = [SIZES.laptop, SIZES.phone, { width: 1880, height: 800 }];

/** The hash of every picture and sentence of the current moment. */
function stillOf(run, size) {
  const { view, player } = run;
  player.frame();
  const story = run.story();
  const moment = momentOf(player, story);
  const shown = [
    picturesOf(view, player.scenario.options).map(([picture]) => run.paint(picture, size, story).markup),
    [story, view.headline(stageStateOf(player))].map(({ headline, watch }) => [headline, watch]),
    moment.nodes.map(({ id }) => waitingWords(view, moment, id)),
  ];
  return createHash("sha256").update(JSON.stringify(shown)).digest("hex").slice(0, 6);
}

function* readySteps(run) {
  for (const step of run.director.steps.keys()) yield run.director.goTo(step);
}

function* ownSteps(run, random) {
  const { player, view, desk } = run;
  for (let k = 0; k < OWN.moves; k++) {
    const drawing = run.paint(view.play.picture ?? run.director.picture, SIZES.laptop);
    const { actions } = randomMove({ player, view, desk, drawing }, random) ?? {};
    if (actions) yield run.act(actions);
    for (let press = 0; press < OWN.presses; press++) yield run.next();
  }
}

export function testStills(protocol) {
  const path = `tests/${protocol}/stills.json`;
  test(`${protocol}: the steps look and read as before`, async () => {
    const found = {};
    const take = (name, run, steps) => {
      found[name] = Array.from(steps(run), (_, step) =>
        stillOf(run, ALL_SIZES[step % ALL_SIZES.length]),
      ).join(" ");
      run.player.close();
    };
    for (const lesson of lessonsOf(protocol))
      take(lesson.name, new FreeRun(await guided(lesson)), readySteps);
    for (const seed of OWN.seeds)
      take(`own cluster, seed ${seed}`, await freePlay(protocol, { seed }), (run) =>
        ownSteps(run, seeded(seed)),
      );
    if (process.env.UPDATE) writeFileSync(path, `${JSON.stringify(found, null, 2)}\n`);
    const stored = JSON.parse(readFileSync(path, "utf8"));
    const changed = Object.entries(found).flatMap(([name, hashes]) => {
      const step = hashes.split(" ").findIndex((hash, k) => hash !== stored[name]?.split(" ")[k]);
      return hashes === stored[name] ? [] : [`${name}, from step ${step + 1}`];
    });
    const advice = "Look at these steps. If the change is meant, run this test with UPDATE=1:";
    assert.ok(changed.length === 0, [advice, ...changed].join("\n"));
  });
}
