// What the views read of an event's `fact`, by the name of the fact. An event has one of them. The schemas do not
// cover these enums; tests/playground/views.test.js checks the names against `describe`.

import type { KvContext, RequestId, StoredItem } from "../../pkg/types";

export type KvFacts = {
  wrote: {
    version: StoredItem["versions"][number];
    dot: string;
    context: KvContext | null;
    item: StoredItem;
  };
  took: { from: number; way: string; item: StoredItem; sent: StoredItem };
  conflict: { item: StoredItem };
  overtaken: { key: string; lost: string; winner: string };
  acknowledged: { request: RequestId; key: string; write: string; copies: number };
  answered: { request: RequestId; key: string; item: StoredItem | null; values: unknown[]; copies: number };
  quorum_missed: { request: RequestId; key: string; have: number; need: number };
  repaired: { key: string; to: number };
  hinted: { key: string; owner: number };
  handed_over: { key: string; to: number };
  synced: { with: number; keys: number };
  suspected: { node: number };
  ring_changed: { members: number[]; moving: number };
  emptied: undefined;
  reborn: { name: string; joins: boolean };
  reaped: { item: StoredItem };
};

export type PbftFacts = {
  conflict: { seq: number };
  view_entered: { view: number; primary: boolean; chosen: number; nulls: number };
  new_view_refused: { view: number };
};

export type RaftFacts = {
  committed: { first: number; index: number; term: number };
  elected: { term: number; votes: number[] };
};
