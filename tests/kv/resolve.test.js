// What the user's resolver gets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { givenOf } from "../../www/protocols/kv/resolve.js";

test("a resolver gets each sibling but a deletion, also 0 and the empty text", () => {
  const versions = [0, "", null, [], "dark"].map((value, client) => ({ id: `c${client}#1@0/5`, value }));
  assert.deepEqual(
    givenOf({ versions }).map(({ value }) => value),
    [0, "", [], "dark"],
  );
});
