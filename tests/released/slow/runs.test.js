// The scenario files of each release keep their meaning: the same violations, and the same results for clients.
//
// tests/data/released/COMMIT/runs.json.gz lists the files of `www/lessons` and `tests/scenarios` at that commit. Each has the
// `outcomeOf` the report that the build of that commit gave. These files never change; a new release adds its own.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { started } from "../../common/modules.js";

const outcomeOf = ({ violations, linearizable, history }) => ({
  violated: [...new Set(violations.map(({ invariant }) => invariant))].sort(),
  linearizable,
  results: history.map(({ client, op, return_ms, result }) => [client, op, return_ms !== null, result]),
});

const runsOf = (commit) => JSON.parse(gunzipSync(readFileSync(`tests/data/released/${commit}/runs.json.gz`)));

/**
 * The second release corrected the store: beside a value, a read no longer lists a concurrent deletion.
 * In this run that changes the listed versions, but no value.
 */
const LISTS_A_DELETION = "cb12141 www/lessons/kv/bad-network.json";
const withoutVersions = (outcome) =>
  JSON.parse(
    JSON.stringify(outcome, (key, value) => (["versions", "read"].includes(key) ? undefined : value)),
  );

/** Plays a release's files, and returns the names of those that have two meanings, by what Synod does with them. */
async function compare(commit, count) {
  const runs = runsOf(commit);
  assert.equal(runs.length, count);
  const [played, offered] = [[], []];
  for (const { file, scenario, outcome } of runs) {
    const { run, earlier_default } = await started(scenario.protocol);
    let report = run(scenario);
    const earlier = earlier_default(scenario);
    assert.equal(
      report.notes.some((note) => note.includes("format version 1")),
      Boolean(earlier),
      file,
    );
    if (earlier) (earlier.played ? played : offered).push(file);
    assert.deepEqual(outcomeOf(report).violated, outcome.violated, file);
    // The first release's run is one click away where its expectations do not decide.
    if (earlier && !earlier.played && commit === "cb12141")
      report = run({ ...scenario, options: { ...scenario.options, [earlier.option]: earlier.value } });
    const compared = `${commit} ${file}` === LISTS_A_DELETION ? withoutVersions : (same) => same;
    assert.deepEqual(compared(outcomeOf(report)), compared(outcome), file);
  }
  return { played, offered };
}

test("the scenario files of the first release keep their meaning", async () => {
  const { played, offered } = await compare("cb12141", 193);
  assert.ok(played.includes("tests/scenarios/raft/mutant-old-term-commit.json"));
  assert.deepEqual([played.length, offered.length], [11, 6]);
});

test("the scenario files of the second release keep their meaning", async () => {
  const { played } = await compare("27b35a5c", 215);
  assert.deepEqual(played, []);
});
