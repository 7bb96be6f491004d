// What the user has typed in the lab, as a kind of work.

import { shortened } from "../../lib/format.js";
import { fieldsOf, isInteger } from "../../lib/unchecked.js";
import { Shelf } from "../../lib/work/shelf.js";
import { routeHash } from "../../run/links/route.js";

/**
 * `texts` only names it in lists: the steps make the texts again.
 * @typedef {{ algorithm: string, texts: string[], connected: boolean, steps: import("./trial.js").Step[] }} OwnText
 */

/** The lab has one text. Those that it has replaced are its earlier versions. */
export const OWN = "own";

/** @param {OwnText} own */
export const titleOf = ({ texts }) => `“${shortened([...new Set(texts)].filter(Boolean).join(" / "), 40)}”`;

/** @type {Shelf<OwnText>} */
export const labTexts = new Shelf({
  name: "lab",
  title: "Text lab",
  isPassing: true,
  gist: ({ steps }) => steps,
  read(value) {
    const { algorithm, texts, connected, steps } = /** @type {OwnText} */ (value);
    const isStep = (/** @type {unknown} */ step) => {
      const { at, index, text, letters, deliver } = fieldsOf(step);
      const isEdit = Array.isArray(letters) || (isInteger(index) && index >= 0 && typeof text === "string");
      return isInteger(deliver) || (isInteger(at) && at in texts && isEdit);
    };
    const isWhole = [2, 3].includes(texts.length) && steps.every(isStep);
    return isWhole ? { algorithm, texts: texts.map(String), connected: connected === true, steps } : null;
  },
  describe: (own) => ({ title: titleOf(own), detail: String(own.algorithm), href: routeHash("lab") }),
});
