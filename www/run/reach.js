/** @deprecated Views of 0.1.6 import this path. Use `picture/reach.js`. */
export * from "./picture/reach.js";
