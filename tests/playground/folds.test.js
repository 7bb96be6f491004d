// `Moment.fold` gives a reader the events before the moment, however the player has come there, and reads each once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { momentOf } from "../../www/run/picture/moment.js";
import { directorOf } from "../common/lessons.js";

const LOOK_BACK = 40;
const TRAFFIC = ["deliver", "lose", "fire"];

/** A reader that lists its events, and counts how many it has taken. */
function lister(options = {}) {
  const reader = {
    ...options,
    taken: 0,
    start: () => [],
    take(events, event) {
      reader.taken++;
      events.push(event);
    },
  };
  return reader;
}

const playerOf = async () =>
  (await directorOf({ version: 2, protocol: "raft", nodes: 3, seed: 1, clients: { count: 2 } })).player;

function momentAt(player, ms) {
  player.seek(ms);
  player.frame();
  return momentOf(player);
}

test("readers get the right events after steps, jumps and a branch", async () => {
  const player = await playerOf();
  const [plain, ahead, recent] = [lister(), lister({ readsAhead: true }), lister({ lookBack: LOOK_BACK })];
  const steps = Array.from({ length: 24 }, (_, k) => 500 + 25 * k);
  for (const ms of [0, 400, 410, 900, 890, 880, 500, "crash", ...steps, 100, 1000]) {
    if (ms === "crash") player.apply({ do: "crash", node: 1 });
    const moment = momentAt(player, ms === "crash" ? player.now : ms);
    const all = moment.trace(0, moment.position);
    const facts = all.filter(({ kind, notes }) => notes || !TRAFFIC.includes(kind));
    assert.deepEqual(moment.fold(plain), facts, `at ${ms}`);
    assert.deepEqual(moment.fold(ahead).slice(0, facts.length), facts, `at ${ms}`);
    const last = moment.fold(recent);
    assert.ok(last.length >= Math.min(LOOK_BACK, all.length) && last.length <= 4 * LOOK_BACK, `at ${ms}`);
    assert.deepEqual(last, all.slice(-last.length), `at ${ms}`);
  }
});

test("playing takes each event once, and a reader that reads ahead takes none again after a step back", async () => {
  const player = await playerOf();
  const [plain, ahead] = [lister(), lister({ readsAhead: true })];
  for (let ms = 0; ms <= 600; ms += 50)
    for (const reader of [plain, ahead]) momentAt(player, ms).fold(reader);
  const { length } = momentAt(player, 600).facts();
  assert.equal(plain.taken, length);
  for (const ms of [300, 600]) momentAt(player, ms).fold(ahead);
  assert.equal(ahead.taken, length);
});

test("two runs do not share a reader's state", async () => {
  const reader = lister({ readsAhead: true });
  const long = momentAt(await playerOf(), 600).fold(reader);
  assert.ok(momentAt(await playerOf(), 100).fold(reader).length < long.length);
});

test("a value is kept while time passes without an event, and no longer", async () => {
  const player = await playerOf();
  let computed = 0;
  const positionOf = ({ position }) => (computed++, position);
  const times = [...Array.from({ length: 40 }, (_, k) => 500 + k / 4), 100];
  const positions = times.map((ms) => {
    const moment = momentAt(player, ms);
    assert.equal(moment.memoUntilEvent(positionOf), moment.position);
    return moment.position;
  });
  assert.equal(computed, new Set(positions).size);
  assert.ok(computed > 2 && computed < times.length, `${computed}`);
});
