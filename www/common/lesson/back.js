// The way back from a run that was built from a position.

import { parseRoute } from "../../run/links/route.js";

/** The pages that open built runs. A link may lead back to no other. */
const LABELS = new Map([
  ["position", "Back to the position"],
  ["quiz", "Back to the quiz"],
]);

/** Returns the words for going back to an address, or "" if no built run comes from there. @param {unknown} hash */
export const backLabel = (hash) =>
  (typeof hash === "string" && hash.startsWith("#/") && LABELS.get(parseRoute(hash).page)) || "";

/** Returns nothing for a lesson that was not built. @param {Lesson | null} lesson */
export function wayBack(lesson) {
  const hash = lesson?.built?.back;
  return hash ? { label: backLabel(hash), run: () => void (location.hash = hash) } : undefined;
}
