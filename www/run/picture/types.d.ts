// The types of pictures and steps. docs/authoring/pictures.md explains them.

import type { Drawing } from "./drawing.js";

export type Point = { x: number; y: number };
export type Size = { width: number; height: number };
export type Box = Point & Size;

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
}

/** How a message is drawn. */
export interface MessageLabel {
  text: string;
  colour?: Colour;
  /** The things that the message carries, drawn as small cells after the text. */
  cargo?: { text: string; colour: Colour }[];
  /** Routine traffic gets a label only if a step names it. */
  routine?: boolean;
  /** By default, a reply is hollow and a request is filled. */
  hollow?: boolean;
}

/** Selects messages. Nodes are numbers; a client is a name such as "client 0". */
export interface MessagePattern {
  /** Selects this one message, whether it is in flight or not. */
  id?: number;
  /** Draws the selected messages in red. */
  wrong?: boolean;
  kind?: string;
  from?: number | string;
  to?: number | string;
  /** A part of the message's `text`. */
  text?: string;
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
  /** The messages that get a label. All others are left out. */
  messages?: MessagePattern[];
  /** Instructions for the protocol's picture, such as `{ "entry": 12 }`. */
  focus?: Record<string, any>;
}

export type Flight = ReturnType<import("../stage/frame.js").Frame["flight"]>;

/** Everything that a picture is drawn from. */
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
  pausedClients: Set<number>;
  /** The nodes that each client cannot reach. */
  clientCuts: Map<number, number[]>;
  cuts: [from: number, to: number][];
  flights: Flight[];
  message(id: number): MessageDetail;
  /** The last events, oldest first. */
  recent(): TraceEvent[];
  /** All events so far, without deliveries, losses and timers. */
  facts(): TraceEvent[];
  trace(from: number, to: number): TraceEvent[];
  /** All violations so far. */
  violations: Violation[];
  mark: Mark;
  /** Whether the mark is that of a named step. */
  isStep: boolean;
  /** Whether messages without a label are drawn, as dots. A step and a slide leave them out. */
  hasDots: boolean;
  /** Whether time stands still. Labels avoid each other only then, because they would jump during playback. */
  isStill: boolean;
}

/** Selects an event of the trace. */
export interface EventPattern {
  kind?: string;
  name?: string;
  node?: number;
  client?: number;
  /** A part of the event's `text` or `line`. */
  text?: string;
  /** Which of the matching events to take, counted from 1. */
  nth?: number;
  /** Stops just before the event. */
  before?: boolean;
}

/** A step, as www/content/steps has it. */
export interface Step {
  /** Two or three words for the timeline. */
  name: string;
  /** The search begins after the previous step's event. A list is matched in order. The default is the previous moment. */
  when?: "start" | "end" | EventPattern | EventPattern[];
  headline: string;
  why: string;
  mark?: Mark;
  /** The picture for this step. The default is the one of the whole scenario. */
  picture?: string;
  /** Replaces the scenario's script from this step on, to show another future. The search begins at the start again. */
  script?: ScriptEntry[];
}

/** The steps of a ready scenario, and its place in the gallery. */
export interface Guide {
  /** The heading of its group in the gallery. */
  idea: string;
  /** Its rank among the first five to try. */
  first?: number;
  /** The name of the reworked scenario that the gallery shows instead of this one. */
  replaced_by?: string;
  /** The number of the step that the gallery shows, counted from 1. */
  thumbnail?: number;
  /** The default is the protocol's first picture. */
  picture?: string;
  steps: Step[];
  /** The steps of each variant, in the order of the scenario's rules. */
  without?: { steps: Step[]; picture?: string }[];
}
