// A few replicas of one text, and the network between them.

import { TextLab } from "../../wasm/text.js";

/** @typedef {{ to: number, change: number }} Flight a change on its way to a replica */

/**
 * A ready example. All replicas begin with the text `start`, and then make their edits concurrently.
 * @typedef {object} Script
 * @property {string} label
 * @property {number} sites
 * @property {string[]} words the merge is good if each of these words stays whole
 * @property {string} [start]
 * @property {Edit[]} edits
 */

/**
 * Replica `at` removes letters, or types a text letter by letter, each after or before the previous one.
 * @typedef {{ at: number, place?: number, remove?: number, text?: string, backwards?: boolean }} Edit
 */

export class Session {
  /** Whether changes are delivered as they are made. */
  connected = false;
  /** In the order in which they were sent. @type {Flight[]} */
  flights = [];

  /** @param {string} algorithm @param {number} sites */
  constructor(algorithm, sites) {
    this.lab = new TextLab(algorithm, sites);
    this.sites = sites;
  }

  /** @param {number} at @param {number} index in Unicode scalars @param {number} deleted @param {string} text */
  edit(at, index, deleted, text) {
    for (const change of this.lab.replace(at, index, deleted, text))
      for (let to = 0; to < this.sites; to++) if (to !== at) this.flights.push({ to, change });
    if (this.connected) this.deliverAll();
  }

  /** Delivers the in-flight change with index `k`. @param {number} k */
  deliver(k) {
    const [{ to, change }] = this.flights.splice(k, 1);
    this.lab.deliver(to, change);
  }

  deliverAll() {
    while (this.flights.length > 0) this.deliver(0);
  }

  /** Delivers each change twice, in random order. A replica holds back changes that arrive early. */
  shuffle() {
    this.flights.push(...this.flights);
    while (this.flights.length > 0) this.deliver(Math.floor(Math.random() * this.flights.length));
  }

  /** @param {boolean} connected */
  connect(connected) {
    this.connected = connected;
    if (connected) this.deliverAll();
  }

  /** @param {Script} script */
  run({ start = "()", edits }) {
    this.type({ at: 0, place: 0, text: start });
    this.deliverAll();
    for (const edit of edits) this.type(edit);
    this.deliverAll();
  }

  /** Applies an edit. Its default position is after the opening bracket. @param {Edit} edit */
  type({ at, place = 1, remove = 0, text = "", backwards = false }) {
    if (remove > 0) this.edit(at, place, remove, "");
    [...text].forEach((letter, k) => this.edit(at, backwards ? place : place + k, 0, letter));
  }
}

/** @type {Script[]} */
export const SCRIPTS = [
  {
    label: "Two people type at the same place",
    sites: 2,
    words: ["Hello", "World"],
    edits: [
      { at: 0, text: "Hello" },
      { at: 1, text: "World" },
    ],
  },
  {
    label: "Two people type backwards",
    sites: 2,
    words: ["Hello", "World"],
    edits: [
      { at: 0, text: "olleH", backwards: true },
      { at: 1, text: "dlroW", backwards: true },
    ],
  },
  {
    label: "Three people type at the same place",
    sites: 3,
    words: ["milk", "eggs", "bread"],
    edits: [
      { at: 0, text: "milk" },
      { at: 1, text: "eggs" },
      { at: 2, text: "bread" },
    ],
  },
  {
    label: "One deletes a word while the other types in it",
    sites: 2,
    words: ["not"],
    start: "(wrong)",
    edits: [
      { at: 0, remove: 5 },
      { at: 1, place: 3, text: "not" },
    ],
  },
  {
    label: "One person types 120 letters backwards",
    sites: 2,
    words: [],
    edits: [{ at: 0, text: "x".repeat(120), backwards: true }],
  },
];
