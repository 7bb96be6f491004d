// What `synod serve` sends to a class. On plain HTTP a browser has no service worker, so only its cache saves downloads.
import { expect, test } from "@playwright/test";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { DIST, findProgram, freePort, startRelay } from "../../relay/program.js";
import { shareText } from "../../relay/sharing.js";
import { open } from "../../workbench/workbench.js";

let relay, proxy;

test.beforeAll(() => {
  test.setTimeout(0); // Cargo may have to compile.
  return findProgram();
});
test.afterEach(async () => {
  proxy?.close();
  await relay?.stop();
});

/** Forwards a port to the server, as Docker does, and counts the server's bytes. */
async function forward(port = 0) {
  const traffic = { address: "", bytes: 0 };
  proxy = createServer((client) => {
    const server = connect(relay.port, "127.0.0.1").on("data", ({ length }) => (traffic.bytes += length));
    client.on("error", () => server.destroy()).pipe(server);
    server.on("error", () => client.destroy()).pipe(client);
  });
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  traffic.address = `http://127.0.0.1:${proxy.address().port}/`;
  return traffic;
}

test("a second visit to an exercise transfers less than 100 KB", { tag: "@long" }, async ({ browser }) => {
  relay = await startRelay({ page: DIST });
  const traffic = await forward();
  const context = await browser.newContext({ baseURL: traffic.address, serviceWorkers: "block" });
  const visit = async () => {
    const [page, before] = [await context.newPage(), traffic.bytes];
    await open(page, "python", "raft");
    await page.close();
    return traffic.bytes - before;
  };
  const [first, second] = [await visit(), await visit()];
  await context.close();
  console.log(`The first visit transfers ${first} bytes, and the second ${second}.`);
  expect(first).toBeLessThan(10_000_000);
  expect(second).toBeLessThan(100_000);
});

test("a link has the address that --public-address names, and opens there", async ({ page, browser }) => {
  const port = await freePort();
  relay = await startRelay({ page: DIST, args: ["--public-address", `127.0.0.1:${port}`] });
  const { address } = await forward(port);
  await page.goto(`${relay.address}#/editor?doc=notes`);
  await page.locator(".cm-content").fill("Quorums overlap");
  const link = await shareText(page);
  expect(link).toContain(`${address}#/`);
  const other = await browser.newPage({ serviceWorkers: "block" });
  await other.goto(link);
  await expect(other.locator(".cm-content")).toContainText("Quorums overlap");
  await Promise.all([page.close(), other.close()]);
});
