// Parses and builds routes: the part of the address after "#", which names a page and a run.

/** @typedef {ReturnType<typeof parseRoute>} Route */

/**
 * `#/raft?run=…`, `#/raft?lesson=…&at=700`, `#/raft?counterexample=…`, `#/raft?cluster=own`, `#/editor?doc=…`,
 * `#/experiments?question=…`, `#/`.
 * @param {string} hash
 */
export function parseRoute(hash) {
  // A note that was written by hand may contain question marks, so only the first one starts the query.
  const [path, ...rest] = hash.replace(/^#\/?/, "").split("?");
  const query = rest.join("?");
  const fields = new URLSearchParams(query);
  const page = path.replace(/\/$/, "");
  return {
    // The grader's links name the page "custom", so that a page without the exercises still plays their runs.
    page: page === "custom" && fields.has("failure") ? "exercises" : page,
    lesson: fields.get("lesson"), // a ready scenario
    cluster: fields.get("cluster"), // "own" for the user's own cluster
    situation: fields.get("situation"), // a row of "Six ways to agree"
    list: fields.get("list"), // "scenarios" opens their list above the own cluster
    run: fields.get("run"), // a packed run
    failure: fields.get("failure"), // how that run fails a check of an exercise, packed
    change: fields.get("change"), // "1" for an exercise's working code, or that code with a change, packed
    counterexample: fields.get("counterexample"), // the mutant whose stored run is played
    file: fields.get("file"), // the id of the file that `synod open` serves
    doc: fields.get("doc"), // the name of a text
    protocol: fields.get("protocol"), // the protocol to hunt
    mutant: fields.get("mutant"), // the rule to leave out
    without: fields.get("without"), // the kinds of faults that the hunt leaves out, separated by commas
    text: fields.get("text"), // a position
    example: fields.get("example"), // the name of a ready position
    point: fields.get("point"), // the selected part of a position
    question: fields.get("question"), // the name of an experiment
    at: fields.get("at"), // the moment of a ready scenario, in virtual milliseconds
    rule: fields.get("rule"), // the number of the ready scenario's rule that is left out or put back
    step: fields.get("step"), // the id or the number of a step
    part: fields.get("part"), // the number of an exercise's part, or "target"
    view: fields.get("view"), // the name of a picture
    clocks: fields.get("clocks"), // "lamport" or "vector", in the timeline
    side: fields.get("side"), // the tab of the side column
    code: fields.get("code"), // the file and the function in the tab "Rust"
    title: fields.get("title"), // a title for the link's receiver
    note: fields.get("note"), // a note from the link's sender
    query, // all fields, for pages with settings of their own
    beside: fields.has("beside"), // whether the page is embedded in another page, beside the code editor
  };
}

/** Whether repair.js must look at a route: it has a key, or more than plain words. @param {string} hash */
export const mayBeDamaged = (hash) =>
  !/^#?\/?[a-z]*(-[a-z]+)?(\?[\w=&-]+)?$/.test(hash) || /[?&]k/.test(hash);

/** @param {string} page @param {Record<string, string>} [fields] */
export function routeHash(page, fields = {}) {
  const query = new URLSearchParams(fields).toString();
  return `#/${page}${query ? `?${query}` : ""}`;
}

/** The route of the user's own cluster. @param {string} protocol */
export const ownHash = (protocol) => routeHash(protocol, { cluster: "own" });

/**
 * The route of "Change a rule".
 * @param {string} exercise
 * @param {string} [change] packed; by default, the route opens the working code
 */
export const changeHash = (exercise, change = "1") => routeHash("exercises", { lesson: exercise, change });

/** The protocols whose positions the board can set up. */
export const POSITION_PROTOCOLS = ["raft", "paxos", "kv"];

/** @param {string} protocol */
export const hasPositions = (protocol) => POSITION_PROTOCOLS.includes(protocol);

/**
 * The route of a position on the board. `point` names the selected part.
 * @param {string} protocol
 * @param {{ text?: string, example?: string, point?: string, view?: string }} [fields]
 */
export const positionHash = (protocol, fields = {}) =>
  withFields(routeHash("position", { protocol }), fields);

/** Whether a route shows a position, on its page or in a frame. @param {Route} route */
export const namesPosition = ({ page, text, example }) =>
  page === "position" || (page === "embed" && (text ?? example) !== null);

/**
 * Appends fields to an address. Skips empty fields.
 * @param {string} address
 * @param {Record<string, string>} fields
 */
export function withFields(address, fields) {
  const query = new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== "")).toString();
  return query ? `${address}${address.includes("?") ? "&" : "?"}${query}` : address;
}

/**
 * Whether a route has the page and all the fields of a link. The route may have more fields.
 * @param {Pick<Route, "page" | "query">} route
 * @param {string} link
 */
export function isAt(route, link) {
  const { page, query } = parseRoute(link);
  const fields = new URLSearchParams(route.query);
  return (
    page === route.page && [...new URLSearchParams(query)].every(([k, value]) => fields.get(k) === value)
  );
}

/** @param {(route: Route) => void} listener */
export function onRoute(listener) {
  addEventListener("hashchange", () => listener(parseRoute(location.hash)));
}

/** The address of the page without its route. A file's `location.origin` can be "null", so this does not use it. */
export const pageAddress = () => location.href.split(/[?#]/)[0];
