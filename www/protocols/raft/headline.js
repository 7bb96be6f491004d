// How things stand in a Raft cluster, in one sentence, and what to watch for, in another. The stops say what has just happened.

import { capital, counted, listed, nodesListed } from "../../lib/format.js";
import { holdsAll } from "../../run/controls/verbs.js";
import { oneWayNodes } from "../../run/picture/lasting.js";
import { statusWords, stretch, subject } from "../common/words.js";
import { fallenLeader, hasOnlyTraffic, latestFirst, nextElection, obstacleWords } from "../common/telling.js";
import { contentAt, entryFacts, guaranteesOf } from "./cluster.js";
import {
  lacksQuorum,
  lacksReplies,
  leadersOf,
  leaseOf,
  reachOf,
  whyCannotWin,
  whyNoLeader,
} from "./reach.js";
import { joined } from "./step.js";
import { changeOf } from "./stops-members.js";
import { effectOf, keyOf, showsTerms } from "./values.js";

/** A term's number after some words, unless the reader does not know terms yet. @param {StageState} state @param {string} words @param {number} term */
const withTerm = ({ moment }, words, term) => (showsTerms(moment) ? ` ${words} ${term}` : "");

/** @param {StageState} state @returns {Headline} */
export function raftHeadline(state) {
  const words = { ...standing(state), lasting: joined(disturbance(state), leaseWords(state)) };
  const { of, entry } = state.moment.mark.focus ?? {};
  const resting = words.calm && !words.mark && state.nodes[words.node ?? -1];
  // A leader at rest keeps the quorum of its last decision in the picture.
  if (resting && of?.includes(resting.id) && (entry ?? resting.glance.last) === resting.glance.last)
    return words;
  // The headline's own subject replaces the band of the stop before it.
  const none = { entry: undefined, counted: undefined, votes: undefined, round: undefined };
  const ended = words.mark ? { ...none, at: undefined, lost: undefined } : none;
  return { ...words, mark: { focus: { ...ended, ...words.mark?.focus, told: true } } };
}

/** A leader that is cut off answers reads for as long as its lease runs. @param {StageState} state */
function leaseWords({ moment }) {
  const holders = leadersOf(moment).filter(({ id }) => leaseOf(moment, id));
  return (
    holders.length > 0 &&
    `${subject(holders, "has a read lease, so it answers", "have read leases, so they answer")} reads without asking.`
  );
}

/** What a node that hears nobody does to the others, unless a rule protects their leader. @param {StageState} state */
function disturbance({ moment, options }) {
  if (options?.pre_vote || options?.protect_leader !== false) return "";
  const id = oneWayNodes(moment).deaf.find((each) => moment.nodes[each].role === "candidate");
  return id !== undefined && `Node ${id} keeps starting elections, and its later term deposes a leader.`;
}

/** @param {StageState} state @returns {Headline} */
function standing(state) {
  const up = state.nodes.filter((node) => node.status === "up");
  if (up.length === 0)
    return { headline: "No node is up", watch: "The cluster can go on when a majority is up again." };
  const term = Math.max(...up.map((node) => node.epoch));
  const leaders = latestFirst(up.filter((node) => node.role === "leader"));
  const candidates = up.filter((node) => node.role === "candidate" && node.epoch === term);
  const asking = up.find((node) => node.role === "pre-candidate");
  const [leader] = leaders;
  const unelected = leaders.find(({ id, glance }) => glance.voted_for !== id);
  if (unelected && !guaranteesOf(state.moment).steps_down) return staysInOffice(unelected);
  if (leaders.length > 1) return twoLeaders(state, leaders);
  const apart = leader ? standingApart(state, leader) : [];
  if (apart.length > 0) {
    const story = leading(state, leader);
    return { ...story, watch: `${story.watch} ${aside(apart)}` };
  }
  // Elections that nobody can win follow each other for ever, so they share one headline.
  if (up.some(isStanding) && up.every(({ id }) => lacksQuorum(state.moment, id)))
    return leader
      ? leading(state, leader)
      : {
          headline: "No node reaches a majority",
          watch: `${whyNoLeader(state.moment)} So each new election fails.`,
        };
  const [candidate, rival] = candidates;
  if (candidate && (!leader || term > leader.epoch))
    return rival ? rivals(state, candidates) : election(state, candidate, leader);
  if (leader) return leading(state, leader);
  return asking ? election(state, asking) : leaderless(state, up, term);
}

/**
 * A leader that has taken a later term without stepping down. That alone breaks no property.
 * @param {NodeSummary} node
 */
const staysInOffice = ({ id, epoch }) => ({
  node: id,
  headline: `Node ${id} does not step down in term ${epoch}`,
  watch:
    "It was not elected in this term. If it writes an entry and another node wins the election, the term has two leaders.",
});

/** @param {NodeSummary} node */
export const isStanding = ({ role }) => role === "candidate" || role === "pre-candidate";

/** @param {StageState} state @param {number} id */
const viewOf = (state, id) => /** @type {RaftView} */ (state.detail(id)?.view);

/**
 * Those that stand for election where nobody who hears the leader hears them, while it has a
 * majority: they can win nothing and disturb nobody. Empty if anybody stands that is not apart.
 * @param {StageState} state
 * @param {NodeSummary} leader
 */
function standingApart({ moment, nodes }, leader) {
  const standing = nodes.filter((node) => node.status === "up" && isStanding(node));
  const near = reachOf(moment, leader.id);
  if (!near.is_quorum) return [];
  const areApart = standing.every(({ id }) => {
    const { is_quorum: isQuorum, voters } = reachOf(moment, id);
    return !isQuorum && !voters.among.some((other) => near.voters.among.includes(other));
  });
  return areApart ? standing : [];
}

/** @param {NodeSummary[]} apart */
function aside(apart) {
  const cutOff = `${subject(apart, "is", "are")} cut off and cannot win an election`;
  if (apart.length > 1) return `${cutOff}.`;
  const [{ role, epoch }] = apart;
  return `${cutOff}; it ${role === "candidate" ? "is now" : "stays"} in term ${epoch}.`;
}

/** @param {StageState} state @param {NodeSummary[]} leaders newest first */
function twoLeaders(state, leaders) {
  const [newer, older] = leaders;
  const ids = leaders.filter(({ epoch }) => epoch === newer.epoch).map(({ id }) => id);
  if (ids.length > 1)
    return {
      node: ids[0],
      headline: `Nodes ${listed([...ids].sort((a, b) => a - b))} ${ids.length === 2 ? "both" : "all"} lead term ${newer.epoch}`,
      watch: "A term must never have two leaders: they can commit different entries.",
    };
  const stepsDown = guaranteesOf(state.moment).steps_down
    ? `Node ${older.id} steps down when it hears of term ${newer.epoch}.`
    : `Node ${older.id} should step down when it hears of term ${newer.epoch}. Here this rule is left out.`;
  return {
    node: newer.id,
    headline: `Node ${newer.id} leads${withTerm(state, "term", newer.epoch)}; node ${older.id} still thinks it leads${withTerm(state, "term", older.epoch)}`,
    watch: cannotCommit(state, older) || stepsDown,
  };
}

/** Says that a leader cannot commit, if it reaches too few. @param {StageState} state @param {NodeSummary} leader */
function cannotCommit({ moment }, { id }) {
  const lacks = lacksReplies(moment, id);
  return lacks && `${lacks} So it cannot commit new requests.`;
}

/** Who must agree while the members change. @param {Moment} [moment] */
function jointQuorum(moment) {
  const part = !moment || guaranteesOf(moment).needs_majority ? "a majority" : "half";
  return `${part} of the old ones and ${part} of the new ones`;
}

/**
 * What a candidate still needs.
 * @param {RaftView} view
 * @param {string} votes where the members are not changing
 * @param {Moment} [moment]
 */
export const electionNeeds = ({ config }, votes, moment) =>
  config.outgoing.length > 0 ? `The members are changing, so it needs ${jointQuorum(moment)}.` : votes;

/** What a node that stands for election is at. @param {number} id @param {string} role @param {number} term */
export const candidacy = (id, role, term) =>
  role === "candidate"
    ? `Node ${id} asks for votes in term ${term}`
    : `Node ${id} asks whether it could win an election in term ${term + 1}`;

/** @param {StageState} state @param {NodeSummary} candidate @param {NodeSummary} [leader] */
function election(state, { id, role, epoch, glance: { votes, needed } }, leader) {
  const isReal = role === "candidate";
  const what = isReal ? "votes it needs" : "pre-votes it needs to start an election";
  const tally = electionNeeds(viewOf(state, id), `It has ${votes} of the ${needed} ${what}.`, state.moment);
  const lost = leader ? "" : lostLeader(state, id);
  return {
    node: id,
    headline: showsTerms(state.moment) ? candidacy(id, role, epoch) : `Node ${id} asks for votes`,
    watch: joined(
      !isReal && "Its term has not changed yet.",
      tally,
      whyCannotWin(state.moment, id) || (isReal && lost),
    ),
    mark: { focus: { votes: true, of: [id] } },
  };
}

/** @param {StageState} state @param {NodeSummary[]} candidates several of one term */
function rivals(state, candidates) {
  const { options } = state;
  const both = candidates.length === 2 ? "both" : "all";
  const [{ epoch, glance }] = candidates;
  const votes = candidates.map((node) => `node ${node.id} has ${counted(node.glance.votes, "vote")}`);
  const best = Math.max(...candidates.map((node) => node.glance.votes));
  const tally =
    candidates.length <= 4 ? capital(listed(votes)) : `No node has more than ${counted(best, "vote")}`;
  return {
    node: candidates[0].id,
    headline: `${subject(candidates, both, both)} ask for votes${withTerm(state, "in term", epoch)}`,
    watch: `${options?.mutant ? "" : "Each node has one vote per term. "}${tally}. If no node gets ${glance.needed}, they try again in a later term.`,
  };
}

/** @param {StageState} state @param {NodeSummary} leader @returns {Headline} */
function leading(state, leader) {
  const { id, epoch } = leader;
  const { commit, last } = leader.glance;
  const stuck = cannotCommit(state, leader);
  if (stuck)
    return {
      node: id,
      headline: `Node ${id} leads${withTerm(state, "term", epoch)} without a majority`,
      watch: stuck,
    };
  const heir = viewOf(state, id).transfer_to;
  if (heir != null)
    return {
      node: id,
      headline: `Node ${id} hands its leadership over to node ${heir}`,
      watch: `It takes no new writes. ${obstacleWords(state, id, heir) || `When node ${heir} has the whole log, it will start an election at once.`}`,
    };
  const special = changing(state, leader) ?? oldOnMajority(state, leader);
  if (special) return special;
  const hasOld = () =>
    viewOf(state, id).log.entries.some((entry) => entry.index > commit && entry.term < epoch);
  const isBusy = hasOnlyTraffic(state.moment);
  if (last > commit && (!isBusy || hasOld())) {
    const { op } = contentAt(state.moment, id, last);
    const what = op?.put && last === commit + 1 ? ` (${effectOf(op)})` : "";
    return {
      node: id,
      headline: `Node ${id} copies ${entries(commit + 1, last)}${what} to the others`,
      watch: copying(state, leader),
      mark: { focus: { entry: last, of: [id], key: keyOf(op) } },
      calm: true,
    };
  }
  const settled =
    commit === 0 ? "It has committed nothing yet." : `It has committed everything up to entry ${commit}.`;
  const done = isBusy ? "It copies each new entry to the others, and then commits it." : settled;
  const { among, members } = reachOf(state.moment, id).voters;
  const rest =
    state.nodes.length === 1
      ? "It is the only node, so its own copy is a majority."
      : among.length < members.length
        ? `It reaches ${among.length} of ${members.length} nodes, which is enough.`
        : holdsAll(state.moment.scenario, state.now)
          ? "Its heartbeats are held. A follower that gets none starts an election."
          : "Followers that hear its heartbeats start no election.";
  return {
    node: id,
    headline: `Node ${id} leads${withTerm(state, "term", epoch)}`,
    watch: `${done} ${rest}`,
    calm: true,
  };
}

/** A leader whose log ends in a joint configuration. @param {StageState} state @param {NodeSummary} leader */
function changing(state, leader) {
  const { config } = viewOf(state, leader.id);
  if (config.outgoing.length === 0) return null;
  return {
    node: leader.id,
    headline: `Node ${leader.id} changes the members: it ${changeOf(config)}`,
    watch: copying(state, leader),
  };
}

/** Figure 8: a majority has confirmed the leader's last entry, but it is from an older term. @param {StageState} state @param {NodeSummary} leader */
function oldOnMajority(state, leader) {
  const { commit, last } = leader.glance;
  const facts = commit < last && entryFacts(state.moment, leader.id, last);
  if (!facts || !facts.is_confirmed || facts.may_count) return null;
  return {
    node: leader.id,
    headline: `Node ${leader.id} has entry ${last} on a majority, yet cannot commit it`,
    watch: copying(state, leader),
    mark: { focus: { entry: last, of: [leader.id] } },
  };
}

/**
 * What a leader still has to do for what is in its log. It counts the copies that followers have
 * confirmed, and only those of entries of its own term (5.4.2).
 * @param {StageState} state
 * @param {NodeSummary} leader
 */
function copying(state, { id: leader, epoch, glance: { commit, last } }) {
  const { log } = viewOf(state, leader);
  const facts = entryFacts(state.moment, leader, last);
  if (!facts) return "";
  const { voters, outgoing } = facts;
  const share = (/** @type {typeof voters} */ { confirmed, members }) =>
    `${confirmed.length} of ${members.length}`;
  if (outgoing)
    return `The members are changing, so ${jointQuorum(state.moment)} must have each entry. So far, ${share(outgoing)} old members and ${share(voters)} new ones have confirmed entry ${last}.`;
  const followers = voters.confirmed.filter((id) => id !== leader);
  const confirmed =
    followers.length === 0
      ? "No follower has confirmed it yet."
      : `${capital(nodesListed(followers))} ${followers.length === 1 ? "has" : "have"} confirmed it so far.`;
  const counts = `Entry ${last} needs ${counted(voters.needed, "copy", "copies")}. ${confirmed}`;
  const old = log.entries.filter((entry) => entry.index > commit && entry.term < epoch).length;
  if (old === 0) return counts;
  const [they, are] = old === 1 ? ["it", "is"] : ["they", "are"];
  const older = `${capital(entries(commit + 1, commit + old))} ${are} from an older term.`;
  if (entryFacts(state.moment, leader, commit + 1)?.may_count)
    return `${older} The rule that ${they} must wait for an entry of term ${epoch} is left out. ${counts}`;
  const wait = `${older} ${capital(they)} can be committed only together with an entry of term ${epoch}`;
  return old === last - commit ? `${wait}, however many copies there are.` : `${wait}. ${counts}`;
}

/** @param {number} first @param {number} last */
const entries = (first, last) => stretch(["entry", "entries"], first, last);

/** @param {StageState} state @param {NodeSummary[]} up @param {number} term */
function leaderless(state, up, term) {
  const { needed } = up[0].glance;
  const voters = votersOf(state, up[0].id);
  const able = up.filter((node) => voters.includes(node.id)).length;
  const few =
    able === 0
      ? "No voter is up"
      : `Only ${able} of ${counted(voters.length, "voter")} ${able === 1 ? "is" : "are"} up`;
  const wait = `A leader needs ${counted(needed, "vote")}, so the cluster has to wait until more voters are up.`;
  const first = whyNoLeader(state.moment) || nextElection(state, up, "follower", "asks for votes");
  const fallen = fallenLeader(state);
  if (fallen && fallen.epoch >= term)
    return {
      node: fallen.id,
      headline: `The leader, node ${fallen.id}, ${statusWords(fallen)}`,
      watch: able < needed ? `${few}. ${wait}` : `The others notice when no more heartbeats arrive. ${first}`,
    };
  if (able < needed) return { headline: few, watch: wait };
  return {
    headline:
      term === 0
        ? `No leader yet: ${counted(up.length, "follower waits", "followers wait")}`
        : `No leader${withTerm(state, "in term", term)}`,
    watch: first,
  };
}

/** What became of the leader before, when it has gone. @param {StageState} state @param {number} candidate */
function lostLeader(state, candidate) {
  const gone = fallenLeader(state);
  if (!gone || gone.id === candidate) return "";
  return `Node ${gone.id}, leader of term ${gone.epoch}, ${statusWords(gone)}.`;
}

/** Who votes, as a node knows it: all, where it has not learnt of any. @param {StageState} state @param {number} id */
function votersOf(state, id) {
  const { voters } = viewOf(state, id).config;
  return voters.length > 0 ? voters : state.nodes.map((node) => node.id);
}
