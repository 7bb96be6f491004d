// The lecturer's dialogs: the link for the class, and the list of questions.

import { copyButton } from "../../../lib/command.js";
import { openDialog } from "../../../lib/dialog.js";
import { guard, html, nothing, selectField, valueOf } from "../../../lib/dom.js";
import { qrCode } from "../../../lib/qr.js";
import { addressIn, drawRelayAdvice, likelyAddress, restartCommand } from "../../../lib/relay/advice.js";
import { scenariosOf } from "../article/parts.js";
import { inline } from "../article/prose.js";
import { readChapters } from "../chapters.js";

/** @import { Article } from "../article/types" */

/** Leads to a page with a relay. That page has its own storage, so a link takes the screen there. @param {string} hash the link's route */
export function openNoRelay(hash) {
  const likely = likelyAddress(location.href);
  let address = likely;
  openDialog("A lecture needs a relay", (_, redraw) => {
    const read = (/** @type {Event} */ event) => {
      address = addressIn(valueOf(event));
      redraw();
    };
    const go = (/** @type {Event} */ event) => {
      event.preventDefault();
      if (address) open(address + hash, "_blank", "noopener");
    };
    return html`<h1>A lecture needs a relay</h1>
      <p>A relay passes your steps on to the students’ phones. This page has none, so run:</p>
      ${drawRelayAdvice()}
      <form class="class-move" @submit=${go}>
        <label for="relay-page">The address that Synod prints</label>
        <div class="command">
          <input id="relay-page" inputmode="url" spellcheck="false" value=${likely} @input=${read} />
          <button class="primary" ?disabled=${!address}>Continue there</button>
        </div>
        <p class="soft">What you show now comes along. Your other lessons stay at this address.</p>
      </form>`;
  });
}

/** @param {import("./lead.js").Lecture} lecture @param {boolean} [continues] whether the lecturer may expect a new lecture */
export function openInvitation(lecture, continues = false) {
  let isEnding = false;
  openDialog("Follow this lecture", (_, redraw) => {
    const { link, relay, status, trouble } = lecture;
    const end = (/** @type {MouseEvent} */ { detail: clicks }) => {
      // The second click of a double click confirms nothing.
      if (isEnding && clicks < 2) void lecture.end();
      isEnding = true;
      redraw();
    };
    return html`<div class="class-invitation">
      ${guard([link], () => qrCode(link, "QR code of the link"))}
      <div>
        <h1>Follow this lecture</h1>
        <p class="class-count" role="status">${status}</p>
        ${continues ? html`<p>Your lecture goes on with the same code. For a new code, end it first.</p>` : nothing}
        ${trouble ? html`<p class="class-trouble">${trouble}</p>` : nothing}
        ${relay.isLocal ? html`<p class="class-trouble">This link opens only on this machine. For a class, stop Synod, and run <code>${restartCommand(location.href)}</code></p>` : nothing}
        <label
          >Scan the code, or open this link <input readonly .value=${link} @focus=${selectField}
        /></label>
        ${copyButton("Copy the link", link, { isMain: true })}
        <button @click=${end}>${isEnding ? "Yes, end it for everybody" : "End the lecture"}</button>
      </div>
    </div>`;
  });
}

/**
 * Lists the predictions of the course.
 * @param {string | undefined} protocol its chapters come first
 * @param {(name: { chapter: string, step: string }) => void} choose
 */
export async function openQuestions(protocol, choose) {
  const rank = (/** @type {Article} */ chapter) => Number(scenariosOf(chapter)[0]?.protocol !== protocol);
  const chapters = (await readChapters())
    .filter(({ chapter }) => chapter.steps.some(({ predict }) => predict))
    .sort((a, b) => rank(a.chapter) - rank(b.chapter));
  openDialog("Ask the class", (close) => {
    const button = (/** @type {string} */ chapter, /** @type {Article["steps"][0]} */ { name, predict }) => {
      const ask = () => {
        close();
        choose({ chapter, step: name });
      };
      return predict
        ? html`<button class="quiet" @click=${ask}>${inline(predict.question)}</button>`
        : nothing;
    };
    return html`<h1>Ask the class</h1>
      ${chapters.map(
        ({ name, chapter }) =>
          html`<section class="class-questions">
            <h2>${chapter.title}</h2>
            ${chapter.steps.map((step) => button(name, step))}
          </section>`,
      )}`;
  });
}
