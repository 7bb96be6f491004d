// The part of "About this run" that leads from each requirement of a system to its run and its function.

import { until } from "lit-html/directives/until.js";
import { guard, html, nothing } from "../../../lib/dom.js";
import { once } from "../../../lib/once.js";
import { loadAdvice } from "../../../lib/single-file.js";
import { SYSTEMS } from "../../../run/catalog/titles.js";
import { parseRoute, withFields } from "../../../run/links/route.js";

/** @typedef {{ text: string, run: string, code?: string, note?: string }} Requirement */

/** www/system/requirements.js makes this file. @type {() => Promise<Record<string, Requirement[]>>} */
const load = once(async () => (await fetch(new URL("requirements.json", document.baseURI))).json());

/** @param {string} system */
export function drawRequirements(system) {
  if (!SYSTEMS.includes(system)) return nothing;
  const list = () =>
    load().then(
      (all) =>
        html`<ul>
          ${all[system].map(drawRequirement)}
        </ul>`,
      () => html`<p>The list could not be loaded. ${loadAdvice("reload the page")}</p>`,
    );
  return html`<section class="tries">
    <h3>What it must do</h3>
    ${guard([system], () => until(list(), nothing))}
  </section>`;
}

/** @param {Requirement} requirement */
function drawRequirement({ text, run, code, note }) {
  const toCode = (/** @type {string} */ code) =>
    html`<a href=${withFields(run, { side: "rust", code })}><code>${code.split(".rs:")[1]}</code></a>`;
  return html`<li>
    ${text} ${note ? html`<span class="soft">${note}</span>` : nothing}
    <div class="system-links">
      <a href=${run}>${parseRoute(run).question ? "Open the experiment" : "See it in a run"}</a>
      ${code ? toCode(code) : nothing}
    </div>
  </li>`;
}
