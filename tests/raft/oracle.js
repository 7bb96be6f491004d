// Judges what the page says and draws of Raft. It reads the nodes' logs and the trace, and asks no query that the view uses.

import assert from "node:assert/strict";
import { Scene } from "../../www/protocols/raft/scene.js";
import { ANNOUNCED, standsFirst, staysCalm } from "../common/leaders.js";
import { RARE, Truth } from "../common/oracle.js";
import { numbersIn, textsIn } from "../common/reading.js";

const sorted = (ids) => ids.toSorted((a, b) => a - b);
const NODES = String.raw`[Nn]odes? (\d+(?:(?:, | and )\d+)*)`;
const WRITE = String.raw`(?:[Yy]our|[Cc]lient \d+’s) ([^\n=…]+) = (-?\d+)(?![\d…])`;
/** How a headline begins that says how a leader or a candidate stands. */
const STANDING = /^Node \d+ (?:leads|copies|asks|hands|changes|has entry)\b/;

const firstNode = (text) => numbersIn(/\bnodes? \d+/i.exec(text)?.[0] ?? "")[0];

class Cluster extends Truth {
  #events;

  get events() {
    return (this.#events ??= this.sim.trace_without_traffic(0, this.sim.position));
  }

  /** Whether all of Raft's guarantees must hold. */
  get isCorrect() {
    return !this.options.mutant && !this.hasLostDisk;
  }

  get hasLostDisk() {
    return this.events.some(({ name }) => name === "disk_loss");
  }

  /** A violation quotes what a node has wrongly done. */
  read({ text, broken }) {
    return broken ? "" : text;
  }

  /** The node that "it" means. A sentence may quote a headline of its own: after an action, or below one that has stayed. */
  get subject() {
    const { id, headline, text } = this.said;
    const watch = text.slice(headline.length + 1);
    const quotes = /^You|^Node \d+ has (crashed|restarted)/.test(headline) || STANDING.test(watch);
    return id ?? (quotes && !this.isInHeadline ? firstNode(watch) : undefined) ?? firstNode(headline);
  }

  /** A node's log, in a form to compare. */
  logOf(id) {
    return this.view(id)
      .log.entries.map(({ index, term, text }) => `${index} ${term} ${text}`)
      .join();
  }

  /** Up to where a node will commit as leader. */
  comingCommits(id) {
    return this.coming("committed").flatMap(({ node, text }) => (node === id ? numbersIn(text).at(-1) : []));
  }

  entry(id, index) {
    return this.view(id).log.entries.find((entry) => entry.index === index);
  }

  leads(id, term = this.view(id).term) {
    return (
      this.nodes[id].status !== "crashed" && this.view(id).role === "leader" && this.view(id).term === term
    );
  }

  needed(members) {
    return this.options.mutant === "half_quorum" ? Math.max(1, members >> 1) : (members >> 1) + 1;
  }

  reaches(id, members) {
    return members.filter((other) => this.nodes[other]?.status === "up" && !this.isCut(id, other));
  }

  /** The entries of a node's log that hold a write. `target` is as a sentence names it: "x" or "conditional x". */
  writes(id, target, value) {
    const key = /^conditional (.+)/.exec(target)?.[1];
    const isMeant = (text) =>
      key ? text.startsWith(`cas ${key} `) && text.endsWith(` ${value}`) : text === `put ${target} ${value}`;
    return this.view(id).log.entries.filter(({ text }) => isMeant(text));
  }

  /** A snapshot hides what a node has stored. */
  has(id, key, value) {
    return this.writes(id, key, value).length > 0 || this.view(id).log.snapshot != null;
  }

  /** An entry is committed if the log of a leader had it at a commit. Returns undefined if no log shows that any more. */
  isCommitted(id, index) {
    const { mutant } = this.options;
    if ((mutant && mutant !== "no_log_check") || this.hasLostDisk) return undefined;
    const commits = this.facts("committed")
      .filter((commit) => commit.index >= index)
      .sort((a, b) => a.index - b.index);
    // In correct Raft, the latest commit includes all others.
    const terms = commits.slice(mutant ? 0 : -1).map((commit) => {
      const holders = this.nodes.filter((node) => this.entry(node.id, commit.index)?.term === commit.term);
      return holders.map((node) => this.entry(node.id, index)?.term).find(Boolean);
    });
    const own = this.entry(id, index);
    if (own && terms.includes(own.term)) return true;
    return terms.length > 0 && (!own || terms.includes(undefined)) ? undefined : false;
  }

  /** The voters of a node that store its entry. Returns undefined if a snapshot hides that. */
  holders(id, index) {
    const own = this.entry(id, index);
    const { voters } = this.view(id).config;
    if (
      !own ||
      voters.some(
        (node) =>
          this.view(node).log.entries[0]?.index > index || this.view(node).log.snapshot?.index >= index,
      )
    )
      return undefined;
    return voters.filter((node) => this.entry(node, index)?.term === own.term);
  }
}

/** Gives a check the node that "it" means. Words that name no node are not judged. */
const ofIt =
  (holds) =>
  (t, ...groups) =>
    t.subject === undefined || holds(t, t.subject, ...groups);

const sentences = [
  [
    /[Nn]ode (\d+) (?:leads|is elected leader of|still thinks (?:that )?it leads) term (\d+)(?!\d|, and has another)/,
    (t, id, term) => t.leads(id, term),
  ],
  [/Node (\d+) (?:does not lead|steps down)\b(?! when)/, (t, id) => !t.leads(id)],
  [
    /Node (\d+) (?:times out and )?asks for votes in term (\d+)/,
    (t, id, term) => t.view(id).term === term && t.view(id).voted_for === id,
  ],
  [
    /Node (\d+) votes for node (\d+) in term (\d+)/,
    (t, id, whom, term) => t.view(id).voted_for === whom && t.view(id).term === term,
  ],
  [/it has voted for node (\d+)/, ofIt((t, id, whom) => t.view(id).voted_for === whom)],
  [/it has voted for itself/, ofIt((t, id) => t.view(id).voted_for === id || t.leads(id))],
  [
    /Its log ends with entry (\d+) of term (\d+)/,
    ofIt((t, id, index, term) => t.view(id).log.last === index && t.view(id).log.last_term === term),
  ],
  [/Its own log ends at entry (\d+)/, ofIt((t, id, index) => t.view(id).log.last === index), RARE],
  [
    /Its own entry (\d+) is of term (\d+)/,
    ofIt((t, id, index, term) => t.entry(id, index).term === term),
    RARE,
  ],
  [/[Nn]ode (\d+),? (has crashed|is paused)/, (t, id, fate) => t.nodes[id].status === fate.split(" ")[1]],
  [
    /It has committed everything up to entry (\d+)/,
    ofIt((t, id, index) => t.view(id).commit === index && t.view(id).log.last === index),
  ],
  [
    /Node (\d+) has a read lease/,
    (t, id) => t.sim.node(id).clock_ms < t.sim.node(id).view.lease_until_ms + 0.01,
  ],
  [/Node (\d+) commits entry (\d+)/, (t, id, index) => t.view(id).commit >= index],
  [/Node (\d+) copies entr(?:y|ies) (\d+)/, (t, id, first) => t.leads(id) && t.view(id).commit === first - 1],
  [
    /Node (\d+) reaches (\d+) of (?:the )?(\d+) (nodes?|old members|new members)\. It needs (\d+)/,
    (t, id, count, size, whom, needed) => {
      const members = t.view(id).config[whom === "old members" ? "outgoing" : "voters"];
      return (
        members.length === size &&
        t.reaches(id, members).length === count &&
        needed === t.needed(size) &&
        count < needed
      );
    },
  ],
  [
    new RegExp(
      `Entry (\\d+) needs (\\d+) cop(?:y|ies)\\. (?:No follower has|${NODES} ha(?:s|ve)) confirmed it`,
    ),
    ofIt((t, id, index, needed, followers = "") => {
      const { peers, config } = t.view(id);
      const confirmed = peers.filter(({ node, match }) => match >= index && config.voters.includes(node));
      return (
        needed === t.needed(config.voters.length) &&
        String(sorted(confirmed.map(({ node }) => node))) === String(sorted(numbersIn(`${followers}`)))
      );
    }),
  ],
  [
    new RegExp(`${NODES} ha(?:s|ve) confirmed entry (\\d+)\\.`),
    ofIt(
      (t, id, ids, index) =>
        !t.leads(id) ||
        numbersIn(`${ids}`).every(
          (node) => t.view(id).peers.find((peer) => peer.node === node)?.match >= index,
        ),
    ),
  ],
  [
    /With the leader, that is (\d+) of (\d+)/,
    ofIt((t, id, count, size) => size === t.view(id).config.voters.length && count >= t.needed(size)),
  ],
  [
    /so it has (\d+) of (\d+) votes?/,
    ofIt(
      (t, id, count, size) =>
        t.options.mutant === "votes_not_voters" ||
        (size === t.view(id).config.voters.length && count >= t.needed(size)),
    ),
  ],
  [new RegExp(`Node (\\d+) has (?:added|stored) ${WRITE}`), (t, id, key, value) => t.has(id, key, value)],
  [
    new RegExp(`Node (\\d+) commits ${WRITE}`),
    (t, id, key, value) =>
      t.view(id).log.snapshot || t.writes(id, key, value).some(({ index }) => index <= t.view(id).commit),
  ],
  [
    /So (\w+) is (-?\d+|empty) on node (\d+)/,
    (t, key, value, id) => (t.view(id).machine[key] ?? "empty") === value,
  ],
  [
    /Node (\d+) answers [^:]+: (\w+) is (-?\d+|empty)/,
    (t, id, key, value) => (t.view(id).machine[key] ?? "empty") === value,
  ],
  [
    /out of date: (\w+) is (-?\d+|empty) on node (\d+)/,
    (t, key, value, id) => (t.view(id).machine[key] ?? "empty") === value,
    RARE,
  ],
  [
    /The cluster now has (\d+) voting/,
    (t) => t.facts("config_committed").at(-1).config.outgoing.length === 0,
  ],
  [/The vote of term (\d+) is split/, (t, term) => !t.facts("elected").some((won) => won.term === term)],
  [/Raft removes only entries that were never committed/, (t) => t.sim.violations().length === 0, RARE],
  [
    new RegExp(`${WRITE} is confirmed`),
    (t, key, value) =>
      !t.isCorrect ||
      t.nodes.filter(({ id }) => t.has(id, key, value) || t.view(id).log.last > 64).length > 0,
  ],
  [/(?:both|all) lead term/, (t) => t.sim.violations().length > 0],
  [/a majority of the old ones/, (t) => t.options.mutant !== "half_quorum"],
  [/The leader, node (\d+), (?:has crashed|is paused)/, (t, id) => t.nodes[id].role === "leader"],
  // One that is replaced can still send what a leader sends, where the rule to step down is left out.
  [
    /Node \d+ follows node (\d+) in term (\d+)/,
    (t, id, term) => t.facts("elected").some((won) => won.node === id && won.term <= term),
  ],
  [
    /It has (\d+) of the (\d+) (?:pre-)?votes it needs/,
    ofIt((t, id, votes, needed) => {
      const { election, config } = t.view(id);
      return election.granted.length === votes && needed === election.needed && config.outgoing.length === 0;
    }),
  ],
  [/[Nn]ode (\d+) has (\d+) votes?/, (t, id, votes) => t.view(id).election.granted.length === votes],
  [
    /it needs a majority of the old ones and a majority of the new ones/,
    ofIt((t, id) => t.view(id).config.outgoing.length > 0),
  ],
  [/its log up to entry (\d+)\b(?! with|, and gives)/, ofIt((t, id, last) => t.view(id).log.last === last)],
  [
    /If it hears from no leader for another [^.]+, it starts an election\.$/,
    ofIt((t, id) => t.view(id).config.voters.includes(id)),
  ],
  [
    /It does not know yet that its removal is committed/,
    ofIt((t, id) => !t.view(id).config.voters.includes(id)),
  ],
  // What will happen.
  [
    new RegExp(`${NODES} (?:is|are) cut off and cannot win an election`),
    (t, ids) => !t.coming("elected").some(({ node }) => numbersIn(`${ids}`).includes(node)),
  ],
  [
    /Followers that hear its heartbeats start no election/,
    ofIt((t, id) => staysCalm(t, id, "campaigned", "pre_campaigned")),
  ],
  [/Node (\d+)['’]s election timer runs out first/, standsFirst],
  [
    /Node (\d+) (?:reaches|needs) .* So it cannot commit new requests/,
    (t, id) => t.comingCommits(id).length === 0,
  ],
  // Figure 8: such an entry is never committed by itself.
  [
    /Entr(?:y|ies) (\d+)(?: (?:and|to) (\d+))? (?:is|are) from an older term\. \w+ can be committed only together/,
    ofIt((t, id, first, last = first) => {
      const { log, term } = t.view(id);
      const entries = log.entries.filter(({ index }) => index >= first && index <= last);
      return (
        entries.every((entry) => entry.term < term) && !t.comingCommits(id).some((index) => index <= last)
      );
    }),
  ],
  [
    /Node (\d+) steps down when it hears of term (\d+)/,
    (t, id, term) => {
      const { view, status } = t.report?.final[id] ?? {};
      if (status !== "up" || view.role !== "leader" || view.term < term) return true;
      return t
        .milestones("elected")
        .some(({ node, text }) => node === id && text.includes(` term ${view.term} `));
    },
  ],
];

const NUMERALS = ["no", "one", "two", "three", "four", "five", "six", "seven"];

/** What the scenarios tell of their own runs. */
const lessons = [
  ANNOUNCED,
  [/Node (\d+) leads and is about to/, (t, id) => t.nodes[id].role === "leader"],
  [
    /entries (\d+) and \d+, and crash before it can commit them/,
    (t, index) => {
      const crash = t.scenario.script.find((action) => action.do === "crash");
      const before = t.milestones("committed", -1, crash.at_ms);
      return before.every(({ text }) => Number(numbersIn(text).at(-1)) < index);
    },
  ],
  [
    /The \w+ nodes now have (\w+) different logs/,
    (t, count) => new Set(t.nodes.map(({ id }) => t.logOf(id))).size === NUMERALS.indexOf(count),
  ],
  [
    /Node (\d+) will lead: watch it repair the (\w+) logs that differ from its own/,
    (t, leader, count) => {
      const differ = t.nodes.filter(({ id }) => t.logOf(id) !== t.logOf(leader));
      return differ.length === NUMERALS.indexOf(count) && t.milestones("elected", t.now)[0].node === leader;
    },
  ],
  [
    /without a leader for less than one round trip/,
    (t) => {
      const [, again] = t.milestones("elected");
      const [gone] = t.milestones("stepped_down");
      const [least] = t.scenario.network?.latency_ms ?? [5, 15];
      return again.at_ms > gone.at_ms && again.at_ms - gone.at_ms < 2 * least;
    },
  ],
];

function checkClaims(truth, { claims = {}, why }) {
  const { entry, commits, know, votes, lost, refuses, differs } = claims;
  if (entry && entry.isCommitted !== undefined)
    assert.notEqual(
      truth.isCommitted(entry.node, entry.index),
      !entry.isCommitted,
      "The entry's state is wrong",
    );
  const copies = /(\d+) of (\d+) nodes? ha(?:s|ve) it now/.exec(why);
  const holders = copies && truth.isCorrect && truth.holders(entry.node, entry.index);
  if (holders && truth.view(entry.node).config.voters.length === Number(copies[2]))
    assert.equal(Number(copies[1]), holders.length, "The number of copies is wrong");
  if (commits) assert.ok(truth.view(commits.node).commit >= commits.index);
  for (const node of know?.nodes ?? []) assert.ok(truth.view(node).commit >= know.index);
  if (votes) {
    const voted = truth
      .facts("voted")
      .filter(({ term, candidate }) => term === votes.term && candidate === votes.node);
    for (const node of votes.nodes)
      assert.ok(node === votes.node || voted.some((each) => each.node === node));
  }
  if (refuses)
    assert.ok(refuses.kind !== "voted" || truth.view(refuses.node).voted_for !== refuses.candidate);
  if (differs) assert.notEqual(truth.entry(differs.node, differs.index)?.term, differs.term);
  if (lost && truth.isCorrect) {
    const isIt = ({ request }) => request?.client === lost.client && request.serial === lost.serial;
    const asked = truth.events.filter(isIt);
    assert.ok(!asked.some(({ kind }) => kind === "answer"), "A confirmed request is said to be lost");
    const { put } = asked[0].data.op;
    const isUnique =
      truth.events.filter(({ kind, data }) => kind === "request" && `${data.op.put}` === `${put}`).length ===
      1;
    if (put && isUnique) for (const { id } of truth.nodes) assert.deepEqual(truth.writes(id, ...put), []);
  }
}

/** Each card's role, value and cells are those of its node. */
function checkCards(truth, drawing) {
  for (const part of drawing.parts.keys()) {
    const [, id, kind, index] = /^node (\d+)(?: (value|entry) ?(\d+)?)?$/.exec(part) ?? [];
    if (id === undefined) continue;
    const texts = textsIn(drawing, part);
    const entry = truth.entry(id, Number(index));
    if (!kind && texts.some((text) => /\bLeader\b/.test(text)))
      assert.ok(truth.leads(Number(id)), `Node ${id} is drawn as the leader`);
    if (kind === "value")
      for (const [, key, value] of texts.join(", ").matchAll(/(?<=^|, )([^,…]+?) is (-?\d+|empty)(?![\d…])/g))
        assert.equal(String(truth.view(id).machine[key] ?? "empty"), value, `Node ${id} shows a wrong value`);
    const shown = kind === "entry" && /^(\w+) ?= ?(-?\d+)$/.exec(texts[0] ?? "");
    if (shown) assert.equal(entry?.text, `put ${shown[1]} ${shown[2]}`, `The cell “${part}” is wrong`);
  }
}

/** A band holds the nodes that its label counts. */
function checkBands(truth, { quorums }) {
  for (const { label, nodes } of quorums) {
    const [, count, key, value, index] =
      /^(\d+) of \d+ (?:stores?|confirmed) (?:(\w+) = (-?\d+)$|entry (\d+))/m.exec(label) ?? [];
    if (count) assert.equal(nodes.length, Number(count), `The band “${label}” holds ${nodes}`);
    for (const id of key ? nodes : [])
      assert.ok(truth.has(id, key, value), `Node ${id} is in the band “${label}”`);
    const terms = index ? nodes.flatMap((id) => truth.entry(id, Number(index))?.term ?? []) : [];
    assert.ok(new Set(terms).size <= 1, `The band “${label}” holds different entries`);
    const at = Number(
      index ?? (key && nodes.length > 0 ? truth.writes(nodes[0], key, value).at(-1)?.index : NaN),
    );
    const isOnce = index || (key && nodes.length > 0 && truth.writes(nodes[0], key, value).length === 1);
    if (isOnce && nodes.length > 0 && !/^(Old|New) members/.test(label))
      assert.notEqual(
        truth.isCommitted(nodes[0], at),
        !label.includes("It is committed"),
        `The band “${label}” is wrong`,
      );
    const holders =
      isOnce && /^\d+ of \d+ stores? /.test(label) && nodes.length > 0 && truth.holders(nodes[0], at);
    if (holders && truth.isCorrect && label.includes(` of ${truth.view(nodes[0]).config.voters.length} `))
      assert.deepEqual(sorted(nodes), sorted(holders), `The band “${label}” lacks a copy`);
    const [, needed] = /Not committed\. It needs (\d+)/.exec(label) ?? [];
    if (needed) assert.ok(nodes.length < Number(needed), `The band “${label}” has enough copies`);
    const [, winner] = /votes elected node (\d+)/.exec(label) ?? [];
    if (winner)
      assert.deepEqual(
        sorted(nodes),
        sorted(truth.facts("elected").findLast(({ node }) => node === Number(winner)).votes),
      );
  }
}

/** The picture shows the entry that the words are about, and no band is about another one. */
function checkSubject(truth, { headline }, stop, drawing) {
  const named = /^Node (\d+) (?:copies|commits) entr(?:y|ies) (?:\d+ (?:and|to) )?(\d+)/.exec(headline);
  const { node, index } = stop?.claims?.entry ?? { node: Number(named?.[1]), index: Number(named?.[2]) };
  const entry = index > 0 && truth.entry(node, index);
  const hasLog = [...drawing.parts.keys()].some((part) => part.startsWith(`node ${node} entry`));
  if (!entry || !hasLog) return;
  assert.ok(drawing.parts.has(`node ${node} entry ${index}`), `The picture does not show entry ${index}`);
  const [, key, value] = /^put (\w+) (-?\d+)$/.exec(entry.text) ?? [];
  // A commit's band is about its last entry, which commits those before it.
  const last = truth.entry(node, stop?.claims?.commits?.index ?? index);
  const names = [`entry ${last?.index}`, last?.text.replace(/^put (.+) (?=\S+$)/, "$1 = ")];
  for (const { label } of drawing.quorums.filter(
    (each) => / (stores?|confirmed(?! that)) /.test(each.label) && !each.label.includes("…"),
  ))
    assert.ok(
      names.some((name) => label.includes(name)),
      `The band “${label}” is about another entry`,
    );
  if (
    key &&
    stop &&
    truth.nodes[node].status !== "crashed" &&
    drawing.parts.has(`node ${node} value`) &&
    value.length < 8
  )
    assert.match(
      textsIn(drawing, `node ${node} value`).join(),
      // The key may stand only above the column. Other keys then follow the value.
      new RegExp(`\\b${key}\\b|…|^${truth.view(node).machine[key] ?? "(–|empty)"}(,|$)`),
      "The card shows another key",
    );
}

/** An entry is dashed until a leader has committed it, whatever its own node knows. */
function checkLooks(truth) {
  const scene = new Scene(truth.moment);
  for (const { id, glance } of truth.nodes)
    for (const entry of truth.view(id).log.entries.filter(({ index }) => index > glance.commit))
      assert.notEqual(
        scene.lookOf(id, entry) === "dashed",
        truth.isCommitted(id, entry.index),
        `Entry ${entry.index} of node ${id} has the wrong look`,
      );
}

function judge(truth) {
  const { stop, story } = truth;
  if (stop) checkClaims(truth, stop);
  checkLooks(truth);
  for (const { drawing } of truth.drawings) {
    checkCards(truth, drawing);
    checkBands(truth, drawing);
    if (!story.broken) checkSubject(truth, story, stop, drawing);
  }
}

export const oracle = { Truth: Cluster, sentences, lessons, judge };
