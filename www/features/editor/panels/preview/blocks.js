// Splits Markdown into blocks that can be shown one by one, and writes their HTML. That HTML is not sanitised yet.
// After an edit, only the blocks near it are read again. A long paragraph or list is cut into several blocks. A table, a quote,
// code or a `<details>` is one block, however long it is.

import { escape } from "html-escaper";
import { Lexer, Marked, Tokenizer } from "marked";
import { inSlices } from "../../../../lib/tasks.js";

/** The tags that the preview renders. */
export const TAGS = [
  "a", "b", "blockquote", "br", "code", "dd", "del", "details", "div", "dl", "dt", "em", "h1", "h2", "h3", "h4", "h5", "h6",
  "hr", "i", "img", "ins", "kbd", "li", "mark", "ol", "p", "pre", "q", "s", "small", "span", "strong", "sub", "summary", "sup",
  "table", "tbody", "td", "th", "thead", "tr", "u", "ul",
]; // prettier-ignore
/** The start of any other tag. It is shown as text, or the sanitiser would turn `List<String>` into `List`. */
const OTHER_TAG = new RegExp(`<(?!/?(?:${TAGS.join("|")})[\\s/>])`, "gi");
const PAIRED_TAG = /<(\/?)(?!br|hr|img)(\w+)/gi;
/** The sanitiser drops a whole paragraph that has both a comment and text that looks like a tag. */
const COMMENT = /<!--.*?-->/gs;

/** A paragraph or list of twice this many characters is cut into parts of about this size. */
const PART = 5000;
/** The line ends after which the rest means the same without what precedes it. @type {Record<string, RegExp | undefined>} */
const CUTS = {
  paragraph: /\n(?=[\p{L}\p{N}[{("])(?!\d+[.)]\s|\[.*\]:)/gu,
  list: /\n(?=(?:[-*+]|\d+[.)]) +[^\s*-])/g,
};

const marked = new Marked({
  gfm: true,
  breaks: true,
  tokenizer: {
    // marked takes a table's head such as `[a]: /x` for a link's definition, unless a paragraph precedes it. A block must
    // mean the same when it is read alone.
    def(source) {
      const definition = Tokenizer.prototype.def.call(this, source);
      return definition && this.table(source) ? undefined : definition;
    },
    // A single dash under a line is a new, empty item, although CommonMark reads it as the underline of a heading.
    lheading(source) {
      const heading = Tokenizer.prototype.lheading.call(this, source);
      return heading && /\n *-\s*$/.test(heading.raw) ? undefined : heading;
    },
  },
  renderer: { checkbox: ({ checked }) => `<span title="Task">${checked ? "☑" : "☐"}</span> ` },
});

/**
 * A paragraph, list, table or the like, with the empty lines after it. An element that is written as HTML is one block,
 * from its start tag to its end tag. `goesOn`: the next block continues its paragraph or list.
 * @typedef {{ from: number, to: number, html: string, goesOn: boolean }} Block
 */

/** @typedef {import("marked").Links} Links */
/** @typedef {{ html: string, unpaired: { name: string, isEnd: boolean }[] }} Markup */

/**
 * One top-level token of the lexer, with the links that it defines.
 * @typedef {{ from: number, to: number, links: Links, goesOn: boolean, markup?: Markup }} Piece
 */

/** Reads one version of a text after another. It reads again only what is near the changes. */
export class BlockReader {
  /** @type {Required<Piece>[]} */
  #pieces = [];
  #text = "";
  /** The definitions of links, as JSON. */
  #definitions = "";

  /**
   * @param {string} text
   * @param {import("@codemirror/state").ChangeDesc} [changes] since the last version
   * @returns {Block[]} blocks that cover the whole text
   */
  read(text, changes) {
    /** @type {Map<number, Piece>} */
    const kept = new Map();
    /** @type {Map<string, Markup>} */
    const markups = new Map();
    this.#pieces.forEach((piece, k, all) => {
      // The next two pieces decide where this one ends: two lines that look like the head of a table end a paragraph.
      if (changes && !changes.touchesRange(piece.from, all[k + 2]?.to ?? this.#text.length)) {
        const from = changes.mapPos(piece.from);
        kept.set(from, { ...piece, from, to: from + piece.to - piece.from });
      } else markups.set(this.#text.slice(piece.from, piece.to), piece.markup);
    });
    const pieces = scan(text, kept);
    const links = linksOf(pieces);
    const definitions = JSON.stringify(links);
    this.#pieces = pieces.map((piece) => {
      const source = text.slice(piece.from, piece.to);
      const isStale = definitions !== this.#definitions && source.includes("[");
      const known = isStale ? undefined : (piece.markup ?? markups.get(source));
      return { ...piece, markup: known ?? markupOf(source, links) };
    });
    this.#text = text;
    this.#definitions = definitions;
    return joinElements(this.#pieces);
  }
}

/** Reads a text once, without blocking the page. @param {string} text */
export async function blocksOf(text) {
  const found = scan(text);
  const [links, pieces] = [linksOf(found), /** @type {Required<Piece>[]} */ ([])];
  for await (const piece of inSlices(found))
    pieces.push({ ...piece, markup: markupOf(text.slice(piece.from, piece.to), links) });
  return joinElements(pieces);
}

/** The first definition of a link wins. @param {Piece[]} pieces @returns {Links} */
const linksOf = (pieces) => Object.assign(Object.create(null), ...pieces.flatMap(definedLinks).reverse());

/** @param {Piece} piece */
const definedLinks = ({ links }) => (Object.keys(links).length > 0 ? [links] : []);

/**
 * Finds the pieces of a text, without reading their inline content.
 * @param {string} text
 * @param {Map<number, Piece>} [kept] unchanged pieces by their start. The lexer skips one if it arrives at its start.
 *   Without it, no piece is cut
 */
function scan(text, kept) {
  /** One for each token. @type {Piece[]} */
  const found = [];
  /** The lexer calls this before each token. @type {import("marked").TokenizerExtensionFunction} */
  const startPiece = (rest, tokens) => {
    if (tokens !== lexer.tokens) return undefined;
    const from = text.length - rest.length;
    // A paragraph or a link's definition may continue with what was a piece of its own.
    const old = ["paragraph", "def"].includes(tokens.at(-1)?.type ?? "") ? undefined : kept?.get(from);
    found[tokens.length] = old ?? {
      from,
      to: text.length,
      goesOn: false,
      links: (lexer.tokens.links = Object.create(null)),
    };
    return old && { type: "kept", raw: rest.slice(0, old.to - old.from) };
  };
  const extensions = { block: [startPiece], renderers: {}, childTokens: {} };
  const lexer = new Lexer({ ...marked.defaults, extensions });
  try {
    // The lexer expects line feeds. These replacements keep all positions.
    lexer.blockTokens(text.replaceAll("\r\n", " \n").replaceAll("\r", "\n"), lexer.tokens);
    found.length = lexer.tokens.length;
  } catch {
    // Thousands of nested quotes or lists overflow the lexer's stack. The rest of the text is one piece then.
  }
  const places = [...found.keys()].filter((k) => found[k] && (k === 0 || lexer.tokens[k]?.type !== "space"));
  return places.flatMap((k, n) => {
    const piece = { ...found[k], to: found[places[n + 1]]?.from ?? text.length };
    return kept && piece.to - piece.from > 2 * PART ? partsOf(piece, lexer.tokens[k], text, kept) : piece;
  });
}

/**
 * Cuts a long piece between its lines or items, so that an edit renders only a part of it. The former cuts stay, or each
 * new line would move all later ones.
 * @param {Piece} piece @param {import("marked").Token | undefined} token @param {string} text @param {Map<number, Piece>} kept
 * @returns {Piece[]}
 */
function partsOf(piece, token, text, kept) {
  const {
    type = "",
    ordered,
    items,
    start,
  } = /** @type {Partial<import("marked").Tokens.List>} */ (token ?? {});
  // A part begins with the number of its first item, which is wrong if all items say "1.".
  const isRenumbered = ordered && items?.some(({ raw }, k) => parseInt(raw) !== Number(start) + k);
  if (!CUTS[type] || isRenumbered || definedLinks(piece).length > 0) return [piece];
  const starts = [piece.from];
  for (const { index } of text.slice(piece.from, piece.to).matchAll(CUTS[type])) {
    const at = piece.from + index + 1;
    if (kept.has(at) || at - starts[starts.length - 1] >= PART) starts.push(at);
  }
  return starts.map((from, k) => {
    const [to, old] = [starts[k + 1] ?? piece.to, kept.get(from)];
    return { ...piece, from, to, goesOn: to < piece.to, markup: old?.to === to ? old.markup : undefined };
  });
}

/** @param {string} source @param {Links} links @returns {Markup} */
function markupOf(source, links) {
  const html = htmlOf(source, links).replace(COMMENT, "").replace(OTHER_TAG, "&lt;");
  /** @type {Markup["unpaired"]} */
  const unpaired = [];
  for (const [, slash, spelling] of source.includes("<") ? html.matchAll(PAIRED_TAG) : []) {
    const name = spelling.toLowerCase();
    const start = slash ? unpaired.findLastIndex((tag) => tag.name === name && !tag.isEnd) : -1;
    if (start >= 0) unpaired.splice(start, 1);
    else unpaired.push({ name, isEnd: slash !== "" });
  }
  return { html, unpaired };
}

/** @param {string} source @param {Links} links */
function htmlOf(source, links) {
  const lexer = new Lexer({ ...marked.defaults });
  lexer.tokens.links = links;
  try {
    return marked.parser(lexer.lex(source));
  } catch {
    return `<pre>${escape(source)}</pre>`;
  }
}

/**
 * Joins the pieces from each start tag to its end tag. An element without an end tag ends with its piece, so a
 * `<details>` that somebody is still typing does not hide the rest of the text.
 * @param {Required<Piece>[]} pieces
 */
function joinElements(pieces) {
  /** @type {Block[]} */
  const blocks = [];
  /** Where the elements start that are still open, by their name. @type {Record<string, number[]>} */
  const open = {};
  for (const { from, to, goesOn, markup } of pieces) {
    let start = from;
    for (const { name, isEnd } of markup.unpaired)
      if (isEnd) start = Math.min(start, open[name]?.pop() ?? from);
      else (open[name] ??= []).push(from);
    const inside = blocks.splice(blocks.findLastIndex((block) => block.to <= start) + 1);
    const html = inside.map((block) => block.html).join("") + markup.html;
    blocks.push({ from: inside[0]?.from ?? from, to, html, goesOn });
  }
  return blocks;
}
