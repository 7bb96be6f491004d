// Resolving siblings: what the user's resolver gets, and what the menu of a conflict does.
import assert from "node:assert/strict";
import { test } from "node:test";
import { givenOf } from "../../www/protocols/kv/resolve.js";
import { press } from "../../www/run/controls/forms.js";
import { FREE_SIZES, freePlay } from "../common/free-play.js";

test("a resolver gets each sibling but a deletion, also 0 and the empty text", () => {
  const versions = [0, "", null, [], "dark"].map((value, client) => ({ id: `c${client}#1@0/5`, value }));
  assert.deepEqual(
    givenOf({ versions }).map(({ value }) => value),
    [0, "", [], "dark"],
  );
});

test("each verb in the menu of a conflict replaces all siblings, also those that the client has never read", async () => {
  for (const [label, left] of [
    [/^Keep “coffee”/, ["coffee"]],
    [/^Type a merged value/, ["tea + coffee"]],
    [/^Delete them all/, []],
  ]) {
    const run = await freePlay("kv");
    const play = (action) => {
      run.act(action);
      run.player.seek(run.player.now + 100);
    };
    const values = () => [0, 1, 2].map((id) => run.player.simulation.node(id).view.keys[0]?.values ?? []);
    for (const [client, value] of ["tea", "coffee"].entries())
      play({ do: "request", client, node: 2 * client, op: { put: ["drink", value] } });
    assert.deepEqual(
      values().map(({ length }) => length),
      [2, 2, 2],
    );
    const { controls } = run.paint("replicas", FREE_SIZES.laptop);
    const form = controls.find(({ buttons }) => /sibling “coffee” at node 1/.test(buttons[0]?.label));
    const { intent } = press(form, form.buttons[0], {}).menu.verbs.find((verb) => label.test(verb.label));
    play(intent.dialog ? press(intent.dialog, intent.dialog.buttons[0], {}) : intent);
    assert.deepEqual(values(), [left, left, left], String(label));
  }
});
