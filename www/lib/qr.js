// Draws a link as a QR code.

import { encode } from "uqr";
import { html } from "./dom.js";

/** The white margin that scanners need, in modules. */
const QUIET_ZONE = 4;

/**
 * Returns an SVG of the class "qr", which fills the width that it gets. It is black on white in both themes, because
 * some scanners cannot read an inverted code. Throws if the text has more than 2,953 bytes.
 * @param {string} text
 * @param {string} label what a screen reader says
 */
export function qrCode(text, label) {
  // The lowest error correction gives the largest modules, which a phone reads from further away.
  const { size, data } = encode(text, { ecc: "L", boostEcc: true, border: QUIET_ZONE });
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")));
  return html`<svg
    class="qr"
    role="img"
    aria-label=${label}
    viewBox="0 0 ${size} ${size}"
    shape-rendering="crispEdges"
  >
    <rect width=${size} height=${size} fill="white" />
    <path d=${squares.join("")} fill="black" />
  </svg>`;
}
