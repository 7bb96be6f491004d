// Who is at the keyboard of one editor.

import { cleanName, freePerson } from "../people.js";
import { Users, newUser } from "./users.js";

/** @typedef {import("./users.js").User} User */
/** A change of name. `isSame` says whether both names belong to one person. @typedef {{ before: User, after: User, isSame: boolean }} Renaming */

/** For this long after it opens, a tab changes its name or tone if another tab has the same. */
const SETTLE_MS = 2000;
/** How often a new tab tries to find a free name, and how often a free tone. */
const TRIES_MAX = 3;

const BROWSER_USERS = new Users();

export class Identity {
  openedAt = performance.now();
  picks = { name: 0, tone: 0 };

  /**
   * @param {boolean} remembered false for the second editor, which starts as a new person
   * @param {import("./roster.js").Roster} roster
   * @param {() => void} onChange
   */
  constructor(remembered, roster, onChange, users = BROWSER_USERS) {
    this.remembered = remembered;
    this.roster = roster;
    this.onChange = onChange;
    this.users = users;
    this.user = (remembered && users.current()) || newUser();
  }

  /** A person keeps the tone with which they first wrote in this text. @returns {Required<Person>} */
  get person() {
    const { id, name, tone } = this.user;
    return { id, name, tone: this.roster.member(id)?.tone ?? tone };
  }

  /** @param {User} user */
  become(user) {
    const isOther = user.id !== this.user.id;
    this.user = user;
    if (this.remembered && isOther) this.users.select(user);
    this.onChange();
  }

  /** Takes the name that the user has chosen in another tab. */
  refresh() {
    const latest = this.users.latest(this.user);
    this.become(latest.id === this.user.id ? this.user : { ...latest, tone: this.person.tone });
  }

  /** Takes the user that this tab has got while it showed another text. */
  resume() {
    this.become((this.remembered && this.users.current()) || this.user);
  }

  /** Records that the user has a part in the text. */
  sign() {
    this.roster.addMember(this.person);
    this.user = { ...this.user, hasWritten: true };
    this.users.save(this.user, { hasWritten: true });
    if (this.remembered) this.users.select(this.user);
  }

  /**
   * A name that replaces a default name belongs to the same person. A name that replaces a typed one belongs to
   * somebody else. `correct` reverses either guess.
   * @param {string} typed
   * @returns {Renaming | null} null if nothing has changed
   */
  rename(typed) {
    const [name, before] = [cleanName(typed), this.users.latest(this.user)];
    if (!name || (before.isTyped && name === before.name)) return null;
    const renaming = { before, after: this.users.named(name, this.person.tone), isSame: !before.isTyped };
    if (renaming.isSame) this.users.link(before, renaming.after);
    this.become(renaming.after);
    this.avoidTones(this.roster.text.present());
    return renaming;
  }

  /** @param {Renaming} renaming */
  correct({ before, after, isSame }) {
    if (this.user.id !== after.id) return;
    this.users.link(before, isSame ? undefined : after);
    this.onChange();
    if (isSame) this.roster.setTone(after.id, this.freeTone(this.roster.text.present()));
    this.onChange();
  }

  /** Before the first edit, takes a tone that no contributor and none of `present` has. @param {Person[]} present */
  avoidTones(present) {
    if (this.roster.member(this.user.id)) return false;
    const tone = this.freeTone(present);
    if (tone === this.user.tone) return false;
    this.become({ ...this.user, tone });
    return true;
  }

  /** @param {Person[]} present */
  freeTone(present) {
    const others = [...this.roster.contributors(), ...present].filter((each) => !this.roster.isMe(each));
    return freePerson(this.person, others).tone;
  }

  /**
   * Takes another default name or tone if an earlier editor has the same, as after a tab was duplicated.
   * @param {{ person: Person, wasFirst?: boolean }[]} peers only tabs of this browser have `wasFirst`
   */
  avoidClashes(peers) {
    const { id, name, isTyped, hasWritten } = this.user;
    const isNew = performance.now() - this.openedAt < SETTLE_MS;
    const present = peers.map(({ person }) => person);
    // Another default name makes another person. So a writer gives up the name only to their own other tab.
    const yields = peers.some(({ person, wasFirst }) => {
      // A relay may still list this user's previous page load.
      const isRival = person.id === id ? wasFirst !== undefined : !hasWritten;
      return isRival && person.name === name && (isNew || wasFirst);
    });
    if (yields && !isTyped && this.picks.name++ < TRIES_MAX)
      this.become(newUser(freePerson(this.user, [...present, ...this.roster.contributors()])));
    else if (isNew && this.picks.tone < TRIES_MAX && this.avoidTones(present)) this.picks.tone++;
  }
}
