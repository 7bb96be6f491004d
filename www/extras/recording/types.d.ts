// A recording of `synod test`, after the page has read it. docs/reference/recording.md describes the file.
// Times are in milliseconds. An actor is an index into `Run.actors`.

export type Recording = { whole: Run | null; shrunk: Run | null };

export interface Run {
  workload: string;
  command: string;
  isVirtual: boolean;
  end: number;
  verdict: "valid" | "invalid" | "unknown";
  failure: Failure | null;
  /** How the failure came about. */
  story: StoryStep[];
  warnings: string[];
  /** How many messages and log lines the file lacks, and how many bodies it has shortened. */
  leftOut: { messages: number; logs: number; bodies: number };
  actors: { name: string; role: "node" | "service" | "client" }[];
  messages: Message[];
  /** `line` is its number in its file, or 0 if that is not known. */
  logs: { at: number; node: number; text: string; line: number }[];
  faults: Fault[];
  operations: Operation[];
  raft: RaftLog | null;
  /** Whether the run is only the log of a Raft. It then has no messages, and its times only order its lines. */
  isLog: boolean;
}

/** The states that the nodes of a Raft have printed, and what the check has found in them. */
export interface RaftLog {
  /** The test's name, and the tester's line that says why it failed. Either may be "". */
  test: { name: string; failure: string };
  states: RaftState[];
  /** By node: its state before the first line that the recording has. */
  earlier: RaftState[];
  /** By node and index: each entry that it has had there. */
  entries: Map<number, RaftEntry[]>[];
  hasCommands: boolean;
  /** Those of the highest index. */
  digits: number;
  /** By node: the name of its file, or "" if the run has only one. */
  files: string[];
  findings: RaftFinding[];
  /** Notes on why the run may have stalled. They have their kind as `rule`. */
  stalls: RaftFinding[];
  summary: string;
  /** The lines that `synod check` prints. */
  report: string[];
  /** Those of them that are notes on something other than a stall. */
  notes: string[];
}

/** The runs in some files, the bad ones first. `RaftLogs.list` in src/web/check.rs makes it. */
export interface RunList {
  summary: string;
  notes: string[];
  runs: {
    name: string;
    files: string[];
    line: number;
    verdict: "invalid" | "failed" | "refused" | "unknown" | "valid";
    headline: string;
    rule: string | null;
    /** Such as "out.log:66". */
    finding_place: string | null;
    notes: string[];
    /** It is equal for runs with the same finding or failure. */
    kind: number;
    test?: { failure: { text: string } | null };
    /** It is 0 if the run has no recording. */
    states: number;
  }[];
}

export interface RaftFinding {
  state: RaftState;
  rule: string;
  entry: number;
  headline: string;
  why: string;
  cause: string;
}

export interface RaftState {
  id: number;
  /** An index into the run's log lines, or -1. */
  row: number;
  /** Such as "line 7". */
  place: string;
  node: number;
  role: string;
  term: number;
  vote: string | null;
  commit: number;
  snapshot: number;
  last: number;
  isRestart: boolean;
  restartsNext: boolean;
  added: RaftEntry[];
  /** The place in the code that has printed it, such as "AppendEntries raft.go:150", or "". */
  at: string;
  applied: number;
  /** The time on its node's clock. */
  ms?: number;
  before?: RaftState;
}

/** `state` is the one that added it. */
export type RaftEntry = { state: number; index: number; term: number; command: string | null };

export interface Message {
  id: number;
  from: number;
  to: number;
  sent: number;
  ended: number;
  fate: "in_flight" | "delivered" | "partitioned" | "receiver_down";
  body: string;
}

export interface Fault {
  at: number;
  kind: "partition" | "heal" | "kill" | "restart" | "pause" | "resume";
  /** -1 for a fault of the network. */
  node: number;
  links: [from: number, to: number][];
}

export interface Operation {
  client: number;
  /** The node that the client asked. */
  node: number;
  /** The same node, unless this is the wrong operation and another node gave its answer. */
  answerer: number;
  name: string;
  start: number;
  end: number;
  outcome: "ok" | "fail" | "info";
  value: string;
}

export interface Failure {
  headline: string;
  details: string[];
  subject: Subject | null;
  nodes: number[];
  operations: Operation[];
  messages: Message[];
  cycle: CycleLink[];
}

/** A moment on the way to a wrong answer, and the message that shows it. */
export type StoryStep = { name: string; headline: string; why: string; at: number; message: Message | null };

/** A transaction of a cycle, and the kind of dependency that leads to the next one. */
export type CycleLink = {
  operation: Operation;
  name: string;
  kind: "ww" | "wr" | "rw" | "process" | "realtime";
};

/** What the filter follows. */
export type Subject = { kind: "value" | "key"; text: string };

export interface RunEvent {
  at: number;
  kind: "send" | "deliver" | "lose" | "log" | "state" | "fault" | "failure";
  /** -1 for the whole network. */
  actor: number;
  /** An index into the run's messages, log lines, states or faults. */
  about: number;
}

/** A named moment of a failure. */
export interface FailureStep {
  name: string;
  /** The step shows the moment after this event. */
  event: number;
  headline: string;
  why: string;
  mark: Mark;
  /** For a Raft: the cause or "", and the place in the code and the event of the line that the step is about. */
  cause?: string;
  at?: string;
  source?: number;
}
