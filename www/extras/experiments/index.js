// The experiments, in the order in which the page lists them.
//
// To add one, write a file in questions/ (experiment.js has the type), list it here, and draw its thumbnail in list.js. In
// tests/hunt/slow, add a test for each cause that its sentences name (experiments-causes.test.js), and a hunt for each claim of
// safety (experiments-hunts.test.js).

import { clocks } from "./questions/clocks.js";
import { consistency } from "./questions/consistency.js";
import { faults } from "./questions/faults.js";
import { free } from "./questions/free.js";
import { locks } from "./questions/locks.js";
import { rules } from "./questions/rules.js";
import { scaling } from "./questions/scaling.js";

/** @type {import("./experiment.js").Experiment[]} */
export const experiments = [consistency, faults, rules, clocks, scaling, locks, free];

/** @param {string} id */
export const experimentOf = (id) => experiments.find((experiment) => experiment.id === id);
