import { workIn } from "../../../www/exercises/common/work.js";

export const sample = (n) => ({ id: "echo javascript", value: workIn({ code: `// version ${n}` }) });

export const holds = (merged, { code }) => [merged.code, merged.set_aside].includes(code);
