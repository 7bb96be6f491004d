// This is apart from live-run.js, which imports the simulator. `./build.sh serve` loads the strategies, and has no www/pkg.

/** Ends a run early: the code of a node has failed, or the adversary has found a failure. */
export class RunEnded extends Error {}
