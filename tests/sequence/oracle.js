// Checks what the page says and draws of the replicated text. It asks the nodes' own views and the trace, not the
// cluster's facts from which the page draws.

import assert from "node:assert/strict";
import { Truth } from "../common/oracle.js";
import { numbersIn } from "../common/reading.js";

const split = (id) => [id.slice(0, id.indexOf(":")), Number(id.slice(id.indexOf(":") + 1))];
const countOf = (view, name) => view.version.find((entry) => entry.name === name)?.count ?? 0;
const has = (view, id) => countOf(view, split(id)[0]) > split(id)[1];
const hasAll = (view, { id, len }) => countOf(view, split(id)[0]) >= split(id)[1] + len;
const isBehind = (view, views) =>
  views.some((other) => other.version.some(({ name, count }) => count > countOf(view, name)));
const quotesIn = (words) =>
  [...words.matchAll(/“([^”]*?)…?”/g)].map(([, text]) => text.replaceAll("⏎", "\n"));
/** How many different texts, and how many different sets of edits, some replicas have. */
const texts = (views) => new Set(views.map(({ text }) => text)).size;
const versions = (views) => new Set(views.map(({ version }) => JSON.stringify(version))).size;

class Replicas extends Truth {
  live = this.views.filter((_, id) => this.nodes[id].status !== "crashed");
  isMutant = Boolean(this.options.mutant);
  isCutOff = (id) => this.cuts.filter((cut) => cut.includes(id)).length === 2 * (this.nodes.length - 1);

  /** What the user has typed claims nothing. A violation quotes what a node has wrongly done. */
  read({ text, broken }) {
    return broken ? "" : text.replaceAll(/“[^”]*”/g, "“”");
  }
}

const sentences = [
  [/show (\d+) different texts/, ({ live }, count) => texts(live) === count],
  [
    /(?:Both|All (\d+)) replicas( that are up)? (?:show|now agree)/,
    ({ live, nodes }, count = 2, up) =>
      texts(live) === 1 && live.length === count && Boolean(up) === live.length < nodes.length,
  ],
  [/have the same edits|now agree/, ({ live }) => live.every((view) => !isBehind(view, live))],
  [/The text is empty/, ({ live }) => live.every(({ text }) => text === "")],
  [
    /The text has ([\d,]+) letter/,
    ({ live }, count) => live.every(({ text }) => [...text].length === Number(`${count}`.replace(",", ""))),
  ],
  [
    /[Nn]ode (\d+) lacks/,
    ({ views, options }, id) =>
      isBehind(views[id], views) ||
      views[id].waiting > 0 ||
      // Without that rule, a version vector does not say which edits a node has.
      (options.mutant === "version_overwritten" && texts(views) > 1),
  ],
  [/Node (\d+) cannot apply/, (t, id) => t.view(id).waiting > 0],
  [/Node (\d+) waits for nothing/, ({ views }, id) => views[id].waiting === 0 && !isBehind(views[id], views)],
  [/No replica that is up lacks/, ({ live, views }) => live.every((view) => !isBehind(view, views))],
  [/Node (\d+) is (?:still )?offline/, (t, id) => t.isCutOff(id)],
  [/Node (\d+) has crashed/, (t, id) => t.nodes[id].status === "crashed"],
  [/Only node (\d+) could send that, and it is offline/, (t, id) => t.isCutOff(id)],
  [
    /Node (\d+) lacks[^]*\sA message from node (\d+) is on its way/,
    ({ moment, sim }, to, from) =>
      moment.flights.some((it) => it.from === from && it.to === to && sim.message(it.id).fate === "flying"),
  ],
  [
    /Node (\d+) lacks[^]*\sA comparison with (node [\d, or]*)/,
    ({ nodes, views }, id, sources) =>
      numbersIn(sources).every(
        (other) => nodes[other].status === "up" && isBehind(views[id], [views[other]]),
      ),
  ],
  // Only a rule that is left out can cause that.
  [/^Yet no replica can find a missing edit/, (t) => Boolean(t.options.mutant)],
  [/A comparison with .* can bring it/, (t) => t.options.anti_entropy_ms !== 0],
  [
    /All other nodes have reported that they have its edits\./,
    (t) =>
      // Whoever has lost its disk since had them when it said so.
      t.isMutant ||
      t.scenario.script?.some((entry) => entry.do === "disk_loss") ||
      t.views.every(({ edits }) => edits >= t.view(t.said.id).edits),
  ],
];

const last = ({ report }) => report.final.map(({ view }) => view);

/** What the scenarios tell of their own runs. */
const lessons = [
  [
    /Watch all (?:five )?texts become the same\.|in the end every replica has every edit/,
    (t) => texts(last(t)) === 1 && versions(last(t)) === 1,
  ],
  [
    /know the same edits but show different texts forever/,
    (t) => texts(last(t)) > 1 && versions(last(t)) === 1,
  ],
  [
    /may see its word typed twice/,
    (t) => {
      const typed = t.report.milestones.filter(({ kind }) => kind === "wrote");
      const firsts = typed.map(({ text }) => text.replace(/^Node \d+ /, ""));
      return new Set(firsts).size < firsts.length;
    },
  ],
  [
    /When both have taken it back, the word appears again\./,
    (t) => last(t).every(({ text }) => text === "a very long day"),
  ],
  [
    /Node 1 cannot place the word, and puts it first\. Node 0 has it at the end\./,
    (t) => {
      const [zero, one] = last(t);
      return zero.text.endsWith(" three") && one.text.startsWith(" three");
    },
  ],
  [/the text should be (\w+)\./, (t, right) => last(t)[0].text === "AYXB" && right === "AXYB"],
  [
    /except those that had reached no other replica/,
    (t) => last(t).every(({ text }) => text.includes("kept") && !text.includes("lost")),
  ],
  // It stands below the last headline too, so it has to fit there.
  [/The texts differ until all messages have arrived\./, (t) => texts(last(t)) === 1],
];

/** Whether one text stands before another in a third. */
const isBefore = (text, a, b) => text.includes(a) && text.indexOf(b, text.indexOf(a) + a.length) >= 0;
/** Whether a text has some letters in their order. Others' letters may stand between them. */
function hasInOrder(text, letters) {
  let at = 0;
  return [...letters].every((letter) => (at = text.indexOf(letter, at) + 1) > 0);
}

function checkStop(stop, { views, isCutOff, sim, isMutant }) {
  const { wrote, took, order, meeting, released, waits, knew, lacking, lacked, lost, gone, offline, online } =
    stop.claims ?? {};
  const view = views[wrote?.node ?? stop.event.node];
  const quotes = quotesIn(stop.headline);
  if (wrote) {
    assert.match(stop.headline, new RegExp(`at node ${wrote.node}$`));
    const writers = sim.trace(stop.from, stop.place.position).filter(({ name }) => name === "wrote");
    assert.deepEqual([...new Set(writers.map(({ node }) => node))], [wrote.node]);
    const changes = sim
      .trace(stop.from, stop.place.position)
      .flatMap(({ fact }) => (fact?.wrote?.how === "undo" ? [] : (fact?.wrote?.changes ?? [])));
    assert.equal(wrote.typed, changes.map(({ text }) => text).join(""));
    assert.ok(view.text.includes(wrote.typed), "The node does not show what was typed");
    if (changes.length > 0)
      assert.equal(
        [...wrote.deleted].length,
        changes.reduce((sum, { deleted }) => sum + deleted, 0),
      );
  }
  for (const edit of took ?? []) assert.ok(hasAll(view, edit), `The node has not applied ${edit.id}`);
  if (took && stop.name === "All replicas agree" && quotes.length > 0) assert.equal(quotes[0], view.text);
  if (order) {
    assert.ok(
      hasInOrder(view.text, order.first.text + order.second.text),
      "The words stand in another order",
    );
    if (quotes.length === 2) assert.ok(isBefore(view.text, ...quotes), "The headline names another order");
    const names = [order.first, order.second].map(({ id }) => split(id)[0]);
    if (order.by === "name" && !isMutant && !names.join().includes("@"))
      assert.ok(Number(names[0]) < Number(names[1]));
  }
  if (meeting) {
    assert.ok(view.text.includes(meeting.word.text), "The word has not stayed");
    // A mutant may drop its tombstones. The sentence must then name none.
    if (!isMutant || stop.why.includes("tombstone")) assert.ok(view.deleted > 0, "There is no tombstone");
  }
  for (const id of released ?? []) assert.ok(has(view, id), `${id} still waits`);
  if (waits) assert.ok(!has(view, waits.id) && !has(view, waits.needs), "The edit does not wait for that");
  if (knew)
    assert.ok(
      knew.every((edit) => hasAll(view, edit)),
      "The edit is new",
    );
  if (lacking)
    assert.deepEqual(
      lacking.nodes,
      views.flatMap((each, id) => (has(each, lacking.id) ? [] : [id])),
    );
  for (const edit of lacked?.edits ?? []) assert.ok(hasAll(view, edit) && !hasAll(views[lacked.node], edit));
  if (lost) assert.equal(sim.message(lost.message).fate, "lost");
  for (const id of gone ?? [])
    assert.ok(
      views.every((each) => !has(each, id)),
      `A replica has ${id}`,
    );
  if (offline !== undefined) assert.ok(isCutOff(offline));
  for (const id of online ?? []) assert.ok(!isCutOff(id) || views.every((_, other) => isCutOff(other)));
}

function checkDrawing({ drawing, picture, size }, { views, isCutOff }) {
  const where = `picture “${picture}” at ${size}`;
  if (views.length <= 5)
    assert.equal(drawing.editors.length, views.length, `A replica has no field in the ${where}`);
  for (const { name, letters } of drawing.editors)
    assert.equal(
      letters.map(({ text }) => text).join(""),
      views[numbersIn(name)[0]].text,
      `${name} in the ${where}`,
    );
  views.forEach((view, id) => {
    const card = drawing.parts.get(`node ${id}`);
    const isInside = ({ box }) =>
      box.x >= card.x && box.x < card.x + card.width && box.y >= card.y && box.y < card.y + 46;
    for (const { text } of drawing.texts.filter(isInside)) {
      if (/^Offline/.test(text)) assert.ok(isCutOff(id), `Node ${id} is not offline`);
      if (/Has all/.test(text)) assert.ok(!isBehind(view, views), `Node ${id} lacks an edit`);
      if (/^(Offline · l|L)acks|^Behind/.test(text))
        assert.ok(isBehind(view, views), `Node ${id} lacks nothing`);
    }
    assert.ok(view.waiting > 0 || !drawing.parts.has(`waiting ${id}`), `Nothing waits at node ${id}`);
  });
  if (drawing.notes.some(({ text }) => text === "Same text everywhere"))
    assert.equal(new Set(views.map(({ text }) => text)).size, 1, "The texts differ");
}

function judge(t) {
  for (const drawn of t.drawings) checkDrawing(drawn, t);
  if (t.stop && !t.story.broken) checkStop(t.stop, t);
}

export const oracle = { Truth: Replicas, sentences, lessons, judge };
