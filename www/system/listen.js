// Listens on 127.0.0.1: on $PORT, or 8080, or the next free port.
import { createServer } from "node:http";
import { Failure } from "./script.js";

const HOST = "127.0.0.1";
/** How many ports are tried after the first. */
const PORTS = 20;
/** The path at which a server names the checkout that it serves. */
const WHO = "/.synod-serve";
/**
 * Another site can point its own name at 127.0.0.1, and then read from here. But the browser sends that name as the host.
 * Any port is allowed, because an SSH tunnel may change it.
 */
const OWN_HOST = /^(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d*)?$/i;
const FOREIGN_HOST = "The Host must be localhost or a loopback address.\n";

/**
 * Starts a web server. It refuses requests for other hosts than loopback.
 * @param {import("node:http").RequestListener} respond
 * @param {AbortSignal} [signal] ends the server
 * @returns {Promise<{ server: import("node:http").Server, address: string }>}
 */
export function listen(respond, signal) {
  const server = createServer((request, response) => {
    if (!OWN_HOST.test(request.headers.host ?? ""))
      response.writeHead(403, { "content-type": "text/plain" }).end(FOREIGN_HOST);
    else if (request.url === WHO) response.end(process.cwd());
    else respond(request, response);
  });
  // An open connection would keep the process alive.
  signal?.addEventListener("abort", () => server.closeAllConnections());
  return new Promise((done, fail) => {
    const wanted = wantedPort();
    let port = wanted;
    server.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
      if (error.code !== "EADDRINUSE" || port >= wanted + PORTS) fail(error);
      else server.listen({ port: ++port, host: HOST, signal });
    });
    server.on("listening", () => {
      const address = server.address();
      done({
        server,
        address: `http://${HOST}:${address && typeof address === "object" ? address.port : port}/`,
      });
    });
    server.listen({ port, host: HOST, signal });
  });
}

export function wantedPort() {
  const port = Number(process.env.PORT || 8080);
  if (Number.isInteger(port) && port >= 0 && port < 65536) return port;
  throw new Failure(`PORT must be a whole number from 0 to 65535. It is “${process.env.PORT}”.`);
}

/**
 * Finds a server of this checkout on any port that it may have taken. Otherwise returns the program on the wanted port, or null.
 * @param {number} [last] the port that this checkout was last served at
 * @returns {Promise<{ address: string, ours: boolean } | null>}
 */
export async function occupant(last) {
  const wanted = wantedPort();
  if (wanted === 0) return null;
  const earlier = last ? await occupantOf(last) : null;
  if (earlier?.ours) return earlier;
  const first = await occupantOf(wanted);
  let found = first;
  for (let port = wanted + 1; first && !found?.ours && port <= wanted + PORTS; port++)
    found = await occupantOf(port);
  return found?.ours ? found : first;
}

/** @param {number} port @returns {Promise<{ address: string, ours: boolean } | null>} */
async function occupantOf(port) {
  const address = `http://${HOST}:${port}/`;
  try {
    const answer = await fetch(new URL(WHO, address), { signal: AbortSignal.timeout(1000) });
    return { address, ours: answer.ok && (await answer.text()) === process.cwd() };
  } catch (error) {
    const refused = /** @type {any} */ (error)?.cause?.code === "ECONNREFUSED";
    return refused ? null : { address, ours: false };
  }
}
