// How things stand among the replicas of PBFT, in one sentence, and what to watch for, in another. The mark makes the
// picture show the number or the view that the words name.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { clusterOf, primaryOf, viewTimerOf } from "./cluster.js";
import { recordOf } from "./record.js";
import { nounOf, nounOfDigest } from "./step.js";
import { replacementWords, whyNoQuorum } from "./waiting.js";
import { ENDLESS_MS, actionsOf, replicasOf, toleranceWords, voteNoun } from "./words.js";
import { requestName } from "../common/operations.js";
import { joined } from "../common/step.js";
import { hasOnlyTraffic } from "../common/telling.js";
import { statusWords, subject } from "../common/words.js";

/** After this long without a milestone, the words name the next timeout; in virtual milliseconds. */
const QUIET_MS = 80;

/** @param {StageState} state @param {Details} [details] @returns {Headline} */
export function pbftHeadline(state, details) {
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return {
      headline: "No replica is running",
      watch: "The replicas can go on when enough of them run again.",
    };
  const told = viewChange(state, up) ?? working(state, up) ?? diverged(state);
  if (told) return told;
  // Without a number in its focus, the table shows the newest request.
  const isAsking = state.moment.clientStates().some(({ is_own, waiting }) => is_own && waiting);
  const focus = { number: undefined, digest: undefined, view: undefined };
  return { ...resting(state, up, details), ...(isAsking && { mark: { focus } }) };
}

/** @param {StageState} state @param {NodeSummary[]} up @returns {Headline | null} */
function viewChange(state, up) {
  const left = up.filter((node) => node.role === "changing view");
  if (left.length === 0 || clusterOf(state.moment).goes_on) return null;
  const honest = left.filter((node) => !node.glance.faulty);
  const wanted = Math.max(...(honest.length > 0 ? honest : left).map((node) => node.glance.view));
  const there = left.filter((node) => node.glance.view === wanted);
  return {
    node: there[0].id,
    headline: `${subject(there, "wants", "want")} view ${wanted}`,
    watch: awaited(state, wanted, there),
    mark: { outline: there.map(({ id }) => `node ${id}`), focus: { change: wanted } },
  };
}

/** What a view is waiting for. @param {StageState} state @param {number} wanted @param {NodeSummary[]} there those who want it */
function awaited({ nodes, recent, options, moment }, wanted, there) {
  const quorum = clusterOf(moment).needed.view_changes;
  const primary = primaryOf(moment, wanted);
  const runs = nodes.filter((node) => node.glance.replica === primary);
  const leads = runs.find((node) => node.status === "up");
  const hopeless = whyNoQuorum(moment, true);
  const next = hopeless || `After a timeout, the replicas ask for view ${wanted + 1}.`;
  if (!leads)
    return `Its primary, node ${primary}, ${statusWords(runs[0])}. ${hopeless || there.length >= quorum ? next : `A view needs ${quorum} replicas that ask for it.`}`;
  const refusals = recent.filter((event) => factOf(event)?.new_view_refused?.view === wanted);
  const refused = there.filter(({ id }) => refusals.some((event) => event.node === id));
  if (refused.length > 0) return `${subject(refused, "refused", "refused")} the new view. ${next}`;
  const isIn = leads.glance.view === wanted;
  if (leads.role === "primary" && isIn)
    return `Node ${primary}, its primary, has begun it. The others enter it when they have its new-view message.`;
  const have = isIn ? leads.glance.view_changes : 0;
  if (have >= quorum)
    return `Enough replicas want it. Node ${primary}, its primary, ${options?.auth === "macs" ? "still needs their acknowledgements" : "can begin it"}.`;
  return joined(
    `Node ${primary} is to lead view ${wanted}. It has received ${have} of the ${quorum} view-change messages that it needs.`,
    hopeless,
  );
}

/** What is said besides of replicas that have left a view in which the others go on. @param {StageState} state @param {NodeSummary[]} up */
function alone({ moment }, up) {
  // A replica that wants the view in which the others are will enter it.
  const current = Math.max(...up.map((node) => (node.role === "changing view" ? 0 : node.glance.view)));
  const left = up.filter((node) => node.role === "changing view" && node.glance.view > current);
  if (left.length === 0 || !clusterOf(moment).goes_on) return "";
  const [has, it] = left.length === 1 ? ["has", "It"] : ["have", "They"];
  const { checkpoint_interval: interval = 10 } = moment.options;
  return ` Only ${nodesListed(left.map((node) => node.id))} ${has} left the view. ${it} cannot return, or vote before the next view change. ${it} can catch up only at checkpoints, every ${counted(interval, "number")}.`;
}

/**
 * The last request number that a replica has executed. The summary of a crashed one is from before the crash, and its
 * disk may be lost since.
 * @param {StageState} state
 * @param {NodeSummary} node
 */
const executedBy = ({ detail }, { id, status, glance }) =>
  status === "crashed" ? /** @type {PbftView} */ (detail(id)?.view).executed : glance.executed;

/**
 * Whether the cluster has moved on from a request: it is executed, its client no longer waits, and a later one has come.
 * A replica that still works on it is only behind.
 * @param {Moment} moment
 * @param {string} [id]
 */
function isPast(moment, id = "") {
  const { executed, newest } = recordOf(moment);
  const isAwaited = moment
    .clientStates()
    .some(({ id: client, waiting }) => waiting && requestName({ client, serial: waiting.serial }) === id);
  return id !== newest && executed.has(id) && !isAwaited;
}

/** A request on its way through the phases. @param {StageState} state @param {NodeSummary[]} up @returns {Headline | null} */
function working(state, up) {
  const { moment } = state;
  const [cluster, record] = [clusterOf(moment), recordOf(moment)];
  // Who has left the view by now is alone with that.
  const here = up.filter((node) => node.role !== "changing view");
  const honest = here.filter((node) => !node.glance.faulty);
  const some = honest.length > 0 ? honest : here;
  const voting = some.flatMap((node) => {
    const { wait } = cluster.nodes[node.id];
    return wait?.for === "prepares" || wait?.for === "commits" ? { node, ...wait } : [];
  });
  // A liar's second number for an executed request leads nowhere.
  const open = voting.filter(({ node, seq, digest }) => {
    const { id = "" } = record.digests.get(digest) ?? {};
    const done = record.executed.get(id);
    return !done || (!isPast(moment, id) && (done.seq === seq || node.glance.waiting > 0));
  });
  if (open.length === 0) return unordered(state, up, some);
  const number = Math.min(...open.map(({ seq }) => seq));
  const at = voting.filter(({ seq }) => seq === number);
  const { digest, node } = at.find((wait) => wait.for === "commits") ?? at[0];
  const same = at.filter((wait) => wait.digest === digest);
  const rest =
    nextTimeout(
      state,
      at.map((wait) => wait.node),
    ) + alone(state, up);
  if (!rest && same.length === at.length && hasOnlyTraffic(moment)) return null;
  // A replica that waits for an earlier number votes on this one too.
  const late = some
    .filter((each) => each.glance.executed < number - 1 && !at.some((wait) => wait.node === each))
    .flatMap(({ id }) => /** @type {PbftView} */ (moment.detail(id).view).log)
    .filter((slot) => slot.seq === number && slot.digest === digest)
    .map(({ prepared, prepares, committed }) => ({
      for: prepared && cluster.has_commit_phase ? "commits" : "prepares",
      from: prepares,
      committed,
    }));
  const { headline, watch } =
    same.length < at.length
      ? disagreement(state, number)
      : progress(state, number, digest, [...same, ...late]);
  const second = record.secondStories.get(`${node.glance.view} ${number}`);
  const apart = second
    ? ` The primary has told some backups number ${second.seq}. Their votes do not count for number ${number}.`
    : "";
  return {
    headline,
    watch: watch + apart + rest,
    mark: { outline: [], focus: { number, digest, view: node.glance.view, change: undefined } },
  };
}

/** @param {StageState} state @param {number} number */
function disagreement({ moment }, number) {
  const cluster = clusterOf(moment);
  return {
    headline: `Replicas have different requests for number ${number}`,
    watch: cluster.prepares_once
      ? "Any two certificates share an honest replica. It votes only once in a view. So in one view, only one of the requests can get a certificate."
      : `${cluster.too_many_faults ? "With this many liars" : "With one rule left out"}, both requests can get a certificate.`,
  };
}

/**
 * How far a request has come.
 * @param {StageState} state
 * @param {number} number
 * @param {string} digest
 * @param {{ for: string, from: number[], committed?: boolean }[]} waits of the replicas that work on it
 */
function progress(state, number, digest, waits) {
  const { moment, nodes } = state;
  const { needed, prepares_once: preparesOnce, has_commit_phase: hasCommits } = clusterOf(moment);
  const { committed } = recordOf(moment);
  const request = capital(nounOfDigest(moment, digest));
  const done = replicasOf(
    nodes.filter((node) => executedBy(state, node) >= number && committed[node.id]?.[number] === digest),
  );
  const prepared = waits.filter((wait) => wait.for === "commits").length;
  if (done > 0)
    return {
      headline: `${request} is executed as number ${number}`,
      watch: `${counted(done, "replica has", "replicas have")} executed it, and ${counted(waits.filter((wait) => !wait.committed).length, "still waits", "still wait")} for votes. A client needs ${needed.replies === 1 ? "one reply" : `${needed.replies} matching replies`}.`,
    };
  if (prepared > 0)
    return {
      headline: `${request} is prepared as number ${number}`,
      watch: `${counted(prepared, "honest replica has", "honest replicas have")} ${counted(needed.prepares, voteNoun(moment))} for it. ${preparesOnce ? "No other request can be prepared for this number in this view." : "Another replica may prepare a different request for this number."} A replica executes it after ${needed.commits} commits.`,
    };
  const best = Math.max(...waits.map(({ from }) => from.length));
  return {
    headline: `${request} is proposed as number ${number}`,
    watch: `The backups compare what the primary sent them. A replica needs ${counted(needed.prepares, voteNoun(moment))} to ${hasCommits ? "prepare" : "execute"} it as number ${number}, and no honest, active one has more than ${best} yet.`,
  };
}

/** A request without a number, or behind a gap. @param {StageState} state @param {NodeSummary[]} up @param {NodeSummary[]} some who may wait for one @returns {Headline | null} */
function unordered(state, up, some) {
  const { moment } = state;
  const facts = clusterOf(moment).nodes;
  const { digests } = recordOf(moment);
  const first =
    some.find(
      ({ id }) => facts[id].wait?.for === "gap" && !isPast(moment, digests.get(facts[id].wait.digest)?.id),
    ) ?? some.find(({ id }) => facts[id].wait?.for === "number" && !isPast(moment, facts[id].wait.request));
  const wait = first && facts[first.id].wait;
  if (!first || (wait?.for !== "gap" && wait?.for !== "number")) return null;
  const waits = some.filter(({ id }) => JSON.stringify(facts[id].wait) === JSON.stringify(wait));
  const rest = nextTimeout(state, waits) + alone(state, up);
  const about = (/** @type {Mark["focus"]} */ focus) => ({
    node: first.id,
    mark: {
      outline: waits.map(({ id }) => `node ${id}`),
      focus: { view: first.glance.view, change: undefined, ...focus },
    },
  });
  const they = waits.length === 1 ? "It has" : "They have";
  if (wait.for === "gap")
    return {
      headline: `${subject(waits, "cannot", "cannot")} execute number ${wait.next} yet`,
      watch: `${they} ${nounOfDigest(moment, wait.digest)} there, but no request for number ${wait.seq}, which comes first.${rest}`,
      ...about({ number: wait.next, digest: wait.digest }),
    };
  const primary = state.nodes[wait.primary];
  const why =
    primary.status === "up"
      ? `${they} received no number for it from node ${primary.id}, the primary`
      : `Node ${primary.id}, the primary, ${statusWords(primary)}`;
  return {
    headline: `${subject(waits, "waits", "wait")} for ${nounOf(moment, recordOf(moment).withId(wait.request))} to get a number`,
    watch: `${why}.${rest}`,
    ...about({ number: 0 }),
  };
}

/** Why the replicas are stuck, or which one times out first, if nothing moves any more. @param {StageState} state @param {NodeSummary[]} waiting */
function nextTimeout({ moment, recent, now }, waiting) {
  const moved = recent.findLast((event) => event.kind === "milestone");
  if (moved && now - moved.at_ms < QUIET_MS) return "";
  const reason = whyNoQuorum(moment);
  if (reason) return ` ${reason}`;
  const timers = waiting.flatMap(({ id }) => {
    const timer = viewTimerOf(moment, id);
    return timer ? [{ id, left: Math.max(0, timer.due_ms - now) }] : [];
  });
  const [first] = timers.sort((a, b) => a.left - b.left);
  return first && first.left < ENDLESS_MS
    ? ` If nothing changes, node ${first.id} asks for another primary.`
    : "";
}

/** Who misbehaves how: those together who do the same. @param {NodeSummary[]} liars @param {Details} [details] */
function misbehaviour(liars, details) {
  /** @type {Map<string, number[]>} */
  const by = new Map();
  for (const { id, conduct, status } of liars) {
    const actions =
      status === "up" ? actionsOf(conduct, details) : `is a liar, but ${statusWords({ status })}`;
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
    watch: `Both requests have number ${broken.subject.slot}, so agreement is broken for good. ${toleranceWords(state.moment)}`,
    mark: { outline: [], wrong: ids.map((id) => `node ${id}`), focus: { number: broken.subject.slot } },
  };
}

/** @param {StageState} state @param {NodeSummary[]} up @param {Details} [details] @returns {Headline} */
function resting(state, up, details) {
  const { nodes } = state;
  const here = up.filter((node) => node.role !== "changing view");
  const view = Math.max(...(here.length > 0 ? here : up).map((node) => node.glance.view));
  const primary = up.find((node) => node.role === "primary" && node.glance.view === view);
  const executed = Math.max(...nodes.map((node) => executedBy(state, node)));
  // Under traffic, some replica is always one request ahead.
  const lead = Number(hasOnlyTraffic(state.moment));
  const behind = up.filter((node) => node.glance.executed + lead < executed);
  const liars = nodes.filter((node) => node.conduct.length > 0);
  const absent = nodes[primaryOf(state.moment, view)];
  const who = primary
    ? `node ${primary.id} is the primary`
    : `its primary, node ${absent.id}, ${absent.status === "up" ? "is in another view" : statusWords(absent)}`;
  const { replicas } = clusterOf(state.moment);
  const done = replicasOf(nodes.filter((node) => executedBy(state, node) === executed));
  const which = done === replicas ? `All ${replicas}` : `${done} of ${replicas}`;
  const log =
    executed === 0
      ? "Nothing is executed yet."
      : lead > 0
        ? `The highest executed number is ${executed}.`
        : `${which} replicas ${done === 1 && replicas > 1 ? "has" : "have"} executed everything up to number ${executed}.`;
  const lone = alone(state, up);
  const asks = behind.some((node) => node.role !== "changing view")
    ? " Once a replica notices that it is behind, it asks the others for what it has missed."
    : "";
  if (liars.length === 0 && behind.length > 0)
    return {
      node: behind[0].id,
      headline: `${subject(behind, "is", "are")} behind`,
      watch: `${log}${asks}${lone}`,
    };
  const lies = liars.length > 0 ? ` ${misbehaviour(liars, details)} ${toleranceWords(state.moment)}` : "";
  return {
    node: primary?.id ?? primaryOf(state.moment, view),
    headline: `View ${view}: ${who}`,
    watch: primary
      ? joined(log + lone + lies, liars.length === 0 && whyNoQuorum(state.moment))
      : joined(replacementWords(state.moment), log + lone),
    calm: Boolean(primary),
  };
}

/** @param {TraceEvent} event */
const factOf = ({ fact }) =>
  /** @type {import("../../types.js").Variants<import("../../pkg/types.js").PbftMilestone>} */ (fact);
