// The clients' cards beside a picture: a column, or one row on a phone and where they have no controls.

import { drawLink } from "../picture/cuts.js";
import { boxAround, centreOf, grown } from "../picture/geometry.js";
import { cardOf } from "./asks.js";
import {
  CARD_HEAD,
  CARD_PAD,
  LINE,
  cardHeight,
  clientForm,
  drawFrame,
  drawRequests,
  drawTime,
  drawTitle,
  spokenCard,
} from "./client-card.js";
import { ROW, buttonWidth, formHeight } from "./layout.js";
import { LISTED_MAX, clientsWithCards, isWaiting, requestsOf } from "./requests.js";

/** @typedef {import("./types").ClientCard} ClientCard */
/** @typedef {import("./types").Intent} Intent */
/** @typedef {{ id: number } & ReturnType<typeof clientForm>} OpenCard */

/** The width of a card. A smaller picture, as in the presentation view, needs its room for the nodes. */
const WIDTH = { usual: 232, slim: 176, usualFrom: 900 };
/** A narrower picture has the cards in a row above it. */
const COLUMN_FROM = 700;
/** Between two cards, and between the cards and the picture. */
const [GAP, COLUMN_GAP] = [6, 28];
/** Below the row. A high picture has room for the label of a request there. */
const ROW_GAP = { least: 12, label: 36, from: 440 };
const CHIP = { width: 41, height: 26 };
const ROW_CHIP = 30;
const ROW_CHIPS_MAX = 3;
const OPEN_MAX = 3;
const MENU_MAX = 200;

/** The cards of one drawing. */
class Cards {
  /**
   * @param {Drawing} drawing
   * @param {Moment} moment
   * @param {import("./form-state.js").FormState} desk
   * @param {ClientCard} card
   */
  constructor(drawing, moment, desk, card) {
    this.drawing = drawing;
    this.moment = moment;
    this.card = card;
    this.width = drawing.width < WIDTH.usualFrom ? WIDTH.slim : WIDTH.usual;
    this.ids = clientsWithCards(moment);
    const opened = desk.opened.filter((id) => this.ids.includes(id));
    /** The clients whose forms are open if there is room, the most wanted first. */
    this.wanted = [...new Set([...opened, moment.you])].slice(0, OPEN_MAX);
    /** The cards that have a form. @type {OpenCard[]} */
    this.open = [];
  }

  /** @param {number} id @returns {OpenCard} */
  formOf(id) {
    return { id, ...clientForm(this.drawing, this.moment, this.card, id) };
  }

  /** What "+ Client" does. @returns {import("./types").Verb[]} */
  get additions() {
    const { you, clients } = this.moment;
    // In a ready scenario, the user's card is itself the new client until it has acted.
    return you < clients ? [{ id: "Client", label: "Add a client", intent: { card: "new" } }] : [];
  }

  /** A menu that opens the forms of clients that have no room. @param {number[]} ids */
  verbsFor(ids) {
    const verb = (/** @type {number} */ id) => ({
      id: `client ${id}`,
      label: this.askAs(id),
      intent: { card: id },
    });
    return ids.slice(0, MENU_MAX).map(verb);
  }

  /** @param {number} id */
  askAs(id) {
    return id === this.ids[0] ? "Ask as yourself" : `Ask as client ${id}`;
  }

  /** @param {Box} box @param {string} name @param {Omit<import("./types").Button, "press">} button @param {Intent} intent */
  button(box, name, button, intent) {
    this.drawing.control(box, { name, buttons: [{ ...button, press: () => intent }] });
  }

  /** @param {OpenCard} open @param {number} lines */
  heightOf({ form }, lines) {
    const height = formHeight(this.drawing, form, this.width - 2 * CARD_PAD);
    return cardHeight(lines + (this.card.status ? 1 : 0)) + (height > 0 ? height + CARD_PAD + 2 : 4);
  }

  /** Returns the richest arrangement that fits a height. @param {number} room */
  plan(room) {
    const { ids, wanted } = this;
    const forms = wanted.map((id) => this.formOf(id));
    for (let count = forms.length; count > 0; count--)
      for (let lines = ids.length === 1 ? LISTED_MAX : 2; lines > 0; lines--) {
        const open = forms.slice(0, count);
        const closed = (ids.length - count) * (cardHeight(1) - 2 + GAP);
        if (open.reduce((sum, each) => sum + this.heightOf(each, lines) + GAP, closed) <= room)
          return { open, lines, hasChips: false };
      }
    return { open: forms.slice(0, 1), lines: room > 260 ? 2 : 1, hasChips: true };
  }

  drawColumn() {
    const { drawing, ids } = this;
    const { area } = drawing;
    const bottom = area.y + area.height - (drawing.desk ? ROW : 0);
    const { open, lines, hasChips } = this.plan(bottom - area.y);
    this.open = open;
    let { y } = area;
    for (const id of hasChips ? [open[0].id] : ids) {
      const own = open.find((each) => each.id === id);
      const height = own ? this.heightOf(own, lines) : cardHeight(1) - 2;
      const box = {
        ...drawing.motion.ease(`card ${id}`, { x: area.x, y, width: this.width, height: 0 }),
        height,
      };
      if (own) this.drawOpen(own, box, lines);
      else this.drawClosed(id, box);
      y += height + GAP;
    }
    const rest = ids.filter((id) => id !== open[0].id);
    if (hasChips) y = this.drawChips(rest, { x: area.x, y, width: this.width, height: bottom - y });
    let { x } = area;
    for (const { id, label: spoken, intent } of this.additions) {
      const box = { x, y, width: buttonWidth(`+ ${id}`), height: ROW - 2 };
      this.button(box, `add ${id}`, { label: `+ ${id}`, spoken, look: "quiet" }, intent);
      x += box.width + GAP;
    }
    const gap = this.width < WIDTH.usual ? GAP : COLUMN_GAP;
    drawing.area = { ...area, x: area.x + this.width + gap, width: area.width - this.width - gap };
  }

  /** @param {OpenCard} open @param {Box} box @param {number} lines */
  drawOpen({ id, form, asks }, box, lines) {
    const { drawing, moment, card } = this;
    const inner = grown(box, -CARD_PAD, 0);
    const width = asks && drawing.desk ? asks.width : 0;
    drawFrame(drawing, moment, id, box, Boolean(drawing.desk) && id === this.wanted[0]);
    drawTitle(drawing, moment, id, {
      ...inner,
      y: box.y + 3,
      width: inner.width - width,
      height: CARD_HEAD - 2,
    });
    let y = box.y + CARD_HEAD;
    if (card.status) {
      this.drawStatus(id, { ...inner, y, height: LINE });
      y += LINE;
    }
    const list = { ...inner, y, height: lines * LINE };
    if (!this.drawOffer(list)) drawRequests(drawing, moment, card, id, list);
    const place = { x: box.x + box.width - width - 5, y: box.y + 4, width, height: CARD_HEAD - 4 };
    const fields = [...(asks ? [{ ...asks, place }] : []), ...(form.fields ?? [])];
    drawing.control({ ...inner, y: y + lines * LINE + 4, height: ROW }, { ...form, fields });
  }

  /**
   * Until something happens in one's own cluster, the place of the requests has a thing to try. Returns whether it has.
   * @param {Box} room
   */
  drawOffer(room) {
    const { drawing, moment, card } = this;
    const { you, clients, scenario } = moment;
    // Such a cluster's script has only the entry that makes the user's client.
    const isUnused = you === 0 && clients === 1 && scenario.script?.length === 1;
    const offer = drawing.desk && isUnused && card.offer?.(moment);
    const size = { width: room.width, height: Math.min(ROW, room.height) };
    if (offer) this.button(boxAround(centreOf(room), size), "offer", { label: offer.label }, offer.intent);
    return Boolean(offer);
  }

  /** @param {number} id @param {Box} line */
  drawStatus(id, line) {
    const { text = "", colour = "ink" } = this.card.status?.(this.moment, id) ?? {};
    this.drawing.text(text, { x: line.x, y: centreOf(line).y }, { colour, bold: true, room: line.width });
  }

  /** Draws the one thing to know of a client: the request that it waits for, its status, or its last result. @param {number} id @param {Box} line */
  drawLatest(id, line) {
    const { drawing, moment, card } = this;
    if (isWaiting(moment, id) || !card.status?.(moment, id))
      return drawRequests(drawing, moment, card, id, line);
    const width = line.width - drawTime(drawing, requestsOf(moment, card, id).at(-1), line, "took ");
    this.drawStatus(id, { ...line, width });
  }

  /** @param {number} id @param {Box} box */
  drawClosed(id, box) {
    const { drawing, moment } = this;
    const inner = grown(box, -CARD_PAD, 0);
    const width = buttonWidth("Ask…");
    drawFrame(drawing, moment, id, box);
    drawTitle(drawing, moment, id, { ...inner, y: box.y + 3, width: inner.width - width, height: LINE });
    const place = { x: box.x + box.width - width - 3, y: box.y + 3, width, height: LINE };
    this.button(
      place,
      `client ${id}`,
      { label: "Ask…", spoken: this.askAs(id), look: "quiet" },
      { card: id },
    );
    this.drawLatest(id, { ...inner, y: box.y + LINE + 3, height: LINE });
  }

  /** @param {number} id @param {Box} box */
  drawChip(id, box) {
    const { drawing, moment } = this;
    const texts = id === this.ids[0] ? "You" : [`C${id}`, String(id)];
    drawFrame(drawing, moment, id, box);
    drawing.text(texts, centreOf(box), { size: 13, bold: true, align: "middle", room: box.width - 2 });
    this.button(box, `client ${id}`, { label: this.askAs(id), look: "area" }, { card: id });
  }

  /** Draws small cards in rows, and counts those without room. Returns where they end. @param {number[]} ids @param {Box} room */
  drawChips(ids, room) {
    const [across, down] = [CHIP.width + GAP, CHIP.height + GAP];
    const columns = Math.floor((room.width + GAP) / across);
    const rows = Math.max(0, Math.floor(room.height / down));
    const shown = ids.length <= rows * columns ? ids : ids.slice(0, Math.max(0, rows - 1) * columns);
    shown.forEach((id, k) => {
      const place = { x: room.x + (k % columns) * across, y: room.y + Math.floor(k / columns) * down };
      this.drawChip(id, this.drawing.motion.ease(`chip ${id}`, { ...place, ...CHIP }));
    });
    const y = room.y + Math.ceil(shown.length / columns) * down;
    const rest = ids.slice(shown.length);
    if (rest.length === 0 || rows === 0) return y;
    const label = `${rest.length} more`;
    const menu = { title: "Clients", verbs: this.verbsFor(rest) };
    this.button(
      { ...room, y, height: CHIP.height },
      "more clients",
      { label, spoken: `${label} clients` },
      { menu },
    );
    return y + down;
  }

  /** Draws one card across the picture. The other clients are small cards: in its head above a form, and otherwise beside it. */
  drawRow() {
    const { drawing, moment, ids } = this;
    const { area } = drawing;
    const open = this.formOf(this.wanted[0]);
    const { id, asks } = open;
    const form = { ...open.form, fields: [...(asks ? [asks] : []), ...(open.form.fields ?? [])] };
    const inner = grown(area, -GAP, 0);
    const height = formHeight(drawing, form, inner.width);
    const box = { ...area, height: CARD_HEAD + 2 + (height && height + GAP) };
    this.open = [open];
    const others = ids.filter((other) => other !== id);
    const chips = others.slice(0, ROW_CHIPS_MAX);
    const end = drawing.desk ? inner.x + inner.width - ROW_CHIP : area.x + area.width + 2;
    const seat = (/** @type {number} */ k) => ({
      x: end - (chips.length - k) * (ROW_CHIP + 2),
      y: box.y + 4,
      width: ROW_CHIP,
      height: LINE,
    });
    if (!drawing.desk && chips.length > 0) box.width = seat(0).x - GAP - box.x;
    drawFrame(drawing, moment, id, box, Boolean(drawing.desk));
    drawing.control({ ...inner, y: box.y + CARD_HEAD + 2, height: ROW }, form);
    chips.forEach((other, k) => this.drawChip(other, seat(k)));
    const menu = {
      title: "Clients and nodes",
      verbs: [...this.additions, ...this.verbsFor(others.slice(chips.length))],
    };
    if (menu.verbs.length > 0)
      this.button(seat(chips.length), "add", { label: "+", spoken: menu.title, look: "quiet" }, { menu });
    const head = { x: box.x + CARD_PAD, y: box.y + 4, width: 120, height: LINE };
    const x = drawTitle(drawing, moment, id, head) + CARD_PAD;
    const right = Math.min(seat(0).x - GAP, box.x + box.width - CARD_PAD);
    const line = { ...head, x, width: right - x };
    if (!this.drawOffer(line)) this.drawLatest(id, line);
    const taken = box.height + (area.height >= ROW_GAP.from ? ROW_GAP.label : ROW_GAP.least);
    drawing.area = { ...area, y: area.y + taken, height: area.height - taken };
  }

  /** Draws a dashed line from the card in use to the node that it asks. */
  drawLink() {
    const { drawing, moment } = this;
    const [{ id, node }] = this.open;
    if (drawing.desk && node !== undefined) drawLink(drawing, moment, `client ${id}`, `node ${node}`);
  }
}

/**
 * Draws the clients' cards, and the picture in the area that they leave. Returns a function that draws the line
 * between them, once the walls stand.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {View} view
 * @param {import("./form-state.js").FormState} desk
 * @param {() => void} drawPicture
 */
export function drawWithCards(drawing, moment, view, desk, drawPicture) {
  const card = cardOf(view, moment.options);
  if (!card) {
    drawPicture();
    return () => {};
  }
  const { area } = drawing;
  const cards = new Cards(drawing, moment, desk, card);
  drawing.hasCards = true;
  // Without controls, a column would be nearly empty. Only several clients in a wide picture are worth one.
  const isPlain = !drawing.desk && (cards.ids.length === 1 || drawing.width < WIDTH.usualFrom);
  if (drawing.width < COLUMN_FROM || isPlain) cards.drawRow();
  else cards.drawColumn();
  const drawn = cards.ids.flatMap((id) => {
    const box = drawing.parts.get(`client ${id}`);
    return box ? [{ id, box }] : [];
  });
  drawPicture();
  drawing.area = area;
  for (const { id, box } of drawn) {
    drawing.part(`client ${id}`, box);
    drawing.cardTexts.set(id, spokenCard(drawing, moment, card, id));
  }
  return () => cards.drawLink();
}
