// Histories, judged and drawn: used as a person would.
import { expect, test } from "@playwright/test";
import { gzipSync } from "node:zlib";
import { EXAMPLES } from "../../../www/extras/histories/examples.js";
import { failOnErrors, openLesson } from "../../common/runs.js";
import { open, said, title } from "../page.js";

failOnErrors();

async function chooseExample(page, name) {
  await page.locator("#history-examples").click();
  await page.getByRole("menuitem", { name }).click();
}

test("an example shows both verdicts, and the menu lists the others", async ({ page }) => {
  await open(page, "stale");
  await expect(page.locator(".history-verdicts")).toContainText("Sequentially consistent");
  await chooseExample(page, EXAMPLES.find(({ name }) => name === "dekker").title);
  await expect(page.locator(".history-verdicts")).toContainText("Not sequentially consistent");
  await page.locator("#history-examples").click();
  await expect(page.getByRole("menuitem")).toHaveCount(EXAMPLES.length);
});

test("the drawing comes first, and menus lead to the other histories", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, "stale");
  await expect(page.locator(".history-drawing")).toBeInViewport({ ratio: 1 });
  const top = async (selector) => (await page.locator(selector).boundingBox()).y;
  expect(await top(".history-drawing")).toBeLessThan(await top(".history-verdicts"));
  await expect(page.locator(".history-legend")).toContainText("first point at which no order fits");
  await page.getByRole("link", { name: "Next example" }).click();
  await expect(page.locator("#history-examples")).toHaveText("First the new value, then the old one");
  await page.getByRole("button", { name: "Your history" }).click();
  await page.getByRole("menuitem", { name: "Paste or edit text" }).click();
  await expect(page.getByLabel("A history", { exact: true })).toBeFocused();
  await page.getByRole("button", { name: "Your history" }).click();
  const choosing = page.waitForEvent("filechooser");
  await page.getByRole("menuitem", { name: "Open a file" }).click();
  const buffer = Buffer.from("0 :invoke :write 1\n0 :ok :write 1\n");
  await (await choosing).setFiles({ name: "mine.txt", mimeType: "text/plain", buffer });
  await expect(page.locator(".history-verdicts")).toContainText("mine.txt: 1 operation");
});

test("the operation that cannot be placed is reported, and keys walk to the others", async ({ page }) => {
  await open(page, "stale");
  await expect(page.locator("#history-sentence")).toContainText("the register can only have been 2");
  await page.locator(".history-drawing").focus();
  await page.keyboard.press("ArrowRight");
  await expect(said(page)).toHaveText(
    "Bo: read (the register) → 1; called at 120 ms, returned at 160 ms. It fits no order.",
  );
  await page.keyboard.press("ArrowUp");
  await expect(said(page)).toContainText("Ada: write 2");
  await expect(said(page)).toContainText("Number 2 in the order");
  await page.keyboard.press("Home");
  await expect(said(page)).toContainText("Ada: write 1");
});

test("the pointer finds an operation, and the user can choose another key", async ({ page }) => {
  await open(page, "map");
  await expect(title(page)).toHaveText("Not linearizable");
  await page.getByLabel("Key", { exact: true }).selectOption("y");
  await expect.poll(() => page.evaluate(() => window.synod.histories.order)).toEqual([1, 3, 5]);
  const box = await page.locator(".history-drawing canvas").boundingBox();
  const place = await page.evaluate(() => {
    const { drawing } = window.synod.histories;
    return { x: drawing.x(20), y: drawing.y(1) };
  });
  await page.mouse.move((box?.x ?? 0) + place.x, (box?.y ?? 0) + place.y);
  await expect(said(page)).toContainText("Bo: put 5 (y)");
});

test("a scenario is run for its history, and a file can be opened", async ({ page }) => {
  await open(page, "overlap");
  const scenario = { protocol: "raft", clients: { count: 2 }, until_ms: 2000 };
  await page.locator("#histories input[type=file]").setInputFiles({
    name: "run.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify(scenario)),
  });
  await expect(page.locator(".history-verdicts")).toContainText("run.json");
  await expect(page.locator(".history-verdicts")).toContainText("on a key-value map");
  await expect(title(page)).toHaveText("Linearizable");
});

test("the history.edn of a Jepsen test is judged, also in UTF-16 and as another model", async ({ page }) => {
  await open(page, "stale");
  // The same process acquires a lock twice.
  const stages = ["invoke", "ok", "invoke", "ok"];
  const maps = stages.map((type) => `{:type :${type}, :f :acquire, :value nil, :process 0}`);
  const text = `[${maps.join("\r\n")}]`;
  await page.locator("#histories input[type=file]").setInputFiles({
    name: "history.edn",
    mimeType: "application/edn",
    buffer: Buffer.from(`\ufeff${text}`, "utf16le"),
  });
  await expect(page.locator(".history-verdicts")).toContainText("history.edn: 2 operations");
  await expect(title(page)).toHaveText("Not linearizable");
  await page.locator(".history-form summary").click();
  await page.getByLabel("Model", { exact: true }).selectOption("reentrant_mutex");
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("Linearizable");
  // The options also apply to a file that is too long for the text field.
  await page.getByLabel("Model", { exact: true }).selectOption("semaphore");
  await page.getByLabel("Initial value or permits").fill("1");
  await page.getByLabel("Linearizability only").check();
  await page.locator("#histories input[type=file]").setInputFiles({
    name: "long.edn",
    mimeType: "application/edn",
    buffer: Buffer.from(text.padEnd(300_000)),
  });
  await expect(title(page)).toHaveText("Not linearizable");
  await page.getByLabel("Initial value or permits").fill("2");
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("Linearizable");
  await expect(page.locator(".history-verdicts p")).toHaveText(
    "long.edn: 2 operations by 1 process on a semaphore.",
  );
  await expect(page.locator("header .history-notes")).toContainText("set the initial value to 2");
});

test("an invalid history is refused, shows no other one, and can be opened again when it is mended", async ({
  page,
}) => {
  await open(page, "stale");
  const input = page.locator("#histories input[type=file]");
  const give = (/** @type {string} */ text) =>
    input.setInputFiles({ name: "mine.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await give("");
  await expect(title(page)).toHaveText("Not judged: it has no operations of clients");
  await give("nonsense");
  await expect(title(page)).toHaveText("This history cannot be judged");
  await expect(page.locator("#history-sentence")).toContainText("found nonsense, expected a history");
  await expect(page.locator(".history-view")).toBeHidden();
  await expect(page.locator("#history-examples")).toHaveText("Examples");
  // A browser says nothing of a file that is chosen again, unless the choice was taken back.
  expect(await input.inputValue()).toBe("");
  await give(JSON.stringify({ protocol: "chubby" }));
  await expect(page.locator("#history-sentence")).toHaveText(
    /^protocol: found "chubby", expected paxos, raft, .* or custom\.$/,
  );
  await give(JSON.stringify({ version: 1, model: "register", operations: [] }));
  await expect(title(page)).toHaveText("Not judged: it has no operations of clients");
  await expect(page.locator(".history-verdicts")).not.toContainText("consistent");
  await chooseExample(page, "A stale read");
  await expect(page.locator(".history-view")).toBeVisible();
  await expect(page.locator("#history-sentence")).toContainText("the register can only have been 2");
});

test("a file can be dropped on the bar over the page too", async ({ page }) => {
  await open(page, "stale");
  const text = JSON.stringify({
    version: 1,
    model: "register",
    operations: Array.from({ length: 12 }, (_, k) => ({
      process: k,
      op: "write",
      value: k,
      call: 0,
      return: 9,
    })),
  });
  const prevented = await page.evaluate((content) => {
    const carried = new DataTransfer();
    carried.items.add(new File([content], "dropped.json"));
    const nav = /** @type {HTMLElement} */ (document.getElementById("nav"));
    const fallen = new DragEvent("drop", { dataTransfer: carried, bubbles: true, cancelable: true });
    return !nav.dispatchEvent(fallen);
  }, text);
  expect(prevented).toBe(true);
  await expect(page.locator(".history-verdicts")).toContainText("dropped.json: 12 operations");
  // Two digits and a word have no room together.
  expect(await page.evaluate(() => window.synod.histories.drawing.nameOf(11))).toBe("p11");
});

test("a run shows its own history, and goes on where it was", async ({ page }) => {
  await openLesson(page, "raft", undefined, 1500);
  const asked = await page.evaluate(() => window.synod.simulation.report().history.length);
  await page.getByRole("button", { name: "History as intervals" }).click();
  await expect(page.locator(".history-verdicts")).toContainText(`${asked} operations`);
  await page.goBack();
  await expect.poll(() => page.evaluate(() => window.synod.player?.now)).toBe(1500);
});

test("the session guarantees of a store are counted, and a breach is shown", async ({ page }) => {
  await openLesson(page, "kv");
  await page.evaluate(() =>
    window.synod.load({
      protocol: "kv",
      clients: { count: 4, workload: "blind" },
      options: { r: 1, w: 1 },
      script: [{ at_ms: 300, do: "partition", groups: [[0, 1]] }],
      until_ms: 2000,
    }),
  );
  await page.evaluate(() => {
    window.synod.player.pause();
    window.synod.player.seek(1500);
  });
  await page.getByRole("button", { name: "History as intervals" }).click();
  await expect(page.locator(".history-sessions li")).toHaveCount(4);
  await expect(title(page)).toContainText("Session guarantees are broken");
  await page.getByRole("button", { name: "Show the first" }).first().click();
  await expect(said(page)).toContainText("After client");
});

test("a replicated text promises no single copy, and is not judged as if it did", async ({ page }) => {
  await openLesson(page, "sequence", undefined, 1500);
  await page.getByRole("button", { name: "History as intervals" }).click();
  await expect(title(page)).toHaveText("Not judged: this system promises no single copy");
  const verdicts = page.locator(".history-verdicts");
  await expect(verdicts).toContainText("on copies that may differ");
  await expect(verdicts).not.toContainText("onsistent");
  await expect(page.locator("#histories .good")).toHaveCount(0);
});

test("a guarantee that nothing put to the test is not said to be held", async ({ page }) => {
  await openLesson(page, "kv", undefined, 1e6);
  await page.getByRole("button", { name: "History as intervals" }).click();
  await expect(title(page)).toHaveText("Not judged");
  await expect(page.locator(".history-sessions li")).toHaveText(
    Array(4).fill(/○ [a-z ]+\s+Not tested in this history\./),
  );
  await expect(page.locator("#histories .good")).toHaveCount(0);
});

test("the text below is that of the history above, wherever it comes from", async ({ page }) => {
  const field = page.getByLabel("A history", { exact: true });
  const judgeIt = () => page.getByRole("button", { name: "Check it" }).click();
  await page.goto("./#/histories");
  await expect(title(page)).toHaveText("Not linearizable");
  expect(JSON.parse(await field.inputValue()).model).toBe("register");
  const file = JSON.stringify({ version: 1, model: "register", operations: [] });
  await page
    .locator("#histories input[type=file]")
    .setInputFiles({ name: "mine.json", mimeType: "application/json", buffer: Buffer.from(file) });
  await expect(title(page)).toHaveText("Not judged: it has no operations of clients");
  await expect(field).toHaveValue(file);
  await openLesson(page, "raft", undefined, 1500);
  const { history, model } = await page.evaluate(() => window.synod.simulation.report());
  await page.getByRole("button", { name: "History as intervals" }).click();
  const verdicts = page.locator(".history-verdicts");
  await expect(verdicts).toContainText(`${history.length} operations`);
  expect(JSON.parse(await field.inputValue())).toEqual({ history, model });
  await page.locator(".history-form summary").click();
  // The input and not judged does not stay behind either.
  await field.fill("nothing of the kind");
  await chooseExample(page, "A stale read");
  await expect(page.locator("#history-sentence")).toContainText("the register can only have been 2");
  expect(JSON.parse(await field.inputValue()).operations).toHaveLength(4);
  await page.goBack();
  await expect(verdicts).toContainText(`${history.length} operations`);
  await judgeIt();
  await expect(verdicts).toContainText("Your history");
  await expect(verdicts).toContainText(`${history.length} operations`);
  // From a link alone.
  await page.goBack();
  await openLesson(page, "raft", undefined, 1500);
  await page.getByRole("button", { name: "History as intervals" }).click();
  await expect(page).toHaveURL(/#\/histories\?run=/);
  await page.reload();
  await expect(verdicts).toContainText(`${history.length} operations`);
  expect(JSON.parse(await field.inputValue())).toEqual({ history, model });
});

test("each of the operations that cannot be right together is a step away", async ({ page }) => {
  await open(page, "torn");
  const next = page.getByRole("button", { name: "Next conflicting" });
  const step = page.locator(".history-tools output");
  await expect(step).toHaveText("2 in conflict");
  for (const [words, place] of /** @type {const} */ ([
    [/It fits no order/, "1 of 2 in conflict"],
    [/It conflicts with/, "2 of 2 in conflict"],
    [/It fits no order/, "1 of 2 in conflict"],
  ])) {
    await next.click();
    await expect(said(page)).toHaveText(words);
    await expect(step).toHaveText(place);
  }
  await page.getByRole("button", { name: "Previous conflicting" }).click();
  await expect(step).toHaveText("2 of 2 in conflict");
});

test("an example that is not there is reported, and what is shown stays", async ({ page }) => {
  await page.goto("./#/histories?lesson=foo");
  await expect(page.locator("#notices")).toContainText("There is no example “foo” here.");
  await expect(title(page)).toHaveText("Not linearizable");
  await open(page, "queue");
  await page.goto("./#/histories?lesson=constructor");
  await expect(page.locator("#notices")).toContainText("There is no example “constructor” here.");
  await expect(page.locator(".history-verdicts")).toContainText("A lock with its queue");
  await expect(page).toHaveURL(/#\/histories\?lesson=queue$/);
});

test("of ten thousand operations those in sight are drawn", async ({ page }) => {
  await open(page, "overlap");
  const big = await page.evaluate(() => {
    const operations = Array.from({ length: 10_000 }, (_, n) => ({
      process: n % 50,
      op: n % 2 ? "get" : "put",
      key: `k${n % 20}`,
      call: n * 10,
      return: n * 10 + 400,
      ...(n % 2 ? { result: null } : { value: n }),
    }));
    return JSON.stringify({ version: 1, model: "map", operations });
  });
  await page.locator("#histories input[type=file]").setInputFiles({
    name: "big.json",
    mimeType: "application/json",
    buffer: Buffer.from(big),
  });
  await expect(page.locator(".history-verdicts")).toContainText("10,000 operations by 50 processes");
  await page.locator(".history-drawing").focus();
  await page.keyboard.press("ArrowRight");
  for (let k = 0; k < 12; k++) await page.keyboard.press("+");
  const drawn = await page.evaluate(() => {
    const { drawing } = window.synod.histories;
    const { first, last } = drawing.visibleRows();
    let count = 0;
    for (let row = first; row <= last; row++) count += drawing.visibleIntervals(row).length;
    return count;
  });
  expect(drawn).toBeGreaterThan(0);
  expect(drawn).toBeLessThan(1000);
});

test("a long history arrives whole in parts, and is drawn with few strokes", async ({ page }) => {
  await open(page, "overlap");
  const line = (k) => JSON.stringify({ process: 0, op: "write", value: k, call: 2 * k, return: 2 * k + 1 });
  const buffer = Buffer.from(Array.from({ length: 25_000 }, (_, k) => line(k)).join("\n"));
  await page.evaluate(() => {
    window.parts = [];
    window.Worker = class extends Worker {
      constructor(...given) {
        super(...given);
        this.addEventListener("message", ({ data }) => data.part && window.parts.push(data.part.length));
      }
    };
  });
  await page
    .locator("#histories input[type=file]")
    .setInputFiles({ name: "long.jsonl", mimeType: "text/plain", buffer });
  await expect(page.locator(".history-verdicts")).toContainText("25,000 operations");
  const { parts, isInOrder, drawn } = await page.evaluate(() => {
    const { drawing, judgement } = window.synod.histories;
    let drawn = 0;
    drawing.drawInterval = () => drawn++;
    drawing.draw();
    return {
      parts: window.parts,
      isInOrder: judgement.operations.every(({ call }, k) => call === 2 * k),
      drawn,
    };
  });
  expect([parts, isInOrder]).toEqual([[10_000, 10_000, 5000], true]);
  expect(drawn).toBeGreaterThan(100);
  expect(drawn).toBeLessThan(500);
});

test("among thousands of keys the user types one, and the broken ones are suggested", async ({ page }) => {
  await open(page, "overlap");
  const line = (k) =>
    JSON.stringify({
      process: 0,
      op: "get",
      key: `k${k}`,
      result: k === 7 ? 1 : null,
      call: 2 * k,
      return: 2 * k + 1,
    });
  const buffer = Buffer.from(Array.from({ length: 1500 }, (_, k) => line(k)).join("\n"));
  await page
    .locator("#histories input[type=file]")
    .setInputFiles({ name: "keys.jsonl", mimeType: "text/plain", buffer });
  const field = page.locator(".history-tools input");
  await expect(field).toHaveValue("k7");
  await expect(page.locator(".history-tools option")).toHaveCount(1);
  for (const [typed, shown] of [
    ["k1400", "k1400"],
    ["none", "k1400"],
    ["", null],
  ]) {
    await field.fill(typed);
    await field.press("Enter");
    expect(await page.evaluate(() => window.synod.histories.drawing.picture.key)).toBe(shown);
  }
  await expect(page.locator("#notices")).toContainText("This history has no key “none”.");
});

test("a narrower window keeps the time at the left edge", async ({ page }) => {
  await open(page, "map");
  const edge = () =>
    page.evaluate(() => {
      const { host, unit } = window.synod.histories.drawing;
      return host.scrollLeft * unit;
    });
  await page.evaluate(() => window.synod.histories.drawing.scale(20));
  const before = await edge();
  expect(before).toBeGreaterThan(10);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(edge).toBeCloseTo(before, 0);
});

test("no number of the order is painted over by the next operation", async ({ page }) => {
  await page.addInitScript(() => {
    /** @type {[kind: "number" | "tick", x: number, y: number, half: number][]} */
    const strokes = [];
    let [x, y] = [0, 0];
    const { clearRect, ellipse, lineTo } = CanvasRenderingContext2D.prototype;
    Object.assign(window, { strokes });
    Object.assign(CanvasRenderingContext2D.prototype, {
      // Of what is drawn again, nothing of before is there to be painted over.
      clearRect(/** @type {Parameters<typeof clearRect>} */ ...of) {
        strokes.splice(0);
        return clearRect.apply(/** @type {any} */ (this), of);
      },
      ellipse(/** @type {Parameters<typeof ellipse>} */ ...of) {
        if (of[3] === 8) strokes.push(["number", of[0], of[1], of[2]]);
        return ellipse.apply(/** @type {any} */ (this), of);
      },
      lineTo(/** @type {number} */ u, /** @type {number} */ v) {
        if (u === x && v === y + 12) strokes.push(["tick", u, y + 6, 0]);
        [x, y] = [u, v];
        return lineTo.call(/** @type {any} */ (this), u, v);
      },
    });
  });
  await open(page, "overlap");
  const operations = Array.from({ length: 250 }, (_, n) => {
    // Nine read what a tenth writes shortly before they are answered.
    const [round, process] = [Math.floor(n / 10), n % 10];
    const at = round * 40;
    return process === 9
      ? { process, op: "write", value: round, call: at + 33, return: at + 35 }
      : { process, op: "read", result: round, call: at, return: at + 36 };
  });
  await page.locator("#histories input[type=file]").setInputFiles({
    name: "dense.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify({ version: 1, model: "register", operations })),
  });
  await expect(page.locator(".history-verdicts")).toContainText("250 operations");
  await page.getByRole("button", { name: "Show all" }).click();
  const count = () =>
    page.evaluate(() => {
      /** @type {["number" | "tick", number, number, number][]} */
      const strokes = /** @type {any} */ (window).strokes;
      const numbers = strokes.filter(([kind]) => kind === "number").length;
      const over = strokes.filter(([kind, x, y], n) => {
        const before = strokes.slice(0, n);
        return (
          kind === "tick" &&
          before.some(([other, at, row, half]) => other === "number" && row === y && Math.abs(at - x) < half)
        );
      }).length;
      return { numbers, over };
    });
  await expect.poll(async () => (await count()).numbers).toBeGreaterThan(5);
  expect((await count()).over).toBe(0);
});

test("a search can be stopped", async ({ page }) => {
  await open(page, "overlap");
  // A worker that is never heard of again.
  await page.route("**/check-worker.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: "" }),
  );
  await page.locator(".history-form summary").click();
  await page.getByRole("button", { name: "Check it" }).click();
  await expect(title(page)).toHaveText("Checking …");
  await page.getByRole("button", { name: "Stop" }).click();
  await expect(title(page)).toHaveText("Stopped");
  await expect(page.getByRole("button", { name: "Stop" })).toHaveCount(0);
});

test("a pasted history survives a reload", async ({ page }) => {
  await open(page, "overlap");
  const text = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t7\n";
  await page.locator(".history-form summary").click();
  const field = page.locator("#histories textarea");
  await field.fill(text);
  await page.reload();
  await expect(field).toHaveValue(text);
  await expect(page.locator("#histories")).toContainText("Nobody ever wrote 7");
});

test("the page says what was assumed, and shows a file's text as text", async ({ page }) => {
  await open(page, "overlap");
  await page.locator(".history-form summary").click();
  const judge = async (/** @type {string} */ text) => {
    await page.getByLabel("A history", { exact: true }).fill(text);
    await page.getByRole("button", { name: "Check it" }).click();
  };
  const summary = page.locator("#history-sentence");
  await judge("0 :invoke :read nil\n0 :ok :read {0 60, 1 30}");
  await expect(page.locator(".history-notes")).toContainText("The total is taken to be 90");
  await judge("0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :fail :read nil");
  await expect(title(page)).toHaveText("Not judged");
  await expect(title(page)).not.toHaveClass("good");
  await expect(summary).toContainText("No read succeeded");
  const broadcast = "0 :invoke :broadcast 1\n0 :ok :broadcast 1\n1 :invoke :read nil\n1 :ok :read []\n";
  await judge(broadcast);
  await expect(title(page)).toHaveText("Not eventually consistent");
  await expect(summary).toContainText("is lost");
  await judge(`${broadcast}1 :invoke :read nil\n1 :ok :read [1]`);
  await expect(title(page)).toHaveText("Eventually consistent");
  await judge('0 :invoke :read nil\n0 :ok :read "<b>a</b>\\u202e\\u0007"');
  await expect(summary).toContainText("Nobody ever wrote <b>a</b>\\u{202e}\\u{7}");
});

test("notes name what a scenario has skipped, and the options that are still set", async ({ page }) => {
  await page.goto("./#/histories");
  const give = (text) =>
    page
      .locator("#histories input[type=file]")
      .setInputFiles({ name: "mine", mimeType: "text/plain", buffer: Buffer.from(text) });
  const notes = page.locator(".history-notes");
  const get = (at_ms) => ({ at_ms, do: "request", client: 0, op: { get: "x" } });
  await give(JSON.stringify({ version: 2, protocol: "raft", script: [get(900), get(901), get(9000)] }));
  await expect(notes).toContainText("at 901 ms had no effect");
  await expect(notes).toContainText("before 1 entry of its script");
  await page.locator("#histories input[name=initial]").evaluate((field) => (field.value = "100"));
  await give("0 :invoke :read nil\n0 :ok :read nil");
  await expect(notes).toContainText("Your options set the initial value to 100");
});

test("a long packed history opens on the operations that prove its violation", async ({ page }) => {
  const done = (process, op) => `${process} :invoke ${op}\n${process} :ok ${op}\n`;
  const writes = (from) => Array.from({ length: 300 }, (_, n) => done(n % 30, `:write ${from + n}`)).join("");
  const stale = ":nemesis :info :kill nil\n29 :invoke :read nil\n29 :ok :read 285\n";
  const buffer = gzipSync(writes(0) + stale + writes(300));
  await open(page, "stale");
  await page.locator("#histories input[type=file]").setInputFiles({ name: "h.gz", mimeType: "", buffer });
  await expect(page.locator(".history-evidence li")).toHaveText([
    /write 285 .* It wrote the value/,
    /write 299 .* It is the last confirmed write/,
    /read returned 285, during kill/,
  ]);
  const seen = await page.evaluate(() => {
    const { drawing, evidence } = window.synod.histories;
    return evidence.excerpt.map(({ operation }) => {
      const { row, call, end } = drawing.intervals[operation];
      const [left, right] = [drawing.x(call), drawing.x(end)];
      const isInView =
        left > drawing.left && right < drawing.host.clientWidth && drawing.y(row) > drawing.top;
      return [row, isInView && right - left > 10];
    });
  });
  expect(seen).toEqual([0, 1, 1].map((row) => [row, true]));
});
