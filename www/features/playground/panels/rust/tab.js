// The tab "Rust". It shows the function of the current step, until the user or a link chooses other code. That choice is
// `side.code`: a file, or a file and a function. It lasts until the run moves to another step, or starts or stops playing.

import { byId, html, nothing } from "../../../../lib/dom.js";
import { capital } from "../../../../lib/format.js";
import { drawSoon } from "../../../../lib/frames.js";
import { memoizeLast } from "../../../../lib/memo.js";
import { functionAt, functionNamed, textOfLine } from "../../../../run/source/parse.js";
import { filesNaming, sourceOf } from "../../../../run/source/source.js";
import { causeOfViolation, eventsByLine, rustOfStep } from "../../../../run/story/rust-lines.js";
import { drawListing } from "./listing.js";
import styles from "./rust.css?inline";

/** @typedef {{ file: string, line: number }} Spot */
/** @typedef {{ protocol?: string, mutant?: string | null, spots: Spot[], error?: Error }} Bug */
/** @typedef {import("../../../../run/source/parse.js").Source} Source */

// An imported sheet would be part of every page's download.
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);

const LOADING = html`<p class="soft">Loading the source…</p>`;

export class RustTab {
  /** The files that have arrived. The others are on their way (null), or have failed. @type {Map<string, Source | Error | null>} */
  #files = new Map();
  /** @type {ReturnType<typeof rustOfStep> | undefined} */
  #step;
  /** The moment of `side.code`, and the line that the user has chosen in it. @type {{ moment: string, line?: number } | undefined} */
  #choice;
  /** Whether the page must still scroll to the tab, which a narrow window has below the picture. */
  #isSought = false;
  /** @type {Bug} */
  #bug = { spots: [] };
  /** @type {ReturnType<typeof memoizeLast<Map<number, Uint32Array>>>} */
  #events = memoizeLast();
  /** It stays until the next step's files have arrived, but not in another system. @type {unknown} */
  #drawn = LOADING;

  /** @param {import("../side.js").SideColumn} side */
  constructor(side) {
    this.side = side;
  }

  get #moment() {
    const { player } = this.side.current();
    return player.playing ? "playing" : `${player.histories} ${player.position}`;
  }

  /** @param {string} path */
  #source(path) {
    if (!this.#files.has(path)) {
      this.#files.set(path, null);
      const arrival = sourceOf(path).catch((/** @type {Error} */ error) => error);
      void arrival.then((file) => this.#files.set(path, file)).then(this.side.layout.changed);
    }
    const file = this.#files.get(path);
    return file instanceof Error ? null : file;
  }

  /** The address of the function around a line. @param {Spot} spot */
  #codeOf({ file, line }) {
    const source = this.#source(file);
    const around = source && functionAt(source, line);
    if (!around) return file;
    return `${file}:${functionNamed(source, around.name) === around ? "" : `${around.owner}::`}${around.name}`;
  }

  /**
   * @param {string} code
   * @param {number} [line]
   */
  #choose(code, line) {
    this.side.showCode(code);
    this.#choice = { moment: this.#moment, line };
  }

  /** Forgets a choice of the user, because a link or a step has replaced it. */
  reset() {
    this.#choice = undefined;
  }

  /** Goes to the step in which the mutant has led to the violation, if there is one, and shows the mutant's line nearest to it. */
  async showBug() {
    const session = this.side.current();
    const cause = causeOfViolation(session.player);
    if (cause) session.seekEvent(cause.event);
    const first = await this.#findBug();
    const [nearest] = this.#bug.spots
      .filter(({ file }) => file === cause?.file)
      .sort((a, b) => Math.abs(a.line - Number(cause?.line)) - Math.abs(b.line - Number(cause?.line)));
    await this.#showSpot(nearest ?? first ?? cause);
  }

  /** @param {Spot} [spot] */
  async #showSpot(spot) {
    if (!spot) return;
    this.#files.set(spot.file, await sourceOf(spot.file).catch((error) => error));
    this.#choose(this.#codeOf(spot), spot.line);
  }

  /** Returns the first line that the mutant changes. */
  async #findBug() {
    const { info, player } = this.side.current();
    const mutant = mutantOf(player);
    /** @type {Bug} */
    const bug = (this.#bug = { protocol: info.name, mutant, spots: [] });
    if (mutant) bug.spots = await mutantLines(info.name, mutant).catch((error) => ((bug.error = error), []));
    this.side.layout.changed();
    return bug.spots.at(0);
  }

  draw() {
    const { side } = this;
    const { director, player, guide, info } = side.current();
    if (info.name !== this.#bug.protocol) {
      [this.#drawn, this.#step] = [LOADING, undefined];
      void this.#findBug();
    } else if (mutantOf(player) !== this.#bug.mutant)
      // The user has chosen a bug in "Break a rule".
      void this.#findBug().then((first) => this.#showSpot(player.isOwn ? first : undefined));
    if (!side.code) this.reset();
    // The user's own choice is known already, so this one is a link's.
    if (side.code && !this.#choice) this.#isSought = true;
    if (side.code && (this.#choice ??= { moment: this.#moment }).moment !== this.#moment) side.showCode("");
    const step = (this.#step = (guide.isGliding && this.#step) || rustOfStep(director));
    const { lines, ranked, actors, isEarlier } = step;
    const [passed, bugs] = [lines, this.#bug.spots].map((spots) => spots.map((spot) => this.#codeOf(spot)));
    const own = step.code || (ranked[0] ? this.#codeOf(ranked[0]) : `src/protocol/${info.name}/mod.rs`);
    const code = side.code || own;
    const [path, name] = code.split(/:(.*)/);
    const source = this.#source(path);
    if ([path, ...lines.map(({ file }) => file)].some((file) => this.#files.get(file) === null))
      return this.#drawn;

    const part = source && name ? functionNamed(source, name) : undefined;
    const shown = source?.lines.slice(part && part.first - 1, part?.last) ?? [];
    const numbersIn = (/** @type {Spot[]} */ spots) =>
      spots
        .filter(({ file, line }) => file === path && shown[line - shown[0]?.number])
        .map(({ line }) => line);
    const [ran, changed, chosen] = [numbersIn(ranked), numbersIn(this.#bug.spots), this.#choice?.line];
    const lit = ran.find((line) => line === chosen) ?? ran.at(0);
    const line = chosen ?? lit ?? part?.head ?? 1;
    const reach = player.playing ? step.position : player.length;
    const events = this.#events(`${player.histories} ${reach} ${path}`, () => eventsByLine(director, path));
    const goToNext = (/** @type {number} */ line) => {
      const ids = events.get(line) ?? [0];
      const next = ids.find((id) => id >= player.position) ?? ids[0];
      while (player.length <= next && side.current().stepEvent(1));
      side.current().seekEvent(next);
      this.#choose(code, line);
    };
    const lead = capital(`${isEarlier ? "before this step, " : ""}${actors.join(" and ")} ran`);
    const none = step.isNamed
      ? "No line of Rust belongs to this step."
      : "The code of the next steps shows here.";
    const others = [step.code, part ? code : ""].filter((it) => it && ![...passed, ...bugs].includes(it));
    const other = part ? path : this.#codeOf({ file: path, line });
    queueMicrotask(() => scrollTo(code, line));
    if (this.#isSought) drawSoon(() => byId("side").scrollIntoView({ block: "nearest" }));
    this.#isSought = false;
    return (this.#drawn = html`<div class="rust">
      ${lines.length > 0 ? this.#drawFunctions(lead, passed, code) : html`<p>${none}</p>`}
      ${this.#drawFunctions("See also", others, code)}
      ${this.#drawFunctions(html`<span class="rust-bug">The bug changes</span>`, bugs, code)}
      ${this.#drawFailure(path)}
      ${name && source && !part ? html`<p>This file has no function ${name}.</p>` : nothing}
      ${drawListing(shown, { lit, changed, events }, goToNext)}
      <p>
        <span translate="no">${path}</span>
        <button class="link" ?hidden=${!source || other === code} @click=${() => this.#choose(other, line)}>
          ${part ? "Whole file" : "Only the function"}
        </button>
      </p>
    </div>`);
  }

  /**
   * @param {unknown} lead
   * @param {string[]} all the functions' addresses
   * @param {string} shown
   */
  #drawFunctions(lead, all, shown) {
    const codes = [...new Set(all)];
    const nameOf = (/** @type {string} */ code) => code.split(/[:/]/).at(-1);
    const drawButton = (/** @type {string} */ code) => {
      const isUnique = codes.every((other) => other === code || nameOf(other) !== nameOf(code));
      return html`<button
        class="rust-fn"
        translate="no"
        aria-pressed=${code === shown}
        @click=${() => this.#choose(code)}
      >
        ${isUnique ? nameOf(code) : code.split("/").at(-1)}
      </button>`;
    };
    return codes.length > 0 ? html`<p>${lead} ${codes.map(drawButton)}</p>` : nothing;
  }

  /** @param {string} path */
  #drawFailure(path) {
    const error = [this.#files.get(path), this.#bug.error].find((it) => it instanceof Error);
    const retry = () => {
      this.#files.clear();
      void this.#findBug();
    };
    if (!error) return nothing;
    return html`<p role="alert">${error.message} <button @click=${retry}>Try again</button></p>`;
  }
}

/** @param {Player} player */
const mutantOf = ({ scenario }) => /** @type {ProtocolOptions} */ (scenario.options ?? {}).mutant;

/**
 * Scrolls once to a line, unless the user is at it. The function's head stays in sight if both fit.
 * @param {string} code
 * @param {number} line
 */
function scrollTo(code, line) {
  const area = document.querySelector(".rust-code");
  const row = area?.querySelector(`[data-line="${line}"]`);
  if (!(area instanceof HTMLElement && row instanceof HTMLElement) || area.dataset.at === code + line) return;
  const isInUse = area.dataset.at?.startsWith(code) && row.matches(":focus-within");
  area.dataset.at = code + line;
  const below = row.offsetTop + row.offsetHeight - area.clientHeight;
  if (!isInUse) area.scrollTop = below > 0 ? below + area.clientHeight / 3 : 0;
}

/**
 * The lines that name a mutant. The text does not know the simulator's mutants, and has an `Omission` for each.
 * @param {string} protocol
 * @param {string} mutant
 */
async function mutantLines(protocol, mutant) {
  const linesOf = async (/** @type {string[]} */ files) => {
    const sources = await Promise.all(files.map(sourceOf));
    return sources.flatMap(({ lines }, k) =>
      lines.map((it) => ({ file: files[k], line: it.number, text: textOfLine(it), mutants: it.mutants })),
    );
  };
  // Two files name mutants only for the fuzzer and for the page.
  const isCore = (/** @type {string} */ file) =>
    file.includes(`/${protocol}/`) && !/(setup|facts)\.rs/.test(file);
  const all = await linesOf((await filesNaming(mutant)).filter(isCore));
  const named = all.filter(({ mutants }) => mutants.includes(mutant));
  const [omission] = named.flatMap(({ text }) => /Omission::\w+/.exec(text) ?? []);
  if (!omission) return named;
  return (await linesOf(["src/text/order.rs", "src/text/remote.rs"])).filter(({ text }) =>
    text.includes(omission),
  );
}
