// Going back in a run gives nodes all of the memory that they had; a crash leaves them only what they have saved.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Simulation, run } from "../../../www/wasm/nodes.js";
import { startPython } from "../../exercises/run.js";

await startPython();

/** Nodes that count their ticks in a variable that only a closure reaches. */
const CODE = {
  javascript: `
    const tick = (() => { let ticks = 0; return () => ++ticks; })();
    let starts = 0;
    function on_start(saved) { starts = (saved ?? 0) + 1; save(starts); set_timer("tick", 10); }
    function on_timer() { tick(); set_timer("tick", 10); }
    function on_request(client) { reply(client, [tick(), starts]); }`,
  python: `
def counter():
    ticks = 0
    def tick():
        nonlocal ticks
        ticks += 1
        return ticks
    return tick

tick = counter()
starts = 0

def on_start(saved):
    global starts
    starts = (saved or 0) + 1
    save(starts)
    set_timer("tick", 10)

def on_timer(name):
    tick()
    set_timer("tick", 10)

def on_request(client, op):
    reply(client, [tick(), starts])
`,
};

for (const [language, code] of Object.entries(CODE))
  test(`${language}: a node finds its memory again, and loses it in a crash`, () => {
    /** @type {any} */
    const scenario = { protocol: "custom", nodes: 1, options: { language, code }, until_ms: 1000 };
    /** @type {any} */
    const ask = { do: "request", node: 0, op: { get: "ticks" } };
    const simulation = new Simulation(scenario);
    simulation.advance_ms(900);
    simulation.seek_ms(305);
    simulation.apply(ask);
    simulation.advance_ms(50);
    const [{ result }] = simulation.report().history;
    assert.deepEqual(result, [31, 1]);

    // Another future from the same moment.
    simulation.seek_ms(304);
    simulation.apply({ do: "crash", node: 0 });
    simulation.apply({ do: "restart", node: 0 });
    simulation.advance_ms(51);
    simulation.apply(ask);
    simulation.advance_ms(50);
    const report = simulation.report();
    assert.deepEqual(report.history.at(-1)?.result, [6, 2]);
    assert.equal(run(simulation.scenario()).history.at(-1)?.result?.[0], 6);
    simulation.free();
  });
