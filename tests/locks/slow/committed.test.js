// The lock manager's picture shows what is committed, whichever nodes are down or behind.
import assert from "node:assert/strict";
import { test } from "node:test";
import { centreOf, contains } from "../../../www/run/picture/geometry.js";
import { SIZES, directorOf, guided, lessonsOf, painted } from "../../common/lessons.js";
import { ONE_IN } from "../../common/sample.js";

/** The holders and the queue of lock a in the picture, as lists of clients. */
function drawnLock(director) {
  const { parts, texts } = painted(director, SIZES.laptop, "locks");
  const clientsIn = (prefix) =>
    [...parts]
      .filter(([name]) => name.startsWith(prefix))
      .flatMap(([, box]) => texts.filter((text) => contains(box, centreOf(text.box))))
      .flatMap(({ text }) => /^Client (\d+)(?: holds it \d+ times)?$/.exec(text)?.[1] ?? [])
      .map(Number);
  return { holders: clientsIn("holder a "), queue: clientsIn("waiter a ") };
}

/** Watches the nodes' own tables, and keeps the newest that any node has ever had. */
class Witness {
  applied = 0;
  lock = { holders: [], queue: [] };

  /** Returns whether a running node still has that table. */
  look(player) {
    const running = player
      .frame()
      .everyNode()
      .filter(({ status }) => status !== "crashed");
    for (const { id, glance } of running) {
      if (glance.commit <= this.applied) continue;
      const { applied, machine } = player.simulation.node(id).view;
      const { holders = [], queue = [] } = machine.locks.find(({ name }) => name === "a") ?? {};
      const clients = (list) => list.map(({ client }) => client);
      Object.assign(this, { applied, lock: { holders: clients(holders), queue: clients(queue) } });
    }
    return running.some(({ glance }) => glance.commit === this.applied);
  }
}

test("a lock keeps its holder and its queue when the leader crashes", async () => {
  const lesson = lessonsOf("locks").find(({ name }) => name === "handover");
  let erased = 0;
  for (const step of lesson.guide.steps.keys()) {
    const director = await guided(lesson);
    const { player } = director;
    director.goTo(step);
    const witness = new Witness();
    witness.look(player);
    assert.deepEqual(drawnLock(director), witness.lock);
    player.apply({ do: "crash", node: 0 });
    if (!witness.look(player)) erased += 1;
    assert.deepEqual(drawnLock(director), witness.lock, `step ${step + 1}`);
    player.simulation.free();
  }
  assert.ok(erased > 0, "in some step, only the leader has applied the newest entry");
});

test("a lock outlasts the crash of all nodes, but not the loss of all disks", async () => {
  const script = [{ at_ms: 600, do: "request", client: 0, op: { acquire: ["a"] } }];
  const director = await directorOf({ protocol: "locks", nodes: 3, script, until_ms: 2000 });
  const { player } = director;
  const holdersAfter = (action, nodes) => {
    for (const node of nodes) player.apply({ do: action, node });
    return drawnLock(director).holders;
  };
  player.seek(800);
  assert.deepEqual(holdersAfter("crash", [0, 1, 2]), [0]);
  assert.deepEqual(holdersAfter("restart", [0, 1, 2]), [0]);
  assert.deepEqual(holdersAfter("disk_loss", [0]), [0]);
  assert.deepEqual(holdersAfter("disk_loss", [1, 2]), []);
});

/** Returns a fault, or a repair, that fits the nodes. Half of the faults hit a leader. */
function randomAction(nodes, below) {
  const leader = nodes.find(({ role, status }) => role === "leader" && status === "up");
  const { id: node, status } = (below(2) === 0 && leader) || nodes[below(nodes.length)];
  if (status === "crashed") return { do: "restart", node };
  const down = nodes.find((each) => each.status === "crashed");
  const repair = down ? { do: "restart", node: down.id } : { do: "heal" };
  return [{ do: "crash", node }, { do: "isolate", node }, { do: "heal" }, repair, repair][below(5)];
}

test("random crashes and partitions never change the drawn holders and queue", async () => {
  let [erased, held] = [0, 0];
  for (let seed = 1; seed <= 24 / ONE_IN; seed++) {
    let state = seed * 7919;
    const below = (count) => (state = (state * 48271) % 2147483647) % count;
    const director = await directorOf({
      ...{ protocol: "locks", seed, nodes: seed % 3 === 0 ? 5 : 3, until_ms: 60_000 },
      options: { snapshot_every: seed % 2 === 0 ? 8 : 0 },
      clients: { count: 3, workload: seed % 4 === 0 ? "readers_and_writers" : "handover" },
    });
    const { player } = director;
    const witness = new Witness();
    const check = () => {
      assert.deepEqual(drawnLock(director), witness.lock, `seed ${seed}, event ${player.position}`);
      held += witness.lock.holders.length;
    };
    for (let round = 0; round < 16; round++) {
      for (let steps = 20 + below(120); steps > 0; steps--) {
        player.step();
        witness.look(player);
      }
      check();
      player.apply(randomAction(player.frame().everyNode(), below));
      if (!witness.look(player)) erased += 1;
      check();
    }
    // Going back and forth restores the table from a keyframe.
    const { position } = player;
    player.seek(0);
    player.seekEvent(position - 1);
    check();
    player.simulation.free();
  }
  assert.ok(erased > 0 && held > 0, "the runs have lost the newest table, and have held the lock");
});
