// The rules of Raft for the class `RaftNode`. The learner chooses the messages, so these rules read the fields that the
// driver notes. This file has the rules of terms. class-votes.js and class-logs.js have the others.

import { BrokenRule, errorsOf } from "../../judge/rules/monitor.js";
import { Logs } from "./class-logs.js";
import { Elections } from "./class-votes.js";
import { Progress } from "./progress.js";
import { RULES as SHARED } from "./index.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./class-logs.js").Fields} Fields */

const RULES = { ...SHARED, sender: "Only the leader of a term sends appends in that term." };

/** @type {import("./progress.js").Jobs} */
const JOBS = {
  timer: "run",
  voter: "handle_request_vote",
  candidate: "request_vote",
  leader: "send_append_entries",
  follower: "handle_append_entries",
  commit: "advance_commit",
  request: "replicate_command",
};

/** A leader may ignore a reply that takes longer than this, in milliseconds of its clock. */
const PROMPT_MS = 15;
/** It must step down so long after so many prompt replies have named a higher term. */
const STEP_DOWN = { ms: 80, replies: 3 };

class RaftNode {
  /** The term before each call came, by its caller and number. @type {Map<string, number>} */
  formerTerms = new Map();
  /** Its latest append to each peer. @type {Map<number | null, { number: number, clock_ms: number }>} */
  appends = new Map();
  /** The replies that have named a higher term than the one that it leads. @type {{ term: number, clock_ms: number }[]} */
  warnings = [];
  /** Its clock in the step before. All timers up to that time have fired. */
  awake_ms = 0;
}

class Cluster {
  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
  constructor({ nodes }) {
    this.nodes = Array.from({ length: nodes }, () => new RaftNode());
    /** @type {Fields[]} */
    this.fields = this.nodes.map(() => ({ role: "follower", term: 0, vote: null, commit: 0, log: [] }));
    this.elections = new Elections(this.fields);
    this.logs = new Logs(this.fields, this.elections.leaders);
    this.progress = new Progress(this.fields.map(stateOf), JOBS);
  }

  /** @param {Step} step */
  take(step) {
    const { node: id, message, from, notes, clock_ms } = step;
    const node = this.nodes[id];
    if (message.call) node.formerTerms.set(`${from} ${message.call.number}`, this.fields[id].term);
    if (message.type === "append_reply") this.takeReply(step);
    const before = this.fields[id];
    const isPreset = notes.some(({ kind }) => kind === "preset");
    const errors = errorsOf(notes, (note) => {
      if (note.kind === "state") this.takeState(step, note, isPreset);
      else if (note.kind === "call") this.checkSender(id, note);
      else if (note.kind === "success") this.logs.checkSuccess(note);
      else if (note.kind === "answer") this.takeAnswer(step, note);
    });
    if (errors.length > 0) throw errors[0];
    // A new leader may reset `match_index` peer by peer, so only the end of a step counts.
    const last = notes.findLast(({ kind }) => kind === "state");
    if (last?.role === "leader") this.logs.checkMatches(step, before, last.note);
    for (const { to, message } of step.sent)
      if (message.type === "append") node.appends.set(to, { number: message.call?.number, clock_ms });
    node.awake_ms = clock_ms;
    this.elections.takeCalls(step);
    this.progress.take(step);
  }

  /** @param {Step} step @param {Json} note @param {boolean} isPreset */
  takeState(step, { role, term, vote, commit, applied, matches, note, ...change }, isPreset) {
    const id = step.node;
    const old = this.fields[id];
    const log = change.log ? this.logs.changed(old.log, change, note) : old.log;
    this.fields[id] = { role, term, vote, commit, applied, matches, log };
    this.progress.states[id] = stateOf(this.fields[id]);
    if (role !== "leader") this.nodes[id].warnings = [];
    if (isPreset) return;
    if (term < old.term)
      throw new BrokenRule(RULES.term, `went back from term ${old.term} to term ${term}`, {
        note,
        at: ["self.current_term"],
      });
    this.elections.take(step, old, note);
    this.logs.take(step, old, note);
  }

  /** @param {Step} step */
  takeReply({ node: id, from, message: { term, asked, answer }, clock_ms }) {
    const { appends, warnings } = this.nodes[id];
    const { role, term: own } = this.fields[id];
    const append = appends.get(from);
    const isPrompt = append && append.number === answer?.number && clock_ms - append.clock_ms <= PROMPT_MS;
    if (role === "leader" && asked === own && term > own && isPrompt) warnings.push({ term, clock_ms });
  }

  /** @param {number} id @param {Json} note */
  checkSender(id, { term, names_term, note }) {
    const { warnings, awake_ms } = this.nodes[id];
    const fields = this.fields[id];
    const clue = { note, at: [JOBS.leader] };
    if (names_term && this.elections.leaders.get(term) !== id)
      throw new BrokenRule(RULES.sender, `is a ${fields.role}, and sent an append in term ${term}`, clue);
    const warning = warnings[STEP_DOWN.replies - 1];
    if (warning && awake_ms > warning.clock_ms + STEP_DOWN.ms)
      throw new BrokenRule(
        RULES.term,
        `still leads term ${fields.term}, although a reply has named term ${warning.term}`,
        clue,
      );
  }

  /** @param {Step} step @param {Json} note */
  takeAnswer(step, note) {
    const { caller, request, answer } = note;
    const { term } = this.fields[step.node];
    const formerTerm = this.nodes[step.node].formerTerms.get(`${caller} ${request.number}`) ?? term;
    if (request.type === "vote") return this.elections.checkVote(step, note, formerTerm);
    if (this.elections.leaders.get(request.term) !== caller) return;
    const clue = { note: note.note, at: [JOBS.follower] };
    const append = `an append of term ${request.term}`;
    if (term < request.term) throw new BrokenRule(RULES.term, `stayed in term ${term} after ${append}`, clue);
    if (formerTerm <= request.term) this.elections.voters[step.node].heard_ms = step.clock_ms;
    else if (answer.ok)
      throw new BrokenRule(RULES.oldTerm, `is in term ${term}, but agreed to ${append}`, clue);
  }
}

/** @param {Fields} fields @returns {import("./progress.js").State} */
const stateOf = ({ role, term, commit, log }) => ({
  ...{ role, term, commit, length: log.length },
  termAt: (index) => log[index - 1]?.[0] ?? 0,
});

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export function watchRaftClass(setup) {
  const cluster = new Cluster(setup);
  const { elections, progress } = cluster;
  const watcher = {
    take: cluster.take.bind(cluster),
    waiting: () => elections.waiting() ?? progress.waiting(),
    conditions: { ...progress.conditions, "a vote": () => elections.hasVote },
  };
  return Object.assign(watcher, { progress, hasDriver: true });
}
