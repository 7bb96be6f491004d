// The settings of a run: cluster, network, clients, and the protocol's own options, as the protocol describes them.

import { drawDialog, openDialog, redrawDialog } from "../../../lib/dialog.js";
import { html, nothing, onSubmit } from "../../../lib/dom.js";
import { choice } from "../../../lib/fields.js";
import { formatCount } from "../../../lib/format.js";
import { NONE, choiceWords, settingsOf, valueAt } from "../../../run/catalog/options.js";

/** @typedef {import("../../../run/session/playground.js").Part<"changeOptions" | "player" | "view">} Session */

/** A greater limit is that of the number's type, and says nothing to people. */
const LIMIT_MAX = 1e6;
/** The user's own cluster has no end, its clients are the cards, and a switch holds its messages. */
const NOT_IN_OWN = /^(until_ms|invariants|network\.manual|clients\.(?!timeout_ms))/;

/** @param {Session} session */
export function openOptions(session) {
  const { player, view } = session;
  /** @type {Scenario} */
  let scenario = player.scenario;
  let error = "";
  openDialog("Options", (close) =>
    drawOptions({
      ...{ scenario, error, view, isOwn: player.isOwn },
      change(next, wrong = "") {
        [scenario, error] = [next, wrong];
        // At once: Enter changes a field and submits the form before the next frame.
        drawDialog();
      },
      run(wanted) {
        error = session.changeOptions(wanted);
        if (error) redrawDialog();
        else close();
      },
    }),
  );
}

/**
 * @param {{ scenario: Scenario, view: View, error: string, isOwn: boolean,
 *   change: (scenario: Scenario, error?: string) => void, run: (scenario: Scenario) => void }} state
 */
export function drawOptions({ scenario, view, error, isOwn, change, run }) {
  const common = view.common.filter(({ name }) => !isOwn || !NOT_IN_OWN.test(name));
  const settings = settingsOf(common, view.options);
  const groups = new Set(settings.map(({ option }) => option.group));
  const field = (/** @type {(typeof settings)[number]} */ { option, path }) => {
    const warning = view.warn?.[option.name]?.(scenario.options ?? {}) ?? "";
    const set = (/** @type {unknown} */ value) => change(withValue(scenario, path, value));
    return fieldOf(option, valueAt(scenario, path), warning, set);
  };
  const lacking = settings.find(({ path }) => [valueAt(scenario, path)].flat().some(Number.isNaN))?.option;
  const submit = onSubmit(() => {
    if (lacking)
      change(
        scenario,
        `Type ${lacking.kind === "nodes" ? "numbers of nodes" : "a number"} for “${lacking.label}”.`,
      );
    else run(scenario);
  });
  return html`<h1>Options</h1>
    <p class="soft">
      Synod ${isOwn ? "replays your actions" : "runs the same script again"} with the new options. It keeps
      the current run, so that you can compare the two.
    </p>
    <form @submit=${submit} novalidate>
      ${[...groups].map(
        (group) =>
          html`<section>
            <h2>${group}</h2>
            <div class="fields">${settings.filter(({ option }) => option.group === group).map(field)}</div>
          </section>`,
      )}
      <div class="actions pinned">
        <button class="primary" type="submit">Run with these options</button>
        ${error ? html`<p class="wrong" role="alert" id="options-error">${error}</p>` : nothing}
      </div>
    </form>`;
}

/** @param {OptionInfo} option @param {unknown} value @param {string} warning @param {(value: unknown) => void} set */
function fieldOf(option, value, warning, set) {
  const { name, kind, label, choices } = option;
  const chosen = choices.find((choice) => choice.name === value)?.help ?? "";
  const said = name === "mutant" ? "warning" : "";
  return html`<div class="field">
    ${kind === "range" ? html`<span class="name">${label}</span>` : html`<label for=${idOf(option)}>${label}</label>`}
    <div class="inputs">${inputs[kind](option, value, set)}</div>
    <small>${option.help}${limitWords(option)}</small>
    ${chosen ? html`<small class=${said}>${chosen}</small>` : nothing}
    ${warning ? html`<small class="warning">${warning}</small>` : nothing}
  </div>`;
}

/** @typedef {(option: OptionInfo, value: unknown, set: (value: unknown) => void) => unknown} Input */

/** What an option is set with, by what it takes. @type {Record<OptionInfo["kind"], Input>} */
const inputs = {
  switch: (option, value, set) =>
    html`<input
      type="checkbox"
      id=${idOf(option)}
      .checked=${value === true}
      @change=${(/** @type {Event} */ event) => set(inputOf(event).checked)}
    />`,
  choice: (option, value, set) => {
    /** @type {[string, string][]} */
    const choices = option.choices.map((each) => [each.name, choiceWords(each)]);
    if (option.optional) choices.unshift(["", NONE]);
    return choice(null, String(value ?? ""), choices, (name) => set(name || null), { id: idOf(option) });
  },
  range: (option, value, set) => {
    const [low, high] = Array.isArray(value) ? value : [0, 0];
    return html`${numberInput(option, low, (n) => set([n, high]), "minimum")} to
    ${numberInput(option, high, (n) => set([low, n]), "maximum")} ${option.unit}`;
  },
  number: (option, value, set) => html`${numberInput(option, value, set)} ${option.unit}`,
  nodes: (option, value, set) =>
    html`<input
      id=${idOf(option)}
      placeholder="none"
      value=${(Array.isArray(value) ? value : []).join(", ")}
      @input=${(/** @type {Event} */ event) => set((inputOf(event).value.match(/[^\s,]+/g) ?? []).map(Number))}
    />`,
};

/**
 * Reports each keystroke; an empty field is NaN. It binds the attribute, so a redraw does not rewrite what the user has typed.
 * @param {OptionInfo} option
 * @param {unknown} value
 * @param {(value: number) => void} set
 * @param {string} [end] which of the two numbers of a range it is
 */
function numberInput(option, value, set, end) {
  return html`<input
    type="number"
    id=${end ? nothing : idOf(option)}
    aria-label=${end ? `${option.label}, ${end}` : nothing}
    min=${option.least ?? nothing}
    max=${option.greatest ?? nothing}
    step="any"
    value=${Number.isFinite(value) ? String(value) : ""}
    @input=${(/** @type {Event} */ event) => set(inputOf(event).valueAsNumber)}
  />`;
}

/** @param {OptionInfo} option */
const idOf = ({ name }) => `option-${name}`;

/** @param {Event} event */
const inputOf = ({ currentTarget }) => /** @type {HTMLInputElement} */ (currentTarget);

/** @param {OptionInfo} option */
function limitWords({ kind, unit, least, greatest }) {
  if (kind !== "number" || unit === "ms" || least === null || greatest === null || greatest > LIMIT_MAX)
    return "";
  return ` From ${least} to ${formatCount(greatest)}.`;
}

/** A copy with one value changed. @template {object} T @param {T} scenario @param {string[]} path @param {unknown} value @returns {T} */
function withValue(scenario, [key, ...rest], value) {
  return { ...scenario, [key]: rest.length ? withValue(valueAt(scenario, [key]) ?? {}, rest, value) : value };
}
