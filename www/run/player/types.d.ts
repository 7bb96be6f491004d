// The changes that a user can make to a run, and what a player needs of free play (www/run/play).

import type { Player } from "./player.js";
import type { Item } from "./script.js";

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
  /** They replace the old ones. An empty list is one site. */
  sites?: Scenario["sites"];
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

/** Stores some of a player's branches. */
export interface Keeper {
  holds(branch: Branch): boolean;
  setAside(branch: Branch, cause: string): boolean;
  /** Stores at once what is waiting for that. */
  flush(): void;
}

/** Makes the entries of traffic and random faults. */
export interface Planner {
  play: { replay?: Meaning };
  begin(player: Player, later: Item[], actions: Action[], switches?: Switches): Planned | undefined;
  extend(player: Pick<Player, "branch" | "end">, ms: number): Planned | undefined;
}

type Planned = { plan: Plan; items: Item[] };

/** An object's fields, none of which can be assigned, and of its methods only the named ones. */
export type ReadOnly<T, Methods extends keyof T = never> = {
  readonly [K in keyof T as T[K] extends Function ? Extract<K, Methods> : K]: T[K];
};

/**
 * A player as the pages see it: the global type `Player`. Its methods leave the run as it is; `changed` only asks for a
 * frame. The files that change a player import its class, and tests/project/session.test.js says which may.
 */
export type ReadOnlyPlayer = ReadOnly<
  Omit<Player, "edits" | "listener" | "keepers">,
  | ("frame" | "snapshot" | "sharedEvents" | "originOf" | "gestureOf" | "requestsOf" | "opWords")
  | ("atEnd" | "isStored" | "guard" | "attempt" | "changed")
>;
