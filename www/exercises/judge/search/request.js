// A request that a client has sent in a live run.

/** @typedef {import("../rules/steps.js").Json} Json */

export class Request {
  /** What nodes have replied so far, also redirections. A reply may still be under way. @type {Json[]} */
  replies = [];
  /** @type {{ status: string, result: Json, end_ms: number | null } | undefined} */
  #record;
  #simulation;

  /**
   * @param {import("../../../wasm/nodes.js").Simulation} simulation
   * @param {{ client: number, serial: number, node: number | undefined, op: Json, call_ms: number }} given
   */
  constructor(simulation, { client, serial, node, op, call_ms }) {
    this.#simulation = simulation;
    /** What a node's code gets as `client`. */
    this.id = `c${client}#${serial}`;
    this.client = client;
    this.serial = serial;
    this.node = node;
    this.op = op;
    this.call_ms = call_ms;
  }

  /** The simulator's record, once the request has ended. Asking for it is slow, and only a reply can end a request well. */
  get #ended() {
    if (this.#record || !this.replies.some((reply) => reply?.ask === undefined)) return this.#record;
    const records = /** @type {Json[]} */ (this.#simulation.requests(this.client));
    const record = records.find(({ serial }) => serial === this.serial);
    return (this.#record = record?.status === "waiting" ? undefined : record);
  }

  /** Whether the client has its answer or a refusal. */
  get isDone() {
    return this.#ended !== undefined;
  }

  get isAnswered() {
    return this.#ended?.status === "answered";
  }

  get result() {
    return this.#ended?.result ?? null;
  }

  get return_ms() {
    return this.#ended?.end_ms ?? null;
  }
}
