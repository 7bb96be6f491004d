// What can be kept of a run besides its scenario: the diagram as a picture, the trace as text.

import { currentPalette } from "../../../lib/color.js";
import { html, nothing, saveBlob } from "../../../lib/dom.js";
import { fileName, formatCount } from "../../../lib/format.js";
import { TIMELINE } from "../../../run/picture/paint.js";
import { pngOf, slideCanvas, slideSvg } from "../../../run/slides/save-slide.js";
import { canvasOf, svgOf } from "../../../run/spacetime/picture.js";
import { openDialog, redrawDialog } from "../../../lib/dialog.js";
import { noticeError } from "../../../lib/notices.js";

/**
 * @typedef {import("../../../run/session/playground.js").Part<
 *   "canAct" | "director" | "picture" | "player" | "view"
 * >} Session
 */

/** A picture is so wide at least. */
const PICTURE_MIN = 900;
/** Writing a trace lets the page breathe after so many real milliseconds. */
const BREATH_MS = 12;

/**
 * @param {Session} session
 * @param {import("../../../run/spacetime/run.js").RunDiagram} diagram the timeline
 */
export function openSaving({ player, view, director, picture, canAct }, diagram) {
  const { simulation, length: events } = player;
  const isTimeline = picture === TIMELINE;
  const title = `${view.title}: ${player.scenario.title || "a run"}`;
  const how = { title, width: Math.max(PICTURE_MIN, diagram.surface.clientWidth) };
  /** How much of a trace is written, while one is. @type {number | null} */
  let share = null;
  /** @param {number} done */
  const onProgress = (done) => {
    // A user who stops it, or closes the dialog, has no use for it any more.
    if (share === null || !isOpen()) return false;
    share = done;
    redrawDialog();
    return true;
  };
  /** By the endings of their names. @type {Record<string, () => Promise<Blob | null>>} */
  const files = {
    svg: async () => {
      const svg = isTimeline
        ? svgOf(diagram.sceneFor(how.width), currentPalette(), how)
        : await slideSvg(director, picture, canAct);
      return new Blob([svg], { type: "image/svg+xml" });
    },
    png: async () =>
      pngOf(
        isTimeline
          ? canvasOf(diagram.sceneFor(how.width), currentPalette(), how)
          : await slideCanvas(await slideSvg(director, picture, canAct)),
      ),
    jsonl: () => traceFile(simulation, simulation.export_json_lines(), "application/jsonl", onProgress),
    log: () => traceFile(simulation, simulation.export_shiviz(), "text/plain", onProgress),
  };
  const isOpen = openDialog("Save", (close) => {
    const keep = async (/** @type {string} */ ending) => {
      share = 0;
      try {
        const file = await files[ending]();
        if (file) {
          const isSlide = !isTimeline && director.guide.index >= 0 && file.type.startsWith("image");
          saveBlob(`${fileName(title)}${isSlide ? `-${director.guide.index + 1}` : ""}.${ending}`, file);
          close();
        }
      } catch (error) {
        noticeError(error);
      }
      share = null;
      redrawDialog();
    };
    const busy = share !== null;
    const button = (/** @type {string} */ ending, /** @type {string} */ name) =>
      html`<button ?disabled=${busy} @click=${() => keep(ending)}>${name}</button>`;
    return html`<h1>Save</h1>
      <section>
        <h2>${isTimeline ? "The visible part as a picture" : "This step as a slide"}</h2>
        <div class="actions">${button("svg", "SVG")} ${button("png", "PNG")}</div>
        <p class="note">
          ${isTimeline ? "The picture has a title, times and a legend" : "The slide has the headline, the sentence and the picture"},
          in the colours of the page.
        </p>
      </section>
      <section>
        <h2>The whole trace, ${formatCount(events)} events</h2>
        <div class="actions">${button("jsonl", "JSON Lines")} ${button("log", "Log for ShiViz")}</div>
        <p class="note">
          JSON Lines: first the scenario, then one event on each line. The log has a vector clock for each
          event. Its first line is the regular expression that ShiViz needs to read the log.
          docs/reference/trace.md describes both.
        </p>
        ${
          busy
            ? html`<p>
                <progress max="1" .value=${share} aria-label="Written so far"></progress>
                <button @click=${() => (share = null)}>Stop</button>
              </p>`
            : nothing
        }
      </section>`;
  });
}

/**
 * Collects the slices of an export without blocking the page, and frees the export. Returns null if it is stopped.
 * @param {Simulation} simulation
 * @param {import("../../../pkg/raft.js").TraceExport} traceExport
 * @param {string} type
 * @param {(done: number) => boolean} onProgress gets a number from 0 to 1, and returns whether to continue
 */
async function traceFile(simulation, traceExport, type, onProgress) {
  /** The browser can keep blobs on disk, unlike one long text. @type {Blob[]} */
  const parts = [];
  let since = performance.now();
  try {
    for (let slice; (slice = simulation.next_slice(traceExport)) !== undefined;) {
      if (slice) parts.push(new Blob([slice]));
      if (performance.now() - since < BREATH_MS) continue;
      await new Promise((resolve) => setTimeout(resolve));
      if (!onProgress(traceExport.progress)) return null;
      since = performance.now();
    }
    return new Blob(parts, { type });
  } finally {
    traceExport.free();
  }
}
