// Reads the colours of the style sheet for canvas drawing, which cannot use CSS variables.

/** The number of colours that epochs cycle through. */
export const TONES = 6;

/** Returns an epoch's colour index: 1 to TONES, or 0 for the neutral colour. @param {number} epoch */
export function toneOf(epoch) {
  return epoch > 0 ? ((epoch - 1) % TONES) + 1 : 0;
}

function readPalette() {
  const style = getComputedStyle(document.documentElement);
  const read = (/** @type {string} */ name) => style.getPropertyValue(`--${name}`).trim();
  return {
    paper: read("paper"),
    panel: read("panel"),
    ink: read("ink"),
    soft: read("soft"),
    faint: read("faint"),
    line: read("line"),
    grid: read("grid"),
    accent: read("accent"),
    good: read("good"),
    bad: read("bad"),
    /** Index 0 is the neutral colour. */
    tones: ["soft", ...Array.from({ length: TONES }, (_, place) => `t${place + 1}`)].map(read),
  };
}

/** @typedef {ReturnType<typeof readPalette>} Palette */

/** @type {Palette | null} */
let palette = null;

/** The colours of the current theme. */
export const currentPalette = () => (palette ??= readPalette());

/**
 * Calls the listener when the theme changes. By then `currentPalette` returns the new colours.
 * @param {() => void} listener
 */
export function onThemeChange(listener) {
  const forget = () => {
    palette = null;
    listener();
  };
  new MutationObserver(forget).observe(document.documentElement, { attributeFilter: ["data-theme"] });
}
