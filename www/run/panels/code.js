// Draws rules as pseudocode, and lights the lines that the last events have used.

import { html, nothing } from "../../lib/dom.js";
import { nodesListed } from "../../lib/format.js";
import { litLines } from "../story/code.js";

/** @import { Session } from "../session/session.js" */
/** @import { Line, Rule } from "../story/types" */

/**
 * @template {Line} L
 * @param {Rule<L>} rule
 * @param {(line: L) => { aside: unknown, isLit?: boolean }} lookOf `aside` stands at the end of the line
 * @param {string} [source] stands beside the title
 */
export function drawRule({ title, paper, lines }, lookOf, source = paper) {
  return html`<div class="pseudocode">
    <p><b>${title}</b> ${source ? html`<cite>${source}</cite>` : nothing}</p>
    <ol>
      ${lines.map((line) => {
        const { aside, isLit } = lookOf(line);
        const depth = Math.min(3, Math.floor(line.code.search(/\S/) / 2));
        return html`<li class=${isLit ? "lit" : ""}>
          <code class="depth-${depth}">${line.code.trim()}</code>${aside}
        </li>`;
      })}
    </ol>
  </div>`;
}

/** Draws rules, and names the nodes that have used each lit line. @param {Rule[]} rules @param {{ events: TraceEvent[], player: Player }} shown */
export function drawLitRules(rules, { events, player }) {
  const lit = litLines(rules, events, player);
  return rules.map((rule) =>
    drawRule(rule, (line) => {
      const users = lit.find((each) => each.line === line)?.users ?? [];
      const nodes = users.filter((node) => node !== null).sort((a, b) => a - b);
      const words = nodes.length > 2 ? `${nodes.length} nodes` : nodesListed(nodes).replace(" and", ",");
      const aside =
        nodes.length > 0 ? html`<span><span class="hidden">used by </span>${words}</span>` : nothing;
      return { aside, isLit: users.length > 0 };
    }),
  );
}

/** Whether the run's system has pseudocode. @param {Pick<Session, "view">} session */
export const hasCode = ({ view }) => view.play?.story?.code !== undefined;

/** Draws the pseudocode beside a free run. The headline names the node, so the lines do not. @param {Pick<Session, "pseudocode">} session */
export function drawCode({ pseudocode: { rules, lit } }) {
  const used = html`<span class="hidden">(just used)</span>`;
  return rules.map((rule) =>
    drawRule(rule, (line) => {
      const isLit = lit.some((each) => each.line === line);
      return { aside: isLit ? used : nothing, isLit };
    }),
  );
}

/** The line that has decided, for a page without room for all of them. @param {Pick<Session, "pseudocode">} session */
export function litLine({ pseudocode }) {
  const last = pseudocode.lit.at(-1);
  return last ? { title: last.rule.title, code: last.line.code.trim() } : null;
}
