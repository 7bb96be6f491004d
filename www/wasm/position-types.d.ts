// The JSON of src/position. docs/reference/positions.md explains it. Nodes count from 0, and entries from 1.

export type PositionProtocol = "raft" | "paxos" | "kv";

/** For each node, its typed name. */
type Names = (string | null)[];

export interface RaftPosition {
  protocol: "raft";
  names: Names;
  /** For each node, the terms of its entries. */
  logs: number[][];
  down: number[];
  /** For each node and entry, its number of primes, if any entry has one. */
  primes?: number[][];
  /** For each node, its current term, if any is given. */
  current_terms?: (number | null)[];
}

export interface PaxosPosition {
  protocol: "paxos";
  names: Names;
  /** A ballot is "3" or "2.10". The promise "?" is above all typed ballots. */
  acceptors: { promise: string | null; vote: { value: string; ballot: string } | null }[];
  /** For each acceptor, all that it has done, if the text has events. */
  events?: ({ promise: string } | { vote: { value: string; ballot: string } })[][];
}

export interface Version {
  name: string;
  vector: [writer: string, counter: number][];
  dot: [writer: string, write: number] | null;
}

export interface KvPosition {
  protocol: "kv";
  names: Names;
  r: number;
  replicas: Version[][];
}

export type Position = RaftPosition | PaxosPosition | KvPosition;

/** A position, or its text. */
export type Source = Position | { protocol: string; text: string };

export interface Reading {
  position: Position;
  /** The position's text in the plainest form. */
  text: string;
  /** What the reader has left out or assumed. */
  notes: string[];
  /** What the user must settle before the answers count, such as data that was not read. */
  doubts: string[];
}

/** One way to read a doubtful text, with its answers. */
export interface Alternative extends Answers {
  /** What it takes the doubtful lines for. */
  choice: string;
  /** A text that has only this reading. To choose it, analyse this text. */
  text: string;
  position: Position;
  /** The answers that another reading contradicts. */
  differences: string[];
}

export interface Analysis extends Reading, Answers {
  /** Whether the answers hold for the text. If not, they are only those of the first of `readings`. */
  decided: boolean;
  /** The readings between which the user must choose. Empty if the analysis is decided. */
  readings: Alternative[];
}

export type Question =
  | { ask: "possible" | "fresh" }
  | { ask: "win"; node: number }
  | { ask: "lose" | "commit" | "maybe_committed"; index: number; term: number }
  | { ask: "chosen" | "maybe_chosen" | "choose"; value: string }
  | { ask: "force"; quorum: number[] }
  | { ask: "concurrent" | "read"; versions: string[] }
  | { ask: "survive"; version: string };

export type Cell =
  | { kind: "entry"; node: number; index: number }
  | { kind: "promise" | "vote"; node: number }
  | { kind: "version"; node: number; name: string };

export interface Finding {
  question: Question;
  /** The question's short name, such as "lose-3-2". */
  id: string;
  /** The question in words. */
  title: string;
  answer: boolean | null;
  why: string;
  /** The reason in a few words. It may be empty. */
  brief: string;
  /** The nodes that bring the answer about. */
  nodes: number[];
  /** The nodes that stand in the way. */
  against: number[];
  cells: Cell[];
  has_run: boolean;
}

export interface EntryFate {
  index: number;
  term: number;
  nodes: number[];
  can_be_lost: boolean;
  can_be_committed: boolean;
  can_be_lost_while_down: boolean;
  can_be_committed_while_down: boolean;
}

/** Each protocol has only its own keys. */
export interface Answers {
  headline: { text: string; why: string; question: Question | null } | null;
  findings: Finding[];

  /** Raft and Paxos. */
  possible?: boolean;

  can_win?: number[];
  safe_up_to?: number | null;
  maybe_committed_up_to?: number | null;
  entries?: EntryFate[];

  chosen?: string[];
  maybe_chosen?: string[];
  hidden_ballots?: number;
  forces?: Record<string, string | null>;
  can_be_chosen?: string[];
  fresh?: boolean;

  concurrent?: [string, string][];
  replaces?: [newer: string, older: string][];
  survive?: string[];
  reads?: string[][];
}

/** The position at one moment of a run. */
export interface Capture {
  text: string;
  /** Where the run differs from what the answers assume. */
  warnings: string[];
}

/** What is thrown for a text that is no position. */
export interface PositionError extends Error {
  name: "PositionError";
  line: number | null;
  node: number | null;
  cause: string;
}
