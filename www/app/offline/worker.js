// The service worker: keeps all files of one build on this device, so that each page opens without a network. Files are
// stored under their hashes, so that a new build fetches only what has changed. An open page keeps the build
// that it was loaded from; the files of that build stay until the page is gone.
//
// tools/offline.js writes the hashes into this file. The first visit stores all files but Python's, which are stored when
// Python first runs. A new worker fetches its files and waits until the user agrees (offline.js). Under ./build.sh serve
// the worker asks the network first, stays active across builds, and uses the latest stored build when the server is gone.
//
// For example, a new build changes one protocol's module while a lecture is open. The new worker fetches the changed files,
// and reuses all others. The open page still gets the old module, which fits the scripts that it has loaded.
//
// The Content-Security-Policy in www/index.html allows no inline script, and connections only to the page's own server and
// a configured relay. Users' code runs in a frame without an origin (www/lib/sandbox.html), which may connect nowhere. The
// single file consists of inline scripts, so its policy allows them, but no connection to a server (tools/single.js).

/**
 * What tools/offline.js puts in.
 * @typedef {object} Site
 * @property {string} build the hash of all files
 * @property {Record<string, string>} files the hash of each file, by its path. An HTML file has the build and its path instead
 * @property {boolean} fresh whether the network is asked first, as under ./build.sh serve
 * @property {string} code the hash of this file
 */

/** @type {Site} */
// @ts-expect-error It is put in when the page is made.
const { build, files, fresh, code } = SITE;

const worker = /** @type {import("./scope.js").WorkerScope} */ (/** @type {unknown} */ (self));

// Several copies of Synod on one origin must not delete each other's files.
const FILES = `synod-files ${worker.registration.scope}`;
const BUILDS = `synod-builds ${worker.registration.scope}`;
/** How many files are fetched in parallel. */
const LANES = 6;
/** On a first visit these can wait: all pages' code and the editor are on the device within a second or so, and work from then on. */
const CAN_WAIT = /^pkg\/(?!text)|^src\/|^nodes-worker\.js$|\.json$/;
/** Python is large, so it is stored only when a page has used it (www/exercises/sandbox/python-files.js). */
const isPython = (/** @type {string} */ path) => path.startsWith("python/");
const PYTHON_PATHS = Object.keys(files).filter(isPython);
const PAGE_PATHS = Object.keys(files).filter((path) => !isPython(path));

/** Where the code of somebody's nodes runs (www/exercises/sandbox/sandbox.js). */
const SANDBOX = "sandbox.html";

/** Where ./build.sh serve has the bundled files (tools/vite/service-worker.js). */
const OFFLINE_COPY = ".offline/";

/** What the name of the build follows in an HTML file (tools/offline.js). */
const MARK = "synod-build-";
/** On this machine, another program can take the port when Synod's server has ended. */
const IS_LOOPBACK = /^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost\.?)$/.test(location.hostname);

const urlOf = (/** @type {string} */ path) => new URL(path, worker.registration.scope).href;
const urlOfHash = (/** @type {string} */ hash) => urlOf(`kept/${encodeURIComponent(hash)}`);

worker.addEventListener("install", (event) => event.waitUntil(install().catch(reportAndFail)));
worker.addEventListener("activate", (event) => event.waitUntil(activate()));
worker.addEventListener("message", (event) => {
  if (event.data === "take over") worker.skipWaiting();
  // If this fails, the next page that runs Python asks again.
  if (event.data === "keep Python") event.waitUntil(fetchFiles(PYTHON_PATHS).catch(() => {}));
  if (event.data === "fetch the rest")
    event.waitUntil(
      fetchRest().then(
        () => event.ports[0]?.postMessage("all is here"),
        (error) => event.ports[0]?.postMessage({ failure: causeOf(error) }), // The next page that is loaded asks again.
      ),
    );
});
worker.addEventListener("fetch", (event) => {
  const path = pathOf(event.request);
  if (path !== null) event.respondWith(answer(event, path));
});

/** @param {Request} request @returns {string | null} the path of what may be a file of ours */
function pathOf({ method, url }) {
  const { scope } = worker.registration;
  const plain = url.split(/[?#]/)[0];
  if (method !== "GET" || !plain.startsWith(scope)) return null;
  const path = plain.slice(scope.length) || "index.html";
  // Such an address belongs to the server, not to the page.
  return path.startsWith(".") ? null : path;
}

async function install() {
  const isFirst = !(await read("active"));
  await fetchFiles(PAGE_PATHS.filter((path) => !isFirst || !CAN_WAIT.test(path)));
  await write(build, files);
  if (!fresh) return;
  // Chrome can lose a reload that coincides with a takeover, and `serve` has a new build after each save.
  // So an active worker with the same code stays, and uses the files of this build.
  const serving = await read("serving");
  if (serving?.code !== code) return void worker.skipWaiting();
  const previous = serving.latest;
  await write("serving", { code, latest: build, previous });
  await tidy(new Set([build, previous, (await read("active")) ?? build]));
}

/** Tells the open pages why this build cannot be installed (www/app/offline/offline.js). @param {unknown} error */
async function reportAndFail(error) {
  for (const page of await worker.clients.matchAll({ includeUncontrolled: true, type: "window" }))
    page.postMessage({ failure: causeOf(error) });
  throw error;
}

/** @param {unknown} error */
const causeOf = (error) => (error instanceof Error ? error.message : String(error));

/** Fetches those files that are not here yet. Fails if one of them is missing or not the expected one. @param {string[]} paths */
async function fetchFiles(paths) {
  const cache = await caches.open(FILES);
  const left = [...paths];
  const lane = async () => {
    for (let path = left.shift(); path; path = left.shift()) {
      const hash = files[path];
      if (await cache.match(urlOfHash(hash))) continue;
      await cache.put(urlOfHash(hash), await download(path));
    }
  };
  await Promise.all(Array.from({ length: LANES }, lane));
}

/** Fetches a file, and checks that it belongs to this build. @param {string} path */
async function download(path) {
  const broken = () => Promise.reject(new Error(`The connection failed while ${path} was loading.`));
  const response = await fetch(urlOf(fresh ? OFFLINE_COPY + path : path), { cache: "no-cache" }).catch(
    broken,
  );
  if (!response.ok) throw new Error(`The server did not send ${path} (status ${response.status}).`);
  if (fresh) return response;
  const bytes = await response.clone().arrayBuffer().catch(broken);
  const isExpected = path.endsWith(".html")
    ? new TextDecoder().decode(bytes).includes(MARK + build)
    : (await hashOf(bytes)) === files[path];
  if (!isExpected) throw new Error(`The server sent a changed or outdated copy of ${path}.`);
  return response;
}

/** As tools/offline.js writes it. @param {ArrayBuffer} bytes */
async function hashOf(bytes) {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return `sha256-${btoa(String.fromCharCode(...digest))}`;
}

/** @type {Promise<void> | null} */
let fetching = null;
/** Fetches the files that the first visit put off. Every page load asks for this, in case an earlier try failed. */
const fetchRest = () => (fetching ??= fetchFiles(PAGE_PATHS).finally(() => (fetching = null)));

/** @param {string} name @param {unknown} value */
const write = async (name, value) =>
  (await caches.open(BUILDS)).put(urlOf(`builds/${name}`), new Response(JSON.stringify(value)));

/**
 * "active" holds the name of a build, "pages" the build of each page, and a build's name its files. Under ./build.sh serve,
 * "serving" holds the `code` of the active worker and the names of the `latest` and the `previous` build.
 * @template {string} Name
 * @param {Name} name
 * @returns {Promise<(Name extends "active" ? string : Record<string, string>) | undefined>}
 */
const read = async (name) => (await (await caches.open(BUILDS)).match(urlOf(`builds/${name}`)))?.json();

/** The build of each open page that was loaded from an earlier build. @type {Promise<Record<string, string>> | null} */
let earlier = null;
const earlierBuilds = () => (earlier ??= read("pages").then((pages) => pages ?? {}));

async function activate() {
  const [before, known] = [await read("active"), await earlierBuilds()];
  /** @type {Record<string, string>} */
  const pages = {};
  if (before)
    for (const { id } of await worker.clients.matchAll({ includeUncontrolled: true, type: "all" })) {
      const from = known[id] ?? before;
      if (from !== build) pages[id] = from;
    }
  earlier = Promise.resolve(pages);
  await write("pages", pages);
  await write("active", build);
  await write("serving", fresh ? { code, latest: build } : {});
  await tidy(new Set([build, ...Object.values(pages)]));
  // Serve the page of the first visit too, so that it can load more code offline.
  if (!before) await worker.clients.claim();
}

/** Deletes the files of all other builds. @param {Set<string>} builds */
async function tidy(builds) {
  const needed = new Set();
  for (const name of builds)
    for (const hash of Object.values((await read(name)) ?? {})) needed.add(urlOfHash(hash));
  const [kept, lists] = [await caches.open(FILES), await caches.open(BUILDS)];
  for (const { url } of await kept.keys()) if (!needed.has(url)) await kept.delete(url);
  const stay = new Set([...builds, "pages", "active", "serving"].map((name) => urlOf(`builds/${name}`)));
  for (const { url } of await lists.keys()) if (!stay.has(url)) await lists.delete(url);
}

/** @param {import("./scope.js").FetchEvent} event @param {string} path */
async function answer(event, path) {
  const { request, clientId } = event;
  if (IS_LOOPBACK && !fresh && isVisit(request) && (await isPortTaken())) return leavePort(request);
  // A new or reloaded page gets this build.
  const page = request.mode === "navigate" ? "" : clientId;
  const found = await find(request, path, page);
  // Only a response from the network has an address.
  if (PYTHON_PATHS.includes(path) && found.ok && found.url) event.waitUntil(keep(path, found.clone()));
  return path === SANDBOX ? sandboxed(found) : found;
}

/** Stores a file that a page is downloading, if it belongs to this build. @param {string} path @param {Response} response */
async function keep(path, response) {
  if ((await hashOf(await response.clone().arrayBuffer())) === files[path])
    await (await caches.open(FILES)).put(urlOfHash(files[path]), response);
}

/** Whether a request opens a page. The frames of an open Synod do not count: it keeps working. @param {Request} request */
const isVisit = ({ mode, destination, referrer }) =>
  mode === "navigate" && !(destination === "iframe" && referrer.startsWith(worker.registration.scope));

/** Whether a server responds at this address, and its start page is not Synod. */
async function isPortTaken() {
  try {
    // Some servers redirect one of these addresses to the other.
    for (const path of ["./", "index.html"]) {
      const response = await fetch(urlOf(path), { cache: "no-store", redirect: "manual" });
      if ((await response.text()).includes(MARK)) return false;
    }
    return true;
  } catch {
    return false; // No server runs, so the stored page opens.
  }
}

/** Unregisters this worker, and opens the other program's page. Stored texts stay, and so do the files of open pages. @param {Request} request */
async function leavePort(request) {
  await (await caches.open(BUILDS)).delete(urlOf("builds/active"));
  await worker.registration.unregister();
  // This worker would control a page that it delivers, and would answer that page's requests with Synod's files.
  // After a redirect the browser looks for a worker again, and finds none.
  return Response.redirect(request.url, 307);
}

/** @param {Request} request @param {string} path @param {string} page @returns {Promise<Response>} */
async function find(request, path, page) {
  if (!fresh) return (await fileOf(path, page)) ?? fetch(request);
  try {
    return await fetch(request);
  } catch (error) {
    const { latest = build, previous = build } = (await read("serving")) ?? {};
    // A page that has not reloaded can request a script that only the previous build has. That build's modules are outdated.
    const older = path.startsWith("pkg/") ? undefined : await read(previous);
    const file = await storedFile((await read(latest))?.[path] ?? older?.[path]);
    if (file) return file;
    throw error;
  }
}

/** The same page without an origin, as in a frame with the attribute `sandbox`. @param {Response} page */
function sandboxed({ body, status, headers }) {
  const own = new Headers(headers);
  own.set("content-security-policy", "sandbox allow-scripts");
  return new Response(body, { status, headers: own });
}

/** @param {string} path @param {string} page who asks for it @returns {Promise<Response | undefined>} */
async function fileOf(path, page) {
  const pages = await earlierBuilds();
  let hash = pages[page] ? (await read(pages[page]))?.[path] : files[path];
  // A web worker of an older page has its own client ID, so try all builds that are in use.
  for (const name of new Set(Object.values(pages))) hash ??= (await read(name))?.[path];
  return storedFile(hash);
}

/** @param {string | undefined} hash */
async function storedFile(hash) {
  const file = hash && (await (await caches.open(FILES)).match(urlOfHash(hash)));
  // A new response has the requested address, not that of the cache entry.
  return file
    ? new Response(file.body, { headers: { "content-type": file.headers.get("content-type") ?? "" } })
    : undefined;
}
