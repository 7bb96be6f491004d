// The page that plays a recording of `synod test`: one that `synod open` serves, one that the user chooses or drops, or the example.

import { drawCommand } from "../../lib/command.js";
import { html, render } from "../../lib/dom.js";
import { errorWords } from "../../lib/notices.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { routeHash } from "../../run/links/route.js";
import { fetchServedFile } from "../../run/links/served-file.js";
import { readRecording } from "./file.js";
import { Viewer } from "./viewer.js";
import "./recording.css";
import "./raft/raft.css";

/**
 * The test that www/content/recording.json has recorded. That file is the test's recording, unpacked, without the field
 * `whole`, and with `store/latest` as its folder.
 */
const EXAMPLE_COMMAND = "synod test --challenge 3c --bin examples/broadcast.py --seed 1";

/**
 * @param {string} name what the address asks for
 * @param {string} known the name of the page's example
 * @param {string} file
 */
export async function fetchExample(name, known, file) {
  if (name !== known) throw new Error(`There is no example “${name}” here.`);
  return fetchFile(file);
}

/** @param {string} file beside the page */
export async function fetchFile(file) {
  const response = await fetch(new URL(file, document.baseURI)).catch(() => null);
  if (!response?.ok) throw new Error(`${file} cannot be fetched.`);
  return response.blob();
}

export class RecordingPage {
  /** Counts the files that were opened. A slow one must not replace a later one. */
  opened = 0;
  /** The example goes when its address does, so that "Back" leads to the instructions. A user's file stays. */
  showsExample = false;
  /** How the opening of a file goes. @type {{ status?: string, error?: string }} */
  news = {};

  /**
   * @param {HTMLElement} host
   * @param {{ page: string, status: string }} [kind] for a page that plays other files
   */
  constructor(host, kind = { page: "recording", status: "Reading the recording…" }) {
    this.kind = kind;
    render(
      html`<main class="recording-start"></main>
        <div class="recording-host" hidden></div>
        <input type="file" multiple hidden />`,
      host,
    );
    const [start, viewer, input] = /** @type {HTMLElement[]} */ ([...host.children]);
    this.start = start;
    this.choose = () => input.click();
    this.parts = [start, viewer];
    this.tools = html`<button class="quiet" @click=${() => this.showInstructions()}>Instructions</button>
      <button class="quiet" @click=${this.choose}>Open a file</button>`;
    this.viewer = new Viewer(viewer, this.tools);
  }

  /** @param {Route} route */
  async go({ file, example }) {
    if (this.showsExample || this.opened === 0) {
      this.opened++;
      this.drawStart({});
    }
    this.showsExample = !file && Boolean(example);
    if (file) await this.open(fetchServedFile(file).then(({ content }) => content));
    else if (example) await this.open(fetchExample(example, "broadcast", "recording.json"));
    else this.viewer.playback?.pause();
  }

  /** @param {File[]} files */
  openFiles(files) {
    if (files.length === 0) return;
    writeRoute(routeHash(this.kind.page));
    this.showsExample = false;
    void this.open(files[0]);
  }

  /** @param {Blob | Promise<Blob>} file */
  async open(file) {
    const turn = ++this.opened;
    this.drawStart({ status: this.kind.status });
    try {
      const recording = await readRecording(await file);
      if (turn !== this.opened) return;
      this.viewer.show(recording);
      this.showOnly(this.viewer.host);
    } catch (error) {
      if (turn === this.opened) this.drawStart({ error: errorWords(error) });
    }
  }

  /** @param {HTMLElement} part */
  showOnly(part) {
    if (part.hidden) part.parentElement?.scrollTo(0, 0);
    for (const each of this.parts) each.hidden = each !== part;
  }

  showInstructions() {
    const address = routeHash(this.kind.page);
    writeRoute(address, { addsEntry: location.hash !== address });
    this.opened++;
    this.drawStart({});
  }

  /** @param {RecordingPage["news"]} words */
  drawStart(words) {
    const { status, error } = (this.news = words);
    this.showOnly(this.start);
    const news = html`<p role="status">${status}</p>
      <p role="alert">${error}</p>`;
    render(this.instructions(news), this.start);
  }

  /** @param {unknown} news how the opening of a file goes */
  instructions(news) {
    return html`<h1>Replay a test of your own program</h1>
      <p>
        <code>synod test</code> runs a program that you wrote for Maelstrom, and records the run. Drop the
        file <code>store/latest/recording.json.gz</code> here to play it. The file stays on your computer.
      </p>
      <button class="primary" @click=${this.choose}>Open a file</button>
      ${news}
      <h2>An example</h2>
      <p>
        A small Python program passes each value on to its neighbours. After a partition, one node lacks a
        value. Why?
      </p>
      <a class="button secondary" href=${routeHash("recording", { example: "broadcast" })}
        >Watch the example</a
      >
      <h2>Record it yourself</h2>
      <p>
        Run these commands in a checkout of Synod. The first one installs the program <code>synod</code>, and
        needs Rust. The guide <code>docs/guides/test-a-program.md</code> leads from there to the fix.
      </p>
      <div>${["cargo install --locked --path .", EXAMPLE_COMMAND].map(drawCommand)}</div>`;
  }
}
