// Invents what a Raft cluster has on its disks after several terms. A run that begins there needs no steps to get deep.

import { range } from "../../judge/generators/script.js";
import { majorityOf } from "../../judge/rules/monitor.js";

/** A node's term, and the terms of its entries. @typedef {{ term: number, log: number[] }} Disk */

/** @param {Disk} a @param {Disk} b */
const compareLogs = (a, b) => (a.log.at(-1) ?? 0) - (b.log.at(-1) ?? 0) || a.log.length - b.log.length;

/**
 * Plays terms by the rules of Raft, so that a correct design could have written these disks.
 * @param {import("../../judge/search/random.js").Random} random
 * @param {number} nodes
 * @param {number} longest the most entries that one leader adds
 * @returns {Disk[]}
 */
export function historyOf(random, nodes, longest) {
  /** @type {Disk[]} */
  const disks = range(nodes).map(() => ({ term: 0, log: [] }));
  // Terms also gain a digit.
  let term = random.pick([0, 0, 6, 96]);
  const terms = random.pick([1, 2, 2, 2, 3, 3, 4]);
  const longTerm = random.pick([0, 0, random.below(terms)]);
  let present = disks;
  for (const count of range(terms)) {
    term += 1 + random.below(2);
    const voters = random.some(present, majorityOf(nodes));
    const leader = voters.reduce((best, disk) => (compareLogs(best, disk) < 0 ? disk : best));
    const added = count === longTerm ? longest : 1 + random.below(random.pick([2, 3, Math.min(longest, 20)]));
    const log = (leader.log = [...leader.log, ...Array(added).fill(term)]);
    for (const disk of voters) disk.term = term;
    // The leader keeps none of its new entries to itself, a few, or many.
    const own = Math.min(added, random.pick([0, 2, 2, 8, 12, added >> 1, added >> 1, added]));
    for (const disk of present) {
      const most = log.length - own;
      const end = random.pick([0, random.below(most), most - 1, most, most, most, most]);
      if (end > 0 && disk.log[end - 1] !== log[end - 1])
        Object.assign(disk, { term, log: log.slice(0, end) });
    }
    // A leader that has failed often stays away.
    if (present.length > majorityOf(nodes) && random.chance(count === longTerm ? 80 : 30))
      present = present.filter((disk) => disk !== leader);
  }
  // A disk does not show its vote. So a majority moves on, and no term can get a second leader.
  for (const disk of random.some(disks, random.pick([majorityOf(nodes), nodes, nodes]))) disk.term = term + 1;
  return disks;
}
