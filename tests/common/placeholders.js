// Replaces each sentence that a simulation returns with a placeholder. Equal sentences get equal placeholders.

/** The kinds of events whose `name` is words: a reason, or an operation. */
const NAMED_IN_WORDS = ["ignore", "request", "retry", "answer", "refused", "give_up"];
/** In these protocols, a field `text` of a view or a message holds the user's own data. */
const WITH_OWN_TEXTS = ["sequence", "custom"];

/** Returns what stands in for a player, so that `momentOf` gives its moments without sentences. */
export function withoutSentences(player) {
  const placeholders = new Map();
  const hide = (words) => {
    if (typeof words !== "string" || words === "") return words;
    // Letters only: a digit could be taken for a number of the sentence.
    const letters = [...String(placeholders.size)].map((digit) => "abcdefghij"[digit]).join("");
    if (!placeholders.has(words)) placeholders.set(words, `§${letters}`);
    return placeholders.get(words);
  };
  const hideIn = (record, ...fields) => {
    const present = fields.filter((field) => field in record);
    return { ...record, ...Object.fromEntries(present.map((field) => [field, hide(record[field])])) };
  };
  const hideTexts = (value) =>
    WITH_OWN_TEXTS.includes(player.info.name) || !value
      ? value
      : JSON.parse(JSON.stringify(value), (key, inner) => (key === "text" ? hide(inner) : inner));
  const hideEvent = (event) =>
    hideIn(event, "text", "line", "response", ...(NAMED_IN_WORDS.includes(event.kind) ? ["name"] : []));
  const simulation = {
    trace: (from, to) => player.simulation.trace(from, to).map(hideEvent),
    trace_without_traffic: (from, to) => player.simulation.trace_without_traffic(from, to).map(hideEvent),
    node: (id) => hideTexts(player.simulation.node(id)),
    sites: () => player.simulation.sites(),
    slow_links: () => player.simulation.slow_links(),
    latency_ms: (from, to) => player.simulation.latency_ms(from, to),
    message(id) {
      const message = hideIn(player.simulation.message(id), "text", "why");
      const request = message.request && hideIn(message.request, "words");
      const body = hideTexts(message.body);
      // Multi-Paxos carries each command in the words of its request.
      const hasCommands = player.info.name === "paxos" && player.scenario.options.mode !== "single";
      if (hasCommands && body?.values) body.values = body.values.map(hide);
      return { ...message, body, request };
    },
    cluster_facts: (query) => hideTexts(player.simulation.cluster_facts(query)),
    clients: () => player.simulation.clients(),
    requests: (client) => player.simulation.requests(client).map((each) => hideIn(each, "words", "response")),
    tallies: () => player.simulation.tallies(),
    progress: () => player.simulation.progress(),
  };
  const replaced = {
    simulation: () => simulation,
    violations: () => player.violations.map((violation) => hideIn(violation, "text")),
  };
  return new Proxy({}, { get: (_, name) => (name in replaced ? replaced[name]() : player[name]) });
}
