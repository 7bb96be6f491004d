// Keeps the lazily loaded scripts of earlier builds, so that a page that has not reloaded yet can still open other pages.
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";

/** esbuild names a chunk by a hash of its content. */
const CHUNK = /^[\w-]+-[A-Z0-9]{8}\.js$/;
/** The chunks of about 50 builds in which everything has changed. */
const KEPT_MOST = 2000;

export class Chunks {
  #folder;

  /** @param {string} folder where they are kept */
  constructor(folder) {
    this.#folder = folder;
  }

  /** Adds the chunks of a build. If there are too many, removes those that have been out of use longest. @param {string} page */
  keep(page, most = KEPT_MOST) {
    mkdirSync(this.#folder, { recursive: true });
    for (const name of readdirSync(page))
      if (CHUNK.test(name)) copyFileSync(join(page, name), join(this.#folder, name));
    const kept = readdirSync(this.#folder).map((name) => join(this.#folder, name));
    if (kept.length <= most) return;
    const newestFirst = kept
      .map((file) => ({ file, ms: statSync(file).mtimeMs }))
      .sort((a, b) => b.ms - a.ms);
    for (const { file } of newestFirst.slice(most)) rmSync(file);
  }

  /**
   * Responds if the request is for a chunk that is kept.
   * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response
   */
  respond(request, response) {
    const name = request.url?.slice(1) ?? "";
    const file = join(this.#folder, name);
    if (!CHUNK.test(name) || !existsSync(file)) return false;
    response.writeHead(200, { "content-type": "text/javascript; charset=utf-8" }).end(readFileSync(file));
    return true;
  }
}
