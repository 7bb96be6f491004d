// The two runs that "Compare before and after" gets: they have the same load, and last long enough to show it.
import { Tab } from "../laws/tab.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { readySites } from "../../../www/run/catalog/sites.js";

const CRASH = { do: "crash", node: 4 };

/** Lets a user work in a cluster of five. Returns the scenarios, and how often the work has let the page draw. */
async function compared(work) {
  const tab = await Tab.open("#/raft?cluster=own");
  const { session, player } = tab;
  session.changeSetup({ nodes: 5 });
  work(session);
  const preparing = session.runsToCompare([player.branch.parent, player.current], true);
  let [step, breaks] = [preparing.next(), 0];
  for (; !step.done; step = preparing.next()) breaks++;
  tab.close();
  return { scenarios: step.value.map(({ scenario }) => scenario), breaks };
}

const entriesIn = ({ script }, kind) => script.filter((entry) => entry.do === kind);

test("traffic that starts after the change is in both runs, and lasts for seconds", async () => {
  const { scenarios, breaks } = await compared((session) => {
    session.changeSetup({ sites: readySites(2, 5) });
    session.pauseAt(6000);
    session.setSwitch("traffic", true);
  });
  const [before, after] = scenarios.map((scenario) => entriesIn(scenario, "request"));
  assert.deepEqual(before, after);
  assert.ok(before.filter(({ at_ms }) => at_ms < scenarios[0].until_ms).length >= 30);
  assert.deepEqual(scenarios[0].sites ?? [], []);
  assert.ok(breaks >= before.length, "A long script is replayed in slices");
});

test("a crash after the change is in both runs, and each keeps its options", async () => {
  const { scenarios } = await compared((session) => {
    session.changeSetup({ options: { mutant: "half_quorum" } });
    session.act(CRASH);
  });
  assert.deepEqual(
    scenarios.map((scenario) => [entriesIn(scenario, "crash").length, scenario.options.mutant]),
    [
      [1, null],
      [1, "half_quorum"],
    ],
  );
});

test("the run before keeps an action that does not fit the change", async () => {
  const { scenarios } = await compared((session) => {
    session.act(CRASH);
    session.changeSetup({ nodes: 3 });
  });
  assert.deepEqual(
    scenarios.map((scenario) => entriesIn(scenario, "crash").length),
    [1, 0],
  );
});
