// How the page finds its relay, and how `npx synod set-relay` names one.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { writeServiceWorker } from "../../../tools/offline.js";
import { findRelay, relayUrl } from "../../../www/lib/relay/address.js";

const [LOCAL, LAN, PUBLIC] = [
  "http://127.0.0.1:8080/",
  "http://192.0.2.7:8080/",
  "https://example.org/synod/",
];

/** Acts as a browser at an address, and as its server. */
function visit(address, { announced, named, configured, status = 200 }) {
  globalThis.location = new URL(`${address}?from=mail#/editor`);
  globalThis.document = { querySelector: () => (configured ? { getAttribute: () => configured } : null) };
  const headers = new Headers(named ? { "synod-share": named, "synod-public": named } : {});
  if (announced) headers.set("synod-share", announced);
  globalThis.fetch = async () => new Response(null, { status, headers });
}

const synod = (...args) =>
  spawnSync(process.execPath, ["www/package/synod.js", ...args], { encoding: "utf8" });

test("links have an address that other people can open, if there is one", async () => {
  for (const [address, server, url, linkBase, isLocal] of [
    [LOCAL, { announced: LOCAL }, "ws://127.0.0.1:8080/", LOCAL, true],
    [LOCAL, { announced: LAN }, "ws://127.0.0.1:8080/", LAN, false],
    ["http://0.0.0.0:8080/", { announced: LAN }, "ws://0.0.0.0:8080/", LAN, false],
    ["http://[::1]:9/", { announced: LOCAL }, "ws://[::1]:9/", "http://[::1]:9/", true],
    [PUBLIC, { announced: LAN }, "wss://example.org/synod/", PUBLIC, false],
    [LOCAL, { named: LAN }, "ws://127.0.0.1:8080/", LAN, false],
    // The browser on Windows can open WSL's own address, but the class cannot.
    ["http://172.30.0.2:8080/", { named: LAN }, "ws://172.30.0.2:8080/", LAN, false],
    [PUBLIC, { configured: "wss://example.net/" }, "wss://example.net/", PUBLIC, false],
    [PUBLIC, { configured: "ws://localhost/" }, "ws://localhost/", PUBLIC, true],
    [LOCAL, { configured: "wss://example.net/" }, "wss://example.net/", LOCAL, true],
  ]) {
    visit(address, server);
    assert.deepEqual(await findRelay(), { url, linkBase, isLocal });
  }
});

test("a server without a relay differs from a server that is down", async () => {
  visit(PUBLIC, {});
  assert.equal(await findRelay(), null);
  visit(PUBLIC, { status: 502 });
  await assert.rejects(findRelay(), /does not respond/);
  globalThis.fetch = () => Promise.reject(new TypeError("offline"));
  await assert.rejects(findRelay(), /does not respond/);
  assert.equal(relayUrl(), "wss://example.org/synod/");
});

test("set-relay allows one relay only, refuses bad input, and can be undone", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "synod-site-"));
  t.after(() => rmSync(folder, { recursive: true }));
  assert.match(synod("set-relay", folder, PUBLIC).stderr, /does not hold a built page/);
  copyFileSync("www/index.html", join(folder, "index.html"));
  copyFileSync("www/lib/sandbox.html", join(folder, "sandbox.html"));
  await writeServiceWorker(folder, false);
  const read = () => readdirSync(folder).map((file) => readFileSync(join(folder, file), "utf8"));
  const before = read();
  for (const bad of [
    "example.org",
    "ftp://example.org",
    "https://*",
    `${PUBLIC};img-src`,
    `${PUBLIC}#/editor`,
  ])
    assert.match(synod("set-relay", folder, bad).stderr, /not the address of a relay/, bad);
  assert.deepEqual(read(), before);
  assert.match(synod("set-relay", folder, LAN).stderr, /no TLS/);
  assert.equal(synod("set-relay", folder, "https://example.org/a").status, 0);
  assert.ok(read()[0].includes("connect-src 'self' wss://example.org/a/.relay/;"));
  assert.ok(!read()[0].includes("192.0.2.7"));
  assert.ok(read().every((text, k) => text !== before[k]));
  synod("set-relay", folder, "none");
  assert.deepEqual(read(), before);
});

test("the npm package says which program has the relay", () => {
  for (const args of [
    ["serve", "--share"],
    ["relay", "--port", "0"],
  ]) {
    const { status, stderr } = synod(...args);
    assert.equal(status, 2);
    assert.match(stderr, /has no relay.*cargo install/);
  }
});
