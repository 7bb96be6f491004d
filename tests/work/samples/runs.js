// A changed scenario has the form of a cluster.
export { sample } from "./clusters.js";
