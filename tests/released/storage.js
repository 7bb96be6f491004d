// Fills a browser's storage as a release left it.
import { readFileSync } from "node:fs";

export const RELEASES = ["cb12141", "27b35a5c"];

const storeItems = (page, items) =>
  page.evaluate((items) => Object.entries(items).forEach((item) => localStorage.setItem(...item)), items);

/** Returns the address and the content of each stored text. */
export async function storeReleased(page, release) {
  const file = readFileSync(`tests/data/released/${release}/storage.json`, "utf8");
  const { texts, expected, databases, localStorage: items = {} } = JSON.parse(file);
  // A page of the same origin that opens no database.
  await page.goto("./icon.svg");
  await page.evaluate(store, databases);
  await storeItems(page, items);
  return texts ? Object.entries(texts) : (expected?.texts ?? []).map(({ doc, text }) => [doc, text]);
}

/** Like `storeReleased`, for the files from 4fefe6d5 on. They list what the earlier files have by name. */
export async function storeListed(page, { indexedDB = [], localStorage: items = {} }) {
  const byName = (list, convert) => Object.fromEntries(list.map((item) => [item.name, convert(item)]));
  const storeOf = ({ indexes, records, keys, ...options }) => ({
    ...options,
    indexes: indexes.map(([name, keyPath]) => ({ name, keyPath })),
    rows: records.map((value, k) => ({ key: keys?.[k], value })),
  });
  await page.goto("./icon.svg");
  await page.evaluate(
    store,
    byName(indexedDB, ({ version, stores }) => ({ version, stores: byName(stores, storeOf) })),
  );
  await storeItems(page, items);
}

/**
 * Makes the databases as the released version left them. Runs in the page.
 * @param {Record<string, { version: number, stores: Record<string, any> }>} databases
 */
async function store(databases) {
  /** @type {(value: any) => any} */
  const revive = (value) => {
    if (value === null || typeof value !== "object") return value;
    const base64 = value.$bytes ?? value.$buffer;
    if (base64 !== undefined) {
      const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      return "$bytes" in value ? bytes : bytes.buffer;
    }
    if (Array.isArray(value)) return value.map(revive);
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, revive(part)]));
  };
  for (const [name, { version, stores }] of Object.entries(databases)) {
    await new Promise((resolve, reject) => {
      const opening = indexedDB.open(name, version);
      opening.onupgradeneeded = () => {
        for (const [kind, { keyPath, autoIncrement, indexes, rows }] of Object.entries(stores)) {
          const made = opening.result.createObjectStore(kind, { keyPath, autoIncrement });
          for (const index of indexes) made.createIndex(index.name, index.keyPath);
          for (const { key, value } of rows) {
            if (keyPath === null) made.put(revive(value), key);
            else made.put(revive(value));
          }
        }
      };
      opening.onsuccess = () => {
        opening.result.close();
        resolve(undefined);
      };
      opening.onerror = () => reject(opening.error);
    });
  }
}
