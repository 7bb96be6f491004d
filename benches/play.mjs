// The time of an action, of Next and of undo in one's own cluster after an hour of traffic, with story and picture but
// without a browser. Needs built wasm modules. Arguments: the systems; the default is all.
import { FREE_SIZES, freePlay } from "../tests/js/free-play.js";
import { PROTOCOLS, painted } from "../tests/js/lessons.js";
import { viewFor } from "../tests/js/modules.js";
import { randomOf } from "../www/run/play/planner.js";

/** An hour of playback at ten times the usual speed, in virtual milliseconds. */
const LENGTH_MS = 1_200_000;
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
async function measure(protocol) {
  const run = await freePlay(protocol);
  const { player, director, own, view } = run;
  const show = () => {
    run.story();
    painted(director, FREE_SIZES.laptop, view.play.picture);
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
    const { scenario, you: client } = player;
    const actions = view.play.traffic(randomOf([turn]), {
      turn,
      client,
      nodes: scenario.nodes,
      options: scenario.options,
    });
    for (const isKept of [false, true]) {
      times.action.push(timed(() => show(player.act(actions))));
      for (let k = 0; k < 5; k++) times.Next.push(timed(() => show(director.move(1))));
      if (!isKept) times.undo.push(timed(() => show(player.undo())));
    }
    times.save.push(timed(() => own.kept.flush()));
  }
  const figures = Object.entries(times).map(([name, all]) => {
    all.sort((a, b) => a - b);
    return `${name} ${all[all.length >> 1].toFixed(0)} (${all[all.length - 1].toFixed(0)})`;
  });
  const size = `${player.length} events, ${player.scenario.script.length} entries, built in ${opening.toFixed(0)}`;
  console.log(`${protocol.padEnd(9)} ${figures.join(", ")}; ${size}`);
  player.close();
}

console.log(`Median and maximum, in ms. The budget of an action is ${BUDGET_MS}.`);
for (const protocol of process.argv.length > 2 ? process.argv.slice(2) : PROTOCOLS)
  if ((await viewFor(protocol)).play?.traffic) await measure(protocol);
