// Judges what the page says and draws of Paxos. It counts promises and votes in the trace and in the messages, and applies the
// rules of the paper itself. It uses neither the view's history nor the monitor.

import assert from "node:assert/strict";
import { centreOf, contains } from "../../www/run/picture/geometry.js";
import { ANNOUNCED, standsFirst, staysCalm } from "../common/leaders.js";
import { Truth } from "../common/oracle.js";
import { numbersIn, textsIn } from "../common/reading.js";

/** A value in a sentence. */
const VALUE = "([A-Z]\\d*|“[^”]*”)";
const NODES = "[Nn]odes? (\\d+(?:(?:, | and )\\d+)*)";
const BALLOT = "ballot (\\d+(?:\\.\\d+)?)";

const order = (ballot) => `${ballot}`.split(".").reduce((sum, part) => sum * 1000 + Number(part), 0);
const idsIn = (text) => numbersIn(`${text}`);
const sorted = (ids) => [...ids].sort((a, b) => a - b);
const isValue = (words, value) => String(value).startsWith(words.replace(/^“|…?”$/g, ""));

/** What the nodes have done so far. */
class Ledger {
  /** The acceptors that have voted, by slot, ballot and value. */
  votes = new Map();
  /** The acceptors that have promised, by ballot. */
  promises = new Map();
  ballots = new Set();
  /** For each node's latest ballot: the promises that it has counted, each with its report. */
  heard = new Map();
  hasLostDisk = false;
  /** How many events it has taken. */
  position = 0;

  constructor({ nodes, options }) {
    this.acceptors = options.acceptors || nodes.length;
    const majority = Math.floor(this.acceptors / 2) + 1;
    this.quorums = [options.phase1_quorum || majority, options.phase2_quorum || majority];
  }

  catchUp({ sim, moment }) {
    for (const event of sim.trace(this.position, sim.position)) this.take(event, sim);
    this.position = sim.position;
    // A vote of Multi-Paxos is no event. It shows in the reply, or in the log of the leader, which votes first.
    for (const { id } of moment.flights) this.takeMessage(sim.message(id));
    return this;
  }

  take({ kind, name, node, fact, message }, sim) {
    if (kind === "action" && name === "disk_loss") this.hasLostDisk = true;
    const arrived = message !== null && ["Promise", "Accepted"].includes(name) && sim.message(message);
    if (arrived) this.takeMessage(arrived);
    if (kind === "deliver" && name === "Promise") {
      const [report] = arrived.body.reports;
      this.hear(node, arrived.body.ballot, arrived.from.node, report && [report.ballot, report.value]);
    }
    if (kind !== "milestone") return;
    const { ballot, value, report } = Object.values(fact)[0] ?? {};
    if (name === "prepared") {
      this.ballots.add(ballot);
      this.heard.set(node, { ballot, reports: new Map() });
    }
    if (name === "promised") {
      this.promises.set(ballot, (this.promises.get(ballot) ?? new Set()).add(node));
      this.hear(node, ballot, node, report);
    }
    if (name === "accepted") this.vote(1, ballot, value, node);
  }

  takeMessage({ kind, body, from, copy }) {
    // A copy adds no vote: it repeats one, or is forged.
    if (kind === "Accepted" && !copy)
      body.values.forEach((value, k) => this.vote(body.slot + k, body.ballot, value, from.node));
  }

  hear(node, ballot, acceptor, report) {
    const own = this.heard.get(node);
    if (own?.ballot === ballot && own.reports.size < this.quorums[0] && !own.reports.has(acceptor))
      own.reports.set(acceptor, report);
  }

  vote(slot, ballot, value, node) {
    const key = JSON.stringify([slot, ballot, value]);
    this.votes.set(key, (this.votes.get(key) ?? new Set()).add(node));
  }

  get tallies() {
    return [...this.votes].map(([key, nodes]) => {
      const [slot, ballot, value] = JSON.parse(key);
      return { slot, ballot, value, nodes: sorted(nodes) };
    });
  }

  get chosen() {
    return this.tallies.filter(({ nodes }) => nodes.length >= this.quorums[1]);
  }

  /** The value that P2c forces on a node. It is null if the node is free, and undefined before it has a quorum. */
  forced(node) {
    const { reports } = this.heard.get(node) ?? {};
    if (!reports || reports.size < this.quorums[0]) return undefined;
    const votes = [...reports.values()].filter((report) => report?.[0]);
    return votes.sort(([a], [b]) => order(b) - order(a))[0]?.[1] ?? null;
  }
}

class Cluster extends Truth {
  ledger = (this.memory.ledger ??= new Ledger(this)).catchUp(this);
  isSingle = this.options.mode === "single";

  /** A violation quotes what a node has wrongly done. */
  read({ text, broken }) {
    return broken ? "" : text;
  }

  /** The node that "it" means: the one that speaks, or that of a quoted headline, or the first that the headline names. */
  get subject() {
    const { id, headline, text } = this.said;
    const quoted = /\nNode (\d+) (?:leads|prepares|proposes|must propose|tries)[^:]*?\. /.exec(text);
    return id ?? Number((quoted ?? /\bnode (\d+)/i.exec(headline))?.[1]);
  }

  /** A ballot's name in the simulator. Only a shared ballot is written without its node. */
  ballot(name) {
    return this.options.mutant === "shared_ballots" && !`${name}`.includes(".") ? `${name}.0` : `${name}`;
  }

  get isSafe() {
    const { options, ledger } = this;
    return (
      !options.mutant &&
      !options.design &&
      !ledger.hasLostDisk &&
      ledger.quorums[0] + ledger.quorums[1] > ledger.acceptors
    );
  }

  isChosen(words) {
    return this.ledger.chosen.some(({ value }) => isValue(words, value));
  }

  isForced(id, words) {
    return isValue(words, this.ledger.forced(id) ?? "");
  }

  hasPromised(id, name) {
    return this.ledger.promises.get(this.ballot(name))?.has(id);
  }

  talliesOf(name) {
    return this.ledger.tallies.filter(({ ballot }) => ballot === this.ballot(name));
  }

  slotAt(id, slot) {
    return this.view(id).slots.find((each) => each.slot === slot);
  }
}

const BOTH_MODES = [
  [/[Bb]allot (\d+(?:\.\d+)?)/, (t, name) => t.ledger.ballots.has(t.ballot(name))],
  [
    /Node (\d+) reaches (\d+) of (\d+) acceptors?\. It needs (\d+)/,
    (t, id, count, all, needed) =>
      t.nodes.filter((node) => node.status === "up" && node.id < all && !t.isCut(id, node.id)).length ===
        count &&
      t.ledger.acceptors === all &&
      count < needed &&
      !t.coming("chosen").some(({ node }) => node === id),
  ],
  [`^Node (\\d+) promises ${BALLOT}`, (t, id, name) => t.hasPromised(id, name)],
  [
    /^Node (\d+) refuses.*\n.*promised ballot (\S+), which is higher than ballot (\S+)\.(?: |$)/,
    (t, id, high, low) => order(t.view(id).promised) >= order(t.ballot(high)) && order(high) > order(low),
  ],
  [
    `${NODES} ha(?:s|ve) promised ${BALLOT}[,.] (?:and reported|From now|In each|In that|Its quorum)`,
    (t, ids, name) => t.options.mutant || idsIn(ids).every((id) => t.hasPromised(id, name)),
  ],
  [
    `[Nn]ode (\\d+) (now leads|leads|still thinks it leads|tries to lead|tries again|prepares|proposes|must propose) (?:with |\\S+ in )?${BALLOT}`,
    (t, id, does, name) => {
      const role = /leads/.test(does) ? "leader" : /propose/.test(does) ? "proposing" : "preparing";
      // The step of a stop may have taken its node further.
      const isInRole =
        !t.said.isStanding ||
        /tries/.test(does) ||
        (t.nodes[id].role === role && t.nodes[id].status !== "crashed");
      return isInRole && t.view(id).proposer?.ballot === t.ballot(name);
    },
  ],
  [
    /It has (?:received )?(\d+) of the (\d+) (promises|votes) it needs/,
    (t, have, needed, what) => {
      const { proposer, quorums } = t.view(t.subject);
      const [nodes, quorum] =
        what === "votes" ? [proposer.accepted, quorums[1]] : [proposer.promised, quorums[0]];
      return nodes.length === have && quorum === needed;
    },
  ],
  [/Two values are (?:chosen|learnt)/, (t) => t.sim.violations().length > 0],
  [/[Nn]ode (\d+)(?:['’]s election timer runs out first| tries a higher ballot next)/, standsFirst],
];

const SINGLE = [
  [
    `(?:^|, so |(?:learns|has learnt|Every running node knows) that )${VALUE} is chosen`,
    (t, words) => t.isChosen(words),
  ],
  // With a rule left out, a node may believe that wrongly.
  [
    /(?<!wrongly \w+ that )\b([A-Z]\d*) is chosen/,
    (t, words) => t.isChosen(words) || (t.said.id !== undefined && !t.isSafe),
  ],
  [`wrongly \\w+ that ${VALUE} is chosen`, (t, words) => !t.isSafe && !t.isChosen(words)],
  [`${VALUE} is not chosen`, (t, words) => !t.isChosen(words)],
  [/No value is chosen|too few votes to be chosen/, (t) => t.ledger.chosen.length === 0],
  [
    `Every later ballot must propose ${VALUE}|see why ${VALUE} stays`,
    (t, a, words = a) =>
      t.isSafe &&
      t.isChosen(words) &&
      t.milestones("proposed", t.now).every(({ text }) => text.includes(` ${words}`)),
  ],
  [`[Nn]ode (\\d+) must propose ${VALUE}`, (t, id, words) => t.isForced(id, words)],
  [
    /(?:It must: node \d+ accepted|^Adopts) ([^\s,]+)/,
    (t, words) => !t.isSafe || t.isForced(t.subject, `${words}`),
  ],
  [/So node (\d+) is free/, (t, id) => t.options.mutant || t.options.design || t.ledger.forced(id) === null],
  [/[Ii]ts quorum reported no(?:ne|\b)/, (t) => !t.ledger.forced(t.subject)],
  [/nobody knows it yet|no node knows that yet/, (t) => t.views.every(({ decided }) => !decided)],
  [
    /Every running node knows/,
    (t) => t.nodes.every(({ id, status }) => status !== "up" || t.view(id).decided),
  ],
  [`^Node (\\d+) accepts ${VALUE}`, (t, id, words) => isValue(words, t.view(id).accepted.value)],
  [
    `^Node (\\d+) promises .*, and reports ${VALUE}`,
    (t, id, words) => [t.view(id).accepted?.value, t.view(id).decided].some((value) => isValue(words, value)),
  ],
  [
    `^Node \\d+ accepts ${VALUE}.*\\n.*?(\\d+) of (\\d+) acceptors? ha\\w+ accepted it in ${BALLOT}`,
    (t, words, count, all, name) =>
      all === t.ledger.acceptors &&
      t.talliesOf(name).some(({ value, nodes }) => isValue(words, value) && nodes.length === count),
  ],
  [
    `It has the votes? of ${NODES} in ${BALLOT}`,
    (t, ids, name) => idsIn(ids).every((id) => t.talliesOf(name).some(({ nodes }) => nodes.includes(id))),
  ],
];

const MULTI = [
  [
    /^Node (\d+) (?:accepts|learns that) \S+(?: \S+)? (\w+) = (-?\d+) .*slot (\d+)$/,
    (t, id, key, value, slot) =>
      slot <= t.view(id).snapshot ||
      new RegExp(`^(put ${key}|cas ${key} \\S+) ${value}$`).test(t.slotAt(id, slot)?.value),
  ],
  [/^Node (\d+) learns that .* is chosen for slot (\d+)/, (t, id, slot) => t.slotAt(id, slot).chosen],
  [
    `slot (\\d+)\\n(\\d+) of \\d+ acceptors? ha\\w+ accepted it in ${BALLOT}`,
    (t, slot, count, name) => {
      const { nodes } = t.talliesOf(name).find((it) => it.slot === slot);
      // The leader's own vote is in no message.
      return [0, 1].includes(count - nodes.length) && count < t.ledger.quorums[1];
    },
  ],
  [
    `slot (\\d+)\\nA quorum of (\\d+) acceptors? has accepted it in ${BALLOT}, so it is chosen`,
    (t, slot, quorum, name) => {
      const { nodes } = t.talliesOf(name).find((it) => it.slot === slot);
      return quorum === t.ledger.quorums[1] && nodes.length + 1 >= quorum;
    },
  ],
  [/Node (\d+) stops leading$/, (t, id) => t.view(id).role !== "leader"],
  [
    /It has executed every slot up to (\d+)/,
    (t, last) => t.view(t.subject).slots.every(({ slot, chosen }) => slot > last || chosen),
  ],
  [/Nodes that hear its heartbeats do not try to take over/, (t) => staysCalm(t, t.subject, "prepared")],
];

const inMode = (isSingle, table) =>
  table.map(([pattern, holds]) => [
    pattern,
    (t, ...groups) => t.isSingle !== isSingle || holds(t, ...groups),
  ]);
const sentences = [...BOTH_MODES, ...inMode(true, SINGLE), ...inMode(false, MULTI)];

/** What the scenarios tell of their own runs. */
const lessons = [
  ANNOUNCED,
  [/Both clients receive (\w+)/, (t, value) => t.report.history.every(({ result }) => result === value)],
];

/** Checks the cards and the bands of the picture of quorums. */
function checkQuorums(t, drawing) {
  const { sim, moment, stop, ledger } = t;
  const { parts, quorums } = drawing;
  const isShown = (shown, value) => value.startsWith(shown.replace(/…$| · .*/, ""));
  for (const { id } of moment.nodes) {
    const { promised, accepted } = sim.node(id).view;
    if (parts.has(`vote ${id}`))
      assert.ok(isShown(textsIn(drawing, `vote ${id}`)[0] ?? "", accepted.value), `the vote of node ${id}`);
    if (!parts.has(`promise ${id}`)) continue;
    assert.equal(parts.has(`vote ${id}`), Boolean(accepted), `whether node ${id} has a vote`);
    const texts = textsIn(drawing, `promise ${id}`);
    const name = /[\d.]*\d/.exec(texts.join(" "))?.[0];
    // A promise that the node has forgotten stays, struck out.
    const isStruck = drawing.cells.some(
      ({ box, look }) => look.startsWith("struck") && contains(parts.get(`promise ${id}`), centreOf(box)),
    );
    if (isStruck) assert.ok(!promised && ledger.promises.get(t.ballot(name)).has(id), `${id} forgot ${name}`);
    else if (name) assert.equal(t.ballot(name), promised, `the promise of node ${id}`);
  }
  for (const { label, nodes } of quorums) {
    const [, name] = /promised ballot ([\d.]+\d|\d)/.exec(label) ?? [];
    if (name && !moment.options.mutant)
      assert.ok(
        nodes.every((id) => ledger.promises.get(t.ballot(name)).has(id)),
        label,
      );
    if (name) continue;
    const [, count, value] = /^(\d+) of \d+ (?:had )?accepted (.*?)(?: in ballot [\d.]+)?: /.exec(label);
    assert.ok(
      ledger.tallies.some((it) => isShown(value, it.value) && it.nodes.join() === sorted(nodes).join()),
      label,
    );
    assert.deepEqual(
      [+count, label.endsWith("is chosen")],
      [nodes.length, nodes.length >= ledger.quorums[1]],
      label,
    );
  }
  if (ledger.chosen.length > 0 && !stop)
    assert.ok(
      quorums.some(({ label }) => label.endsWith("is chosen")),
      "No band shows the chosen value",
    );
  const { id, ballot, value } = stop?.claims?.proposes ?? {};
  if (value && parts.get(`proposer ${id}`).width > 100 && sim.node(id).view.proposer?.ballot === ballot)
    assert.ok(
      textsIn(drawing, `proposer ${id}`).some((text) => isShown(text, value)),
      "the proposer's card has its value",
    );
}

/** What any picture calls chosen is so, and a slot has the votes that are counted below it. */
function checkTexts(t, { texts }) {
  for (const { text } of texts) {
    // A message's label repeats what its sender believes.
    const [, words] = (t.isSingle && t.isSafe && /\b([A-Z]\d*) is chosen/.exec(text)) || [];
    if (words) assert.ok(t.isChosen(words), `The picture says “${text}”`);
    const [, slot, quorum, count] = /^Slot (\d+) has (a quorum: )?(\d+) vote/.exec(text) ?? [];
    if (!slot || !t.isSafe) continue;
    const counts = t.nodes.flatMap(({ id }) => {
      const { ballot } = t.view(id).proposer ?? {};
      const replied = t.talliesOf(ballot).flatMap((it) => (it.slot === Number(slot) ? it.nodes : []));
      const stored = t.nodes.flatMap((node) =>
        t.slotAt(node.id, Number(slot))?.ballot === ballot ? node.id : [],
      );
      return ballot ? new Set([...replied, ...stored].filter((node) => node < t.ledger.acceptors)).size : [];
    });
    assert.ok(counts.includes(Number(count)), `The picture says “${text}”, and the ballots have ${counts}`);
    assert.equal(Boolean(quorum), Number(count) >= t.ledger.quorums[1], `The picture says “${text}”`);
  }
}

function judge(t) {
  const names = (tallies) => tallies.map(({ ballot, value }) => `${ballot} ${value}`).sort();
  if (t.isSingle)
    assert.deepEqual(names(t.moment.cluster().chosen), names(t.ledger.chosen), "What is chosen");
  for (const { picture, size, drawing } of t.drawings) {
    if (picture === "quorums") checkQuorums(t, drawing);
    checkTexts(t, drawing);
    const slot = t.stop?.claims?.slot;
    if (slot)
      assert.ok(drawing.parts.has(`slot ${slot}`), `The picture at ${size} does not show slot ${slot}`);
  }
}

export const oracle = { Truth: Cluster, sentences, lessons, judge };
