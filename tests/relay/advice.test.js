// The way from a page without a relay to the one with a relay.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { addressIn, likelyAddress, restartCommand } from "../../www/lib/relay/advice.js";
import { EXERCISE_OF, homeworkHash } from "../../www/common/lecture/homework.js";
import { parseRoute } from "../../www/run/links/route.js";

test("the program takes the port after this page's, or else its first one", () => {
  assert.equal(likelyAddress("http://localhost:8080/#/raft"), "http://127.0.0.1:8081/");
  for (const page of ["https://example.org:8080/", "file:///synod.html", "http://127.0.0.1:5173/"])
    assert.equal(likelyAddress(page), "http://127.0.0.1:8080/");
});

test("a restart for the network keeps the page's port, and so its stored work", () => {
  assert.equal(
    restartCommand("http://127.0.0.1:9000/#/raft"),
    "synod serve --share --host 0.0.0.0 --port 9000",
  );
  for (const page of ["http://localhost:8080/", "https://example.org:9000/"])
    assert.equal(restartCommand(page), "synod serve --share --host 0.0.0.0");
});

test("an address can be typed or pasted, and only a web address is opened", () => {
  for (const text of [
    " 127.0.0.1:8081 ",
    "Synod is at http://127.0.0.1:8081/",
    "HTTP://127.0.0.1:8081/#/raft",
  ])
    assert.equal(addressIn(text), "http://127.0.0.1:8081/");
  assert.equal(addressIn("https://example.org/synod/"), "https://example.org/synod/");
  for (const text of ["", "two words", "javascript:alert(1)", "file:///synod.html"])
    assert.equal(addressIn(text), "");
});

test("each protocol leads to an exercise that exists", () => {
  const ids = JSON.parse(readFileSync("www/content/exercises/index.json", "utf8")).map(({ id }) => id);
  for (const protocol of Object.keys(EXERCISE_OF))
    assert.ok(ids.includes(parseRoute(homeworkHash(protocol)).lesson), protocol);
  assert.equal(homeworkHash("commit"), "#/exercises");
});
