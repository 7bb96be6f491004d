// What is happening among the replicas of PBFT, in one sentence, and what to watch for, in another.

import { capital, counted, duration, listed, nodesListed } from "../../lib/format.js";
import { clusterOf, primaryOf } from "./cluster.js";
import { isRefusal } from "./messages.js";
import { ENDLESS_MS, actionsOf, replicasOf } from "./words.js";
import { news } from "../common/telling.js";
import { said, subject } from "../common/words.js";

/** How long what has just happened is the headline, in virtual milliseconds. */
const FRESH_MS = 40;
/** For how long a refusal that a request waits behind is shown. */
const REFUSED_MS = 300;

/** @param {StageState} state @param {Details} [details] @returns {Headline} */
export function pbftHeadline(state, details) {
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return {
      headline: "Every replica is down",
      watch: "The replicas can go on when enough of them are up again.",
    };
  return (
    justHappened(state, details) ??
    viewChange(state, up) ??
    working(state, up) ??
    refusing(state, up) ??
    diverged(state) ??
    resting(state, up, details)
  );
}

/** What should not be missed. @param {StageState} state @param {Details} [details] @returns {Headline | null} */
function justHappened(state, details) {
  const { nodes, options } = state;
  const refused = news(state, "new_view_refused", FRESH_MS);
  if (refused)
    return {
      node: refused.node,
      headline: `Node ${refused.node} refuses to enter view ${factOf(refused).new_view_refused.view}`,
      watch:
        "The new view does not match the view changes. After a timeout, the replicas ask for another primary.",
    };
  const fetched = news(state, "state_fetched", FRESH_MS);
  if (fetched)
    return {
      node: fetched.node,
      headline: fetched.text,
      watch:
        options?.mutant === "single_checkpoint"
          ? "One replica was enough to confirm the digest of this state, and that one may be lying."
          : "Enough other replicas have confirmed the digest of this state.",
      step: "fetched",
    };
  const conduct = news(state, "conduct", FRESH_MS);
  const liar = nodes.find((node) => node.id === conduct?.node && node.conduct.length > 0);
  if (liar)
    return {
      node: liar.id,
      headline: `Node ${liar.id} misbehaves: it ${actionsOf(liar.conduct, details)}`,
      watch: tolerated(state),
    };
  const conflicts = disagreements(state);
  if (conflicts.length === 0) return null;
  const cluster = clusterOf(state.moment);
  const outcome = cluster.prepares_once
    ? "Any two certificates share an honest replica. It votes only once, so only one of the requests can get a certificate."
    : `${cluster.too_many_faults ? "With this many liars" : "With one rule left out"}, both requests can get a certificate.`;
  return {
    watched: conflicts.at(-1)?.node,
    headline: `Replicas disagree about request ${conflicts.length === 1 ? "number" : "numbers"} ${listed(conflicts.map(seqOf))}`,
    watch: `${conflicts[conflicts.length - 1].text}. ${outcome}`,
    step: "conflict",
  };
}

/** @param {TraceEvent} event a conflict @returns {number} */
const seqOf = (event) => factOf(event).conflict.seq;

/**
 * How replicas came to disagree about each number, as long as that is news. Two numbers are often reported in turn, so all
 * stay until nothing more is heard of any.
 * @param {StageState} state
 */
function disagreements({ recent, now }) {
  const heard = recent.filter((event) => event.name === "conflict");
  /** @type {Map<number, TraceEvent>} */
  const first = new Map();
  let until = now;
  for (const event of heard.reverse()) {
    if (until - event.at_ms >= FRESH_MS) break;
    until = event.at_ms;
    first.set(seqOf(event), event);
  }
  return [...first.values()].sort((a, b) => seqOf(a) - seqOf(b));
}

/** @param {StageState} state */
function faultyWords({ moment }) {
  const { faulty, replicas } = clusterOf(moment);
  return `${faulty} of ${replicas} replicas ${faulty === 1 ? "is" : "are"} faulty.`;
}

/** How many liars there are, against how many PBFT tolerates. @param {StageState} state */
function tolerated(state) {
  const { options, violation } = state;
  const { too_many_faults, tolerated: most } = clusterOf(state.moment);
  const have = faultyWords(state);
  if (too_many_faults)
    return `${have} PBFT tolerates ${most ? `only ${most}` : "none"} here, so agreement may break.`;
  if (violation && !options?.mutant) return have;
  return `${have} PBFT tolerates ${most} here${options?.mutant ? ", but one of its rules is left out" : ", so agreement holds"}.`;
}

/** @param {StageState} state @param {NodeSummary[]} up @returns {Headline | null} */
function viewChange(state, up) {
  const isPrimary = (/** @type {TraceEvent} */ event) => factOf(event).view_entered.primary;
  const begun = news(state, "view_entered", 2 * FRESH_MS, isPrimary);
  if (begun && !state.recent.some((event) => event.id > begun.id && event.name === "prepared"))
    return {
      node: begun.node,
      headline: `Node ${begun.node} begins view ${factOf(begun).view_entered.view} as its primary`,
      watch: takenOver(factOf(begun).view_entered, state),
      step: "begun",
    };
  const { left, isInVain } = leavers(state, up);
  if (left.length === 0 || isInVain) return null;
  const wanted = Math.max(...left.map((node) => node.glance.view));
  const there = left.filter((node) => node.glance.view === wanted);
  return {
    node: there[0].id,
    headline: `${subject(there, "wants", "want")} view ${wanted}`,
    watch: awaited(state, wanted, there),
    step: "wanted",
  };
}

/** What a new view begins with. @param {{ chosen: number, nulls: number }} begun @param {StageState} state */
function takenOver({ chosen, nulls }, { options }) {
  const kept = chosen - nulls;
  return said(
    kept > 0 &&
      `It carries over ${counted(kept, "prepared request")}, because a request that may have been executed must keep its number.`,
    nulls > 0 && `It leaves ${counted(nulls, "number")} empty.`,
    chosen === 0 &&
      (options?.mutant === "drops_prepared"
        ? "It carries over no request."
        : "No view change reports a prepared request, so none carries over."),
    options?.mutant === "drops_prepared"
      ? "It should keep every prepared request, but that rule is left out."
      : options?.mutant === "new_view_unchecked"
        ? "The backups should verify this, but that rule is left out."
        : "The backups verify this.",
  ).join(" ");
}

/** What a view is waiting for. @param {StageState} state @param {number} wanted @param {NodeSummary[]} there those who want it */
function awaited({ nodes, recent, options, moment }, wanted, there) {
  const quorum = clusterOf(moment).needed.view_changes;
  const primary = primaryOf(moment, wanted);
  const runs = nodes.filter((node) => node.glance.replica === primary);
  const leads = runs.find((node) => node.status === "up");
  const next = `After a timeout, the replicas ask for view ${wanted + 1}.`;
  if (!leads) return `Its primary, node ${primary}, is ${runs[0].status}. ${next}`;
  const refusals = recent.filter((event) => factOf(event)?.new_view_refused?.view === wanted);
  const refused = there.filter(({ id }) => refusals.some((event) => event.node === id));
  if (refused.length > 0) return `${subject(refused, "refused", "refused")} the new view. ${next}`;
  const isIn = leads.glance.view === wanted;
  if (leads.role === "primary" && isIn)
    return `Node ${primary}, its primary, has begun it. The others enter it when they have its new-view message.`;
  const have = isIn ? leads.glance.view_changes : 0;
  if (have >= quorum)
    return `Enough replicas want it. Node ${primary}, its primary, ${options?.auth === "macs" ? "still needs their acknowledgements" : "can begin it"}.`;
  const up = replicasOf(nodes.filter((node) => node.status === "up"));
  return `Node ${primary} is to lead view ${wanted}. It has received ${have} of the ${quorum} view-change messages that it needs.${up < quorum ? ` Only ${counted(up, "replica is", "replicas are")} up.` : ""}`;
}

/**
 * Those that have left their view; in vain, where the others are enough to go on in one, and do.
 * @param {StageState} state
 * @param {NodeSummary[]} up
 */
function leavers(state, up) {
  const left = up.filter((node) => node.role === "changing view");
  return {
    left,
    isInVain: !news(state, "view_change_started", 2 * FRESH_MS) && clusterOf(state.moment).goes_on,
  };
}

/** What is said besides of replicas that have left their view in vain. @param {StageState} state @param {NodeSummary[]} up */
function alone(state, up) {
  const { left, isInVain } = leavers(state, up);
  if (left.length === 0 || !isInVain) return "";
  const [has, it] = left.length === 1 ? ["has", "It"] : ["have", "They"];
  return ` Only ${nodesListed(left.map((node) => node.id))} ${has} left the view. ${it} can catch up at the next stable checkpoint.`;
}

/**
 * The last request number that a replica has executed. The summary of a crashed one is from before the crash, and its
 * disk may be lost since.
 * @param {StageState} state
 * @param {NodeSummary} node
 */
const executedBy = ({ detail }, { id, status, glance }) =>
  status === "crashed" ? /** @type {PbftView} */ (detail(id)?.view).executed : glance.executed;

/** A request on its way through the phases. @param {StageState} state @param {NodeSummary[]} up @returns {Headline | null} */
function working(state, up) {
  // Who has left the view by now is alone with that.
  const here = up.filter((node) => node.role !== "changing view");
  const honest = here.filter((node) => !node.glance.faulty);
  const some = honest.length > 0 ? honest : here;
  const busy = some.filter((node) => node.glance.number > 0);
  if (busy.length === 0) return unordered(state, up, some);
  const number = Math.min(...busy.map((node) => node.glance.number));
  const at = busy.filter((node) => node.glance.number === number);
  const cluster = clusterOf(state.moment);
  const { prepares: matching, commits, replies } = cluster.needed;
  const prepared = at.filter(({ id }) => cluster.nodes[id].is_prepared).length;
  const done = replicasOf(state.nodes.filter((node) => executedBy(state, node) >= number));
  const detail = /** @type {NodeDetail<PbftView> | null} */ (state.detail(at[0].id));
  const what = detail?.view.log.find((slot) => slot.seq === number)?.op;
  const request = `Request number ${number}${what ? ` (${what})` : ""}`;
  const rest = nextTimeout(state, at) + alone(state, up);
  if (done > 0)
    return {
      headline: `Request number ${number} is executed`,
      watch: `${counted(done, "replica has", "replicas have")} collected ${commits} commits and executed it. The client waits for ${replies === 1 ? "one reply" : `${replies} matching replies`}.${rest}`,
      step: "executed",
    };
  if (prepared > 0)
    return {
      headline: `${request} is prepared`,
      watch: `${counted(prepared, "replica has", "replicas have")} ${matching} matching messages for it. ${cluster.prepares_once ? "No other request can be prepared for this number in this view." : "Another replica may prepare a different request for this number."} A replica executes it after ${commits} commits.${rest}`,
      step: "prepared",
    };
  const best = Math.max(...at.map((node) => node.glance.prepares));
  // A faulty replica or one that has left the view may have more, and the picture shows that.
  const isAhead = state.nodes.some(({ glance }) => glance.number === number && glance.prepares > best);
  const who = isAhead ? "honest, active replica" : "replica";
  return {
    headline: `${request} is being prepared`,
    watch: `The backups compare what the primary sent them. Each replica needs ${matching} matching messages, and no ${who} has more than ${best} yet.${rest}`,
    step: "ordered",
  };
}

/** A request without a number. @param {StageState} state @param {NodeSummary[]} up @param {NodeSummary[]} some who may wait for one */
function unordered(state, up, some) {
  const waits = some.filter((node) => node.glance.waiting > 0);
  if (waits.length === 0) return null;
  const primary = primaryOf(state.moment, waits[0].glance.view);
  const { status } = state.nodes[primary];
  const why =
    status === "up"
      ? `${waits.length === 1 ? "It has" : "They have"} received no number for it from node ${primary}, the primary`
      : `Node ${primary}, the primary, is ${status}`;
  return {
    node: waits[0].id,
    headline: `${subject(waits, "waits", "wait")} for a request to be ordered`,
    watch: `${why}.${nextTimeout(state, waits)}${alone(state, up)}`,
  };
}

/**
 * A request of which nobody takes what the primary says.
 * @param {StageState} state
 * @param {NodeSummary[]} up
 * @returns {Headline | null}
 */
function refusing({ recent, now }, up) {
  const dropped = recent.findLast(isRefusal);
  const waits = up.some((node) => node.glance.waiting > 0);
  if (!dropped || !waits || now - dropped.at_ms > REFUSED_MS) return null;
  return {
    node: dropped.node,
    headline: `Node ${dropped.node} drops a message`,
    watch: `The reason: ${dropped.name}. The client's request still waits.`,
    step: "refused",
  };
}

/** When the first waiting replica times out, if nothing moves any more. @param {StageState} state @param {NodeSummary[]} waiting */
function nextTimeout({ detail, recent, now }, waiting) {
  const moved = recent.findLast((event) => event.kind === "milestone");
  if (moved && now - moved.at_ms < 2 * FRESH_MS) return "";
  const timers = waiting.flatMap(({ id }) => {
    const timer = detail(id)?.timers.find((each) => each.timer === "view_change");
    return timer ? [{ id, left: Math.max(0, timer.due_ms - now) }] : [];
  });
  const [first] = timers.sort((a, b) => a.left - b.left);
  return first && first.left < ENDLESS_MS
    ? ` If nothing changes, node ${first.id} asks for another primary in ${duration(first.left)}.`
    : "";
}

/** Who misbehaves how: those together who do the same. @param {NodeSummary[]} liars @param {Details} [details] */
function misbehaviour(liars, details) {
  /** @type {Map<string, number[]>} */
  const by = new Map();
  for (const { id, conduct } of liars) {
    const actions = actionsOf(conduct, details);
    by.set(actions, [...(by.get(actions) ?? []), id]);
  }
  const sentences = [...by].map(([actions, ids]) =>
    ids.length === 1
      ? `Node ${ids[0]} ${actions}.`
      : `${capital(nodesListed(ids))} are faulty: each ${actions}.`,
  );
  return sentences.join(" ");
}

/** Replicas that executed different requests stay apart, however quiet the cluster is. @param {StageState} state @returns {Headline | null} */
function diverged(state) {
  const broken = state.violations?.find(({ invariant }) => invariant === "agreement");
  if (!broken) return null;
  const ids = [...new Set(broken.nodes)].sort((a, b) => a - b);
  return {
    node: ids[0],
    headline: `${capital(nodesListed(ids))} executed different requests`,
    watch: `Both requests have the same number, so agreement is broken for good. ${faultyWords(state)}`,
    step: "diverged",
  };
}

/** @param {StageState} state @param {NodeSummary[]} up @param {Details} [details] @returns {Headline} */
function resting(state, up, details) {
  const { nodes } = state;
  const here = up.filter((node) => node.role !== "changing view");
  const view = Math.max(...(here.length > 0 ? here : up).map((node) => node.glance.view));
  const primary = up.find((node) => node.role === "primary" && node.glance.view === view);
  const executed = Math.max(...nodes.map((node) => executedBy(state, node)));
  const behind = up.filter((node) => node.glance.executed < executed);
  const liars = nodes.filter((node) => node.conduct.length > 0);
  const who = primary
    ? `node ${primary.id} is the primary`
    : `its primary, node ${primaryOf(state.moment, view)}, is not active`;
  const { replicas } = clusterOf(state.moment);
  const done = replicasOf(nodes.filter((node) => executedBy(state, node) === executed));
  const which = done === replicas ? `All ${replicas}` : `${done} of ${replicas}`;
  const log =
    executed === 0
      ? "Nothing is executed yet."
      : `${which} replicas ${done === 1 && replicas > 1 ? "has" : "have"} executed everything up to request number ${executed}.`;
  const lone = alone(state, up);
  if (liars.length === 0 && behind.length > 0)
    return {
      node: behind[0].id,
      headline: `${subject(behind, "is", "are")} behind`,
      watch: `${log} A replica that is behind asks the others for the missing messages, or for their whole state.${lone}`,
      step: "behind",
    };
  const lies = liars.length > 0 ? ` ${misbehaviour(liars, details)} ${tolerated(state)}` : "";
  return {
    node: primary?.id ?? primaryOf(state.moment, view),
    headline: `View ${view}: ${who}`,
    watch: log + lies + lone,
    calm: true,
  };
}

/** @param {TraceEvent} event */
const factOf = ({ fact }) => /** @type {import("../common/facts.js").PbftFacts} */ (fact);
