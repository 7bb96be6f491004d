// The page writes its address without undoing a navigation.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { filesBelow } from "../../www/system/files.js";

let tabs = 0;

/** A tab whose `hashchange` comes only with `dispatch`. While `refusal` is set, it handles each write. */
async function tabAt(hash) {
  const events = new EventTarget();
  const tab = { refusal: null, dispatch: () => events.dispatchEvent(new Event("hashchange")) };
  const write = (_state, _title, href) => (tab.refusal ? tab.refusal() : (location.href = href));
  Object.assign(globalThis, {
    location: new URL(`https://synod.example/${hash}`),
    history: { replaceState: write },
    addEventListener: events.addEventListener.bind(events),
  });
  return Object.assign(tab, await import(`../../www/run/links/address-bar.js?tab=${++tabs}`));
}

test("a write keeps a navigation that the app has not seen yet, also within one page", async () => {
  for (const next of ["#/kv?cluster=own", "#/playlist?list=theirs"]) {
    const { writeRoute, dispatch } = await tabAt("#/playlist");
    assert.ok(writeRoute("#/playlist?mine=1"));
    location.hash = next;
    assert.ok(!writeRoute("#/playlist?mine=2", { changesPage: true }));
    assert.equal(location.hash, next);
    dispatch();
    assert.ok(writeRoute(`${next}&view=log`));
  }
});

test("a write keeps the address of another page, and of a later visit", async () => {
  const { writeRoute, currentVisit, dispatch } = await tabAt("#/playlist");
  const visit = currentVisit();
  location.hash = "#/playlist?list=theirs";
  dispatch();
  assert.ok(!writeRoute("#/playlist?mine=1", { visit }));
  assert.ok(!writeRoute("#/raft"));
  assert.equal(location.hash, "#/playlist?list=theirs");
  assert.ok(writeRoute("#/raft", { changesPage: true }));
  assert.ok(writeRoute("https://synod.example/#/raft?title=Grüße an alle"));
});

const REFUSALS = { Safari: () => assert.fail("SecurityError"), Chromium: () => {} };

for (const [browser, refusal] of Object.entries(REFUSALS))
  test(`at ${browser}'s limit, the last write comes later, unless the user has left`, async (t) => {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    const tab = await tabAt("#/raft");
    const refused = (...hashes) => {
      tab.refusal = refusal;
      for (const hash of hashes) assert.ok(!tab.writeRoute(hash));
      t.mock.timers.tick(1000);
      tab.refusal = null;
    };
    refused("#/raft?step=2", "#/raft?step=3");
    t.mock.timers.tick(1000);
    assert.equal(location.hash, "#/raft?step=3");

    for (const isSeen of [true, false]) {
      refused("#/raft?step=4");
      location.hash = `#/raft?lesson=${isSeen}`;
      if (isSeen) tab.dispatch();
      t.mock.timers.tick(1000);
      assert.equal(location.hash, `#/raft?lesson=${isSeen}`);
    }
  });

test("no other file replaces the address", () => {
  const replaces = (file) =>
    file.endsWith(".js") && readFileSync(`www/${file}`, "utf8").includes("replaceState");
  assert.deepEqual(filesBelow("www").filter(replaces), ["run/links/address-bar.js"]);
});
