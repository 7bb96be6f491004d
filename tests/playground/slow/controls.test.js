// The controls of a picture: forms, the clients' cards, and edits in a text field.
import assert from "node:assert/strict";
import { test } from "node:test";
import { FormState } from "../../../www/run/controls/form-state.js";
import { changeBetween, changed, movedChange, movedPlace } from "../../../www/run/controls/edits.js";
import { press } from "../../../www/run/controls/forms.js";
import { boundsOf, encloses, grown, overlap } from "../../../www/run/picture/geometry.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { paint } from "../../../www/run/picture/paint.js";
import { OwnCluster } from "../../../www/run/play/own-cluster.js";
import { directorOf, faultsOf } from "../../common/lessons.js";

const LAPTOP = { width: 970, height: 465 };
const PHONE = { width: 366, height: 465 };

async function open(scenario, isOwn = false) {
  const { player, view } = await directorOf({ version: 2, ...scenario });
  if (isOwn) new OwnCluster(player, view).startFresh();
  const desk = new FormState(player.info);
  const draw = (size = LAPTOP) => (player.frame(), paint(view, undefined, momentOf(player), size, { desk }));
  const pressed = (label, client = player.you) => {
    const form = draw().controls.find(({ name }) => name === `client ${client}`);
    return press(
      form,
      form.buttons.find((button) => button.label === label),
      desk.typedIn(form.name),
    );
  };
  return { player, view, desk, draw, pressed };
}

test("a field refuses what does not fit, and only for a button that reads it", () => {
  const form = { fields: [{ name: "n", label: "Value", kind: "number", value: "7", min: -5 }] };
  const button = { label: "Write", press: (values) => values };
  const refusals = {
    4.5: /whole number/,
    "1e3": /whole number/,
    "-6": /at least -5/,
    "9007199254740993": /at most 9,007,199,254,740,991/,
    ["😀".repeat(21)]: /at most 20 characters. This has 21/,
  };
  for (const [n, words] of Object.entries(refusals)) {
    assert.match(press(form, button, { n }).refuse, words);
    assert.deepEqual(press(form, { ...button, uses: [] }, { n }), { n });
  }
  assert.deepEqual(
    [" ", " -5 "].map((n) => press(form, button, { n }).n),
    ["7", "-5"],
  );
});

test("one click writes a fresh value at the chosen node, and the card shows the result", async () => {
  const { player, desk, draw, pressed } = await open({ protocol: "raft" }, true);
  desk.type("client 0", "asks", "2");
  assert.deepEqual(pressed("Write"), { do: "request", client: 0, node: 2, op: { put: ["x", 42] } });
  player.act(pressed("Write"));
  assert.equal(draw().cardTexts.get(0), "You, client 0, write x = 42: waiting…");
  player.seek(player.now + 500);
  assert.deepEqual(pressed("Write").op, { put: ["x", 43] });
  player.act(pressed("Read"));
  player.seek(player.now + 500);
  // Each message takes 10 ms: to node 2, its hint back, to the leader, to the followers and back, and the response.
  assert.equal(
    draw().cardTexts.get(0),
    "You, client 0, write x = 42: ok, after 60 ms, read x: 42, after 60 ms",
  );
  player.act({ do: "pause_client", client: 0 });
  assert.match(pressed("Write").refuse, /^You are paused/);
});

test("a quorum's caption keeps off the ring and the user's card", async () => {
  const { player, draw, pressed } = await open({ protocol: "raft" }, true);
  player.act(pressed("Write"));
  const captionOf = ({ texts }) => texts.find(({ text }) => text.includes("Not committed"));
  for (let ms = 0; ms < 100 && !captionOf(draw()); ms++) player.seek(player.now + 1);
  const drawing = draw();
  const cards = ["client 0", "node 0", "node 1", "node 2"].map((name) => drawing.parts.get(name));
  assert.ok(!overlap(captionOf(drawing).box, boundsOf(cards)));
});

test("a protocol without a card of its own asks through its kinds of requests; a busy client says so", async () => {
  const { player, desk, pressed } = await open({ protocol: "commit", clients: { count: 1 } });
  desk.type(`client ${player.you}`, "book", "3");
  assert.deepEqual(pressed("Send"), { do: "request", client: 1, node: undefined, op: { book: 3 } });
  desk.open(0);
  while (!player.clients[0].waiting) player.step();
  assert.match(pressed("Send", 0).refuse, /^Client 0 is still waiting/);
});

test("with any number of clients, each can be reached, and the cards cover nothing", async () => {
  const { player, desk, draw, pressed } = await open({ protocol: "raft" }, true);
  for (let count = 1; count <= 60; count++) {
    const latest = count === 1 ? 0 : player.addClient();
    desk.open(latest);
    if (count <= 8) player.act(pressed("Write", latest));
    for (const size of count <= 8 || count % 20 === 0 ? [LAPTOP, PHONE] : []) {
      const drawing = draw(size);
      const where = `${count} clients, ${size.width} px`;
      const items = drawing.controls.flatMap(({ items }) => items);
      const nodes = [0, 1, 2].map((id) => drawing.parts.get(`node ${id}`));
      assert.deepEqual(faultsOf(drawing), [], where);
      items.forEach(({ box }, k) => {
        const others = [...nodes, ...items.slice(0, k).map((other) => other.box)];
        assert.ok(encloses({ x: 0, y: 0, ...size }, box) && Math.min(box.width, box.height) >= 24, where);
        assert.ok(!others.some((other) => overlap(grown(box, -0.5), other)), where);
      });
      const intents = items.flatMap(({ button }) => (button && !button.blocked ? button.press({}) : []));
      const all = intents.flatMap((intent) => intent.menu?.verbs.map((verb) => verb.intent) ?? intent);
      const reached = new Set(all.map(({ card, client }) => card ?? client).filter(Number.isInteger));
      assert.equal(reached.size, count, where);
      if (count <= 6 && size === LAPTOP)
        assert.equal(drawing.texts.filter(({ text }) => text === "waiting…").length, count, where);
    }
  }
});

/** Each letter is its own id. */
const lettersOf = (text) => [...text].map((letter) => ({ text: letter, id: letter }));

test("the caret decides which of equal letters was typed or deleted", () => {
  const cases = [
    ["aa", "aaa", 1, { at: 0, remove: 0, insert: "a" }],
    ["aa", "aaa", 3, { at: 2, remove: 0, insert: "a" }],
    ["aaa", "aa", 1, { at: 1, remove: 1, insert: "" }],
    ["😀b", "😀😁b", 4, { at: 1, remove: 0, insert: "😁" }],
    ["a😀", "a😁", 3, { at: 1, remove: 1, insert: "😁" }],
    ["one two", "one 2", 5, { at: 4, remove: 3, insert: "2" }],
  ];
  for (const [before, after, caret, change] of cases)
    assert.deepEqual(changeBetween(lettersOf(before), after, caret), change);
});

test("the caret and an unfinished change stay at their letters while others edit", () => {
  const before = lettersOf("abcd");
  assert.deepEqual(
    ["XYabcd", "abXcd", "acd", "d"].map((after) => movedPlace(before, lettersOf(after), 2)),
    [4, 2, 1, 0],
  );
  assert.equal(movedPlace(changed(before, { at: 2, remove: 0, insert: "e" }), lettersOf("Xabecd"), 3), 4);
  const after = lettersOf("XabYcd");
  const result = movedChange(before, after, { at: 1, remove: 2, insert: "é" }).reduce(changed, after);
  assert.equal(result.map(({ text }) => text).join(""), "XaéYd");
});
