// Finds two clients that were told that they hold one lock at the same time. It reads only requests and answers.

import { formatValue } from "../../judge/judge.js";
import { promisedBy } from "./class-table.js";

/** @typedef {import("../../judge/judge.js").Asked & { op: import("../../judge/rules/steps.js").Json, result: unknown }} Operation */

const RULE = "No two clients are told that they hold a lock at the same time.";

/** @param {Operation} operation */
const endOf = ({ result, return_ms }) => (typeof result === "boolean" ? Number(return_ms) : Infinity);

/**
 * A client's calls for a lock before a grant, if it had given back all that they had got it.
 * @param {Operation[]} history
 * @param {Operation} grant
 */
function settledBefore(history, { op, call_ms }) {
  const calls = history.filter(
    (it) => it.op.by === op.by && (it.op.acquire ?? it.op.release) === op.acquire && it.call_ms < call_ms,
  );
  const haveSucceeded = calls.every((it) => it.result === true && endOf(it) <= call_ms);
  return haveSucceeded && 2 * calls.filter((it) => "release" in it.op).length === calls.length ? calls : [];
}

/**
 * Until when a client can rely on a grant.
 * @param {Operation[]} history @param {Operation[]} grants those of this lock @param {Operation} grant @param {number} skew_ms
 */
function reliableUntil(history, grants, grant, skew_ms) {
  const { op, call_ms } = grant;
  const settled = settledBefore(history, grant);
  // The client's lease has begun after the last grant to another client.
  const earlier = grants.filter((it) => it.op.by !== op.by && endOf(it) <= call_ms);
  const begin_ms = Math.max(0, ...earlier.map((it) => it.call_ms));
  const ends = history.map((it) => {
    if (it.op.heartbeat === op.by) return 0;
    if (it.op.by !== op.by || settled.includes(it)) return Infinity;
    // A client that waits may become the victim of a deadlock. It may still wait for another lock since before this grant.
    const waits = "acquire" in it.op && it.result !== true;
    const mayEnd =
      (waits && it.op.acquire !== op.acquire) ||
      ((waits || it.op.release === op.acquire) && endOf(it) >= call_ms);
    const lease = promisedBy((it.op.timeout ?? Infinity) * 1000);
    return Math.min(
      mayEnd ? it.call_ms : Infinity,
      it.op.acquire === op.acquire ? Math.max(it.call_ms, begin_ms) + lease - skew_ms : Infinity,
    );
  });
  return Math.min(...ends);
}

/** @param {Operation[]} all @param {number} skew_ms by how much the nodes' clocks differ */
export function twoHolders(all, skew_ms) {
  const history = all.filter(({ op }) => typeof op === "object" && op !== null);
  const granted = history.filter(({ op, result }) => "acquire" in op && result === true);
  for (const first of granted) {
    const grants = granted.filter(({ op }) => op.acquire === first.op.acquire);
    const later = grants.filter((it) => it.op.by !== first.op.by && endOf(it) >= endOf(first));
    const until_ms = later.length > 0 ? reliableUntil(history, grants, first, skew_ms) : 0;
    const second = later.find(
      (it) =>
        endOf(it) < until_ms &&
        (it.call_ms >= endOf(first) || endOf(it) < reliableUntil(history, grants, it, skew_ms)),
    );
    if (!second) continue;
    const [one, other] = [first, second].map(({ op }) => op.by);
    const text = `Both ${one} and ${other} were told that they hold ${formatValue(first.op.acquire)}. ${one} had not released it, and no timeout had passed.`;
    return { rule: RULE, text, operation: second };
  }
  return null;
}
