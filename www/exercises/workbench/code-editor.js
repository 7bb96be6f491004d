// The editor for a node's code.

import {
  acceptCompletion,
  closeBrackets,
  completionKeymap,
  moveCompletionSelection,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { python } from "@codemirror/lang-python";
import {
  HighlightStyle,
  bracketMatching,
  forceParsing,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from "@codemirror/language";
import { lintGutter, setDiagnostics } from "@codemirror/lint";
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from "@codemirror/search";
import { EditorState, RangeSetBuilder, countColumn } from "@codemirror/state";
import {
  Decoration,
  EditorView,
  ViewPlugin,
  highlightActiveLine,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { drawSoon } from "../../lib/frames.js";
import { SEARCH_LABELS } from "../../lib/search-labels.js";
import { completion } from "./completion.js";
import { folding, refolding, unfolding } from "./folding.js";
import {
  WALKED,
  NOTICED,
  RAN,
  SKIPPED,
  UNREACHED,
  WRONG,
  walkedLayer,
  lineMarks,
  noteMark,
  ranLayer,
  skippedLayer,
  unreachedLayer,
} from "./line-marks.js";

const LANGUAGES = { javascript, python };
/** How long parsing may delay showing code, in milliseconds. */
const PARSE_MS = 500;
/** How many lines stay in view above the current part. */
const LINES_ABOVE = 3;

const highlighting = syntaxHighlighting(
  HighlightStyle.define([
    { tag: tags.comment, class: "tok-comment" },
    { tag: [tags.keyword, tags.operatorKeyword, tags.controlKeyword], class: "tok-keyword" },
    { tag: [tags.string, tags.special(tags.string)], class: "tok-string" },
    { tag: [tags.number, tags.bool, tags.null], class: "tok-number" },
    { tag: tags.function(tags.definition(tags.variableName)), class: "tok-function" },
  ]),
);

/** The comment that begins a further file of the work. */
const FILE_START = /^# ---- synod file: /;

/** The extra indent of a wrapped line's continuation, in columns. */
const WRAP_INDENT = 4;
const hangingIndent = ViewPlugin.fromClass(
  class {
    /** @param {EditorView} view */
    constructor(view) {
      this.decorations = indentDecorations(view);
    }

    /** @param {import("@codemirror/view").ViewUpdate} update */
    update({ docChanged, viewportChanged, view }) {
      if (docChanged || viewportChanged) this.decorations = indentDecorations(view);
    }
  },
  { decorations: ({ decorations }) => decorations },
);

/** Sets the CSS variable `--hang` on each visible line: the indent of its continuation. It also marks where a file begins. @param {EditorView} view */
function indentDecorations({ state, visibleRanges }) {
  const lines = new RangeSetBuilder();
  let at = 0;
  for (const { from, to } of visibleRanges)
    for (at = Math.max(at, from); at <= to;) {
      const line = state.doc.lineAt(at);
      const [space] = /** @type {RegExpExecArray} */ (/^\s*/.exec(line.text));
      const style = `--hang: ${countColumn(space, state.tabSize) + WRAP_INDENT}ch`;
      const look = FILE_START.test(line.text) ? "file-start" : undefined;
      lines.add(line.from, line.from, Decoration.line({ attributes: { style }, class: look }));
      at = line.to + 1;
    }
  return /** @type {import("@codemirror/view").DecorationSet} */ (lines.finish());
}

/** Whether an edit leaves nothing of the earlier code. @param {import("@codemirror/view").ViewUpdate} update */
const replacesAll = ({ changes, startState: { doc, selection } }) =>
  selection.main.to - selection.main.from === doc.length ||
  changes.touchesRange(1, doc.length - 1) === "cover";

/** @param {import("./outline.js").Lines} lines */
const linesOf = ({ first, last }) => Array.from({ length: last - first + 1 }, (_, place) => first + place);

/** Accepts the selected completion, or else the first one. @param {EditorView} view */
const completeWord = (view) =>
  acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));

export class CodeEditor {
  /**
   * @param {HTMLElement} host
   * @param {(code: string, isReplaced: boolean) => void} onChange called when the learner has edited or replaced the code
   */
  constructor(host, onChange) {
    this.extensions = [
      lineNumbers(),
      EditorView.lineWrapping,
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      highlightActiveLine(),
      lintGutter(),
      folding,
      lineMarks,
      search({ top: true, scrollToMatch: (match) => EditorView.scrollIntoView(match, { y: "center" }) }),
      highlightSelectionMatches({ minSelectionLength: 2 }),
      EditorState.phrases.of(SEARCH_LABELS),
      // The page opens a dropped file. CodeMirror would paste it.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) }),
      highlighting,
      hangingIndent,
      completion,
      keymap.of([
        { key: "Tab", run: completeWord },
        ...defaultKeymap,
        ...historyKeymap,
        ...completionKeymap,
        ...searchKeymap,
        indentWithTab,
      ]),
      EditorView.contentAttributes.of({
        "aria-label": "The code of a node. Escape, then Tab, leaves it.",
        tabindex: "0", // lets keyboard users reach the scrolling area
      }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) onChange(this.code, replacesAll(update));
      }),
    ];
    this.host = host;
    this.view = new EditorView({ extensions: this.extensions });
  }

  get code() {
    return this.view.state.doc.toString();
  }

  /** @param {string} code @param {import("../engine.js").Language} language */
  show(code, language) {
    const indent = indentUnit.of(language === "python" ? "    " : "  ");
    // The editor appears with its first code, which would replace what was typed before.
    if (!this.view.dom.parentNode) this.host.append(this.view.dom);
    // A new state has no history: Undo must not bring in the code of another exercise or language.
    const extensions = [this.extensions, LANGUAGES[language](), indent];
    this.view.setState(EditorState.create({ doc: code, extensions }));
    this.view.scrollDOM.scrollTop = 0;
    // Enter indents only code that is parsed, and a busy browser leaves no idle time for parsing.
    forceParsing(this.view, code.length, PARSE_MS);
  }

  /** Replaces all code with an edit that Undo takes back. @param {string} code */
  replace(code) {
    const { view } = this;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: code } });
  }

  /** Shows a failure on its line. @param {import("../engine.js").Failure} [failure] */
  mark(failure) {
    const { state } = this.view;
    const line = failure?.line ?? 0;
    const lineExists = line >= 1 && line <= state.doc.lines;
    const { from, to } = state.doc.line(lineExists ? line : 1);
    /** @type {import("@codemirror/lint").Diagnostic} */
    const diagnostic = {
      from,
      to,
      severity: failure?.isNoticed ? "info" : "error",
      message: failure?.text ?? "",
    };
    this.view.dispatch(setDiagnostics(state, lineExists ? [diagnostic] : []));
  }

  /** Folds these lines, and no others. @param {import("./outline.js").Lines[]} folds */
  fold(folds) {
    this.view.dispatch({ effects: refolding(this.view.state, folds) });
  }

  /** Scrolls a line to the top, and puts the cursor at the end of another. The focus stays. @param {number} top @param {number} cursor */
  reveal(top, cursor) {
    const { view } = this;
    const { doc } = view.state;
    view.dispatch({ selection: { anchor: doc.line(cursor).to } });
    const { selection } = view.state;
    // CodeMirror knows the height of a wrapped line only after it has drawn it, so scroll in several frames.
    const scroll = (/** @type {number} */ frames) => {
      if (view.state.doc !== doc || !view.state.selection.eq(selection)) return;
      const above = LINES_ABOVE * view.defaultLineHeight;
      view.scrollDOM.scrollTop = view.lineBlockAt(doc.line(top).from).top - above;
      if (frames > 0) drawSoon(() => scroll(frames - 1));
    };
    scroll(3);
  }

  /**
   * Marks the lines that ran, and scrolls to them unless the editor has the focus.
   * @param {number[]} lines in the order in which they ran
   * @param {number} [wrong] the line of a failure
   * @param {boolean} [isNoticed] whether that line may be correct
   */
  markRan(lines, wrong, isNoticed) {
    const { view } = this;
    const all = [...lines.filter((line) => line !== wrong), ...(wrong ? [wrong] : [])];
    const { doc } = view.state;
    const valid = all.filter((line) => line >= 1 && line <= doc.lines);
    if (wrong && valid.includes(wrong))
      view.dispatch({ effects: unfolding(view.state, doc.line(wrong).from, doc.line(wrong).to) });
    // A fold stands for the lines in it.
    const existing = [
      ...new Set(valid.map((line) => doc.lineAt(view.lineBlockAt(doc.line(line).from).from).number)),
    ];
    const failing = isNoticed ? NOTICED : WRONG;
    const marks = existing.map((line) => (line === wrong ? failing : RAN).range(doc.line(line).from));
    view.dispatch({ effects: ranLayer.set(marks) });
    if (existing.length > 0 && !view.hasFocus) this.keepInView(existing);
  }

  /**
   * Marks the statement that the learner has walked to, and scrolls to it. The focus stays.
   * @param {number} first 0 removes the mark
   * @param {number} last
   */
  markWalked(first, last) {
    const { view } = this;
    const { doc } = view.state;
    if (first < 1 || first > doc.lines) return view.dispatch({ effects: walkedLayer.set([]) });
    const lines = linesOf({ first, last: Math.min(Math.max(first, last), doc.lines) });
    const { from, to } = doc.line(first);
    const marks = lines.map((line) => WALKED.range(doc.line(line).from));
    view.dispatch({ effects: [...unfolding(view.state, from, to), walkedLayer.set(marks)] });
    this.keepInView(lines.reverse());
  }

  /** Marks the lines that no check has run. @param {import("./outline.js").Lines[]} stretches */
  markUnreached(stretches) {
    this.view.dispatch({
      effects: unreachedLayer.set(this.#marksOf(stretches, UNREACHED, () => "never ran")),
    });
  }

  /**
   * Marks the statements that the checks skip. The first of several in a row gets the note.
   * @param {import("./outline.js").Lines[]} statements
   */
  markSkipped(statements) {
    const { doc } = this.view.state;
    const codeBefore = (/** @type {number} */ at) =>
      /^\s*[^\s#]/m.test(
        doc.sliceString(doc.line(statements[at - 1].last).to, doc.line(statements[at].first).from),
      );
    const noteAt = (/** @type {number} */ at) =>
      at === 0 || codeBefore(at) ? "the checks skip these lines" : "";
    this.view.dispatch({ effects: skippedLayer.set(this.#marksOf(statements, SKIPPED, noteAt)) });
  }

  /**
   * @param {import("./outline.js").Lines[]} stretches in order
   * @param {Decoration} look
   * @param {(at: number) => string} noteAt
   */
  #marksOf(stretches, look, noteAt) {
    const { doc } = this.view.state;
    return stretches
      .filter(({ last }) => last <= doc.lines)
      .flatMap((stretch, at) => [
        ...linesOf(stretch).map((line) => look.range(doc.line(line).from)),
        ...(noteAt(at) ? [noteMark(noteAt(at)).range(doc.line(stretch.first).to)] : []),
      ]);
  }

  /** Unfolds a line and scrolls to it. The cursor and the focus stay. @param {number} line */
  showLine(line) {
    const { state } = this.view;
    if (line < 1 || line > state.doc.lines) return;
    const { from, to } = state.doc.line(line);
    this.view.dispatch({ effects: unfolding(state, from, to) });
    this.keepInView([line]);
  }

  /** Opens the panel for search and replace. */
  find() {
    openSearchPanel(this.view);
  }

  /** CodeMirror knows the real height of lines only after it has drawn them, so this scrolls twice. @param {number[]} lines */
  keepInView(lines) {
    const { view } = this;
    const { doc } = view.state;
    this.bringIntoView(lines);
    view.requestMeasure({ read: () => {}, write: () => view.state.doc === doc && this.bringIntoView(lines) });
  }

  /** Scrolls only the editor. CodeMirror's `scrollIntoView` would scroll the page too. @param {number[]} lines */
  bringIntoView(lines) {
    const { scrollDOM, state } = this.view;
    const blocks = lines.map((line) => this.view.lineBlockAt(state.doc.line(line).from));
    const last = blocks[blocks.length - 1];
    blocks.sort((a, b) => a.top - b.top);
    const { scrollTop, clientHeight } = scrollDOM;
    // If the lines do not all fit, show the last one that ran and as many others as possible.
    const groups = blocks.map(({ top }, place) =>
      blocks.slice(place).filter(({ bottom }) => bottom - top <= clientHeight),
    );
    const shown = groups
      .filter((group) => group.includes(last))
      .reduce((largest, group) => (group.length > largest.length ? group : largest), []);
    if (shown.length === 0) return;
    const [{ top }, { bottom }] = [shown[0], shown[shown.length - 1]];
    if (top < scrollTop || bottom > scrollTop + clientHeight)
      scrollDOM.scrollTop = (top + bottom - clientHeight) / 2;
  }

  /** Puts the cursor at the end of a line. @param {number} line */
  goTo(line) {
    const { doc } = this.view.state;
    const { to } = doc.line(Math.min(Math.max(1, line), doc.lines));
    this.view.dispatch({
      selection: { anchor: to },
      effects: EditorView.scrollIntoView(to, { y: "center" }),
    });
    this.view.focus();
  }
}
