// The rules of elections for the class `RaftNode`.

import { BrokenRule, entryOf, keyOf, majorityOf } from "../../judge/rules/monitor.js";
import { RULES as SHARED } from "./index.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/rules/monitor.js").Clue} Clue */
/** @typedef {import("./class-logs.js").Fields} Fields */

const RULES = {
  ...SHARED,
  elected: "A node leads only after a majority has voted for it in this term.",
  oneLeader: "A term has at most one leader.",
};

/** For so long after it has heard from a leader, a node may refuse all candidates, in milliseconds of its clock. */
const LOYAL_MS = 1000;

/** @param {Fields["log"]} log */
const lastTerm = (log) => log.at(-1)?.[0] ?? 0;
/** @param {Fields["log"]} log */
const endOf = (log) => `index ${log.length} in term ${lastTerm(log)}`;

class Voter {
  /** @type {Map<number, number>} its vote in each term */
  votes = new Map();
  /** @type {Map<string, Fields["log"]>} for each term and node that `voted_for` has named, its log at that moment */
  recorded = new Map();
  /** @type {Set<string>} each term and candidate to which it has said yes, without setting `voted_for` */
  unrecorded = new Set();
  /** @type {Map<number, Fields["log"]>} its log in each term in which it was a candidate */
  candidacies = new Map();
  /** @type {Map<number, Clue>} its last change of state in each term */
  lastChanges = new Map();
  /** @type {Map<string, string>} for each term and peer, its first call as a candidate */
  firstCalls = new Map();
  /** @type {Set<number>} the calls that ask for a vote. Others may only ask whether it could win. */
  requests = new Set();
  heard_ms = -Infinity;
}

export class Elections {
  /** @type {Map<number, number>} the leader of each term */
  leaders = new Map();
  /** Whether a node has voted for another, or has been asked whether it would. */
  hasVote = false;

  /** @param {Fields[]} fields those of all nodes, kept up to date by the monitor */
  constructor(fields) {
    this.fields = fields;
    this.majority = majorityOf(fields.length);
    this.voters = fields.map(() => new Voter());
  }

  /** Judges a change of a node's fields. @param {Step} step @param {Fields} old @param {number} note */
  take(step, old, note) {
    const id = step.node;
    const voter = this.voters[id];
    const { role, term, vote, log } = this.fields[id];
    const clue = { note, at: ["self.voted_for"] };
    if (role !== old.role || term !== old.term) voter.lastChanges.set(term, { step, note });
    if (vote !== null) entryOf(voter.recorded, `${term} ${vote}`, () => log);
    // An entry of this term puts all of its other candidates behind.
    if (vote === null && old.vote !== null && term === old.term && lastTerm(log) < term && this.isBound(id))
      throw new BrokenRule(
        RULES.oneVote,
        `lost its self.voted_for in term ${term}, in which it had voted for node ${voter.votes.get(term)}. So it could vote again`,
        clue,
      );
    if (role !== "follower" && vote === id && !voter.candidacies.has(term)) {
      voter.candidacies.set(term, log);
      this.addVote(id, term, id, clue);
    }
    if (role === "leader" && this.leaders.get(term) !== id) this.checkElected(id, old, note);
    if (role === "leader" || old.role === "leader") voter.heard_ms = step.clock_ms;
  }

  /** Finds the requests for votes among a step's calls. @param {Step} step */
  takeCalls({ node: id, sent, message: input }) {
    const { candidacies, firstCalls, requests } = this.voters[id];
    const { term: own } = this.fields[id];
    if (input.answer && own === 0) this.hasVote = true;
    for (const { to, message } of sent) {
      if (message.type !== "vote" || message.term !== own || !message.call || !candidacies.has(own)) continue;
      const { number, ...call } = message.call;
      if (entryOf(firstCalls, `${own} ${to}`, () => keyOf(call)) === keyOf(call)) requests.add(number);
    }
  }

  /** Whether a node's vote is final. A candidate that has given up may vote for another. @param {number} id @param {number} term */
  isBound(id, term = this.fields[id].term) {
    const vote = this.voters[id].votes.get(term);
    const hasGivenUp = this.fields[id].role === "follower" && this.leaders.get(term) !== id;
    return vote !== undefined && !(vote === id && hasGivenUp);
  }

  /** @param {number} id @param {number} term @param {number} candidate @param {Clue} clue */
  addVote(id, term, candidate, clue) {
    const { votes } = this.voters[id];
    if (this.isBound(id, term) && votes.get(term) !== candidate) {
      const action = `voted for node ${votes.get(term)} and then for node ${candidate} in term ${term}`;
      throw new BrokenRule(RULES.oneVote, action, clue);
    }
    votes.set(term, candidate);
    this.hasVote ||= candidate !== id;
  }

  /** @param {number} id @param {number} term */
  countVotes(id, term) {
    const isFor = (/** @type {Voter} */ { votes, recorded }) =>
      votes.has(term) ? votes.get(term) === id : recorded.has(`${term} ${id}`);
    return this.voters.filter(isFor).length;
  }

  /** @param {number} id @param {Fields} old @param {number} note */
  checkElected(id, old, note) {
    const { term } = this.fields[id];
    const count = this.countVotes(id, term);
    const rival = this.leaders.has(term) ? [`Node ${this.leaders.get(term)} leads term ${term} too`] : [];
    const clue = { note, at: ["call of become_leader", "self.state"] };
    if (count >= this.majority && rival.length === 0) return void this.leaders.set(term, id);
    if (count >= this.majority) throw new BrokenRule(RULES.oneLeader, `became leader. ${rival[0]}`, clue);
    if (old.role === "leader")
      throw new BrokenRule(
        RULES.elected,
        `moved on from term ${old.term} to term ${term}, and stayed leader`,
        { note, at: ["self.current_term"] },
      );
    const asked = Math.max(0, ...this.voters[id].candidacies.keys());
    const careless = this.voters.findIndex(({ unrecorded }) => unrecorded.has(`${term} ${id}`));
    const action = [
      `became leader of term ${term} with ${count} of the ${this.majority} votes that it needs`,
      ...(asked > 0 && asked < term
        ? [`It had asked for votes in term ${asked}, and its term changed while it waited for them`]
        : []),
      ...(careless >= 0 ? [`Node ${careless} said yes, but did not set self.voted_for`] : []),
      ...rival,
    ];
    throw new BrokenRule(RULES.elected, action.join(". "), clue);
  }

  /**
   * Judges a voter's answer. Its method may have waited, so the node's term may have changed since the request came.
   * @param {Step} step @param {Json} note @param {number} formerTerm the term before the request came
   */
  checkVote({ node: id, clock_ms }, { caller, request, answer: { granted }, method, note }, formerTerm) {
    const { term, number } = request;
    const [voter, fields] = [this.voters[id], this.fields[id]];
    const theirs = this.voters[caller].candidacies.get(term);
    if (!theirs || !this.voters[caller].requests.has(number)) return;
    const clue = { note, at: [method] };
    if (granted && fields.vote === caller && (formerTerm > term || fields.term < term)) {
      const action = `is in term ${fields.term}, but voted for a candidate of term ${term}`;
      throw new BrokenRule(fields.term > term ? RULES.oldTerm : RULES.term, action, clue);
    }
    const recorded = voter.recorded.get(`${term} ${caller}`);
    if (granted && !recorded) return void voter.unrecorded.add(`${term} ${caller}`);
    const own = recorded ?? fields.log;
    const isBehind = (lastTerm(theirs) - lastTerm(own) || theirs.length - own.length) < 0;
    const logs = `The candidate's log ends at ${endOf(theirs)}, and its own at ${endOf(own)}`;
    if (recorded && granted !== false) {
      // A follower may also note its leader in `voted_for`.
      const hasWon = this.leaders.get(term) === caller;
      if (isBehind && !hasWon)
        throw new BrokenRule(RULES.upToDate, `voted for node ${caller}. ${logs}`, clue);
      if (!hasWon || !voter.votes.has(term)) this.addVote(id, term, caller, clue);
      return;
    }
    if (fields.term !== term || isBehind || voter.votes.has(term) || this.leaders.has(term)) return;
    const refused = `refused node ${caller} in term ${term}`;
    if (fields.vote === null && clock_ms - voter.heard_ms > LOYAL_MS)
      throw new BrokenRule(RULES.grant, `${refused}. ${logs}`, clue);
    const isOld = fields.vote !== null && !this.voters[fields.vote].candidacies.has(term);
    if (isOld && formerTerm < term)
      throw new BrokenRule(RULES.grant, `${refused}. Its self.voted_for is from an earlier term`, clue);
  }

  /** Explains why no candidate has won yet, if the votes show it. @returns {import("../../judge/rules/monitor.js").Waiting | null} */
  waiting() {
    if (this.leaders.size > 0) return null;
    const candidacies = this.voters.flatMap(({ candidacies }, id) =>
      [...candidacies.keys()].map((term) => ({ id, term, count: this.countVotes(id, term) })),
    );
    const won = candidacies.find(({ count }) => count >= this.majority);
    if (won)
      return {
        text: `Node ${won.id} got ${won.count} of ${this.fields.length} votes in term ${won.term}, but did not become leader. Does the code that counts the votes get the replies, and read the key that the voter writes? Compare the two.`,
        clue: { ...this.voters[won.id].lastChanges.get(won.term), at: ["start_election"] },
      };
    // A candidate that calls nobody may be a follower again within the same step.
    const id = this.fields.findIndex(({ vote }, node) => vote === node);
    if (this.hasVote || id < 0) return null;
    const { term } = this.fields[id];
    return {
      text: `Node ${id} was a candidate in term ${term}, but its peer has not voted. The candidate must reach it with call_peer, and the voter must set self.voted_for.`,
      clue: { step: this.voters[id].lastChanges.get(term)?.step, within: "request_vote" },
    };
  }
}
