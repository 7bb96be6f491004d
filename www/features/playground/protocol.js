// One protocol's part of the page of a run. It stays as the user left it while another protocol is shown.

import { protocolInfo } from "../../wasm/simulator.js";
import { KeptRun } from "../../run/play/kept-run.js";
import { OwnCluster } from "../../run/play/own-cluster.js";
import { Player } from "../../run/player/player.js";
import { Director } from "../../run/story/director.js";
import { lessonsOf } from "../../run/story/lessons.js";
import { viewOf } from "../../run/catalog/views.js";
import { isFramed } from "./changed-run.js";

export class ProtocolState {
  /** @param {string} protocol @param {import("../../run/player/player.js").Listener} listener */
  constructor(protocol, listener) {
    this.info = protocolInfo(protocol);
    this.view = viewOf(this.info);
    this.player = new Player(this.info, listener);
    this.player.narrate();
    this.director = new Director(this.player, this.view);
    /** The user's own cluster, if the protocol offers one. */
    this.own = this.view.play?.cluster ? new OwnCluster(this.player, this.view) : null;
    /** Stores the other runs that the user changes. A frame stores none, and a user's code runs only after a question. */
    this.changed = isFramed() || protocol === "custom" ? null : new KeptRun(this.player, false);
    /** The ready scenarios, once they have arrived. @type {Lesson[]} */
    this.lessons = [];
    /** The words and marks on screen. @type {Story} */
    this.story = { headline: "", watch: "", mark: {}, isStep: false };
    /** Whether the run was just opened, and its first headline is still to be drawn. */
    this.opens = false;
    /** The scenarios that Next has left, so that Back can return. @type {{ name: string, rule: number, to: string }[]} */
    this.trail = [];
    /** The row of "Six ways to agree" from which the run was opened. @type {import("../../common/systems/types").Situation | null} */
    this.situation = null;
    /** Whether the run was playing when the user left it. */
    this.resumes = false;
  }

  /** The name of the ready scenario that is shown. */
  get lesson() {
    return this.director.lesson?.name ?? null;
  }

  /** The index of its rule that is left out or put back; -1 for none. */
  get turned() {
    return this.director.rule;
  }

  /** Resolves when the ready scenarios have arrived. */
  get read() {
    return lessonsOf(this.info.name).then((lessons) => {
      this.lessons = lessons;
      this.player.changed();
    });
  }

  /** Time stands still while another page or protocol is shown. */
  rest() {
    this.resumes = this.player.playing;
    this.player.pause();
  }

  resume() {
    if (this.resumes) this.player.play();
    this.resumes = false;
  }
}
