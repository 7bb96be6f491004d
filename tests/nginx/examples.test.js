// The nginx configurations of examples/, with the real program behind them.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { withBrowser } from "../../tools/browser.js";
import { newKeys } from "../../www/lib/relay/keys.js";
import { setRelay } from "../../www/package/set-relay.js";
import { freePort, startRelay } from "../relay/program.js";
import { read, visit } from "../relay/visit.js";
import { shareText } from "../relay/sharing.js";
import { startNginx } from "./nginx.js";

/** The rooms are random. One relay gets all of them less than once in a billion runs. */
const ROOMS = 32;

/** The relay trusts all pages on loopback. So the browser uses this name for 127.0.0.1. */
const HOST = "synod.test";

/** Returns a port for nginx, the site's address, and the relay's arguments for that site. */
async function newSite() {
  const port = await freePort();
  const origin = `https://${HOST}:${port}`;
  return { port, address: `${origin}/`, args: ["--allow-origin", origin] };
}

/** One browser profile shares a text, and another one opens its link. */
const assertSharesAt = (address) =>
  withBrowser(
    async (browser) => {
      const options = { ignoreHTTPSErrors: true, serviceWorkers: "block" };
      const [owner, guest] = [await browser.newPage(options), await browser.newPage(options)];
      await owner.goto(`${address}#/editor?doc=notes`);
      await owner.locator(".cm-content").fill("Quorums overlap");
      const link = await shareText(owner);
      assert.ok(link.startsWith(`${address}#`), link);
      const [socket] = await Promise.all([guest.waitForEvent("websocket"), guest.goto(link)]);
      assert.ok(socket.url().startsWith(address.replace("https", "wss")), socket.url());
      await guest.locator(".cm-content", { hasText: "Quorums overlap" }).waitFor();
    },
    [`--host-resolver-rules=MAP ${HOST} 127.0.0.1`, "--no-proxy-server"],
  );

test("the page and its relay work with TLS", async (t) => {
  const { port, address, args } = await newSite();
  const relay = await startRelay({ page: "dist", args });
  t.after(() => relay.stop());
  await startNginx(t, port, "examples/nginx-tls.conf", { ":8080": `:${relay.port}` });
  await assertSharesAt(address);
});

test("two relays split the rooms, and no room moves while its relay is down", async (t) => {
  const { port, address, args } = await newSite();
  const relays = [await startRelay({ args }), await startRelay({ args })];
  const site = mkdtempSync(join(tmpdir(), "synod-site-"));
  t.after(() => Promise.all(relays.map((relay) => relay.stop())));
  t.after(() => rmSync(site, { recursive: true }));
  const nginx = await startNginx(t, port, "examples/nginx-two-relays.conf", {
    ":8081": `:${relays[0].port}`,
    ":8082": `:${relays[1].port}`,
    "/var/www/synod": site,
  });
  const rooms = [];
  for (const keys of Array.from({ length: ROOMS }, () => newKeys())) {
    await visit(nginx, keys, keys.room);
    const states = await Promise.all(relays.map(async (relay) => (await read(relay, keys)).state));
    assert.deepEqual(states.toSorted(), ["missing", "open"]);
    rooms.push({ keys, holder: states.indexOf("open") });
  }
  assert.equal(new Set(rooms.map(({ holder }) => holder)).size, 2);
  await relays[0].kill();
  for (const { keys, holder } of rooms)
    assert.equal((await visit(nginx, keys)).state, holder === 0 ? "offline" : "open");
  await relays[0].restart();
  for (const { keys } of rooms) assert.deepEqual((await read(nginx, keys)).loaded, [keys.room]);

  cpSync("dist", site, { recursive: true });
  setRelay(site, address);
  await assertSharesAt(address);
});
