// Two browsers do random things with whole texts. Each word is written only once, so it shows where it has come from.
//
// The model knows no identities and no addresses. A *line* is a text with all its copies. It begins with a word of its own, and
// so does a duplicate. An *audience* is all who have had a link to one text. `SYNOD_SEED` repeats one run.

import { expect } from "@playwright/test";
import { longUnless } from "../../common/long.js";
import { watchErrors } from "../../editor/tabs.js";
import { test } from "../../relay/devices.js";
import { Writer, replicaOf } from "../writers.js";

watchErrors();

const STEPS = 60;
/** Both browsers take their names from so few, so that different texts have the same one. */
const NAMES = ["notes", "letter"];

const wordsOf = (text) => text.match(/\w+/g) ?? [];

class Play {
  /** The words that each line may have, the oldest line first. */
  lines = [];
  audiences = [];
  files = [];
  backups = [];
  /** What the last look has found in each browser. */
  seen = new Map();
  log = [];
  count = 0;

  constructor(seed, writers) {
    this.seed = Math.imul(seed, 0x9e3779b1) >>> 0;
    this.writers = writers;
    for (const writer of writers) this.seen.set(writer, { texts: [], audiences: new Map(), undos: [] });
  }

  pick(items) {
    this.seed = (Math.imul(this.seed, 1664525) + 1013904223) >>> 0;
    return items[Math.floor((this.seed / 2 ** 32) * items.length)];
  }

  /** A duplicate has the first words of the earlier lines too. */
  lineOf({ words }) {
    return this.lines.findLast(({ first }) => wordsOf(words).includes(first));
  }

  async beginLine(writer, doc, inherited) {
    const first = `first${this.count++}`;
    this.lines.push({ first, words: new Set([...inherited, first]) });
    await writer.write(doc, `${first} `);
  }

  async step() {
    const writer = this.pick(this.writers);
    const own = this.seen.get(writer);
    // The addresses in the list depend on random keys, and its order on the clock.
    const text = this.pick(
      own.texts.toSorted((a, b) => a.words.localeCompare(b.words) || a.hasKeys - b.hasKeys),
    );
    const move = text ? this.pick(CHANCES) : "begin";
    this.log.push(`${this.writers.indexOf(writer)} ${move} ${text?.title}`);
    await MOVES[move](this, writer, text, own);
    await this.check(writer);
  }

  /** Checks the laws in one browser, and returns all words of each text. */
  async check(writer) {
    const own = this.seen.get(writer);
    const texts = await writer.texts();
    for (const text of texts) {
      const strangers = (allowed) => wordsOf(text.words).filter((word) => !allowed.words.has(word));
      const story = `${JSON.stringify(text)} after\n${this.log.join("\n")}`;
      const before = own.texts.find(({ doc }) => doc === text.doc);
      expect(this.lineOf(before ?? text), `another text has replaced ${story}`).toBe(this.lineOf(text));
      expect(strangers(this.lineOf(text)), `words of another text are in ${story}`).toEqual([]);
      if (text.hasKeys) expect(strangers(own.audiences.get(text.doc)), `a leak in ${story}`).toEqual([]);
      else expect(text.doc, `a link's address has the private ${story}`).not.toMatch(/^shared-/);
      expect(wordsOf(text.words)).toEqual(expect.arrayContaining(wordsOf(before?.words ?? "")));
    }
    own.texts = texts;
  }

  /** Checks that one text of a browser has all these words. */
  async expectKept(writer, words) {
    const hasAll = (text) => wordsOf(words).every((word) => wordsOf(text.words).includes(word));
    expect((await writer.texts()).some(hasAll), `“${words}” is lost after\n${this.log.join("\n")}`).toBe(
      true,
    );
  }
}

const MOVES = {
  async begin(play, writer, _, { texts }) {
    const name = play.pick(NAMES);
    await play.beginLine(writer, texts.some(({ doc }) => doc === name) ? `text ${play.count}` : name, []);
  },
  async write(play, writer, text, { audiences }) {
    const word = `word${play.count++}`;
    if (!(await writer.write(text.doc, `${word} `))) return;
    play.lineOf(text).words.add(word);
    audiences.get(text.doc)?.words.add(word);
  },
  async duplicate(play, writer, text) {
    const doc = await writer.duplicate(text.doc);
    await play.beginLine(writer, doc, play.lineOf(text).words);
  },
  async share(play, writer, { doc, words, hasKeys }, { audiences }) {
    if (hasKeys) return;
    const audience = { owner: writer, doc, words: new Set(wordsOf(words)), links: await writer.share(doc) };
    play.audiences.push(audience);
    audiences.set(doc, audience);
  },
  async "replace links"(play, writer) {
    const audience = play.pick(play.audiences.filter(({ owner }) => owner === writer));
    if (audience) audience.links = await writer.replaceLinks(audience.doc);
  },
  async "open a link"(play, writer, _, { audiences }) {
    const [audience, role] = [play.pick(play.audiences), play.pick(["edit", "edit", "read"])];
    if (audience) audiences.set(await writer.openLink(audience.links[role]), audience);
  },
  async save(play, writer, text) {
    play.files.push(await writer.save(text.doc));
  },
  async "open a file"(play, writer, text, { audiences }) {
    const [file, answer] = [play.pick(play.files), play.pick(["Merge", "Open as a private text"])];
    if (!file) return;
    await (play.pick([true, false]) ? writer.show(text.doc) : writer.showWork());
    const [{ doc, wasAsked }, words] = [await writer.openFile(file, answer), replicaOf(file).text()];
    if (wasAsked && answer === "Merge") for (const word of wordsOf(words)) audiences.get(doc).words.add(word);
    await play.expectKept(writer, words);
  },
  async "back up"(play, writer) {
    play.backups.push(await writer.backUp());
  },
  async "open a backup"(play, writer) {
    const backup = play.pick(play.backups.slice(-3));
    if (!backup) return;
    await writer.restore(backup);
    for (const { value } of backup.kinds.texts)
      await play.expectKept(writer, replicaOf(Buffer.from(value.file, "base64")).text());
    expect(await writer.restore(backup), play.log.join("\n")).toContain("nothing new");
  },
  async delete(play, writer, { doc, words }, own) {
    own.undos.push({ words, undo: await writer.remove(doc) });
    const audience = own.audiences.get(doc);
    if (audience?.owner === writer && audience.doc === doc) audience.owner = null;
    own.audiences.delete(doc);
  },
  async undo(play, writer, _, { undos }) {
    const last = undos.pop();
    if (!last) return;
    const before = await writer.texts();
    await last.undo();
    await play.expectKept(writer, last.words);
    const isPrivate = ({ hasKeys }) => !hasKeys;
    expect(await writer.texts()).toEqual(expect.arrayContaining(before.filter(isPrivate)));
  },
};

/** The moves that fill texts and carry them come more often. */
const CHANCES = [
  ...Object.keys(MOVES),
  ...["write", "write", "write", "open a link", "open a file", "back up", "open a backup", "open a backup"],
];

async function playRun(seed, device) {
  const play = new Play(seed, [await Writer.on(device), await Writer.on(device)]);
  for (let step = 0; step < STEPS; step++) await play.step();

  const reader = await Writer.on(device);
  for (const audience of play.audiences) {
    const doc = await reader.openLink(audience.links.read);
    const { words } = (await reader.texts()).find((text) => text.doc === doc);
    expect([...audience.words]).toEqual(expect.arrayContaining(wordsOf(words)));
  }

  for (const writer of play.writers) {
    await writer.showWork();
    const [backup, empty] = [await writer.backUp(), await Writer.on(device)];
    const work = async (of) => (await of.texts()).map(({ words }) => words).sort();
    await empty.restore(backup);
    expect(await work(empty)).toEqual(await work(writer));
    for (const each of [empty, writer]) expect(await each.restore(backup)).toContain("nothing new");
  }
}

const { SYNOD_SEED } = process.env;
for (const seed of SYNOD_SEED ? [Number(SYNOD_SEED)] : [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])
  test(`no text mixes with another, and no word leaks: seed ${seed}`, longUnless(seed <= 2), ({ device }) =>
    playRun(seed, device),
  );
