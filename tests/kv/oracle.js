// Judges the store's words and pictures by the nodes' states and the trace.

import { numbersIn, textsIn } from "../common/reading.js";

/** A value as the page writes it. */
function textOf(value) {
  if (value === null) return "tombstone";
  if (Array.isArray(value)) return value.join(", ") || "empty";
  if (typeof value !== "object") return String(value);
  return Object.entries(value)
    .map((field) => field.join(" "))
    .join(", ");
}

/** Whether a text is another one, or its beginning with an ellipsis. */
const abbreviates = (short, full) =>
  short === full || (short.endsWith("…") && full.startsWith(short.slice(0, -1).trimEnd()));
const sorted = (ids) => ids.toSorted((a, b) => a - b);
const keyOf = (op) => op?.get ?? op?.put?.[0] ?? op?.delete?.[0];

class Judge {
  constructor(seen) {
    Object.assign(this, seen);
    const { sim, moment } = seen;
    this.trace = sim.trace(0, sim.position);
    this.views = moment.nodes.map(({ id }) => sim.node(id).view);
    this.ops = this.trace.flatMap(({ kind, data }) => (kind === "request" ? data.op : []));
  }

  versionsAt(node, key) {
    return this.views[node].keys.find((each) => each.key === key)?.versions ?? [];
  }

  /** The key that a drawing names in its caption, unless it shows all keys or none. */
  shownIn({ texts }) {
    const name = texts.map(({ text }) => /^Key “(.*?)(?:”(?: · .*)?)?$/.exec(text)?.[1]).find(Boolean);
    if (name === undefined) return undefined;
    const keys = [...this.ops, ...this.moment.scenario.script.map(({ op }) => op)].map(keyOf);
    return keys.find((key) => key === name) ?? keys.find((key) => key && abbreviates(name, key));
  }

  /** Each key and value that the headline names belongs to the key in the picture. */
  checkSubject(key) {
    const { assert, stop, story, ops } = this;
    if (stop?.claims?.key !== undefined) assert.equal(key, stop.claims.key, "The picture shows another key");
    const asked = ops.length > 0 && stop?.request && this.sim.requests(stop.request.client);
    const own = asked && keyOf(asked.find(({ serial }) => serial === stop.request.serial)?.op);
    if (own) assert.equal(key, own, "The picture does not show the key of the request");
    if (stop && stop.kind !== "decision") return;
    const written = ops.flatMap(({ put }) => (put?.[0] === key ? textOf(put[1]) : []));
    const isMade = ["union", "max"].includes(this.moment.options.resolver);
    // The label of a message stands in quotation marks of its own.
    const isOfMessage = /^You \w+ “.*” to (node|client|you)/.test(story.headline);
    for (const [, name] of isMade || isOfMessage ? [] : story.headline.matchAll(/“([^”]*)”/g))
      assert.ok(
        [key, ...written].some((each) => abbreviates(name, each)),
        `The headline names “${name}”, and the picture shows the key “${key}”`,
      );
  }

  /** The cards show what the nodes store, and no conflict vanishes when another key is shown. */
  checkCards(drawing, key) {
    const { assert, moment } = this;
    for (const { id } of moment.nodes) {
      const card = drawing.parts.get(`node ${id}`);
      if (card.height < 100 || card.width < 100) continue;
      const texts = textsIn(drawing, `node ${id}`);
      const all = texts.join(" ");
      const isCounted = /\d+ more|\+\d|\d+ values|\d×/.test(all);
      for (const { value } of isCounted ? [] : this.versionsAt(id, key)) {
        const text = textOf(value);
        assert.ok(
          all.includes(text) || texts.some((each) => abbreviates(each, text)),
          `Node ${id} does not show “${text}”`,
        );
      }
      for (const other of this.views[id].keys.filter((each) => each.conflict && each.key !== key))
        assert.ok(
          isCounted || drawing.parts.has(`${other.key} at ${id}`),
          `The siblings of “${other.key}” have vanished`,
        );
      const siblings = Number(/(\d+) siblings$/.exec(texts[1] ?? "")?.[1]);
      if (siblings) assert.equal(siblings, this.versionsAt(id, key).length);
      if (texts.includes("no value")) assert.deepEqual(this.versionsAt(id, key), []);
    }
  }

  /** The nodes of a quorum have responded since the request, and are as many as the options ask for. */
  checkQuorum({ kind, node, nodes }, drawings) {
    const { assert, sim, stop, trace, moment } = this;
    const { client, serial } = stop.request;
    const began = trace.findIndex(
      ({ kind, request }) => kind === "request" && request.client === client && request.serial === serial,
    );
    const responders = trace
      .slice(began)
      .filter(
        (event) =>
          event.kind === "deliver" &&
          event.node === node &&
          event.name === (kind === "write" ? "Stored" : "Fetched"),
      )
      .map(({ message }) => sim.message(message).from.node);
    for (const id of nodes) assert.ok(id === node || responders.includes(id), `Node ${id} has not responded`);
    const needed = moment.options[kind === "write" ? "w" : "r"];
    if (stop.event.name === "quorum_missed") assert.ok(nodes.length < needed);
    else if (!moment.options.mutant) assert.equal(new Set(nodes).size, needed);
    for (const { quorums } of moment.nodes.length <= 5 ? drawings : [])
      assert.ok(
        quorums.some((band) => String(sorted(band.nodes)) === String(sorted(nodes))),
        `No band holds the nodes ${nodes}`,
      );
  }

  /** What the sentences say about copies and about reach. */
  checkSentences(key) {
    const { assert, story, moment } = this;
    const words = `${story.headline}. ${story.watch}`;
    const has = (id, name) => this.versionsAt(id, key).some(({ value }) => abbreviates(name, textOf(value)));
    for (const [, ids, name] of words.matchAll(
      /\b[Nn]odes? (\d+(?:(?:, | and )\d+)*) (?:has|have|keeps|reports) “([^”]*)”/g,
    ))
      for (const id of numbersIn(ids)) assert.ok(has(id, name), `Node ${id} does not have “${name}”`);
    for (const [, id] of words.matchAll(/\b[Nn]ode (\d+) (?:has|reports) nothing/g))
      assert.deepEqual(this.versionsAt(Number(id), key), []);
    const [, count, name] = /^All (\d+) replicas have .*? = (.*)$/.exec(story.headline) ?? [];
    if (count) assert.ok(moment.nodes.filter(({ id }) => has(id, name)).length >= Number(count));
    if (story.headline.startsWith("No node has “"))
      for (const { id } of moment.nodes) assert.deepEqual(this.versionsAt(id, key), []);
    if (/ as siblings of |has conflicting versions/.test(story.headline))
      assert.ok(moment.nodes.some(({ id }) => this.versionsAt(id, key).length > 1));
    const reach = /[Nn]ode (\d+) reaches (\d+) of \d+ (?:replica|node)s?\. It needs (\d+)/.exec(words);
    if (!reach) return;
    const [id, reached, needed] = reach.slice(1).map(Number);
    const isCut = (other) =>
      moment.cuts.some((link) => other !== id && link.includes(id) && link.includes(other));
    assert.ok(reached < needed && [moment.options.r, moment.options.w].includes(needed));
    assert.ok(reached <= moment.nodes.filter((node) => node.status === "up" && !isCut(node.id)).length);
  }

  checkClaims(drawings) {
    const { assert, moment, stop } = this;
    const { key, holds, quorum, copies, suspects, found } = stop?.claims ?? {};
    const idsAt = (node) => this.versionsAt(node, key).map(({ id }) => id);
    if (holds) assert.deepEqual(idsAt(holds.node), holds.ids);
    if (copies)
      assert.deepEqual(
        copies.nodes,
        moment.nodes.flatMap(({ id }) => (idsAt(id).includes(copies.id) ? id : [])),
      );
    if (suspects) assert.deepEqual(this.views[suspects.node].suspects, suspects.nodes);
    if (found) assert.deepEqual(this.sim.requests(stop.request.client).at(-1).result.found.values, found);
    if (quorum) this.checkQuorum(quorum, drawings);
  }
}

/** The oracle of the truth test. It throws at a false sentence or mark. */
export function judgeKv(seen) {
  const judge = new Judge(seen);
  const replicas = seen.drawings
    .filter(({ picture }) => picture === "replicas")
    .map(({ drawing }) => drawing);
  judge.checkClaims(replicas);
  for (const { drawing } of seen.drawings) {
    const key = judge.shownIn(drawing);
    if (key === undefined) continue;
    judge.checkSubject(key);
    judge.checkSentences(key);
    if (replicas.includes(drawing)) judge.checkCards(drawing, key);
  }
}
