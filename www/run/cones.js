/** @deprecated Views of 0.1.6 import this path. Use `spacetime/cones.js`. */
export * from "./spacetime/cones.js";
