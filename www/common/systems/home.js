// The parts of a system's home, which "Six ways to agree" and "About this run" both show.

import { html } from "../../lib/dom.js";
import { PROTOCOLS } from "../../run/catalog/titles.js";
import { ownHash, routeHash, withFields } from "../../run/links/route.js";

/** @import { Home } from "../../run/catalog/titles.js" */

/** The sentences that follow the one on the purpose. @param {Home} home */
export const drawFacts = ({ idea, guarantee, cost, users }) =>
  html`<dl class="system-facts">
    ${Object.entries({ Idea: idea, Guarantee: guarantee, Cost: cost, "In use": users }).map(
      ([label, sentence]) =>
        html`<dt>${label}</dt>
          <dd>${sentence}</dd>`,
    )}
  </dl>`;

/**
 * @param {string} system
 * @param {Home} home
 * @param {Record<string, unknown>} [instead] what replaces a link, by its label
 */
export function drawLinks(system, { paper, firstChapter }, instead = {}) {
  const { title, chapter = "", exercise = "", tool } = PROTOCOLS[system];
  const links = {
    Cluster: ownHash(system),
    Scenarios: withFields(ownHash(system), { list: "scenarios" }),
    Chapter: routeHash("learn", { chapter: firstChapter ?? chapter }),
    Puzzles: routeHash("learn", { puzzle: "", protocol: system }),
    Exercise: routeHash("exercises", { lesson: exercise }),
    ...(tool && { [tool.label]: routeHash(tool.page) }),
  };
  return html`<div class="system-links" role="group" aria-label=${`More on ${title}`}>
    ${Object.entries(links).map(([label, href]) => instead[label] ?? html`<a href=${href}>${label}</a>`)}
    <a href=${paper.href} title=${paper.title} target="_blank" rel="noreferrer">Paper</a>
  </div>`;
}
