// The list of the exercises that have code for the judge. To add one, import its folder's index.js here, and list it below.
// engine.js and the two workers import this file, because each thread has its own judge.

import { addDescriptor } from "./judge/descriptor.js";
import clocks from "./clocks/index.js";
import locks from "./locks/index.js";
import paxos from "./paxos/index.js";
import pbft from "./pbft/index.js";
import raft from "./raft/index.js";
import text from "./text/index.js";

[paxos, raft, pbft, clocks, text, locks].forEach(addDescriptor);
