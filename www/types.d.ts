// The interface of a protocol's view. globals.d.ts makes most of these types global.

export * from "./wasm/types";

/** A function with one overload for each of a protocol's queries. */
export type Ask<Queries extends Record<keyof Queries, { query: unknown; answer: unknown }>> = AllOf<
  {
    [Name in keyof Queries]: (
      source: import("./run/picture/types").Moment | Simulation,
      query: Queries[Name]["query"],
    ) => Queries[Name]["answer"];
  }[keyof Queries]
>;

/** Turns a union into an intersection. */
type AllOf<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

/** A node in words, for its menu, for comparisons and for a screen reader. */
export interface NodeLook {
  /** What the node is doing, if anything. */
  label: string;
  /** The whole state in a few words. */
  state: string;
  /** The node's name and state, for a screen reader. */
  spoken: string;
}

/** How a kind of message looks. */
export interface MessageLook {
  label: string;
  help: string;
  /** Whether the message is a reply. The stage draws replies hollow. */
  reply?: boolean;
}

export interface StageState<V = unknown> {
  /** The same moment as a picture gets it. */
  moment: Moment<V>;
  now: number;
  nodes: NodeSummary[];
  cuts: [number, number][];
  /** The last events, oldest first. */
  recent: TraceEvent[];
  /** The first violation, if it has already happened. */
  violation: Violation | null;
  /** All violations up to now. */
  violations?: Violation[];
  /** Returns a node's full state. */
  detail: (id: number) => NodeDetail<V> | null;
  /** The protocol options of the current run. */
  options?: ProtocolOptions;
  /** The kinds of the messages that an event has sent and that are still in flight. */
  inFlight?: (event: TraceEvent) => string[];
  /** The paused clients. */
  still?: Set<number>;
}

/** Everything that the page knows about a protocol: its appearance and its description. */
export type View = OwnView & Required<Pick<OwnView, "wantsDetail" | "actions" | "requests">> & Description;

/** The part of a view that the stage and the kit for pictures use. */
export type StageView = Pick<View, "protocol" | "pictures" | "label" | "message" | "node" | "wantsDetail">;

/** The part of a view that comes from the protocol's `describe`. */
export interface Description {
  protocol: string;
  title: string;
  /** The protocol's word for an epoch: term, ballot, view. */
  epochName: string;
  /**
   * The label for heartbeats (`Wire::is_heartbeat`) and their replies, which the space-time diagram can hide. Empty if
   * the protocol has none.
   */
  heartbeats: string;
  message: (kind: string) => MessageLook;
  options: OptionInfo[];
  /** The protocol's terms and their definitions. */
  terms: import("./lib/terms").Term[];
  /** The settings that all protocols share. */
  common: OptionInfo[];
  /** A label for each way to misbehave, such as "sends nothing". */
  conductLabels: Record<string, string>;
}

/**
 * A protocol's appearance, as its folder in www/protocols defines it. Some methods also receive the protocol's
 * `Details`.
 */
export interface OwnView {
  /** The pictures, by name. The first one that a run offers is its default. */
  pictures: Record<string, Picture>;
  /** Roles and quorums for the space-time diagram. */
  timeline?: import("./run/spacetime/story.js").TimelineView;
  /** If all its readers have `only`: that of the main one. After a far jump, the page fetches only those events ahead. */
  readsOnly?: string[];
  /** What the system offers in free play. */
  play?: import("./run/play/types").Play;
  /** Says what a message is and what it carries. The default is the label of its kind. */
  label?: (message: MessageDetail, moment: Moment) => MessageLabel | undefined;
  node(node: NodeSummary, detail?: NodeDetail | null): NodeLook;
  /** Whether `node` needs the full state, not only the summary. */
  wantsDetail?: (node: NodeSummary) => boolean;
  headline(
    state: StageState,
    details?: Details,
  ): {
    headline: string;
    watch: string;
    /**
     * The node that the headline is about. The inspector shows it. For an event's own sentence, the default is the
     * event's node.
     */
    node?: number | null;
    /** What stays in force, such as a lease. It follows `watch`, and stays while that is left out. */
    lasting?: string;
    /** The id of that event. A view need not set it. */
    event?: number;
    /** The node that `watch` is about. The inspector shows it after a crash or a violation. */
    watched?: number | null;
    /** What the picture should show and outline. The default outline is `node`. */
    mark?: import("./run/picture/types").Mark;
    /** Whether the headline describes routine work. */
    calm?: boolean;
    /** The kind of a recurring step. Playback stops only for the first few steps of each kind. */
    step?: string;
  };
  explain(
    detail: NodeDetail,
    now?: number,
    options?: ProtocolOptions,
    details?: Details,
    moment?: Moment,
  ): string[];
  facts(detail: NodeDetail, details?: Details): [name: string, value: string][];
  /** What a run has come to, for the comparison of two runs. It gets the running nodes, of which there is at least one. */
  outcome?: (nodes: NodeDetail<any>[]) => [name: string, words: string][];
  /** A question that the user can ask about a node that has not crashed. */
  question: (node: NodeSummary) => string;
  /** How many nodes of a large cluster the diagram shows. Overrides the page's default. */
  diagramNodes?: number;
  tables(host: HTMLElement, moment: Moment, controls: TableControls<any>, details?: Details): void;
  /** Describes whether a message really comes from its claimed sender. */
  seal?: (message: MessageDetail) => { text: string; good: boolean } | null;
  /** The protocol's own entries in a node's menu. */
  actions?: NodeAction[];
  /** More sections for the help. */
  notes?: [title: string, sentences: string[]][];
  /** For each option, a function that returns the warning to show beside it. */
  warn?: Record<string, (options: ProtocolOptions) => string | null>;
  /** Describes an option's value, for options whose name and value are not clear enough. */
  settings?: Record<string, (value: unknown) => string>;
  /** False if clients can make no requests. By default they can request put, get, cas and delete. */
  requests?: boolean;
  /** The requests that replace the default ones, for these options. */
  asks?: (options: ProtocolOptions) => RequestKind[] | undefined;
  /** Lists the properties that these options guarantee, with their scope. The default is all monitored properties. */
  claims?: (names: string[], options: ProtocolOptions) => string[];
  /** The tallies that count a harm which violates no property, such as "stale reads". A comparison shows them. */
  anomalies?: string[];
  /** Labels for these marks on the timeline, if they do not mean an election and a commit. */
  marks?: { leadership: string; decision: string };
}

export type Headline = ReturnType<OwnView["headline"]>;

/** The user's choices in a diagram. The diagram has a default for each. */
export interface DiagramChoices {
  tab?: string;
  /** A key of the key-value store. */
  key?: string;
  /** The hovered event on the store's process lines, or -1. */
  pointed?: number;
  /** Whether a text shows its deleted letters. */
  tombstones?: boolean;
  /** A sequence number of PBFT, and the run in which it was chosen. */
  number?: { seq: number; histories: number };
}

/** What the tables have beside their moment: the nodes to show, the user's choices, and what the user can do. */
export interface TableControls<V = unknown> {
  /** In a large cluster, these are only some of the nodes. */
  nodes: NodeDetail<V>[];
  choices: DiagramChoices;
  /** Applies an action. Returns false if it was refused. */
  act: (action: Action) => boolean;
  go: (event: number) => void;
  play: () => void;
  openDialog: (label: string, content: (close: () => void, redraw: () => void) => unknown) => void;
  /** Opens a client's menu. */
  openClient: (client: number, at: { x: number; y: number }) => void;
  /** Changes some choices, and draws the tables again. */
  choose: (change: DiagramChoices) => void;
}

/** A kind of request that a client can make. */
export interface RequestKind {
  verb: string;
  /** A field named "client" selects the client that makes the request. */
  fields: RequestField[];
  /** Converts the typed values to the protocol's operation. */
  op: (values: Record<string, string>) => unknown;
}

export interface RequestField {
  name: string;
  label: string;
  /** The placeholder of the empty field. */
  hint: string;
  number?: boolean;
  /** The maximum length in characters. The default is 20. */
  most?: number;
}

export interface NodeAction {
  id: string;
  label: string;
  key?: string;
  when: (node: NodeSummary) => boolean;
  action: (node: NodeSummary) => Action | null;
}
