// Keeps the seed of sheets out of addresses, which get printed and projected. The seed opens the answer key.
//
// The address of sheets, or of one sheet on the screen, has a random `set` in its place, by which this browser finds the
// seed. Without that field, a bookmark would open other sheets, and the teacher would mark the class with the wrong key.

import { currentVisit, writeRoute } from "../../../run/links/address-bar.js";
import { parseRoute, routeHash } from "../../../run/links/route.js";
import { entrySecret, entryState, storeSecret, storedSecret } from "../../../run/links/secrets.js";
import { quizHash } from "./address.js";

/** The set of each seed that this page has seen. @type {Map<string, string>} */
const sets = new Map();

/** @typedef {Parameters<typeof quizHash>[0]} Address */

/** @param {Address} address */
const isOfSheets = ({ order, sheets = 0 }) => sheets > 0 || order.sheet > 0;

/** Returns a query with the seed that has left it. Rejects if this browser lacks that seed. @param {string} query */
export async function withSeed(query) {
  const fields = new URLSearchParams(query);
  const set = fields.get("set");
  if (set === null || fields.get("seed")) return query;
  const seen = [...sets.keys()].find((each) => sets.get(each) === set);
  const seed = seen ?? entrySecret() ?? (await storedSecret(`sheets/${set}`));
  if (seed === null)
    throw new Error(
      "This address opens its sheets only in the browser that made them. “Copy the link”, on their page, makes a link for other browsers.",
    );
  sets.set(seed, set);
  fields.set("seed", seed);
  return fields.toString();
}

/** @param {Address} address */
function setOf({ order }) {
  const seed = String(order.seed);
  const set = sets.get(seed) ?? crypto.getRandomValues(new BigUint64Array(1))[0].toString(36);
  sets.set(seed, set);
  return set;
}

/** An address as the browser may show it. Only a quiz for practice has its seed there. @param {Address} address */
export const shownHash = (address) =>
  isOfSheets(address) ? withoutSeed(quizHash(address), { set: setOf(address) }) : quizHash(address);

/**
 * @param {Address} address
 * @param {number} [visit]
 */
export function writeAddress(address, visit) {
  const state = isOfSheets(address) ? entryState(String(address.order.seed)) : null;
  writeRoute(shownHash(address), { visit, state });
}

/** Moves the seed of sheets from the address that has opened them to the storage. @param {Address} address */
export async function hideSeed(address) {
  if (!isOfSheets(address)) return;
  const visit = currentVisit();
  await storeSecret(`sheets/${setOf(address)}`, String(address.order.seed));
  writeAddress(address, visit);
}

/** A quiz for practice has its seed in the address, except while it is printed. Returns a function that puts it back. */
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
