// The guide of a run, and the types of a free run's story: its stops, its pseudocode, and why something waits.

import type { Place } from "../player/player.js";
import type { ReadOnly, ReadOnlyPlayer } from "../player/types";
import type { Director } from "./director.js";
import type { RequestId } from "../../types.js";
import type { EventSelector, MessageSelector } from "../player/selector.js";

/** Leads through a run. director.js lists the kinds. */
export interface Guide {
  // Where it stands.

  /** The named steps that it leads through. There may be none. */
  steps: { id?: string; name: string; place: Place; mark?: Mark }[];
  /** The index of the stop at the current moment, or -1. Free play counts none. */
  index: number;
  /** The same, or else the index of the last stop that has passed. */
  reached: number;
  /** Whether it stands at the summary that follows the last step. Its index is `steps.length`. */
  isRecap?: boolean;

  // Whether it can move.

  hasNext: boolean;
  hasPrevious: boolean;
  /** Whether Next is on its way. */
  isGliding: boolean;

  // Moving.

  /** Goes to the next stop at once, or to the previous one. */
  step(way: 1 | -1): void;
  /** Like `step(1)`, but the user sees the messages travel. It calls `then` if it arrives at a named step. */
  glide(then?: () => void): void;
  /** Advances playback by one frame. */
  tick(realNow: number): void;

  // Its words and marks.

  /** The player's frame must have been read. */
  story(): Caption;
  /** Has the stops that are found on the way, for the list and the time bar. Null while the guide's own words replace them. */
  found: import("./free-stepper.js").FreeStepper | null;
  /** The text of Next, if it is not the usual one, and whether Next should not draw the eye. */
  label?: string;
  isPlain?: boolean;
  /** How many names of steps fit on the slider. */
  namesMax?: number;
}

/** A guide and a director as the pages see them: the global types. Only a session moves them. */
export type ReadOnlyGuide = ReadOnly<Omit<Guide, "found">, "story">;
export type ReadOnlyDirector = { readonly player: ReadOnlyPlayer; readonly guide: ReadOnlyGuide } & ReadOnly<
  Omit<Director, "player" | "guide" | "leader" | "free" | "tour">,
  "findStops" | "findAllStops" | "findEarlierStops"
>;

/** The words and the marks of a moment. */
export interface Caption extends Omit<Headline, "mark"> {
  mark: Mark;
  isStep: boolean;
  /** Whether the words describe a violation. */
  broken?: boolean;
  /** Whether they tell no event, but how things stand. */
  isStanding?: boolean;
  /** Whether the sentence gives way to nothing, because it explains a wait or a violation, or says what to do. */
  isUrgent?: boolean;
  /** The reason of the last main step. A page shows it in place of `watch`. It is true of that step's moment. */
  reason?: string;
}

/** The part of `view.play` that tells the story. */
export interface PlayStory {
  story?: Storyline;
}

export interface Storyline {
  /** A step of the simulator gets at most one stop. The first decision in this list that returns words gives it. */
  decisions: Decision[];
  /**
   * The stops that get a line in the list beside the headline. Those that decide an action, or end one, also show their
   * reason; `others` do not. Actions, responses, waits and violations always get a line. Without `told`, every stop does.
   * `unusual` names the stops that a healthy run lacks. They get a line, and outrank the rest. The reason in sight is that
   * of the newest one among `decisions` and `outcomes`, or else of the newest one.
   */
  told?: { decisions: EventNames; outcomes: EventNames; others?: EventNames; unusual?: EventNames };
  /** The pseudocode for a run with these options. It should show a rule that is left out as such. */
  code?: (options: ProtocolOptions) => Rule[];
  /** Why the nodes cannot finish a request now. Returns "" if the request only takes its time. */
  stuck?: (request: OpenRequest, moment: Moment) => string;
  /** What a running node waits for, in a sentence or two. */
  waitsFor?: (node: NodeSummary, moment: Moment) => string;
  /** The first sentence in one's own cluster: what to try. The default speaks of the client's card. */
  invitation?: string;
  /** The main guarantee in a few plain words, such as "No confirmed write has been lost". It shows while all hold. */
  promise?: (options: ProtocolOptions) => string | undefined;
  /** A request in words, for a system without clients' cards: "type “hello”". */
  words?: (op: any) => string;
  /** Names the branch that a gesture begins, where the common words do not fit: "typed “hello” at node 0". */
  gestureWords?: (gesture: Action[]) => string | undefined;
  /** The picture's focus at a stop of a request whose words give none, such as the request's key. */
  focusOf?: (request: OpenRequest) => Mark["focus"];
  /** Whether the story leaves out a request of the user, such as a keep-alive. */
  isSilent?: (op: any) => boolean;
}

/** Kinds of events. A string is an event's name. */
export type EventNames = (string | EventSelector)[];

/** A kind of event at which Next stops. */
export interface Decision {
  when: EventSelector | EventSelector[];
  /** Returns nothing for an event that is no stop. `moment` is just after the event's step. */
  tell(event: TraceEvent, moment: Moment, context: StepContext): Telling | null | undefined | false;
}

export interface StepContext {
  /** The events of this step: a delivery, timer or action, and then its effects. */
  events: TraceEvent[];
  /** The user's requests that are open, or that this step has ended. Oldest first. */
  requests: OpenRequest[];
  /** Whether the user has done this step's action. */
  isByUser: boolean;
  /** The common words for this step, if it has any: an action, or a request's retry or end. */
  common: () => Telling | undefined;
  /** The latest stop before this step. */
  previous: FreeStop | undefined;
}

export interface OpenRequest extends RequestId {
  op: any;
  /** The event in which the client first sent it, and its time. */
  event: number;
  at_ms: number;
  /** The node that the client has asked last, or null if it has asked several at once. */
  node: number | null;
}

/** What a stop says. */
export interface Telling {
  /** Up to four words for the timeline. */
  name: string;
  /** What has just happened. It is also the line in the list, and never changes there. */
  headline: string;
  /** The reason, and what follows. It may stay in the list, so it must not contain a countdown. */
  why: string;
  /** The default outline is the event's node or client. */
  mark?: Mark;
  /** The request that the stop is about. */
  request?: RequestId;
  /**
   * Stops with the same key are told twice after each action, and then passed over. The default is made of the
   * decision, the node and the request.
   */
  repeats?: string;
  /** Whether the words already say why `request` waits. No further stop then gives the same reason. */
  isStuck?: boolean;
  /**
   * What it gets in the list: a line, a line with its reason, or nothing. `told` gives the default. Set it where one kind
   * of event has several meanings, such as the vote that completes a quorum.
   */
  listed?: "line" | "reason" | false;
  /** Whether a healthy run lacks it. `told` gives the default, as for `listed`. */
  isUnusual?: boolean;
  /**
   * Whether it is the last word on `request`, or one that the last word replaces in the list. By default, responses and
   * timeouts are final, and waits, lost messages and retries are open.
   */
  outcome?: "open" | "final";
  /** Whether the words describe a violation. */
  broken?: boolean;
  /** Texts that both the words and the picture must contain, such as "x = 42". Tests check them. */
  shows?: string[];
  /** What the words assert, as data. Tests check it against the simulator. */
  claims?: Record<string, any>;
}

export interface FreeStop extends Telling {
  kind: "action" | "decision" | "request" | "stuck" | "violation";
  place: Place;
  mark: Mark;
  /** The event that the stop is about. */
  event: TraceEvent;
  /** The first event of its step. The events from there to `place` light the pseudocode. */
  from: number;
  /** Why its request cannot finish, if the stop says so. */
  reason?: string;
  /** Whether its step is an action of the user. */
  isByUser?: boolean;
  /** Whether that action belongs to the experiment, and so among the list's actions. */
  isDeed?: boolean;
  /** The faults that are in force after it, if it is an action. */
  faults?: string[];
  /** The event in which a timer of a node or a client ran out and set it off, if one did since the stop before. */
  timer?: TraceEvent;
  /** Its kind, for stops that may share a line: its decision, or else its event's kind. */
  sort?: string;
}

/** A line of the list. */
export interface Row {
  stop: FreeStop;
  rank: number;
  /** Of an action: its faults that are still in force, and the `from` of the last action that has met one of them. */
  faults?: string[];
  until?: number;
}

/** What has happened. step-log.js has the rules. */
export interface StepLog {
  /** The user's last actions. */
  last: FreeStop[];
  /** The faults that are in force. */
  faults: string[];
  /** The actions and faults that fit into the list, and the newest one, whether it fits or not. */
  actions: Row[];
  acted?: FreeStop;
  /** The newest outcome of a request since then. */
  ended?: FreeStop;
  /** The steps since the first of the last actions. */
  rows: Row[];
  /** The line that best explains how things stand. headline.js shows its reason. */
  explained?: FreeStop;
  /** The step that the picture and the pseudocode follow. It is never older than the last action. */
  deciding?: FreeStop;
}

/** A line of pseudocode. Two spaces indent it by one level. */
export interface Line {
  code: string;
  /** The events that light it. */
  when?: EventSelector | EventSelector[];
  /** The delivery or timer to which such an event must belong. */
  on?: EventSelector;
  /** A message that the node must send in that step. */
  sends?: string | MessageSelector;
}

export interface Rule<L extends Line = Line> {
  title: string;
  paper?: string;
  /** The page shows the rules of one topic at a time: that of the line which was lit last, or else the first. */
  topic?: string;
  lines: L[];
}
