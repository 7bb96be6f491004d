// What the default view says of two-phase commit, and of counters and sets, is true.
import { testTruth } from "../../common/truth.js";
import { commit, crdt } from "../oracle.js";

testTruth("commit", commit);
testTruth("crdt", crdt);
