// The menus of nodes and messages in all six systems.
import assert from "node:assert/strict";
import { test } from "node:test";
import { messageVerbs, nodeVerbs } from "../../../www/run/controls/verbs.js";
import { momentOf } from "../../../www/run/picture/moment.js";
import { backToSending } from "../../../www/run/stage/menus.js";
import { timerWords } from "../../../www/run/story/actions.js";
import { FreeRun, freePlay } from "../../common/free-play.js";
import { guided, lessonsOf } from "../../common/lessons.js";

const SYSTEMS = ["raft", "paxos", "pbft", "kv", "locks", "sequence"];

test("a node's menu offers a timeout only if a timer runs, and the words name that timer and what follows", async () => {
  const told = new Set();
  for (const protocol of SYSTEMS) {
    const run = await freePlay(protocol);
    const { player, view } = run;
    for (const node of [0, 1]) {
      const moment = (player.frame(), momentOf(player));
      const verbs = nodeVerbs(node, { moment, view, info: player.info });
      const hasTimer = moment.detail(node).timers.length > 0;
      assert.equal(
        verbs.some(({ id }) => id === "timeout"),
        hasTimer,
        protocol,
      );
      if (!hasTimer) continue;
      const { position } = player;
      const { headline, watch } = run.act({ do: "timeout", node });
      const { name } = player.simulation.trace(position, player.position).find(({ kind }) => kind === "fire");
      assert.ok(`${headline} ${watch}`.includes(timerWords(name)), `${protocol}: ${headline}. ${watch}`);
      told.add(`${headline}. ${watch}`);
      player.undo();
    }
  }
  const heartbeat = /^You made the heartbeat timer of node 0 run out\. It sends “.+” to nodes 1 and 2\./;
  assert.ok(
    [...told].some((words) => heartbeat.test(words)),
    [...told].join("\n"),
  );
});

test("the words of a timeout say what the node has sent, also if that is nothing", async () => {
  const wordsAt = async (protocol, lesson, step, action) => {
    const run = new FreeRun(await guided(lessonsOf(protocol).find(({ name }) => name === lesson)));
    run.director.goTo(step);
    const { headline, watch } = run.act({ do: "timeout", ...action });
    return `${headline}. ${watch}`;
  };
  assert.match(
    await wordsAt("pbft", "three-phases", 1, { node: 2, timer: "status" }),
    /^You made the status timer of node 2 run out\. It sends “Status” to nodes 0, 1 and 3\. /,
  );
  assert.match(
    await wordsAt("kv", "two-themes", 3, { node: 0, timer: "patience" }),
    /^You made the request timer of node 0 run out\. It sends no message\. /,
  );
});

test("each message of a request can be dropped and duplicated, also after it has arrived", async () => {
  for (const protocol of SYSTEMS) {
    const run = await freePlay(protocol);
    const { player, view } = run;
    const { position } = player;
    const [request] = view.play.traffic(() => 1, {
      turn: 0,
      client: 0,
      nodes: 3,
      options: player.scenario.options ?? {},
    });
    run.act(request);
    run.stops();
    const end = player.place;
    const arrived = player.simulation
      .trace(position, player.position)
      .flatMap(({ message }) => message ?? []);
    const ofClients = arrived.map((id) => player.simulation.message(id)).filter((each) => each.request);
    assert.deepEqual([...new Set(ofClients.map(({ kind }) => kind))], ["Request", "Reply"], protocol);
    for (const message of [ofClients[0], ofClients.at(-1)])
      for (const wanted of ["drop", "duplicate"]) {
        backToSending(player, message, () => {})[0].run();
        const flights = () => player.frame().everyFlight().length;
        const before = flights();
        const { intent } = messageVerbs(player.simulation.message(message.id)).find(
          ({ id }) => id === wanted,
        );
        assert.match(run.act(intent).headline, /^You (dropped|duplicated) /, protocol);
        assert.equal(
          flights(),
          before + (wanted === "drop" ? -1 : 1),
          `${protocol} ${wanted} ${message.kind}`,
        );
        player.undo();
        player.seekPlace(end);
      }
  }
});
