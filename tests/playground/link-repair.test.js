// A link survives what mail and chat programs do to it, and an undamaged link keeps its meaning.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { readToken } from "../../www/lib/relay/keys.js";
import { repairLink } from "../../www/run/links/repair.js";
import { mayBeDamaged, parseRoute, routeHash } from "../../www/run/links/route.js";
import { packRun } from "../../www/run/links/share.js";

const RELEASED = JSON.parse(readFileSync("tests/data/released/d60f3611/expected.json", "utf8"));
const KEYED = [...JSON.stringify(RELEASED).matchAll(/#\/editor\?key=[\w-]+/g)].map(([link]) => link);
const LINKS = [...KEYED, KEYED[0].replace("editor", "follow")];

/** The route that a page gets: the browser escapes the address, and the router repairs it. */
function arrived(hash) {
  const { hash: inBar } = new URL(`https://example.org/${hash}`);
  const { page, query } = parseRoute(mayBeDamaged(inBar) ? repairLink(inBar) : inBar);
  return { page, ...Object.fromEntries(new URLSearchParams(query)) };
}

const escaped = (link) => `#${encodeURIComponent(link.slice(1))}`;
const asHtml = (link) => link.replaceAll("&", "&amp;");
const ENDINGS = [
  ..."., ; : ! ? ) ] } > \" ' * ` » ” … 。 ） ). /".split(" "),
  "&gt;",
  "%29",
  "](https://a.org/)",
];
const TRACKERS = [
  "&utm_source=mail&utm_medium=%E9",
  "?utm_source=mail&utm_medium=x",
  "?fbclid=Iw_-",
  "#xtor=EPR-1",
];
const FILLERS = ["\n", " ", "%0D%0A", "\n> > ", "\u200b", "\u00ad", "\u200e", "\ufeff", "&#8203;"];
const ENCODINGS = [
  (link) => link,
  escaped,
  (link) => escaped(escaped(link)),
  (link) => asHtml(asHtml(link)),
  (link) => escaped(asHtml(link)),
  (link) => link.replaceAll("=", "&#x3D;"),
];

test("punctuation, trackers and encodings come off, alone and together", async () => {
  const run = await packRun({ scenario: { protocol: "raft" }, position: 0, now_ms: 0 });
  const others = [
    "#/raft?lesson=leader-crash&at=700.5",
    `#/raft?run=${run}`,
    "#/editor?doc=a%26b+%3F%2541.&browser=0123456789ab",
    "#/learn?puzzle",
    "#/editor",
  ];
  assert.equal(KEYED.length, 5);
  for (const link of [KEYED[0], KEYED[2], LINKS.at(-1), ...others]) {
    const meant = Object.entries(arrived(link));
    for (const encode of ENCODINGS)
      for (const tracker of ["", ...TRACKERS])
        for (const ending of ["", ...ENDINGS]) {
          const damaged = encode(link + tracker) + ending;
          // Pages ignore fields that they do not know, unless those cannot be decoded.
          const route = arrived(damaged);
          for (const [name, value] of meant) assert.equal(route[name], value, damaged);
          assert.ok(!Object.values(route).join().includes("\ufffd"), damaged);
        }
  }
});

test("each kind of link survives punctuation, whichever of its fields is the last", async () => {
  const run = await packRun({ scenario: { protocol: "raft" }, position: 0, now_ms: 0 });
  const kinds = [
    ["raft", { lesson: "figure-8", rule: "2", step: "recap", view: "logs" }],
    ["raft", { run, at: "7.5" }],
    ["raft", { cluster: "own", list: "scenarios" }],
    ["raft", { cluster: "new", nodes: "4" }],
    ["raft", { counterexample: "read_before_commit" }],
    ["raft", { situation: "split" }],
    ["six-ways", { system: "kv" }],
    ["compare", { left: run, right: run }],
    ["compare", { protocol: "paxos", mutant: "half_quorum" }],
    ["exercises", { failure: run, change: run }],
  ];
  const broken = new Set();
  for (const [page, fields] of kinds)
    for (const [name, value] of Object.entries(fields)) {
      const others = Object.entries(fields).filter(([other]) => other !== name);
      const link = routeHash(page, [...others, [name, value]]);
      for (const ending of ENDINGS) if (arrived(link + ending)[name] !== value) broken.add(name);
    }
  assert.deepEqual([...broken], []);
});

test("a break or an invisible character may stand anywhere", () => {
  for (const link of LINKS)
    for (const filler of FILLERS)
      for (let at = "#/".length; at <= link.length; at++) {
        const damaged = link.slice(0, at) + filler + link.slice(at);
        assert.deepEqual(arrived(damaged), arrived(link), damaged);
      }
});

test("a key survives words after it, quoted-printable, Markdown and typographic dashes", () => {
  for (const link of LINKS)
    for (const damaged of [
      ...["_", "-", "Thanks", " see you", "\nAnn", "?ref=chat"].map((ending) => link + ending),
      link.replace("=", "%3d"),
      link.replace("=", "=3D").replace(/.{9}$/, "=\r\n$&"),
      link.replaceAll("_", "\\_"),
      link.replaceAll("-", "\u2011"),
      link.replaceAll("-", "%252D"),
    ])
      assert.deepEqual(arrived(damaged), arrived(link), damaged);
  assert.equal(arrived("#/editor?key=Ea\u2014b").key, "Ea--b");
});

test("a link that is cut says so, whatever follows the cut", () => {
  for (const link of LINKS)
    for (let at = link.indexOf("?") + 2; at < link.length; at++)
      for (const ending of ["", "…", "...", ")", "&utm_source=mail"])
        assert.throws(
          () => readToken(arrived(link.slice(0, at) + ending).key),
          /was cut off/,
          link.slice(0, at),
        );
});

test("free text stays as it is", () => {
  const texts = [
    "Who wins?",
    "(a) & b.",
    "&amp; &#61;",
    "100%25 a%3Db",
    "👩‍💻 \u200e",
    "1 2/1 -\n",
    "?utm_source=x",
  ];
  for (const text of texts)
    for (const field of ["doc", "title", "note", "text", "point", "history"]) {
      const link = routeHash("editor", { [field]: text, view: "logs" });
      assert.equal(repairLink(link), link);
    }
  const byHand = "#/raft?note=Who+wins?+And+why?&title=a/b=c.";
  assert.equal(repairLink(byHand), byHand);
});

test("released links stay as they are", () => {
  const files = ["cb12141", "27b35a5c", "d60f3611", "debd4afc"].map((release) => `${release}/links.json`);
  const links = files.flatMap(
    (name) => readFileSync(`tests/data/released/${name}`, "utf8").match(/#\/[^"]+/g) ?? [],
  );
  assert.ok(links.length > 10);
  for (const link of [...links, ...KEYED]) assert.equal(repairLink(link), link);
});
