// Judges what the page says and draws of Raft. It reads the nodes' logs and the trace, and asks no query that the view uses.

import assert from "node:assert/strict";
import { numbersIn, textsIn } from "../common/reading.js";

const sorted = (ids) => ids.toSorted((a, b) => a - b);
const NODES = String.raw`[Nn]odes? (\d+(?:(?:, | and )\d+)*)`;
const WRITE = String.raw`(\w+) = (-?\d+)(?![\d…])`;
/** How a headline begins that says how a leader or a candidate stands. */
const STANDING = /^Node \d+ (?:leads|copies|asks|hands|changes|has entry)\b/;

/** The state of a cluster. */
class Truth {
  constructor(sim, { nodes, cuts, options }) {
    Object.assign(this, { sim, cuts, options });
    this.nodes = nodes.map(({ id }) => sim.node(id));
    this.events = sim.trace_without_traffic(0, sim.position);
    /** Whether all of Raft's guarantees must hold. */
    this.isCorrect = !options.mutant && !this.events.some(({ name }) => name === "disk_loss");
  }

  view(id) {
    return this.nodes[id].view;
  }

  entry(id, index) {
    return this.view(id).log.entries.find((entry) => entry.index === index);
  }

  facts(name) {
    return this.events.filter(({ fact }) => fact?.[name]).map(({ node, fact }) => ({ node, ...fact[name] }));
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
    const isCut = (other) => this.cuts.some((link) => link.includes(id) && link.includes(other));
    return members.filter((other) => this.nodes[other]?.status === "up" && (other === id || !isCut(other)));
  }

  /** The entries of a node's log that hold a write. */
  writes(id, key, value) {
    return this.view(id).log.entries.filter(({ text }) => text === `put ${key} ${value}`);
  }

  /** A snapshot hides what a node has stored. */
  has(id, key, value) {
    return this.writes(id, key, value).length > 0 || this.view(id).log.snapshot != null;
  }

  /** In correct Raft, an entry is committed if the log of a leader's latest commit has it. */
  isCommitted(id, index) {
    const last = this.facts("committed").reduce((a, b) => (b.index > a.index ? b : a), { index: 0 });
    if (index > last.index) return false;
    const agreed = this.nodes.flatMap((node) =>
      this.entry(node.id, last.index)?.term === last.term ? (this.entry(node.id, index) ?? []) : [],
    );
    const own = this.entry(id, index);
    return own && agreed.length > 0 ? agreed[0].term === own.term : undefined;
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

/** Sentences, and when they are true. A check gets the truth, the node that the headline names first, and the groups. */
const SENTENCES = [
  [
    /[Nn]ode (\d+) (?:leads|is elected leader of|still thinks (?:that )?it leads) term (\d+)(?!, and has another)/,
    (t, _, id, term) => t.leads(id, term),
  ],
  [/Node (\d+) (?:does not lead|steps down)\b(?! when)/, (t, _, id) => !t.leads(id)],
  [
    /Node (\d+) (?:times out and )?asks for votes in term (\d+)/,
    (t, _, id, term) => t.view(id).term === term && t.view(id).voted_for === id,
  ],
  [
    /Node (\d+) votes for node (\d+) in term (\d+)/,
    (t, _, id, whom, term) => t.view(id).voted_for === whom && t.view(id).term === term,
  ],
  [/it has voted for node (\d+)/, (t, id, whom) => t.view(id).voted_for === whom],
  [/it has voted for itself/, (t, id) => t.view(id).voted_for === id || t.leads(id)],
  [
    /Its log ends with entry (\d+) of term (\d+)/,
    (t, id, index, term) => t.view(id).log.last === index && t.view(id).log.last_term === term,
  ],
  [/Its own log ends at entry (\d+)/, (t, id, index) => t.view(id).log.last === index],
  [/Its own entry (\d+) is of term (\d+)/, (t, id, index, term) => t.entry(id, index).term === term],
  [/[Nn]ode (\d+),? (has crashed|is paused)/, (t, _, id, fate) => t.nodes[id].status === fate.split(" ")[1]],
  [
    /It has committed everything up to entry (\d+)/,
    (t, id, index) => t.view(id).commit === index && t.view(id).log.last === index,
  ],
  [/Node (\d+) commits entry (\d+)/, (t, _, id, index) => t.view(id).commit >= index],
  [
    /Node (\d+) copies entr(?:y|ies) (\d+)/,
    (t, _, id, first) => t.leads(id) && t.view(id).commit === first - 1,
  ],
  [
    /Node (\d+) reaches (\d+) of (?:the )?(\d+) (nodes?|old members|new members)\. It needs (\d+)/,
    (t, _, id, count, size, whom, needed) => {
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
    /Entry (\d+) needs (\d+) cop(?:y|ies)\. No follower has confirmed it yet/,
    (t, id, index, needed) => {
      const { peers, config } = t.view(id);
      return (
        t.leads(id) &&
        needed === t.needed(config.voters.length) &&
        !peers.some(({ node, match }) => match >= index && config.voters.includes(node))
      );
    },
  ],
  [
    new RegExp(`${NODES} ha(?:s|ve) confirmed entry (\\d+)\\.`),
    (t, id, ids, index) =>
      !t.leads(id) ||
      numbersIn(`${ids}`).every(
        (node) => t.view(id).peers.find((peer) => peer.node === node)?.match >= index,
      ),
  ],
  [
    /With the leader, that is (\d+) of (\d+)/,
    (t, id, count, size) => size === t.view(id).config.voters.length && count >= t.needed(size),
  ],
  [
    /so it has (\d+) of (\d+) votes?/,
    (t, id, count, size) =>
      t.options.mutant === "votes_not_voters" ||
      (size === t.view(id).config.voters.length && count >= t.needed(size)),
  ],
  [
    new RegExp(`Node (\\d+) has (?:added|stored) (?:your|client \\d+’s) ${WRITE}`),
    (t, _, id, key, value) => t.has(id, key, value),
  ],
  [
    new RegExp(`Node (\\d+) commits (?:your|client \\d+’s) ${WRITE}`),
    (t, _, id, key, value) =>
      t.view(id).log.snapshot || t.writes(id, key, value).some(({ index }) => index <= t.view(id).commit),
  ],
  [
    /So (\w+) is (-?\d+|empty) on node (\d+)/,
    (t, _, key, value, id) => (t.view(id).machine[key] ?? "empty") === value,
  ],
  [
    /Node (\d+) answers [^:]+: (\w+) is (-?\d+|empty)/,
    (t, _, id, key, value) => (t.view(id).machine[key] ?? "empty") === value,
  ],
  [
    /out of date: (\w+) is (-?\d+|empty) on node (\d+)/,
    (t, _, key, value, id) => (t.view(id).machine[key] ?? "empty") === value,
  ],
  [
    /The cluster now has (\d+) voting/,
    (t) => t.facts("config_committed").at(-1).config.outgoing.length === 0,
  ],
  [/The vote of term (\d+) is split/, (t, _, term) => !t.facts("elected").some((won) => won.term === term)],
  [/Raft removes only entries that were never committed/, (t) => t.sim.violations().length === 0],
  [
    new RegExp(`${WRITE} is confirmed`),
    (t, _, key, value) =>
      !t.isCorrect ||
      t.nodes.filter(({ id }) => t.has(id, key, value) || t.view(id).log.last > 64).length > 0,
  ],
];

function checkSentences(truth, { headline, watch }) {
  const [first] = numbersIn(/\bnodes? \d+/i.exec(headline)?.[0] ?? "");
  for (const text of [headline, watch])
    for (const [says, holds] of SENTENCES) {
      const groups = says.exec(text)?.slice(1);
      // An action's sentence quotes a headline of its own. So does the sentence below a headline that has stayed.
      const [id = first] =
        text === watch && (/^You|^Node \d+ has (crashed|restarted)/.test(headline) || STANDING.test(watch))
          ? numbersIn(/\bnodes? \d+/i.exec(watch)?.[0] ?? "")
          : [];
      if (!groups || (id === undefined && !/node/i.test(says.source))) continue;
      const values = groups.map((group) => (/^-?\d+$/.test(group) ? Number(group) : group));
      assert.ok(holds(truth, id, ...values), `This is false: “${says.exec(text)[0]}”`);
    }
}

function checkClaims(truth, { claims = {}, why }) {
  const { entry, commits, know, votes, lost, refuses, differs } = claims;
  if (entry && truth.isCorrect && entry.isCommitted !== undefined)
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
    if (isOnce && truth.isCorrect && nodes.length > 0 && !/^(Old|New) members/.test(label))
      assert.notEqual(
        truth.isCommitted(nodes[0], at),
        !label.includes("It is committed"),
        `The band “${label}” is wrong`,
      );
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
      // A narrow card has room only for the value.
      new RegExp(`\\b${key}\\b|…|^${truth.view(node).machine[key] ?? "–"}$`),
      "The card shows another key",
    );
}

/** Throws if the words or a picture of a moment are false. */
export function judgeRaft({ stop, story, sim, moment, drawings }) {
  const truth = new Truth(sim, moment);
  if (!story.broken) checkSentences(truth, story);
  if (stop) checkClaims(truth, stop);
  for (const { drawing } of drawings) {
    checkCards(truth, drawing);
    checkBands(truth, drawing);
    if (!story.broken) checkSubject(truth, story, stop, drawing);
  }
}
