// The types of pictures and steps. docs/authoring/pictures.md explains them.

import type { MessageSelector, When } from "../player/selector.js";
import type { Drawing } from "./drawing.js";

export type Point = { x: number; y: number };
export type Size = { width: number; height: number };
/** A round box is the disc inside it. */
export type Box = Point & Size & { isRound?: boolean };

/** The name of a colour in www/app/base.css, such as "ink", "bad" or "t2". */
export type Colour = string;

/** One way to draw a protocol. */
export interface Picture<V = any> {
  /** The label of its button: one word. */
  title: string;
  /** Draws the nodes and their state. `paint` adds messages, cut links and marks afterwards. */
  draw(drawing: Drawing, moment: Moment<V>): void;
  /** Whether a run with these options offers the picture. By default, all do. */
  when?: (options: ProtocolOptions) => boolean;
  /** The height in pixels that it needs on a phone while it has controls. If the screen has less room, the page scrolls. */
  phoneHeight?: number;
}

/** How a message is drawn. */
export interface MessageLabel {
  text: string;
  colour?: Colour;
  /** The things that the message carries, drawn as small cells after the text. */
  cargo?: { text: string; colour: Colour }[];
  /** Routine traffic gets a label only if a step names it. */
  routine?: boolean;
  /** A heartbeat carries nothing, so it is a small dot. This must not change while the message travels. */
  small?: boolean;
  /** The traffic of a lower layer, such as Raft below the locks. A step shows the request that it serves in its place. */
  background?: boolean;
  /** By default, a reply is hollow and a request is filled. */
  hollow?: boolean;
  /** The user's value that the message carries, such as "x = 42". Its label comes first, and its loss has a caption. */
  subject?: string;
}

/** Selects messages. Nodes are numbers; a client is a name such as "client 0". */
export interface MessagePattern extends MessageSelector {
  /** Selects this one message, whether it is in flight or not. */
  id?: number;
  /** Draws the selected messages in red. */
  wrong?: boolean;
  /** Selects the latest matching message on each link that has arrived or was lost, and none in flight. */
  past?: boolean;
}

/** What a step points at. Each name is that of a part of the drawing, such as "node 2". */
export interface Mark {
  /** The default is each node and client that the headline names. */
  outline?: string[];
  /** The parts that conflict, outlined in red. */
  wrong?: string[];
  /** A few words beside a part, by the part's name. */
  notes?: Record<string, string>;
  /** The messages that get a label. So does the one that has just arrived. All others are pale. */
  messages?: MessagePattern[];
  /** Instructions for the protocol's picture, such as `{ "entry": 12 }`. */
  focus?: Record<string, any>;
  /** Whether a step also labels the held messages, and those that carry the user's value. */
  live?: boolean;
}

export type Flight = ReturnType<import("../frame.js").Frame["flight"]>;

/** Collects what a view needs from the past of a run. It is a constant of its module, and `Moment.fold` runs it. */
export interface Reader<State> {
  /** Returns the state before the first event. */
  start(moment: Moment): State;
  /** Adds the next event. `moment` may be a later one: use only its options and the contents of its messages. */
  take(state: State, event: TraceEvent, moment: Moment): void;
  /**
   * Without it, the reader gets the events of `Moment.facts`. With it, the reader gets every event, but starts only
   * this many events before the moment, or up to four times as many.
   */
  lookBack?: number | ((moment: Moment) => number);
  /** The only events that it needs: "action", "request", or kinds of milestones. A large run then opens faster. */
  only?: string[];
  /** Whether the state may hold events after the moment, because its users compare event ids. Going back is then free. */
  readsAhead?: boolean;
}

/** Everything that a picture, a table or a headline is made from. */
export interface Moment<V = any> {
  /** In virtual milliseconds. */
  now: number;
  /** How many events have happened. */
  position: number;
  /** Identifies the recorded events: it changes when they are replaced. */
  histories: number;
  scenario: Scenario;
  options: ProtocolOptions;
  nodes: NodeSummary[];
  /** A node's full state. */
  detail(id: number): NodeDetail<V>;
  /** How many clients there are. */
  clients: number;
  /** The client that sentences call "you". */
  you: number;
  /** The state of each client. */
  clientStates(): ReturnType<Simulation["clients"]>;
  /** A client's last requests, oldest first. */
  requestsOf(client: number): ReturnType<Simulation["requests"]>;
  /** The user's requests that wait for an earlier one of their client. */
  queued: import("../player/queue.js").Queued[];
  pausedClients: Set<number>;
  /** The nodes that each client cannot reach. */
  clientCuts: Map<number, number[]>;
  cuts: [from: number, to: number][];
  /** Who is in each site now, and its distance from each site. Empty in a run without sites. */
  sites: ReturnType<Simulation["sites"]>;
  /** The sender and the receiver of each direction that is slower than the network's latency, in one list. */
  slowLinks(): Uint16Array;
  /** The least and the greatest time that a message takes now. Client c is -c - 1. */
  latency(from: number, to: number): number[];
  flights: Flight[];
  message(id: number): MessageDetail;
  /** What is true of the whole cluster now, from the protocol's `Core::cluster_facts`; null if it says nothing.
   * With `isTimeless`, the caller knows that only an event can change the answer. */
  cluster(query?: object | null, isTimeless?: boolean): any;
  /** Whether `now` is before a time. A picture that asks this way need not be drawn again in each frame (painter.js). */
  isBefore(ms: number): boolean;
  /** How many entries of the script have happened. The time cannot tell that, because several steps can share one. */
  played(): number;
  /** The protocol's counts of anomalies that violate nothing. */
  tallies(): import("../../pkg/types").Tally[];
  /** The last events, oldest first. */
  recent(): TraceEvent[];
  /** All events so far, without deliveries, losses and timers that have no notes. */
  facts(): TraceEvent[];
  trace(from: number, to: number): TraceEvent[];
  /** Returns the state of a reader at this moment. It is valid until the run moves; only the reader may change it. */
  fold<State>(reader: Reader<State>): State;
  /** Returns `compute(moment)`, and calls each function only once for this moment. */
  memo<T>(compute: (moment: Moment<V>) => T): T;
  /** Like `memo`, but keeps the value until the next event. `compute` must not read the time or the mark. */
  memoUntilEvent<T>(compute: (moment: Moment<V>) => T): T;
  /** All violations so far. */
  violations: Violation[];
  mark: Mark;
  /** What the lesson uses at any of its steps. Without it, the picture draws everything. */
  uses?: import("./uses.js").Uses;
  /** Whether the mark is that of a named step. */
  isStep: boolean;
  /** Whether all messages are drawn in full. A step and a slide make those pale that they are not about. */
  hasDots: boolean;
  /** What the user has called the nodes, in the position that the run comes from. */
  typedNames?: string[];
  /** Whether time stands still. A picture may then add captions, but must move nothing. */
  isStill: boolean;
  /** The factor by which the clock has sped up. */
  haste: number;
}

/** A step, as www/content/steps has it. */
export interface Step {
  /** Names the step in links. */
  id?: string;
  /** Two or three words for the timeline. */
  name: string;
  /** The search begins after the previous step's event. A list is matched in order. The default is the previous moment. */
  when?: When;
  headline: string;
  why: string;
  mark?: Mark;
  /** What the tab "Rust" shows, if not the event of `when`: a rule, milestone or message, a function's address, or no line. */
  rust?: string | false;
  /** The picture for this step. The default is the one of the whole scenario. */
  picture?: string;
  /** Replaces the scenario's script from this step on, to show another future. The search begins at the start again. */
  script?: ScriptEntry[];
}

/** The steps of a ready scenario, and its place in the gallery. */
export interface LessonGuide {
  /** The heading of its group in the gallery. */
  idea: string;
  /** Its rank among the first five to try. */
  first?: number;
  /** The name of the reworked scenario that the gallery shows instead of this one. */
  replaced_by?: string;
  /** The id of the step that the gallery shows. */
  thumbnail?: string;
  /** The default is the protocol's first picture. */
  picture?: string;
  steps: Step[];
}
