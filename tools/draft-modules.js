// Serves the unoptimised wasm modules. wasm-bindgen takes seconds for these large files, and a page needs only one or two of them.
// So each module is prepared when a page first requests it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { changedModules, moduleNames, packageOf, wrapModules } from "./modules.js";
import { Steps } from "./run.js";
import { contentTypeOf } from "./serve.js";

const MODULE_FILE = /^\/pkg\/((\w+)(?:\.js|_bg\.wasm))(?:\?|$)/;

export class DraftModules {
  /** The last job for each module. A job waits for the one before it, so that no file is read while it is written. @type {Map<string, Promise<unknown>>} */
  #jobs = new Map();

  /** Prepares a module if it has changed, and reads one of its files. @param {string} name @param {string} [file] */
  read(name, file = `${name}.js`) {
    const work = async () => {
      if (changedModules("draft", [name]).length > 0)
        await new Steps(1).take(`Preparing the module “${name}”`, (step) =>
          wrapModules(step, "draft", [name]),
        );
      return readFileSync(join(packageOf("draft"), file));
    };
    const job = (this.#jobs.get(name) ?? Promise.resolve()).then(work, work);
    this.#jobs.set(name, job);
    return job;
  }

  /**
   * Responds if the request is for a file of a module.
   * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response
   */
  respond(request, response) {
    const [, file, name] = MODULE_FILE.exec(request.url ?? "") ?? [];
    if (!moduleNames.includes(name)) return false;
    this.read(name, file).then(
      (body) =>
        response
          .writeHead(200, { "content-type": contentTypeOf(file), "cache-control": "no-store" })
          .end(body),
      (error) => response.writeHead(500, { "content-type": "text/plain" }).end(`${error}\n`),
    );
    return true;
  }
}
