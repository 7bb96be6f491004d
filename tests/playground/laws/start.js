// The start page's lesson, held against the simulator.
import { Tab } from "./tab.js";
import assert from "node:assert/strict";
import { test } from "node:test";
import { StartLesson } from "../../../www/features/start/lesson.js";
import { STEPS } from "../../../www/features/start/tasks.js";
import { ownScenario } from "../../../www/run/play/scenario.js";
import { assertSame, momentIn } from "./seen.js";

const OWN = "#/raft?cluster=own";

test("start page: the lesson leads through all steps, and each key step is true of the cluster", async () => {
  const tab = await Tab.open(OWN);
  const { player, session } = tab;
  const lesson = new StartLesson(tab.session);
  const follow = (_) => {
    tab.draw();
    lesson.look();
  };
  const nodes = () => player.frame().everyNode();
  const leaders = () => nodes().filter(({ role, status }) => role === "leader" && status === "up");
  const truths = {
    append_command: () => player.requestsOf(0)[0].status === "waiting",
    committed: () => leaders().length === 1,
    campaigned: () => leaders().length === 0 && nodes().some(({ role }) => role === "candidate"),
    elected: () => leaders().some(({ id }) => id !== 0),
  };
  for (const [k, { when, way, guesses, title }] of STEPS.entries()) {
    for (let ms = 0; ms < 300 && player.playing && lesson.index !== k; ms += 10) {
      follow(session.seek(player.now + 10));
      assert.equal(lesson.obstacle, "", "The tasks leave a majority");
    }
    assert.equal(lesson.index, k, title);
    if (when) assert.ok(!player.playing && truths[when.rule ?? when.name](), title);
    if (when && k === 2) {
      follow(lesson.back());
      assert.equal(lesson.index, 1);
      for (let presses = 0; presses < 2; presses++) follow(lesson.next());
      assert.equal(lesson.index, k, "A second press of Next arrives at once");
    }
    if (when) follow(lesson.next());
    else if (guesses) follow(lesson.choose(1));
    else if (way) follow(session.act(...lesson.solution) && session.play());
  }
  assert.equal(player.requestsOf(0)[0].status, "answered");
  const [there, snapshot] = [momentIn(tab), player.snapshot()];
  tab.close();
  const other = await Tab.open(OWN);
  other.session.openOwn({ start: { cluster: ownScenario("raft", other.view.play), snapshot } });
  assertSame(momentIn(other), there, "The playground goes on with this cluster");
  other.close();
});

test("start page: it offers a repair exactly if no majority is connected, and the repair ends all faults", async () => {
  const tab = await Tab.open(OWN);
  const { player, session } = tab;
  const lesson = new StartLesson(tab.session);
  for (const first of ["crash", "pause", "isolate"])
    for (const second of ["crash", "pause", "isolate"]) {
      for (const [node, fault] of [first, second].entries()) {
        session.act({ do: fault, node });
        lesson.look();
        assert.equal(/No majority/.test(lesson.obstacle), node === 1, `${first}, ${second}`);
      }
      session.act(...lesson.repair);
      const frame = player.frame();
      const statuses = frame.everyNode().map(({ status }) => status);
      assert.deepEqual([statuses, frame.everyCut()], [["up", "up", "up"], []]);
    }
  tab.close();
});
