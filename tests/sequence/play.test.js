// Free play with the replicated text: typing, going offline, and the stops at which edits merge.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changed, joinedChange } from "../../www/run/controls/edits.js";
import { press } from "../../www/run/controls/forms.js";
import { momentOf } from "../../www/run/picture/moment.js";
import { waitingWords } from "../../www/run/story/waiting.js";
import { FREE_SIZES, freePlay } from "../common/free-play.js";
import { seeded } from "../common/truth.js";

/** A user who works the controls of the picture. */
async function user(variant) {
  // No comparison crosses an edit on its way.
  const run = await freePlay("sequence", { options: { anti_entropy_ms: 600 }, ...variant });
  const { player } = run;
  const drawn = () => run.paint("texts", FREE_SIZES.laptop);
  const typing = (node, at, insert, remove = 0) => drawn().editors[node].edit({ at, remove, insert });
  const intentOf = (name) => {
    const form = drawn().controls.find((each) => each.name === name);
    return press(form, form.buttons[0], {});
  };
  return {
    ...{ run, player, drawn, typing, intentOf },
    type: (...change) => run.act(typing(...change)),
    toggle: (node) => run.act(intentOf(`link ${node}`)),
    texts: () => drawn().editors.map(({ letters }) => letters.map(({ text }) => text).join("")),
    headlines: () => run.stops().map(({ headline }) => headline),
    messageTo: (node) =>
      player
        .frame()
        .everyFlight()
        .findLast(({ to }) => to === node).id,
  };
}

test("a typed word shows at once, and is one stop, one message on each link and one undo", async () => {
  const { run, player, drawn, type, typing, texts, headlines } = await user();
  type(1, 0, "hel");
  player.amend(typing(1, 0, "hello"));
  assert.deepEqual(texts(), ["", "hello", ""]);
  assert.deepEqual(
    run.director.free.stops.map(({ name }) => name),
    ["You type “hello”"],
  );
  assert.deepEqual(
    drawn().messages.map(({ label }) => label),
    ["Insert “hello”, from node 1 to node 0", "Insert “hello”, from node 1 to node 2"],
  );
  assert.deepEqual(headlines(), ["Node 0 gets “hello” from node 1", "All 3 replicas show “hello”"]);
  assert.throws(() => player.amend([]), /no longer/);
  player.undo();
  assert.deepEqual([texts(), player.canUndo], [["", "", ""], false]);
  player.redo();
  assert.deepEqual(texts(), ["", "hello", ""]);
});

test("a word stays if what would replace it is refused", async () => {
  const { player, type, texts } = await user();
  type(0, 0, "kept");
  assert.throws(() => player.amend([{ do: "crash", node: 9 }]));
  assert.deepEqual(texts(), ["kept", "", ""]);
});

test("two changes that touch do the same as their joined change", () => {
  const random = seeded(1);
  const below = (count) => Math.floor(random() * count);
  const changeOf = ({ length }) => {
    const at = below(length + 1);
    return { at, remove: below(Math.min(4, length - at + 1)), insert: ["", "x", "😀y", "pqr"][below(4)] };
  };
  const start = changed([], { at: 0, remove: 0, insert: "abcdef" });
  let count = 0;
  for (let k = 0; k < 500; k++) {
    const first = changeOf(start);
    const next = changeOf(changed(start, first));
    const joined = joinedChange(first, next);
    if (joined) assert.deepEqual(changed(start, joined), changed(changed(start, first), next));
    count += Number(joined !== null);
  }
  assert.ok(count > 100 && count < 500);
});

test("a long paste shows at once and only once, also on a network that loses most messages", async () => {
  const { player, type, texts } = await user({ network: { loss: 0.7 } });
  const text = "größer 😀\n".repeat(70);
  type(2, 0, text);
  assert.equal(texts()[2], text);
  player.seek(60_000);
  assert.deepEqual(texts(), [text, text, text]);
});

test("two offline texts merge, and the stops say why in this order", async () => {
  const { run, player, type, toggle, texts } = await user();
  toggle(2);
  type(2, 0, "pear ");
  type(0, 0, "apple ");
  run.stops();
  assert.match(waitingWords(run.view, momentOf(player), 0), /lacks “pear ”. Only node 2 .* is offline/);
  assert.equal(toggle(2).headline, "You brought node 2 online");
  const [found, ordered] = run.stops();
  assert.equal(found.headline, "Node 0 compares, and sends “apple ” to node 2");
  assert.equal(ordered.headline, "Node 2 puts “apple ” before “pear ”");
  assert.match(ordered.why, /by name: node 0 comes before node 2/);
  assert.deepEqual(texts(), Array(3).fill("apple pear "));
});

test("an edit waits for the one that it depends on", async () => {
  const { run, type, messageTo } = await user();
  type(0, 0, "hello");
  run.act({ do: "drop", message: messageTo(1) });
  type(0, 5, " world");
  const stops = run.stops();
  assert.equal(stops[0].headline, "Node 1 cannot apply “ world” yet");
  assert.match(stops[0].why, /depends on “hello”/);
  assert.equal(stops.at(-1).headline, "Node 1 can now apply “ world”");
});

test("a deletion meets an insertion only if its author has not seen it", async () => {
  const { type, texts, headlines } = await user({ nodes: 2 });
  type(0, 0, "on Monday");
  headlines();
  type(0, 0, "", 3);
  assert.deepEqual(headlines(), ["Both replicas show “Monday”"]);
  type(0, 0, "", 6);
  type(1, 3, "X");
  assert.deepEqual(headlines(), [
    "Node 1 applies the deletion of “Monday”, but “X” stays",
    "Node 0 puts “X” after a deleted letter",
  ]);
  assert.deepEqual(texts(), ["X", "X"]);
});

test("a replica stays offline while another comes back, and an added one reaches all that are online", async () => {
  const { player, toggle } = await user();
  for (const node of [0, 1, 0]) toggle(node);
  player.replayWith({ nodes: 4 });
  const cuts = player.frame().everyCut();
  assert.deepEqual([cuts.length, cuts.every((cut) => cut.includes(1))], [6, true]);
});

test("a branch is named after what was typed", async () => {
  const { run, player, type, typing } = await user();
  type(0, 0, "a");
  const { place } = player;
  run.stops();
  player.seek(2000);
  player.seekPlace(place);
  type(2, 0, "h");
  player.amend(typing(2, 0, "hello"));
  assert.deepEqual(
    player.branches.map(({ name }) => name),
    ["Your own cluster", "You typed “hello” at node 2"],
  );
});
