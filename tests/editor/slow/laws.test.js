// The laws of the editor, under random edits. Each word is unique, so the words alone show what has happened.
// SYNOD_SEED is the first seed. The long tests choose it by chance, and a failure names its seed.
import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { test } from "node:test";
import { sync, withTypists } from "../typists.js";

const { SYNOD_LONG, SYNOD_SEED, SYNOD_SEEDS } = process.env;
const SEEDS = Number(SYNOD_SEEDS ?? (SYNOD_LONG ? 10_000 : 20));
const FIRST_SEED = Number(SYNOD_SEED ?? (SYNOD_LONG ? randomInt(2 ** 30) : 0));
/** Runs of rare kinds, which a sample would miss. */
const RARE_SEEDS = [
  397, 61851855, 61852287, 61856609, 1060190878, 1060191281, 304217952, 942427189, 311240049, 12184659,
  12187972, 12194053, 12197664,
];
const STARTS = ["", "", "- ", "- ", "- [ ] ", "1. ", "## ", "> "];

const wordsIn = (text) => text.match(/w\d+x/g) ?? [];

class Play {
  count = 0;
  log = [];
  /** The words that somebody has moved or pasted again. */
  moved = new Set();

  constructor(seed) {
    this.seed = seed;
    // More kinds of edits would turn the rare runs into other ones.
    this.hasTransfers = !RARE_SEEDS.includes(seed);
    const lines = this.times(2, 5, () => this.line() + this.pick(["", "", "\n"]));
    this.first = lines.join("\n") + this.pick(["", "\n", "\n- "]);
  }

  below(end) {
    this.seed = (Math.imul(this.seed ^ (this.seed >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return Math.floor((this.seed / 2 ** 32) * end);
  }

  pick = (all) => all[this.below(all.length)];
  times = (least, most, make) => Array.from({ length: least + this.below(most - least + 1) }, make);
  word = () => `w${this.count++}x`;
  line = () => this.pick(STARTS) + this.times(1, 2, this.word).join(" ");
  keys = () => this.times(1, 4, () => this.pick([`${this.word()} `, this.word(), "\n"])).join("");

  /** A place between words, most often at an end of a line. */
  place({ words }, from = 0) {
    const places = [...words.matchAll(this.below(3) ? /^|$/gm : /$|\b/gm)].map(({ index }) => index);
    return this.pick(places.filter((at) => at >= from).slice(0, from ? 4 : undefined));
  }

  edit(typist) {
    const from = this.place(typist);
    const to = this.place(typist, from);
    const { words } = typist.select(from);
    const noteMoved = (passage) => wordsIn(passage).forEach((word) => this.moved.add(word));
    const edits = {
      types: () => typist.type(this.keys()),
      addsLine: () => typist.type(this.pick([`\n${this.word()}`, `\n\n${this.word()}`, `${this.word()}\n`])),
      deletes: () => from < to && typist.select(from, to).press("Backspace"),
      joins: () => words[from - 1] !== "x" && typist.press("Backspace"),
      replaces: () => typist.select(from, to).type(this.word()),
      pastes: () => typist.select(from, this.pick([from, to])).paste(this.times(1, 2, this.line).join("\n")),
      sorts() {
        noteMoved(words.slice(from, to));
        typist.select(from, to).paste(words.slice(from, to).split("\n").reverse().join("\n"));
      },
      moves: () => {
        noteMoved(typist.state.doc.lineAt(from).text);
        typist.press(this.pick(["Alt-ArrowUp", "Alt-ArrowDown"]));
      },
    };
    const passage = words.slice(from, to);
    const transfers = {
      movesLines: () => {
        const { doc } = typist.state;
        noteMoved(words.slice(doc.lineAt(from).from, doc.lineAt(to).to));
        typist.select(from, to).press(this.pick(["Alt-ArrowUp", "Alt-ArrowDown"]));
      },
      cutsAndPastes: () => typist.select(from, to).cut().select(this.place(typist)).paste(passage),
      drags: () => {
        const target = this.place(typist);
        if (target < from || target > to) typist.select(from, to).drag(target);
      },
    };
    const all = this.hasTransfers ? { ...edits, ...transfers } : edits;
    const name = this.pick(Object.keys(all));
    if (name in transfers) noteMoved(passage);
    all[name]();
    this.note(typist, `${name} at ${from}, ${to}`);
  }

  act(typist, goBack = (which) => typist.goBack(which)) {
    if (this.below(4) > 0) return this.edit(typist);
    const which = this.pick(["undo", "undo", "redo"]);
    goBack(which);
    this.note(typist, which);
  }

  /** Now and then one typist hears of another. */
  gossip() {
    const [to, from] = [this.pick(this.all), this.pick(this.all)];
    if (to === from || this.below(2)) return;
    to.receive(from);
    this.note(to, `hears ${this.all.indexOf(from)}`);
  }

  /** Clicks a choice while all are in sync, so no other choice is concurrent. */
  choose(typist) {
    sync(this.all);
    const mark = this.pick(typist.marks);
    if (!mark) return;
    this.note(typist, "syncs");
    typist.click(mark, this.pick(mark.sides));
    this.note(typist, `settles ${mark.kind}`);
  }

  note(typist, what) {
    this.log.push(`${this.all.indexOf(typist)} ${what}: ${JSON.stringify(typist.words)}`);
  }
}

function law(name, counts, check) {
  test(name, async () => {
    const faults = [];
    for (const seed of [...RARE_SEEDS, ...Array.from({ length: SEEDS }, (_, k) => FIRST_SEED + k)]) {
      const play = new Play(seed);
      await withTypists(play.pick(counts), play.first, (...all) =>
        check(Object.assign(play, { all }), all),
      ).catch(({ message }) =>
        faults.push([`seed ${seed}`, JSON.stringify(play.first), ...play.log, message].join("\n")),
      );
    }
    const [shortest] = faults.sort((a, b) => a.length - b.length);
    assert.ok(!shortest, `${faults.length} of ${SEEDS} runs break the law.\n${shortest}`);
  });
}

law("receiving edits creates no operation", [2, 3], (play, all) => {
  const receive = (run) => {
    const before = all.map(({ ops }) => ops);
    run();
    all.forEach(({ ops }, k) => assert.equal(ops, before[k]));
  };
  play.times(3, 10, () => {
    play.act(play.pick(all));
    receive(() => play.gossip());
  });
  play.times(2, 3, () => {
    receive(() => sync(all));
    play.choose(play.pick(all));
  });
});

law("without concurrency, each edit changes the text as it would a string", [2, 3], (play, all) => {
  let hasGoneBack = false;
  play.times(3, 10, () => {
    const typist = play.pick(all);
    play.act(typist, (which) => {
      hasGoneBack = true;
      typist.goBack(which);
    });
    const plain = typist.state.sliceDoc();
    sync(all);
    for (const each of all) assert.deepEqual([each.words, each.state.sliceDoc()], [plain, plain]);
    // An undo of one writer can meet a later edit of another, which deserves a mark.
    if (!hasGoneBack) assert.deepEqual(typist.marks, []);
  });
});

/** Lets one typist act alone. Each undo and redo must give the text before that step. */
function actAlone(play, typist, check = () => {}) {
  const texts = { undo: [], redo: [] };
  typist.onEdit = (_, before) => Object.assign(texts, { undo: [...texts.undo, before], redo: [] });
  if (play.clipboard) typist.select(play.place(typist)).paste(play.clipboard);
  play.times(5, 20, () => {
    play.act(typist, (which) => {
      const [now, expected] = [typist.words, texts[which].pop()];
      if (expected !== undefined) texts[which === "undo" ? "redo" : "undo"].push(now);
      assert.equal(typist.goBack(which).words, expected ?? now);
    });
    check();
  });
  while (texts.undo.length > 0) assert.equal(typist.goBack().words, texts.undo.pop());
  assert.deepEqual(typist.skips, []);
}

// After a reload, the writer has a new replica, which gets the stored text and its journal.
law("a lone writer's undo gives the text before that step, and nothing is marked", [1, 2], (play, all) => {
  const [typist, earlier] = all;
  if (earlier) {
    play.times(2, 8, () => play.act(earlier));
    // The clipboard survives the reload.
    const from = play.place(earlier);
    const to = play.place(earlier, from);
    play.clipboard = earlier.words.slice(from, to);
    typist.receive(earlier.select(from, to).cut());
  }
  actAlone(play, typist, () => {
    const plain = typist.state.sliceDoc();
    typist.receive(typist);
    assert.deepEqual([typist.words, typist.marks], [plain, []]);
  });
});

// Such edits force the search for harm, which a lone writer is spared.
law("no step is skipped for edits that have left no trace", [2], (play, [typist, other]) => {
  actAlone(play, typist, () => {
    if (play.below(4) > 0) return;
    sync([typist, other]);
    sync([typist, other.select(play.place(other)).type(play.word()).goBack()]);
  });
});

law("when all undo everything, the first text is back", [2, 3], (play, all) => {
  /** The typist of each operation that is not undone, the latest last. */
  const made = [];
  /** The words that each typist has typed or pasted. */
  const written = new Map(all.map((typist) => [typist, new Set()]));
  for (const typist of all)
    typist.onEdit = (ops, before = typist.words) => {
      made.push(...Array(ops).fill(typist));
      for (const word of wordsIn(typist.words)) if (!before.includes(word)) written.get(typist).add(word);
    };
  const goBack = (typist, which) => {
    const before = typist.ops;
    const ops = typist.goBack(which).ops - before;
    if (which === "redo") return typist.onEdit(ops);
    for (let k = 0; k < ops && made.includes(typist); k++) made.splice(made.lastIndexOf(typist), 1);
  };
  play.times(2, 8, () => {
    const typist = play.pick(all);
    // By the rule of void.rs, this undo could drop an edit in a line that another has deleted.
    play.act(typist, (which) => typist.text.replica.findVoidEdits() || goBack(typist, which));
    play.gossip();
  });
  play.times(0, 2, () => play.choose(play.pick(all)));
  const next = () => [...all, ...made].findLast(({ text }) => text.replica.canUndo);
  const skipped = new Set();
  for (sync(all); next(); sync(all)) {
    const typist = next();
    const [before, hasVoid] = [typist.words, typist.text.replica.findVoidEdits()];
    goBack(typist, "undo");
    if (hasVoid)
      for (const word of written.get(typist))
        if (!before.includes(word) || play.moved.has(word)) skipped.add(word);
    play.note(typist, "undoes in sync");
  }
  // By the rules of skip.rs, a step was dropped, and its edit stays.
  if (all.some(({ skips }) => skips.length > 0)) return;
  // By the rule of void.rs, an undo passes over a step, or a part of one. Its words then stay: those that the same typist
  // wrote, and that were out of sight or moved at that undo. So do their bullets and line breaks.
  const isKept = (word) => !skipped.has(word) || play.first.includes(word);
  if (wordsIn(all[0].words).every(isKept)) assert.equal(all[0].words, play.first);
  else assert.deepEqual(wordsIn(all[0].words).filter(isKept), wordsIn(play.first));
});

law("runs that are typed at one place never interleave", [2, 3], (play, all) => {
  play.times(0, 4, () => {
    play.act(play.pick(all));
    sync(all);
  });
  const shared = play.place(all[0]);
  const runs = all.map((typist) => {
    const [at, keys] = [play.below(4) ? shared : play.place(typist), play.keys() + play.keys()];
    play.note(typist.select(at).type(keys), `types ${JSON.stringify(keys)} at ${at}`);
    return wordsIn(keys).join();
  });
  sync(all);
  for (const run of runs) assert.ok(wordsIn(all[0].words).join().includes(run), JSON.stringify(all[0].words));
});

law("words keep their order unless somebody moves them", [2, 3], (play, all) => {
  const texts = play.times(3, 10, () => {
    play.act(play.pick(all));
    play.gossip();
    return all.map(({ words }) => words);
  });
  sync(all);
  const common = (a, b) => wordsIn(a).filter((word) => b.includes(word) && !play.moved.has(word));
  for (const text of texts.flat()) assert.deepEqual(common(all[0].words, text), common(text, all[0].words));
});
