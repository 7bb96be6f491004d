// The story of the store's own cluster answers common questions.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { press } from "../../../www/run/controls/forms.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { waitingWords } from "../../../www/run/story/waiting.js";
import { syncOf } from "../../../www/protocols/kv/verbs.js";
import { FREE_SIZES, FreeRun, freePlay } from "../../common/free-play.js";
import { judgeRun } from "../../common/oracle.js";
import { oracle } from "../oracle.js";
import { directorOf, guided, lessonsOf } from "../../common/lessons.js";

const ask = (op, node = 0, client = 0) => ({ do: "request", client, node, op });
const put = (value, node, client) => ask({ put: ["drink", value] }, node, client);
const get = (node, client) => ask({ get: "drink" }, node, client);
const remove = (node, client) => ask({ delete: ["drink"] }, node, client);
const [isolate, heal] = [(node) => ({ do: "isolate", node }), { do: "heal" }];
const wordsOf = (stops) => stops.map(({ headline, why }) => `${headline} | ${why}`).join("\n");
const lessonNamed = (name) => lessonsOf("kv").find((lesson) => lesson.name === name);
const valuesIn = ({ player }, key = "drink") =>
  momentOf(player).nodes.map(
    ({ id }) => player.simulation.node(id).view.keys.find((each) => each.key === key)?.values ?? [],
  );

/** Applies gestures, each with all its stops. Returns the words of the last one's. */
function play(run, ...gestures) {
  return gestures.map((gesture) => (run.act(gesture), wordsOf(run.stops()))).at(-1);
}

/** The intent of the picture's button whose spoken name matches. */
function pressed(run, name, size = FREE_SIZES.laptop, typed = {}) {
  const { controls } = run.paint("replicas", size);
  for (const form of controls)
    for (const button of form.buttons)
      if (name.test(button.spoken ?? button.label)) return press(form, button, typed);
  return assert.fail(`No button matches ${name}`);
}

/** The stops of a scenario that plays without its named steps. */
async function stopsOf(scenario, each = () => {}) {
  const run = new FreeRun(await directorOf(scenario));
  const stops = [];
  while (run.director.guide.hasNext && stops.length < 150) {
    const story = run.next();
    if (run.stop) (stops.push(run.stop), each(run, story));
  }
  run.director.close();
  run.player.close();
  return stops;
}

test("a put lands in every row", async () => {
  const run = await freePlay("kv");
  run.act(pressed(run, /^Put$/));
  assert.deepEqual(
    run.stops().map(({ headline }) => headline),
    [
      "Node 0 has stored your drink = tea",
      "Node 1 has stored your drink = tea",
      "Node 2 has stored your drink = tea",
      "Node 0 has a quorum for your drink = tea",
      "Your drink = tea is confirmed",
    ],
  );
  for (const size of Object.values(FREE_SIZES))
    assert.equal(
      run.paint("replicas", size).texts.filter(({ text }) => /^(drink = )?tea\b/.test(text)).length,
      3,
    );
});

test("one click on a sibling resolves a conflict that the client has never read", async () => {
  for (const [verb, size, left] of [
    [0, FREE_SIZES.laptop, ["coffee"]],
    [1, FREE_SIZES.phone, ["tea + coffee"]],
    [2, FREE_SIZES.phone, []],
  ]) {
    const run = await freePlay("kv");
    assert.match(play(run, put("tea"), put("coffee", 2, 1)), /beside “tea” \| Client 1 had not seen “tea”/);
    const { intent } = pressed(run, /sibling “coffee” at node 1/, size).menu.verbs[verb];
    play(run, intent.dialog ? press(intent.dialog, intent.dialog.buttons[0], {}) : intent);
    assert.deepEqual(valuesIn(run), [left, left, left]);
  }
});

test("replicas differ until the user syncs the two of them", async () => {
  for (const [a, b] of [
    [0, 2],
    [2, 1],
  ]) {
    const run = await freePlay("kv", { options: { w: 1 } });
    play(run, isolate(2), put("tea"), put("coffee", 2, 1), heal);
    run.player.seek(run.player.now + 60_000);
    assert.deepEqual(valuesIn(run), [["tea"], ["tea"], ["coffee"]]);
    assert.match(play(run, syncOf(momentOf(run.player), a, b)), /has kept “tea” and “coffee” as siblings/);
    assert.deepEqual(
      valuesIn(run).map(({ length }) => length),
      [0, 1, 2].map((id) => ([a, b].includes(id) ? 2 : 1)),
    );
    assert.match(play(run, syncOf(momentOf(run.player), a, b)), /have the same data/);
  }
});

test("the same actions give a stale read with R = W = 1, and none with R = W = 2", async () => {
  const run = await freePlay("kv");
  assert.match(play(run, isolate(2), put("tea"), heal, get(2)), /You read “drink” and get “tea”/);
  const { dialog } = pressed(run, /^Change N/);
  assert.match(press(dialog, dialog.buttons[0], { n: "1" }).refuse, /^W cannot be more than N = 1/);
  run.player.replayWith(press(dialog, dialog.buttons[0], { r: "1", w: "1" }));
  run.player.seek(0);
  assert.match(wordsOf(run.stops()), /Stale read: you read “drink” and get nothing/);
  run.player.replayWith(press(dialog, dialog.buttons[0], { n: "5", r: "3", w: "3" }));
  run.player.frame();
  assert.equal(valuesIn(run).filter(({ length }) => length > 0).length, 5);
});

test("a write that misses its quorum says why, stays, and is read later", async () => {
  const run = await freePlay("kv");
  play(run, isolate(0));
  run.act(put("tea"));
  assert.match(run.next().watch, /But node 0 reaches 1 of 3 replicas\. It needs 2\.$/);
  assert.match(
    waitingWords(run.view, momentOf(run.player), 0),
    /waits for 1 more response to your write of “drink”/,
  );
  assert.match(wordsOf(run.stops()), /gives up on your drink = tea[^]*has timed out, but node 0 keeps it/);
  assert.match(play(run, heal, get(1)), /get “tea”[^]*Read repair: node 2/);
});

test("a delete removes only what its client has seen, and the story says so", async () => {
  const run = await freePlay("kv");
  assert.match(play(run, put("tea"), remove(1, 1)), /does not remove “tea” \| Client 1 had not seen “tea”/);
  assert.match(
    play(run, put("milk", 0, 1), remove(0, 1)),
    /“milk” is client 1’s own write, but it counts as unseen/,
  );
  play(run, get(0), get(2, 1));
  assert.match(
    play(run, [remove(0), put("coffee", 2, 1)]),
    /Then the value wins[^]*is confirmed, but “coffee” stays/,
  );
  assert.match(play(run, get(0), remove(0)), /stores a tombstone/);
  assert.match(run.next().headline, /removes the tombstone of “drink”/);
});

test("a refused request gives its reason", async () => {
  const run = await freePlay("kv");
  assert.match(
    play(run, ask({ put: ["k".repeat(129), 1] })),
    /is refused \|.*the key has 129 bytes, and the limit is 128/,
  );
  assert.match(play(run, remove()), /there is no key drink/);
});

test("a stand-in holds a write for a crashed replica, and hands it over", async () => {
  const run = await freePlay("kv");
  assert.match(
    play(run, put("tea"), { do: "join" }),
    /Node 3 has stored your drink = tea[^]*Node 2 has handed .* deletes its copy/,
  );
  assert.match(
    play(run, { do: "crash", node: 0 }, put("milk", 1)),
    /Node 2 holds your drink = milk for node 0/,
  );
  assert.match(play(run, { do: "restart", node: 0 }), /Node 2 has handed the key over/);
  assert.deepEqual(valuesIn(run), [["milk"], ["milk"], [], ["milk"]]);
});

test("a put goes to the key that is shown, and a put to another key leaves its siblings in sight", async () => {
  for (const size of Object.values(FREE_SIZES)) {
    const director = await guided(lessonNamed("two-themes"));
    director.goTo(4);
    const run = new FreeRun(director);
    assert.equal(pressed(run, /^Put$/, size).op.put[0], "config");
    run.act(pressed(run, /^Put$/, size, { key: "x" }));
    do {
      const texts = run.paint("replicas", size).texts.map(({ text }) => text);
      assert.ok(texts.includes("Key “x”"));
      assert.equal(
        texts.filter((text) => /^config(: 2 siblings| ×2| = theme dark \| theme light)$/.test(text)).length,
        2,
      );
      assert.doesNotMatch(run.story().headline, /config/);
    } while ((run.next(), run.stop));
    play(run, pressed(run, /^Resolve “config” at node 0/, size).menu.verbs[1].intent);
    assert.deepEqual(valuesIn(run, "config"), Array(2).fill([{ theme: "light" }]));
  }
});

test("the stops of the ready scenarios name what happens", async () => {
  for (const [name, words] of [
    ["highest-score", /finds 90 for “score” \|.*70, 90 and 1 more, and returns the greatest of them/],
    ["cart-union", /Client 2 reads “cart” and gets “bread, eggs, milk”/],
    ["tombstone", /Client 1 reads “secret” and gets nothing \| The key was deleted/],
    ["newcomer", /Node 4 starts with an empty disk, and asks to join/],
    ["both-sides-write", /Node \d treats nodes? .* as down/],
    ["stand-in", /Node 2 holds .* for node 4/],
    ["sibling-explosion", /One vector covers all versions/],
    ["cart-last-writer", /older timestamp|later timestamp/],
  ]) {
    const told = wordsOf(await stopsOf(lessonNamed(name).scenario));
    assert.match(told, words, name);
    if (name === "sibling-explosion") assert.doesNotMatch(told, /had not seen/);
  }
});

test("the stops stay true when a rule is left out", async () => {
  const folder = "www/content/counterexamples/kv";
  for (const file of readdirSync(folder).filter((name) => name !== "index.json")) {
    const scenario = JSON.parse(readFileSync(`${folder}/${file}`, "utf8"));
    const stops = await stopsOf(scenario, (run, story) => {
      const drawings = [{ picture: "replicas", drawing: run.paint("replicas", FREE_SIZES.laptop, story) }];
      judgeRun(oracle, run, story, drawings);
    });
    assert.ok(
      stops.some(({ broken }) => broken),
      file,
    );
    const promise = {
      early_reap: /agreed twice/,
      take_old_messages: /agreed twice/,
      no_handover: /handed over all|keeps each copy/,
      early_hint_drop: /has confirmed the handoff/,
    }[scenario.options.mutant];
    if (promise) assert.doesNotMatch(wordsOf(stops), promise, file);
  }
});

test("the menu of a conflict names the client that writes, and the kept value is a new version", async () => {
  const run = await freePlay("kv");
  play(run, put("tea"), put("coffee", 2, 1));
  assert.match(pressed(run, /^Resolve/).menu.text, /^Your write replaces/);
  run.desk.opened = [1];
  const { text, verbs } = pressed(run, /^Resolve/).menu;
  assert.match(text, /^Client 1’s write replaces/);
  assert.match(play(run, verbs[0].intent), /Nodes 0 and \d have the new version now/);
});

test("a get tells a report from its arrival, and is not said to take effect", async () => {
  const run = await freePlay("kv");
  assert.match(play(run, put("tea"), get()), /Its response has yet to reach node 0, which needs 1 more\./);
  assert.match(
    play(run, isolate(0), get()),
    /no result\. .*missed its quorum.* Giving up does not cancel it/,
  );
});

test("at rest, the store names the write that a timestamp has dropped", async () => {
  const run = await freePlay("kv", { options: { resolver: "lww" } });
  play(run, put("tea"), put("coffee", 2, 1));
  assert.match(run.story().watch, /has dropped “tea” without telling its client/);
  play(run, put("milk", 2, 1));
  assert.doesNotMatch(run.story().watch, /has dropped/);
});

test("a new cluster offers two writes at once, which become siblings", async () => {
  const run = await freePlay("kv");
  const offer = () => run.paint(undefined, FREE_SIZES.phone).controls.find(({ name }) => name === "offer");
  run.act(offer().buttons[0].press());
  assert.equal(offer(), undefined);
  run.stops();
  assert.equal(run.story().headline, "“drink” has conflicting versions: “tea” and “coffee”");
});
