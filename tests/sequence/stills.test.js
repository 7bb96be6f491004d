import { testStills } from "../common/stills.js";

testStills("sequence");
