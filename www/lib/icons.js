// Draws the icons of Lucide. Import an icon from "lucide" and pass it in, so that the bundle holds only the used ones.

import { unsafeSVG } from "lit-html/directives/unsafe-svg.js";
import { html } from "./dom.js";

/** @typedef {import("lucide").IconNode} Icon */

/** Returns the SVG elements of an icon, for a square of 24 units. @param {Icon} parts */
export const iconMarkup = (parts) =>
  parts
    .map(([tag, attributes]) => {
      const written = Object.entries(attributes).map(([name, value]) => `${name}="${value}"`);
      return `<${tag} ${written.join(" ")}/>`;
    })
    .join("");

/** An icon in the size and colour of the text around it. Screen readers skip it. @param {Icon} parts */
export const icon = (parts) =>
  html`<svg
    class="icon"
    viewBox="0 0 24 24"
    aria-hidden="true"
    fill="none"
    stroke="currentColor"
    stroke-width="2"
    stroke-linecap="round"
    stroke-linejoin="round"
  >
    ${unsafeSVG(iconMarkup(parts))}
  </svg>`;
