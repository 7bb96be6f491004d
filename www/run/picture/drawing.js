// A drawing collects SVG markup in layers, and remembers where its texts and named parts are. It needs no browser.

import { toneOf } from "../../lib/color.js";
import { listed } from "../../lib/format.js";
import { iconMarkup } from "../../lib/icons.js";
import { escaped, formatNumber as n } from "../../lib/svg-pen.js";
import { between, boxAround, centreOf, distance, grown, straight } from "./geometry.js";
import { fitText, textWidth } from "./measure.js";
import { Motion } from "./motion.js";

/** @typedef {import("./geometry.js").Curve} Curve */
/** @typedef {(typeof LAYERS)[number]} Layer */
/** @typedef {{ fill?: Colour, stroke?: Colour, width?: number, dash?: string, opacity?: number, radius?: number }} Style */

/**
 * @typedef {object} TextStyle
 * @property {number} [size] at least TEXT_MIN
 * @property {boolean} [bold]
 * @property {Colour} [colour]
 * @property {"start" | "middle" | "end"} [align]
 * @property {number} [room] the maximum width; longer text is shortened
 * @property {boolean} [halo] whether the text hides lines that pass behind it
 */

/** @typedef {"solid" | "open" | "dashed" | "struck" | "empty"} CellLook */

/**
 * Words that `paint` places in free space beside a box. The first line is bold, unless the note is quiet.
 * @typedef {{ text: string, near: Box, colour?: Colour, optional?: boolean, isQuiet?: boolean, onPlace?: (box: Box) => void }} Note
 */

/** From the back to the front. `live` is for the few shapes that change with every frame, such as timers. `ways` has the lines of messages. */
export const LAYERS = /** @type {const} */ (["bands", "lines", "ways", "cards", "live", "messages", "notes"]);
/** The smallest font size. The presentation view enlarges it to 20 pixels. */
export const TEXT_MIN = 13;
/** The font size of fields and buttons. */
export const CONTROL_TEXT = 14;
const ARROW_LENGTH = 10;

/** The colour of a term, a ballot, a view or any other number from 1 on. @param {number} number @returns {Colour} */
export const colourOf = (number) => (number > 0 ? `t${toneOf(number)}` : "soft");

/** @param {Style} style */
function attributesOf({ fill, stroke, width = 1.5, dash, opacity }) {
  return (
    (fill ? ` fill="var(--${fill})"` : ` fill="none"`) +
    (stroke ? ` stroke="var(--${stroke})" stroke-width="${width}"` : "") +
    (dash ? ` stroke-dasharray="${dash}"` : "") +
    (opacity === undefined ? "" : ` opacity="${opacity}"`)
  );
}

/** A point in the syntax of a path. @param {Point} point */
export const xy = ({ x, y }) => `${n(x)} ${n(y)}`;

export class Drawing {
  /**
   * @param {Size} size in pixels
   * @param {Motion} [motion] remembers the last frame
   */
  constructor({ width, height }, motion = new Motion()) {
    this.width = width;
    this.height = height;
    this.motion = motion;
    /** The height that a narrow picture needs to be clear. A phone gives it that, and scrolls. */
    this.wantedHeight = 0;
    /** The room for the picture. The margin keeps outlines in sight. */
    this.area = grown({ x: 0, y: 0, width, height }, -6);
    this.markup = /** @type {Record<Layer, string>} */ (Object.fromEntries(LAYERS.map((name) => [name, ""])));
    /** @type {Layer} */
    this.layer = "cards";
    /** What `live` has put off, while `paint` is at work. @type {((moment: Moment) => void)[] | null} */
    this.later = null;
    /** `full` is the longest wording. @type {{ text: string, full: string, size: number, box: Box }[]} */
    this.texts = [];
    /** The stretches of them that the protocol's picture has drawn, without cards, notes and labels. @type {{ from: number, to: number }[]} */
    this.pictureTexts = [];
    /** Stretches of them that a screen reader gets in better words (as-text.js). @type {{ from: number, to: number, lines: () => string[] }[]} */
    this.rowsAsText = [];
    /** The boxes that notes and message labels must not cover. @type {Box[]} */
    this.taken = [];
    /** Points on lines. Notes avoid them if they can. @type {Point[]} */
    this.linePoints = [];
    /** The things that a step can mark. Messages travel between the parts "node N" and "client N". @type {Map<string, Box>} */
    this.parts = new Map();
    /** What a screen reader calls a part, if the run has its own names. @type {Map<string, string>} */
    this.names = new Map();
    /** See `Moment`. @type {string[]} */
    this.typedNames = [];
    /** Each node's row of state. A click on it names the cell. @type {Map<number, Box>} */
    this.rows = new Map();
    /** The cell of a node's row at `x`, in its longest words. @type {(id: number, x: number) => { box: Box, title: string, text: string } | undefined} */
    this.cellAt = () => undefined;
    /** The columns of those rows. A test requires that they stand still. @type {{ x: number, width: number, isBrief?: boolean }[]} */
    this.columns = [];
    /** Other ends for messages than the parts of those names. @type {Map<string, Box>} */
    this.ports = new Map();
    /** The parts between which a message travels, if a node has several cards. @type {(from: string, to: string, isReply: boolean, message: number) => [string, string]} */
    this.endsOf = (from, to) => [from, to];
    /** The colour of a message whose label gives none. A picture whose colours mean something else replaces it. */
    this.colourOfEpoch = colourOf;
    /** The frames of the sites. `head` has the name. @type {{ site: Moment["sites"][number], box: Box, head: Box }[]} */
    this.sites = [];
    /** @type {Note[]} */
    this.notes = [];
    /** The drawn quorums, for a screen reader. @type {{ label: string, nodes: number[] }[]} */
    this.quorums = [];
    /** The legend, shown where there is room. @type {{ look: CellLook | "arrowhead", colour: Colour, text: string, sign?: string }[]} */
    this.key = [];
    /** The straight pieces of a partition's walls. @type {Curve[]} */
    this.walls = [];
    /** Draws words that choose their places once the walls are planned. @type {(() => void)[]} */
    this.besideWalls = [];
    /** The room of the layouts. A wall stays inside it. @type {Box[]} */
    this.wallRooms = [];
    /** The side of the walls on which each node and client stands; null until they are drawn. @type {Map<string, number> | null} */
    this.sides = null;
    /** A picture whose clients also reach something else than nodes sets this to false. No wall then encloses a client. */
    this.wallsClients = true;
    /** Whether a click on a wall heals it. */
    this.canAct = false;
    /** The placed notes and message labels. A test requires that they cover nothing. @type {{ text: string, box: Box, pointer?: import("./geometry.js").Segment[], way?: Curve }[]} */
    this.labels = [];
    /** What the user has typed. Without it, the picture has no controls. @type {import("./forms").FormState | null} */
    this.desk = null;
    /** Whether the clients have their cards already, outside `area`. The picture then leaves out its own. */
    this.hasCards = false;
    /** What a screen reader says of each of those cards. @type {Map<number, string>} */
    this.cardTexts = new Map();
    /** The stage lays HTML over these. @type {import("./forms").PlacedForm[]} */
    this.controls = [];
    /** @type {(import("./forms").Editor & { box: Box })[]} */
    this.editors = [];
    /** The broken links that a click mends. @type {{ box: Box, label: string, action: Action }[]} */
    this.breaks = [];
    /** The lines of links that work, from a node or a client to a node. @type {{ from: Peer, to: number, line: [Point, Point] }[]} */
    this.links = [];
    /** Where the user can hit a message: `box` is its label, or else its disc. Without a `label` it has no button. `shared` has the words of a label that stands for all copies in `stack`. @type {{ id: number, box: Box, disc?: Box, label: string, shared?: string, stack?: { id: number, label: string }[] }[]} */
    this.messages = [];
    /** The messages that are under way. A test follows them from frame to frame. @type {{ id: number, at: Point, route: Curve, share: number, look: string }[]} */
    this.discs = [];
    /** The cells with a value. One lights up when its `look` changes. @type {{ box: Box, colour: Colour, look: string }[]} */
    this.cells = [];
    /** A picture that draws the messages itself sets this to false. */
    this.wantsMessages = true;
    /** What a step asked for and the picture could not show. A test requires that there is nothing. @type {string[]} */
    this.problems = [];
  }

  /** Whether the picture is higher than it is wide, or as narrow as a phone. */
  get isNarrow() {
    return this.width < 520 || this.width < this.height;
  }

  /** The quorums and the notes, as sentences for a screen reader. */
  get spoken() {
    const quorums = this.quorums.map(({ label, nodes }) => {
      const members = `${nodes.length === 1 ? "node" : "nodes"} ${listed(nodes.toSorted((a, b) => a - b).map(String))}`;
      return nodes.length > 0 ? `${label}\nThe group holds ${members}` : label;
    });
    const notes = this.notes
      .map(({ text }) => text)
      .filter((text) => !this.quorums.some(({ label }) => label === text));
    const lines = [...quorums, ...notes].flatMap((text) => text.split("\n"));
    return lines.map((line) => line.replace(/\.?$/, ".")).join(" ");
  }

  /** Draws on another layer than "cards". @template T @param {Layer} layer @param {() => T} draw */
  on(layer, draw) {
    const before = this.layer;
    this.layer = layer;
    const result = draw();
    this.layer = before;
    return result;
  }

  /**
   * Draws shapes that change with the time alone, such as a timer. `draw` is called in each frame, with that frame's moment.
   * A picture that reads the time nowhere else is drawn only once for each event (painter.js).
   * @param {Moment} moment
   * @param {(moment: Moment) => void} draw
   */
  live(moment, draw) {
    if (this.later) this.later.push(draw);
    else this.on("live", () => draw(moment));
  }

  /** Draws translucent shapes that do not darken each other. @param {number} opacity @param {() => void} draw */
  faded(opacity, draw) {
    this.markup[this.layer] += `<g opacity="${opacity.toFixed(2)}">`;
    draw();
    this.markup[this.layer] += "</g>";
  }

  /** Names a box, so that a step can mark it. @param {string} name @param {Box} box */
  part(name, box) {
    this.parts.set(name, box);
    return box;
  }

  /** Keeps notes and message labels off a box. @param {Box} box */
  take(box) {
    this.taken.push(box);
    return box;
  }

  /** @param {string} text lines are separated by "\n" @param {Box} near @param {Omit<Note, "text" | "near">} [how] */
  note(text, near, how) {
    this.notes.push({ text, near, ...how });
  }

  /** Names a quorum for a screen reader. @param {string} label lines are separated by "\n" @param {number[]} nodes */
  quorum(label, nodes) {
    this.quorums.push({ label, nodes });
  }

  /**
   * Adds fields and buttons in rows, from the top of a box. A single button fills the box. Returns the box that they use.
   * @param {Box} box
   * @param {import("./forms").Form} form
   */
  control(box, form) {
    if (!this.desk) return { ...box, height: 0 };
    const placed = this.desk.placeForm(this, box, form);
    this.controls.push(placed);
    for (const item of placed.items) {
      if ("field" in item && item.field.before) {
        const at = { x: item.box.x - 6, y: centreOf(item.box).y };
        this.text(item.field.before, at, { size: CONTROL_TEXT, align: "end" });
      }
      if ("field" in item || item.button.look !== "area") this.take(item.box);
    }
    return placed.box;
  }

  /** Adds a text that the user edits in place. @param {Box} box @param {import("./forms").Editor} editor */
  editor(box, editor) {
    if (this.desk) this.editors.push({ ...editor, box: this.take(box) });
  }

  /** @param {Box} box @param {Style} style */
  rect({ x, y, width, height }, style) {
    const size = `width="${n(Math.max(0, width))}" height="${n(Math.max(0, height))}"`;
    this.markup[this.layer] +=
      `<rect x="${n(x)}" y="${n(y)}" ${size} rx="${n(style.radius ?? 6)}"${attributesOf(style)}/>`;
  }

  /** @param {Point} centre @param {number} radius @param {Style} style */
  circle({ x, y }, radius, style) {
    this.markup[this.layer] += `<circle cx="${n(x)}" cy="${n(y)}" r="${n(radius)}"${attributesOf(style)}/>`;
  }

  /** @param {string} data in the syntax of SVG @param {Style} style */
  path(data, style) {
    this.markup[this.layer] += `<path d="${data}"${attributesOf(style)}/>`;
  }

  /** @param {Point} from @param {Point} to @param {Style & { arrow?: boolean }} style */
  line(from, to, style) {
    this.curve(straight(from, to), style);
  }

  /** @param {Curve} curve @param {Style & { arrow?: boolean }} style */
  curve([from, control, to], style) {
    const length = distance(control, to);
    const hasArrow = style.arrow && length > 0;
    const end = hasArrow ? between(to, control, ARROW_LENGTH / length) : to;
    this.path(`M${xy(from)}Q${xy(control)} ${xy(end)}`, style);
    if (!hasArrow) return;
    const [dx, dy] = [(to.y - end.y) / 2, (end.x - to.x) / 2];
    const corners = [1, -1].map((side) => xy({ x: end.x + side * dx, y: end.y + side * dy }));
    this.path(`M${xy(to)}L${corners.join("L")}Z`, { fill: style.stroke, opacity: style.opacity });
  }

  /** @param {import("../../lib/icons.js").Icon} icon @param {Point} centre @param {number} size @param {Colour} colour */
  icon(icon, { x, y }, size, colour) {
    const place = `translate(${xy({ x: x - size / 2, y: y - size / 2 })}) scale(${n(size / 24)})`;
    const style = attributesOf({ stroke: colour, width: 2.5 });
    this.markup[this.layer] +=
      `<g transform="${place}"${style} stroke-linecap="round" stroke-linejoin="round">${iconMarkup(icon)}</g>`;
  }

  /**
   * Draws one line of text, and returns its box.
   * @param {string | string[]} texts of a list, the first one that fits into `room`
   * @param {Point} at `y` is the middle of the line
   * @param {TextStyle} [style]
   */
  text(
    texts,
    { x, y },
    { size = 14, bold = false, colour = "ink", align = "start", room = Infinity, halo } = {},
  ) {
    const px = Math.max(TEXT_MIN, size);
    const text = fitText(texts, room, px, bold);
    const width = textWidth(text, px, bold);
    const box = { x: x - width * { start: 0, middle: 0.5, end: 1 }[align], y: y - px / 2, width, height: px };
    if (text.trim() === "") return box;
    const font = `font-size="${n(px)}"${bold ? ' font-weight="600"' : ""} text-anchor="${align}"`;
    const outline = halo
      ? ' stroke="var(--paper)" stroke-width="4" stroke-linejoin="round" paint-order="stroke"'
      : "";
    this.markup[this.layer] +=
      `<text x="${n(x)}" y="${n(y + 0.36 * px)}" ${font} fill="var(--${colour})"${outline}>${escaped(text)}</text>`;
    this.texts.push({ text, full: typeof texts === "string" ? texts : texts[0], size: px, box });
    return this.take(box);
  }

  /**
   * Draws a value in a small box: a log entry, a vote, a counter of a vector.
   * @param {Box} box
   * @param {string | string[]} text
   * @param {{ colour?: Colour, look?: CellLook, size?: number, content?: string, isLarge?: boolean }} [style]
   *   `content`: what the caller writes into it. `isLarge`: it needs a stronger edge to show its colour
   */
  cell(
    box,
    text,
    {
      colour = "soft",
      look = "solid",
      size = Math.min(22, box.height * 0.52),
      content = "",
      isLarge = false,
    } = {},
  ) {
    const radius = Math.min(7, box.height / 4, box.width / 4);
    const inner = grown(box, isLarge ? -1.5 : -0.75);
    const dash = look === "open" ? undefined : isLarge ? "8 6" : "4 3";
    if (look !== "empty") this.cells.push({ box, colour, look: `${look} ${colour} ${text}${content}` });
    if (look === "solid") this.rect(box, { fill: colour, radius });
    else if (look === "empty") this.rect(box, { fill: "grid", radius });
    else this.rect(inner, { fill: "panel", stroke: colour, radius, dash, width: isLarge ? 3 : undefined });
    const style = { size, bold: true, colour: look === "solid" ? "on" : colour, room: box.width - 3 };
    this.text(text, centreOf(box), { ...style, align: "middle" });
    const [left, bottom] = [box.x, box.y + box.height];
    if (look === "struck")
      this.line({ x: left, y: bottom }, { x: left + box.width, y: box.y }, { stroke: "bad", opacity: 0.7 });
    return this.take(box);
  }

  /** Draws the cross of something that is lost or cut. @param {Point} centre @param {number} [half] */
  cross({ x, y }, half = 6) {
    const data = `M${xy({ x: x - half, y: y - half })}l${2 * half} ${2 * half}m0 ${-2 * half}l${-2 * half} ${2 * half}`;
    this.path(data, { stroke: "bad", width: 2.5 });
    return boxAround({ x, y }, { width: 2 * half, height: 2 * half });
  }
}
