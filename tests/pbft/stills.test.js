import { testStills } from "../common/stills.js";

testStills("pbft");
