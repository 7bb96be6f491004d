// Checks what the page says and draws of the replicated text. It asks the nodes' own views and the trace, not the
// cluster's facts from which the page draws.

import assert from "node:assert/strict";

const split = (id) => [id.slice(0, id.indexOf(":")), Number(id.slice(id.indexOf(":") + 1))];
const countOf = (view, name) => view.version.find((entry) => entry.name === name)?.count ?? 0;
const has = (view, id) => countOf(view, split(id)[0]) > split(id)[1];
const hasAll = (view, { id, len }) => countOf(view, split(id)[0]) >= split(id)[1] + len;
const isBehind = (view, views) =>
  views.some((other) => other.version.some(({ name, count }) => count > countOf(view, name)));
const quotesIn = (words) =>
  [...words.matchAll(/“([^”]*?)…?”/g)].map(([, text]) => text.replaceAll("⏎", "\n"));
const numbersIn = (words) => words.match(/\d+/g).map(Number);

/** The claims of a sentence, by its words. Each check gets the matched groups. */
const sentenceChecks = ({ views, live, nodes, isCutOff, moment, sim }) => [
  [/show (\d+) different texts/, (count) => new Set(live.map(({ text }) => text)).size === Number(count)],
  [
    /(Both|All \d+) replicas( that are up)? (?:show|now agree)/,
    (all, up) =>
      new Set(live.map(({ text }) => text)).size === 1 &&
      live.length === (all === "Both" ? 2 : numbersIn(all)[0]) &&
      Boolean(up) === live.length < views.length,
  ],
  [/have the same edits|now agree/, () => live.every((view) => !isBehind(view, live))],
  [/The text is empty/, () => live.every(({ text }) => text === "")],
  [/The text has (\d+) letter/, (count) => live.every(({ text }) => [...text].length === Number(count))],
  [/[Nn]ode (\d+) lacks/, (id) => isBehind(views[id], views) || views[id].waiting > 0],
  [/Node (\d+) cannot apply/, (id) => views[id].waiting > 0],
  [/Node (\d+) waits for nothing/, (id) => views[id].waiting === 0 && !isBehind(views[id], views)],
  [/No replica that is up lacks/, () => live.every((view) => !isBehind(view, views))],
  [/Node (\d+) is (?:still )?offline/, (id) => isCutOff(Number(id))],
  [/Node (\d+) has crashed/, (id) => nodes[id].status === "crashed"],
  [/Only node (\d+) could send that, and it is offline/, (id) => isCutOff(Number(id))],
  [
    /Node (\d+) lacks.* A message from node (\d+) is on its way/,
    (to, from) =>
      moment.flights.some(
        (it) => it.from === Number(from) && it.to === Number(to) && sim.message(it.id).fate === "flying",
      ),
  ],
  [
    /Node (\d+) lacks.* A comparison with (node [\d, or]*)/,
    (id, sources) =>
      numbersIn(sources).every(
        (other) => nodes[other].status === "up" && isBehind(views[id], [views[other]]),
      ),
  ],
];

function checkSentence(words, facts) {
  const plain = words.replaceAll(/“[^”]*”/g, "“”");
  for (const [pattern, holds] of sentenceChecks(facts)) {
    const match = pattern.exec(plain);
    assert.ok(!match || holds(...match.slice(1)), `“${match?.[0]}” is false in: ${words}`);
  }
}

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

export function judgeSequence({ stop, story, sim, moment, drawings }, waitsFor) {
  const { nodes, cuts, options } = moment;
  const views = nodes.map(({ id }) => sim.node(id).view);
  const live = views.filter((_, id) => nodes[id].status !== "crashed");
  const isCutOff = (id) => cuts.filter((cut) => cut.includes(id)).length === 2 * (nodes.length - 1);
  const facts = { views, live, nodes, isCutOff, moment, sim, isMutant: Boolean(options.mutant) };
  for (const drawn of drawings) checkDrawing(drawn, facts);
  if (story.broken) return;
  checkSentence(`${story.headline}. ${story.watch}`, facts);
  for (const node of nodes) if (node.status === "up") checkSentence(waitsFor(node, moment), facts);
  if (stop) checkStop(stop, facts);
}
