// The types of clients' cards and of a system's menus. ../picture/forms.d.ts has those of fields, buttons and entries.

import type { RequestId } from "../../types";
import type { Form, Verb } from "../picture/forms";

export * from "../picture/forms";

/** A request on a client's card. */
export interface CardRequest {
  /** From the request to its end. */
  took_ms?: number;
  id: RequestId;
  /** Its first event, and its latest. */
  began: number;
  event: number;
  op: any;
  /** A "queued" request waits for an earlier one. The client has given up a "replaced" one for its next. */
  status: "queued" | "waiting" | "answered" | "refused" | "gave up" | "replaced";
  /** The protocol's result, and the simulator's words for it. */
  result?: any;
  response?: string;
}

/** What the cards of a system's clients show and offer. It is a constant of its module. */
export interface ClientCard {
  /** `ask` makes the request of this client to its chosen node. The kit blocks the buttons of a busy or paused client. */
  form(moment: Moment, client: number, ask: (op: unknown) => Action): Pick<Form, "fields" | "buttons">;
  /** A request in words, longest first: "write x = 42". The card leaves out a request without words. */
  words(op: any): string | string[];
  /** An answered request's result: "ok", "7". The colour "good" adds a tick, and "bad" a cross. */
  result?(request: CardRequest): { text: string | string[]; colour?: Colour };
  /** Whether a request without a response can no longer take effect. */
  isLost?(moment: Moment, request: CardRequest["id"]): boolean;
  /** The node that a client asks until the user chooses one. The default is any node. */
  node?(moment: Moment, client: number): number | undefined;
  /** False if the protocol decides whom a client asks. */
  choosesNode?: boolean;
  /** One more line on the card, longest first: "Holds lock a". */
  status?(moment: Moment, client: number): { text: string | string[]; colour?: Colour } | undefined;
  /** One thing to try in one's own cluster, if that is still at first. It is a button on the card until the user acts. */
  offer?(moment: Moment): { label: string; intent: Action[] };
  /** Another name for a request's part, so that a step can mark it as "client N NAME". */
  partName?(op: any): string;
}

/** The part of `view.play` that says what the user can do. */
export interface PlayControls {
  /** Null: the picture has no clients' cards. Undefined: the cards are made from `view.asks`. */
  card?(options: ProtocolOptions): ClientCard | null | undefined;
  /** The system's own entries in a node's menu. They replace `view.actions`. */
  nodeVerbs?(node: NodeSummary, moment: Moment): Verb[];
  clientVerbs?(client: number, moment: Moment): Verb[];
  /** The numbers of nodes that the menu of sizes offers, each with a remark. The default is 3, 5 and 7. */
  sizes?: Record<number, string>;
  /** Whether that menu also offers two and three sites. The cluster's timeouts must allow for their distances. */
  hasSites?: boolean;
}
