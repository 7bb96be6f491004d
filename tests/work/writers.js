// A browser whose user works with whole texts: writes, duplicates, shares, saves, backs up and deletes them.

import { expect } from "@playwright/test";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { TextReplica, init } from "../../www/package/text-node.js";
import { button } from "../common/controls.js";
import { choose, opened, stored } from "../editor/tabs.js";
import { share } from "../relay/devices.js";
import { pressShare } from "../relay/sharing.js";
import { all, backupOf, call, keptOf, putItems } from "./kept.js";

await init();

/** The text of a .synod file. */
export const replicaOf = (bytes) =>
  TextReplica.decode(Buffer.from(JSON.parse(String(gunzipSync(bytes))).document, "base64"));

export class Writer {
  constructor(page) {
    this.page = page;
  }

  /** Starts a browser with an empty storage. */
  static async on(device) {
    const page = await device();
    await page.goto("./#/work");
    return new Writer(page);
  }

  /** Each text with its address, title and words, and whether the browser has keys for it. An unedited sample is left out. */
  async texts() {
    await all(this.page, "isStored");
    const keyed = (await putItems(this.page)).map(({ id }) => id);
    const read = async (entry) => {
      const { title, file } = await call(this.page, "texts", "pack", entry, false);
      const words = replicaOf(Buffer.from(file, "base64")).text();
      return { doc: entry.id, title, words, hasKeys: keyed.includes(entry.id) };
    };
    const texts = await Promise.all((await keptOf(this.page, "texts")).map(read));
    return texts.filter(({ words }) => !words.endsWith("- cheese\n- "));
  }

  /** The words of all texts, sorted. Those of a text with keys begin with "shared: ". */
  async contents() {
    return (await this.texts()).map(({ words, hasKeys }) => (hasKeys ? "shared: " : "") + words).sort();
  }

  /** Waits until the shown text is stored, and the relay has nothing more to send or to get. Returns its address. */
  async settled() {
    await this.page.waitForFunction(() => {
      const { current, host, texts } = window.synod.editor ?? {};
      const isBusy = ["connecting", "saving", "offline"].includes(current?.sharing.state?.status);
      const isShown = new URLSearchParams(location.hash.split("?")[1]).get("doc") === current?.doc;
      return current?.view && isShown && !host.hidden && texts.arriving.size === 0 && !isBusy;
    });
    await stored(this.page);
    return this.page.evaluate(() => window.synod.editor.doc);
  }

  async show(doc) {
    await this.page.evaluate((doc) => (location.hash = `#/editor?${new URLSearchParams({ doc })}`), doc);
    await opened(this.page, doc);
    await this.settled();
  }

  async showWork() {
    await this.page.evaluate(() => (location.hash = "#/work"));
    await expect(this.page.locator("main.work")).toBeVisible();
  }

  /** Adds words at the end of a text. Returns false if that is only to read. */
  async write(doc, words) {
    await this.show(doc);
    const hasWritten = await this.page.evaluate((insert) => {
      const { view, text } = window.synod.editor;
      if (!text.readOnly) view.dispatch({ changes: { from: view.state.doc.length, insert } });
      return !text.readOnly;
    }, words);
    await this.settled();
    return hasWritten;
  }

  /** Returns the address of the duplicate. */
  async duplicate(doc) {
    await this.show(doc);
    await choose(this.page, "Duplicate");
    await this.page.waitForFunction((doc) => window.synod.editor.doc !== doc, doc);
    return this.settled();
  }

  /** Returns the links. */
  async share(doc) {
    await this.show(doc);
    return share(this.page);
  }

  /** Returns the new links. */
  async replaceLinks(doc) {
    await this.show(doc);
    await pressShare(this.page);
    await button(this.page, "Replace the links").click();
    await this.page.locator("dialog .danger").click();
    await this.page.getByText("These are the new links.").waitFor();
    await button(this.page, "Close").click();
    return share(this.page);
  }

  /** Returns the address of the text that opens. */
  async openLink(link) {
    await this.page.goto(link);
    return this.settled();
  }

  /** Returns the .synod file. */
  async save(doc) {
    await this.show(doc);
    await choose(this.page, "Save as a file");
    const [download] = await Promise.all([
      this.page.waitForEvent("download"),
      this.page.getByRole("button", { name: "Text with its history" }).click(),
    ]);
    await this.settled();
    return readFileSync(await download.path());
  }

  /** Opens a .synod file on the page that is shown. Returns the text that it leads to, and whether there was a question. */
  async openFile(bytes, answer = "Cancel") {
    const { page } = this;
    await page.evaluate((bytes) => {
      window.isOpening = true;
      const file = new File([Uint8Array.from(bytes)], "text.synod");
      void window.synod.openFiles([file]).then(() => (window.isOpening = false));
    }, Array.from(bytes));
    await page.waitForFunction(() => !window.isOpening || document.querySelector("dialog[open]"));
    const wasAsked = await page.evaluate(() => window.isOpening);
    if (wasAsked) await button(page, answer).click();
    await page.waitForFunction(() => !window.isOpening);
    return { doc: await this.settled(), wasAsked };
  }

  backUp() {
    return backupOf(this.page);
  }

  /** Returns what the page says of it. */
  async restore(backup) {
    await this.showWork();
    const { words, left } = await all(this.page, "restore", backup, "backup.json");
    expect(left).toEqual([]);
    return words;
  }

  /** Deletes a text as "Your work" does. Returns a function that undoes that. */
  async remove(doc) {
    await this.showWork();
    const undo = await this.page.evaluateHandle(async (doc) => {
      const sections = await (await window.synod.kept()).listWork();
      const { things } = sections.find(({ name }) => name === "texts");
      return things.find(({ id }) => id === doc).remove();
    }, doc);
    return () => undo.evaluate((run) => run());
  }
}
