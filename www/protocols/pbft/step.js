// What the stops of PBFT share: the facts of one step, names for requests and replicas, and the messages about to arrive.

import { capital, counted, nodesListed } from "../../lib/format.js";
import { FLAG } from "../../run/stage/frame.js";
import { requestName } from "../common/operations.js";
import { whose } from "../common/telling.js";
import { clusterOf } from "./cluster.js";
import { recordOf } from "./record.js";

/** @import { Decision, StepContext, Telling } from "../../run/story/types" */
/** @typedef {import("./record.js").Request} Request */

/**
 * @typedef {object} Step
 * @property {TraceEvent} event
 * @property {Moment<PbftView>} moment
 * @property {StepContext} context
 * @property {number} id the event's node
 * @property {any} fact the fields of a milestone
 * @property {import("../../pkg/types.js").PbftOverview} cluster
 * @property {ReturnType<typeof recordOf>} record
 * @property {import("./record.js").Lie[]} lies those that the node has told in this step
 */

/** Alike decisions within this time share one stop, at the last of them; in virtual milliseconds. */
export const GROUP_MS = 15;
/** A sentence names at most this many nodes, and counts more. */
const NAMED_MAX = 4;
const NEVER_ARRIVES = FLAG.lost | FLAG.held | FLAG.blocked | FLAG.receiverDown;

/** @param {Decision["when"]} when @param {(step: Step) => ReturnType<Decision["tell"]>} tell @returns {Decision} */
export const stopAt = (when, tell) => ({
  when,
  tell(event, moment, context) {
    const record = recordOf(moment);
    const lies = record.lies.filter((lie) => lie.event >= context.events[0].id);
    const fact = /** @type {any} */ (event.fact)?.[event.name];
    return tell({
      event,
      moment,
      context,
      id: event.node ?? -1,
      fact,
      cluster: clusterOf(moment),
      record,
      lies,
    });
  },
});

/** @param {string} name */
export const milestone = (name) => ({ kind: "milestone", name });

/** "your x = 42", "request B". @param {Moment} moment @param {Request | undefined} request */
export function nounOf(moment, request) {
  if (request?.client === undefined) return "a forged request";
  return request.name ? `${whose(moment, request.client)} ${request.noun}` : `request ${request.letter}`;
}

/** The same for a digest. @param {Moment} moment @param {string} digest */
export const nounOfDigest = (moment, digest) =>
  digest === "null" ? "an empty request" : nounOf(moment, recordOf(moment).digests.get(digest));

/** "nodes 1 and 2", "5 replicas". @param {number[]} ids */
export const some = (ids) =>
  ids.length > NAMED_MAX ? counted(ids.length, "replica") : nodesListed(ids.toSorted((a, b) => a - b));

/** The receivers of a lie: "nodes 1 and 2", "all the others". @param {Moment} moment @param {number[]} ids */
const audienceOf = ({ nodes }, ids) =>
  ids.length > 1 && ids.length === nodes.length - 1 ? "all the others" : some(ids);

/** "Node 1 has", "Nodes 1 and 2 have", "All 4 replicas have". @param {Moment} moment @param {number[]} ids @param {string} one the verb for one @param {string} many */
export function theyDo({ nodes }, ids, one, many) {
  const isAll = ids.length === nodes.length && ids.length > 2;
  return `${isAll ? `All ${ids.length} replicas` : capital(some(ids))} ${ids.length === 1 ? one : many}`;
}

/** "It" or "Each". @param {number[]} ids */
export const each = (ids) => (ids.length === 1 ? "It" : "Each");

/** The ids of the nodes with a property. @param {Moment} moment @param {(node: NodeSummary) => unknown} has */
export const nodesWhere = ({ nodes }, has) => nodes.filter(has).map(({ id }) => id);

/** The outline of a group. All nodes together need none. @param {Moment} moment @param {number[]} ids */
export const outlineOf = ({ nodes }, ids) =>
  ids.length === nodes.length ? [] : ids.map((id) => `node ${id}`);

/** The messages of a kind that will reach a running node in a moment. @param {Moment} moment @param {string} kind */
export const arriving = (moment, kind) =>
  moment.flights
    .filter(
      ({ flags, due, to }) =>
        !(flags & NEVER_ARRIVES) && due <= moment.now + GROUP_MS && moment.nodes[to]?.status === "up",
    )
    .map(({ id }) => /** @type {MessageDetail & { body: any, to: { node: number } }} */ (moment.message(id)))
    .filter((message) => message.kind === kind);

/** The nodes that have just had an event like this one, about the same number and view. @param {Step} step */
export function alike({ moment, event, id, fact }, within_ms = GROUP_MS / 2) {
  const isSame = (/** @type {TraceEvent} */ other) => {
    const { seq, view } = /** @type {any} */ (other.fact)?.[other.name] ?? {};
    return other.kind === event.kind && other.name === event.name && seq === fact?.seq && view === fact?.view;
  };
  const same = moment.recent().filter((other) => other.at_ms >= event.at_ms - within_ms && isSame(other));
  return [...new Set([id, ...same.flatMap(({ node }) => node ?? [])])];
}

/** The open request that the story follows, if this is one. @param {Step} step @param {Request | undefined} request */
export const followed = ({ context }, request) =>
  context.requests.find((open) => requestName(open) === request?.id);

/**
 * The parts of a stop that tie it to one request at one number.
 * @param {Step} step
 * @param {{ view: number, seq: number, digest: string }} place
 * @param {string} phase the column of the picture
 * @param {number[]} ids the nodes to outline
 * @param {string} [sent] the kind of votes that the step's node has sent. They get labels, as an example for all
 * @returns {Pick<Telling, "request" | "mark" | "shows">}
 */
export function aboutNumber(step, { view, seq, digest }, phase, ids, sent) {
  const isSmall = step.moment.nodes.length <= NAMED_MAX;
  const to = isSmall ? undefined : (step.id + 1) % step.moment.nodes.length;
  const messages = sent ? [{ kind: sent, from: step.id, to, body: { seq } }] : undefined;
  const request = step.record.digests.get(digest);
  return {
    request: followed(step, request),
    mark: { outline: outlineOf(step.moment, ids), focus: { number: seq, view, digest, phase }, messages },
    shows: request?.name && request.name === request.noun ? [request.name] : [],
  };
}

/** The digest of a client's request. @param {Step} step @param {Request} request */
export const digestOf = ({ record }, request) =>
  [...record.digests].findLast(([, known]) => known === request)?.[0] ?? "";

/** What the liars have done instead of an honest vote for a number, in one sentence. @param {Step} step @param {string} message its kind @param {{ view: number, seq: number }} place */
export function liesAbout({ record, moment }, message, { view, seq }) {
  const told = record.lies.filter(
    (lie) => lie.message === message && lie.place?.[0] === view && lie.place[1] === seq,
  );
  const last = told.at(-1);
  if (!last) return "";
  const same = told.filter(({ node, kind }) => node === last.node && kind === last.kind);
  const to = audienceOf(moment, [...new Set(same.flatMap((lie) => lie.to ?? []))]);
  const vote = message.toLowerCase();
  /** @type {Record<string, string>} */
  const deeds = {
    silence: `keeps its ${vote} from ${to}`,
    false_digest: `lies to ${to}: its ${vote} names another request`,
    false_vote: `sends ${to} a false ${vote}, to back its lie`,
    bad_proof: `sends ${to} a ${vote} with an invalid signature`,
    impersonation: `sends ${to} ${vote}s in the names of others`,
  };
  return last.kind in deeds ? `Node ${last.node} ${deeds[last.kind]}.` : "";
}
