// What a protocol says to have its cluster drawn. docs/authoring/pictures.md has an example.

import type { Form } from "../controls/types";
import type { CellLook } from "../picture/drawing.js";

/** Of a list, the picture shows the first wording that fits. */
export type Words = string | string[];

export interface Ring {
  /** The nodes on the ring. The default is all. */
  ids?: number[];
  disc(node: NodeSummary): Disc;
  columns?: Column[];
  log?: Log;
  /** What the whole table is about. It stands above the heads of the rows. */
  corner?: Words;
  /** One cell that replaces a node's cells. */
  instead?(id: number): Cell | undefined;
  /** The nodes that get a row first, if not all rows fit. */
  first?: number[];
  /** The first two are drawn. */
  quorums?: Quorum[];
  /** A line below the rows, if the quorums leave one free. */
  remark?: Words;
  /** What a client without the user's card shows below its name. If not all lines fit, the last ones stay. */
  client?(id: number, room: number): Cell[][];
  /** The words for requests. Outside lessons, the clients of a script show their requests in place of those lines. */
  requests?: import("./requests.js").RequestWords;
  /** False leaves out those clients. */
  hasClients?: boolean;
  /** The protocol's own drawing above the rows. Unless it `yields`, it gets its room first. */
  block?: { height: [least: number, most: number]; yields?: boolean; draw(box: Box): void };
  /** The protocol's own drawing across the bottom. */
  foot?: { height: number; draw(box: Box): void };
}

export interface Disc {
  /** Stands beside the disc. A crash replaces it. */
  role?: Words;
  /** What follows "Crashed" if there is room. */
  fate?: string;
  /** Its term, ballot or view, such as ["term 2", "t2"]. */
  epoch?: string[];
  /** The default is the colour of the node's epoch. */
  colour?: Colour;
  /** Fills the disc, and adds a crown. */
  leads?: boolean;
  /** Stresses the disc and its role, as for a candidate. */
  active?: boolean;
  /** A word for a node that misbehaves, such as "Liar". */
  lies?: string;
  /** Marks on the disc of a candidate. They are the part "node N votes". */
  votes?: { count: number; needed: number };
  timer?: import("../picture/timers.js").Timer | null;
}

export interface Cell {
  text?: Words;
  /** Smaller words below the text, or behind it in a low row. */
  sub?: Words;
  /** The short form, in a log whose full cells do not fit. It replaces `text`, and `briefSub` replaces `sub`. */
  brief?: Words;
  briefSub?: Words;
  /** Without a look, the cell is plain text. Without text too, it is an empty place. */
  look?: CellLook;
  colour?: Colour;
  /** How full its bar is, from 0 to 1. */
  share?: number;
  isWrong?: boolean;
  /** Its names for the marks of steps. */
  part?: Words;
  /** Controls in place of text: the first form that fits into one line. */
  forms?: Form[];
}

export interface Column {
  /** Names the column for a quorum. */
  key?: string;
  title: Words;
  /** Its width, counted in letters. */
  letters: [least: number, most: number];
  /** If not all columns fit, those of the highest rank go first. Rank 0, the default, comes before a long log. */
  rank?: number;
  isAfterLog?: boolean;
  /** Several cells share the column's room. */
  cells(id: number): Cell | Cell[];
  /** The name of all of a node's cells together. */
  part?(id: number): string;
}

/** Numbered columns, from 1 on. The oldest ones scroll out. Keep `letters` and `count` constant, or the grid moves. */
export interface Log {
  /** Such as "entry". The head of a column is the part "entry 3". */
  noun: string;
  /** Replaces the heads. */
  title?: Words;
  /** The newest column. */
  last: number;
  /** The columns that must be in sight. */
  stressed?: number[];
  /** The first column, if those stay in sight. */
  from?: number;
  /** The width of a column in letters. */
  letters: number;
  /** How many columns to show. If so many do not fit in full, all show `brief`. The default is as many as fit in full. */
  count?: number;
  cell(id: number, index: number): Cell;
  row(id: number): {
    /** Left out if the log is not known. */
    last?: number;
    part: string;
    snapshot?: { index: number; part: string };
    /** A small arrow below one cell. */
    mark?: { index: number; colour: Colour };
  };
}

export interface Quorum {
  nodes: number[];
  colour: Colour;
  /** A second line may follow a "\n". */
  label: Words;
  /** The key of a column, or the number of one of the log. The nodes' cells there get a tint. */
  column?: string | number;
  /** The name of its caption. */
  part?: string;
}
