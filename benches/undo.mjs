// How often an undo does harm, in random runs of writers who are always in sync. The first runs edit words, and Yjs plays
// them too. The others also move, cut, paste and redo (tests/editor/undo-runs.js), and count the skips. The last
// ones also restore versions.
// `node benches/undo.mjs [runs] [first seed]` needs www/pkg, and `npm ci --prefix benches/peers`.
import { createRequire } from "node:module";

// The tests' typists have no types. A computed address keeps them out of the type check.
const { sync, withTypists } = await import(new URL("../tests/editor/typists.js", import.meta.url).href);
const { HARMS, RESTORE_HARMS, pressesOf, pressesWithoutSkips, restoresOf } = await import(
  new URL("../tests/editor/undo-runs.js", import.meta.url).href
);
const Y = createRequire(new URL("peers/", import.meta.url))("yjs");

const RUNS = Number(process.argv[2] ?? 1000);
const SEEDS = Array.from({ length: RUNS }, (_, k) => Number(process.argv[3] ?? 1) + k);
const ACTS = 12;

/** @typedef {{ text: () => string, edit: (who: number, from: number, to: number, words: string) => void, undo: (who: number) => void }} Pair */

/** A word has the form `w7x`. A writer can give it an ending `e7y` or a beginning `b7y`, which have its number. @param {string} text */
function faultsIn(text) {
  const runs = text.match(/\w+/g) ?? [];
  const glued = runs.flatMap((run) => run.match(/w\d+x/g)?.slice(1) ?? []);
  // An ending whose word is gone has no right place.
  const isTorn = (/** @type {string} */ run, /** @type {string} */ number) =>
    text.includes(`w${number}x`) && !run.includes(`w${number}x`);
  const torn = runs.flatMap((run) => run.match(/(?<=[be])\d+/g)?.filter((it) => isTorn(run, it)) ?? []);
  return { glued: glued.length, torn: torn.length };
}

/**
 * Plays edits that leave the words apart and whole, and undos. Returns whether an undo has glued words, or has torn one.
 * @param {number} seed
 * @param {(first: string, play: (pair: Pair) => void) => Promise<void>} open
 */
async function harmOf(seed, open) {
  let [count, last] = [0, 0];
  const harm = { glued: false, torn: false };
  const below = (/** @type {number} */ end) => {
    seed = (Math.imul(seed ^ (seed >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return Math.floor((seed / 2 ** 32) * end);
  };
  const word = () => `w${count++}x`;
  const signed = () => word() + ["", "", ",", "."][below(4)];
  const line = () => Array.from({ length: 1 + below(4) }, signed).join(" ");
  await open(`${line()}\n${line()}\n${line()}${below(2) ? "\n" : ""}`, (pair) => {
    for (let act = 0; act < ACTS; act++) {
      const [text, who] = [pair.text(), below(2)];
      const words = [...text.matchAll(/\w*w(\d+)x\w*([,.]*)/g)];
      if (words.length === 0) return;
      // Half of the edits are at the word before or behind the last edit.
      const near = words.filter(({ index }) => index < last).length - below(2);
      const picked = (below(2) && words[near]) || words[below(words.length)];
      const { index: from, 0: chosen, 1: number, 2: signs } = picked;
      const [to, stop] = [from + chosen.length - signs.length, from + chosen.length];
      const start = text.lastIndexOf("\n", from) + 1;
      const end = `${text}\n`.indexOf("\n", to);
      /** @type {[number, number, string][]} */
      const edits = [
        [from, from, `${word()} `],
        [stop, stop, ` ${word()}`],
        [from, to, word()],
        [from, stop, `${word()}.`],
        [to, to, `e${number}y`],
        [from, from, `b${number}y`],
        [stop, stop, ","],
        text[stop] === " " ? [from, stop + 1, ""] : [from - Number(text[from - 1] === " "), stop, ""],
        [to, end, ""],
        [start, Math.min(text.length, end + 1), ""],
        [end, end, `\n${word()}`],
        [text.length, text.length, /\S$/.test(text) ? ` ${word()}` : word()],
      ];
      const edit = edits.at(below(edits.length + 5));
      if (edit) {
        pair.edit(who, ...edit);
        last = edit[0] + edit[2].length;
        continue;
      }
      pair.undo(who);
      const [before, after] = [faultsIn(text), faultsIn(pair.text())];
      harm.glued ||= after.glued > before.glued;
      harm.torn ||= after.torn > before.torn;
    }
  });
  return harm;
}

/** @type {Record<string, Parameters<typeof harmOf>[1]>} */
const LIBRARIES = {
  Synod: (first, play) =>
    withTypists(2, first, (/** @type {any[]} */ ...all) =>
      play({
        text: () => all[0].words,
        edit(who, from, to, words) {
          all[who].select(from, to);
          all[who].dispatch({ ...all[who].state.replaceSelection(words), userEvent: "input.type" });
          sync(all);
        },
        undo(who) {
          all[who].goBack();
          sync(all);
        },
      }),
    ),
  async Yjs(first, play) {
    const docs = [new Y.Doc(), new Y.Doc()];
    docs.forEach((doc, k) =>
      doc.on("update", (/** @type {Uint8Array} */ it) => Y.applyUpdate(docs[1 - k], it, "other")),
    );
    docs[0].getText().insert(0, first);
    const managers = docs.map((doc) => new Y.UndoManager(doc.getText(), { captureTimeout: 0 }));
    play({
      text: () => docs[0].getText().toString(),
      edit: (who, from, to, words) =>
        docs[who].transact(() => {
          docs[who].getText().delete(from, to - from);
          docs[who].getText().insert(from, words);
        }),
      undo: (who) => managers[who].undo(),
    });
  },
};

for (const [name, open] of Object.entries(LIBRARIES)) {
  let [glued, torn] = [0, 0];
  for (const seed of SEEDS) {
    const harm = await harmOf(seed, open);
    [glued, torn] = [glued + Number(harm.glued), torn + Number(harm.torn)];
  }
  console.log(`${name}: of ${RUNS} runs, an undo glues words in ${glued}, and tears one in ${torn}`);
}

/** @typedef {{ harms: string[], skip?: string, isNeedless?: boolean }} Press */

for (const writers of [2, 3])
  for (const [name, play] of Object.entries({
    "without skips": pressesWithoutSkips,
    "with skips": pressesOf,
  })) {
    /** @type {Press[]} */
    const presses = [];
    for (const seed of SEEDS) presses.push(...(await play(seed, writers)));
    const count = (/** @type {(press: Press) => unknown} */ counts) => presses.filter(counts).length;
    const kinds = Object.keys(HARMS).map((kind) => `${kind} ${count(({ harms }) => harms.includes(kind))}`);
    console.log(
      `Moves, ${writers} writers, ${name}: of ${presses.length} presses, ${count(({ harms }) => harms.length)} do harm`,
      `(${kinds.join(", ")}); ${count(({ skip }) => skip)} skips, ${count(({ isNeedless }) => isNeedless)} needless`,
    );
  }

for (const writers of [2, 3]) {
  /** @type {Press[]} */
  const restores = [];
  for (const seed of SEEDS) restores.push(...(await restoresOf(seed, writers)));
  const kinds = RESTORE_HARMS.map(
    (/** @type {string} */ kind) => `${kind} ${restores.filter(({ harms }) => harms.includes(kind)).length}`,
  );
  const harmful = restores.filter(({ harms }) => harms.length > 0).length;
  console.log(
    `Restores, ${writers} writers: of ${restores.length}, ${harmful} do harm (${kinds.join(", ")})`,
  );
}
