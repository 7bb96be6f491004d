// The dialog that shares a run as a link, a frame or a file, and opens a scenario from a file or text.

import { html, nothing, onFile, onSubmit, saveFile, selectField, valueOf } from "../../lib/dom.js";
import { fileText } from "../../lib/encoding.js";
import { fileName } from "../../lib/format.js";
import { Store } from "../../lib/store.js";
import { drawLessonButton } from "../lesson/button.js";
import { frameCode, lessonLink } from "../links/address.js";
import { NOTE_MAX, TITLE_MAX } from "../links/greeting.js";
import { collect } from "../links/kept-playlists.js";
import { routeHash, withFields } from "../links/route.js";
import { LONG_LINK } from "../links/share.js";
import { openSaving } from "./saving.js";
import { copyText } from "../../lib/copying.js";
import { openDialog, redrawDialog } from "../../lib/dialog.js";
import { errorWords, notice } from "../../lib/notices.js";

/** @param {RunPage} run */
export async function openSharing(run) {
  if (!run.player.sim) return notice("The run is still loading. Try again in a moment.");
  run.player.pause();
  const scenario = run.player.simulation.scenario();
  const [bare, json] = [lessonLink(run) || (await run.link()), JSON.stringify(scenario, null, 2)];
  const lesson = run.director.isGuided ? run.director.lesson?.source?.file : undefined;
  const save = () =>
    saveFile(
      `${fileName(scenario.title || "run")}${lesson ? ".lesson" : ""}.json`,
      lesson ? JSON.stringify(lesson, null, 2) : json,
    );
  // `copied`: the text that was copied last. `full`: the playlist's error message. `pasted`: the scenario to open.
  const state = new Store(
    { title: "", note: "", copied: "", added: false, full: "", pasted: "", error: "" },
    redrawDialog,
  );
  const say = (/** @type {{ title?: string, note?: string }} */ words) =>
    state.set({ ...words, copied: "", added: false });
  const load = async (/** @type {string} */ text, /** @type {() => void} */ close, name = "The text") => {
    const error = await openText(run, text, name);
    if (error) state.set({ error });
    else close();
  };
  const copyButton = (/** @type {string} */ words, /** @type {string} */ text, kind = "") => {
    const copy = async () => state.set({ copied: (await copyText(text)) ? text : "" });
    return html`<button class=${kind} @click=${copy}>
      ${state.now.copied === text ? "Copied" : words}
    </button>`;
  };
  const add = () => {
    const { title, note } = state.now;
    try {
      collect(withFields(bare, { note, title: title || (scenario.title ?? "").slice(0, TITLE_MAX) }));
      state.set({ added: true });
    } catch (wrong) {
      state.set({ full: errorWords(wrong) });
    }
  };
  openDialog("Share this run", (close) => {
    const { title, note, added, full, pasted, error } = state.now;
    const link = withFields(bare, { title, note });
    return html`<h1>Share this run</h1>
      <p class="soft">The link opens this run at the current moment, with the same picture.</p>
      ${location.protocol === "file:" ? html`<p class="note">Synod is open as a file, so this link works only on this computer. To share the run, save it as a file.</p>` : nothing}
      <section>
        <label for="share-link">Link</label>
        <input id="share-link" readonly .value=${link} @focus=${selectField} />
        <div class="actions">
          ${copyButton("Copy the link", link, "primary")}
          ${copyButton("Copy as iframe", frameCode(link, title || scenario.title || "A run"))}
          <button @click=${add}>${added ? "Added to the playlist" : "Add to the playlist"}</button>
          ${added ? html`<a href=${routeHash("playlist")}>Open it</a>` : nothing}
          <button @click=${save}>Save as a file</button>
          <button @click=${() => openSaving(run)}>Save as a picture</button>
          ${lesson ? nothing : drawLessonButton(run)}
        </div>
        ${full ? html`<p class="wrong" role="alert">${full}</p>` : nothing}
        <div class="share-words">
          <label for="share-title">Title (optional)</label>
          <input
            id="share-title"
            maxlength=${TITLE_MAX}
            .value=${title}
            @input=${(/** @type {Event} */ event) => say({ title: valueOf(event) })}
          />
          <label for="share-note">Note (optional)</label>
          <textarea
            id="share-note"
            rows="2"
            maxlength=${NOTE_MAX}
            .value=${note}
            @input=${(/** @type {Event} */ event) => say({ note: valueOf(event) })}
          ></textarea>
        </div>
        ${
          link.length > LONG_LINK
            ? html`<p class="note">
                The link has ${link.length.toLocaleString("en")} characters, and some programs cut such links
                off. A file is safer.
              </p>`
            : nothing
        }
      </section>
      <section>
        <h2>Open a scenario or a lesson</h2>
        <form @submit=${onSubmit(() => load(pasted, close))}>
          <label for="paste">Scenario as JSON</label>
          <textarea
            id="paste"
            spellcheck="false"
            placeholder='{ "protocol": "raft", "nodes": 5 }'
            .value=${pasted}
            @input=${(/** @type {Event} */ event) => state.set({ pasted: valueOf(event) })}
          ></textarea>
          ${error ? html`<p class="wrong" role="alert" id="paste-error">${error}</p>` : nothing}
          <div class="actions">
            <button type="submit">Run it</button>
            <button type="button" @click=${() => state.set({ pasted: json })}>
              Fill in this run's scenario
            </button>
            <input
              type="file"
              accept=".json,application/json"
              aria-label="Scenario file"
              @change=${onFile(async (file) => load(await fileText(file), close, file.name))}
            />
          </div>
        </form>
      </section>`;
  });
}

/** Opens a scenario or a lesson. Returns an error message, or "". @param {RunPage} run @param {string} text @param {string} name of its file */
async function openText(run, text, name) {
  let scenario;
  try {
    scenario = JSON.parse(text);
  } catch (error) {
    return `This is not JSON: ${errorWords(error)}`;
  }
  if (scenario?.lesson !== undefined)
    return import("../lesson/opening.js").then(
      ({ openLessonFile }) => openLessonFile(name, new Blob([text])),
      errorWords,
    );
  const wrong = (await run.fetchRuns(scenario)) || run.open(scenario, { keep: true });
  if (!wrong) run.player.play();
  return wrong;
}
