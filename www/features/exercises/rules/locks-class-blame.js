// Finds the rule that a `DistributedLockManager` has broken, once no state fits its answers.

import { formatValue } from "../judge.js";
import { holdersOf } from "./locks-class-table.js";
import { BrokenRule } from "./monitor.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("./locks-class.js").Call} Call */
/** @typedef {import("./locks-class-table.js").Table} Table */

const RULES = {
  replicate: "A node decides a request only after Raft has committed it, in the order of the log.",
  same: "All nodes get the same locks and queues from the log, also after a restart.",
  acquire: "A free lock is granted, its holder can acquire it again, and all others wait.",
  release: "Only the holder releases a lock, as often as it has acquired it.",
  passOn: "A lock goes to the owner that has waited longest, as soon as it is free.",
  deadlock:
    "No cycle of waiting owners stays: a request that closes one leaves the queue, or another one does.",
  noDeadlock: "A request is refused only if it would close a cycle of owners that wait for each other.",
  expiry: "A lock with a timeout expires that many seconds after its grant, and no earlier.",
};

/** A wrong holder this soon after a release is the fault of that release. */
const AT_ONCE_MS = 50;

/** The methods of our starter that decide a call, and then the one that every design has. */
const DECIDERS = { acquire: ["_take", "acquire"], release: ["_give_back", "release"] };

/** @param {Call} call */
function formatAnswer({ op, end }) {
  const result = end?.note.result;
  return end
    ? `answered ${formatValue(op)} with ${result === null ? "None" : result ? "True" : "False"}`
    : `took ${formatValue(op)}`;
}

/** Blames the step that answered a call. @param {Call} call @param {string} rule @param {string} reason @param {string[]} [at] */
function blameCall(call, rule, reason, at = []) {
  const { step = call.step, note = {} } = call.end ?? {};
  const deciders = Reflect.get(DECIDERS, call.kind);
  const clue = { step, note: note.note, at: [...at, ...deciders], within: call.kind };
  return new BrokenRule(rule, `${formatAnswer(call)}${reason}`, clue);
}

/** @param {"deadlock" | "expiry"} kind @param {Call} call */
export function blameMistake(kind, call) {
  if (kind === "expiry")
    return blameCall(
      call,
      RULES.expiry,
      ", though the holder's timeout had passed more than a second before",
      ["_overdue"],
    );
  const closes = ". That request closed a cycle";
  if (call.end?.note.found_cycle === false)
    return blameCall(call, RULES.deadlock, `${closes}, which _detect_deadlock did not find`, [
      "_detect_deadlock",
    ]);
  const reason = `${closes}, but it stayed in the queue, and so did the others: each got its lock later`;
  return blameCall(call, RULES.deadlock, reason, ["self.lock_queues"]);
}

/** If another leader has served since the calls about a lock, their decisions have not reached it. @param {Call[]} calls @param {Step} step @param {string} later */
function blameReplication(calls, step, later) {
  const elsewhere = calls.filter(
    (it) => it.step.node !== step.node || it.step.started_ms !== step.started_ms,
  );
  const alone = elsewhere.filter(({ end }) => end?.isAlone && end.note.is_known);
  const call = alone.findLast((it) => it.kind === "acquire" && it.end?.note.result) ?? alone.at(-1);
  if (call)
    return blameCall(
      call,
      RULES.replicate,
      ` before a majority had stored anything about it. Later, node ${step.node} ${later}`,
      [call.kind],
    );
  const advice = "Each node must change its locks in raft.on_commit, and only by what the command says";
  return elsewhere.length > 0
    ? new BrokenRule(RULES.same, `${later}. The leader had changed. ${advice}`, { within: "_apply" })
    : null;
}

/** Whether the leases of some calls can have ended a grant. @param {Call[]} calls */
const hasLease = (calls) => calls.some(({ lease }) => lease < Infinity);

/** @param {Call[]} all @param {Call} call its answer fits no state @param {Table[]} tables */
export function blameAnswer(all, call, tables) {
  const calls = all.filter((it) => it.lock === call.lock && it !== call);
  const step = call.end?.step ?? call.step;
  const holder = tables[0].locks[call.lock]?.owner;
  const reason = `, though ${holder ? `${holder} held the lock` : "the lock was free"}`;
  if (calls.some(({ term }) => term > call.term))
    return blameCall(call, RULES.replicate, `${reason}. Another node had become the leader`, [call.kind]);
  const rival = calls.find(
    ({ term, end }) => term === call.term && end?.note.result && end.step.at_ms >= call.at_ms,
  );
  if (rival && call.kind === "acquire")
    return blameCall(
      call,
      RULES.replicate,
      `${reason}. ${formatValue(rival.op)} was waiting for Raft when this request came`,
      [call.kind],
    );
  const earlier = blameReplication(calls, step, `${formatAnswer(call)}${reason}`);
  const isEarly = holder && hasLease(calls.filter(({ owner }) => owner === holder));
  return earlier ?? blameCall(call, isEarly ? RULES.expiry : Reflect.get(RULES, call.kind), reason);
}

/** @param {Call[]} all @param {Step} step @param {Record<string, string>} holders they fit no state @param {Table[]} tables */
export function blameHolders(all, step, holders, tables) {
  const differences = (/** @type {Table} */ table) =>
    Object.keys({ ...holders, ...table.locks }).filter((it) => holders[it] !== table.locks[it]?.owner);
  const [nearest] = [...tables].sort((a, b) => differences(a).length - differences(b).length);
  const [lock] = differences(nearest);
  const [actual, expected] = [holders[lock], holdersOf(nearest)[lock]];
  const fact = `${actual ?? "nobody"} held "${lock}". Expected: ${expected ?? "nobody"}`;
  const calls = all.filter((it) => it.lock === lock);
  const earlier = blameReplication(calls, step, `said that ${fact}`);
  const last = calls.at(-1);
  if (earlier || !last)
    return earlier ?? new BrokenRule(RULES.acquire, `said that ${fact}`, { within: "acquire" });
  const request = calls.findLast((it) => it.kind === "acquire" && it.owner === expected);
  const hasWaited = request && !request.end?.note.result;
  if (hasWaited && request.end?.note.found_cycle)
    return blameCall(request, RULES.noDeadlock, `, and reported a deadlock. Later, ${fact}`, [
      "_detect_deadlock",
    ]);
  if (request && hasLease(calls) && (last.kind === "acquire" || step.at_ms > last.at_ms + AT_ONCE_MS))
    return new BrokenRule(RULES.expiry, `said that ${fact}`, { within: "_grant_lock" });
  if (last.kind === "acquire") return blameCall(last, RULES.acquire, `. Then ${fact}`);
  const isPassedOn = hasWaited && last.owner !== expected && actual !== last.owner;
  return blameCall(
    last,
    isPassedOn ? RULES.passOn : RULES.release,
    `. Then ${fact}`,
    isPassedOn ? ["_pass_on"] : [],
  );
}
