// The requests that a story follows, and the words for them that all systems share.

import { capital, duration, nodesListed, peerName, shortened } from "../../lib/format.js";

/** @import { RequestId } from "../../types.js" */
/** @import { OpenRequest, Telling } from "./types" */
/** What a client asks for, such as "write x = 42". Returns "" if the system has no words for it. @typedef {(op: any) => string} OpWords */

/** The kinds of events that end a request. */
export const ENDS = ["answer", "refused", "give_up"];
/** A headline quotes at most this many characters of a request or a result. */
const QUOTED_MAX = 44;
const NAMED_MAX = 22;
/** The search for the lost messages of a request reads at most this many events. */
const SEARCHED_MAX = 2000;

/** @param {RequestId} [a] @param {RequestId} [b] */
export const isSameRequest = (a, b) => a !== undefined && a.client === b?.client && a.serial === b.serial;

/** "you" or "client 1". @param {Pick<Moment, "you">} moment @param {number} client */
export const who = ({ you }, client) => (client === you ? "you" : `client ${client}`);

/** "your" or "client 1’s". @param {Pick<Moment, "you">} moment @param {number} client */
export const whose = ({ you }, client) => (client === you ? "your" : `client ${client}’s`);

/** "You get", "Client 1 gets". @param {Pick<Moment, "you">} moment @param {number} client @param {string} verb @param {string} [third] its third person */
export const clientDoes = (moment, client, verb, third = `${verb}s`) =>
  `${capital(who(moment, client))} ${client === moment.you ? verb : third}`;

/** @param {string | string[]} words one text, or several with the longest first */
const longest = (words) => [words].flat()[0] ?? "";

/** The words that a system's cards have for requests. @param {View} view @param {ProtocolOptions} options @returns {OpWords} */
export function opWordsOf(view, options) {
  const card = view.play?.card?.(options);
  return (op) => shortened(longest(card?.words(op) ?? view.play?.story?.words?.(op) ?? ""), QUOTED_MAX);
}

/** "your request to write x = 42". @param {View} view @param {Moment} moment @param {OpenRequest} request */
export function requestWords(view, moment, { client, op }) {
  const words = opWordsOf(view, moment.options)(op);
  return `${whose(moment, client)} request${words && ` to ${words}`}`;
}

/**
 * The requests of users and scripts that are open, or that some events have ended. Oldest first.
 * @param {View} view
 * @param {Moment} moment
 * @param {boolean} isOwn whether the run is the user's own cluster, where a client without a card only makes traffic
 * @param {TraceEvent[]} [events] the last ones
 * @returns {OpenRequest[]}
 */
export function followedRequests(view, moment, isOwn, events = []) {
  const ended = events.filter(({ kind }) => ENDS.includes(kind));
  return moment
    .clientStates()
    .filter(({ is_own, is_automatic }) => is_own || !(isOwn || is_automatic))
    .filter(({ id, waiting }) => waiting || ended.some(({ client }) => client === id))
    .flatMap(({ id: client }) =>
      moment
        .requestsOf(client)
        .filter(({ status, end_event }) => status === "waiting" || ended.some(({ id }) => id === end_event))
        .map(({ serial, op, event, call_ms: at_ms, target: node }) => ({
          client,
          serial,
          op,
          event,
          at_ms,
          node,
        })),
    )
    .filter(({ op }) => !view.play?.story?.isSilent?.(op))
    .sort((a, b) => a.event - b.event);
}

/** The messages of a request that its client has just sent. @param {Moment} moment @param {OpenRequest} request */
const sentFor = ({ flights, now, message }, { client, serial }) =>
  flights.filter(
    ({ id, from, sent }) => from === -client - 1 && sent === now && message(id).request?.serial === serial,
  );

/** Whether a client has sent a message to several nodes at once. Such messages have consecutive ids. @param {Moment} moment @param {MessageDetail} message */
export const isOneOfSeveral = (moment, { id, from, sent_by }) =>
  [id - 1, id + 1].some((other) => {
    const beside = other >= 0 ? moment.message(other) : undefined;
    return beside?.sent_by === sent_by && from.client !== undefined && beside.from.client === from.client;
  });

/** "node 0", "all nodes". @param {Moment} moment @param {OpenRequest} request that has just been sent */
export function targetWords(moment, request) {
  const { node } = request;
  const nodes = [...new Set(sentFor(moment, request).map(({ to }) => to))];
  if (nodes.length > 1 && nodes.length === moment.nodes.length) return "all nodes";
  return nodesListed(nodes.length > 0 || node === null ? nodes : [node]);
}

/**
 * The words for a retry, a loss or the end of a request. Returns nothing for any other event.
 * @param {View} view
 * @param {Moment} moment
 * @param {TraceEvent} event
 * @param {OpenRequest[]} requests
 * @returns {Telling | undefined}
 */
export function tellRequest(view, moment, event, requests) {
  const message = event.kind === "lose" && event.message !== null ? moment.message(event.message) : null;
  const id = message?.request ?? event.request;
  const request = requests.find((each) => isSameRequest(each, id ?? undefined));
  if (!request || (message && isOneOfSeveral(moment, message))) return undefined;
  const { client } = request;
  const does = clientDoes.bind(null, moment, client);
  const what = requestWords(view, moment, request);
  const about = { request, mark: { outline: [`client ${client}`] } };
  if (message)
    return {
      ...about,
      name: message.reply ? "Response lost" : "Request lost",
      headline: message.reply
        ? `${capital(whose(moment, client))} response is lost`
        : `${capital(what)} does not arrive`,
      why: `${
        message.reply
          ? `Node ${message.from.node} has replied, but the reply does not arrive.`
          : whyLost(message)
      } ${does("notice")} only that no response comes.`,
    };
  switch (event.kind) {
    case "retry":
      return {
        ...about,
        name: does("try", "tries") + " again",
        headline: `${does("ask")} again, at ${targetWords(moment, request)}`,
        why: `${capital(what)} has no result yet. It keeps its number${moment.options.mutant || moment.options.sessions === false ? "" : ", so a node can recognise the repetition"}.`,
      };
    case "give_up":
      return { ...about, name: `${does("give")} up`, ...givingUp(view, moment, request) };
    case "refused":
      return {
        ...about,
        name: "Request refused",
        headline: `${capital(what)} is refused`,
        why: `The response is “${event.response}”.`,
      };
    case "answer": {
      const result = resultOf(view, moment, event, request);
      return {
        ...about,
        name: `${does("get")} “${shortened(result, NAMED_MAX)}”`,
        headline: `${does("get")} the response “${shortened(result, QUOTED_MAX)}”`,
        why: `${capital(what)} took ${duration(event.at_ms - request.at_ms)}.`,
      };
    }
    default:
      return undefined;
  }
}

/** The last word on a request without a response. Its client cannot know the reason, but the reader can. @param {View} view @param {Moment} moment @param {OpenRequest} request */
function givingUp(view, moment, request) {
  const what = requestWords(view, moment, request);
  const { position } = moment;
  const events = moment.trace(Math.max(request.event, position - SEARCHED_MAX), position);
  const losses = lostMessagesOf(moment, request, events);
  const lost = losses.at(-1);
  if (view.play?.card?.(moment.options)?.isLost?.(moment, request))
    return {
      headline: `${capital(what)} is lost`,
      why: `${lost ? `${whyLost(lost)} ` : ""}No node has it, and nobody sends it again.`,
    };
  const headline = `${clientDoes(moment, request.client, "give")} up waiting`;
  if (losses.some(({ to }) => to.client === request.client))
    return {
      headline,
      why: `A node has answered ${what}, but the response was lost. A client cannot tell that from a lost request.`,
    };
  const cause = view.play?.story?.stuck?.(request, moment) || (lost ? whyLost(lost) : "");
  return {
    headline,
    why: `${capital(what)} has got no result. ${cause && `${cause} `}Giving up does not cancel it: it may have taken effect, or may do so later.`,
  };
}

/** Why a message has not arrived. The trace knows that, also after the fault is repaired. @param {MessageDetail} message */
export function whyLost({ why, to }) {
  const way = `The message to ${peerName(to)} was lost`;
  if (why === "link cut") return `${way}: the link was cut.`;
  return why === "receiver down" ? `${way}: that node had crashed.` : `${way}.`;
}

/** The messages that somebody has dropped. @type {Reader<number[]>} */
const DROPPED = {
  only: ["action"],
  start: () => [],
  take(ids, { data }) {
    const id = Object(data?.drop).message;
    if (id != null) ids.push(id);
  },
};

/**
 * The lost messages between a request's client and the nodes.
 * @param {Moment} moment
 * @param {OpenRequest} request
 * @param {TraceEvent[]} [events] where to look for the network's losses
 */
function lostMessagesOf(moment, request, events = []) {
  const losses = events.filter(({ kind, name }) => kind === "lose" && ["Request", "Reply"].includes(name));
  return [...moment.fold(DROPPED), ...losses.flatMap(({ message }) => message ?? [])]
    .map((id) => moment.message(id))
    .filter(({ from, to }) => (from.client ?? to.client) === request.client)
    .filter((message) => message.request?.serial === request.serial);
}

/** Whether somebody has dropped the reply to a request. @param {Moment} moment @param {OpenRequest} request */
export const hasLostReply = (moment, request) =>
  lostMessagesOf(moment, request).some(({ to }) => to.client === request.client);

/** A result in the words of the client's card. @param {View} view @param {Moment} moment @param {TraceEvent} answer @param {OpenRequest} request */
function resultOf(view, moment, { id, data, response = "" }, request) {
  const ended = { id: request, began: request.event, event: id, op: request.op, result: data?.result };
  const result = view.play?.card?.(moment.options)?.result?.({ ...ended, status: "answered", response });
  return longest(result?.text ?? response);
}
