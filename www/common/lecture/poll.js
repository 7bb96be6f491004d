// Counts the votes on a question. A browser has a new random id for each question, and can change its vote.

import { bytesToHex, randomBytes } from "@noble/hashes/utils.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";

/** `number` grows with each change of the vote. @typedef {{ poll: string, voter: string, number: number, answer: number }} Vote */

const ID_BYTES = 8;
const VOTES_MAX = 10_000;

export const randomId = () => bytesToHex(randomBytes(ID_BYTES));

/** Returns the vote in a value, or null if it is none for this poll. @param {unknown} value @param {string} poll @returns {Vote | null} */
export function readVote(value, poll) {
  const { poll: its, voter, number, answer } = fieldsOf(value);
  const hasVoter = typeof voter === "string" && voter.length === 2 * ID_BYTES;
  return its === poll && hasVoter && isInteger(number) && isInteger(answer)
    ? { poll, voter, number, answer }
    : null;
}

/** @param {Vote | null} last this browser's vote in the poll @param {string} poll @param {number} answer @returns {Vote} */
export const nextVote = (last, poll, answer) => ({
  poll,
  voter: last?.voter ?? randomId(),
  number: (last?.number ?? 0) + 1,
  answer,
});

export class Poll {
  /** The voter of each connection. @type {Map<string, string>} */
  voters = new Map();
  isOpen = true;

  /** @param {string} id @param {number} answers how many the question offers @param {Vote[]} [votes] from before a reload */
  constructor(id, answers, votes = []) {
    this.id = id;
    this.answers = answers;
    this.votes = new Map(votes.map((vote) => [vote.voter, vote]));
  }

  /** Ignores an invalid, late or replayed vote, and a second voter on one connection. @param {unknown} value @param {string} connection */
  add(value, connection) {
    const vote = readVote(value, this.id);
    if (!vote || !this.isOpen || vote.answer < 0 || vote.answer >= this.answers) return;
    const { votes, voters } = this;
    if ((voters.get(connection) ?? vote.voter) !== vote.voter || voters.size >= VOTES_MAX) return;
    voters.set(connection, vote.voter);
    if (vote.number > (votes.get(vote.voter)?.number ?? 0)) votes.set(vote.voter, vote);
  }

  get counts() {
    const counts = Array.from({ length: this.answers }, () => 0);
    for (const { answer } of this.votes.values()) counts[answer]++;
    return counts;
  }
}
