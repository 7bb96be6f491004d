// Chooses what the pictures show: the ordering of one number, or one view change. Finds its conflicts.

import { CHANGES, VOTES, highest } from "./messages.js";
import { knowledgeOf } from "./record.js";

/** @typedef {import("./messages.js").Said} Said */
/** @typedef {import("./record.js").Request} Request */
/** @typedef {import("./record.js").Knowledge} Knowledge */
/**
 * @typedef {object} Choice
 * @property {boolean} isChange
 * @property {number} seq 0 in a view change, and before a request has a number
 * @property {number} view
 * @property {Said[]} said
 * @property {import("./record.js").SecondStory} [second] if the primary has told some nodes another number
 */
/** @typedef {Knowledge & Choice & { moment: Moment<PbftView> }} Round */

/**
 * The votes that one replica has collected.
 * @typedef {object} Certificate
 * @property {Request | null} request
 * @property {number} [seq]
 * @property {number[]} voters at most as many as are needed
 * @property {number} needed
 * @property {boolean} isFull
 * @property {boolean} [isWrong] whether it conflicts with that of another honest replica
 * @property {boolean} [isGrey] whether its replica misbehaves, so that nothing depends on it
 * @property {number} [view] the one in which its votes were cast
 * @property {number} [oldView] its view, if that is not the one shown
 */

/** @param {Moment<PbftView>} moment @returns {Round} */
export const roundOf = (moment) => moment.memo(chooseRound);

/**
 * A step chooses with `focus.change`, or with `focus.number`. It may add `focus.view`, and the request as `focus.digest`.
 * @param {Moment<PbftView>} moment
 * @returns {Round}
 */
function chooseRound(moment) {
  const knowledge = moment.memo(knowledgeOf);
  const { number, change } = moment.mark.focus ?? {};
  const view = change ?? (number === undefined && !knowledge.violated ? changingView(moment, knowledge) : -1);
  return view >= 0 ? changeOf(moment, view) : orderingOf(moment);
}

/** The change to one view. @param {Moment<PbftView>} moment @param {number} view @returns {Round} */
export function changeOf(moment, view) {
  const knowledge = moment.memo(knowledgeOf);
  const said = knowledge.said.filter((each) => CHANGES.includes(each.phase) && each.view === view);
  return { ...knowledge, isChange: true, seq: 0, view, said, moment };
}

/** The ordering of the number that a step has chosen, or else of the newest. @param {Moment<PbftView>} moment @returns {Round} */
export function orderingOf(moment) {
  const knowledge = moment.memo(knowledgeOf);
  const seq = moment.mark.focus?.number ?? (knowledge.violated || undefined);
  return { ...knowledge, ...ordering(moment, knowledge, seq), moment };
}

/** The view that the replicas are changing to, or -1. @param {Moment} moment @param {Knowledge} knowledge */
function changingView({ nodes }, { said, cluster }) {
  const leavers = nodes.filter(({ role, status }) => role === "changing view" && status !== "crashed");
  const wanted = Math.max(-1, ...leavers.map(({ glance }) => glance.view));
  const arrived = said.filter(({ phase, fate }) => VOTES.includes(phase) && fate === "arrived");
  // A replica that has left alone changes nothing while the others go on voting.
  const left = said.find(({ phase, view }) => phase === "view change" && view === wanted)?.event ?? Infinity;
  const isAlone = cluster.goes_on && arrived.some(({ event, view }) => event > left && view < wanted);
  const begun = highest(
    "view",
    said.filter(({ phase }) => phase === "new view"),
    -1,
  );
  const isQuiet = !arrived.some(({ phase, view }) => phase !== "pre-prepare" && view >= begun);
  return Math.max(isAlone ? -1 : wanted, isQuiet ? begun : -1);
}

/** @param {Moment} moment @param {Knowledge} knowledge @param {number} [wanted] @returns {Choice} */
function ordering({ nodes, mark }, { said, record, named }, wanted) {
  const { view: wantedView, digest } = mark.focus ?? {};
  const numberOf = (/** @type {Said} */ each) => record.trueNumber(each.view, each.seq, each.digest);
  const votes = said.filter(({ phase }) => VOTES.includes(phase));
  const newest = highest("view", votes);
  const numbered = new Set(votes.map(({ request }) => request));
  const isOpen = (/** @type {string} */ id) => record.requests.get(id)?.result === undefined;
  const isNew = !numbered.has(record.newest) && isOpen(record.newest);
  const orders = votes.filter(({ phase, view }) => phase === "pre-prepare" && view === newest);
  const latest = isNew ? 0 : orders.reduce((most, each) => Math.max(most, numberOf(each)), 0);
  const seq = wanted === undefined ? latest : record.trueNumber(wantedView, wanted, digest);
  const voted = votes.filter((each) => numberOf(each) === seq);
  const views = nodes.map(({ id }) => record.entered[id] ?? 0);
  const view = wantedView ?? (voted.length > 0 ? highest("view", voted) : Math.max(...views));
  const own = voted.filter((each) => each.view === view);
  const ids = new Set([...own.map((each) => named(each.digest).id), digest && named(digest).id]);
  const isShown = (/** @type {string} */ id) =>
    own.length > 0 || digest ? ids.has(id) : id === record.newest || (isOpen(id) && !numbered.has(id));
  const asked = said.filter(({ phase, request }) => ["request", "reply"].includes(phase) && isShown(request));
  return {
    isChange: false,
    seq,
    view,
    said: [...asked, ...own],
    second: record.secondStories.get(`${view} ${seq}`),
  };
}

/** The request that a message is about, if any. @param {Knowledge} knowledge @param {import("./messages.js").Line} said */
export function requestOf({ record, named }, { phase, digest, request, claims }) {
  if (VOTES.includes(phase)) return named(digest);
  if (request) return record.withId(request);
  return claims.length > 0 ? named(claims[claims.length - 1].digest) : null;
}

/** The slot of the shown number at a node, if it has a request. A node that has heard another number shows that one. @param {Round} round @param {number} id */
export function slotAt({ views, seq, second, named, moment }, id) {
  const at = (/** @type {number} */ number) =>
    views[id]?.log.find((slot) => slot.seq === number && slot.digest);
  if (!second) return at(seq);
  const numbers = moment.mark.focus?.number === second.seq ? [second.seq, seq] : [seq, second.seq];
  return numbers.map(at).find((slot) => slot && named(slot.digest).id === second.id) ?? at(seq);
}

/** A node's prepare and commit certificates for the shown number. @param {Round} round @param {number} id @returns {Certificate[]} */
export function certificatesAt(round, id) {
  const { views, record, named, cluster, moment } = round;
  const slot = slotAt(round, id);
  if (!slot) return [];
  const { prepares: matching, commits } = cluster.needed;
  const rivals = views
    .flatMap(({ faulty }, other) => (faulty || views[id].faulty ? [] : (slotAt(round, other) ?? [])))
    .filter(({ seq, digest }) => seq === slot.seq && digest !== slot.digest);
  const entered = record.entered[id] ?? 0;
  const shared = {
    request: named(slot.digest),
    seq: slot.seq,
    isGrey: moment.nodes[id].conduct.length > 0,
    view: entered,
    oldView: entered < round.view ? entered : undefined,
  };
  const isRival = (/** @type {typeof slot} */ other) =>
    other.prepared && other.prepared_in === slot.prepared_in;
  const prepare = {
    ...{ ...shared, voters: slot.prepares.slice(0, matching), needed: matching, isFull: slot.prepared },
    isWrong: slot.prepared && rivals.some(isRival),
  };
  const commit = {
    ...{ ...shared, voters: slot.commits.slice(0, commits), needed: commits, isFull: slot.committed },
    isWrong: slot.committed && rivals.some(({ committed }) => committed),
  };
  return cluster.has_commit_phase ? [prepare, commit] : [prepare];
}

/** The view changes that a node has collected for the shown view. @param {Round} round @param {number} id @returns {Certificate} */
export function viewChangesAt({ views, view, said, cluster }, id) {
  const quorum = cluster.needed.view_changes;
  const { replica, view: own, view_changes: collected } = views[id];
  const arrived = said.filter(
    ({ phase, to, fate }) => phase === "view change" && to === id && fate === "arrived",
  );
  const heard = new Set([...(own >= view ? [replica] : []), ...arrived.map(({ by }) => by)]);
  const voters = (own === view && collected ? collected : [...heard]).slice(0, quorum);
  return { request: null, voters, needed: quorum, isFull: voters.length === quorum };
}

/** The certificates that a node has from before the shown view, whether or not it has reported them. @param {Round} round @param {number} id */
export function preparedAt({ record, views, view }, id) {
  const own = (record.prepared[id] ?? []).filter((each) => each.view < view && each.seq > views[id].low);
  return [...new Map(own.map((each) => [each.seq, each])).values()].sort((a, b) => a.seq - b.seq);
}

/** The view change that a node has sent for the shown view. @param {Round} round @param {number} id */
export const reportOf = ({ said, views }, id) =>
  said.find(({ phase, from, by }) => phase === "view change" && from === id && by === views[id].replica);
