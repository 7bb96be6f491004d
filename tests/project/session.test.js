// Pages get a run from a session, and leave the parts of a guide to www/run/story.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const FOLDERS = ["app", "common", "exercises", "extras", "features", "protocols", "run"];
const sources = FOLDERS.flatMap((folder) =>
  readdirSync(`www/${folder}`, { recursive: true }).map((name) => `www/${folder}/${name}`),
)
  .filter((path) => path.endsWith(".js") && !path.startsWith("www/run/story/"))
  .map((path) => [path, readFileSync(path, "utf8")]);

const filesWith = (pattern) => sources.flatMap(([path, text]) => (pattern.test(text) ? path : []));

test("only a session makes a player or a director, apart from the player of a recording", () => {
  assert.deepEqual(
    filesWith(/^import \{[^}]*\b(Player|Director)\b[^}]*\} from ".*\/(player\/player|director)\.js"/m),
    ["www/extras/recording/playback.js", "www/run/session/session.js"],
  );
});

test("only a session and the folders below it can change a run: all others have the read-only types", () => {
  const isBelow = (path) => /^www\/run\/(session|play|links|picture|player)\//.test(path);
  const writable =
    /(import \{[^}]*\b(Player|Director|Guide)\b[^}]*\} from "[^"]*\/(player\/player\.js|director\.js|story\/types)"|(player\.js|director\.js|story\/types)"\)\.(Player|Director|Guide)\b)/;
  const moved = /\bplayer\??\.simulation\.(seek_\w+|advance_ms|step|step_back)\(/;
  assert.deepEqual(
    [...filesWith(writable), ...filesWith(moved)].filter((path) => !isBelow(path)),
    ["www/extras/recording/playback.js"],
  );
});

/** The workbench's files that make the panels, or lead a run, are none. */
const PANELS =
  /^www\/(run\/panels|features\/playground\/panels|exercises\/workbench(?!\/(page|workbench|stage|failure-stops|lead-up)\.js))\//;
const panelsWith = (pattern) => filesWith(pattern).filter((path) => PANELS.test(path));

test("a panel's type names what it needs: it gets no page, and no whole session or workbench", () => {
  const whole =
    /import\("[^"]*\/(page|session|playground|workbench)\.js"\)\.(?!Part<)|import \{[^}]*\b(\w+Page|Playground|\w*Session|Workbench)\b/;
  const isOnlyPicked = (path) => !/(?<!Pick<)\bSession[}|]/.test(readFileSync(path, "utf8"));
  const mayPick = (path) => path.startsWith("www/run/panels/") && isOnlyPicked(path);
  assert.deepEqual(
    panelsWith(whole).filter((path) => !mayPick(path)),
    [],
  );
});

test("a panel assigns no field of what it gets", () => {
  assert.deepEqual(
    panelsWith(
      /\b(session|workbench|change|guide|grader|hunter|panes|branch|work)(\.\w+)+( ([-+]|\?\?|\|\||&&)?= |\+\+|--)/,
    ),
    [],
  );
});

test("nothing outside www/run/story reaches into a guide", () => {
  const part = "\\b(found|free|tour|leader)\\b";
  const [read, destructured] = [
    `(guide|director)\\??\\.${part}`,
    `\\{[^{}]*${part}[^{}]*\\} = [\\w.]*(guide|director);`,
  ];
  assert.deepEqual(filesWith(new RegExp(`${read}|${destructured}`)), []);
});
