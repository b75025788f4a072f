/** Tests the Go and Python libraries in `adapters`, and their examples in `examples/election`. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { requireProgram } from "../../programs.ts";
import { createSession } from "../docs/session.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-adapters-"));
afterAll(() => rmSync(home, { recursive: true }));
const inHome = (...names: string[]) => path.join(home, ...names);
const here = path.relative(".", import.meta.dirname);

beforeAll(() => {
  cpSync("adapters", inHome("adapters"), { recursive: true });
  cpSync("examples/election", inHome("examples/election"), { recursive: true });
});

const python = (file: string) => ["env", `PYTHONPATH=${inHome("adapters/python")}`, requireProgram("python3"), file];

function goBuild(name: string, cwd: string, env: object): string[] {
  execFileSync(requireProgram("go"), ["build", "-o", inHome(name), "."], {
    cwd,
    env: { ...process.env, GOFLAGS: "", ...env },
  });
  return [inHome(name)];
}

/** Returns a copy of a file without one line. */
function without(file: string, line: string): string {
  const text = readFileSync(file, "utf8");
  expect(text).toContain(line);
  return text.replace(line, "");
}

const languages = [
  {
    name: "Go",
    // The example is built as a module, and the probe in GOPATH mode.
    example(hasBug: boolean) {
      const [file, folder] = ["examples/election/go/main.go", inHome("examples/election/go")];
      const text = hasBug ? without(file, 'out.Store(lockstep.Object{"votedFor": in.From})') : readFileSync(file);
      writeFileSync(path.join(folder, "main.go"), text);
      return goBuild(`node-${hasBug}`, folder, { GO111MODULE: "on" });
    },
    probe() {
      cpSync("adapters/go", inHome("gopath/src/lockstep"), { recursive: true });
      cpSync(path.join(here, "probe.go"), inHome("gopath/src/probe/main.go"));
      return goBuild("probe", inHome("gopath/src/probe"), { GO111MODULE: "off", GOPATH: inHome("gopath") });
    },
    failure: { error: "panic: broken", stack: expect.stringMatching(/^main\.\(\*node\)\.Step \(.*main\.go:\d+\)/) },
  },
  {
    name: "Python",
    example(hasBug: boolean) {
      const file = "examples/election/python/node.py";
      if (!hasBug) return python(file);
      writeFileSync(inHome("buggy.py"), without(file, 'out.store(votedFor=input["from"])'));
      return python(inHome("buggy.py"));
    },
    probe: () => python(path.join(here, "probe.py")),
    failure: { error: "ValueError: broken", stack: expect.stringMatching(/^step \(.*probe\.py:\d+\)$/) },
  },
];

describe.each(languages)("the $name library", ({ example, probe, failure }) => {
  let command: string[];
  beforeAll(() => {
    command = probe();
  });
  const run = (args: string[], input = "") =>
    spawnSync(command[0]!, [...command.slice(1), ...args], { input, encoding: "utf8" });

  it("answers requests, survives a failing node, and keeps stray output out of its answers", () => {
    const me = { name: "n1", peers: ["n2"], names: {}, nodes: {}, parameters: {} };
    const step = (handle: number, type: string, want = ["shows"]) => ({
      op: "step",
      handle,
      input: { type, from: "n1", item: 2 },
      want,
    });
    const requests = [
      { disk: {}, me },
      { op: "boot", handle: 1, disk: {}, me, want: ["shows"] },
      { op: "boot", handle: 2, disk: { items: [1] }, me, want: [] },
      step(1, "fail"),
      step(2, "add"),
      step(2, "timers"),
      step(2, "other"),
      { op: "drop", handle: 2 },
      step(2, "add"),
    ];
    const { stdout, stderr, status } = run(["serve"], requests.map((one) => `${JSON.stringify(one)}\n`).join(""));
    expect(
      stdout
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line)),
    ).toMatchObject([
      { protocol: "lockstep-stateful/1", identity: "history" },
      { shows: { items: [] } },
      {},
      failure,
      {
        shows: { items: [1, 2] },
        effects: [{ append: { items: [2] } }, { send: { type: "Copy", to: "n2", item: 2 } }],
        unchanged: false,
      },
      { effects: [{ later: { type: "tick", after: 5 } }, { later: { type: "tock", after: null } }] },
      { unchanged: true },
      {},
      { error: "cannot step node 2" },
    ]);
    expect([status, stderr]).toEqual([0, "stray print\nstray log\n".repeat(4)]);
  });

  it("fingerprints private fields, tables and cycles", () => {
    const { stdout, stderr } = run(["fingerprints"]);
    expect(stderr).toBe("");
    expect(JSON.parse(stdout)).toEqual({ nothing: false, ignored: false, entry: true, nested: true, cycle: true });
  });

  it("leaves `compare` undecided if it cannot fingerprint a node", { tags: "slow" }, async () => {
    const program = `Node=${command.join(" ")} unhashable`;
    const { code, text } = await createSession().run(["compare", path.join(here, "relay.spec"), "--run", program]);
    expect(code, text).toBe(3);
    expect(text).toMatch(/cannot\s+fingerprint.*node\.wal/s);
    expect(text).not.toContain("✗");
  });

  it.each([
    ["careful", 0],
    ["forgetful", 12],
  ])("writes a log of %s nodes that `conform` judges", async (kind, exit) => {
    expect(run(["log", inHome("run.jsonl"), kind]).stderr).toBe("");
    const session = createSession();
    session.files.set("run.jsonl", readFileSync(inHome("run.jsonl"), "utf8"));
    expect(session.files.get("run.jsonl")).toContain('"#keep":2');
    const { code, text } = await session.run(["conform", path.join(here, "relay.spec"), "run.jsonl"]);
    expect(code, text).toBe(exit);
  });

  it.each([
    ["passes", false],
    ["is rejected if it does not store its vote", true],
  ])("has an example that %s", { tags: "slow" }, async (_what, hasBug) => {
    const code = [
      "examples/election/election.spec",
      "--run",
      `Node=${example(hasBug).join(" ")}`,
      "--uncompared",
      "votes",
    ];
    const nodes = "3";
    for (const args of [
      ["compare", ...code, "--set", `Nodes=${nodes}`],
      ["simulate", ...code, "--nodes", nodes, "--seeds", "3"],
    ]) {
      const { code: exit, text } = await createSession(200).run(args);
      expect(exit, text).toBe(hasBug ? 12 : 0);
      expect(text).toMatch(
        hasBug ? /votedFor on disk.*--uncompared votes/s : /comparison of Node\.votes.*same id are merged/s,
      );
    }
  });
});
