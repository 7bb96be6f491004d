// The page "Check your Raft", and the report of `synod check --html`.
import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { barriersIn } from "../../common/barriers.js";
import { failOnErrors } from "../../common/runs.js";
import { findProgram } from "../../relay/program.js";

failOnErrors();

const EXAMPLE = readFileSync("examples/raft.log", "utf8");
const FINDING = "Node 0 leads term 3, and commits entry 2 of term 1 by counting copies";
const headlineIn = (page) => page.locator(".recording-page .story h1:visible");

test("Raft's home leads to the page, whose example opens at its finding", async ({ page }) => {
  await page.goto("/#/six-ways");
  await page.locator('#six-ways a[href="#/raft-log"]').dispatchEvent("click");
  await expect(page.getByRole("group", { name: "The code in Go" })).toContainText("Unlock()");
  await page.getByRole("link", { name: "See an example with a bug" }).click();
  await expect(headlineIn(page)).toHaveText(FINDING);
  await expect(page.locator("[aria-current=true] code")).toHaveText(EXAMPLE.split("\n")[28]);
  await expect(page.getByRole("button", { name: /^(Follow|Timeline)$/ })).toHaveCount(0);
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await expect(headlineIn(page)).toHaveText("Node 1 adds entry 2");
  await page.goBack();
  await expect(page.getByRole("heading", { name: "Check your Raft" })).toBeVisible();
});

test("a pasted log and several files are checked without a request, and their text stays text", async ({
  page,
}) => {
  await page.goto("/#/raft-log");
  const posted = [];
  page.on("request", (request) => request.method() !== "GET" && posted.push(request.url()));
  await page.getByRole("textbox", { name: "Your log" }).fill(EXAMPLE + EXAMPLE);
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await expect(page.locator("#raft-log [role=alert]")).toContainText("go test -run");

  const marked = EXAMPLE.replaceAll(/(?<="(node|vote)":)0/g, '"<img src=x>"').replace(
    "applies",
    "<img src=y>",
  );
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", text);
    dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  }, marked);
  await expect(headlineIn(page)).toHaveText(FINDING.replace("0", "<img src=x>"));
  await expect(page.locator("[aria-current=true] + li samp")).toHaveText("node 0 <img src=y> x=2");
  await page.getByRole("button", { name: "Details" }).click();
  await expect(page.getByRole("group", { name: "Details" })).toContainText("state-machine-safety");
  await expect(page.locator("#raft-log :is(img, image)")).toHaveCount(0);
  expect(await barriersIn(page)).toEqual([]);

  const fileOf = (node) => ({
    name: `n${node}.log`,
    mimeType: "text/plain",
    buffer: Buffer.from(
      EXAMPLE.split("\n")
        .filter((line) => line.includes(`"node":${node}`))
        .join("\n"),
    ),
  });
  await page.locator("#raft-log input[type=file]").setInputFiles([0, 1, 2].map(fileOf));
  await expect(page.locator("#raft-log .story p")).toContainText("At n0.log:10.");
  expect(posted).toEqual([]);
});

test("the report of a log plays it", async ({ page }, info) => {
  const file = info.outputPath("report.html");
  expect(spawnSync(await findProgram(), ["check", "examples/raft.log", "--html", file]).status).toBe(1);
  await page.goto(pathToFileURL(file).href);
  await expect(headlineIn(page)).toHaveText(FINDING);
  await expect(page.getByRole("region", { name: "Report" })).toContainText("raft.log:29: commits-old-term");
});
