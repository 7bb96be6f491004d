// What a script needs to start and to fail.
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** An error that the user can fix. It is printed without a stack trace. */
export class Failure extends Error {}

/** Whether a module is what `node` was asked to run. @param {string} url the module's `import.meta.url` */
export const isMain = (url) => resolve(process.argv[1] ?? "") === fileURLToPath(url);
