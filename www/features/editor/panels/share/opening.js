// Opens the link to a shared text, or shows why a link or an address does not open.

import { html, nothing, render } from "../../../../lib/dom.js";
import { errorWords, notice } from "../../../../lib/notices.js";
import { fieldsOf } from "../../../../lib/unchecked.js";
import { routeHash } from "../../../../run/links/route.js";
import { resolveLink } from "../../relay/links.js";
import { drawProgress } from "../status/loading.js";
import { LINK_FAILURES } from "../status/relay-words.js";

const RETRY_MS = 3000;

/**
 * Returns the text that a link opens, or null if it has failed or the user has gone elsewhere.
 * @param {HTMLElement} host shows the progress and the failure
 * @param {string} token
 * @param {() => boolean} isCurrent whether the user still waits for this link
 */
export async function findLinkedText(host, token, isCurrent) {
  drawOpening(host, null);
  /** @type {import("../../../../lib/relay/connection.js").RoomOptions["onProgress"]} */
  const onProgress = (progress) => void (isCurrent() && drawOpening(host, progress));
  while (isCurrent()) {
    const found = await resolveLink(token, onProgress).catch((error) => ({ error }));
    if (!isCurrent()) break;
    if ("doc" in found) {
      const { doc, note } = found;
      if (note) notice(note);
      return doc;
    }
    const failure = LINK_FAILURES[String(fieldsOf(found.error).code)] ?? LINK_FAILURES.refused;
    drawMessage(host, failure.headline, failure.advice ?? errorWords(found.error), failure.retries);
    if (!failure.retries) break;
    await new Promise((done) => setTimeout(done, RETRY_MS));
  }
  return null;
}

/**
 * Shows why an address opens no text.
 * @param {HTMLElement} host
 * @param {Route | null} route one that was copied from another browser; null for that of a text which is gone
 */
export function refuseAddress(host, route) {
  const doc = route?.doc;
  const text = doc && !doc.startsWith("shared-") ? `“\u2068${doc}\u2069”` : "The text";
  drawMessage(
    host,
    "This address does not open the text here",
    route
      ? `${text} is in the browser from which the address was copied. Open the link to edit or to read instead. Share, in that browser, shows those links.`
      : "This browser no longer has the keys of this shared text. Open the link to edit or to read instead.",
  );
}

/**
 * @param {HTMLElement} host
 * @param {import("../status/loading.js").Progress | null} progress
 */
function drawOpening(host, progress) {
  render(
    html`<main class="editor-failure">
      <h1>Opening the shared text</h1>
      ${drawProgress(progress)}
    </main>`,
    host,
  );
}

/**
 * @param {HTMLElement} host
 * @param {string} headline
 */
function drawMessage(host, headline, advice = "", retries = false) {
  render(
    html`<main class="editor-failure">
      <div role="alert">
        <h1>${headline}</h1>
        <p>${advice} ${retries ? "This page keeps trying." : ""}</p>
      </div>
      ${advice ? html`<a href=${routeHash("editor")}>Go to your texts</a>` : nothing}
    </main>`,
    host,
  );
}
