// Restores a past version, and asks first if that would remove text by others.

import { html } from "../../lib/dom.js";
import { listed } from "../../lib/format.js";
import { applyPatches } from "./editor-view.js";
import { freshReplicaName } from "./people.js";
import { lossesOf } from "./restores.js";
import { readVersion } from "./version.js";
import { openDialog } from "../../lib/dialog.js";
import { notice } from "../../lib/notices.js";
import { textReplica } from "../../wasm/text.js";

/**
 * @param {EditorPage} page
 * @param {Uint8Array} version
 * @param {Uint8Array} seen the restore always keeps text that others wrote after this version
 */
export function askToRestore(page, version, seen) {
  const { text } = page;
  if (!text) return;
  const nameOf = (/** @type {string} */ replica) => text.author(replica).name;
  const copy = textReplica(freshReplicaName());
  copy.applyQuietly(text.replica.encode());
  // A person writes as a new replica after each page load.
  const { writers, keeping } = lossesOf(copy, version, seen, (each) => text.people.isMe(text.author(each)));
  copy.free();
  if (writers.length === 0) return restore(page, version, seen);
  const names = listed([...new Set(writers.map(nameOf))]);
  openDialog("Restore this version", (close) => {
    const choose = (/** @type {Uint8Array} */ upTo) => () => {
      close();
      if (page.text === text) restore(page, version, upTo);
    };
    return html`<h1>Keep what <bdi>${names}</bdi> wrote?</h1>
      <p>They added text that is not in this version. You can undo either choice.</p>
      <div class="actions">
        <button class="primary" @click=${choose(keeping)}>Restore and keep their text</button>
        <button class="danger" @click=${choose(seen)}>Restore and remove their text</button>
        <button autofocus @click=${close}>Cancel</button>
      </div>`;
  });
}

/** The names of those who have written in other editors since a version. @param {SharedText} text @param {Uint8Array} version */
function othersSince(text, version) {
  const known = readVersion(version);
  const names = [...readVersion(text.replica.version())]
    .filter(([replica, count]) => replica !== text.name && count > (known.get(replica) ?? 0))
    .map(([replica]) => text.author(replica).name);
  return [...new Set(names)];
}

/** @param {EditorPage} page @param {Uint8Array} version @param {Uint8Array} seen */
function restore({ text, view, history }, version, seen) {
  if (!text || !view) return;
  history?.close();
  const others = othersSince(text, seen);
  const patches = text.revert(version, seen);
  applyPatches(view, patches, true);
  view.focus();
  const kept = others.length > 0 ? ` What ${listed(others)} wrote in the meantime is still there.` : "";
  if (patches.length === 0) notice(`There was nothing to restore.${kept}`);
  else notice(`The version is restored.${kept} You can undo this.`);
}
