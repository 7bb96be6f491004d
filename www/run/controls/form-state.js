// What the user has prepared and not yet done: the text in the picture's fields, and the clients' cards that are open.

import { drawWithCards } from "./clients.js";
import { reads } from "./forms.js";
import { placeForm } from "./layout.js";

export class FormState {
  placeForm = placeForm;

  /**
   * @param {ProtocolInfo} info
   * @param {{ isStill?: boolean }} [how] `isStill`: the picture has the clients' cards, but no controls
   */
  constructor(info, { isStill = false } = {}) {
    this.info = info;
    this.isStill = isStill;
    /** What the user has typed or chosen, by the form's name. @type {Map<string, import("./types").Values>} */
    this.typed = new Map();
    /** The clients whose forms the user has opened, the latest first. @type {number[]} */
    this.opened = [];
  }

  /** @param {string} form its name */
  typedIn(form) {
    return this.typed.get(form) ?? {};
  }

  /** @param {string} form @param {string} field @param {string} text */
  type(form, field, text) {
    this.typed.set(form, { ...this.typedIn(form), [field]: text });
  }

  /** Empties the fresh fields that a button has used. @param {import("./types").Form} form @param {import("./types").Button} button */
  clearUsed({ name, fields = [] }, button) {
    for (const field of fields) if (field.isFresh && reads(button, field)) this.type(name, field.name, "");
  }

  /** Opens the form of a client's card. @param {number} client */
  open(client) {
    this.opened = [client, ...this.opened.filter((other) => other !== client)];
  }

  /** @param {Drawing} drawing @param {Moment} moment @param {View} view @param {() => void} drawPicture */
  drawWithCards(drawing, moment, view, drawPicture) {
    return drawWithCards(drawing, moment, view, this, drawPicture);
  }
}
