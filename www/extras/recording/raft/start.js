// The instructions of "Check your Raft", with the fields for pasted logs.

import { live } from "lit-html/directives/live.js";
import { commandCode } from "../../../lib/command.js";
import { html, nothing, onSubmit, valueOf } from "../../../lib/dom.js";
import { counted } from "../../../lib/format.js";
import { routeHash } from "../../../run/links/route.js";
import { hasKept } from "./kept.js";

/** @import { RaftLogPage } from "./page.js" */

/** A longer text would make its field slow, so it is kept without being shown. */
export const SHOWN_MAX = 100_000;
const LINE =
  '{"node":1,"nodes":3,"boot":"a7","term":4,"role":"follower","vote":2,"commit":1,"log":[[1,"x"],[4,"y"]]}';

/**
 * An empty field always follows the last text, so one can paste node by node.
 * @param {RaftLogPage} page
 */
function drawFields(page) {
  const { texts } = page;
  return [...texts, ""].map((text, k) => {
    const isLong = text.length > SHOWN_MAX;
    const hint =
      k === 0
        ? "Paste what your tests printed, or drop files or a folder"
        : page.hasChecked()
          ? "Paste a new log here. It replaces the text above, unless it is from another node"
          : "If each node has its own log, paste the next one here";
    return html`<textarea
      aria-label=${k === 0 ? "Your log" : `Log ${k + 1}`}
      placeholder=${isLong ? `${counted(text.trimEnd().split("\n").length, "line")} pasted` : hint}
      spellcheck="false"
      wrap="off"
      ?readonly=${isLong}
      ?required=${texts.length === 0}
      .value=${live(isLong ? "" : text)}
      @input=${(/** @type {Event} */ event) => page.setTexts(Object.assign([...texts], { [k]: valueOf(event) }))}
    ></textarea>`;
  });
}

/** @param {RaftLogPage} page */
function clear(page) {
  page.clearResult();
  page.setTexts([]);
}

/**
 * @param {RaftLogPage} page
 * @param {unknown} news
 */
export const drawInstructions = (page, news) =>
  html`<h1>Check your Raft</h1>
    <p>
      Let your Raft print one line whenever a node’s state changes. For each test, Synod names the first line
      that breaks a rule of the paper, or shows where the run stalled. Nothing leaves your browser.
    </p>
    <form @submit=${onSubmit(() => page.checkTexts())}>
      ${drawFields(page)}
      <button class="primary">Check</button>
      ${page.texts.length > 0 || hasKept() ? html`<button type="button" @click=${() => clear(page)}>Clear</button>` : nothing}
      <button type="button" @click=${page.choose}>Open a file</button>
      <a class="button secondary" href=${routeHash("raft-log", { example: "figure-8" })}
        >See an example with a bug</a
      >
      ${(page.result || hasKept()) && !page.news.status ? html`<a href=${page.addressOf("runs")}>Back to the last result</a>` : nothing}
    </form>
    ${news}
    <h2>What to print</h2>
    <p>
      Copy a printer beside your Raft. Its first lines say how to call it. It prints only what has changed, so
      long runs stay small. Then save what your tests print: ${commandCode("go test -v > out.log 2>&1")} or
      ${commandCode("cargo test -- --nocapture --test-threads=1 > out.log 2>&1")}
    </p>
    <p>
      ${["state_printer.go", "state_printer.py", "state_printer.rs"].map((name) => html`<button @click=${() => page.download(name)}>Download ${name}</button> `)}
    </p>
    <p>
      In another language, print such a line at each change. It may follow any prefix, and your other output
      may stay.
    </p>
    <pre tabindex="0" role="group" aria-label="A state line" translate="no">${LINE}</pre>
    <p>
      <code>log</code> has the term and the command of each entry, from entry 1 on. To print only the part
      that has changed, add <code>"from"</code>: the index of the first printed entry. With snapshots, add
      <code>"snapshot"</code>: the last index in it. <code>boot</code> is new at each start. If the members
      change, print <code>"nodes":"changing"</code>. Print before you send, under the node’s lock, and without
      a buffer.
    </p>`;
