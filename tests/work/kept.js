// Reaches the store of a page.

import { readFileSync } from "node:fs";

export const started = (page) => page.waitForFunction(() => window.synod?.kept);

/** Calls a method of a kind's shelf. */
export async function call(page, kind, method, ...args) {
  await started(page);
  return page.evaluate(
    async ([kind, method, args]) => (await (await window.synod.kept()).shelfOf(kind))[method](...args),
    [kind, method, args],
  );
}

export const keptOf = (page, kind) => call(page, kind, "list");

/** Calls a function of backup.js. */
export async function all(page, name, ...args) {
  await started(page);
  return page.evaluate(async ([name, args]) => (await window.synod.kept())[name](...args), [name, args]);
}

/** The text of the file that an action saves. */
export async function savedBy(page, action) {
  const [download] = await Promise.all([page.waitForEvent("download"), action()]);
  return readFileSync(await download.path(), "utf8");
}

export const backupOf = async (page) => JSON.parse(await savedBy(page, () => all(page, "backUp")));

export async function deleteEverything(page) {
  await started(page);
  const erase = () => void window.synod.kept().then((kept) => kept.deleteEverything());
  await Promise.all([page.waitForEvent("load"), page.evaluate(erase)]);
}

/** A page of the context that needs little, and reads the store. */
export async function tabOf(context, address = "./#/six-ways") {
  const page = await context.newPage();
  await page.goto(address);
  await started(page);
  return page;
}

/** Stores items behind the page's back. Returns the stored keys of shared texts. */
export const putItems = (page, items = []) =>
  page.evaluate(async (items) => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const db = await done(indexedDB.open("synod-work"));
    const store = db.transaction("items", "readwrite").objectStore("items");
    for (const item of items) store.put(item, `${item.kind}/${item.id}`);
    return (await done(store.getAll())).filter(({ kind, json }) => kind === "shares" && json);
  }, items);
