// What the laws compare: the run of a tab, and what its user sees of it.
import assert from "node:assert/strict";
import { FormState } from "../../../www/run/controls/form-state.js";
import { StepLogs } from "../../../www/run/story/step-log.js";
import { transcriptOf } from "../../common/transcript.js";

/** The moment, asked of the simulator. Its last events stand for its past. */
export function momentIn({ player }) {
  const { simulation: sim, now, position } = player;
  const nodes = player.frame().everyNode();
  return {
    ...{ now, position },
    events: sim.trace(Math.max(0, position - 6), position).map(({ at_ms, text }) => `${at_ms} ${text}`),
    nodes: nodes.map(({ id }) => JSON.stringify(sim.node(id))),
    cuts: player.frameReader.everyCut(),
    clients: JSON.stringify(sim.clients()),
  };
}

/** What decides the run's future. Traffic is planned only some way ahead, so this ends soon after the current time. */
export function futureIn({ player: { scenario, now } }) {
  const { options, nodes, seed, script = [] } = scenario;
  const entries = script
    .filter(({ at_ms }) => at_ms < now + 5000)
    .map((entry) => JSON.stringify(entry, Object.keys(entry).sort()) + JSON.stringify(entry.op));
  return { options, nodes, seed, entries };
}

/** The headline, its sentence, the list of steps and the verdict. */
export function wordsIn(tab) {
  const { headline, watch, reason } = tab.story;
  const { actions, rows, explained } = new StepLogs().after(tab.director.listedStops);
  const list = [...[...actions, ...rows].map(({ stop }) => stop.headline), explained?.why];
  return { headline, watch, reason, list, isBroken: tab.player.violationNow !== null };
}

export const seenIn = (tab) => ({ moment: momentIn(tab), future: futureIn(tab), words: wordsIn(tab) });

/** The picture with the clients' cards closed, because a tab does not keep which one is open. */
export function pictureIn(tab) {
  const parts = transcriptOf(tab.paint(new FormState(tab.player.info, { isStill: true })));
  return { name: tab.session.picture, ...Object.fromEntries(parts) };
}

/** Like `assert.deepEqual`, but the message has both the law and the difference. */
export function assertSame(actual, expected, law) {
  try {
    assert.deepEqual(actual, expected);
  } catch (error) {
    assert.fail(`${law}\n${error.message}`);
  }
}
