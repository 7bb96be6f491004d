// What the lower folders know of a text. `SharedText` (shared-text.js) has all these parts, and a function names those that it uses.

import type { Conflict } from "./merges/conflicts.js";
import type { Person } from "./people/names.js";
import type { Roster } from "./people/roster.js";
import type { UndoSteps } from "./undo-steps.js";

export type Parts<Name extends keyof ModelParts> = Readonly<Pick<ModelParts, Name>>;

/** shared-text.js explains each part. */
export interface ModelParts {
  doc: string;
  name: string;
  replica: TextReplica;
  annotations: Annotations;
  hooks: Hooks;
  guard<T>(run: () => T): T;
  subscribe(subscriber: (change: Change) => void): () => void;

  people: Roster;
  person: Required<Person>;
  author(replica: string): ReturnType<Roster["shown"]>;
  sign(): Required<Person>;

  steps: UndoSteps;
  prepareEdit(): void;
  edit(edits: { at: number; deleted: number; text: string }[], typed?: boolean): void;
  noteMoment(): void;
  spread(): void;
  release(): void;

  readOnly: boolean;
  remembered: boolean;
  suspended: boolean;
  closing: AbortController;
  closed: boolean;
  online: boolean;
  offline: { away: Record<string, number> | null };
  sync: Sync | null;
}

/** The entries of a text beside its letters. storage/annotations.js stores and merges them. */
export interface Annotations {
  by: string;
  digest: number;
  get(key: string): unknown;
  under(prefix: string): [string, unknown][];
  all(): import("../../../lib/entries.js").Entry[];
  set(key: string, value: unknown): void;
  /** The conflicts that earlier releases have stored. */
  earlier: {
    conflicts(replica: TextReplica): StoredConflict[];
    settle(id: string, how: "kept" | "replaced"): void;
  };
}

export type StoredConflict = Conflict & { isOpen: boolean; isSettled: boolean };

/** The text's connection to a relay. */
export interface Sync {
  status: string;
  confirmed: string;
  sentCount: number;
  checkSize(edits: { text: string }[]): void;
}

/** Callbacks to the page. */
export interface Hooks {
  /** Changes from other tabs or from storage. */
  onPatches(patches: TextPatch[]): void;
  /** Called when the peers, the storage state or the sync state have changed. */
  onStatus(): void;
  /** Called when another tab has restored a version. */
  onRevert(person: Person): void;
  /** Called when an undo or a redo has skipped its step, because it would spoil a later edit. */
  onSkip(which: "undo" | "redo", harm: import("../../../pkg/text.js").TextHarm): void;
  /** Called when an interrupted replacement of the links has finished. */
  onLinksReplaced(): void;
  /** Called when the replica has crashed and cannot be used any more. */
  onFailure(error: unknown): void;
}

/** Where operations came from. */
export type Origin = "own" | "tab" | "storage" | "file" | "relay";

/** What a subscriber receives. `before` is the version before others' operations were applied. */
export type Change =
  | { kind: "text"; origin: "own" }
  | { kind: "text"; origin: Exclude<Origin, "own">; before: Uint8Array; patches: TextPatch[] }
  | { kind: "annotations"; origin: "own" | "others" }
  | { kind: "cursors" | "person" | "state"; origin: "own" };
