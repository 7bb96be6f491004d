// Whether a text holds words that it no longer shows. Everybody who gets the text gets those too.

import { hasEditedPosts } from "../model/comments/comments.js";
import { withTimeout } from "./text-store.js";
import { readWhole } from "./whole-text.js";

/**
 * Replacing, undoing, restoring and settling a conflict all delete letters, and a merged file brings its deletions along.
 * Versions, conflicts and the quotes of comments only repeat letters of the history. A single letter counts, because it
 * turns 400 into 900.
 * @param {import("./text").Parts<"replica" | "annotations">} text
 */
export const hidesWords = (text) => text.replica.removals().length > 0 || hasEditedPosts(text);

/**
 * The same for all that this browser has stored of a text. If one tab is offline, the others do not see what it deletes,
 * nor it what they delete. But each of them uploads its copy once the text is shared.
 * @param {string} doc
 */
export const storageHidesWords = (doc) => withTimeout(() => readWhole(doc, hidesWords)).catch(() => false);
