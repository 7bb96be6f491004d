// Reads the pages of the manual, for its tests.
import { readFileSync } from "node:fs";
import { filesBelow } from "../../www/system/files.js";

export const PAGES = [
  "README.md",
  ...filesBelow("docs")
    .filter((file) => file.endsWith(".md"))
    .map((file) => `docs/${file}`),
];

export const read = (page) => readFileSync(page, "utf8").replaceAll("\r\n", "\n");

/** A fenced block of code, also one that is indented in a list. */
const BLOCK = /^( *)```(\w*)\n(.*?)^\1```$/gms;

/** Returns a page without its fenced blocks. */
export const proseOf = (page) => read(page).replaceAll(BLOCK, "");

/** Returns the `language` and the `text` of each fenced block. */
export const blocksOf = (page) =>
  [...read(page).matchAll(BLOCK)].map(([, indent, language, text]) => ({
    language,
    text: text.replaceAll(new RegExp(`^${indent}`, "gm"), "").trimEnd(),
  }));
