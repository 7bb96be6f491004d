// Lets a plugin answer requests to Vite's development server.
import { lookup } from "mrmime";

/** @param {string} path */
export const contentTypeOf = (path) => (lookup(path) ?? "text/plain").replace(/^text.*/, "$&; charset=utf-8");

/**
 * Serves files that a function makes. If the function throws, the terminal and the open pages show the error.
 * @param {import("vite").ViteDevServer} server
 * @param {(path: string) => Promise<string | Buffer | undefined>} fileAt returns nothing for a path that is not its own
 */
export function serveFiles(server, fileAt) {
  server.middlewares.use(async (request, response, next) => {
    try {
      const path = decodeURI(request.url ?? "/")
        .slice(1)
        .split("?")[0];
      const body = await fileAt(path);
      if (body === undefined) return next();
      response.writeHead(200, { "content-type": contentTypeOf(path), "cache-control": "no-store" }).end(body);
    } catch (error) {
      if (error instanceof URIError) return void response.writeHead(400).end();
      const message = error instanceof Error ? error.message : String(error);
      server.config.logger.error(message);
      server.ws.send({ type: "error", err: { message, stack: "" } });
      response.writeHead(500, { "content-type": "text/plain; charset=utf-8" }).end(message);
    }
  });
}
