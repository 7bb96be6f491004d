// Finds what answers a question. It uses no browser. The page fetches this file when the search first opens.
//
// A question is read as a list of ideas. "Why does 2PC block, but not Paxos?" has four: the term "two-phase commit",
// "block" or a synonym, "not", and the system Paxos. An entry gets its BM25 score for each idea. The sum is multiplied
// by the share of the question that the entry covers, so a section on all of it beats one that repeats a single word.

import MiniSearch from "minisearch";
import { inSlices, nextTask } from "../../lib/tasks.js";
import { withFunctions } from "./functions.js";
import { isAside } from "./passages.js";
import { Language, wordsOf } from "./words.js";

/** @import { Entry, Index } from "./index.js" */

/** The tokens that can stand for one idea of a question, with their weights. @typedef {[token: string, weight: number][]} Idea */
/** `passage` is the one that fits best, and `href` opens the entry there. @typedef {{ entry: Entry, href: string, passage: string }} Hit */

const RESULTS_MAX = 8;
/** A result needs this share of the best result's score. */
const SCORE_SHARE_MIN = 0.15;
/** Longer questions are cut, in characters. */
const QUESTION_MAX = 300;
/** What a match counts, beside 1 for a word of the question. */
const WEIGHT = { name: 1.2, partOfName: 0.3, synonym: 0.9, pair: 0.5, context: 0.25, aside: 0.6 };
const BM25 = { k: 1.8, b: 0.6, d: 0.2 };
/** An entry covers an idea in full if it has this share of the best score for it. */
const COVERS = 0.4;
/** Factors on a score. A section explains, while a definition is short, and matches too easily. */
const KIND = { section: 1.2, table: 1.1, page: 1, run: 1, variant: 0.7, term: 0.8 };
/** Factors for an entry of a system that the question names, for one that only mentions it, and for the open one. */
const SYSTEM = { named: 2.5, mentioned: 2, open: 1.1 };
/** Factors for each better hit with the same title, and of the same kind. So the first hits are different answers. */
const REPEATED = { title: 0.7, kind: 0.85 };

export class Finder {
  /** Indexes the entries without blocking the user's keys. @param {Index} index */
  static async of(index) {
    const documents = index.entries.map(documentOf);
    const finder = new Finder(index, documents.map(({ text, context }) => `${text} ${context}`).join(" "));
    await nextTask();
    for await (const document of inSlices(documents)) finder.index.add(document);
    return finder;
  }

  /** @param {Index} index @param {string} all the text of all entries */
  constructor({ entries, functions, vocabulary: { filler, comparing, synonyms, systems } }, all) {
    this.entries = entries;
    this.functions = functions;
    this.comparing = new Set(comparing.split(" "));
    this.terms = entries.flatMap((entry) =>
      entry.meanings
        ? { entry, names: [entry.title, ...entry.meanings.flatMap(({ also = [] }) => also)] }
        : [],
    );
    // The first character of a token tells a term, a system and a mere synonym apart.
    const groups = Object.fromEntries([
      ...this.terms.map(({ names }, k) => [`=${k}`, names]),
      ...Object.entries(systems).map(([system, names]) => [`@${system}`, names]),
      ...synonyms.map((phrases, k) => [`~${k}`, phrases]),
    ]);
    this.language = new Language(`${filler} ${comparing}`, groups, all);
    this.index = new MiniSearch({
      fields: ["text", "context"],
      tokenize: (text) => this.language.tokensOf(text),
      searchOptions: { tokenize: (token) => [token], boost: { context: WEIGHT.context }, bm25: BM25 },
    });
  }

  /**
   * Returns the best hits, the words of the question that no entry has, and those that were taken for typos.
   * @param {string} question
   * @param {string} [open] the protocol that is open; its entries win a close race
   * @returns {{ found: Hit[], unknown: string[], typos?: [typed: string, read: string][] }}
   */
  find(question, open = "") {
    const inText = this.findInText(question, open);
    const found = withFunctions(inText.found, this, question.slice(0, QUESTION_MAX), open);
    // A name's parts need not be words of the text, so none of them is unknown.
    return found.length > inText.found.length ? { ...inText, found, unknown: [] } : inText;
  }

  /**
   * @param {string} question
   * @param {string} open
   * @returns {ReturnType<Finder["find"]>}
   */
  findInText(question, open) {
    const typed = wordsOf(question.slice(0, QUESTION_MAX));
    const unfinished = /\w$/.test(question) ? typed.length - 1 : -1;
    const known = typed.map((word, k) => this.language.corrected(word, k === unfinished));
    const unknown = [...new Set(typed.filter((_, k) => known[k].length === 0))];
    const words = known.flat();
    const stems = this.language.stemsOf(words);
    // A question that is mostly about something else has no answer here.
    if (stems.length < unknown.length) return { found: [], unknown };
    const { ideas, systems, subject, phrases } = this.read(stems);
    const pairs = this.language.pairsOf(stems).map((pair) => /** @type {Idea} */ ([[pair, WEIGHT.pair]]));
    // A comparison that has only one of its two sides is no answer.
    const compares = words.some((word) => this.comparing.has(word));
    const [scores, factors] = [this.scores(ideas, pairs, compares ? 2 : 1), this.factors(systems, open)];
    const ranked = varied(this.entries.map((entry, id) => ({ entry, score: scores[id] * factors[id] })));
    // If no entry compares the two terms, their definitions do.
    const sides = ideas.flatMap(([[token]]) => this.termOf(token) ?? []);
    if (compares && sides.length === 2 && ideas.length === 2) ranked.splice(1, 0, ...sides);
    // A short question with a name such as "Merkle tree" is mostly about that, even if no section uses the name.
    else if (ideas.length <= 2) ranked.splice(2, 0, ...phrases);
    const terms = this.termsNamed(words, subject).filter((term) => fits(term, systems));
    // A definition says what a thing is. The section that teaches it, and its run, say why.
    const reasons = words.includes("why") ? terms.flatMap((term) => this.linkedBy(term, systems)) : [];
    const homes = subject.length === 0 && systems.length === 1 ? this.homeOf(systems[0]) : [];
    const best = [...new Set([...terms, ...reasons.slice(0, 2), ...homes, ...ranked])];
    const found = best.slice(0, RESULTS_MAX).map((entry) => this.hitOf(entry, [...ideas, ...pairs]));
    // A word that was only completed, or split into its parts, is no typo.
    const typos = [...new Map(typed.map((word, k) => [word, known[k].join("")]))];
    return { found, unknown, typos: typos.filter(([word, read]) => read && !read.startsWith(word)) };
  }

  /** The entries to which a term's meanings link. @param {Entry} term @param {string[]} systems those that the question names */
  linkedBy({ meanings = [] }, systems) {
    return meanings
      .flatMap(({ taught, see }) => [taught?.href.replace(/&answer=.*/, ""), see])
      .flatMap((link) => this.entries.filter((entry) => entry.href === link && fits(entry, systems)));
  }

  /** The entry that says what a system is for, if it has one. @param {string} system */
  homeOf(system) {
    return this.entries.filter(({ kind, systems }) => kind === "table" && systems.includes(system));
  }

  /**
   * Returns a question's ideas, the systems that it names, its stems without their names, and the terms that it names
   * with several words.
   * @param {string[]} stems
   */
  read(stems) {
    const spans = this.language.spansIn(stems);
    const names = spans.filter(({ token }) => token[0] !== "~");
    const systems = [...new Set(names.flatMap(({ token }) => (token[0] === "@" ? [token.slice(1)] : [])))];
    /** By their words, so that a repeated one counts once. @type {Map<string, Idea>} */
    const ideas = new Map();
    const subject = [];
    const phrases = [];
    for (let at = 0, end = 0; at < stems.length; at = end) {
      // The longest phrase wins: "read committed" does not name the term "committed".
      end = Math.max(at + 1, ...spans.filter(({ from }) => from === at).map(({ to }) => to));
      const own = stems.slice(at, end);
      const all = names.filter(({ from, to }) => from === at && to === end);
      // In Paxos, "sequence number" names the ballot, and not the term of PBFT.
      const fitting = all.filter(({ token }) => fits(this.termOf(token) ?? { systems }, systems));
      const named = fitting.length > 0 ? fitting : all;
      if (own.length > 1) phrases.push(...fitting.flatMap(({ token }) => this.termOf(token) ?? []));
      const synonyms = spans.filter(({ token, from, to }) => token[0] === "~" && from <= at && end <= to);
      if (named.length === 0 || named.some(({ token }) => token[0] === "=")) subject.push(...own);
      // "In Raft" only says where to look, and a chapter on Raft hardly names it. But several systems are compared.
      else if (systems.length === 1 && own.length < stems.length) continue;
      // "Dies" is a rare word here, but says no more than "crashes".
      const common = (/** @type {string} */ stem) =>
        Math.min(1, this.rarity(synonyms[0]?.token ?? stem) / this.rarity(stem));
      const idea = [
        ...named.map(({ token }) => [token, WEIGHT.name * Math.cbrt(own.length)]),
        ...own.map((stem) => [stem, own.length > 1 ? WEIGHT.partOfName : common(stem)]),
        ...synonyms.map(({ token }) => [token, WEIGHT.synonym]),
      ];
      ideas.set(`${own}`, /** @type {Idea} */ (idea));
    }
    return { ideas: [...ideas.values()], systems, subject, phrases };
  }

  /** @param {string} token */
  termOf(token) {
    return this.terms.find((_, k) => token === `=${k}`)?.entry;
  }

  /** The terms that a question only names, as in "What is a term in Raft?". @param {string[]} words @param {string[]} subject */
  termsNamed(words, subject) {
    const having = (/** @type {(name: string[]) => boolean} */ fits) =>
      this.terms.filter(({ names }) => names.map(wordsOf).some(fits)).map(({ entry }) => entry);
    const isSubject = (/** @type {string[]} */ name) => `${this.language.stemsOf(name)}` === `${subject}`;
    // "Commit" and "committed" have one stem, so the word as it was typed comes first.
    return [
      ...having((name) => `${name}` === `${words}`),
      ...having((name) => isSubject(name) && `,${words},`.includes(`,${name},`)),
      ...having((name) => isSubject(name) && name.length === subject.length),
    ];
  }

  /** @param {string} token */
  rarity(token) {
    return Math.log(1 + this.entries.length / (1 + this.index.search(token).length));
  }

  /** Returns each entry's score for one idea. @param {Idea} idea */
  scoresFor(idea) {
    const scores = this.entries.map(() => 0);
    for (const [token, weight] of idea)
      for (const { id, score } of this.index.search(token)) scores[id] = Math.max(scores[id], weight * score);
    return scores;
  }

  /** @param {Idea[]} ideas @param {Idea[]} pairs @param {number} strictness the power of the covered share */
  scores(ideas, pairs, strictness) {
    const all = [...ideas, ...pairs].map((idea) => this.scoresFor(idea));
    const enough = ideas.map((_, k) => COVERS * Math.max(...all[k]));
    return this.entries.map((_, id) => {
      const covered = sum(enough.map((most, k) => Math.min(all[k][id], most))) / sum(enough);
      return sum(all.map((scores) => scores[id])) * covered ** strictness;
    });
  }

  /** @param {string[]} named the systems that the question names @param {string} open */
  factors(named, open) {
    const mentions = this.scoresFor(named.map((system) => [`@${system}`, 1]));
    return this.entries.map(({ kind, systems }, id) => {
      if (named.length === 0) return KIND[kind] * (systems.includes(open) ? SYSTEM.open : 1);
      if (named.some((system) => systems.includes(system))) return KIND[kind] * SYSTEM.named;
      return KIND[kind] * (mentions[id] > 0 || systems.length === 0 ? SYSTEM.mentioned : 1);
    });
  }

  /** Chooses the passage. A rare idea counts more, and of equal passages the first wins. @param {Entry} entry @param {Idea[]} ideas */
  hitOf(entry, ideas) {
    const { kind, href, passages, step } = entry;
    const scores = passages.map((passage) => {
      const tokens = new Set(this.language.tokensOf(passage));
      const worth = (/** @type {Idea[number]} */ [token, weight]) =>
        tokens.has(token) ? weight * this.rarity(token) : 0;
      return sum(ideas.map((idea) => Math.max(...idea.map(worth)))) * (isAside(passage) ? WEIGHT.aside : 1);
    });
    const best = scores.indexOf(Math.max(...scores));
    const place = kind === "section" ? `&answer=${best}` : step ? `&step=${step}` : "";
    return { entry, href: href + place, passage: passages[best] };
  }
}

/**
 * Repeated words count more, but many matches of one word still level off, as they would not in a field of their own.
 * The other steps of a section are a step's context. Only its first step has the title among its keywords.
 * What a figure with a bug tells is context too: “Term 2 has two leaders” must not be the best answer about Raft.
 * @param {Entry} entry
 * @param {number} id
 * @param {Entry[]} entries
 */
function documentOf(entry, id, entries) {
  const { kind, title, place, keywords, change, passages, text, context } = entry;
  const section =
    kind === "section" ? entries.filter((each) => each.place === place && each.title === title) : [];
  const { broken = [], sound = [] } = Object.groupBy(passages, (each) =>
    each.startsWith("With a deliberate bug:") ? "broken" : "sound",
  );
  const rule = kind === "variant" ? change : "";
  return {
    id,
    text: [title, kind === "section" ? "" : title, keywords, keywords, rule, ...sound, text].join(". "),
    context: [context, ...broken, ...section.flatMap((each) => (each === entry ? [] : each.passages))].join(
      ". ",
    ),
  };
}

/** "Does Paxos need a leader?" does not ask for Raft's term. @param {{ systems: string[] }} entry @param {string[]} named the question's systems */
const fits = ({ systems }, named) => !systems[0] || !named[0] || systems.some((each) => named.includes(each));

/** Returns the entries that are good enough, the best first. @param {{ entry: Entry, score: number }[]} scored */
function varied(scored) {
  const least = SCORE_SHARE_MIN * Math.max(...scored.map(({ score }) => score));
  const left = scored.filter(({ score }) => score > least);
  const chosen = [];
  while (left.length > 0 && chosen.length < RESULTS_MAX) {
    const [{ entry }] = left.sort((a, b) => b.score - a.score).splice(0, 1);
    chosen.push(entry);
    for (const other of left)
      if (other.entry.kind === entry.kind)
        other.score *= REPEATED[other.entry.title === entry.title ? "title" : "kind"];
  }
  return chosen;
}

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
