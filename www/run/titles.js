/** @deprecated Views of 0.1.6 import this path. Use `catalog/titles.js`. */
export * from "./catalog/titles.js";
