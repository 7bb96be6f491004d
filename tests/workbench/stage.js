// Puts the runs of exercises on a stage without a browser. The code runs in this process instead of the sandbox.

import { runCheck } from "../../www/exercises/judge/checks.js";
import { stopsOf } from "../../www/exercises/workbench/failure-stops.js";
import { scenarioOf, textOf } from "../../www/exercises/judge/format.js";
import { shrinkFailure } from "../../www/exercises/judge/shrink.js";
import { nodeWithChanges, pastOf } from "../../www/exercises/runtime/past.js";
import { Program } from "../../www/exercises/runtime/program.js";
import { walkStep } from "../../www/exercises/runtime/walk/index.js";
import { encloses } from "../../www/run/picture/geometry.js";
import { setProgram } from "../../www/wasm/nodes.js";
import { setOwnCodeLoader } from "../../www/wasm/simulator.js";
import { exerciseOf, program, run } from "../exercises/run.js";
import { directorOf, sessionOf } from "../common/lessons.js";

const known = new Program({ traced: true });

function shownRun(Simulation, scenario) {
  const simulation = new Simulation(scenario);
  const plain = { node: simulation.node.bind(simulation) };
  return Object.assign(simulation, {
    node: (id) => nodeWithChanges(known, plain, id),
    walk: async (id) => walkStep(pastOf(known, plain, id)),
  });
}
setOwnCodeLoader(async () => ({ known, shownRun }));

/** Returns a director whose player has simulated the whole scenario. Only the latest director can be used. */
export async function staged(scenario) {
  known.forget();
  setProgram(known);
  const director = await directorOf(scenario);
  director.player.lookAhead(scenario.until_ms);
  return director;
}

/** `style` is a language, or "class". */
async function workOn(id, name, edit, style) {
  const handlers = await exerciseOf(id);
  const exercise = style === "class" ? handlers.classes : handlers;
  const language = style === "class" ? "python" : style;
  const check = exercise.checks.find((each) => each.name === name);
  return [exercise, check, language, edit(textOf(exercise.source[language], "solution"))];
}

/** The run of a check with the reference solution, at a time or at its end. */
export async function checkAt(id, name, { ms, edit = (code) => code, style = "javascript" } = {}) {
  const director = await staged(scenarioOf(...(await workOn(id, name, edit, style))));
  director.player.seek(ms ?? director.player.until);
  return director;
}

/** The smallest run in which an edited solution fails a check, with its stops, at its start. */
export async function failing(id, name, edit, style = "javascript") {
  const work = await workOn(id, name, edit, style);
  setProgram(program);
  const { scenario, failure } = shrinkFailure(run, work[0], work[1], runCheck(run, ...work), () => true);
  const director = await staged(scenario);
  director.stopAt(stopsOf(sessionOf(director), failure));
  director.player.seek(0);
  return director;
}

/** The texts within a part of a drawing. */
export const textsIn = ({ texts, parts }, name) =>
  texts.filter(({ box }) => encloses(parts.get(name), box)).map(({ text }) => text);
