// The status line's answer to "is my text safe, and do the others have it?", in every state of both places of storage.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isAtRisk, safetyWords } from "../../www/features/editor/panels/status/safety-words.js";

const STATUSES = ["connecting", "saving", "saved", "offline", "refused", "missing", "replaced", "deleted"];
const textIn = (state, more) => ({
  keeping: { state, why: "the storage is full" },
  persistent: false,
  damaged: 0,
  replica: { heldBack: 0 },
  ...more,
});
const relayIn = (status, hasUnsent, more) => ({ status, hasUnsent, hasCopy: true, progress: null, ...more });
const words = (...state) => safetyWords(...state, false).text;

test("the answer claims no place that lacks the text, and alarms only if both do", () => {
  for (const state of ["kept", "keeping", "failed"])
    for (const status of STATUSES)
      for (const hasUnsent of { saved: [false], saving: [true] }[status] ?? [false, true]) {
        const [text, relay] = [textIn(state), relayIn(status, hasUnsent)];
        const answer = safetyWords(text, relay, false);
        const where = `${state}, ${status}, ${hasUnsent}: ${answer.text}`;
        const isOnRelay = !hasUnsent && ["connecting", "saved", "offline", "refused"].includes(status);
        assert.equal(/Saved on the relay/.test(answer.text), status === "saved", where);
        assert.equal(/(Saved|and) in this browser/.test(answer.text), state === "kept", where);
        assert.equal(isAtRisk(text, relay), state === "failed" && !isOnRelay, where);
        assert.equal(answer.isUrgent ?? false, isAtRisk(text, relay) && status !== "saving", where);
        assert.equal(/^Not saved/.test(answer.text), answer.isUrgent ?? false, where);
        assert.equal(answer.tone === "good", status === "saved" && state !== "failed", where);
      }
});

test("the usual answers", () => {
  const kept = textIn("kept");
  assert.equal(words(kept, null), "Saved in this browser");
  assert.equal(words(kept, relayIn("saved", false)), "Saved on the relay and in this browser");
  assert.equal(words(kept, relayIn("offline", false)), "Saved in this browser. Offline");
  assert.equal(
    words(kept, relayIn("offline", true)),
    "Saved in this browser only. Offline, with unsent changes",
  );
  assert.match(words(textIn("kept", { damaged: 1 }), relayIn("saved", false)), /relay\. 1 stored piece/);
});

test("a text that has not arrived is not called saved", () => {
  const loading = relayIn("connecting", false, {
    hasCopy: false,
    progress: { bytes: 32_000, total: 400_000 },
  });
  assert.equal(
    words(textIn("kept"), loading),
    "Not in this browser yet. Loading 32 of 400 KB from the relay",
  );
});
