// The lines of Rust that a run records: each step has one, it is the call that made the step, and it is not in a wrapper.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { without } from "../../../www/run/story/rules.js";
import { lessonsOf } from "../../common/lessons.js";
import { started } from "../../common/modules.js";

const SYSTEMS = ["paxos", "raft", "pbft", "kv", "locks", "sequence"];
const read = (path) => readFileSync(path, "utf8");

/** The calls that record a line, by what the line does. */
const CALLS = {
  rule: ["applied"],
  milestone: ["milestone", "state", "decided"],
  message: ["send"],
  reply: ["reply", "answer"],
  timer: ["set_timer", "cancel_timer"],
  ignore: ["ignore"],
  reached: ["reached"],
  mutant: ["left_out", "acts"],
};

/** The functions of a file, each with its lines. rustfmt closes a function at the indentation of its `fn`. */
function functionsOf(file) {
  const text = read(file);
  const pattern = /^( *)(#\[track_caller\]\n *)?(?:pub(?:\(\w+\))? )?fn (\w+)([^{;]*)\{\n[^]*?\n\1\}/gm;
  return [...text.matchAll(pattern)].map(({ 0: code, 2: attribute, 3: name, 4: signature, index }) => {
    const first = text.slice(0, index).split("\n").length;
    return { file, name, signature, code, first, lines: code.split("\n"), passesCaller: Boolean(attribute) };
  });
}

const FUNCTIONS = readdirSync("src/protocol", { recursive: true })
  .filter((path) => path.endsWith(".rs"))
  .flatMap((path) => functionsOf(`src/protocol/${path}`));

const callOf = (names) => new RegExp(`\\b(${[...names].join("|")})\\(`);

/** Matches the calls of a kind, and those of the helpers that pass their caller on to one. */
function callsFor(kind) {
  const names = new Set(CALLS[kind]);
  for (const name of names)
    for (const it of FUNCTIONS) if (it.passesCaller && callOf([name]).test(it.code)) names.add(it.name);
  return callOf(names);
}

/** A wrapper passes its caller on, or makes an effect of what its caller has built. */
function isWrapper({ passesCaller, signature }, text) {
  const given = [...signature.matchAll(/(\w+): &?(?:Message|Milestone|Timer|Reply|Held|'static str)[,)<]/g)];
  return (
    passesCaller ||
    given.some(([, name]) => new RegExp(`[( ]&?${name}(\\.clone\\(\\))?(, out)?\\)`).test(text))
  );
}

function faultOf({ file, line, kind }) {
  const holds = (it) => it.file === file && it.first <= line && line < it.first + it.lines.length;
  const inside = FUNCTIONS.find(holds);
  if (!inside) return "is in no function of a protocol";
  const text = inside.lines[line - inside.first];
  if (!callsFor(kind).test(text)) return `is no call that makes a ${kind}: ${text.trim()}`;
  return isWrapper(inside, text) ? `is in the wrapper ${inside.name}` : null;
}

/** What is wrong with the lines of a finished run. */
function faultsOf(sim) {
  const faults = sim.lines(0, sim.length).flatMap((it) => {
    const fault = faultOf(it);
    return fault ? [`${it.file}:${it.line} ${fault}`] : [];
  });
  const events = sim.trace(0, sim.length);
  for (const event of events.filter(({ node }) => typeof node === "number")) {
    const input = event.kind === "milestone" ? events[event.cause] : event;
    // The start at time zero is not explained.
    if (!["deliver", "fire"].includes(input.kind) && (input === event || input.at_ms === 0)) continue;
    const lines = sim.lines(input.id, input.id + 1);
    const lacks = (kind, name) => !lines.some((it) => it.kind === kind && it.name === name);
    if (lines.length === 0) faults.push(`no line for “${input.text.replaceAll(/\d+/g, "N")}”`);
    if (input !== event && lacks("milestone", event.name)) faults.push(`no line for ${event.name}`);
    for (const rule of event.rules ?? []) if (lacks("rule", rule)) faults.push(`no line for ${rule}`);
  }
  return [...new Set(faults)];
}

async function played(protocol, scenario) {
  const sim = new (await started(protocol)).Simulation(scenario);
  sim.explain();
  sim.advance_ms(scenario.until_ms);
  return sim;
}

const mutantLines = (sim, to) => sim.lines(0, to).filter(({ kind }) => kind === "mutant");

for (const protocol of SYSTEMS) {
  for (const { name, scenario, rules } of lessonsOf(protocol))
    test(`${protocol}/${name}: each step has the line that made it`, async () => {
      for (const run of [scenario, ...rules.map((rule) => without(scenario, rule))]) {
        const sim = await played(protocol, run);
        assert.deepEqual(faultsOf(sim), []);
        if (!run.options?.mutant) assert.deepEqual(mutantLines(sim, sim.length), []);
        sim.free();
      }
    });

  const folder = `www/content/counterexamples/${protocol}`;
  for (const name of readdirSync(folder))
    test(`${protocol}/${name}: the mutant acts before the violation`, async () => {
      const sim = await played(protocol, JSON.parse(read(`${folder}/${name}`)));
      assert.deepEqual(faultsOf(sim), []);
      assert.notDeepEqual(mutantLines(sim, sim.violations()[0]?.event ?? sim.length), []);
      sim.free();
    });
}

test("a line leads to its events, also after going back, and forgets a future that is cut off", async () => {
  const { scenario } = lessonsOf("raft").find(({ name }) => name === "leader-crash");
  const sim = await played("raft", scenario);
  const { file, line } = sim.lines(0, sim.length).find(({ name }) => name === "elected");
  const elections = sim.trace_without_traffic(0, sim.length, ["elected"]).map(({ cause }) => cause);
  sim.seek_ms(0);
  sim.seek_ms(scenario.until_ms);
  assert.deepEqual([...sim.events_at_line(file, line)], elections);
  sim.seek_ms(0);
  sim.apply({ do: "crash", node: 0 });
  assert.deepEqual([...sim.events_at_line(file, line)], []);
  sim.free();
});
