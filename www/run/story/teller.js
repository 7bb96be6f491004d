/** @deprecated Views of 0.1.6 import this path. Use `stop-writer.js`. */
export { StopWriter as Teller, focusOf, partsOf, tellViolation } from "./stop-writer.js";
