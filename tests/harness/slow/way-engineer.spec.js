// An engineer's way, in a folder outside the checkout: each command is the one that the previous command has printed.
// tests/packages/install.test.js installs the program and the npm package. Here they are linked.
import { expect, test } from "@playwright/test";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { findProgram } from "../../relay/program.js";
import { failOnErrors } from "../../common/runs.js";

failOnErrors();
test.skip(process.platform !== "linux" || process.arch !== "x64", "A hunt needs virtual time.");

/** The read of `cart` is stale. The read of `user` is right only with the initial value 5. */
const HISTORY = `process,op,key,value,result,call,return
api-1,write,cart,1,,0,10
api-1,write,cart,2,,20,30
api-2,read,cart,,1,40,50
api-2,read,user,,5,60,70
`;

const SCRIPT = `import { readFileSync } from "node:fs";
import { check, checkFile } from "synod";
const { keys } = checkFile(readFileSync("Ada's history.csv"), { initial: 5 });
console.log(keys.map(({ key, linearizable }) => key + ": " + linearizable).join(", "));
for (const wrong of [() => check([]), () => checkFile("Ada's history.csv")])
  try { wrong(); } catch (error) { console.log(error.message); }
`;

/** A store that confirms a write before its peers have it. */
const NODE = `import json, sys
values = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind, key = body["type"], body.get("key")
    def send(to, **body): print(json.dumps({"src": message["dest"], "dest": to, "body": body}), flush=True)
    def reply(**fields): send(message["src"], in_reply_to=body["msg_id"], **fields)
    if kind == "init":
        peers = [node for node in body["node_ids"] if node != body["node_id"]]
        reply(type="init_ok")
    elif kind == "copy": values[key] = body["value"]
    elif kind != "write" and key not in values: reply(type="error", code=20)
    elif kind == "read": reply(type="read_ok", value=values[key])
    elif kind == "cas" and values[key] != body["from"]: reply(type="error", code=22)
    else:
        values[key] = body["to" if kind == "cas" else "value"]
        for peer in peers: send(peer, type="copy", key=key, value=values[key])
        reply(type=kind + "_ok")
`;

let cwd = "";
let env = process.env;
/** @type {import("node:child_process").ChildProcess[]} */
const servers = [];

test.beforeAll(async () => {
  test.setTimeout(0); // Cargo may have to compile.
  const program = await findProgram();
  cwd = mkdtempSync(join(tmpdir(), "synod way "));
  for (const folder of ["bin", "node_modules"]) mkdirSync(join(cwd, folder));
  symlinkSync(program, join(cwd, "bin/synod"));
  symlinkSync(resolve("."), join(cwd, "node_modules/synod"));
  // A version manager's script in place of Python would take most of each run.
  const python = execFileSync("python3", ["-c", "import sys; print(sys.executable, end='')"]);
  symlinkSync(python, join(cwd, "bin/python3"));
  const files = { "Ada's history.csv": HISTORY, "check.mjs": SCRIPT, "my node.py": NODE };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const PAGE = resolve(process.env.SYNOD_DIST ?? "dist");
  env = { ...process.env, PATH: `${join(cwd, "bin")}:${process.env.PATH}`, PAGE, NO_COLOR: "1" };
  delete env.FORCE_COLOR;
});
test.afterAll(() => {
  for (const server of servers) server.kill();
  rmSync(cwd, { recursive: true, force: true });
});

/** Runs a command in a shell, and returns all that it prints. @param {string} command @param {number} code */
function type(command, code) {
  const { status, stdout } = spawnSync("sh", ["-c", `${command} 2>&1`], { cwd, env, encoding: "utf8" });
  expect(status, `${command}\n${stdout}`).toBe(code);
  return stdout;
}

/** The command below a heading of the output. @param {string} output @param {string} heading */
function commandAfter(output, heading) {
  expect(output).toContain(`${heading}:\n  synod `);
  return output.split(`${heading}:\n`)[1].split("\n")[0];
}

/** Starts the command that opens the page, and returns its address. @param {string} output */
async function addressAfter(output) {
  const command = `exec ${commandAfter(output, "Open it in the browser")} --no-browser --port 0 --page "$PAGE"`;
  const server = spawn("sh", ["-c", command], { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
  servers.push(server);
  for await (const line of createInterface({ input: server.stdout })) {
    const address = /http:\/\/\S+/.exec(line);
    if (address) return address[0];
  }
  throw new Error(`${command} has printed no address`);
}

test("an engineer checks a history, hunts a bug in a program, and sees both in the page", async ({
  page,
}) => {
  await test.step("the program and the npm package agree on a history", async () => {
    const output = type(`synod check "Ada's history.csv" --initial 5`, 1);
    expect(output).toContain("cart can only have been 2");
    expect(type("node check.mjs", 0)).toMatch(/^cart: no, user: yes\n.*JSON\.stringify.*\n.*readFileSync/);
    await page.goto(await addressAfter(output));
  });

  await test.step("the page draws it, and keeps the initial value for another check", async () => {
    const keys = page.getByRole("combobox", { name: "Key" }).getByRole("option");
    await expect(page.locator("#history-sentence")).toContainText("cart can only have been 2");
    await expect(keys).toHaveText(["all 2", "cart ✕", "user"]);
    await page.getByText("Edit or paste a history").click();
    await page.getByRole("textbox", { name: "A history" }).fill(HISTORY.replace("cart,,1", "cart,,2"));
    await page.getByRole("button", { name: "Check it" }).click();
    await expect(page.locator("#histories h1")).toHaveText("Linearizable");
  });

  const replay = await test.step("a hunt finds the bug, and its replay does not hide it", async () => {
    expect(type("synod hunt 'my node.py'", 2)).toContain("synod test --hunt");
    const flags = "--node-count 2 --time-limit 1 --seed 1 --hunt 600 --shrink-limit 600";
    const crashed = type(`synod test ${flags} --bin python3 -- -S 'my node.py'`, 255);
    const found = type(commandAfter(crashed, "Give the full path of my node.py"), 1);
    expect(found).toContain("of the hunt failed");
    const replay = commandAfter(found, "Replay the shrunk run");
    expect(type(replay, 1)).toContain("The replay has the same history as the stored run");
    await page.goto(await addressAfter(found));
    return replay.trim();
  });

  await test.step("the page plays the failure, and has the command for the next attempt", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.getByRole("button", { name: "Shrunk run" })).toHaveAttribute("aria-pressed", "true");
    await expect(page.locator("#recording .story h1")).toContainText("can only have been");
    await page.getByRole("button", { name: "lin-kv: Not valid" }).click();
    await expect(page.locator(".recording-details code")).toHaveText(replay);
    await expect(page.getByRole("group", { name: "Details", exact: true })).toBeInViewport();
  });
});
