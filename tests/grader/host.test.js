// The servers of Node tell a foreign host name nothing.

import assert from "node:assert/strict";
import { once } from "node:events";
import { get } from "node:http";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { listen } from "../../www/system/listen.js";

test("only requests for a loopback host get the page and the folder's name", async (t) => {
  process.env.PORT = "0";
  const end = new AbortController();
  t.after(() => end.abort());
  const { address } = await listen((_, response) => response.end("page"), end.signal);
  const ask = async (host, path) => {
    const [response] = await once(get(address + path, { headers: { host } }), "response");
    return [response.statusCode, await text(response)];
  };
  for (const host of ["127.0.0.1:8080", "localhost", "LOCALHOST:9", "[::1]:80"]) {
    assert.deepEqual(await ask(host, ""), [200, "page"], host);
    assert.deepEqual(await ask(host, ".synod-serve"), [200, process.cwd()], host);
  }
  for (const host of [
    "other.test:8080",
    "localhost.test",
    "127.0.0.1.test",
    "notlocalhost",
    "a.test@localhost",
  ])
    for (const path of ["", ".synod-serve"])
      assert.deepEqual(
        await ask(host, path),
        [403, "The Host must be localhost or a loopback address.\n"],
        host,
      );
});
