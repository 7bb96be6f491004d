// The position that the user has typed last for each protocol, as a kind of work. Its id is the protocol.

import { shortened } from "../../lib/format.js";
import { Shelf } from "../../lib/work/shelf.js";
import { TITLES } from "../../run/catalog/titles.js";
import { POSITION_PROTOCOLS, positionHash } from "../../run/links/route.js";

/** @type {Shelf<string>} */
export const positions = new Shelf({
  name: "positions",
  title: "Positions",
  isPassing: true,
  read: (text, protocol) => (typeof text === "string" && POSITION_PROTOCOLS.includes(protocol) ? text : null),
  describe: (text, protocol) => ({
    title: `${TITLES[protocol]}: ${shortened(text.trim().replaceAll(/\s*\n\s*/g, " / "), 60)}`,
    href: positionHash(protocol, { text }),
  }),
});
