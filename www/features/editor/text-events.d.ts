// What a shared text (shared-text.js) tells its page and its subscribers.

/** Callbacks to the page. */
export interface Hooks {
  /** Changes from other tabs or from storage. */
  onPatches(patches: TextPatch[]): void;
  /** Called when the peers, the storage state or the sync state have changed. */
  onStatus(): void;
  /** Called when another tab has restored a version. */
  onRevert(person: Person): void;
  /** Called when an undo or a redo has skipped its step, because it would spoil a later edit. */
  onSkip(which: "undo" | "redo", harm: import("../../pkg/text.js").TextHarm): void;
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
