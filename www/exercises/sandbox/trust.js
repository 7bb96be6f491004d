// Anyone may have written the code in a link. So the page shows that code first, and runs it only after a click.

import { CODE_DECLINED } from "../../lib/notices.js";
import { html, render } from "../../lib/dom.js";
import { recall, remember } from "../../lib/session.js";
import { hashOf } from "../../lib/text.js";
import { programsOf } from "../code/options.js";
import "./trust.css";

const KEY = "synod.own-code";
const TRUSTED_MAX = 200;

/** The code that this page trusted last, for browsers that store nothing. */
let latest = "";

/** The hashes of trusted code. @returns {unknown[]} */
const trusted = () => [latest, ...stored()];
const stored = () => [recall(KEY, "localStorage") ?? []].flat();

/** All code of a scenario, as one text. @param {Scenario} scenario */
export const codeOf = (scenario) =>
  programsOf(scenario)
    .map(({ code = "" }) => code)
    .join("\n");

/** Records that the user has written or approved a scenario's code. @param {Scenario} scenario */
export function trustCode(scenario) {
  const name = hashOf(codeOf(scenario));
  const others = stored().filter((known) => known !== name);
  latest = name;
  remember(KEY, [name, ...others].slice(0, TRUSTED_MAX), "localStorage");
}

/**
 * Shows untrusted code and asks whether to run it. Throws if the user refuses.
 * @param {Scenario} scenario @param {AbortSignal} [signal] closes the question, which counts as a refusal
 */
export async function confirmCode(scenario, signal) {
  const code = codeOf(scenario);
  if (!code.trim() || trusted().includes(hashOf(code))) return;
  const dialog = document.createElement("dialog");
  dialog.className = "foreign-code";
  document.body.append(dialog);
  const runs = await new Promise((decide) => {
    dialog.oncancel = () => decide(false);
    signal?.addEventListener("abort", () => decide(false));
    render(
      html`<h2>This run comes with code</h2>
        <p>
          Somebody else may have written it. It can reach neither your data nor the network. Read it, then
          decide.
        </p>
        <pre tabindex="0">${code}</pre>
        <p>
          <button @click=${() => decide(true)}>Run the code</button>
          <button @click=${() => decide(false)}>Do not run it</button>
        </p>`,
      dialog,
    );
    dialog.showModal();
  });
  dialog.remove();
  if (!runs) throw new Error(CODE_DECLINED);
  trustCode(scenario);
}
