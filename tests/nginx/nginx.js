// Runs nginx ($NGINX) with a file of examples/, on loopback, in a folder of its own, and with a self-signed certificate.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { WebSocket } from "ws";

const TEMPORARY = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
/** Stands in for the system's nginx.conf. */
const MAIN = `
  daemon off;
  ${process.getuid() === 0 ? "user root;" : ""}
  pid nginx.pid;
  error_log stderr notice;
  events {}
  http {
    access_log off;
    types { text/html html; text/css css; application/javascript js; application/wasm wasm; }
    ${TEMPORARY.map((name) => `${name}_temp_path ${name};`).join(" ")}
    include example.conf;
  }`;
const NEW_CERTIFICATE =
  "req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=synod -addext subjectAltName=IP:127.0.0.1" +
  " -keyout privkey.pem -out fullchain.pem";

/**
 * Returns nginx's address, and a WebSocket class that trusts its certificate. nginx ends with the test.
 * @param {import("node:test").TestContext} t
 * @param {number} port
 * @param {string} example the file's path
 * @param {Record<string, string>} places the test's value for each port or folder of the example
 */
export async function startNginx(t, port, example, places) {
  const folder = mkdtempSync(join(tmpdir(), "synod-nginx-"));
  execFileSync("openssl", NEW_CERTIFICATE.split(" "), { cwd: folder, stdio: "pipe" });
  const host = `127.0.0.1:${port}`;
  const all = { ...places, "listen 443": `listen ${host}`, "/etc/ssl/synod": folder };
  let config = readFileSync(example, "utf8");
  for (const [place, own] of Object.entries(all)) {
    assert.ok(config.includes(place), `${example} names ${place}`);
    config = config.replaceAll(place, own);
  }
  writeFileSync(join(folder, "example.conf"), config);
  writeFileSync(join(folder, "nginx.conf"), MAIN);
  const nginx = spawn(process.env.NGINX || "nginx", ["-p", folder, "-c", "nginx.conf", "-e", "stderr"]);
  const ended = once(nginx, "close");
  t.after(async () => {
    nginx.kill();
    await ended;
    rmSync(folder, { recursive: true });
  });
  await new Promise((done, fail) => {
    const log = [];
    createInterface({ input: nginx.stderr }).on("line", (line) =>
      line.includes("start worker process") ? done() : log.push(line),
    );
    ended.then(() => fail(new Error(log.join("\n"))), fail);
  });
  const ca = readFileSync(join(folder, "fullchain.pem"));
  class TrustingSocket extends WebSocket {
    constructor(url, protocols) {
      super(url, protocols, { ca });
    }
  }
  return { address: `https://${host}/`, WebSocket: TrustingSocket };
}
