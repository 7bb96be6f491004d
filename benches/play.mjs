// The time of an action, of Next and of undo in one's own cluster after an hour of traffic, with story and picture but
// without a browser. Needs built wasm modules. Arguments: the systems; the default is all.
import { readFileSync } from "node:fs";
import { loadView, viewOf } from "../www/app/views.js";
import { momentOf } from "../www/run/picture/moment.js";
import { paint } from "../www/run/picture/paint.js";
import { OwnCluster } from "../www/run/play/own-cluster.js";
import { randomOf } from "../www/run/play/planner.js";
import { Session } from "../www/run/session/session.js";
import { protocolInfo, startRuns } from "../www/wasm/simulator.js";

const SYSTEMS = ["raft", "paxos", "pbft", "kv", "locks", "sequence"];
const SIZE = { width: 1232, height: 465 };
/** An hour of playback at five times the usual speed, in virtual milliseconds. */
const LENGTH_MS = 250_000;
const ROUNDS = 10;
const BUDGET_MS = 100;

/** The time that passes, or the processor time if other programs have made that shorter. @param {() => unknown} work */
function timed(work) {
  const [start, used] = [performance.now(), process.cpuUsage()];
  work();
  const { user, system } = process.cpuUsage(used);
  return Math.min(performance.now() - start, (user + system) / 1000);
}

/** @param {string} protocol */
async function sessionOf(protocol) {
  const runs = await import(`../www/pkg/${protocol}.js`);
  runs.initSync({ module: readFileSync(`www/pkg/${protocol}_bg.wasm`) });
  await startRuns(protocol);
  await loadView(protocolInfo(protocol));
  const onTrouble = (/** @type {string} */ _, /** @type {unknown} */ error) => {
    throw error;
  };
  return new Session(protocolInfo(protocol), { onTrouble }, viewOf(protocolInfo(protocol)));
}

/** @param {string} protocol */
async function measure(protocol) {
  const session = await sessionOf(protocol);
  const { director, view } = session;
  // It measures the player itself.
  const player = /** @type {import("../www/run/player/player.js").Player} */ (session.player);
  const { traffic, picture } = view.play ?? {};
  if (!traffic) return console.log(`${protocol} has no traffic`);
  const own = new OwnCluster(player, view);
  own.startFresh();
  session.setLesson(null);
  /** Draws the moment after a change. @param {unknown} [_] the result of that change */
  const show = (_) => {
    player.judgeNow();
    paint(view, picture, momentOf(player, director.guide.story()), SIZE);
  };
  own.setSwitch("traffic", true);
  const opening = timed(() => {
    player.seek(LENGTH_MS);
    own.setSwitch("traffic", false);
    show();
  });
  /** @type {Record<string, number[]>} */
  const times = { action: [], Next: [], undo: [], save: [] };
  for (let turn = 0; turn < ROUNDS; turn++) {
    const { nodes = 1, options = {} } = player.scenario;
    const actions = traffic(randomOf([turn]), { turn, client: player.you, nodes, options });
    for (const isKept of [false, true]) {
      times.action.push(timed(() => show(player.act(actions))));
      for (let k = 0; k < 5; k++) times.Next.push(timed(() => show(session.step(1))));
      if (!isKept) times.undo.push(timed(() => show(player.undo())));
    }
    times.save.push(timed(() => own.kept.flush()));
  }
  const figures = Object.entries(times).map(([name, all]) => {
    all.sort((a, b) => a - b);
    return `${name} ${all[all.length >> 1].toFixed(0)} (${all[all.length - 1].toFixed(0)})`;
  });
  const size = `${player.length} events, ${player.scenario.script?.length} entries, built in ${opening.toFixed(0)}`;
  console.log(`${protocol.padEnd(9)} ${figures.join(", ")}; ${size}`);
  player.close();
}

console.log(`Median and maximum, in ms. The budget of an action is ${BUDGET_MS}.`);
for (const protocol of process.argv.length > 2 ? process.argv.slice(2) : SYSTEMS) await measure(protocol);
