// Free play: what a system offers, and the changes that a user can make to a run.

import type { PlayControls } from "../controls/types";
import type { PlayStory } from "../story/types";

/** All that free play needs to know about a system. */
export interface Play extends ClusterPlay, PlayControls, PlayStory {
  /** In a system with a position for each key: the key that "Edit position" takes. */
  keyInSight?: (moment: Moment) => string | undefined;
}

/** A system's "Your own cluster". */
export interface ClusterPlay {
  /** A small, calm cluster without automatic clients or an end. It opens at `open_ms`. */
  cluster: Scenario;
  /** How many clients have a card at the start. They are the first clients. The default is 1. */
  clients?: number;
  /** The picture with which it opens, and that picture's settings. */
  picture?: string;
  focus?: Mark["focus"];
  /** Returns the actions of one turn of traffic. They are planned ahead, so they cannot depend on the cluster's state. */
  traffic?: (random: Random, turn: TrafficTurn) => Action[];
  /** The average time between two turns of traffic, in virtual milliseconds. */
  trafficEvery_ms?: number;
  replay?: Meaning;
}

/** What a system's actions mean, where a replay would change that. */
export interface Meaning {
  /** How many of the first nodes have a job of their own. They are the last ones in a cluster of any size. */
  lastNodes?: (options: ProtocolOptions) => number;
  /** Counts what a node has received. A gesture waits until each node has as much as it had in the old run. */
  received?: (node: NodeSummary) => number;
  /** Gets an action with the new numbers of its nodes. Returns nothing if it stays as it is. */
  translate?: (action: Action, runs: Runs) => Translation | undefined;
}

/** The actions that replace one. Each null stands for a part of its meaning that the new run cannot keep now. */
export type Translation = (Action | null)[];

/** The old and the new run, just before an action. */
export interface Runs {
  info: ProtocolInfo;
  old: Simulation;
  sim: Simulation;
  /** The action as the old run has it, and its gesture there. */
  was: Action;
  gesture: Action[];
  /** The new number of a node, or -1 if it is gone. */
  nodeOf: (id: number) => number;
  nodesOf: (run: Simulation) => number[];
}

/** Returns a seeded whole number from 0 to `count - 1`. */
export type Random = (count: number) => number;

export interface TrafficTurn {
  /** Counts from 0. */
  turn: number;
  /** A client that only traffic uses. */
  client: number;
  /** The number of nodes. */
  nodes: number;
  options: ProtocolOptions;
}

export interface Switches {
  traffic: boolean;
  faults: boolean;
}

/** What the entries of traffic and random faults are made from. It is fixed from one change of the run to the next. */
export interface Plan extends Switches {
  /** The client of the traffic, and the period of its first turn. Both are -1 before the first traffic. */
  client: number;
  firstPeriod: number;
  /** The number of nodes, and those that a fault may hit. */
  nodes: number;
  targets: number[];
  /** Whether a fault may cut links. Its repair would also heal the user's cuts. */
  mayCut: boolean;
  /** The periods that begin up to this time have their entries. */
  to_ms: number;
}

/** The parts of a scenario that a replay can change. `options`, `network` and `clients` are merged into the old ones. */
export interface RunSettings {
  nodes?: number;
  seed?: number;
  options?: Record<string, unknown>;
  network?: Partial<Scenario["network"]>;
  clients?: Partial<Scenario["clients"]>;
}

/** One step of undo. */
export type Change =
  | { actions: Action[]; isQueued?: true }
  | { keepsScript: boolean }
  | { switches: Switches }
  | { settings: RunSettings };

/** What a scenario's script would still do. */
export interface RemainingScript {
  /** Whether it goes on in a run that the user has changed. */
  isOn: boolean;
  count: number;
  /** The first entries. `in_ms` counts from now, and `text` follows "It would". */
  entries: { action: Action; in_ms: number; text: string }[];
  /** The number of automatic clients. They go on in either case. */
  clients: number;
}

export interface ClientSummary {
  id: number;
  /** Whether an action has connected it before its first request, as "+ Client" does. */
  is_own: boolean;
  is_automatic: boolean;
  is_paused: boolean;
  /** Whether it would take a request now. A client that is the user's own gives up its open request for that. */
  can_ask: boolean;
  /** The nodes that it cannot reach. */
  cut_from: number[];
  /** The request for whose response it waits. `target` is the node that it has asked last. */
  waiting: { serial: number; call_ms: number; target: number; attempt: number } | null;
}

export interface RequestRecord {
  serial: number;
  op: any;
  words: string;
  /** The event in which the client first sent it, and its time. */
  event: number;
  call_ms: number;
  /** The node that has responded, or else the node that the client has asked last. */
  target: number;
  attempts: number;
  status: "waiting" | "answered" | "refused" | "gave_up";
  end_event: number | null;
  end_ms: number | null;
  /** The response in the protocol's form, and in words. */
  result: any;
  response: string | null;
}

export interface LimitWarning {
  kind: "events" | "script" | "link";
  text: string;
}
