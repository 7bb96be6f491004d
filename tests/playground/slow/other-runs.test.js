// What the page says in runs that no ready scenario has, and what lessons say of such runs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { TERMS } from "../../../www/protocols/common/terms.js";
import { FreeRun } from "../../common/free-play.js";
import { directorOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";
import { momentsIn } from "../../common/ready-runs.js";

const read = (path) => JSON.parse(readFileSync(`www/content/${path}.json`, "utf8"));

/** Returns how things stand at many moments of a scenario, each line once. */
async function saidIn(scenario) {
  const said = new Set();
  for await (const { story } of momentsIn(scenario)) said.add(story.headline).add(story.watch);
  return [...said].join("\n");
}

/** Returns the words of all stops of a scenario. */
async function toldIn(scenario) {
  const stops = new FreeRun(await directorOf(scenario)).stops(200);
  return stops.map(({ headline, why }) => `${headline}\n${why}`).join("\n");
}

test("the story blames a missing rule for removed entries only if that rule protects the log", async () => {
  const scenario = read("scenarios/raft/minority-leader");
  // The built-in clients send requests that fit the protocol.
  const script = scenario.script.filter((entry) => entry.do !== "request");
  const toldWithout = (mutant) => toldIn({ ...scenario, script, clients: { count: 3 }, options: { mutant } });
  const told = await toldWithout("reused_read_token");
  assert.match(told, /Raft removes only entries that were never committed/);
  assert.doesNotMatch(told, /even committed entries/);
  assert.match(await toldWithout("old_term_commit"), /even committed entries/);
});

test("the headline uses the singular for one follower", async () => {
  const said = await saidIn({ protocol: "raft", nodes: 1, until_ms: 600 });
  assert.match(said, /1 follower waits/);
});

test("the store's headlines fit a single cut link", async () => {
  const script = [
    { at_ms: 50, do: "cut", from: 0, to: 1 },
    { at_ms: 100, do: "request", client: 0, node: 2, op: { get: "x" } },
    { at_ms: 300, do: "request", client: 0, node: 2, op: { put: ["x", 1, null] } },
  ];
  const said = await saidIn({ protocol: "kv", nodes: 3, script, until_ms: 900 });
  assert.match(said, /Links are cut, so a write may not reach/);
});

test("a PBFT replica that has lost its disk does not count as up to date", async () => {
  const script = [
    { at_ms: 10, do: "request", op: { put: ["x", 1] } },
    { at_ms: 200, do: "disk_loss", node: 2 },
  ];
  const said = await saidIn({ protocol: "pbft", nodes: 4, options: { auth: "macs" }, script, until_ms: 400 });
  assert.match(said, /3 of 4 replicas have executed everything up to number 1/);
});

test("a client that got its lock soon after it asked is no longer said to wait", async () => {
  const script = [
    { at_ms: 10, do: "timeout", node: 0, timer: "election" },
    { at_ms: 100, do: "request", client: 0, node: 0, op: { acquire: ["a"] } },
    { at_ms: 300, do: "request", client: 1, node: 0, op: { acquire: ["a"] } },
    { at_ms: 310, do: "request", client: 0, node: 0, op: { release: ["a"] } },
  ];
  const said = await saidIn({ protocol: "locks", nodes: 3, script, until_ms: 450 });
  const granted = said.indexOf("Client 1 holds lock a");
  assert.ok(granted >= 0);
  assert.doesNotMatch(said.slice(granted), /waits for lock a|no longer waits/);
});

test("a section without the name of its paper has the paper as its definition", () => {
  for (const [protocol, terms] of Object.entries(TERMS))
    for (const name of read(`scenarios/${protocol}/index`))
      for (const [source] of read(`scenarios/${protocol}/${name}`).about.matchAll(
        /\((?:Section|Figure|P2c)\w*/g,
      ))
        assert.ok(
          terms.some(([words, means]) => words.test(source) && /, \d{4}\.$/.test(String(means))),
          `${protocol}/${name}: ${source}`,
        );
});

test("what a lesson says of another option is so", async () => {
  const reportOf = async (name, options) => {
    const scenario = read(`scenarios/${name}`);
    return (await started(scenario.protocol)).run({
      ...scenario,
      options: { ...scenario.options, ...options },
    });
  };
  const textsOf = ({ milestones }, kind) => milestones.flatMap((it) => (it.kind === kind ? it.text : []));
  const chosenIn = (report) => [
    ...new Set(textsOf(report, "chosen").map((text) => /counts (\w+) as chosen/.exec(text)?.[1])),
  ];
  for (const on of [{ pre_vote: true }, { check_quorum: true }])
    assert.equal(
      textsOf(await reportOf("raft/partial-partition", on), "elected").length,
      1,
      JSON.stringify(on),
    );
  const waits = await reportOf("raft/stale-read", { reads: "read_index" });
  assert.equal(waits.history.at(-1).return_ms, null);
  assert.deepEqual(chosenIn(await reportOf("paxos/shared-ballots", { repromise: false })), ["A"]);
  const forgets = await reportOf("paxos/crash-between", { mutant: "promise_not_persisted" });
  assert.deepEqual(chosenIn(forgets).sort(), ["A", "B"]);
});
