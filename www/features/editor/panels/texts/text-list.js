// The texts of this browser as the page lists them, and the ways to add or open one.

import { routeHash } from "../../../../run/links/route.js";
import { freeName, freeTitle, isSameTitle, listTexts, storedDocs } from "../../storage/catalog.js";
import { withoutTitle } from "../../storage/files/synod-file.js";
import { sharedDocs } from "../../storage/shares.js";
import { addressOf } from "./address.js";

/** @typedef {import("../../storage/files/synod-file.js").TextFile} TextFile */

export class TextList {
  /** @type {import("../../storage/catalog.js").ListedText[]} */
  all = [];
  /** The text that the page shows. @type {import("../../open-text.js").OpenText | null} */
  current = null;
  /**
   * The file or title to apply to a text once it has opened, and what to do then.
   * @type {Map<string, { file?: TextFile, title?: string, onOpen?: () => void }>}
   */
  arriving = new Map();

  /**
   * @param {Map<string, unknown>} background the texts that are open but not shown, and may not be stored yet
   * @param {() => void} onChange
   */
  constructor(background, onChange) {
    this.background = background;
    this.onChange = onChange;
  }

  /** @param {string} doc */
  titleOf(doc) {
    return doc === this.current?.doc
      ? this.current.title
      : (this.all.find((each) => each.doc === doc)?.title ?? doc);
  }

  async refresh() {
    const open = this.current;
    if (!open) return;
    const stored = await storedDocs().catch(() => [...this.all.map(({ doc }) => doc), ...sharedDocs()]);
    const all = await listTexts([...new Set([open.doc, ...stored, ...this.background.keys()])]);
    if (!open.isCurrent) return;
    this.all = all;
    this.onChange();
  }

  /**
   * Opens a new text, and returns its title. That gets a number if another text has it.
   * @param {string} preferred
   * @param {TextFile} [file] its content
   * @param {() => void} [onOpen]
   */
  async add(preferred, file, onOpen) {
    // Another tab may have added a text of this name. The words would be merged into that.
    await this.refresh();
    const title = freeTitle(preferred, this.all);
    const doc = freeName(title, this.all);
    this.arriving.set(doc, {
      file: file && withoutTitle(file),
      // A new text has nothing else by which the list would find it.
      title: title === doc && file ? undefined : title,
      onOpen,
    });
    location.hash = routeHash("editor", { doc });
    return title;
  }

  /**
   * Opens the text `doc`.
   * @param {string} doc
   * @param {TextFile} [file] merges into it once it is open
   * @param {() => void} [onOpen]
   */
  show(doc, file, onOpen) {
    if (doc === this.current?.doc) return;
    this.arriving.set(doc, { file: file && withoutTitle(file), onOpen });
    location.hash = addressOf(doc);
  }

  /**
   * Opens the text with that name, or creates it. If a renamed text still has the name as its address, the new text gets another address.
   * @param {string} name
   */
  openNamed(name) {
    const doc = this.all.find(({ title }) => isSameTitle(title, name))?.doc;
    if (doc) location.hash = addressOf(doc);
    else void this.add(name);
  }
}
