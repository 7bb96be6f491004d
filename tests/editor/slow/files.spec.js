// Texts come in and go out: as files with their history, on paper, and as Markdown.
import { expect, test } from "@playwright/test";
import { readFileSync } from "node:fs";
import { getDocument } from "pdfjs-dist/legacy/build/pdf.mjs";
import {
  callOneself,
  choose,
  comment,
  converge,
  dropFile,
  openTab,
  opened,
  put,
  reload,
  select,
  stored,
  textOf,
  turnTo,
  watchErrors,
} from "../tabs.js";

/** @typedef {import("@playwright/test").Page} Page */

watchErrors();

/** @param {Page} page @param {string} kind @returns {Promise<{ name: string, bytes: Buffer }>} what is saved */
async function save(page, kind) {
  await choose(page, "Save as a file");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: kind }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

/** @param {Page} page @param {string} name @param {Buffer | string} content */
const openFile = (page, name, content) =>
  page
    .locator("#editor-file")
    .setInputFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });

test("a text goes to another device as a file, is edited on both, and merged back", async ({
  browser,
  baseURL,
}) => {
  test.slow();
  const [here, there] = await Promise.all([browser.newContext({ baseURL }), browser.newContext({ baseURL })]);
  const ann = await openTab(here, "minutes");
  await ann.getByLabel("Your name").fill("Ann");
  await ann.getByLabel("Your name").press("Enter");
  await put(ann, 0, "We met on Monday.");
  const { name, bytes } = await save(ann, ".synod");
  expect(name).toBe("minutes.synod");

  const bob = await openTab(there, "notes");
  const toneOf = (/** @type {Page} */ page) => page.evaluate(() => window.synod.editor.text.person.tone);
  await bob.evaluate((tone) => window.synod.editor.text.be({ name: "Ken", tone }), await toneOf(ann));
  await put(bob, 0, "Something else.");
  await stored(bob);
  await openFile(bob, name, bytes);
  await opened(bob, "minutes");
  await expect.poll(() => textOf(bob)).toBe("We met on Monday.");
  expect(await toneOf(bob)).not.toBe(await toneOf(ann));
  await put(bob, 17, " Bob was late.");
  await put(ann, 0, "Minutes. ");
  const back = await save(bob, ".synod");
  await openFile(ann, back.name, back.bytes);
  await expect.poll(() => textOf(ann)).toBe("Minutes. We met on Monday. Bob was late.");
  await expect(ann.locator("#notices")).toContainText("was merged into “minutes”");
  // What Ann wrote has her name there.
  await bob.getByRole("button", { name: "Versions" }).click();
  await expect(bob.locator("#editor-versions")).toContainText(/\d:\d\d\s+Ann/);
  // Ann wrote last, but without Bob's sentence before her eyes.
  await ann.getByRole("button", { name: "Versions" }).click();
  await ann.locator("#editor-versions button").first().click();
  await expect(ann.locator("#editor-past")).toHaveText("Minutes. We met on Monday.");
  // Bob's next file brings the name that he has chosen since.
  await bob.getByRole("button", { name: "Versions" }).click();
  await ann.getByRole("button", { name: "Back to now" }).click();
  await callOneself(bob, "Bob");
  await put(bob, 0, "Draft. ");
  await openFile(ann, name, (await save(bob, ".synod")).bytes);
  await expect(ann.locator("#editor-versions")).toContainText("Bob");
  await turnTo(bob, "notes");
  expect(await textOf(bob)).toBe("Something else.");
  await Promise.all([here.close(), there.close()]);
});

test("a text that left empty is recognised when it comes back", async ({ context, browser, baseURL }) => {
  const there = await browser.newContext({ baseURL });
  const [ann, bob] = [await openTab(context), await openTab(there)];
  await openFile(bob, "notes.synod", (await save(ann, ".synod")).bytes);
  await expect(bob.locator("#notices")).toContainText("was opened");
  await put(bob, 0, "Bob. ");
  await put(ann, 0, "Ann. ");
  const { name, bytes } = await save(bob, ".synod");
  expect(name).toBe("notes.synod");
  await openFile(ann, name, bytes);
  await converge([ann], "Ann. ", "Bob. ");
  await there.close();
});

test("a file is merged into its own text, not into a copy of that", async ({ context }) => {
  const page = await openTab(context, "minutes");
  await put(page, 0, "We met.");
  const { name, bytes } = await save(page, ".synod");
  await put(page, 7, " We left.");
  await choose(page, "Duplicate");
  await opened(page, "minutes (copy)");
  await put(page, 0, "Copied. ");
  await openFile(page, name, bytes);
  await opened(page, "minutes");
  expect(await textOf(page)).toBe("We met. We left.");
});

test("a damaged file is refused, and nothing changes", async ({ context }) => {
  const page = await openTab(context, "minutes");
  await put(page, 0, "whole");
  const { bytes } = await save(page, ".synod");
  bytes[Math.floor(bytes.length / 2)] ^= 1;
  await openFile(page, "minutes.synod", bytes);
  await expect(page.locator("#notices")).toContainText("was not opened. It is damaged");
  expect(await textOf(page)).toBe("whole");
  await expect(page.locator(".docs li")).toHaveCount(1);
});

test("a text is saved with the line ends of its file", async ({ context }) => {
  const page = await openTab(context);
  await openFile(page, "brief.txt", Buffer.from("Grüße\r\nJürgen"));
  await opened(page, "brief");
  expect(await textOf(page)).toBe("Grüße\nJürgen");
  const { bytes } = await save(page, "Plain text");
  expect(bytes.toString()).toBe("Grüße\r\nJürgen");
});

test("a file that is dropped on the text is inserted, and anywhere else it opens as a new text", async ({
  context,
}) => {
  const page = await openTab(context);
  await put(page, 0, "Typed.");
  await dropFile(page.locator("#editor-text .cm-content"), " Inserted.");
  await expect.poll(() => textOf(page)).toBe("Typed. Inserted.");
  await expect(page.getByLabel("Version of the text")).toBeEnabled();
  await page.getByLabel("Version of the text").press("Home");
  await dropFile(page.locator("#editor-past .cm-content"), "First.");
  await opened(page, "dropped");
  await dropFile(page.locator("#editor-docs"), "Second.");
  await opened(page, "dropped 2");
  expect(await textOf(page)).toBe("Second.");
  await turnTo(page, "notes");
  expect(await textOf(page)).toBe("Typed. Inserted.");
});

test("the whole text is printed, and nothing else", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, Array.from({ length: 300 }, (_, k) => `line number ${k + 1}`).join("\n"));
  const pdf = await getDocument({ data: new Uint8Array(await page.pdf({ format: "A4" })), verbosity: 0 })
    .promise;
  let words = "";
  for (let number = 1; number <= pdf.numPages; number++)
    for (const item of (await (await pdf.getPage(number)).getTextContent()).items)
      if ("str" in item) words += item.str + (item.hasEOL ? "\n" : "");
  expect(words.match(/line number \d+/g)).toHaveLength(300);
  expect(words.replaceAll(/line number \d+/g, "").trim()).toBe("");
  await expect(page.locator("#paper")).toHaveCount(0);
});

const HARM = `# Title

- one *two* [link](https://example.org/a)
- [bad](javascript:window.harm=1)
- a List<String> <!-- hidden -->stays

<img src=x onerror="window.harm=2"><script>window.harm=3</script><b id="editor-text" style="position:fixed">bold</b>
![far](https://example.org/picture.png)
`;

test("a printed preview includes its folded parts", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, "<details><summary>More</summary>folded</details>");
  await choose(page, "Preview");
  await expect(page.locator("#editor-preview details")).toBeVisible();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("#paper")).toContainText("folded", { useInnerText: true });
});

test("the preview shows Markdown, and markup in it does no harm", async ({ context }) => {
  const page = await openTab(context);
  /** @type {string[]} */
  const asked = [];
  page.on("request", (request) => void asked.push(request.url()));
  await put(page, 0, HARM);
  await choose(page, "Preview");
  const preview = page.locator("#editor-preview");
  await expect(preview.locator("h1")).toHaveText("Title");
  await expect(preview.getByRole("link", { name: "link" })).toHaveAttribute("href", "https://example.org/a");
  await expect(preview.getByRole("link", { name: "link" })).toHaveAttribute("rel", /noopener/);
  await expect(preview.locator("a", { hasText: "bad" })).not.toHaveAttribute("href", /.*/);
  await expect(preview.locator("img, script, [id], [style], [onerror]")).toHaveCount(0);
  await expect(preview.getByRole("link", { name: "far" })).toHaveCount(1);
  await expect(preview).toContainText("a List<String> stays");
  expect(await page.evaluate(() => "harm" in window)).toBe(false);
  expect(asked.filter((url) => url.includes("example.org"))).toEqual([]);
  await expect(page.locator("#editor-text .md-heading", { hasText: "Title" })).toHaveCount(1);
  const html = (await save(page, "Web page")).bytes.toString();
  expect(html).toContain("<h1");
  expect(html).not.toMatch(/onerror|<script|javascript:/);
  await put(page, 0, `${"- ".repeat(3000)}nested too deeply\n`);
  await expect(preview.locator("pre")).toContainText("nested too deeply");
});

test("an address opens by Ctrl+click, or from the box at the cursor", async ({ context }) => {
  const page = await openTab(context);
  await context.route("https://example.org/**", (route) => route.fulfill({ body: "there" }));
  await put(page, 0, "See https://example.org/a.");
  const [target] = await Promise.all([
    context.waitForEvent("page"),
    page.locator(".address").click({ modifiers: ["ControlOrMeta"] }),
  ]);
  await expect(target).toHaveURL("https://example.org/a");
  await page.bringToFront();
  await put(page, 0, "[Raft](https://example.org/Raft_(algorithm)), ");
  await select(page, 12);
  await expect(page.getByRole("link", { name: "Open link" })).toHaveAttribute(
    "href",
    "https://example.org/Raft_(algorithm)",
  );
});

test("texts are renamed, duplicated, and found again", async ({ context }) => {
  const page = await openTab(context, "draft");
  await put(page, 0, "the text");
  await choose(page, "Rename");
  await page.getByLabel("New name").fill("  ");
  await page.getByLabel("New name").press("Enter");
  await expect(page.locator("#dialog").getByRole("alert")).toHaveText("A text needs a name.");
  await page.getByLabel("New name").fill("Minutes");
  await page.getByLabel("New name").press("Enter");
  await expect(page.locator(".docs [aria-current]")).toHaveText("Minutes");
  await expect(page).toHaveTitle("Minutes – Synod");
  await choose(page, "Duplicate");
  await expect(page.locator(".docs a").first()).toHaveText("Minutes (copy)");
  await opened(page, "Minutes (copy)");
  await expect.poll(() => textOf(page)).toBe("the text");
  await put(page, 0, "Now ");
  // The name that was given up is free for another text, and the old link still leads to the old one.
  await page.getByLabel("Name of a text").fill("draft");
  await page.getByLabel("Name of a text").press("Enter");
  await expect(page.locator(".docs [aria-current]")).toHaveText("draft");
  await opened(page, "draft 2");
  await expect.poll(() => textOf(page)).toBe("");
  await page.getByRole("link", { name: "Minutes", exact: true }).click();
  await opened(page, "draft");
  await expect.poll(() => textOf(page)).toBe("the text");
  await expect(page.locator(".docs a").first()).toHaveText("Minutes");
  await reload(page);
  await expect(page.locator(".docs a").first()).toHaveText("Minutes");
});

test("a dialog that deletes has the focus on Cancel", async ({ context }) => {
  const page = await openTab(context);
  await put(page, 0, "dear");
  await choose(page, "Delete this text");
  await expect(page.getByRole("button", { name: "Cancel" })).toBeFocused();
  await page.keyboard.press("Enter");
  expect(await textOf(page)).toBe("dear");
});

test("the copied link says who can open it", async ({ context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const page = await openTab(context, "notes");
  await choose(page, "Copy the link");
  await expect(page.locator("#notices")).toContainText("other tabs of this browser");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(page.url());
});

test("the menu opens a file, and the text in another tab", async ({ context }) => {
  const page = await openTab(context, "minutes");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), choose(page, "Open a file")]);
  await chooser.setFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("chosen") });
  await opened(page, "a");
  const [other] = await Promise.all([context.waitForEvent("page"), choose(page, "Open a second tab")]);
  await opened(other, "a");
  await converge([page, other], "chosen");
});

test("a comment stays with its passage", async ({ context }) => {
  const [ann, bob] = [await openTab(context), await openTab(context)];
  await put(ann, 0, "We agreed on the budget.");
  await expect.poll(() => textOf(bob)).toContain("budget");
  await comment(ann, 17, 23, "Which <b>one</b>?");
  await select(ann, 19);
  await expect(ann.locator(".at-cursor")).toContainText("Which <b>one</b>?");
  await expect(bob.locator(".comments")).toContainText("Which <b>one</b>?");
  await put(bob, 0, "Minutes: ");
  await put(bob, 26, "!!", 1);
  const marked = (/** @type {Page} */ page) => page.locator("#editor-text .commented").allTextContents();
  await expect.poll(async () => (await marked(ann)).join("")).toBe("udget");
  await stored(ann);
  await reload(ann);
  await expect.poll(async () => (await marked(ann)).join("")).toBe("udget");
  await ann.getByRole("button", { name: "Delete the comment" }).click();
  await expect(ann.getByRole("button", { name: "Cancel" })).toBeFocused();
  await ann.getByRole("button", { name: "Delete", exact: true }).click();
  await expect(bob.locator(".comments")).toHaveCount(0);
  // A comment is not lost if its passage is deleted while it is typed.
  await select(ann, 0, 7);
  await ann.getByRole("button", { name: "Comment", exact: true }).click();
  await ann.getByLabel("Your comment").fill("Of which day?");
  await ann.mouse.click(2, 2); // This closes the dialog.
  await ann.getByRole("button", { name: "Comment", exact: true }).click();
  await expect(ann.getByLabel("Your comment")).toHaveValue("Of which day?");
  await put(bob, 0, "", 9);
  await converge([ann, bob]);
  await ann.getByRole("button", { name: "Save the comment" }).click();
  await expect(bob.locator(".comments")).toContainText(/no longer in the text.*Of which day/s);
});
