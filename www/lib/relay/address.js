// Finds the page's relay. It is at the page's own address, unless index.html names another one (www/package/set-relay.js).
import { IS_SINGLE_FILE } from "../single-file.js";

/**
 * @typedef {object} Relay
 * @property {string} url the relay's WebSocket address, with a slash at its end
 * @property {string} linkBase the page's address for other people, to which a link adds `#/…`
 * @property {boolean} isLocal whether links open only on this machine
 */

/** `synod serve --share` sends this header with the page. Its value is the page's address for other people. */
const HEADER = "synod-share";
/** It adds this one, with the same value, if the user has named that address with `--public-address`. */
const NAMED_HEADER = "synod-public";
const TIMEOUT_MS = 10_000;
/** The unspecified addresses, 0.0.0.0 and [::], also lead to the browser's own machine. */
const THIS_MACHINE = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(.+\.)?localhost\.?)$/;

/** Whether an address opens only on this machine. */
export const isLocal = (/** @type {string} */ address) => THIS_MACHINE.test(new URL(address).hostname);
const configuredUrl = () => document.querySelector('meta[name="synod-relay"]')?.getAttribute("content");

/**
 * Returns the WebSocket address at which the relay is, if one runs. Sends no request, so it also works offline.
 * @returns {string | null} null in the single file, which may not connect
 */
export function relayUrl() {
  if (IS_SINGLE_FILE) return null;
  return configuredUrl() || new URL("./", location.href).href.replace(/^http/, "ws");
}

/**
 * Returns the page's relay, or null if it has none. Rejects if the page's server does not respond.
 * Each call asks again, because the server may have restarted with other options.
 * @returns {Promise<Relay | null>}
 */
export async function findRelay() {
  const url = relayUrl();
  if (!url) return null;
  return relayAt(url, configuredUrl() ? null : await headersOf(location.origin + location.pathname));
}

/** Returns the relay as far as the page knows it without its server. */
export function assumedRelay() {
  const url = relayUrl();
  return url ? relayAt(url, null) : null;
}

/** @param {string} url @param {Headers | null} headers of the page @returns {Relay | null} */
function relayAt(url, headers) {
  const page = location.origin + location.pathname;
  const announced = headers ? headers.get(HEADER) : page;
  if (!announced) return null;
  // Behind a proxy the server cannot guess its public address. So the page's own address comes before a guess.
  const linkBase = headers?.get(NAMED_HEADER) ?? (isLocal(page) && !isLocal(announced) ? announced : page);
  return { url, linkBase, isLocal: isLocal(linkBase) || Boolean(configuredUrl() && isLocal(url)) };
}

/** The service worker passes HEAD on to the server, and a static host responds to it without an error. @param {string} page */
async function headersOf(page) {
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const response = await fetch(page, { method: "HEAD", cache: "no-store", signal }).catch(() => null);
  // A proxy sends these statuses while the server behind it is down.
  if (!response || response.status >= 502)
    throw new Error("The server does not respond. Check the connection, then try again.");
  return response.headers;
}
