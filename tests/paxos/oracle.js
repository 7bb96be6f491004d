// Judges what free play says of Paxos. It counts promises and votes in the trace and in the messages, and applies the
// rules of the paper itself. It uses neither the view's history nor the monitor.

import { centreOf, contains } from "../../www/run/picture/geometry.js";
import { waitingWords } from "../../www/run/story/waiting.js";
import { viewOf } from "../../www/app/views.js";

/** A value in a sentence. */
const VALUE = "([A-Z]\\d*|“[^”]*”)";
const NODES = "nodes? (\\d+(?:(?:, | and )\\d+)*)";

const order = (ballot) => ballot.split(".").reduce((sum, part) => sum * 1000 + Number(part), 0);
const idsIn = (text) => text.split(/, | and /).map(Number);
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

  constructor({ sim, moment }) {
    const { options } = moment;
    this.acceptors = options.acceptors || moment.nodes.length;
    const majority = Math.floor(this.acceptors / 2) + 1;
    this.quorums = [options.phase1_quorum || majority, options.phase2_quorum || majority];
    this.hasLostDisk = false;
    for (const event of sim.trace(0, moment.position)) this.take(event, sim);
    // A vote of Multi-Paxos is no event. It shows in the reply, or in the log of the leader, which votes first.
    for (const { id } of moment.flights) this.takeMessage(sim.message(id));
  }

  take({ kind, name, node, fact, message }, sim) {
    if (kind === "action" && name === "disk_loss") this.hasLostDisk = true;
    const arrived = message === null ? null : sim.message(message);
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

  takeMessage({ kind, body, from }) {
    if (kind === "Accepted")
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

/** Each entry is a kind of claim, and a function that returns whether it holds. */
function commonClaims({ sim, moment }, ledger, ballotOf) {
  const { nodes, cuts } = moment;
  const view = (id) => sim.node(Number(id)).view;
  const isCut = (a, b) => cuts.some((cut) => cut.includes(a) && cut.includes(b));
  const reached = (id) =>
    nodes.filter(
      (node) => node.status === "up" && node.id < ledger.acceptors && (node.id === id || !isCut(id, node.id)),
    );
  return [
    ["[Bb]allot (\\d+(?:\\.\\d+)?)", (name) => ledger.ballots.has(ballotOf(name))],
    [
      "Node (\\d+) reaches (\\d+) of (\\d+) acceptors?\\. It needs (\\d+)",
      (id, count, all, needed) =>
        reached(+id).length === +count && ledger.acceptors === +all && +count < +needed,
    ],
    [
      "^Node (\\d+) promises ballot ([\\d.]+\\d|\\d)",
      (id, name) => ledger.promises.get(ballotOf(name))?.has(+id),
    ],
    [
      "^Node (\\d+) refuses.*\\n.*promised ballot (\\S+), which is higher than ballot (\\S+)\\.(?: |$)",
      (id, high, low) => order(view(id).promised) >= order(ballotOf(high)) && order(high) > order(low),
    ],
    [
      `${NODES} ha(?:s|ve) promised ballot ([\\d.]+\\d|\\d)[,.] (?:and reported|From now|In each|In that|Its quorum)`.replace(
        "nodes?",
        "Nodes?",
      ),
      (ids, name) =>
        moment.options.mutant || idsIn(ids).every((id) => ledger.promises.get(ballotOf(name)).has(id)),
    ],
    [
      "Node (\\d+) (?:now leads|leads|tries to lead|prepares|tries again) (?:with )?ballot ([\\d.]+\\d|\\d)",
      (id, name) => view(id).proposer?.ballot === ballotOf(name),
    ],
  ];
}

function singleClaims({ sim, moment }, ledger, ballotOf) {
  const { nodes, options } = moment;
  const view = (id) => sim.node(Number(id)).view;
  const isChosen = (words) => ledger.chosen.some(({ value }) => isValue(words, value));
  const isSafe =
    !options.mutant &&
    !options.design &&
    !ledger.hasLostDisk &&
    ledger.quorums[0] + ledger.quorums[1] > ledger.acceptors;
  const running = nodes.filter(({ status }) => status === "up");
  return [
    [`(?:^|, so |learns that |Every running node knows that )${VALUE} is chosen`, isChosen],
    [`${VALUE} is not chosen`, (words) => !isChosen(words)],
    ["No value is chosen|too few votes to be chosen", () => ledger.chosen.length === 0],
    [`Every later ballot must propose ${VALUE}|see why ${VALUE} stays`, (a, b) => isSafe && isChosen(a ?? b)],
    [`[Nn]ode (\\d+) must propose ${VALUE}`, (id, words) => isValue(words, ledger.forced(+id) ?? "")],
    ["So node (\\d+) is free", (id) => options.mutant || options.design || ledger.forced(+id) === null],
    ["nobody knows it yet|no node knows that yet", () => nodes.every(({ id }) => !view(id).decided)],
    ["Every running node knows", () => running.every(({ id }) => view(id).decided)],
    [`^Node (\\d+) accepts ${VALUE}`, (id, words) => isValue(words, view(id).accepted.value)],
    [
      `^Node (\\d+) promises .*, and reports ${VALUE}`,
      (id, words) => [view(id).accepted?.value, view(id).decided].some((value) => isValue(words, value)),
    ],
    [
      `^Node \\d+ accepts ${VALUE}.*\\n.*?(\\d+) of (\\d+) acceptors? ha\\w+ accepted it in ballot ([\\d.]+\\d|\\d)`,
      (words, count, all, name) =>
        +all === ledger.acceptors &&
        ledger.tallies.some(
          (it) => it.ballot === ballotOf(name) && isValue(words, it.value) && it.nodes.length === +count,
        ),
    ],
    [
      `It has the votes? of ${NODES} in ballot ([\\d.]+\\d|\\d)`,
      (ids, name) =>
        idsIn(ids).every((id) =>
          ledger.tallies.some((it) => it.ballot === ballotOf(name) && it.nodes.includes(id)),
        ),
    ],
  ];
}

function multiClaims({ sim }, ledger, ballotOf) {
  const view = (id) => sim.node(Number(id)).view;
  const slotAt = (id, slot) => view(id).slots.find((each) => each.slot === +slot);
  const holds = (id, slot, key, value) =>
    +slot <= view(id).snapshot ||
    new RegExp(`^(put ${key}|cas ${key} \\S+) ${value}$`).test(slotAt(id, slot)?.value);
  return [
    [
      "^Node (\\d+) (?:accepts|learns that) \\S+(?: \\S+)? (\\w+) = (-?\\d+) .*slot (\\d+)$",
      (id, key, value, slot) => holds(id, slot, key, value),
    ],
    ["^Node (\\d+) learns that .* is chosen for slot (\\d+)", (id, slot) => slotAt(id, slot).chosen],
    [
      "slot (\\d+)\\n(\\d+) of \\d+ acceptors? ha\\w+ accepted it in ballot ([\\d.]+\\d|\\d)(, so it is chosen)?",
      (slot, count, name, isChosen) => {
        const { nodes } = ledger.tallies.find((it) => it.slot === +slot && it.ballot === ballotOf(name));
        // The leader's own vote is in no message.
        return (
          +count - nodes.length <= 1 &&
          +count >= nodes.length &&
          Boolean(isChosen) === +count >= ledger.quorums[1]
        );
      },
    ],
    ["Node (\\d+) stops leading$", (id) => view(id).role !== "leader"],
  ];
}

/** Checks the cards and the bands of the picture of quorums. */
function judgePicture({ sim, moment, stop, assert }, ledger, ballotOf, { texts, parts, quorums }) {
  const textsIn = (part) =>
    texts.filter(({ box }) => contains(parts.get(part), centreOf(box))).map(({ text }) => text);
  const isShown = (shown, value) => value.startsWith(shown.replace(/…$/, ""));
  for (const { id } of moment.nodes) {
    const { promised, accepted } = sim.node(id).view;
    if (parts.has(`vote ${id}`))
      assert.ok(isShown(textsIn(`vote ${id}`)[0] ?? "", accepted.value), `the vote of node ${id}`);
    if (!parts.has(`promise ${id}`)) continue;
    assert.equal(parts.has(`vote ${id}`), Boolean(accepted), `whether node ${id} has a vote`);
    const name = /[\d.]+$/.exec(textsIn(`promise ${id}`).at(-1) ?? "")?.[0];
    if (name) assert.equal(ballotOf(name), promised, `the promise of node ${id}`);
  }
  for (const { label, nodes } of quorums) {
    const [, name] = /promised ballot ([\d.]+\d|\d)/.exec(label) ?? [];
    if (name && !moment.options.mutant)
      assert.ok(
        nodes.every((id) => ledger.promises.get(ballotOf(name)).has(id)),
        label,
      );
    if (name) continue;
    const [, count, value] = /^(\d+) of \d+ accepted (.*?)(?: in ballot [\d.]+)?: /.exec(label);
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
  const { id, ballot, value } = stop?.claims?.proposes ?? {};
  if (value && parts.get(`proposer ${id}`).width > 100 && sim.node(id).view.proposer?.ballot === ballot)
    assert.ok(
      textsIn(`proposer ${id}`).some((text) => isShown(text, value)),
      "the proposer's card has its value",
    );
}

export function judgePaxos(seen) {
  const { stop, story, player, moment, drawings, assert } = seen;
  const ledger = new Ledger(seen);
  const isSingle = moment.options.mode === "single";
  const ballotOf = (name) =>
    moment.options.mutant === "shared_ballots" && !name.includes(".") ? `${name}.0` : name;
  const claims = [commonClaims, isSingle ? singleClaims : multiClaims].flatMap((of) =>
    of(seen, ledger, ballotOf),
  );
  const waits = moment.nodes.map(({ id }) => waitingWords(viewOf(player.info), moment, id));
  // A violation quotes what a node has wrongly done.
  for (const text of [...(story.broken ? [] : [`${story.headline}\n${story.watch}`]), ...waits])
    for (const [pattern, holds] of claims)
      for (const [words, ...caught] of text.matchAll(new RegExp(pattern, "gm")))
        assert.ok(holds(...caught), `Not true: “${words}”`);
  for (const { picture, size, drawing } of drawings) {
    if (picture === "quorums") judgePicture(seen, ledger, ballotOf, drawing);
    const slot = stop?.claims?.slot;
    if (slot)
      assert.ok(drawing.parts.has(`slot ${slot}`), `The picture at ${size} does not show slot ${slot}`);
  }
}
