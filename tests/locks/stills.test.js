import { testStills } from "../common/stills.js";

testStills("locks");
