// A frame that was updated from the kept part of the picture equals one that was painted from nothing. `Film` compares them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SYSTEMS } from "../../../www/run/catalog/titles.js";
import { picturesOf } from "../../../www/run/picture/paint.js";
import { Film } from "../../common/film.js";
import { FREE_SIZES, freePlay } from "../../common/free-play.js";
import { randomMove } from "../../common/random-moves.js";
import { seeded } from "../../common/truth.js";

const SIZES = Object.values(FREE_SIZES);
const SEEDS = Array.from({ length: process.env.SYNOD_LONG ? 20 : 1 }, (_, k) => k + 1);

/** Types, acts and resizes while the run plays. */
function play(film, random) {
  const { player, view, desk } = film.run;
  for (let turn = 0; turn < 4; turn++) {
    player.play();
    const { drawing } = film.take(500).at(-1);
    // This also chooses in the picture's fields.
    const { actions } = randomMove({ player, view, desk, drawing }, random) ?? {};
    film.take(100);
    try {
      if (actions) player.act(actions);
    } catch (error) {
      if (player.dead || error instanceof TypeError) throw error;
    }
    player.play();
    film.take(700);
    film.resize(SIZES[(turn + 1) % SIZES.length]);
  }
}

for (const system of SYSTEMS)
  test(`${system}: updated frames equal fresh ones, and most frames of the usual picture are updated`, async () => {
    const { view, player } = await freePlay(system);
    for (const [picture] of picturesOf(view, player.scenario.options))
      for (const seed of SEEDS) {
        const run = await freePlay(system, { seed });
        run.own.setSwitch("traffic", true);
        const film = new Film(run, picture, SIZES[0]);
        play(film, seeded(seed));
        const { kept, frames } = film.counts;
        if (picture === view.play.picture && seed === 1) assert.ok(kept > frames / 2, `${kept} of ${frames}`);
      }
  });

/** Films an author's picture above a cluster in which nothing happens, and returns the words and counts. */
async function filmOf(words) {
  const run = await freePlay("paxos");
  const draw = (drawing, moment) => words(moment, (text) => drawing.text(text, { x: 400, y: 20 }), drawing);
  run.view = { ...run.view, pictures: { own: { draw } } };
  const film = new Film(run, "own", SIZES[0]);
  run.player.play();
  const frames = film.take(1000).map(({ drawing }) => drawing.texts.filter(({ box }) => box.x === 400));
  return { shown: new Set(frames.map(([{ text }]) => text)).size, ...film.counts };
}

test("an author's picture that reads the time is painted in each frame", async () => {
  const inMemo = (moment) => moment.now;
  for (const read of [({ now }) => now, (moment) => moment.memo(inMemo)]) {
    const { shown, kept, frames } = await filmOf((moment, write) => write(`${read(moment)}`));
    assert.deepEqual([shown, kept], [frames, 0]);
  }
  const asking = await filmOf((moment, write) => write(`${moment.cluster() !== undefined}`));
  assert.equal(asking.kept, 0);
});

test("a change of speed keeps the still part, unless the picture reads the speed", async () => {
  const run = await freePlay("paxos");
  run.act({ do: "isolate", node: 0 });
  run.act({ do: "request", client: 0, op: { propose: "A" }, node: 0 });
  run.player.seek(run.player.now + 430);
  run.act({ do: "heal" });
  const film = new Film(run, run.view.play.picture, SIZES[0]);
  run.player.play();
  film.take(5000, ({ moment }) => moment.haste > 1);
  const { kept } = film.counts;
  const frames = film.take(200);
  assert.ok(frames.at(-1).moment.haste > frames[0].moment.haste);
  assert.ok(film.counts.kept - kept > frames.length / 2);
  assert.equal((await filmOf(({ haste }, write) => write(`${haste}`))).kept, 0);
});

test("a deadline paints the picture once more, and a live part moves without that", async () => {
  let deadline;
  const timed = await filmOf(({ isBefore, scenario }, write) => {
    deadline ??= (scenario.open_ms ?? 0) + 5;
    write(isBefore(deadline) ? "before" : "after");
  });
  assert.deepEqual([timed.shown, timed.kept], [2, timed.frames - 2]);
  const live = await filmOf((moment, write, drawing) => drawing.live(moment, ({ now }) => write(`${now}`)));
  assert.deepEqual([live.shown, live.kept], [live.frames, live.frames - 1]);
});
