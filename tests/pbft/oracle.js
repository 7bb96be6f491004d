// Judges what the page says and draws of PBFT by the replicas' states and the trace.

import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { Truth } from "../common/oracle.js";
import { numbersIn, textsIn, textsOfNode } from "../common/reading.js";

class Replicas extends Truth {
  /** Whether a node has reported a fact with some fields. */
  has(name, node, fields) {
    return this.facts(name).some(
      (fact) => fact.node === node && Object.entries(fields).every(([key, value]) => fact[key] === value),
    );
  }

  /** Counts replicas. A twin counts with its other. */
  count(which) {
    return new Set(this.views.filter(which).map(({ replica }) => replica)).size;
  }

  /** The number that the words have named last. */
  get seq() {
    return Number([...this.said.text.slice(0, this.said.at).matchAll(/number (\d+)/g)].at(-1)?.[1]);
  }

  /** Whether agreement breaks somewhere in the run, before more replicas have lied than PBFT tolerates. */
  get disagreesWithinTolerance() {
    const lies = (this.scenario.script ?? []).filter(
      (entry) => entry.do === "conduct" && entry.ways.length > 0,
    );
    const liarsUntil = (ms) => new Set(lies.filter(({ at_ms }) => at_ms <= ms).map(({ node }) => node)).size;
    return this.violations.some(
      ({ invariant, at_ms }) =>
        ["agreement", "state agreement", "certificate validity"].includes(invariant) &&
        3 * liarsUntil(at_ms) < this.views[0].replicas,
    );
  }

  /** Whether two requests are prepared for one number of one view. */
  get preparesTwice() {
    return this.violations.some(({ text }) => text.includes("have prepared different requests"));
  }
}

function checkClaims(t, { claims = {}, event }) {
  const { views, events, sim, moment } = t;
  const replies = () =>
    events.flatMap(({ kind, name, client, message }) =>
      kind === "deliver" && name === "Reply" && client === event.client ? sim.message(message) : [],
    );
  const {
    primary,
    backups,
    wants,
    asked,
    accepted = [],
    prepared,
    committed,
    executed,
    blocked,
    stable,
  } = claims;
  const placeOf = ({ view, seq, digest }) => ({ view, seq, digest });
  if (primary) {
    assert.deepEqual([views[primary.node].role, views[primary.node].view], ["primary", primary.view]);
    assert.equal(primary.view % views[0].replicas, views[primary.node].replica);
  }
  for (const id of backups?.nodes ?? [])
    assert.deepEqual([views[id].role, views[id].view], ["backup", backups.view]);
  for (const id of wants?.nodes ?? [])
    assert.ok(
      t.has("view_change_started", id, { view: wants.view }),
      `node ${id} wants no view ${wants.view}`,
    );
  if (asked) assert.ok(asked.nodes.length >= views[0].quorum);
  for (const id of asked?.nodes ?? [])
    assert.ok(
      views.some(
        ({ replica }, node) => replica === id && t.has("view_change_started", node, { view: asked.view }),
      ),
    );
  for (const { nodes, seq, digest } of accepted)
    for (const id of nodes)
      assert.ok(
        views[id].log.some((slot) => slot.seq === seq && slot.digest === digest) || views[id].low >= seq,
        `node ${id} has not accepted it`,
      );
  for (const id of prepared?.nodes ?? [])
    assert.ok(t.has("prepared", id, placeOf(prepared)), `node ${id} has not prepared it`);
  for (const id of committed?.nodes ?? [])
    assert.ok(t.has("committed", id, placeOf(committed)), `node ${id} has not committed it`);
  for (const id of executed?.nodes ?? []) {
    const { seq, digest } = executed;
    const decided = moment.options.mutant === "no_commit_phase" ? "prepared" : "committed";
    assert.ok(
      views[id].executed >= seq && (t.has(decided, id, { seq, digest }) || t.has("state_fetched", id, {})),
      `node ${id} has not executed it`,
    );
  }
  for (const id of blocked?.nodes ?? []) assert.ok(views[id].executed < blocked.seq);
  for (const id of stable?.nodes ?? []) assert.equal(views[id].low, stable.seq);
  for (const id of claims.responders ?? [])
    assert.ok(
      replies().some(({ body }) => body.auth.sender === id && body.result === event.data.result),
      `node ${id} has not sent that result`,
    );
  if (claims.replied?.isLie)
    assert.ok(views.some(({ replica, faulty }) => replica === claims.replied.node && faulty));
  for (const id of claims.refuses?.nodes ?? [])
    assert.ok(
      events.some(
        ({ kind, node, rules }) => kind === "ignore" && node === id && rules?.includes(claims.refuses.rule),
      ),
    );
  if (claims.differ)
    assert.ok(
      sim
        .violations()
        .some(({ invariant, subject }) => invariant === "agreement" && subject.slot === claims.differ.seq),
    );
}

/** The nodes that begin a headline. */
function subjectOf(headline, count) {
  if (/^All \d+ replicas/.test(headline)) return [...Array(count).keys()];
  return numbersIn(/^Nodes? (\d+(?:(?:, | and )\d+)*)/.exec(headline)?.[1] ?? "");
}

/** Makes a check of each node that begins the headline. It gets the number and the view that the headline names. */
const ofEach = (holds) => (t) => {
  const { headline } = t.said;
  const [seq, view] = [/number (\d+)/, /[Vv]iew (\d+)/].map((it) => Number(it.exec(headline)?.[1]));
  return !t.isInHeadline || subjectOf(headline, t.nodes.length).every((id) => holds(t, id, { seq, view }));
};

/** Whether a replica has the headline's request at a number. A later view may replace it. */
function hasAccepted(t, id, { seq }) {
  const [, key, value] = /your (\w+) = (-?\d+)/i.exec(t.said.headline) ?? [];
  const isIt = (slot) => slot.seq === seq && slot.digest && (!key || slot.op === `put ${key} ${value}`);
  return t.now !== t.events.at(-1)?.at_ms || t.view(id).low >= seq || t.view(id).log.some(isIt);
}

const sentences = [
  [/ (has|have) prepared /, ofEach((t, id, { seq }) => t.has("prepared", id, { seq }))],
  [/ executes? .* as number/, ofEach((t, id, { seq }) => t.view(id).executed >= seq)],
  [
    / (times? out and asks? for|joins the change to) view/,
    ofEach((t, id, { view }) => t.has("view_change_started", id, { view })),
  ],
  [/ becomes the primary/, ofEach((t, id, { view }) => t.has("view_entered", id, { view, primary: true }))],
  [
    / wants? view/,
    ofEach((t, id, { view }) => t.view(id).view === view && t.view(id).role === "changing view"),
  ],
  [/ cannot execute number/, ofEach((t, id, { seq }) => t.view(id).executed < seq)],
  [
    / lies\b/,
    ofEach((t, id) => t.views.some(({ replica, faulty }) => faulty && replica === t.view(id).replica)),
  ],
  [
    /^Node (\d+) lies.*\n.* (?:Nodes? ([\d, and]+)|(\d+) replicas) hears? the truth/,
    (t, liar, ids, count) => {
      const reached = t.nodes.flatMap(({ id }) =>
        id === liar || t.cuts.some(([from, to]) => from === liar && to === id) ? [] : id,
      );
      return count ? count < reached.length : numbersIn(String(ids)).every((id) => reached.includes(id));
    },
  ],
  [
    /Only nodes? ([\d, and]+) ha(?:s|ve) left the view/,
    (t, ids) =>
      numbersIn(String(ids)).every((id) =>
        t.nodes.every(
          (node) =>
            node.status !== "up" || node.role === "changing view" || t.view(node.id).view < t.view(id).view,
        ),
      ),
  ],
  [
    /node (\d+), the primary, had (crashed|been paused|given|sent|kept|lied)/,
    (t, id, deed) =>
      ({ crashed: ["crash", "disk_loss"], "been paused": ["pause"] })[deed]?.some((name) =>
        t.events.some((event) => event.name === name && event.node === id),
      ) ?? t.view(id).faulty,
  ],
  [/ (accepts? .* as|the primary, proposes .* as) number/, ofEach(hasAccepted)],
  [/ is prepared as number (\d+)/, (t, seq) => t.facts("prepared").some((fact) => fact.seq === seq)],
  [/ is executed as number (\d+)/, (t, seq) => t.views.some(({ executed }) => executed >= seq)],
  [/^Request \w+ is proposed as number (\d+)$/, (t, seq) => t.views.some(({ executed }) => executed < seq)],
  [
    /^View (\d+): node (\d+) is the primary/,
    (t, view, id) => t.view(id).role === "primary" && t.view(id).view === view,
  ],
  [
    /(\d+) of (\d+) replicas (?:is|are) faulty/,
    (t, faulty, all) => {
      const lost = t.events.flatMap(({ name, data, node }) =>
        name === "disk_loss" && !data.disk_loss.no_effect ? node : [],
      );
      return t.count((view, id) => view.faulty || lost.includes(id)) === faulty && t.view(0).replicas === all;
    },
  ],
  [/so agreement holds/, (t) => t.moment.violations.length === 0 && !t.disagreesWithinTolerance],
  [
    /^(\d+) replicas? (?:has|have) executed it, and/,
    (t, count) => t.count(({ executed }) => executed >= t.seq) >= count,
  ],
  [
    /^(\d+) honest replicas? (?:has|have) \d+ matching votes for it\./,
    (t, count) =>
      t.views.filter(({ log }) => log.some(({ seq, prepared }) => seq === t.seq && prepared)).length >= count,
  ],
  [
    /and no honest, active one has more than (\d+) yet/,
    (t, most) =>
      t.nodes.every(
        ({ glance, status }) =>
          glance.faulty || status !== "up" || glance.number !== t.seq || glance.prepares <= most,
      ),
  ],
  // Whatever was executed stays so.
  [
    /(?:All|(\d+) of) (\d+) replicas (?:has|have) executed everything up to number (\d+)\./,
    (t, some, all, seq) =>
      t.count(({ executed }) => executed >= seq) === (some ?? all) &&
      (t.report?.final.some(({ view }) => view.executed >= seq) ?? true),
  ],
  [/No other request can be prepared for this number in this view\./, (t) => !t.preparesTwice],
  [/only one of the requests can get a certificate\./, (t) => !t.preparesTwice],
  [
    /A replica executes it after (\d+) commits\./,
    (t, commits) => commits === t.view(0).quorum - Number(t.options.mutant === "small_commit_quorum"),
  ],
  [
    /^Nodes? ([\d, and]+) refused the new view\./,
    (t, ids) => numbersIn(`${ids}`).every((id) => t.has("new_view_refused", id, {})),
  ],
  [/^Node (\d+), its primary, has begun it\./, (t, id) => t.has("view_entered", id, { primary: true })],
  // What a node says of itself, as it is before the next message comes.
  [
    /^Request number (\d+) has (\d+) of the (\d+) matching messages it needs/,
    (t, number, has, needs) => {
      const slot = t.view(t.said.id).log.find(({ seq }) => seq === number);
      return slot.prepares.length === has && has < needs;
    },
  ],
  [/so it will not contradict itself after a restart\./, (t) => !t.view(t.said.id).faulty],
  [
    /^Node (\d+) is to lead view (\d+)\. It has received (\d+) of the (\d+) view-change messages that it needs/,
    (t, id, wanted, has, needs) => {
      const view = t.view(id);
      return (
        wanted % view.replicas === id &&
        view.quorum === needs &&
        has < needs &&
        (view.view_changes?.length ?? 0) >= has
      );
    },
  ],
  [
    /Only nodes? ([\d, and]+) (?:has|have) left the view\./,
    (t, nodes) => {
      const left = t.nodes.filter(({ status, role }) => status === "up" && role === "changing view");
      return left.map(({ id }) => id).join() === numbersIn(String(nodes)).join();
    },
  ],
];

/** What the scenarios tell of their own runs. */
const lessons = [
  [/execute different requests as number 1|break agreement/, (t) => t.breaks("agreement")],
  [/only one request is executed as number 1/, (t) => !t.breaks("agreement")],
  [
    /Nothing is executed until the view changes\./,
    (t) => t.milestones("committed")[0].at_ms > t.milestones("view_entered")[0].at_ms,
  ],
  [
    /requests take six times as long/,
    (t) => {
      const [first, ...slow] = t.report.history.map((op) => op.return_ms - op.call_ms);
      return slow.every((ms) => Math.round(ms / first) === 6);
    },
  ],
  [
    /in view (\d+), but only node (\d+) executes it there/,
    (t, view, id) => {
      const next = t.milestones("view_entered").find(({ text }) => text.includes(`view ${view + 1}`));
      const prepared = t.milestones("prepared").filter(({ text }) => text.includes(`view ${view} `));
      const early = t.milestones("committed", -1, next.at_ms).map(({ node }) => node);
      return prepared.length === t.scenario.nodes && early.join() === String(id);
    },
  ],
  [
    /Node (\d+) gives up on its primary just after the partition heals\. The others follow it to view (\d+)\. In the end, all replicas have executed both requests/,
    (t, id, view) => {
      const healed = t.scenario.script.find((entry) => entry.do === "heal").at_ms;
      const gave = t.milestones("view_change_started").find(({ node }) => node === id).at_ms;
      const ends = t.report.final.map((node) => [node.view.view, node.view.executed]);
      return gave > healed && gave < healed + 50 && ends.every(([last, kept]) => last === view && kept === 2);
    },
  ],
  [/the client believes them/, (t) => t.breaks("reply correctness")],
];

/** The picture shows the number and the view that the headline names, and crowns only a primary. */
function checkPicture({ story, views, moment }, { picture, size, drawing }) {
  // The quoted label of a message claims nothing.
  const headline = story.headline.replaceAll(/“[^”]*”/g, "");
  const texts = drawing.texts.map(({ text }) => text);
  if (size !== "laptop" || views.length > 7) return;
  const named = /number (\d+)/.exec(headline)?.[1];
  const isCheckpoint = /checkpoint|state after/.test(headline);
  const labels = picture === "phases" ? /^(Number|No\.) \d/ : /^((prepare |commit )?no\.|commit) \d/;
  const shown = texts
    .filter((text) => labels.test(text))
    .flatMap((text) => numbersIn(text.split(/,| in /)[0]));
  if (named && !isCheckpoint && (shown.length > 0 || drawing.parts.has("pre-prepare")))
    assert.ok(
      shown.includes(Number(named)),
      `The headline names number ${named}, and the picture “${picture}” ${shown}`,
    );
  // Each replica that the headline names shows that number on its own card.
  if (named && picture === "cluster" && / (accepts?|prepared) /.test(headline))
    for (const id of subjectOf(headline, views.length)) {
      const label = textsIn(drawing, `node ${id}`).find((text) => labels.test(text));
      if (label) assert.equal(numbersIn(label)[0], Number(named), `The card of node ${id} shows “${label}”`);
    }
  const wanted = /(?:wants?|for|to|of|into) view (\d+)/.exec(headline)?.[1];
  // One replica that the user has sent ahead changes nothing while the others go on voting.
  if (wanted && !headline.startsWith("You made") && drawing.parts.has("pre-prepare"))
    assert.fail(`The headline names view ${wanted}, and the picture a number`);
  if (wanted && drawing.parts.has("new view"))
    assert.ok(texts.some((text) => new RegExp(`^(Change to v|To v|V)iew ${wanted}$`).test(text)));
  for (const { id, status } of moment.nodes) {
    if (status !== "crashed" && textsIn(drawing, `node ${id}`).some((text) => /\bPrimary/.test(text)))
      assert.equal(views[id].role, "primary");
    for (const votes of ["prepares", "commits"]) {
      const [, have] =
        textsIn(drawing, `${votes} ${id}`)
          .map((text) => /(\d+)(?: of |\/)\d+$/.exec(text))
          .find(Boolean) ?? [];
      if (have)
        assert.ok(
          views[id].log.some((slot) => slot[votes].length >= Number(have)),
          `node ${id} has no ${have} ${votes}`,
        );
    }
  }
}

/** How things stand is told of the request that the card and the table show, and with the table's numbers. */
function checkTable({ story, moment, views, events }, { picture, size, drawing }) {
  if (!story.isStanding || picture !== "cluster" || size !== "laptop" || views.length > 7) return;
  const { headline, watch } = story;
  const [, key, value] = /^Your (\w+) = (-?\d+) is \w+ as number/.exec(headline) ?? [];
  const puts = events.filter(({ kind, client }) => kind === "request" && client === moment.you);
  const isIt = ({ data }) => String(data.op.put) === `${key},${value}`;
  const isOver = ({ request }) =>
    events.some(({ kind, request: other }) => kind === "answer" && isDeepStrictEqual(other, request));
  if (key && !isIt(puts.at(-1)))
    assert.ok(!puts.filter(isIt).every(isOver), `“${headline}” tells of an earlier request than the card`);
  const named = / is \w+ as number (\d+)$/.exec(headline)?.[1];
  const shown = drawing.texts.map(({ text }) => /^(?:number |no\. |#)(\d+)$/.exec(text)?.[1]).find(Boolean);
  const most = /no honest, active one has more than (\d+)/.exec(watch)?.[1];
  for (const { id, status, role, glance } of most ? moment.nodes : []) {
    const row = textsOfNode(drawing, id).join("|");
    const other = /\|as (?:number|no\.) (\d+)/.exec(row)?.[1];
    const [votes = 0] = numbersIn(textsIn(drawing, `prepares ${id}`)[0] ?? "");
    // The votes in a row may be for another number, which the words must name, or for the other request in that row.
    const slot = views[id].log.find(({ seq }) => seq === Number(named));
    const isExplained = other
      ? `${headline} ${watch}`.includes(`number ${other}`)
      : slot?.digest !== story.mark.focus.digest;
    if (status === "up" && role !== "changing view" && !glance.faulty && !isExplained)
      assert.ok(votes <= Number(most), `Node ${id} shows ${votes} votes below “${watch}”`);
  }
  // A liar's second number stands in the rows of those who have heard it.
  if (named && !events.some(({ name }) => name === "conduct"))
    assert.equal(shown, named, `The table shows number ${shown} below “${headline}”`);
}

/** A request that the replicas are said to be too few for gets no result. */
function checkStuck({ request, why }, { player }) {
  if (!/PBFT needs|the same reply from/.test(why) || player.nextEntry) return;
  const ahead = new player.simulation.constructor(player.scenario);
  ahead.seek_ms(player.now + 3000);
  const end = ahead.requests(request.client).find(({ serial }) => serial === request.serial);
  ahead.free();
  assert.notEqual(end?.status, "answered", "The request finishes after all");
}

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWYZ";

/** A certificate names a request that was ordered for its number, and is full when its replica says so. */
function checkCertificates(t, drawing) {
  const [seq, view] = numbersIn(
    drawing.texts.find(({ text }) => /^Number \d+ in view \d+/.test(text))?.text ?? "",
  );
  // A replica that loses its disk forgets that it has lied.
  const hasLiar = t.views.some(({ faulty }) => faulty) || t.events.some(({ name }) => name === "conduct");
  if (seq === undefined || hasLiar) return;
  const requests = t.events.flatMap(({ kind, request }) => (kind === "request" ? request : []));
  const letterOf = ({ client, serial }) =>
    LETTERS[requests.findIndex((it) => it.client === client && it.serial === serial)];
  const ordered = t
    .facts("ordered")
    .flatMap((fact) => (fact.seq === seq && fact.request ? [letterOf(fact.request)] : []));
  for (const { id } of t.nodes) {
    const slot = t.view(id).log.find((each) => each.seq === seq);
    for (const votes of ["prepares", "commits"]) {
      const text = textsIn(drawing, `${votes} ${id}`)[0];
      const [, name, have, needed] = /^(.+): (\d+) of (\d+)$/.exec(text) ?? [];
      const fault = `Node ${id} shows its ${votes} as “${text}”`;
      if (name?.length === 1 && LETTERS.includes(name)) assert.ok(ordered.includes(name), fault);
      // Commits can arrive before the request is prepared.
      if (name && slot && t.view(id).view === view && (votes === "prepares" || slot.prepared))
        assert.equal(have === needed, votes === "prepares" ? slot.prepared : slot.committed, fault);
    }
  }
}

function judge(t) {
  if (t.stop) checkClaims(t, t.stop);
  if (t.stop?.kind === "stuck") checkStuck(t.stop, t);
  for (const drawn of t.drawings) {
    checkPicture(t, drawn);
    checkTable(t, drawn);
    if (drawn.picture === "phases") checkCertificates(t, drawn.drawing);
  }
}

export const oracle = { Truth: Replicas, sentences, lessons, judge };
