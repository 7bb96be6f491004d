// Restores a past version, and asks first if that would remove text by others. The question shows what each
// answer would give.

import { openDialog } from "../../../../lib/dialog.js";
import { html, nothing } from "../../../../lib/dom.js";
import { listed, shortened } from "../../../../lib/format.js";
import { notice } from "../../../../lib/notices.js";
import { differencesOf } from "../../codemirror/marks/differences.js";
import { readVersion } from "../../model/version-vector.js";

/** @import { OpenText } from "../../open-text.js" */
/** @import { SharedText } from "../../shared-text.js" */
/** @typedef {import("../../restore/losses.js").Loss} Loss */

const EXCERPT_MAX = 240;
/** So many letters are shown on each side of a difference between the two answers. */
const CONTEXT = 60;

/**
 * @param {OpenText} open
 * @param {Uint8Array} version
 * @param {Uint8Array} seen the restore always keeps text that others wrote after this version
 */
export function askToRestore(open, version, seen) {
  const { text } = open;
  let losses = text.restores.preview(version, seen);
  if (losses.length === 0) return restore(open, version, seen, []);
  let hasGrown = false;
  openDialog("Restore this version", (close, redraw) => {
    const choose = (/** @type {boolean} */ keeps) => () => {
      if (!open.isCurrent) return close();
      // While the question is open, an undo or a restore elsewhere may bring back more words that would be removed.
      const asked = losses;
      losses = text.restores.preview(version, seen);
      hasGrown = losses.some(
        (loss) => sizeOf(loss) > sizeOf(asked.find((it) => it.person.id === loss.person.id)),
      );
      if (hasGrown && !keeps) return redraw();
      close();
      restore(open, version, seen, keeps ? losses : []);
    };
    const [kept, removed] = [rangesOf(losses), []].map((it) => text.restores.tryOut(version, seen, it).words);
    const differences = differencesOf(kept, removed);
    const ofKept = differences.map(({ fromA, toA }) => ({ from: fromA, to: toA }));
    const ofRemoved = differences.map(({ fromB, toB }) => ({ from: fromB, to: toB }));
    return html`<h1>Keep what <bdi>${namesOf(losses)}</bdi> wrote?</h1>
      <p>This version does not have these words. You can undo either choice.</p>
      <div class="restore-losses">${losses.map((loss) => drawLoss(loss, losses.length > 1))}</div>
      <div class="restore-outcomes">
        ${drawOutcome("If you keep their text", kept, ofKept)}
        ${drawOutcome("If you remove their text", removed, ofRemoved)}
      </div>
      ${hasGrown ? html`<p class="wrong" role="alert">More words have just arrived. Choose again.</p>` : nothing}
      <div class="actions">
        <button class="primary" @click=${choose(true)}>Restore and keep their text</button>
        <button class="danger" @click=${choose(false)}>Restore and remove their text</button>
        <button autofocus @click=${close}>Cancel</button>
      </div>`;
  });
}

/** @param {Loss} [loss] */
const sizeOf = (loss) => loss?.ranges.reduce((size, { from, to }) => size + to - from, 0) ?? 0;

/** @param {Loss[]} losses */
const rangesOf = (losses) => losses.flatMap(({ ranges }) => ranges);

/** @param {Loss[]} losses */
const namesOf = (losses) => listed(losses.map(({ person }) => person.name));

/** @param {Loss} loss @param {boolean} isNamed */
const drawLoss = ({ person, words }, isNamed) =>
  html`${isNamed ? html`<p class="soft"><bdi>${person.name}</bdi></p>` : nothing}
    <blockquote class="quote" dir="auto">${shortened(words.trim(), EXCERPT_MAX)}</blockquote>`;

/**
 * The text after one answer, around the ranges in which it differs from the other.
 * @param {string} title
 * @param {string} words
 * @param {import("../../model/passages.js").Range[]} ranges
 */
function drawOutcome(title, words, ranges) {
  const marked = ranges.map(({ from, to }, k) => {
    const before = abridged(words.slice(ranges[k - 1]?.to ?? 0, from), k > 0, true);
    return html`${before}<mark>${abridged(words.slice(from, to), true, true)}</mark>`;
  });
  const rest = abridged(words.slice(ranges.at(-1)?.to ?? 0), true, false);
  return html`<figure>
    <figcaption class="soft">${title}</figcaption>
    <blockquote class="quote" dir="auto" tabindex="0">${marked}${rest}</blockquote>
  </figure>`;
}

/**
 * Leaves only the start of a long passage, or its end, or both. It cuts between words.
 * @param {string} words
 * @param {boolean} keepsStart
 * @param {boolean} keepsEnd
 */
function abridged(words, keepsStart, keepsEnd) {
  const letters = [...words];
  if (letters.length <= 2 * CONTEXT) return words;
  const start = letters
    .slice(0, CONTEXT)
    .join("")
    .replace(/\s\S*$/, "");
  const end = letters
    .slice(-CONTEXT)
    .join("")
    .replace(/^\S*\s/, "");
  return `${keepsStart ? `${start} ` : ""}…${keepsEnd ? ` ${end}` : ""}`;
}

/** The names of those who have written in other editors since a version. @param {SharedText} text @param {Uint8Array} version */
function othersSince(text, version) {
  const known = readVersion(version);
  const names = [...readVersion(text.replica.version())]
    .filter(([replica, count]) => replica !== text.name && count > (known.get(replica) ?? 0))
    .map(([replica]) => text.author(replica).name);
  return [...new Set(names)];
}

/**
 * @param {OpenText} open
 * @param {Uint8Array} version
 * @param {Uint8Array} seen
 * @param {Loss[]} kept
 */
function restore(open, version, seen, kept) {
  const { text, view, history } = open;
  if (!view) return;
  history?.close();
  const others = othersSince(text, seen);
  const patches = text.revert(version, seen, rangesOf(kept));
  open.showOwn(patches);
  view.focus();
  const meantime = others.length > 0 ? ` What ${listed(others)} wrote in the meantime is still there.` : "";
  if (patches.length === 0)
    notice(`There was nothing ${kept.length > 0 ? "else " : ""}to restore.${meantime}`);
  else notice(`The version is restored.${meantime} You can undo this.`);
}
