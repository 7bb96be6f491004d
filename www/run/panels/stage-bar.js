// The panel "Requests and network".

import { html, keyed, nothing, onSubmit } from "../../lib/dom.js";
import { choice, nodeOptions, toggle } from "../../lib/fields.js";

/** @type {RequestField} */
const key = { name: "key", label: "Key", hint: "key x" };
/** @type {RequestField} */
const value = { name: "value", label: "Value", hint: "1", number: true };
/** @type {RequestField} */
const old = { name: "old", label: "Expected value; empty for none", hint: "old", number: true };

/** What clients of named registers ask for. @type {RequestKind[]} */
const registers = [
  { verb: "put", fields: [key, value], op: (of) => ({ put: [of.key || "x", Number(of.value || 1)] }) },
  { verb: "get", fields: [key], op: (of) => ({ get: of.key || "x" }) },
  {
    verb: "cas",
    fields: [key, old, value],
    op: (of) => ({ cas: [of.key || "x", of.old ? Number(of.old) : null, Number(of.value || 1)] }),
  },
  { verb: "delete", fields: [key], op: (of) => ({ delete: of.key || "x" }) },
];

/** @type {Panel} */
export function drawStageBar(run) {
  const { callbacks, view, info, player } = run;
  const { cuts, flights } = player.frameReader;
  // Another protocol's fields are others, though they have the same names.
  return html`${view.requests ? keyed(info.name, requestForm(run)) : nothing}
    ${
      cuts > 0 || callbacks.clientCuts.size > 0
        ? html`<button class="push" @click=${() => callbacks.act({ do: "heal" })}>Heal all</button>`
        : html`<button class="push" @click=${() => callbacks.openLinks()}>Links…</button>`
    }
    ${info.membership ? html`<button @click=${() => callbacks.act({ do: "join" })}>Add node</button>` : nothing}
    ${toggle("Deliver by hand", callbacks.manual, () => callbacks.toggleManual())}
    <button @click=${() => callbacks.listMessages()}>
      Messages <span class="figures count">${flights}</span>
    </button>`;
}

/** @param {RunPage} run */
function requestForm({ callbacks, view, player, shown, state }) {
  const asks = view.asks?.(player.scenario.options ?? {}) ?? registers;
  const { nodes } = player.frameReader;
  const kind = asks.find(({ verb }) => verb === shown.verb) ?? asks[0];
  // A node may be asked for that is there no more.
  const whom = Number(shown.whom) < nodes ? shown.whom : "";
  const send = onSubmit((event) => {
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const typed = Object.fromEntries([...form].map(([name, value]) => [name, String(value)]));
    const client = typed.client ? Number(typed.client) : null;
    callbacks.request(kind.op(typed), whom === "" ? null : Number(whom), client);
  });
  return html`<form id="request" @submit=${send}>
    ${choice(
      "Kind of request",
      kind.verb,
      asks.map(({ verb }) => [verb, verb]),
      (verb) => state.set({ verb }),
      { name: "verb" },
    )}
    ${kind.fields.map(
      ({ name, label, hint, number, most = 20 }) =>
        html`<input
          name=${name}
          type=${number ? "number" : "text"}
          aria-label=${label}
          placeholder=${hint}
          maxlength=${most}
        />`,
    )}
    ${choice("Whom to ask", whom, [["", "any node"], ...nodeOptions(nodes)], (whom) => state.set({ whom }), {
      name: "node",
    })}
    <button type="submit">Ask</button>
  </form>`;
}
