// Serves a finished page on 127.0.0.1 and prints the address: `node tools/serve.js [folder]`.
import { serveFolder } from "../www/system/serve.js";

export { serveFolder };

if (import.meta.main) console.log(`Synod is at ${await serveFolder(process.argv[2] ?? "dist")}`);
