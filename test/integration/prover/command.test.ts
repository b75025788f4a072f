/** Runs `prove` as a command, a library function and an MCP tool. */

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { prove } from "../../../src/index.ts";
import { program, project } from "../../e2e/editors/project.ts";
import { resultOf } from "../../outcome.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { connect } from "../../unit/apps/mcp/client.ts";
import { repeatCommand } from "../../verdict-text.ts";

const tickets = `model Tickets
param Clients = 2
param Max = 3
param Reuses = False
state next: 1..Max + 1 = 1
process Client as c[1..Clients] {
  durable ticket: 0..Max = 0
  action draw when ticket = 0 ∧ next ≤ Max { ticket := next; if ¬Reuses { next += 1 } }
}
fault crash { total: 1 }
invariant Distinct: ∀ p, q ∈ Client: p ≠ q ∧ p.ticket > 0 → p.ticket ≠ q.ticket
terminal when True
`;
const proved = `${tickets}lemma Drawn: ∀ p ∈ Client: p.ticket < next\n`;
const broken = `${tickets}check default { Clients = 1, crash.total = 0 } expect holds\nproof default { Reuses = True }`;

async function run(texts: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const host = createFakeHost(new Map(Object.entries(texts)));
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join(""), files: host.files };
}
const ending = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });

describe("before the induction", () => {
  it("prints a command with which `check` finds the same violation, without the default check's settings", async () => {
    const { exit, text } = await run({ "a.spec": broken }, "prove", "a.spec");
    const again = repeatCommand(text).replace(/^check /, "");
    expect([exit, again]).toEqual([
      12,
      "a.spec --set Clients=2 --set Reuses=True --fault crash.total=1 --only Distinct",
    ]);
    const checked = await run({ "a.spec": broken }, ...again.split(" "));
    expect(checked.text.split("  within")[0]).toBe(text.split("  within")[0]);
  });

  it("writes JSON, JUnit and SARIF", async () => {
    const reports = ["--json", "--junit", "a.xml", "--sarif", "a.sarif"];
    const { text, files } = await run({ "a.spec": broken }, "prove", "a.spec", ...reports);
    const claims = [{ name: "Distinct", status: "violated" }, { status: "undecided" }];
    const results = [{ file: "a.spec", verdict: "violated", claims, trace: { states: [{}, {}, {}] } }];
    expect(JSON.parse(text)).toMatchObject({ schema: "lockstep/prove/2", exit: 12, results });
    expect(files.get("a.xml")).toMatch(/name="invariant Distinct".*<failure.*ticket: 0 → 1/s);
    expect(JSON.parse(files.get("a.sarif") as string).runs[0].results).toMatchObject([{ ruleId: "safety" }]);
  });

  it.each([
    [151, "did you mean `Distinct`", tickets, "--only", "Distinc"],
    [151, "did you mean `draw`", tickets, "--action", "drew"],
    [151, "has no model Other", tickets, "--model", "Other"],
    [151, "no such program", tickets, "--z3", "./missing-z3"],
    [151, "invalid value", tickets, "--effort", "0"],
    [10, "assumption", `${tickets}assume Max > 3`],
    [150, "unknown-name", `${tickets}lemma Wrong: missing`],
    [3, "nothing to prove", "theory Empty"],
  ])("exits with %i and says %s", async (exit, text, model, ...args) => {
    expect(await run({ "a.spec": model }, "prove", "a.spec", ...args)).toMatchObject(ending(exit, text));
  });

  it("rejects a library call with a wrong option or name", async () => {
    const model = { file: "a.spec", text: tickets };
    await expect(prove(model, { efort: 2 } as object)).rejects.toThrow("did you mean `effort`");
    await expect(prove(model, { only: ["Missing"] })).rejects.toThrow("no property or lemma `Missing`");
    await expect(prove(model, { signal: AbortSignal.abort(new Error("enough")) })).rejects.toThrow("enough");
  });
});

describe("with the induction", () => {
  beforeAll(() => {
    execFileSync(process.execPath, ["build.js"]);
    vi.stubEnv("NODE_DISABLE_COMPILE_CACHE", "1");
    return () => void vi.unstubAllEnvs();
  });

  it("proves each model of a folder, and writes queries that another solver confirms", { tags: "slow" }, async () => {
    const texts = { "m/a.spec": proved, "m/b.spec": tickets.replace("Tickets", "Weak"), "m/c.spec": "theory Empty" };
    const { exit, text, files } = await run(texts, "prove", "m", "--smt2", "out", "--no-search");
    expect(exit).toBe(3);
    expect(text).toMatch(/✓ Tickets is proved for all sizes.*Distinct is not inductive.*1 of 2 proofs succeeded/s);
    expect(text).toContain("check prove m/b.spec --only Distinct --action Client.draw --no-search");
    const input = files.get("out/Tickets.default.Distinct.Client.draw.smt2");
    expect(execFileSync("cvc5", ["--lang=smt2"], { input, encoding: "utf8" })).toBe("unsat\n");
  });

  it("runs every proof with --all, and names a model that it skips", { tags: "slow" }, async () => {
    const texts = {
      "m/a.spec": `${proved}proof one { }\nproof two { Max = 2 }`,
      "m/b.spec": "model B state x: Bool = True",
    };
    const result = await run(texts, "prove", "m", "--all", "--only", "Drawn", "--z3", "z3");
    expect(result).toMatchObject(ending(0, "2 of 2 proofs succeeded\n  left out  all claims: B has"));
  });

  it.each([
    ["reports an error", `echo '(error "bad")'; echo unsat`],
    ["crashes", "echo unsat; kill -9 $$"],
  ])("proves nothing if the solver %s", async (_, body) => {
    const result = await run({ "a.spec": proved }, "prove", "a.spec", "--z3", fakeZ3(body));
    expect(result).toMatchObject(ending(3, "the solver failed"));
  });

  it.each([
    [130, []],
    [3, ["--max-time", "5"]],
  ])("kills the solver and writes its report before exiting with %i", { tags: "slow" }, async (exit, limit) => {
    const folder = project({ "a.spec": proved });
    const args = [
      program,
      "prove",
      "a.spec",
      "--junit",
      "a.xml",
      "--z3",
      fakeZ3("echo $$ >pid; exec sleep 600"),
      ...limit,
    ];
    const child = spawn(process.execPath, args, { cwd: folder, stdio: "ignore" });
    onTestFinished(() => void child.kill("SIGKILL"));
    const closed = once(child, "close");
    const read = (name: string) => readFileSync(join(folder, name), "utf8");
    await vi.waitFor(() => expect(read("pid")).toMatch(/\n/), { timeout: 60_000 });
    if (exit === 130) child.kill("SIGINT");
    expect([(await closed)[0], existsSync(join(folder, "a.xml"))]).toEqual([exit, true]);
    await vi.waitFor(() => expect(isRunning(read("pid").trim())).toBe(false), { timeout: 60_000 });
  });

  it("returns a result from the library", { tags: "slow" }, async () => {
    const scope = { arbitrary: ["Clients", "Max"], faults: ["any number of crashes"] };
    const good = await prove({ file: "a.spec", text: proved }, { set: { "crash.total": "any" } });
    expect(good).toMatchObject({ verdict: "proved", report: "", scope });
    const bad = await resultOf(prove({ file: "a.spec", text: broken }));
    expect(bad).toMatchObject({ verdict: "violated", trace: { steps: [{}, {}] } });
    expect(bad.report).toContain("Distinct violated");
  });

  it("answers an MCP call", { tags: "slow" }, async () => {
    const { client, ask } = await connect(project({}));
    onTestFinished(() => client.close());
    expect(await ask("prove", { text: tickets, maxTime: 200 })).toMatchObject({
      verdict: "holds",
      results: [{ variant: expect.stringContaining("model TicketsProof from Tickets") }],
    });
    expect(await ask("prove", { text: tickets, maxTime: 200, search: false })).toMatchObject({
      verdict: "inconclusive",
      next: expect.stringContaining("`lemma`"),
    });
  });
});

function fakeZ3(body: string): string {
  const z3 = join(project({ z3: `#!/bin/sh\n[ "$1" = --version ] && { echo Z3 version 0; exit; }\n${body}\n` }), "z3");
  chmodSync(z3, 0o755);
  return z3;
}

const isRunning = (pid: string): boolean =>
  /^\s*[^Z\s]/.test(spawnSync("ps", ["-o", "stat=", "-p", pid], { encoding: "utf8" }).stdout);
