// Random runs of writers who edit, move, cut, paste, undo, redo and restore, always in sync. The laws and
// benches/undo.mjs share them.
//
// Each word, such as `w7x`, and each ending, such as `e8y`, is unique. So the texts before and after a press show its harm,
// without a look at the replica. A skip is needless if the same run, with that one step not skipped, shows no harm there.
import { sync, withTypists } from "./typists.js";

const ACTS = 14;

const tokensIn = (text) => text.match(/w\d+x|e\d+y/g) ?? [];
const onlyIn = (text, other) => tokensIn(text).filter((token) => !other.includes(token));
const lineOf = (text, token) => text.split("\n").find((line) => line.includes(token)) ?? "";
const runOf = (text, token) => text.split(/\s/).find((run) => run.includes(token)) ?? "";
const wordsIn = (text) => tokensIn(text).filter((token) => token[0] === "w");

/**
 * The kinds of harm. Each gets the texts before and after a press, the step that was due, the presser's steps, and the
 * steps of the others that are not undone.
 */
export const HARMS = {
  /** Another's word is gone. */
  lost: ({ before, after, own }) =>
    onlyIn(before, after).some(
      (token) => !own.some((step) => [...step.added, ...step.removed].includes(token)),
    ),
  /** A word that another has deleted is back, or the one that it had replaced. */
  revived({ before, after, due, others }) {
    const back = onlyIn(after, before);
    const isDeleted = (token) => others.some((step) => step.removed.includes(token));
    return back.some(isDeleted) || (back.length > 0 && due.goes.some(isDeleted));
  },
  doubled({ before, after }) {
    const count = (text) => tokensIn(text).length - new Set(tokensIn(text)).size;
    return count(after) > count(before);
  },
  glued({ before, after }) {
    const count = (text) => text.split(/\s/).flatMap((run) => wordsIn(run).slice(1)).length;
    return count(after) > count(before);
  },
  /** An ending has lost its word. It may pass to the word that returns in its place. */
  torn: ({ before, after }) =>
    tokensIn(after).some((token) => {
      const [[was], [is]] = [before, after].map((text) => wordsIn(runOf(text, token)));
      return token[0] === "e" && was && is !== was && (!is || before.includes(is) || after.includes(was));
    }),
  /** The words of the step are still there. */
  missed: ({ after, due }) => due.goes.some((token) => after.includes(token)),
  /** A word has come back away from the rest of its line, or another's later word has been left behind by its passage. */
  astray({ before, after, due, others }) {
    const isApart = (token, mates) =>
      mates.some((mate) => after.includes(mate)) &&
      !mates.some((mate) => lineOf(after, token).includes(mate));
    const returned = [...due.comes, ...due.step.carried].filter((token) => after.includes(token));
    const matesOf = (token) => onlyIn(lineOf(due.before, token), returned.join());
    const isLeft = (token, host) => {
      const order = tokensIn(before);
      const neighbours = [-1, 1].map((side) => order[order.indexOf(token) + side]).join();
      return (
        (lineOf(before, token).includes(host) && isApart(token, [host])) ||
        `,${tokensIn(after)},`.includes(`,${neighbours},`)
      );
    };
    const later = others.filter((step) => step.act > due.act);
    const stays = (token) => before.includes(token) && after.includes(token);
    return (
      returned.some((token) => isApart(token, matesOf(token))) ||
      later.some(({ added, carried, host }) =>
        [...added, ...carried].filter(stays).some((it) => isLeft(it, host)),
      )
    );
  },
};

/** The kinds of harm that a restore is judged by. `missed` is none of them, because a restore may leave an edit as it is. */
export const RESTORE_HARMS = ["lost", "revived", "doubled", "glued", "torn", "astray"];

class Run {
  count = 0;
  /** Where the last edit was. */
  last = 0;
  /** All edits, with the words that they added and removed. */
  steps = [];
  log = [];
  /** The version and the text before each act, and who made that act. */
  past = [];

  constructor(seed) {
    this.seed = seed;
    const line = () => Array.from({ length: 2 + this.below(3) }, this.word).join(" ") + this.pick(["", "."]);
    this.first = Array.from({ length: 4 }, line).join("\n") + this.pick(["", "\n"]);
  }

  below(end) {
    this.seed = (Math.imul(this.seed ^ (this.seed >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return Math.floor((this.seed / 2 ** 32) * end);
  }

  pick = (all) => all[this.below(all.length)];
  word = () => `w${this.count++}x`;

  /** Makes an edit that leaves the words apart and whole. Half of the edits are near the last one. */
  edit(typist, act) {
    const { words: before, state, ops } = typist;
    const all = [...before.matchAll(/(w\d+x)(e\d+y)*/g)];
    if (all.length === 0) return null;
    const near = all.filter(({ index }) => index < this.last).length - this.below(2);
    const { index: from, 0: chosen, 1: word } = (this.below(2) && all[near]) || this.pick(all);
    const [to, line] = [from + chosen.length, state.doc.lineAt(from)];
    const hasBlank = before[to] === " ";
    const lines = [line.from, state.doc.line(Math.min(state.doc.lines, line.number + this.below(2))).to];
    const isWord = hasBlank && this.below(2) === 0;
    const [start, end] = isWord ? [from, to + 1] : [lines[0], lines[1] + 1];
    const targets = [...before.matchAll(isWord ? /(?<!\S)w/g : /^/gm)].map(({ index }) => index);
    const target = this.pick(targets.filter((at) => end <= before.length && (at < start || at > end)));
    const edits = {
      prepends: () => typist.select(from).type(`${this.word()} `),
      appends: () => typist.select(to).type(` ${this.word()}`),
      replaces: () => typist.select(from, to).type(this.word()),
      extends: () => typist.select(to).type(`e${this.count++}y`),
      deletes: () => typist.select(from - Number(!hasBlank && from > line.from), to + Number(hasBlank)).cut(),
      addsLine: () => typist.select(line.to).paste(`\n${this.word()}`),
      deletesLine: () => typist.select(line.from, Math.min(before.length, line.to + 1)).press("Backspace"),
      moves: () => typist.select(...lines).press(this.pick(["Alt-ArrowUp", "Alt-ArrowDown"])),
      drags: () => target !== undefined && typist.select(start, end).drag(target),
      pastes() {
        if (target === undefined) return;
        typist.select(start, end).cut();
        typist.select(target > start ? target - (end - start) : target).paste(before.slice(start, end));
      },
    };
    const name = this.pick(Object.keys(edits));
    edits[name]();
    if (typist.ops === ops) return null;
    this.last = typist.state.selection.main.head;
    const [added, removed] = [onlyIn(typist.words, before), onlyIn(before, typist.words)];
    // A new word belongs to the word that it was typed beside, and a moved one to the word that it was put before.
    const carried = isWord && ["drags", "pastes"].includes(name) ? [word] : [];
    const host = carried.length > 0 ? tokensIn(before.slice(target))[0] : word;
    const step = { typist, name, act, host, added, removed, carried, isUndone: false };
    this.steps.push(step);
    return { step, act, before, goes: added, comes: removed };
  }

  /**
   * Presses undo or redo, twice for a cut and its paste. `stacks` mirrors the typist's steps, to know which one is due.
   * Returns the reason for a skip, or the kinds of harm.
   */
  press(typist, which, stacks, act) {
    const [before, skips] = [typist.words, typist.skips.length];
    typist.goBack(which);
    const skip = typist.skips[skips];
    const isMove = ({ goes, comes }) => goes.length + comes.length === 0;
    const shows = (it) =>
      isMove(it) ||
      it.goes.some((token) => before.includes(token)) ||
      it.comes.some((token) => !before.includes(token) && (skip || typist.words.includes(token)));
    // Of a step whose words another has deleted, blanks can be left.
    const isBlank = typist.words !== before && `${tokensIn(typist.words)}` === `${tokensIn(before)}`;
    const taken = stacks[which].splice(isBlank ? -1 : Math.max(0, stacks[which].findLastIndex(shows)));
    const [due] = taken;
    if (skip || !due) return { skip, harms: [] };
    if (due.step.name === "pastes" && typist.words.length <= before.length) typist.goBack(which);
    for (const { step, goes, comes } of taken.reverse()) {
      step.isUndone = which === "undo";
      stacks[which === "undo" ? "redo" : "undo"].push({ step, act, before, goes: comes, comes: goes });
    }
    const own = this.steps.filter((step) => step.typist === typist);
    const others = this.steps.filter((step) => step.typist !== typist && !step.isUndone);
    const facts = { before, after: typist.words, due, own, others };
    return { harms: Object.keys(HARMS).filter((name) => HARMS[name](facts)) };
  }

  /**
   * Restores an earlier version. Others may have written while the typist looked at it, and the typist keeps their older
   * words or removes them. Returns the kinds of harm.
   */
  restore(typist, act) {
    const from = this.below(act);
    const lookedFrom = Math.max(
      from,
      this.past.slice(0, act).findLastIndex((it) => it.typist === typist) + 1,
    );
    const [seen, keeps] = [lookedFrom + this.below(act + 1 - lookedFrom), this.below(2) === 0];
    const before = typist.words;
    typist.restore(this.past[from].version, this.past[seen].version, keeps);
    const isKept = (step) =>
      step.typist !== typist &&
      step.act >= (keeps ? from : seen) &&
      step.added.some((it) => before.includes(it));
    const kept = this.steps.filter(isKept);
    const removable = onlyIn(before, kept.flatMap(({ added }) => added).join());
    const due = { act: -1, goes: [], comes: [], step: { carried: [] } };
    const facts = {
      before,
      after: typist.words,
      due,
      own: [{ added: removable, removed: [] }],
      others: kept,
    };
    // The version may have glued or doubled words of its own.
    const isOld = (name) =>
      /glued|doubled/.test(name) && !HARMS[name]({ ...facts, before: this.past[from].words });
    const harms = RESTORE_HARMS.filter((name) => HARMS[name](facts) && !isOld(name));
    return { harms, how: `restores ${from}, has seen ${seen}, ${keeps ? "keeps" : "removes"}` };
  }

  /** Plays edits, presses and restores. Returns the restores. */
  playWithRestores(all) {
    const restores = [];
    this.play(all, Infinity, ACTS - 1, (typist, act) => {
      if (act === 0 || this.below(4) > 0) return false;
      const { harms, how } = this.restore(typist, act);
      this.log.push(`${all.indexOf(typist)} ${how}: ${JSON.stringify(typist.words)}`);
      restores.push({ harms, story: this.story });
      return true;
    });
    return restores;
  }

  get story() {
    return [JSON.stringify(this.first), ...this.log].join("\n");
  }

  /**
   * Returns the presses up to act `until`. Nothing is skipped from act `unguarded` on. If `actsInstead` returns true, it
   * has made the act, and the typist undoes nothing older.
   */
  play(all, unguarded, until, actsInstead = () => false) {
    const [presses, mirrors] = [[], all.map(() => ({ undo: [], redo: [] }))];
    for (let act = 0; act <= until; act++) {
      if (act === unguarded) for (const { text } of all) text.replica.skipHarmfulStep = () => undefined;
      const who = this.below(all.length);
      const [typist, stacks] = [all[who], mirrors[who]];
      this.past.push({ typist, version: typist.text.replica.version(), words: typist.words });
      if (actsInstead(typist, act)) {
        mirrors[who] = { undo: [], redo: [] };
        sync(all);
        continue;
      }
      const which = stacks.redo.length > 0 && this.below(2) ? "redo" : "undo";
      const isPress = stacks[which].length > 0 && this.below(5) < 2;
      const press = isPress && this.press(typist, which, stacks, act);
      const edit = !isPress && this.edit(typist, act);
      if (edit) mirrors[who] = { undo: [...stacks.undo, edit], redo: [] };
      if (press || edit)
        this.log.push(`${who} ${press ? which : edit.step.name}: ${JSON.stringify(typist.words)}`);
      if (press) presses.push({ ...press, act, story: this.story });
      sync(all);
    }
    return presses;
  }
}

async function play(seed, writers, unguarded, until = ACTS - 1) {
  const run = new Run(seed);
  let presses = [];
  await withTypists(writers, run.first, (...all) => (presses = run.play(all, unguarded, until)));
  return presses;
}

/** The presses of a run in which no step is skipped. */
export const pressesWithoutSkips = (seed, writers) => play(seed, writers, 0);

/** The presses of a run. Each has its `harms`, the `story` up to it, and for a `skip` whether that `isNeedless`. */
export async function pressesOf(seed, writers) {
  const presses = await play(seed, writers, Infinity);
  for (const press of presses.filter(({ skip }) => skip)) {
    const { harms, story } = (await play(seed, writers, press.act, press.act)).at(-1);
    Object.assign(press, { isNeedless: harms.length === 0, story });
  }
  return presses;
}

/** The restores of a run that has some. Each has its `harms`, and the `story` up to it. */
export async function restoresOf(seed, writers) {
  const run = new Run(seed);
  let restores = [];
  await withTypists(writers, run.first, (...all) => (restores = run.playWithRestores(all)));
  return restores;
}
