import { testStills } from "../common/stills.js";

testStills("kv");
