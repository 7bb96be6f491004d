// `npx synod set-relay FOLDER ADDRESS`: names the relay of a built page, for a static host (docs/guides/relay.md).
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The files that hold the name of the build (tools/offline.js). */
const NAMING_FILES = ["index.html", "sandbox.html", "sw.js"];
/** The name of the build, and its part without a relay. */
const BUILD = /synod-build-(([A-Za-z\d]+)\w*)/;
const CONNECT_SOURCES = /connect-src [^;"]*/;
/** www/lib/relay/address.js reads this tag. */
const TAG = /<meta name="synod-relay"[^>]*>/;
/** A Content-Security-Policy cannot name an IPv6 address. Nothing in such an address needs escaping. */
const PLAIN_URL = /^wss?:\/\/[a-z\d.-]+(:\d+)?\/[\w./~%-]*$/;

/**
 * Writes the relay into the page, and allows it in the page's Content-Security-Policy. Also renames the build, so that
 * browsers replace the page that they have stored.
 * @param {string} folder
 * @param {string} address the relay's address, or "none"
 * @returns {string | null} the relay's WebSocket address
 */
export function setRelay(folder, address) {
  const url = address === "none" ? null : socketUrlOf(address);
  const paths = NAMING_FILES.map((file) => join(folder, file));
  const texts = paths.map((path) => (existsSync(path) ? readFileSync(path, "utf8") : ""));
  const [, name, plainName] = BUILD.exec(texts[0]) ?? [];
  if (!name || !texts.every((text) => text.includes(name)))
    throw new Error(`${folder} does not hold a built page, with ${NAMING_FILES.join(", ")} of one build.`);
  texts[0] = withRelay(texts[0], url);
  const suffix = url ? `_${createHash("sha256").update(url).digest("hex").slice(0, 16)}` : "";
  paths.forEach((path, k) => writeFileSync(path, texts[k].replaceAll(name, plainName + suffix)));
  return url;
}

/** @param {string} html @param {string | null} url */
const withRelay = (html, url) =>
  html
    .replace(TAG, "")
    .replace(CONNECT_SOURCES, url ? `connect-src 'self' ${url}.relay/` : "connect-src 'self'")
    .replace("</head>", url ? `<meta name="synod-relay" content="${url}" /></head>` : "</head>");

/** @param {string} address */
function socketUrlOf(address) {
  const url = URL.canParse(address) ? new URL(address).href.replace(/^http/, "ws") : "";
  if (!PLAIN_URL.test(url))
    throw new Error(
      `“${address}” is not the address of a relay. Write it like https://relay.example.org/, with a host name or an IPv4 address.`,
    );
  return url.endsWith("/") ? url : `${url}/`;
}
