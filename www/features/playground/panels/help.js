// Keys and shapes, made from the same tables as the controls.

import { html, svg } from "../../../lib/dom.js";
import { capital } from "../../../lib/format.js";
import { keyCap } from "../../../lib/keys.js";
import { CODE, KIND } from "../../../run/spacetime/data.js";
import { markImage } from "../../../run/spacetime/marks.js";
import { openDialog } from "../../../lib/dialog.js";
import { versionOf } from "../../../wasm/simulator.js";

/** @import { Command } from "../../../lib/keys.js" */
/** @typedef {{ view: View, info: ProtocolInfo }} Protocol */

/** @param {Protocol} protocol @param {Command[]} commands those with keys */
export const openHelp = (protocol, commands) => openDialog("Help", () => drawHelp(protocol, commands));

/** @param {Protocol} protocol @param {Command[]} commands */
function drawHelp({ view, info }, commands) {
  const groups = [...new Set(commands.map((command) => command.group))];
  const messages = info.kinds
    .map((kind) => view.message(kind))
    .filter(({ help, reply }) => help !== "" && !reply);
  return html`<h1 tabindex="-1" autofocus>How to read and use this page</h1>
    <section>
      <h2>The picture</h2>
      <p>
        Each disc is a node, and its row beside the ring shows its state. A leader is filled and has a crown.
        A halo marks the nodes of a quorum. A filled message is a request, and a hollow one is a response. At
        a step, the messages that it is not about are pale. An arc around a node is a timer that runs out.
        Point at a message to hold time. Red means lost, crashed or violated.
      </p>
      <p>
        The headline says how things stand, and the reason for the last main step stands below it. “Steps”
        opens every step with its reason, and the pseudocode. Click a step to go back there. In Present, all
        arrow keys go from step to step.
      </p>
    </section>
    <section>
      <h2>Changing the run</h2>
      <p>
        In your own cluster, and after “Try it yourself”, you send requests from your card. Click a node, a
        client, a link or a message to act on it. Draw a line between nodes to partition them, and click the
        wall to heal it. Drag from node to node to cut or heal their link. Drag a message off the picture to
        drop it. With the keyboard,
        <kbd>c</kbd> cuts links, Tab reaches the wall and the messages, and <kbd>Delete</kbd> drops a message.
        Undo takes back your last action. If you go back and change something, the old run is kept as a
        branch.
      </p>
    </section>
    <section>
      <h2>Roles and messages</h2>
      <dl class="facts">
        ${[...info.details.roles, ...messages].map(
          ({ label, help }) =>
            html`<dt>${capital(label)}</dt>
              <dd>${help}</dd>`,
        )}
      </dl>
    </section>
    ${(view.notes ?? []).map(
      ([title, sentences]) =>
        html`<section>
          <h2>${title}</h2>
          ${sentences.map((sentence) => html`<p>${sentence}</p>`)}
        </section>`,
    )}
    <section>
      <h2>The scrubber</h2>
      <ul class="legend">
        ${marksOf(view)
          .filter(([, words]) => words !== "")
          .map(([kind, words]) => html`<li>${markImage(kind)} ${words}</li>`)}
        <li>
          ${picture(svg`<path d="M2 6h26v18H2z" fill="var(--bad)" opacity="0.18" />`)} shaded: a fault is
          active
        </li>
        <li>
          ${picture(svg`<path d="M2 8C12 8 8 21 18 21H28" fill="none" stroke="var(--mark)" stroke-width="4" />`)}
          another branch; click it to show it
        </li>
      </ul>
    </section>
    ${groups.map(
      (group) =>
        html`<section>
          <h2>${group}</h2>
          <div class="keys">
            ${commands
              .filter((command) => command.group === group)
              .map(
                (command) =>
                  html`<div>
                    <span>${command.label}</span>
                    <span>${command.keys.map((key) => html`<kbd>${keyCap(key)}</kbd> `)}</span>
                  </div>`,
              )}
          </div>
        </section>`,
    )}
    <p class="soft">
      Synod ${versionOf(info.name)} includes other people's software:
      <a href=${noticesAddress()} target="_blank">licences and notices</a>.
    </p>`;
}

/** The single file holds the text in an element (tools/single.js). @type {string | undefined} */
let embeddedNotices;

function noticesAddress() {
  const embedded = document.querySelector("template#licences");
  if (!(embedded instanceof HTMLTemplateElement)) return "NOTICES.txt";
  const type = "text/plain; charset=utf-8";
  return (embeddedNotices ??= URL.createObjectURL(new Blob([embedded.content.textContent ?? ""], { type })));
}

/** The marks on the timeline. @param {View} view @returns {[kind: number, words: string][]} */
const marksOf = ({ marks }) => [
  [KIND.decision, marks?.decision ?? "something is decided"],
  [KIND.leadership, marks?.leadership ?? "an election starts or ends"],
  [KIND.violation, "large cross on the line: a violation"],
  [KIND.done + CODE.crash, "small cross above: a crash"],
  [KIND.done + CODE.fault, "pointing down: a fault begins"],
  [KIND.done + CODE.mend, "pointing up: a fault ends, or a node restarts"],
  [KIND.done + CODE.change, "a membership change"],
  [KIND.done + CODE.request, "a request from you or from the script"],
];

/** @param {unknown} drawing in a square of thirty */
function picture(drawing) {
  return html`<svg viewBox="0 0 30 30" aria-hidden="true">${drawing}</svg>`;
}
