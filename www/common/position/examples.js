// The ready positions, and what the link of a position names.

import listed from "../../content/positions.json" with { type: "json" };

/** @typedef {{ name: string, title: string, about: string, text: string, point?: string }} Example */

/** @type {Record<string, Example[]>} */
export const EXAMPLES = listed;

/**
 * Returns the text and the selected part of a link. A link without a position names the first example. Throws if
 * the example does not exist.
 * @param {string} protocol that has positions
 * @param {Partial<Pick<Route, "text" | "example" | "point">>} route
 */
export function linkedPosition(protocol, { text, example, point }) {
  if (typeof text === "string") return { text, point: point ?? "" };
  const found = EXAMPLES[protocol].find(({ name }) => name === (example ?? name));
  if (!found) throw new Error(`There is no example “${example}”.`);
  return { text: found.text, point: point ?? found.point ?? "" };
}
