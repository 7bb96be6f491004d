// Tells a lecturer how to hand out an exercise, and how to grade what comes back.

import { copyButton, drawCommand } from "../../lib/command.js";
import { openDialog } from "../../lib/dialog.js";
import { html, nothing, selectField } from "../../lib/dom.js";
import { isLocal } from "../../lib/relay/address.js";
import { IS_SINGLE_FILE } from "../../lib/single-file.js";
import { writeRoute } from "../../run/links/address-bar.js";
import { pageAddress, routeHash } from "../../run/links/route.js";

const ONLY_HERE = html`<p class="soft">
  This link opens only on this machine. <code>./build.sh build</code> writes the folder <code>dist</code> for
  a web server, and <code>./build.sh single</code> one file to hand out.
</p>`;

/** @param {string} link */
export const drawLink = (link) =>
  html`<p>Send this link.</p>
    <div class="command">
      <input
        readonly
        aria-label="Link"
        .value=${link}
        @focus=${selectField}
      />${copyButton("Copy the link", link)}
    </div>
    ${isLocal(link) ? ONLY_HERE : nothing}`;

/** @param {{ id: string, title: string }} exercise */
export function openHomework({ id, title }) {
  const hash = routeHash("exercises", { lesson: id });
  // The lecturer may hand out the browser's address, and students must not get this dialog.
  writeRoute(hash);
  openDialog(
    "Set homework",
    () =>
      html`<h1>Set “${title}” as homework</h1>
        <section>
          <h2>Hand it out</h2>
          ${IS_SINGLE_FILE ? html`<p>Send this file, and name the exercise.</p>` : drawLink(pageAddress() + hash)}
          <p>Students hand in their code, or the file that “Export” writes.</p>
        </section>
        <section>
          <h2>Grade it</h2>
          <p>
            Download the submissions, for example from Moodle or Canvas. Put them into a checkout of Synod as
            <code>homework.zip</code>. Run <code>./build.sh build</code> there once, and then:
          </p>
          ${drawCommand(`node www/package/synod.js grade homework.zip --exercise ${id} --csv marks.csv`)}
          <p class="soft">If you have installed the npm package, run <code>npx synod grade</code> instead.</p>
        </section>`,
  );
}
