// Says what a replica waits for, and why the replicas cannot finish a request.

import { capital, counted, duration, listed } from "../../lib/format.js";
import { clientDoes } from "../../run/story/requests.js";
import { requestName } from "../common/operations.js";
import { joined } from "../common/step.js";
import { reachable } from "../common/telling.js";
import { statusWords } from "../common/words.js";
import { clusterOf, primaryOf, viewTimerOf } from "./cluster.js";
import { recordOf } from "./record.js";
import { nodesWhere, nounOf, nounOfDigest, some } from "./step.js";
import { ENDLESS_MS, voteNoun } from "./words.js";

/** The ways in which a liar spoils its votes. */
const SPOILERS = ["silent", "forge", "wrong_digest", "equivocate"];

/** @param {Moment} moment @param {number} id @param {import("../../pkg/types.js").PbftWait} wait */
function needOf(moment, id, wait) {
  const { needed } = clusterOf(moment);
  /** @param {number[]} from @param {number} all @param {string} noun */
  const count = (from, all, noun) => {
    const missing = nodesWhere(
      moment,
      (node) => node.id !== id && node.glance.replica === node.id && !from.includes(node.id),
    );
    return `It has ${from.length} of the ${counted(all, noun)} that it needs${missing.length > 0 ? `, and none from ${some(missing)}` : ""}.`;
  };
  switch (wait.for) {
    case "view_changes":
      return `It has left its view, and waits for view ${wait.view}. ${count(wait.from, needed.view_changes, "view change")}`;
    case "new_view":
      return wait.primary === moment.nodes[id].glance.replica
        ? `It is to lead view ${wait.view}, and waits until the view changes are confirmed.`
        : `Enough replicas want view ${wait.view}. It waits for the new view from node ${wait.primary}.`;
    case "state":
      return `It is behind, and waits for a copy of the state after number ${wait.seq}.`;
    case "prepares":
      return `It waits to prepare ${nounOfDigest(moment, wait.digest)} as number ${wait.seq}. ${count(wait.from, needed.prepares, voteNoun(moment))}`;
    case "commits":
      return `It has prepared ${nounOfDigest(moment, wait.digest)} as number ${wait.seq}. ${count(wait.from, needed.commits, "commit")}`;
    case "gap":
      return `It has ${nounOfDigest(moment, wait.digest)} as number ${wait.next}, but no request for number ${wait.seq}, which comes first.`;
    case "window":
      return `It has given out all numbers up to ${wait.high}. It can give out more after the next stable checkpoint.`;
    default:
      return `It waits for node ${wait.primary}, the primary, to give a number to ${nounOf(moment, recordOf(moment).withId(wait.request))}.`;
  }
}

/** @param {NodeSummary} node @param {Moment} moment */
export function waitsFor({ id, role, glance }, moment) {
  const { wait } = clusterOf(moment).nodes[id];
  if (!wait)
    return role === "primary"
      ? `It is the primary of view ${glance.view}, and waits for a client’s request.`
      : `It waits for the next pre-prepare from node ${primaryOf(moment, glance.view)}, its primary. It runs no timer while no request waits.`;
  const left = (viewTimerOf(moment, id)?.due_ms ?? Infinity) - moment.now;
  return joined(
    needOf(moment, id, wait),
    left < ENDLESS_MS && `In ${duration(Math.max(0, left))} it asks for view ${glance.view + 1}.`,
  );
}

/** Whether a liar gives a node no vote that it can use. Allies may still agree on a false story. @param {Moment} moment @param {NodeSummary} liar @param {number} to */
function spoils(moment, { id, conduct }, to) {
  const { audience } = clusterOf(moment).nodes[id];
  const ways = conduct.filter(
    (way) => SPOILERS.includes(way) && (way !== "equivocate" || (audience && !conduct.includes("collude"))),
  );
  return id !== to && ways.length > 0 && (audience?.includes(to) ?? true);
}

/** Why too few replicas work together, or "". @param {Moment} moment @param {boolean} [isChange] whether they are to change the view */
export function whyNoQuorum(moment, isChange = false) {
  const { replicas, needed } = clusterOf(moment);
  const quorum = isChange ? needed.view_changes : Math.min(needed.prepares, needed.commits || Infinity);
  const running = moment.nodes.filter(({ status }) => status === "up");
  const down = moment.nodes
    .filter(({ status }) => status !== "up")
    .map((node) => `node ${node.id} ${statusWords(node)}`);
  const need = `PBFT needs ${quorum} for ${isChange ? "a view change" : "each step"}.`;
  if (running.length < quorum)
    return `Only ${running.length} of ${counted(replicas, "replica")} ${running.length === 1 ? "is" : "are"} running. ${need}`;
  const hears = (/** @type {number} */ id) =>
    running.filter((node) => !moment.cuts.some(([from, to]) => from === node.id && to === id));
  if (running.every(({ id }) => hears(id).length < quorum)) {
    const most = Math.max(...running.map(({ id }) => reachable(moment, id).length));
    return `No replica reaches more than ${most} of the ${replicas}, counting itself. ${need}`;
  }
  // A liar may spoil its votes, and still help to change the view.
  if (isChange) return "";
  const isServed = (/** @type {NodeSummary} */ { id }) =>
    hears(id).filter((node) => !spoils(moment, node, id)).length >= quorum;
  const liars = nodesWhere(
    moment,
    (liar) => liar.status === "up" && running.some(({ id }) => spoils(moment, liar, id)),
  );
  const served = running.filter(
    (node) => isServed(node) && !running.every(({ id }) => id === node.id || spoils(moment, node, id)),
  );
  if (liars.length === 0 || served.length >= needed.commits || !needed.commits) return "";
  // A liar that is honest to some may help again: as a primary, whose pre-prepares others pass on.
  const isPartial = liars.some((id) => clusterOf(moment).nodes[id].audience);
  if (isPartial && (moment.cuts.length > 0 || liars.some((id) => moment.nodes[id].role !== "backup")))
    return "";
  const lies = `${some(liars)} ${liars.length === 1 ? "withholds its" : "withhold their"} true votes`;
  const faults = listed([...down, lies, ...(moment.cuts.length > 0 ? ["links are cut"] : [])]);
  return isPartial
    ? `${capital(faults)} from some replicas. So too few can commit in this view.`
    : `Too few replicas vote honestly: ${faults}. ${need}`;
}

/** Whether and when the backups replace a primary that has failed. @param {Moment} moment */
export function replacementWords(moment) {
  const reason = whyNoQuorum(moment, true);
  if (reason) return `The backups cannot replace it. ${reason}`;
  const isAsked = moment.clientStates().some(({ waiting, is_automatic }) => waiting || is_automatic);
  const isHeard = !moment.pausedClients.has(moment.you) && !moment.clientCuts.get(moment.you)?.length;
  const invitation = isHeard && !isAsked && !whyNoQuorum(moment) && "Send one to see the view change.";
  return joined("The backups ask for another primary once a request waits too long.", invitation);
}

/** @param {import("../../run/story/types").OpenRequest} request @param {Moment} moment */
export function stuck(request, moment) {
  const { client } = request;
  const { replies: needed, commits } = clusterOf(moment).needed;
  const cut = moment.clientCuts.get(client) ?? [];
  const reached = nodesWhere(moment, ({ id, status }) => status === "up" && !cut.includes(id));
  // Votes and replies that were sent before the fault may still be enough.
  const isFromBefore = (/** @type {Moment["flights"][number]} */ { from, due }) =>
    from >= 0 && due >= 0 && moment.nodes[from].status !== "up";
  if (moment.flights.some(isFromBefore)) return "";
  const does = clientDoes.bind(null, moment, client);
  if (reached.length < needed && cut.length > 0)
    return `${does("reach", "reaches")} only ${some(reached)}. ${does("need")} the same reply from ${needed} replicas.`;
  // Neither a fast read nor a false reply waits for agreement.
  const isFastRead = moment.options.read_only && Object(request.op).get !== undefined;
  const liars = reached.filter((id) => moment.nodes[id].conduct.includes("wrong_reply"));
  if ((isFastRead && reached.length >= commits) || liars.length >= needed) return "";
  return recordOf(moment).executed.has(requestName(request)) && reached.length >= needed
    ? ""
    : whyNoQuorum(moment);
}
