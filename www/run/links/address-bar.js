// Writes the browser's address. No other file calls `history.replaceState`.
//
// A browser changes `location` at once, and dispatches `hashchange` in a later task. A page that wrote its own address in
// between would undo the navigation.

import { parseRoute, routeHash, withFields } from "./route.js";

/** Browsers refuse more than 100 or 200 changes in 10 to 30 seconds, which a held key can cause. */
const RETRY_MS = 1000;
const RETRIES_MAX = 40;

/** The route that the app has seen or written last. Node has no address. */
let seenHash = globalThis.location?.hash;
let visits = 0;
let isTraversal = false;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;

// The router imports this file, so this listener runs before the router's.
globalThis.addEventListener?.("hashchange", () => {
  clearTimeout(retry);
  seenHash = location.hash;
  visits++;
});
globalThis.navigation?.addEventListener("currententrychange", ({ navigationType, from }) => {
  isTraversal = navigationType === "traverse";
  // Two entries can show two runs at one address, such as a ready scenario and the user's change of it.
  if (isTraversal && from.url === location.href) dispatchEvent(new HashChangeEvent("hashchange"));
});

/** A number that changes with each navigation. */
export const currentVisit = () => visits;

/** Identifies the entry of the browser's history, also when Back returns to it. Undefined without the Navigation API. */
export const currentEntry = () => globalThis.navigation?.currentEntry?.key;

/** Whether the browser's Back or Forward has just returned to the current entry. */
export const hasReturned = () => isTraversal;

/** Resolves once the router has seen the current address. */
export const addressSeen = () =>
  new Promise((seen) =>
    location.hash === seenHash ? seen(null) : addEventListener("hashchange", seen, { once: true }),
  );

/** Opens a route, also if the address already names it. @param {string} hash */
export function navigate(hash) {
  isTraversal = false;
  if (location.hash === hash) dispatchEvent(new HashChangeEvent("hashchange"));
  else location.hash = hash;
}

/**
 * Makes the address describe what is shown. It opens nothing. It keeps a navigation that the app has not seen yet, and
 * the address of another page. If the browser refuses the change, it tries again later.
 * @param {string} address a route, or a whole link
 * @param {object} [options]
 * @param {number} [options.visit] writes only if this is still the `currentVisit`
 * @param {boolean} [options.changesPage] the caller itself shows the page of the new address
 * @param {boolean} [options.addsEntry] the browser's Back then returns to the old address
 * @param {unknown} [options.state] for `history.state`
 * @returns {boolean} whether the address has been written
 */
export function writeRoute(address, options = {}) {
  const { visit = visits, changesPage = false, addsEntry = false, state = null } = options;
  const { hash, href } = new URL(address, location.href);
  const isSamePage = parseRoute(hash).page === parseRoute(location.hash).page;
  if (visit !== visits || !(isSamePage || changesPage)) return false;
  /** @param {number} retries */
  const attempt = (retries) => {
    if (location.hash !== seenHash) return false;
    clearTimeout(retry);
    try {
      history[addsEntry ? "pushState" : "replaceState"](state, "", href);
    } catch {
      // Safari throws at its limit. Chromium ignores the call.
    }
    seenHash = location.hash;
    if (seenHash === hash) return true;
    if (retries > 0) retry = setTimeout(() => attempt(retries - 1), RETRY_MS);
    return false;
  };
  return attempt(RETRIES_MAX);
}

/** Changes some fields of the address, and keeps the others. "" removes a field. @param {Record<string, string>} fields */
export function writeFields(fields) {
  const { page, query } = parseRoute(location.hash);
  const old = Object.fromEntries(new URLSearchParams(query));
  if (Object.entries(fields).some(([name, value]) => value !== (old[name] ?? "")))
    writeRoute(withFields(routeHash(page), { ...old, ...fields }));
}
