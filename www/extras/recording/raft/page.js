// The page "Check your Raft". A worker checks the user's logs, and the viewer of recordings plays the result.

import { copyButton } from "../../../lib/command.js";
import { fieldOf, html, onSubmit } from "../../../lib/dom.js";
import { loadAdvice } from "../../../lib/single-file.js";
import { escapeControls } from "../../../lib/text.js";
import { routeHash } from "../../../run/links/route.js";
import { RecordingPage, fetchExample } from "../page.js";
import PRINTING from "./printing.json" with { type: "json" };

const MEGABYTES_MAX = 256;
/** A longer text would make the field slow, so it is checked without being shown. */
const SHOWN_MAX = 100_000;
const LINE =
  '{"node":1,"nodes":3,"boot":"a7","term":4,"role":"follower","vote":2,"commit":3,"log":[1,1,2,4]}';

/**
 * @param {string} language
 * @param {unknown} advice
 * @param {string} code
 */
const drawCode = (language, advice, code) =>
  html`<h3>In ${language} ${copyButton("Copy", code)}</h3>
    <p>${advice}</p>
    <pre tabindex="0" role="group" aria-label="The code in ${language}" translate="no">${code}</pre>`;

export class RaftLogPage extends RecordingPage {
  /** @type {Worker | undefined} */
  worker;

  /** @param {HTMLElement} host */
  constructor(host) {
    super(host, { page: "raft-log", status: "Checking the log…" });
    addEventListener("paste", (event) => {
      const text = event.clipboardData?.getData("text");
      if (host.hidden || !text) return;
      if (text.length > SHOWN_MAX) event.preventDefault();
      this.openText(text);
    });
  }

  /** @param {string} text */
  openText(text) {
    this.openFiles([new File([text], "The pasted text")]);
  }

  /**
   * @override
   * @param {string} name
   */
  async example(name) {
    return this.recordingOf([new File([await fetchExample(name, "figure-8", "raft.log")], "raft.log")]);
  }

  /**
   * @override
   * @param {File[]} files
   * @returns {Promise<Blob>}
   */
  async recordingOf(files) {
    this.worker?.terminate();
    if (files.reduce((bytes, { size }) => bytes + size, 0) > MEGABYTES_MAX * 2 ** 20)
      throw new Error(`The page reads at most ${MEGABYTES_MAX} MB. “synod check” takes longer logs.`);
    const worker = (this.worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" }));
    /** @type {{ recording?: Blob, error?: string }} */
    const { recording, error } = await new Promise((resolve) => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = ({ message }) => resolve({ error: message });
      worker.postMessage(files);
    });
    worker.terminate();
    if (recording) return recording;
    throw new Error(escapeControls(error || `The checker could not be loaded. ${loadAdvice("try again")}`));
  }

  /**
   * @override
   * @param {unknown} news
   */
  instructions(news) {
    return html`<h1>Check your Raft</h1>
      <p>
        Let your Raft print one line whenever a node’s state changes. Synod names the first line that breaks a
        rule of the paper, and draws that moment. Nothing leaves your browser.
      </p>
      <form @submit=${onSubmit((event) => this.openText(fieldOf(event, "log")))}>
        <textarea
          name="log"
          aria-label="Your log"
          placeholder="Paste the log of one test here, or drop its files"
          spellcheck="false"
          required
        ></textarea>
        <button class="primary">Check</button>
        <button type="button" @click=${this.choose}>Open a file</button>
        <a class="button secondary" href=${routeHash("raft-log", { example: "figure-8" })}
          >See an example with a bug</a
        >
      </form>
      ${news}
      <h2>What to print</h2>
      <pre tabindex="0" role="group" aria-label="A state line" translate="no">${LINE}</pre>
      <p>
        The line may follow any prefix, and your other output may stay. <code>log</code> has the term of each
        entry, from entry 1 on. With snapshots, add <code>"snapshot"</code>: the last index in it. If the log
        starts with a placeholder, add <code>"from"</code>: the placeholder’s index. <code>boot</code> is new
        at each start. If the members change, print <code>"nodes":"changing"</code>.
      </p>
      <p>
        Print before you send, never in the middle of a change, and without a buffer. Put one test into one
        file, or into one file for each node.
      </p>
      ${drawCode("Python", "Call this after each message and each timer, and before you send.", PRINTING.python.join("\n"))}
      ${drawCode(
        "Go",
        html`Give <code>rf.mu</code> this type. Once a node has read its stored state, set
          <code>rf.mu.raft, rf.mu.boot = rf, time.Now().UnixNano()</code>.`,
        PRINTING.go.join("\n"),
      )}`;
  }
}
