/** Tests the built `check mcp` with the MCP SDK's client. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { maxAnswerBytes } from "../../../../src/apps/mcp/answer.ts";
import { connect } from "../../../unit/apps/mcp/client.ts";
import { bank, dedup, forks, lock, peterson } from "./models.ts";

const implementation = readFileSync("examples/lock/index.mjs", "utf8");
const seconds = 3000;
const patient = { maxTime: seconds, suggestSeconds: seconds };

let folder: string;
let agent: Awaited<ReturnType<typeof connect>>;
const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
const read = (name: string) => readFileSync(join(folder, name), "utf8");
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "mcp-"));
  cpSync("examples/lock", folder, { recursive: true });
  agent = await connect(folder);
});
afterAll(async () => {
  await agent.client.close();
  rmSync(folder, { recursive: true });
});

it("lists its tools, and returns the whole skill in one answer", async () => {
  const { tools } = await agent.client.listTools();
  expect(tools.map(({ name }) => name).join(" ")).toBe(
    "check prove simulate lockstep explore conform history explain more",
  );
  const text = readFileSync("skills/lockstep/SKILL.md", "utf8");
  expect(await agent.client.readResource({ uri: "lockstep://skill" })).toMatchObject({ contents: [{ text }] });
  expect((await agent.ask("explain", {})).report).toEqual(text.split(/\n+/).slice(0, -1));
  for (const topic of [
    "time",
    "faults",
    "fairness",
    "refinement",
    "histories",
    "unknown-name",
    "orbits",
    "timers",
    "deadlock",
    "isQuorum",
  ])
    expect(await agent.ask("explain", { topic })).not.toHaveProperty("verdict");
  expect(await agent.ask("check", {})).toMatchObject({ diagnostics: [{ message: "pass `path` or `text`" }] });
});

it("suggests an `overflow` clause for a full network", async () => {
  const text = `model Flood message Tick from Clock to Clock network fifo capacity 1
    process Clock as clock { action beat { send Tick to self } on Tick { } }`;
  const { next } = await agent.ask("check", { text, suggestSeconds: 0 });
  expect(next).toContain("`network fifo capacity 1 overflow block | drop | bound`");
});

it("reports what a proof of progress assumes, and what it lacks", async () => {
  const text = `model Gate param Max = 2 state x: 0..Max = 0 state open: Bool = True
    action up when open ∧ x < Max { x += 1 } action idle bound x < Max { } fair weak up property Full: ◇ x = Max`;
  expect(await agent.ask("prove", { text, only: ["Full"], search: false })).toMatchObject({
    verdict: "inconclusive",
    results: [{ missing: { Full: "lemma" } }],
  });
  expect(await agent.ask("prove", { text: `${text} lemma Open: open`, only: ["Full"] })).toMatchObject({
    results: [
      {
        verdict: "proved",
        within: { fairness: ["weak up"], caveat: "progress assumes that idle stays within a bound" },
      },
    ],
    next: expect.stringContaining("progress assumes that idle stays within a bound"),
  });
});

it("pages an answer that is too long", async () => {
  const answers = [await agent.ask("explain", { topic: "docs/reference/formats.md" })];
  for (const { omitted } of answers) if (omitted) answers.push(await agent.ask("more", omitted[0]!));
  expect(answers.filter((answer) => Buffer.byteLength(JSON.stringify(answer)) > maxAnswerBytes)).toEqual([]);
  expect(answers.flatMap(({ report }) => report).join("")).toBe(
    readFileSync("docs/reference/formats.md", "utf8").replace(/<!--.*?-->|\n/gs, ""),
  );
});

describe("suggested edits", () => {
  it("are sought only on request, and `next` says how if the tool has them", async () => {
    const text = lock.replace("durable holder", "volatile holder");
    const answer = await agent.ask("check", { text, maxTime: seconds });
    expect(answer).toMatchObject({ verdict: "violated", next: expect.stringContaining("`suggestSeconds: 20`") });
    expect(answer.suggestions).toBeUndefined();
    const walked = await agent.ask("simulate", { text, maxTime: seconds });
    expect(walked).toMatchObject({ verdict: "violated", next: expect.not.stringContaining("suggestSeconds") });
    expect((await agent.ask("check", { text: lock, maxTime: seconds })).next).not.toContain("suggestSeconds");
  });

  it.each([
    [
      "syntax from other languages and a missing bracket",
      "rejected rejected rejected",
      lock,
      "= None {\n      holder := Some(client)",
      "== None {\n      holder = Some(client",
    ],
    ["state that is lost in a crash", "violated", lock, "durable holder", "volatile holder"],
    ["a typo and a wrong comparison", "rejected violated", dedup, "msg.id > seen", "msg.id >= sene"],
    ["a missing guard", "error", bank, " and balance[src] >= amount", ""],
    ["a missing statement", "deadlock", forks, "; held[second] := False; phase := Thinking", "; phase := Thinking"],
    ["missing fairness", "violated", peterson, "fair weak Proc\n", ""],
  ])("fix %s in a model", async (_, verdicts, right, meant, written) => {
    write("wrong.spec", right.replace(meant, written));
    const answers = await agent.repair("check", { path: "wrong.spec", ...patient });
    expect(answers.map(({ verdict }) => verdict).join(" ")).toBe(`${verdicts} holds`);
    // Statements may have been reordered.
    const words = (text: string) => text.split(/[\s;]+/).sort();
    expect(words(read("wrong.spec"))).toEqual(words(right));
  });

  it("release a lock instead of declaring the deadlock terminal", async () => {
    const text = `model M state locked: Bool = False
      process P as p[1..2] {
        durable inside: Bool = False
        action enter when not locked { locked := True; inside := True }
        action leave when inside { inside := False }
      }
      invariant Alone: count(q in P where q.inside) <= 1`;
    const titles = (await agent.ask("check", { text, ...patient })).suggestions?.map(({ title }) => title);
    expect(titles?.[0]).toContain("locked := False");
    expect(titles?.join()).not.toContain("terminal");
  });

  it("can compare ordered processes with `>`", async () => {
    const text = `model M
process P as p[1..3] ordered { durable boss: Option<P> = None action obey(q in P) when q != self { boss := Some(q) } }
invariant Above: forall a in P: a.boss = None or a.boss.value > a
terminal when True`;
    expect((await agent.ask("check", { text, ...patient })).suggestions?.[0]?.title).toBe("replace `!=` with `>`");
  });

  it("fix a misspelt field in an implementation", async () => {
    write("index.mjs", implementation.replace("if (state.holder)", "if (state.holdr?.length)"));
    await agent.repair("lockstep", { protocol: ".", ...patient });
    expect(read("index.mjs")).toContain("if (state.holder?.length)");
  });

  it("make an implementation recover its stored state", async () => {
    write("index.mjs", implementation.replace("disk.holder", "null"));
    const [wrong, right] = await agent.repair("lockstep", { protocol: ".", ...patient });
    expect(wrong?.differences).toEqual([{ field: "server.holder on disk", code: "None", model: "Some(c1)" }]);
    expect(wrong?.places?.map(({ file, text }) => `${file} ${text}`)).toEqual(
      expect.arrayContaining(["lock.spec durable holder: Option<Client> = None", "index.mjs { holder: null }"]),
    );
    expect(right?.verdict).toBe("holds");
    expect(read("index.mjs")).toBe(implementation);
  });

  it.each([
    ["do nothing", "action go when not done { done := True } invariant Never: not done"],
    ["hide an assertion", 'action go { done := True; if done { assert False, "no" } }'],
    ["change what a property uses", "define ok = False action go when ok or True { done := True } invariant Ok: ok"],
  ])("never make a model %s", async (_, rest) => {
    const answer = await agent.ask("check", {
      text: `model M state done: Bool = False ${rest} terminal when True`,
      ...patient,
    });
    expect(answer.suggestions).toBeUndefined();
    expect(answer.next).toMatch(/None of the \d+ small edits/);
  });
});

describe("the other tools", () => {
  it("simulate models and protocols, and claim no proof", async () => {
    write("index.mjs", implementation);
    for (const [what, answer] of [
      [{ text: lock }, { verdict: "inconclusive" }],
      [{ protocol: "." }, { verdict: "holds", results: [{ strength: "sample" }] }],
    ])
      expect(await agent.ask("simulate", { ...what, runs: 2, maxTime: seconds })).toMatchObject({
        ...answer,
        next: expect.stringContaining("proves nothing"),
      });
  });

  it("reject a negative seed", async () => {
    const result = await agent.client.callTool({ name: "simulate", arguments: { protocol: ".", seed: -1 } });
    expect(result).toMatchObject({ isError: true, content: [{ text: expect.stringContaining("at least 0") }] });
  });

  it("explain a deadlock caused by a crash without restart, and preserve CRLF line endings", async () => {
    const text =
      "model M\r\nprocess P as p { durable x: Bool = False action flip { x := not x } }\r\nfault crash { total: 1 }\r\n";
    const { report, suggestions } = await agent.ask("check", { text, ...patient });
    expect(report?.join()).toContain("`fair weak restart`");
    expect(suggestions?.[0]?.edits[0]?.newText).toContain("}\r\nfair weak restart");
  });

  it("name the input that an implementation did not expect", async () => {
    write("index.mjs", implementation.replace('if (input.type !== "Request") return undefined;', ""));
    expect((await agent.ask("lockstep", { protocol: ".", maxTime: seconds, suggestSeconds: 0 })).next).toContain(
      '"start"',
    );
  });

  it("name the line of a log", async () => {
    const lines = readFileSync("examples/raft-names-only.jsonl", "utf8").split("\n");
    write(
      "run.jsonl",
      `${lines.slice(0, 5).join("\n").replace('"timeout"', '"requestVote"')}\n{"end":{"s1":0,"s2":1,"s3":0}}\n`,
    );
    const answer = await agent.ask("conform", {
      model: resolve("models/raft.spec"),
      log: "run.jsonl",
      maxTime: seconds,
    });
    expect([answer.verdict, answer.places?.[0]]).toMatchObject(["violated", { file: "run.jsonl", line: 5 }]);
  });

  it("name the line at which async code fails, also after random runs that pass", async () => {
    const system = (nodes) => `{ stores: { db: new Map() }, nodes: { a: async ({ db }) => ${nodes} } }`;
    write(
      "async.mjs",
      `export const a = { ...${system("db.get(1)")}, seeds: 2 };\nexport const b = ${system("(await db.get(1)).x")};\n`,
    );
    expect(await agent.ask("explore", { path: "async.mjs", maxTime: seconds })).toMatchObject({
      verdict: "violated",
      places: [{ file: "async.mjs", line: 2 }],
    });
    expect(await agent.ask("explore", { path: "async.mjs", only: "a", maxTime: seconds })).toMatchObject({
      verdict: "holds",
      results: [{ strength: "sample" }],
    });
    expect(await agent.ask("explore", { path: "async.mjs", only: "a", delays: 1, maxTime: seconds })).toMatchObject({
      verdict: "holds",
      results: [{ within: "at most 1 delay, no faults" }],
    });
  });

  it("name the operation of a history", async () => {
    const events = ["invoke :f :write :value 1", "ok :f :write :value 1", "invoke :f :read", "ok :f :read :value 2"];
    write("seen.edn", events.map((event) => `{:process 0 :type :${event}}\n`).join(""));
    expect(await agent.ask("history", { path: "seen.edn", maxTime: seconds })).toMatchObject({
      verdict: "violated",
      places: [{ line: 4 }],
    });
  });
});

describe("the server survives", () => {
  const run = (prelude: string, given: object, signal?: AbortSignal) => {
    write("index.mjs", `import fs from "node:fs"; ${prelude}\n${implementation}`);
    return agent.ask("lockstep", { protocol: ".", ...given }, { signal });
  };

  it("code that prints, sends messages and leaves a timer", async () => {
    const answer = await run(
      'fs.writeSync(1, "{ hello"); process.send("ready"); setInterval(() => {}, 1000);',
      patient,
    );
    expect(answer).toMatchObject({ verdict: "holds", printed: ["{ hello"] });
  });

  it("the end of stdin, and answers more calls than can run concurrently", () => {
    const params = { name: "check", arguments: { text: "", ...patient } };
    const input = [1, 2, 3, 4, 5]
      .map((id) => `${JSON.stringify({ jsonrpc: "2.0", id, method: "tools/call", params })}\n`)
      .join("");
    const { stdout } = spawnSync(process.execPath, ["dist/cli.js", "mcp"], { input, encoding: "utf8" });
    expect(stdout.match(/"rule":"empty-file"/g)).toHaveLength(5);
    expect(stdout).not.toContain("None of the 0");
  });

  it("code that exits or hangs", async () => {
    expect((await run("process.exit(0);", patient)).verdict).toBe("failed");
    const asleep = "for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
    expect((await run(asleep, { maxTime: 0.1 })).verdict).toBe("inconclusive");
  });

  it("a cancelled call, and kills its process", async () => {
    const cancel = new AbortController();
    const call = run(
      'fs.writeFileSync("p", String(process.pid)); fs.renameSync("p", "pid"); for (;;);',
      patient,
      cancel.signal,
    );
    await vi.waitUntil(() => existsSync(join(folder, "pid")), seconds * 1000);
    cancel.abort();
    await expect(call).rejects.toThrow();
    await vi.waitFor(() => expect(() => process.kill(Number(read("pid")), 0)).toThrow(), seconds * 1000);
  });

  it("an endless search, and reports its progress", async () => {
    const cancel = new AbortController();
    const text = "model Long state x: 0..2000000000 = 0 action up { x += 1 }";
    const call = agent.ask(
      "check",
      { text, maxTime: seconds },
      { signal: cancel.signal, onprogress: ({ message }) => cancel.abort(message) },
    );
    await expect(call).rejects.toThrow(/Long, searching/);
    await agent.client.ping();
  });
});

it("suggests edits of an includer with qualified names, and none of its component", async () => {
  write("gate.spec", "model Gate\nstate isOpen: Bool = False\naction open when not isOpen { isOpen := True }\n");
  write(
    "hall.spec",
    `use "./gate.spec"
model Hall
include Gate as A
include Gate as B
state inside: Bool = False
action enter when A.isOpen { inside := True }
invariant Safe: inside => B.isOpen
`,
  );
  const { suggestions } = await agent.ask("check", { path: "hall.spec", ...patient });
  expect(JSON.stringify(suggestions)).toContain("B.isOpen");
  expect(JSON.stringify(suggestions)).not.toContain("gate.spec");
});
