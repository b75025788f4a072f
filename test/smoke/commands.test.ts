/** Runs each command once, as a process of the built program. These tests need nothing but Node. */
// @module-tag node

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { get } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { join, resolve } from "node:path";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { startEditor } from "../e2e/editors/client.ts";
import { counter, eventually, program, project, variant } from "../e2e/editors/project.ts";
import { connect } from "../unit/apps/mcp/client.ts";
import { repeatCommand } from "../verdict-text.ts";

// Under Wine on a busy machine, the build takes minutes.
beforeAll(() => void execFileSync(process.execPath, ["build.js"]), 1_200_000);

/** Starts the program. `text` returns its standard output and standard error so far. */
function start(folder: string, ...args: readonly string[]) {
  const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined };
  const child = spawn(process.execPath, [program, ...args], { cwd: folder, env });
  let text = "";
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", (part) => (text += part));
  const ended = once(child, "close").then(([exit]) => ({ exit, text }));
  onTestFinished(async () => {
    child.kill();
    await ended;
  });
  return { child, ended, text: () => text };
}

const run = (folder: string, ...args: readonly string[]) => start(folder, ...args).ended;
const ending = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });
const models = () => project({ "counter.spec": counter, "variant.spec": variant });

async function lockExample(): Promise<string> {
  const folder = project({});
  // On Windows, `cpSync` of Node 22 garbles a name that is not ASCII.
  await cp("examples/lock", folder, { recursive: true });
  return folder;
}

/** Listens on a free loopback port, and closes every connection at once. */
async function closingServer() {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { server, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const log = resolve("test/fixtures/logs/two-phase-commit.jsonl");

const commands: Readonly<Record<string, () => Promise<void>>> = {
  async prove() {
    const folder = project({
      "a.spec":
        "model A\nparam N = 2\nassume N ≥ 0\nstate x: 0..N + 1 = 0\naction up when x < N { x += 1 }\ninvariant Low: x ≤ N\nterminal when x = N",
    });
    expect(await run(folder, "prove", "a.spec")).toEqual(ending(0, "A is proved for all sizes"));
  },
  async view() {
    const { text } = start(models(), "view", "counter.spec", "--no-open");
    await eventually(() => expect(text()).toMatch(/http:\S+\s/));
    // `fetch` cannot connect under Wine 8.
    const [response] = await once(get(/http:\S+/.exec(text())![0], { agent: false }), "response");
    expect((await response.toArray()).join("")).toContain("<title>Lockstep");
  },
  async fmt() {
    const folder = project({ "a.spec": "model   A\nstate x:Bool=True" });
    expect(await run(folder, "fmt", "a.spec")).toEqual(ending(0, "state x: Bool = True\n"));
  },
  async show() {
    expect(await run(models(), "show", "variant.spec")).toEqual(ending(0, "action up"));
  },
  async eval() {
    const { child, ended } = start(models(), "eval", "counter.spec");
    child.stdin.end("nothing\n20 + 22\n");
    expect(await ended).toEqual(ending(150, "42\n"));
  },
  async explain() {
    expect(await run(".", "explain", "orbits")).toEqual(ending(0, "symmetr"));
  },
  async new() {
    const folder = project({});
    expect(await run(folder, "new", "starter")).toEqual(ending(0, "starter.spec"));
    expect(await run(folder, "starter.spec")).toEqual(ending(0, "states"));
  },
  async explore() {
    const folder = project({
      "race.mjs": `const add = async ({ db }) => db.set("n", (await db.get("n")) + 1);
        export default {
          stores: { db: new Map([["n", 0]]) },
          nodes: { a: add, b: add },
          atEnd: ({ db }) => db.get("n") === 2,
        };`,
    });
    expect(await run(folder, "explore", "race.mjs")).toEqual(ending(12, "10 steps, shortest"));
  },
  async conform() {
    expect(await run(".", "conform", "models/two-phase-commit.spec", log)).toEqual(ending(0, "conforms"));
  },
  async types() {
    expect(await run(".", "types", "examples/lock/lock.spec")).toEqual(ending(0, '"Request"'));
  },
  async compare() {
    expect(await run(await lockExample(), "compare", ".")).toEqual(ending(0, "steps of the code"));
  },
  async simulate() {
    expect(await run(await lockExample(), "simulate", ".", "--seeds", "3")).toEqual(ending(0, "3 simulated runs"));
  },
  async code() {
    const names = "--trace-point journal.step --persist disk.save --send network.post --variable votedFor=vote";
    const result = await run("examples/vote", "code", ".", "--model", "vote.spec", ...names.split(" "));
    expect(result).toEqual(ending(0, "conforms to OneVote"));
  },
  async node() {
    const { server, address } = await closingServer();
    await once(server.close(), "close");
    const args = ["--node", "1", "--peers", address, "--data", "data/s1", "--until-input-ends"];
    const { child, text, ended } = start(project({}), "node", "raft", ...args);
    await eventually(() => expect(text()).toContain(address));
    child.stdin.end();
    expect(await ended).toMatchObject({ exit: 0 });
  },
  async cluster() {
    const { exit, text } = await run(project({}), "cluster", "raft", "--do", "put colour green; get colour");
    expect({ exit, text }).toEqual({ exit: 0, text: expect.stringMatching(/^green$/m) });
  },
  async merge() {
    const folder = project({});
    expect(await run(folder, "merge", log, "--out", "merged.jsonl")).toMatchObject({ exit: 0 });
    const lineCount = (file: string) => readFileSync(file, "utf8").trim().split("\n").length;
    expect(lineCount(join(folder, "merged.jsonl"))).toBe(lineCount(log));
  },
  async history() {
    const folder = project({
      "history.jsonl": `{"operation":"invoke","client":"c1","id":1,"call":{"kind":"write","value":1}}
{"operation":"ok","client":"c1","id":1,"result":{"kind":"written"}}
{"operation":"invoke","client":"c2","id":1,"call":{"kind":"read"}}
{"operation":"ok","client":"c2","id":1,"result":{"kind":"value","value":2}}
`,
    });
    expect(await run(folder, "history", "history.jsonl", "--object", "register")).toEqual(
      ending(12, "is not linearizable"),
    );
  },
  // Running a job needs Redis, so `test/e2e/queue` covers that.
  async worker() {
    const { server, address } = await closingServer();
    onTestFinished(() => void server.close());
    expect(await run(".", "worker", `redis://${address}`)).toEqual(ending(151, address));
  },
  async lsp() {
    const editor = await startEditor(models());
    const file = editor.open("counter.spec", counter.replace("count += 1", "cuont += 1"));
    expect(await file.shows("`cuont` is not declared")).toMatchObject([{ code: "unknown-name" }]);
  },
  async mcp() {
    const { client, ask } = await connect(project({}));
    onTestFinished(() => client.close());
    expect(await ask("check", { path: resolve("models/consensus.spec") })).toMatchObject({ verdict: "holds" });
  },
};

it("check FILE", async () => {
  expect(await run(".", "models/two-phase-commit.spec")).toEqual(ending(0, "288 states"));
});

it("expands a pattern, and prints a command that the system's shell can run", async () => {
  const name = `Ann's model & its ${"long ".repeat(12)}name.spec`;
  const folder = project({ [name]: "model Wrong\nstate x: Bool = False\ninvariant Set: x\n" });
  const { text } = await run(".", join(folder, "A*.spec"));
  const again = repeatCommand(text);
  expect(again, text).toContain("name.spec");
  const { status, stdout } = spawnSync(again, { shell: true, encoding: "utf8" });
  expect({ exit: status, text: stdout }).toEqual(ending(12, "Wrong fails"));
});

for (const [name, test] of Object.entries(commands)) it(`check ${name}`, test);

it("every command has a smoke test", async () => {
  const { text } = await run(".", "--help");
  const listed = text.match(/(?<=^ {2})[a-z]+/gm)!;
  expect(Object.keys(commands).sort()).toEqual(listed.sort());
});
