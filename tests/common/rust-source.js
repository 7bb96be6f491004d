import { expect } from "@playwright/test";
import { readRust } from "../../www/system/rust-files.js";

/** Checks that the page can fetch the Rust source. @param {import("@playwright/test").Page} page */
export async function expectRustSource(page) {
  const path = "src/protocol/kv/vector.rs";
  const fetchText = async (path) => (await fetch(new URL(path, document.baseURI))).text();
  expect(await page.evaluate(fetchText, path)).toBe(readRust(path));
}
