// Tells a student how to go on with their code in their own editor.

import { drawCommand } from "../../lib/command.js";
import { openDialog } from "../../lib/dialog.js";
import { html, saveFile } from "../../lib/dom.js";
import { resultsFile } from "../../lib/results.js";
import { RAFT } from "../common/own-raft.js";

/** @typedef {import("./workbench.js").Part<"exercise" | "language" | "raft" | "work">} Workbench */

/** @param {Workbench} workbench */
export function offerOwnEditor({ exercise, language, work, raft }) {
  if (!exercise) return;
  const works = {
    [exercise.id]: { [language]: { ...work, set_aside: undefined } },
    ...(raft?.stored && { [RAFT]: { python: { code: raft.stored } } }),
  };
  // Browsers rename a download whose name is taken. The command would then read the older file.
  const file = `synod-${exercise.id}-${Math.floor(Date.now() / 1000).toString(36)}.json`;
  openDialog(
    "Use your own editor",
    () =>
      html`<h1>Use your own editor</h1>
        <section>
          <h2>1. Take your code along</h2>
          <div class="actions">
            <button class="primary" autofocus @click=${() => saveFile(file, resultsFile({ works }))}>
              Save as a file
            </button>
          </div>
        </section>
        <section>
          <h2>2. Make a folder of it</h2>
          <p>Run this in a checkout of Synod. Correct the path if your downloads are elsewhere.</p>
          ${drawCommand(`node www/package/synod.js init ../my-${exercise.id} --from ~/Downloads/${file}`)}
          <p class="soft">
            You need Node 26 and Python 3.9, or later versions. Run <code>./build.sh build</code> in the
            checkout first. If your course gives you Synod’s npm package, begin the command with
            <code>npx synod init</code> instead.
          </p>
        </section>
        <section>
          <h2>3. Check it on each save</h2>
          <p>
            Run the command that <code>init</code> prints. Each failure has a link to its run and your code.
          </p>
        </section>`,
  );
}
