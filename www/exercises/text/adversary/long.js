// The long runs of a shared text, for handlers and for the class. They pass the sizes at which numbers run out of
// digits, recursion ends, and caches, buffers and lists of tombstones are cut.

import { range } from "../../judge/generators/script.js";
import { DAY_MS, Editors } from "./editors.js";
import { Effort } from "./effort.js";

/** @typedef {import("../../judge/search/live-run.js").Packet} Packet */
/** @typedef {import("../monitor/letters.js").Keystroke} Keystroke */
/**
 * @typedef {object} Story
 * @property {number} nodes
 * @property {number} letters how many letters a class gets, if it can afford them
 * @property {number} effort what the run may cost, in millions of rounds
 * @property {number} [overlap] see `Effort`
 * @property {(writer: Writer) => void} tell
 */

/** Handlers save all letters in each step, so their runs are shorter. */
const HANDLERS_SHARE = 0.5;
/** Their rounds are cheaper, though. */
const HANDLERS_EFFORT = 2;
/** A request has at most so many letters. */
const BATCH = 20;
/** What a single step may cost. */
const PEAK_MAX = 8e6;
/** The characters that a node sends in one virtual millisecond. This stays well below the limit on a node's traffic. */
const CHARACTERS_PER_MS = 8000;
/** The shares of a story's letters after each of its stages. */
const STAGES = [0.1, 0.3, 1];
const EARLY_DELETIONS = 300;

class Writer {
  /** @param {Editors} editors @param {Story} story @param {number} letters */
  constructor(editors, { effort, overlap = 1 }, letters) {
    this.editors = editors;
    this.random = editors.run.random;
    this.effort = new Effort(editors, overlap);
    this.effortMax = effort * 1e6 * (editors.isClass ? 1 : HANDLERS_EFFORT);
    this.letters = letters;
  }

  get budget() {
    return Math.min(this.effortMax, this.effort.limit);
  }

  get isSpent() {
    // A recursion that is about to fail may be slow, but its run has to reach that point.
    if (this.editors.sites.length === 1 && this.effort.willOverflow(this.letters)) return false;
    return this.effort.total > this.budget || this.effort.peak > PEAK_MAX;
  }

  /** Types letters, each at the index for its number. Returns the held edits. @param {number} node @param {number} count @param {(typed: number) => number} indexOf */
  type(node, count, indexOf) {
    return this.#inBatches(node, count, (numbers) => {
      /** @type {[number, string][]} */
      const words = [];
      for (const number of numbers) {
        const [index, letter, last] = [indexOf(number), this.editors.newWord(1), words.at(-1)];
        const goesOn = !this.editors.isClass && last && index === last[0] + last[1].length;
        if (goesOn) last[1] += letter;
        else words.push([index, letter]);
      }
      return words;
    });
  }

  /** Types short words at random places. @param {number} node @param {number} count */
  scatter(node, count) {
    const { length } = this.editors.textOf(node);
    let index = 0;
    return this.type(
      node,
      count,
      (typed) =>
        (index = typed > 0 && this.random.chance(75) ? index + 1 : this.random.below(length + typed + 1)),
    );
  }

  /** Erases letters at random places. @param {number} node @param {number} count */
  erase(node, count) {
    const { length } = this.editors.textOf(node);
    return this.#inBatches(node, Math.min(count, length), (numbers) =>
      numbers.map((erased) => this.random.below(length - erased)),
    );
  }

  /** @param {number} node @param {number} count @param {(numbers: number[]) => Keystroke[]} keystrokesOf */
  #inBatches(node, count, keystrokesOf) {
    const { run } = this.editors;
    /** @type {Packet[]} */
    const edits = [];
    for (let done = 0; done < count && !this.isSpent; done += BATCH) {
      const numbers = range(Math.min(BATCH, count - done)).map((at) => done + at);
      edits.push(...this.editors.edit(node, keystrokesOf(numbers)));
      run.wait(Math.floor(this.effort.takeTraffic() / CHARACTERS_PER_MS));
    }
    return edits;
  }

  /** @param {Packet[]} packets */
  deliver(packets) {
    for (let done = 0; done < packets.length && !this.isSpent; done += BATCH) {
      this.editors.lose(this.editors.deliver(packets.slice(done, done + BATCH)));
      this.editors.run.wait(BATCH);
    }
  }

  /** A node gets an insertion again whose letter is erased. @param {number} node @param {Packet[]} insertions */
  repeatErased(node, insertions) {
    const text = this.editors.textOf(node);
    const erased = insertions.filter(({ to, message }) => to === node && !text.includes(message.add?.letter));
    this.editors.deliver(this.random.some(erased, 1), true);
  }

  /** Tells a story several times, each time with more letters, as far as the costs so far allow. @param {(letters: number, stage: number) => void} tell */
  inStages(tell) {
    const { effort } = this;
    let [size, cost, power] = [0, 0, 3];
    for (const [stage, share] of STAGES.entries()) {
      const room = Math.min((this.budget - effort.total) / cost, PEAK_MAX / effort.peak);
      const next = Math.floor(
        Math.min(share * this.letters, stage === 0 ? Infinity : size * room ** (1 / power)),
      );
      if (!(next > 1.2 * size)) return;
      const before = effort.total;
      tell(next, stage);
      const growth = Math.log((effort.total - before) / cost) / Math.log(next / size);
      // Small stages hide the fastest growth.
      if (stage > 0) power = Math.min(3, Math.max(2, growth + 0.3));
      [size, cost] = [next, effort.total - before];
    }
  }
}

/**
 * One person types after a few first letters. Then some letters are erased and added.
 * @param {number} first @param {(typed: number) => number} indexOf @param {number} letters @param {number} effort @returns {Story}
 */
const typing = (first, indexOf, letters, effort) => ({
  nodes: 1,
  letters,
  effort,
  tell(writer) {
    writer.type(0, first, (typed) => typed);
    writer.type(0, writer.letters, indexOf);
    writer.erase(0, 5);
    writer.scatter(0, 10);
    if (!writer.editors.isClass) writer.editors.restart(0);
  },
});

/** One person writes at many places, and erases. @type {Story} */
const ESSAY = {
  nodes: 1,
  letters: 2120,
  effort: 10,
  overlap: 0.1,
  tell(writer) {
    for (let round = 0; round < 8; round++) {
      writer.scatter(0, writer.letters >> 3);
      writer.erase(0, 20);
    }
  },
};

/** Two people type into the gap between their latest letters: in turn, or both at once. @param {boolean} isAtOnce @returns {Story} */
const duet = (isAtOnce) => ({
  nodes: 3,
  letters: 200,
  effort: 3,
  tell(writer) {
    const { editors } = writer;
    editors.keeps = ({ to }) => to < 2;
    editors.deliver(writer.type(0, 4, (typed) => typed));
    for (let typed = 0; typed < writer.letters && !writer.isSpent;) {
      const at = 2 + (typed >> 1);
      const nodes = isAtOnce ? [0, 1] : [typed % 2];
      editors.deliver(nodes.flatMap((node) => writer.type(node, 1, () => at)));
      typed += nodes.length;
    }
    editors.merge(1, 2);
    for (const node of editors.sites) editors.read(node);
  },
});

/** Two nodes go on for days, with many merges, while the third is away. Then its edits and its old copy arrive. @type {Story} */
const ABSENCE = {
  nodes: 3,
  letters: 140,
  effort: 10,
  tell(writer) {
    const { editors } = writer;
    const first = writer.type(0, 12, (typed) => typed);
    editors.deliver(first, true);
    editors.gather();
    const old = [...editors.copy(2, 0), ...editors.copy(2, 1)];
    const offline = writer.scatter(2, 12);
    editors.keeps = ({ to }) => to < 2;
    editors.deliver(writer.erase(0, 10));
    for (let round = 0; round < writer.letters && !writer.isSpent; round++) {
      const node = round % 2;
      if (round % 4 < 2) editors.deliver(round % 8 < 4 ? writer.scatter(node, 1) : writer.erase(node, 1));
      if (round % 20 < 2) editors.age(node, 10 * DAY_MS);
      editors.exchange(node, 1 - node);
      for (const site of [0, 1]) writer.repeatErased(site, first);
    }
    writer.deliver([...offline, ...first, ...old]);
    editors.read(0);
    editors.gather();
    editors.demandAgreement();
  },
};

/** The first letter of a long text reaches a node last. That node's copy then reaches a node that has nothing. @type {Story} */
const BACKLOG = {
  nodes: 1 + 2 * STAGES.length,
  letters: 1100,
  effort: 16,
  tell(writer) {
    const { editors } = writer;
    const isReader = (/** @type {number} */ node) => node % 2 === 1;
    editors.keeps = ({ to }) => isReader(to) && editors.typed - BATCH < STAGES[to >> 1] * writer.letters;
    writer.inStages((letters, stage) => {
      const { typed } = editors;
      writer.type(0, letters - typed, (more) => typed + more);
      const reader = 1 + 2 * stage;
      const [first, ...rest] = editors.run.held.filter(({ to }) => to === reader);
      // Edits that arrive from last to first cost most, so only the shortest text arrives like that.
      writer.deliver(stage === 0 ? rest.toReversed() : rest);
      if (writer.isSpent || !first) return;
      editors.deliver([first], true);
      editors.deliver([first]);
      editors.read(reader);
      if (!writer.isSpent) editors.merge(reader, reader + 1);
      editors.read(reader + 1);
    });
  },
};

/** Two people write offline, and merge. One erases nearly all, and the other's old copy and old edits come back. @type {Story} */
const CLEARING = {
  nodes: 2 + STAGES.length,
  letters: 600,
  effort: 10,
  overlap: 0.1,
  tell(writer) {
    const { editors } = writer;
    let typed = 0;
    writer.inStages((letters, stage) => {
      const half = (letters - typed) >> 1;
      typed = letters;
      editors.keeps = ({ to }) => to < 2 && writer.random.chance(10);
      const old = [0, 1].flatMap((node) => writer.scatter(node, half));
      editors.exchange(1, 0);
      editors.keeps = ({ to }) => to === 0;
      const offline = writer.scatter(1, 10);
      // A node that has nothing gets some deletions before their letters.
      const late = 2 + stage;
      let early = 0;
      editors.keeps = ({ to }) => to === late && early++ < EARLY_DELETIONS;
      writer.deliver(writer.erase(0, editors.textOf(0).length - 10));
      editors.restart(0);
      writer.deliver([...offline, ...old]);
      for (const [from, to] of [
        [1, 0],
        [1, late],
        [0, 1],
        [1, 0],
      ]) {
        if (!writer.isSpent) editors.merge(from, to);
        editors.read(to);
      }
    });
  },
};

/** One person erases all that another has typed, and then types and erases for long. The other's old messages keep coming. @type {Story} */
const DRAFTS = {
  nodes: 2,
  letters: 1060,
  effort: 12,
  overlap: 0.1,
  tell(writer) {
    const { editors } = writer;
    const first = writer.type(1, 8, (typed) => typed);
    editors.deliver(first, true);
    const old = editors.copy(1, 0);
    const offline = writer.scatter(1, 8);
    editors.keeps = () => false;
    writer.erase(0, 8);
    for (let typed = 0; typed < writer.letters && !writer.isSpent; typed += BATCH) {
      writer.scatter(0, BATCH);
      writer.erase(0, BATCH);
      writer.repeatErased(0, first);
    }
    editors.lose(editors.deliver(old, true));
    editors.deliver([...offline, ...first]);
    editors.deliver(old);
    editors.read(0);
  },
};

/**
 * Many nodes type at the same places at the same time, so their names break the ties. "node1" begins "node11", "node10" sorts
 * before "node2", and "node12" has the characters of "node21".
 * @type {Story}
 */
const CROWD = {
  nodes: 22,
  letters: 24,
  effort: 10,
  tell(writer) {
    const { editors } = writer;
    // The counters of two nodes get two digits.
    const countAt = (/** @type {number} */ node) => (node === 1 || node === 2 ? writer.letters : 2);
    editors.keeps = ({ to }) => to === 0 || to === 10;
    const edits = editors.sites.flatMap((node) => writer.type(node, countAt(node), (typed) => typed));
    writer.deliver(edits.filter(({ to }) => to === 0));
    writer.deliver(edits.filter(({ to }) => to === 10).toReversed());
    const { length } = editors.textOf(0);
    writer.deliver(writer.type(0, length + 1, (typed) => length - typed));
    writer.deliver(writer.erase(10, length));
    editors.merge(0, 21);
    editors.merge(10, 21);
  },
};

/** The shortest story comes first, because the stage shows it. Floats are dense near 0, so most gaps lie inside the text. */
const TYPING = [
  typing(4, (typed) => 2 + typed, 150, 10),
  typing(0, (typed) => typed, 1100, 16),
  typing(0, () => 0, 1100, 12),
  typing(4, (typed) => 2 + (typed >> 1), 1100, 8),
  typing(4, (typed) => 2 + typed, 1100, 8),
  typing(4, () => 2, 1100, 6),
  ESSAY,
];
const MERGING = [duet(false), duet(true), ABSENCE, BACKLOG, CLEARING, DRAFTS];

/** Each run tells the next story. @param {Story[]} stories @param {boolean} isClass @returns {import("../../judge/search/plan.js").Strategy} */
const strategyFor = (stories, isClass, share = isClass ? 1 : HANDLERS_SHARE) => ({
  situations: [],
  setup: (_, index) => ({ story: index % stories.length }),
  cluster: ({ story }) => ({ nodes: stories[story].nodes }),
  begin: (run, setup) => ({
    finish() {
      const story = stories[setup.story];
      const writer = new Writer(new Editors(run, isClass), story, Math.round(story.letters * share));
      story.tell(writer);
    },
  }),
});

export const LONG_TEXTS = {
  "text-typing": strategyFor(TYPING, false),
  "text-merging": strategyFor(MERGING, false),
  "text-start": strategyFor([typing(0, () => 0, 1100, 40)], false, 1),
};

export const LONG_CLASS_TEXTS = {
  "text-class-typing": strategyFor(TYPING, true),
  "text-class-merging": strategyFor(MERGING.toSpliced(2, 0, CROWD), true),
};
