// What the page says of Raft and Paxos, held against their runs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { holdClaims, lessonWith, milestones, nextAction } from "../../common/claims.js";
import { numbersIn } from "../../common/reading.js";

/** @typedef {import("../../common/claims.js").Moment} Moment */

/**
 * What the node is that a moment's headline names first.
 * @param {Moment} moment
 */
function named({ headline, id, state }) {
  const node = id < 0 ? numbersIn(headline)[0] : id;
  return { ...state.nodes[node], view: /** @type {any} */ (state.detail(node))?.view };
}

/** @param {number} members */
const majority = (members) => Math.floor(members / 2) + 1;

/**
 * A node's log, as "term text" by index.
 * @param {Moment} moment
 * @param {number} id
 * @returns {Map<number, string>}
 */
function logOf({ state }, id) {
  const { entries } = /** @type {any} */ (state.detail(id)).view.log;
  return new Map(entries.map((/** @type {any} */ { index, term, text }) => [index, `${term} ${text}`]));
}

/** @param {Moment} moment how many logs there are that differ */
function differentLogs(moment) {
  return new Set(moment.state.nodes.map(({ id }) => [...logOf(moment, id)].join())).size;
}

/**
 * Up to where a node commits as leader before anything is done from outside.
 * @param {Moment} moment
 * @param {number} id
 */
function commitsOf(moment, id) {
  const done = milestones(moment.run, "committed", moment.state.now, nextAction(moment));
  return done.filter(({ node }) => node === id).map(({ text }) => numbersIn(text).at(-1) ?? 0);
}

/**
 * Whether none of those that follow a leader does something before anything is done from outside.
 * @param {Moment} moment
 * @param {string[]} kinds
 */
function calm(moment, ...kinds) {
  const { run, state } = moment;
  const { id } = named(moment);
  const ends = ["stepped_down", "transfer_started"].flatMap((kind) => milestones(run, kind, state.now));
  const upTo = Math.min(
    nextAction(moment),
    ...ends.filter(({ node }) => node === id).map(({ at_ms }) => at_ms),
  );
  const hears = (/** @type {number} */ node) =>
    state.nodes[node].glance.leader === id &&
    !state.cuts.some((cut) => cut.includes(id) && cut.includes(node));
  const done = kinds.flatMap((kind) => milestones(run, kind, state.now, upTo));
  return Boolean(run.scenario.network?.loss) || !done.some(({ node }) => hears(node));
}

/**
 * Whether nobody stands for election before a node does, unless something is done from outside.
 * @param {Moment} moment
 * @param {number} id
 */
function standsFirst(moment, id) {
  const { run, state } = moment;
  const kinds = ["campaigned", "pre_campaigned", "prepared"];
  const [first] = kinds
    .flatMap((kind) => milestones(run, kind, state.now, nextAction(moment)))
    .sort((a, b) => a.at_ms - b.at_ms);
  return !first || first.node === id;
}

/** @type {import("../../common/claims.js").Claim} what a lesson announces is done next, to that node or to all */
const announced = {
  lesson: true,
  says: /Node (\d+) [^.]*is about to (crash|be cut off|restart|return)/,
  holds: ({ run, state }, id, what) => {
    const actions = { crash: "crash", "be cut off": "isolate", restart: "restart", return: "heal" };
    const next = run.scenario.script.find((/** @type {any} */ { at_ms }) => at_ms > state.now);
    return next.do === actions[/** @type {keyof typeof actions} */ (what)] && (next.node ?? id) === id;
  },
};

const words = ["no", "one", "two", "three", "four", "five", "six", "seven"];

holdClaims("raft", [
  { says: /(?:both|all) lead term/, holds: ({ state }) => state.violation !== null },
  { says: /a majority of the old ones/, holds: ({ state }) => state.options?.mutant !== "half_quorum" },
  {
    says: /[Nn]ode (\d+) (?:leads|is elected leader of|still thinks it leads) term (\d+)/,
    holds: ({ state }, id, term) =>
      state.nodes[id].status !== "crashed" &&
      state.nodes[id].role === "leader" &&
      state.nodes[id].epoch === term,
  },
  {
    says: /The leader, node (\d+), (has crashed|is paused)/,
    holds: ({ state }, id, fate) =>
      state.nodes[id].role === "leader" &&
      state.nodes[id].status === (fate === "is paused" ? "paused" : "crashed"),
  },
  {
    says: /Node \d+ follows node (\d+) in term (\d+)/,
    // One that is replaced can still send what a leader sends, where the rule to step down is left out.
    holds: ({ run, state }, leader, term) =>
      milestones(run, "elected", -1, state.now).some(
        ({ node, text }) => node === leader && numbersIn(/ term \d+ /.exec(text)?.[0] ?? "")[0] <= term,
      ),
  },
  {
    says: /It has (\d+) of the (\d+) (?:pre-)?votes it needs/,
    holds: (moment, votes, needed) => {
      const { election, config } = named(moment).view;
      return election.granted.length === votes && needed === election.needed && config.outgoing.length === 0;
    },
  },
  {
    says: /node (\d+) has (\d+) votes?/i,
    holds: ({ state }, id, votes) => state.nodes[id].glance.votes === votes,
  },
  {
    says: /Nodes? ([\d, and]+) (?:is|are) cut off and cannot win an election/,
    holds: (moment, ids) => {
      const won = milestones(moment.run, "elected", moment.state.now, nextAction(moment));
      return !won.some(({ node }) => numbersIn(String(ids)).includes(node));
    },
  },
  {
    says: /It has committed everything up to entry (\d+)/,
    holds: (moment, commit) => named(moment).glance.commit === commit,
  },
  {
    says: /Followers that hear its heartbeats start no election/,
    holds: (moment) => calm(moment, "campaigned", "pre_campaigned"),
  },
  {
    says: /Node (\d+)'s election timer runs out first/,
    holds: standsFirst,
  },
  {
    says: /So it cannot commit new requests/,
    holds: (moment) => {
      const older = moment.headline.match(/node (\d+) still thinks/)?.[1];
      return commitsOf(moment, Number(older ?? named(moment).id)).length === 0;
    },
  },
  {
    says: /Entry (\d+) needs (\d+) copies\. (?:No follower has confirmed it yet|Nodes? ([\d, and]+) ha(?:s|ve) confirmed it so far)/,
    holds: (moment, index, needed, followers = "") => {
      const { id, view } = named(moment);
      const entry = logOf(moment, id).get(index);
      const copies = view.config.voters.filter(
        (/** @type {number} */ it) => logOf(moment, it).get(index) === entry,
      );
      const { mutant } = moment.state.options ?? {};
      const areCopies = numbersIn(String(followers)).every((it) => copies.includes(it));
      return mutant || (areCopies && needed === majority(view.config.voters.length));
    },
  },
  {
    // Figure 8: such an entry is never committed by itself.
    says: /(Entry|Entries) (\d+)(?: (?:and|to) (\d+))? (?:is|are) from an older term\. \w+ can be committed only together/,
    holds: (moment, _, first, last = first) => {
      const { id, view, epoch } = named(moment);
      const terms = view.log.entries.filter((/** @type {any} */ it) => it.index >= first && it.index <= last);
      return (
        terms.every((/** @type {any} */ it) => it.term < epoch) &&
        !commitsOf(moment, id).some((up) => up <= last)
      );
    },
  },
  {
    says: /steps down when it hears of term (\d+)/,
    holds: (moment, term) => {
      const id = numbersIn(moment.text)[0];
      const { view, status } = moment.run.report.final[id];
      const won = milestones(moment.run, "elected").some(
        ({ node, text }) => node === id && text.includes(` term ${view.term} `),
      );
      return status !== "up" || view.role !== "leader" || view.term < term || won;
    },
  },
  {
    says: /its log up to entry (\d+)/,
    holds: (moment, last) => {
      const { snapshot } = named(moment).view.log;
      return Math.max(snapshot?.index ?? 0, ...logOf(moment, moment.id).keys()) === last;
    },
  },
  {
    says: /If it hears from no leader for another [^.]+, it starts an election\.$/,
    holds: ({ state, id }) => /** @type {any} */ (state.detail(id)).view.config.voters.includes(id),
  },
  {
    says: /It does not know yet that its removal is committed/,
    holds: ({ state, id }) => !(/** @type {any} */ (state.detail(id)).view.config.voters.includes(id)),
  },
  {
    says: /it needs a majority of the old ones and a majority of the new ones/,
    holds: (moment) => named(moment).view.config.outgoing.length > 0,
  },
  // The lessons' own words.
  announced,
  {
    lesson: true,
    says: /Node (\d+) leads and is about to/,
    holds: ({ state }, id) => state.nodes[id].role === "leader",
  },
  {
    lesson: true,
    says: /entries (\d+) and \d+, and crash before it can commit them/,
    holds: ({ run }, index) => {
      const crash = run.scenario.script.find((/** @type {any} */ action) => action.do === "crash");
      const before = milestones(run, "committed", -1, crash.at_ms);
      return before.every(({ text }) => Number(numbersIn(text).at(-1)) < index);
    },
  },
  {
    lesson: true,
    says: /The \w+ nodes now have (\w+) different logs/,
    holds: (moment, count) => differentLogs(moment) === words.indexOf(count),
  },
  {
    lesson: true,
    says: /Node (\d+) will lead: watch it repair the (\w+) logs that differ from its own/,
    holds: (moment, leader, count) => {
      const own = [...logOf(moment, leader)].join();
      const differ = moment.state.nodes.filter(({ id }) => [...logOf(moment, id)].join() !== own);
      return (
        differ.length === words.indexOf(count) &&
        milestones(moment.run, "elected", moment.state.now)[0].node === leader
      );
    },
  },
  {
    lesson: true,
    says: /without a leader for less than one round trip/,
    holds: ({ run }) => {
      const [, again] = milestones(run, "elected");
      const [gone] = milestones(run, "stepped_down");
      const [least] = run.scenario.network?.latency_ms ?? [5, 15];
      return again.at_ms > gone.at_ms && again.at_ms - gone.at_ms < 2 * least;
    },
  },
]);

/**
 * The values that a quorum has accepted in one ballot. An acceptor that forgets its vote does not undo that.
 * @param {Moment} moment
 * @returns {string[]}
 */
function chosenNow({ state, run }) {
  /** @type {Map<string, Set<number>>} */
  const votes = new Map();
  // Not the number that a node waits for: a mutant may get that wrong.
  const needed =
    run.scenario.options.phase2_quorum || majority(/** @type {any} */ (state.detail(0)).view.acceptors);
  for (const { node, fields } of milestones(run, "accepted", -1, state.now)) {
    const key = `${fields.ballot} ${fields.value}`;
    votes.set(key, (votes.get(key) ?? new Set()).add(node));
  }
  return [...votes].filter(([, who]) => who.size >= needed).map(([key]) => key.slice(key.indexOf(" ") + 1));
}

/**
 * What is chosen before anything is done from outside.
 * @param {Moment} moment
 * @param {number} id by whose ballot
 */
function choosesOf(moment, id) {
  return milestones(moment.run, "chosen", moment.state.now, nextAction(moment)).filter(
    ({ node }) => node === id,
  );
}

/** Whether a node's ballot has its number. A shared ballot has that of no node. */
const ownsBallot = ({ nodes, options }, id, owner) =>
  options.mutant === "shared_ballots" ? owner === undefined : nodes[id].glance.of === id && owner === id;

holdClaims("paxos", [
  { says: /Two values are (?:chosen|learnt)/, holds: ({ state }) => state.violation !== null },
  announced,
  {
    says: /^(\S+) is chosen(?:$|, and nobody)/,
    holds: (moment, value) => chosenNow(moment).includes(value),
  },
  {
    says: /Every later ballot must propose (\S+) too/,
    holds: ({ run, state }, value) =>
      milestones(run, "proposed", state.now).every(({ text }) => text.includes(` ${value}`)),
  },
  {
    says: /is chosen, and nobody knows it yet/,
    holds: ({ state }) =>
      state.nodes.every(({ id }) => !(/** @type {any} */ (state.detail(id)).view.decided)),
  },
  {
    says: /[Nn]ode (\d+) (?:leads|now leads|still thinks it leads) with ballot (\d+)(?:\.(\d+))?/,
    holds: ({ state }, id, round, owner) => {
      const { role, status, glance } = state.nodes[id];
      const isOwn = glance.round === round && ownsBallot(state, id, owner);
      return status !== "crashed" && role === "leader" && isOwn;
    },
  },
  {
    says: /Node (\d+) (prepares|proposes|must propose) (?:\S+ in )?ballot (\d+)(?:\.(\d+))?/,
    holds: ({ state }, id, does, round, owner) => {
      const { role, glance } = state.nodes[id];
      return (
        role === (does === "prepares" ? "preparing" : "proposing") &&
        glance.round === round &&
        ownsBallot(state, id, owner)
      );
    },
  },
  {
    says: /It has received (\d+) of the (\d+) (promises|votes) it needs/,
    holds: (moment, have, needed, what) => {
      const { proposer, quorums } = named(moment).view;
      const [first, second] = [proposer.promised, proposer.accepted];
      return what === "promises"
        ? first.length === have && quorums[0] === needed
        : second.length === have && quorums[1] === needed;
    },
  },
  {
    says: /[Ii]ts quorum reported no(?:ne|\b)/,
    holds: (moment) => {
      const { id, view } = named(moment);
      const { ballot, promised } = view.proposer;
      return (
        milestones(moment.run, "promised", -1, moment.state.now)
          .filter(({ node, text }) => promised.includes(node) && text.includes(` ballot ${ballot} `))
          .every(({ text }) => text.endsWith("nothing accepted")) && id >= 0
      );
    },
  },
  {
    says: /Node (\d+) reaches \d+ of \d+ acceptors?\. It needs/,
    holds: (moment, id) => choosesOf(moment, id).length === 0,
  },
  {
    says: /Nodes that hear its heartbeats do not try to take over/,
    holds: (moment) => calm(moment, "prepared"),
  },
  {
    says: /[Nn]ode (\d+)(?:'s election timer runs out first| tries a higher ballot next)/,
    holds: standsFirst,
  },
  {
    says: /It has executed every slot up to (\d+)/,
    holds: (moment, last) =>
      named(moment).view.slots.every((/** @type {any} */ it) => it.slot > last || it.chosen),
  },
  {
    says: /has learnt that (\S+) is chosen/,
    holds: (moment, value) => chosenNow(moment).includes(value),
  },
  {
    lesson: true,
    says: /Both clients receive (\w+)/,
    holds: ({ run }, value) => run.report.history.every((/** @type {any} */ { result }) => result === value),
  },
]);

/** @param {any} report */
const chosenIn = (report) => [
  ...new Set(milestones({ report }, "chosen").map(({ text }) => /counts (\w+) as chosen/.exec(text)?.[1])),
];

test("what a lesson says of another option is so", async () => {
  for (const on of [{ pre_vote: true }, { check_quorum: true }]) {
    const report = await lessonWith("raft", "partial-partition", on);
    assert.equal(milestones({ report }, "elected").length, 1, JSON.stringify(on));
  }
  const waits = await lessonWith("raft", "stale-read", { reads: "read_index" });
  assert.equal(waits.history.at(-1).return_ms, null);
  assert.deepEqual(chosenIn(await lessonWith("paxos", "shared-ballots", { repromise: false })), ["A"]);
  const forgets = await lessonWith("paxos", "crash-between", { mutant: "promise_not_persisted" });
  assert.deepEqual(chosenIn(forgets).sort(), ["A", "B"]);
});
