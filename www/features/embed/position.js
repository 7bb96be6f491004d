// A position in a frame of another page. The reader can change it, and watch its runs in the same frame.

import { ExternalLink } from "lucide";
import { html, nothing, render } from "../../lib/dom.js";
import { icon } from "../../lib/icons.js";
import { runHash } from "../../common/lesson/built.js";
import { embedLink } from "../../run/links/address.js";
import { positionHash } from "../../run/links/route.js";
import { linkedPosition } from "../../common/position/examples.js";
import { PositionView } from "../../common/position/view.js";

export class EmbeddedPosition {
  host = Object.assign(document.createElement("main"), { className: "embed-position" });

  /** @param {(back: string) => void} onRun is told the address that leads back, before a run opens */
  constructor(onRun) {
    this.view = new PositionView({
      openRun: async (built) => {
        const run = embedLink(await runHash(built));
        onRun(embedLink(this.hash));
        location.hash = run;
      },
      onDraw: () => this.draw(),
    });
  }

  get hash() {
    const { protocol, ...fields } = this.view.shared;
    return positionHash(protocol, fields);
  }

  /** Throws if the link is invalid. @param {Route} route */
  async go(route) {
    const protocol = route.protocol ?? "";
    this.view.open(await this.view.draftOf(protocol), linkedPosition(protocol, route));
    this.view.draw();
  }

  draw() {
    const { draft, state, host } = this.view;
    const showBoard = html`<button @click=${() => state.set({ isText: false })}>Show the board</button>`;
    render(
      html`${host}
        <div class="position-foot">
          <div>
            <button aria-disabled=${draft.earlier.length === 0} @click=${() => draft.undo()}>Undo</button>
            <button @click=${() => this.view.clear()}>Clear</button>
            ${state.now.isText && draft.sheet ? showBoard : nothing}
          </div>
          <a href=${this.hash} target="_blank" rel="noopener">Open in Synod ${icon(ExternalLink)}</a>
        </div>`,
      this.host,
    );
  }
}
