// The only file that imports the simulator for the user's node code. That code's worker loads it, and so do the Node
// tests.

export { initSync, run, setProgram, Simulation } from "../pkg/custom.js";
