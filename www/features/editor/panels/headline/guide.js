// The headline that leads through the sample: go offline, type in both editors, and merge.

import { Play, Plus, Wifi, WifiOff } from "lucide";
import { listed } from "../../../../lib/format.js";
import { isUnedited } from "../../storage/sample.js";
import { syncWords } from "../status/words.js";
import { playFirstMerge } from "./first-merge.js";

/** @import { OpenText } from "../../open-text.js" */

export const OPEN_TAB = "Open a second tab";

export class SampleGuide {
  /** Whether one of the two editors has been offline. */
  wasOffline = false;
  /** While the first merge plays, the sentence of its step. @type {string | null} */
  playing = null;

  /**
   * @param {() => OpenText[]} editors the page's own, and the second one once it has loaded
   * @param {import("../inside/look.js").InsideLook} inside
   * @param {{ openTab(): void, offerNewText(): void }} panes
   * @param {() => void} onChange
   */
  constructor(editors, inside, panes, onChange) {
    this.editors = editors;
    this.inside = inside;
    this.panes = panes;
    this.onChange = onChange;
  }

  /** Opens the look inside once, when the editors have merged what they typed apart. */
  update() {
    const [first, second] = this.editors();
    const isOffline = this.editors().some(({ text }) => !text.online);
    this.wasOffline ||= isOffline;
    if (this.inside.wasOpen || !this.wasOffline || isOffline || !first.view || !second) return;
    if (!this.awaitsMerge() && first.text.editedAt + second.text.editedAt > 0) this.inside.explain(false);
  }

  /** Whether the look inside has not opened yet, and one editor lacks edits of the other. */
  awaitsMerge() {
    const versions = this.editors().map(({ text }) => text.replica.version().join());
    return !this.inside.wasOpen && new Set(versions).size > 1;
  }

  /** @returns {import("./story.js").Story} */
  story() {
    const editors = this.editors();
    const [{ text, view }] = editors;
    const offline = editors.map(({ text }) => text).filter(({ online }) => !online);
    // Other tabs have editors too. The second editor of this page counts while it loads.
    const count = Math.max(2, text.others.length + 1);
    const headline =
      offline.length > 0
        ? `${listed(offline.map(({ person }) => person.name))} ${offline.length === 1 ? "is" : "are"} offline`
        : `${count === 2 ? "Two" : count} editors share one text`;
    if (this.playing) return { words: [headline, this.playing] };
    if (offline.length > 0) {
      const reconnect = () => offline.forEach((editor) => editor.setOnline(true));
      return {
        words: [headline, "Type in both editors, even at the same place. Then go online again."],
        next: { label: "Go online again", sign: Wifi, run: reconnect },
      };
    }
    const tab = count > 2 ? [] : [{ label: OPEN_TAB, run: () => this.panes.openTab() }];
    const isNew = isUnedited(text);
    if (this.wasOffline && !isNew) {
      const isInSync = syncWords(text).tone === "good" && !this.awaitsMerge();
      const all = count === 2 ? "Both" : `All ${count}`;
      return {
        words: [
          isInSync ? `${all} editors show the same text again` : "The editors are syncing",
          "The text is a CRDT: edits merge without a server.",
        ],
        links: [{ label: "Why this order?", run: () => this.inside.explain() }, ...tab],
        next: { label: "Start your own text", sign: Plus, run: () => this.panes.offerNewText() },
      };
    }
    const disconnect = () => {
      text.setOnline(false);
      view?.focus();
    };
    const goOffline = { label: "Go offline", sign: WifiOff, run: disconnect };
    return {
      words: [headline, "Take one offline, type in both, and watch the edits merge."],
      links: isNew ? [goOffline, ...tab] : tab,
      next: isNew
        ? { label: "Play a merge", sign: Play, run: () => this.play(), isDisabled: !editors[1]?.view }
        : goOffline,
    };
  }

  play() {
    const editors = this.editors().flatMap(({ text, view }) => (view ? [{ text, view }] : []));
    // The second half of a double click may come before the button is gone.
    if (editors.length < 2 || this.playing) return;
    this.inside.wasOpen = this.wasOffline = false;
    // The button goes away, and the next key belongs to the text. A phone would cover the second editor with its keyboard.
    if (!matchMedia("(pointer: coarse)").matches) editors[0].view.focus();
    void playFirstMerge(editors, (sentence) => {
      this.playing = sentence;
      this.onChange();
    });
  }
}
