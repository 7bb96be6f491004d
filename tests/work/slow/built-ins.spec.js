// Code that is done on the page must pass the grader, so a check in the browser may have no built-in that Node's lacks.

import { expect, test } from "@playwright/test";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** Runs after the text of built-ins.js. */
const LIST = `
  freezeBuiltIns("");
  const namesIn = (path, object) =>
    Object.getOwnPropertyNames(object ?? 0).flatMap((name) => [
      path + "." + name,
      ...(name === "prototype" || path === "Intl" ? namesIn(path + "." + name, object[name]) : []),
    ]);
  const names = [...STANDARD].flatMap((name) => namesIn(name, globalThis[name]));
  const result = JSON.stringify([...names, ...namesIn("TypedArray", Object.getPrototypeOf(Int8Array))]);`;

test("the grader has each built-in that a check in this browser has", async ({ page }) => {
  const code = readFileSync("www/exercises/runtime/built-ins.js", "utf8").replaceAll(/^export /gm, "") + LIST;
  const inWorker = (source) =>
    new Promise(
      (done) => (new Worker(URL.createObjectURL(new Blob([source]))).onmessage = ({ data }) => done(data)),
    );
  const browser = JSON.parse(await page.evaluate(inWorker, `${code} postMessage(result);`));
  const input = `import { writeFileSync } from "node:fs"; ${code} writeFileSync(1, result);`;
  const node = JSON.parse(
    execFileSync(process.execPath, ["--input-type=module"], { input, encoding: "utf8" }),
  );
  expect(browser).toContain("Set.prototype.difference");
  expect(browser.filter((name) => !node.includes(name))).toEqual([]);
});
