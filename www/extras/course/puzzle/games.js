// The puzzles that a learner has begun and not solved yet, as a kind of work. A game's id is the name of its puzzle.

import { fieldsOf } from "../../../lib/unchecked.js";
import { entriesIn } from "../../../lib/work/copies.js";
import { Shelf } from "../../../lib/work/shelf.js";
import { shelves } from "../../../lib/work/store.js";
import { routeHash } from "../../../run/links/route.js";

/** `moves` is packed as in a link. @type {Shelf<{ title: string, moves: string }>} */
export const games = new Shelf({
  name: "puzzles",
  title: "Unfinished puzzles",
  isPassing: true,
  read(value) {
    const { title, moves } = fieldsOf(value);
    return typeof title === "string" && typeof moves === "string" ? { title, moves } : null;
  },
  describe: ({ title }, puzzle) => ({ title, href: routeHash("learn", { puzzle }) }),
  // If the backup has solved the puzzle too, its game is a second try, and goes on.
  isOver(name, { chapters }) {
    const isSolvedIn = (/** @type {unknown} */ answers) => fieldsOf(fieldsOf(answers)[name]).done === true;
    const theirs = entriesIn(chapters).find(({ id }) => id === "Puzzles")?.value;
    return isSolvedIn(shelves.get("chapters")?.get("Puzzles")) && !isSolvedIn(theirs);
  },
});
