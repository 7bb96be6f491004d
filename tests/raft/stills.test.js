import { testStills } from "../common/stills.js";

testStills("raft");
