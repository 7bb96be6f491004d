import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { describe, initSync, Simulation } from "../../www/pkg/raft.js";
import { raftHeadline } from "../../www/protocols/raft/headline.js";
import { raft } from "../../www/protocols/raft/view.js";
import { momentOf } from "../common/moments.js";

initSync({ module: readFileSync("www/pkg/raft_bg.wasm") });
const info = describe("raft");

test("the headline follows a run from the first timeout to the second leader", () => {
  const sim = new Simulation({ protocol: "raft", seed: 7, clients: { count: 2 } });
  const reported = () => raftHeadline(momentOf(info, sim)).headline;
  assert.match(reported(), /^No leader yet/);
  /** @type {string[]} */
  const lines = [];
  const follow = (/** @type {number} */ ms) => {
    for (let t = 0; t < ms; t += 2) {
      sim.advance_ms(2);
      const line = reported();
      if (line !== lines.at(-1)) lines.push(line);
    }
  };
  follow(400);
  assert.match(lines.join("\n"), /asks for votes in term 1/);
  assert.match(lines.join("\n"), /leads term 1/);
  const leader = momentOf(info, sim).nodes.find((node) => node.role === "leader");
  assert.ok(leader);
  sim.apply({ do: "crash", node: leader.id });
  assert.match(reported(), new RegExp(`^The leader, node ${leader.id}, has crashed`));
  follow(700);
  assert.match(reported(), /^Node \d (leads term|copies|is elected)/);
  sim.free();
});

/** What is said of a ready scenario at a moment. @param {string} name @param {number} ms */
function headlineOf(name, ms) {
  const sim = new Simulation(JSON.parse(readFileSync(`www/content/scenarios/raft/${name}.json`, "utf8")));
  sim.seek_ms(ms);
  const state = momentOf(info, sim);
  return { ...raftHeadline(state), sim, nodes: state.nodes };
}

test("copies of an older term's entry are not said to commit it", () => {
  const { headline, watch } = headlineOf("commit-rule", 600);
  assert.equal(headline, "Node 0 has entry 1 on a majority, yet cannot commit it");
  assert.equal(headlineOf("commit-rule", 595).headline, "Node 0 copies entry 1 (x = 1) to the others");
  assert.match(
    watch,
    /^Entry 1 is from an older term\. It can be committed only together with an entry of term 3/,
  );
});

test("the crash of the leader is the headline, also if it leaves too few voters", () => {
  const { headline, watch } = headlineOf("commit-rule", 640);
  assert.equal(headline, "The leader, node 0, has crashed");
  assert.match(watch, /^Only 1 of 3 voters is up/);
});

test("a change of members is the headline while the old and the new ones decide together", () => {
  assert.equal(headlineOf("membership-change", 560).headline, "Node 0 changes the members: it adds node 3");
  assert.equal(
    headlineOf("membership-change", 1610).headline,
    "Node 0 changes the members: it removes node 0",
  );
});

test("copies are counted that a follower has confirmed, not logs that are as long", () => {
  const { headline, watch } = headlineOf("log-repair", 1000);
  assert.equal(headline, "Node 4 copies entry 10 to the others");
  assert.match(watch, /^Entry 10 needs 4 copies\. No follower has confirmed it yet/);
});

test("entries that were under way when the leader crashed are safe only once they are committed", () => {
  assert.match(headlineOf("leader-crash", 695).headline, /^Node 3 leads term 1/);
  assert.match(
    headlineOf("leader-crash", 880).watch,
    /^Entries 10 and 11 .* can be committed only together with/,
  );
  assert.match(headlineOf("leader-crash", 960).headline, /^Node 2 (leads term 2|copies entr\w+ 13)/);
});

test("nobody is named as the next candidate while heartbeats on their way can reset the timers", () => {
  const first = "The first follower whose election timer runs out asks for votes.";
  assert.ok(headlineOf("leader-crash", 710).watch.endsWith(first));
  assert.match(headlineOf("leader-crash", 10).watch, /^Node \d's election timer runs out first\.$/);
});

test("a node that is cut off and stands does not hide who leads", () => {
  const { headline, watch } = headlineOf("disruptive-returner", 1500);
  assert.equal(headline, "Node 0 leads term 1");
  assert.match(watch, /Node 4 is cut off and cannot win an election; it is now in term 5\.$/);
});

test("of the leaders that have crashed, the last is named", () => {
  const sim = new Simulation({ protocol: "raft", nodes: 5, seed: 7 });
  const leader = () =>
    momentOf(info, sim).nodes.find((node) => node.status === "up" && node.role === "leader")?.id ?? -1;
  sim.advance_ms(400);
  const first = leader();
  sim.apply({ do: "crash", node: first });
  while (leader() < 0) sim.advance_ms(5);
  const second = leader();
  sim.apply({ do: "crash", node: second });
  assert.notEqual(first, second);
  const { headline } = raftHeadline(momentOf(info, sim));
  assert.equal(headline, `The leader, node ${second}, has crashed`);
  sim.free();
});

test("a member that was removed is said to have left, and a new one to be none yet", () => {
  const gone = headlineOf("membership-change", 2000);
  assert.equal(raft.node(gone.nodes[0], gone.sim.node(0)).label, "has left");
  assert.match(raft.explain(/** @type {any} */ (gone.sim.node(0)))[0], /^Node 0 has left/);
  const fresh = headlineOf("membership-change", 501);
  assert.equal(raft.node(fresh.nodes[3], fresh.sim.node(3)).label, "not a member yet");
});

test("a paused leader keeps its role, and a crashed one has none", () => {
  const sim = new Simulation({ protocol: "raft", seed: 7 });
  sim.advance_ms(400);
  const node = momentOf(info, sim).nodes.findIndex(({ role }) => role === "leader");
  const role = () => new Map(raft.facts(/** @type {any} */ (sim.node(node)))).get("Role");
  sim.apply({ do: "pause", node });
  assert.equal(role(), "leader, paused");
  sim.apply({ do: "crash", node });
  assert.equal(role(), "crashed");
  sim.free();
});

test("a voter names the rule by which it refuses a vote", () => {
  const rulesOf = (/** @type {string} */ name) => {
    const { sim } = headlineOf(name, 2000);
    const asked = sim
      .trace(0, sim.position)
      .filter((event) => event.kind === "deliver" && event.name === "RequestVote");
    return new Set(asked.map(({ rules }) => rules.filter((rule) => rule !== "adopt_term").join(" ")));
  };
  assert.deepEqual(rulesOf("split-vote"), new Set(["grant_vote", "refuse_vote refuse_vote_already_voted"]));
  assert.ok(rulesOf("figure-8").has("refuse_vote refuse_vote_later_last_term"));
});
