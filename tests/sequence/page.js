// What this part's tests of the page share.
import { openLesson } from "../common/runs.js";

/** @type {(page: import("@playwright/test").Page, lesson?: string, ms?: number) => Promise<void>} */
export const open = (page, lesson, ms) => openLesson(page, "sequence", lesson, ms);

/** @param {import("@playwright/test").Page} page the nodes' texts */
export const texts = (page) =>
  page.evaluate(() => {
    const { simulation, player } = window.synod;
    const nodes = player.frame().everyNode();
    return nodes.map((/** @type {any} */ { id }) => simulation.node(id).view.text);
  });

/** @param {import("@playwright/test").Page} page @param {number} node */
export const field = (page, node) => page.getByRole("textbox", { name: `Text of node ${node}` });
