// The page's state: a change is reported once, and what changes nothing is not.

import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { Store } from "../../www/lib/store.js";

test("a change is reported once, and an unchanged value is not", () => {
  const changed = mock.fn();
  const store = new Store({ node: 0, event: -1 }, changed);
  const before = store.now;
  store.set({ node: 2, event: 7 });
  assert.deepEqual(store.now, { node: 2, event: 7 });
  assert.equal(changed.mock.callCount(), 1);
  store.set({ node: 2 });
  assert.equal(changed.mock.callCount(), 1);
  assert.deepEqual(before, { node: 0, event: -1 }, "what was read before stays as it was");
});
