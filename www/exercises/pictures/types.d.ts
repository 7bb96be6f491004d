// The types of the exercises' pictures. view.js chooses among them.

/** A value from a learner's node. It can have any form. */
export type Json = ReturnType<typeof JSON.parse>;

/** The nodes of a run at one moment. */
export interface Cluster<State> {
  moment: Moment;
  /** The state of each learner's node. A node has none before it starts, or if it is down and its disk has another shape. */
  states: Map<number, State>;
  testNodes: number[];
  /** The words for a message. */
  label(message: MessageDetail): MessageLabel;
}

/** A change of a node that decides how a run goes on. */
export interface Turn {
  /** Follows "Node 1 has". Nodes with the same action share one stop. */
  action: string;
  /** In a few words. */
  name: string;
  /** The values that it concerns, as a failure would quote them. */
  about: string[];
}

/** Makes a reader that takes a node after each of its steps, in order, and tells the protocol's turns. */
export type TurnReader = (
  scenario: Scenario,
) => ((node: NodeDetail, hasStarted: boolean) => Turn | undefined) | undefined;

/** The picture of one exercise. */
export interface ExercisePicture<State = any> {
  /** The label of its button. */
  title: string;
  /** Names of the starter that tell this exercise from others. The code must match all of them. */
  names: RegExp[];
  /** Given if each node has a colour of its own. */
  colourOfNode?: (node: number) => Colour;
  /** Reads a node's variables, or what a crashed node has saved. Returns null if they have another shape. */
  read(variables: Json, nodes: number): State | null;
  /** Gives the fields of the Python class the names and forms that `read` expects, unless its driver does that. */
  asHandlers?: (fields: Json) => Json;
  /** What a step has changed in a node, if that decides how the run goes on. It gets the states from `read`. */
  turnOf?: (before: Json, after: Json) => Turn | undefined;
  draw(drawing: Drawing, cluster: Cluster<State>): void;
  /** The words for a client's request. Returns nothing for the default words. */
  request?(op: Json): string | undefined;
  /** Labels a message between nodes. Returns nothing if it has another shape. */
  label(body: Json, message: MessageDetail, moment: Moment): MessageLabel | undefined;
}
