// The dialog that shares a run as a link, a frame or a file, and opens a pasted scenario.

import { html, nothing, onSubmit, saveFile, valueOf } from "../../../lib/dom.js";
import { fileName } from "../../../lib/format.js";
import { Store } from "../../../lib/store.js";
import { drawLessonButton } from "../../../common/lesson/button.js";
import { lessonLink } from "../../../run/links/address.js";
import { pageAddress, withFields } from "../../../run/links/route.js";
import { linkSharing } from "../../../run/panels/link-sharing.js";
import { parseScenario } from "../opening.js";
import { openDialog, redrawDialog } from "../../../lib/dialog.js";
import { errorWords, notice } from "../../../lib/notices.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "director" | "guide" | "info" | "keepDraft" | "link" | "pause" | "picture" | "player" | "selection" |
 *   "view"
 * >} Session
 */

/** Plays a scenario, or throws. @typedef {(scenario: Scenario) => Promise<void>} Open */

/**
 * @param {Session} session
 * @param {{ save: () => void, open: Open, fields: Record<string, string> }} page `save` opens the dialog "Save", and the link gets `fields`
 */
export async function openSharing(session, { save: savePicture, open, fields }) {
  if (!session.player.sim) return notice("The run is still loading. Try again in a moment.");
  const { simulation, touched, now, scenario: branch } = session.player;
  const scenario = simulation.scenario();
  // A changed run has no end. Its file must hold all that the user has seen.
  if (touched) scenario.until_ms = Math.max(branch.until_ms ?? 0, Math.ceil(now));
  const bare =
    lessonLink(session.director, session.selection.picture) || pageAddress() + (await session.link());
  const json = JSON.stringify(scenario, null, 2);
  const lesson = session.guide.steps.length > 0 ? session.director.lesson?.source?.file : undefined;
  const save = () =>
    saveFile(
      `${fileName(scenario.title || "run")}${lesson ? ".lesson" : ""}.json`,
      lesson ? JSON.stringify(lesson, null, 2) : json,
    );
  // `pasted`: the scenario to open.
  const state = new Store({ showsJson: false, pasted: "", error: "" }, redrawDialog);
  const load = (/** @type {() => void} */ close) =>
    openText(state.now.pasted, open).then(close, (error) => state.set({ error: errorWords(error) }));
  const drawLink = linkSharing(withFields(bare, fields), scenario.title ?? "");
  openDialog("Share this run", (close) => {
    const { showsJson, pasted, error } = state.now;
    return html`<h1>Share this run</h1>
      <p class="soft">The link opens this run at the current moment, with the same picture.</p>
      ${location.protocol === "file:" ? html`<p class="note">Synod is open as a file, so this link works only on this computer. To share the run, save it as a file.</p>` : nothing}
      ${drawLink(
        html`<button @click=${save}>Save as a file</button>
          <button @click=${savePicture}>Save as a picture</button>
          ${drawLessonButton(session)}`,
      )}
      <section>
        <h2>Open a scenario or a lesson</h2>
        <div class="actions">
          <input type="file" multiple aria-label="Scenario file" />
          <button aria-expanded=${showsJson} @click=${() => state.set({ showsJson: !showsJson, error: "" })}>
            Paste or edit JSON
          </button>
        </div>
        <form ?hidden=${!showsJson} @submit=${onSubmit(() => load(close))}>
          <label for="paste">Scenario as JSON</label>
          <textarea
            id="paste"
            spellcheck="false"
            placeholder='{ "protocol": "raft", "nodes": 5 }'
            .value=${pasted}
            @input=${(/** @type {Event} */ event) => state.set({ pasted: valueOf(event) })}
          ></textarea>
          <div class="actions">
            <button type="submit">Run it</button>
            <button type="button" @click=${() => state.set({ pasted: json })}>
              Fill in this run's scenario
            </button>
          </div>
        </form>
        ${error ? html`<p class="wrong" role="alert" id="paste-error">${error}</p>` : nothing}
      </section>`;
  });
}

/** Opens a scenario or a lesson, or throws. @param {string} text @param {Open} open */
async function openText(text, open) {
  const scenario = await parseScenario(text);
  if (scenario?.lesson === undefined) return open(scenario);
  const { openLessonFile } = await import("../../../common/lesson/opening.js");
  await openLessonFile("The text", new Blob([text]));
}
