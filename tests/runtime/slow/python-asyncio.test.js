// `asyncio` in the virtual time of a node.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Simulation, run } from "../../../www/wasm/nodes.js";
import { answerOf } from "../python-run.js";

const START = `import asyncio
answer = []
async def after(seconds, name):
    await asyncio.sleep(seconds)
    answer.append([name, time()])
    return name
async def fail():
    raise ValueError("no")
async def on_start(saved):
`;
/** Returns `answer` after an async `on_start` with this body, whose first line is line 10. */
const after = (...lines) => answerOf(START + lines.map((line) => `    ${line}`).join("\n"), 5000);

test("sleeping tasks wake in virtual time, and in their order if the time is the same", () => {
  const answer = after(
    "answer.append(await asyncio.gather(after(2, 'a'), *(after(0.1, n) for n in range(5))))",
  );
  assert.deepEqual(answer, [...[0, 1, 2, 3, 4].map((n) => [n, 100]), ["a", 2000], ["a", 0, 1, 2, 3, 4]]);
});

test("wait_for cancels what takes too long", () => {
  const answer = after(
    "await asyncio.wait_for(after(0.5, 'fast'), 1)",
    "try: await asyncio.wait_for(after(2, 'slow'), 1)",
    "except asyncio.TimeoutError: answer.append(time())",
  );
  assert.deepEqual(answer, [["fast", 500], 1500]);
});

test("queues, task groups and sets of tasks work, the same in each run", () => {
  const lines = [
    "queue = asyncio.Queue()",
    "async with asyncio.TaskGroup() as group:",
    "    taken = group.create_task(queue.get())",
    "    asyncio.get_running_loop().call_later(1, queue.put_nowait, 'item')",
    "done, _ = await asyncio.wait([asyncio.create_task(asyncio.sleep(1, n)) for n in range(20)])",
    "answer.extend([taken.result(), time(), [task.result() for task in done]])",
  ];
  const first = after(...lines);
  assert.deepEqual(first.slice(0, 2), ["item", 2000]);
  assert.deepEqual(after(...lines), first);
});

test("an error that nobody handles fails the node, on its line", () => {
  assert.match(after("await asyncio.sleep(1)", "await fail()"), /line 8: ValueError: no/);
  assert.match(after("global kept", "kept = asyncio.create_task(fail())"), /line 8: ValueError: no/);
  assert.match(after("asyncio.get_event_loop().call_later(1, lambda: 1 / 0)"), /line 10: ZeroDivisionError/);
  assert.match(after("while True: await asyncio.sleep(0)"), /Endless loop/);
  assert.match(after("asyncio.run(fail())"), /line 10: a node cannot block/);
  const handled = after(
    "task = asyncio.create_task(fail())",
    "await asyncio.sleep(1)",
    "try: await task",
    "except ValueError: answer.append('handled')",
  );
  assert.deepEqual(handled, ["handled"]);
});

const CALLS = `import asyncio
waiting = {}
async def call(node):
    waiting[node] = asyncio.Future()
    send(node, {"type": "ask"})
    try:
        return await asyncio.wait_for(waiting[node], 0.2)
    except TimeoutError:
        return None
    finally:
        log("asked", node)
async def on_request(client, op):
    reply(client, await asyncio.gather(*map(call, nodes)))
def on_message(sender, message):
    if message["type"] == "ask":
        send(sender, {"type": "tell", "value": me * 10})
    else:
        waiting[sender].set_result(message["value"])`;
const scenario = {
  protocol: "custom",
  nodes: 3,
  options: { language: "python", code: CALLS },
  script: [
    { at_ms: 1, do: "crash", node: 2 },
    { at_ms: 10, do: "request", node: 0, op: { get: "all" } },
  ],
  until_ms: 400,
};

test("a handler waits for messages of other nodes", () => {
  const { history, violations } = run(scenario);
  assert.deepEqual([violations, history[0].result], [[], [0, 10, null]]);
});

test("going back in a run restores the waiting tasks", () => {
  const simulation = new Simulation(scenario);
  simulation.advance_ms(400);
  simulation.seek_ms(100);
  simulation.apply({ do: "request", node: 1, op: { get: "all" } });
  simulation.advance_ms(290);
  const { history, violations } = simulation.report();
  assert.deepEqual(violations, []);
  assert.deepEqual(
    history.map(({ result }) => result),
    [
      [0, 10, null],
      [0, 10, null],
    ],
  );
  simulation.free();
});
