import { testStills } from "../common/stills.js";

testStills("paxos");
