// The types of the controls in a picture, and of menus. They are data, so they work without a browser.

import type { RequestId } from "../../types";

/** The text of each field of a form, by the field's name. An empty field has its proposed value. */
export type Values = Record<string, string>;

/** What a button or a menu's entry asks for. */
export type Intent =
  | Action
  /** Several actions at one moment. Undo takes them back together. */
  | Action[]
  /** Replaces the user's last gesture, after which nothing has happened yet. */
  | { amend: Action[] }
  /** Takes back the last change of the run, or makes it again. */
  | { history: "undo" | "redo" }
  /** Replays the run under changed options of the protocol. */
  | { options: Record<string, unknown> }
  /** Replays the run with this many nodes. */
  | { nodes: number }
  | { dialog: Dialog }
  | { menu: Menu }
  /** Does nothing, and says why beside the field or the button. */
  | { refuse: string; field?: string }
  /** Goes to the end of a request. */
  | { follow: RequestId }
  /** Opens a part of the page for the node or client `id`. */
  | { show: "node" | "client" | "links" | "client links" | "waiting" | "inspector"; id: number }
  /** Opens the form of a client's card, or of a new client's. */
  | { card: number | "new" };

export interface Option {
  value: string;
  label: string;
  /** A sentence below the label. Only a dialog shows it. */
  help?: string;
}

export interface Field {
  name: string;
  /** Names the field for a screen reader, in a dialog and in a refusal: "Value". */
  label: string;
  /** "number" is a whole number. "pick" (radio buttons) and "ticks" (values joined by ",") are for dialogs. */
  kind?: "text" | "number" | "choice" | "pick" | "ticks";
  /** The proposed value. It counts until the user types or chooses another. */
  value: string;
  /** The placeholder of a field that proposes nothing. */
  hint?: string;
  /** Words before the field in a picture: "x =". */
  before?: string;
  /** Whether the field forgets the typed text once a button has used it, so that it proposes the next value. */
  isFresh?: boolean;
  /** Whether the field may be empty. */
  isOptional?: boolean;
  options?: Option[];
  /** The range of a number. */
  min?: number;
  max?: number;
  /** In characters. The default is 20. */
  maxLength?: number;
  /** The least width in pixels. Text and number fields share the rest of their row. */
  width?: number;
  /** A place outside the form's rows. The field then has no frame. */
  place?: Box;
  /** Returns why a text is refused, or nothing. */
  check?: (text: string) => string | undefined;
  /** Whether the form shows the field now. */
  when?: (values: Values) => boolean;
}

export interface Button {
  label: string;
  /** For a screen reader, if the label alone is not clear: "Release lock a". */
  spoken?: string;
  /** "quiet" has no frame. "area" is invisible, and lies on something that the picture has drawn. */
  look?: "quiet" | "danger" | "area";
  /** The names of the fields that it reads. The default is all. Enter in a field presses the first button that reads it. */
  uses?: string[];
  /** Why it cannot be pressed now. The button is then pale, and a click shows the reason. */
  blocked?: string;
  /** A pure function. The fields in `uses` are valid. */
  press: (values: Values) => Intent;
}

export interface Form {
  /** Unique in the picture, and the same in each frame: "proposer 2". It keeps the focus and the typed text. */
  name: string;
  /** For a screen reader: "Proposer 2". */
  label?: string;
  fields?: Field[];
  buttons: Button[];
}

export interface Dialog {
  title: string;
  text?: string;
  fields: Field[];
  /** The first one is dark. */
  buttons: Button[];
}

/** One code point of an editor's text. `id` stays the same while others edit. */
export type EditorLetter = { text: string; id: string; colour?: Colour };
/** `at` and `remove` count letters. */
export type TextChange = { at: number; remove: number; insert: string };

/** A text that the user edits in place. */
export interface Editor {
  name: string;
  label: string;
  letters: EditorLetter[];
  /** The font size in pixels. The default is 18. */
  size?: number;
  hint?: string;
  /** The most letters that the text may have. */
  maxLength: number;
  /** Why the text cannot be edited now. */
  blocked?: string;
  /**
   * A pure function of the change alone. Its actions must change `letters` at once, as a `localRequest` does. While
   * time stands still, the field joins the changes at one place, and replaces the gesture that it has made before.
   */
  edit: (change: TextChange) => Action[];
}

/** A form with the place of each of its fields and buttons. */
export interface PlacedForm extends Form {
  box: Box;
  items: ({ box: Box } & ({ field: Field } | { button: Button }))[];
}

/** An entry of a menu. */
export interface Verb {
  /** Chapters and puzzles restrict a menu by these. A system's verb replaces the common one with the same id. */
  id: string;
  label: string;
  intent: Intent;
  danger?: boolean;
  /** Whether it stands under "More". */
  isRare?: boolean;
  /** Makes the entry a switch. */
  checked?: boolean;
}

export interface Menu {
  title: string;
  text?: string;
  verbs: Verb[];
}

/** What a drawing needs to have controls and clients' cards. The class `FormState` in www/run/controls provides it. */
export interface FormState {
  isStill: boolean;
  typed: Map<string, Values>;
  opened: number[];
  typedIn(form: string): Values;
  type(form: string, field: string, text: string): void;
  clearUsed(form: Form, button: Button): void;
  placeForm(drawing: Drawing, box: Box, form: Form): PlacedForm;
  drawWithCards(drawing: Drawing, moment: Moment, view: View, drawPicture: () => void): () => void;
}
