// Reads the files that each release left in tests/data/released.
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { forgetWork } from "../../www/lib/work/store.js";

export const pathOf = (release, name) => join("tests/data/released", release, name);
export const read = (release, name) => readFileSync(pathOf(release, name), "utf8");
export const readJson = (release, name) => JSON.parse(read(release, name));
export const linkOf = (release, kind) => readJson(release, "links.json").find((link) => link.kind === kind);

/** Gives the page's code a storage with these items. */
export function useStorage(items) {
  const methods = {
    getItem: (key) => items[key] ?? null,
    setItem: (key, text) => (items[key] = text),
    removeItem: (key) => delete items[key],
  };
  // As in a browser, the items are the storage's own keys.
  const value = Object.setPrototypeOf(items, methods);
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  forgetWork();
}

/** Returns a copy of a release's files for a program that writes beside them. The copy ends with the test. */
export function copyOf(t, release) {
  const folder = mkdtempSync(join(tmpdir(), "synod-released-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(pathOf(release, ""), folder, { recursive: true });
  return folder;
}

/** Replaces the data of a running relay (tests/relay/program.js) with a copy of a released folder. */
export async function restoreRelay(relay, folder) {
  await relay.kill();
  rmSync(relay.folder, { recursive: true });
  cpSync(folder, relay.folder, { recursive: true });
  await relay.restart();
}

/**
 * Returns a value without the keys that a released one lacks. Later versions may add keys.
 * In the released value, `"<int>"` and `"<str>"` stand for any value of that type, and `[x, "..."]` for a list with x in it.
 */
export function withKeysOf(released, value) {
  if (released === "<int>" && Number.isInteger(value)) return released;
  if (released === "<str>" && typeof value === "string") return released;
  const isWanted = (item) => isDeepStrictEqual(withKeysOf(released[0], item), released[0]);
  if (released?.[1] === "..." && value?.some(isWanted)) return released;
  if (typeof released !== "object" || !released || !value) return value;
  if (Array.isArray(value)) return value.map((item, k) => withKeysOf(released[k], item));
  return Object.fromEntries(
    Object.entries(released).map(([key, part]) => [key, withKeysOf(part, value[key])]),
  );
}
