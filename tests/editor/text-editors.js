// Editors in Node, each in a browser of its own, that exchange their texts when a test says so.
import { readFileSync } from "node:fs";
import { afterEach } from "node:test";
import { Users } from "../../www/features/editor/model/people/users.js";
import { SharedText } from "../../www/features/editor/shared-text.js";
import { initSync } from "../../www/pkg/text.js";

initSync({ module: readFileSync("www/pkg/text_bg.wasm") });
Object.defineProperty(globalThis, "navigator", { value: {} });

const opened = new Set();
export const closeEditor = (text) => opened.delete(text) && text.close(false);
afterEach(() => Promise.all([...opened].map(closeEditor)));

export function editor(name) {
  const text = new SharedText("notes", false, { onPatches() {}, onStatus() {}, onSkip() {} });
  text.identity.users = new Users();
  text.enter = () => {};
  if (name) text.rename(name);
  opened.add(text);
  return text;
}

export const write = (text, words) => text.edit([{ at: text.replica.length, deleted: 0, text: words }]);

/** Carries what a relay carries. */
export function send(from, to) {
  to.annotations.take(JSON.parse(JSON.stringify(from.annotations.all())));
  to.takeIn(from.replica.encode());
  return to;
}
