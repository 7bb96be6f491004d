// Turns the HTML of a text into nodes. A text may contain any markup, so only harmless elements stay, without IDs, styles
// or scripts. Pictures from other sites become links, because the page loads nothing from other sites.

import DOMPurify from "dompurify";
import { inSlices } from "../../../../lib/tasks.js";
import { TAGS, blocksOf } from "./blocks.js";

const purifier = DOMPurify(window);
purifier.setConfig({
  ALLOWED_TAGS: TAGS,
  ALLOWED_ATTR: ["align", "alt", "dir", "href", "lang", "open", "src", "start", "title"],
  ALLOW_DATA_ATTR: false,
  ALLOW_ARIA_ATTR: false,
  RETURN_DOM_FRAGMENT: true,
});

/** All markup passes through this function. Its result is never written as HTML into the page. @param {string} html */
export function sanitise(html) {
  const fragment = /** @type {DocumentFragment} */ (/** @type {unknown} */ (purifier.sanitize(html)));
  for (const picture of fragment.querySelectorAll("img")) {
    const source = picture.getAttribute("src") ?? "";
    if (source.startsWith("data:image/")) continue;
    const link = document.createElement("a");
    if (/^https?:/i.test(source)) link.href = source;
    link.textContent = picture.alt || source;
    picture.replaceWith(link);
  }
  for (const link of fragment.querySelectorAll("a")) {
    link.target = "_blank";
    link.rel = "noopener noreferrer";
  }
  for (const block of fragment.querySelectorAll("p, li, h1, h2, h3, h4, h5, h6, td, th, blockquote"))
    if (!block.hasAttribute("dir")) block.setAttribute("dir", "auto");
  return fragment;
}

const HEAD = `<meta charset="utf-8"><meta name="viewport" content="width=device-width"><style>
body { max-width: 42rem; margin: 2rem auto; padding: 0 1rem; font: 1.1rem/1.6 Georgia, serif; }
pre { overflow: auto; } td, th { border: 1px solid; padding: 0.2em 0.6em; } table { border-collapse: collapse; }
</style>`;

/** @param {string} text in Markdown @param {string} title @returns {Promise<string>} a self-contained HTML page */
export async function pageOf(text, title) {
  const page = document.implementation.createHTMLDocument(title);
  page.head.insertAdjacentHTML("afterbegin", HEAD);
  for await (const { html } of inSlices(await blocksOf(text))) page.body.append(sanitise(html));
  return `<!doctype html>\n${page.documentElement.outerHTML}\n`;
}
