// Keeps the seed out of an address that a browser prints, because the seed opens the answer key.
//
// The address of sheets has a random `set` in its place, by which this browser finds the seed. Without that field, a
// bookmark would open other sheets, and the teacher would mark the class with the wrong key.

import { currentVisit, writeRoute } from "../../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../../run/links/route.js";
import { entrySecret, storeSecret, storedSecret } from "../../../run/links/secrets.js";
import { quizHash } from "./address.js";

/** The set of each seed that this page has seen. @type {Map<string, string>} */
const sets = new Map();

/** Returns a query with the seed that has left it. Rejects if this browser lacks that seed. @param {string} query */
export async function withSeed(query) {
  const fields = new URLSearchParams(query);
  const set = fields.get("set");
  if (set === null || fields.get("seed")) return query;
  const seed = entrySecret() ?? (await storedSecret(`sheets/${set}`));
  if (seed === null)
    throw new Error(
      "This address opens its sheets only in the browser that made them. “Copy the link”, on their page, makes a link for other browsers.",
    );
  sets.set(seed, set);
  fields.set("seed", seed);
  return fields.toString();
}

/** Writes the address of sheets, without their seed. @param {import("./types").Address} address */
export async function writeSheetsAddress(address) {
  const [seed, visit] = [String(address.order.seed), currentVisit()];
  const set = sets.get(seed) ?? crypto.getRandomValues(new BigUint64Array(1))[0].toString(36);
  sets.set(seed, set);
  await storeSecret(`sheets/${set}`, seed);
  writeRoute(withoutSeed(quizHash(address), { set }), { visit, state: { secret: seed } });
}

/** A quiz on the screen has its seed in the address, except while it is printed. Returns a function that puts it back. */
export function hideSeedForPrint() {
  const [{ hash }, { state }, visit] = [location, history, currentVisit()];
  writeRoute(withoutSeed(hash), { state });
  return () => void writeRoute(hash, { visit, state });
}

/** @param {string} hash @param {Record<string, string>} [more] further fields */
function withoutSeed(hash, more = {}) {
  const fields = new URLSearchParams(parseRoute(hash).query);
  fields.delete("seed");
  return routeHash("quiz", { ...Object.fromEntries(fields), ...more });
}
