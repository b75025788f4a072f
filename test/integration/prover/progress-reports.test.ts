/** Tests what the command and the library report and save for temporal properties and `deadlock`. */

import { execFileSync } from "node:child_process";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { prove } from "../../../src/index.ts";
import { slowIf } from "../../tiers.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { repeatCommand } from "../../verdict-text.ts";

beforeAll(() => {
  vi.stubEnv("NODE_DISABLE_COMPILE_CACHE", "1");
  return () => void vi.unstubAllEnvs();
});

const gate = (guard: string, more = "") => `model Gate
param Max = 2
state x: 0..Max = 0
state open: Bool = True
action up ${guard} { x += 1 }
fair weak up
terminal when x = Max
property Live: ◇ x = Max
${more}`;

const turns = (more = "") => `model Turns
param Players = 3
state turn: 1..Players = 1
action pass { turn := if turn = Players then 1 else turn + 1 }
fair weak pass
property Live: ∀ p ∈ 1..Players: □ ◇ turn = p
${more}`;
const distance = "if turn ≤ p then p - turn else p + Players - turn";
const ranked = (rank: string) => turns(`proof default { } proves Live decreases ${rank}`);

const crashing = (fairness: string) => `model Crashing
process Node as node { durable on: Bool = False action flip { on := ¬on } } process Disk as disk { }
fault crash { total: 1 }
${fairness}
property Live: ◇ (node.on ∨ ¬up(node))`;

/** Runs a command line on the model `a.spec`, or on several files. `text` is the output on one line. */
async function run(input: string | ReadonlyMap<string, unknown>, command: string) {
  const host = createFakeHost(
    new Map(typeof input === "string" ? [["a.spec", input]] : (input as Map<string, string>)),
  );
  const args = command.split(" ");
  const exit = await main(args[0] === "prove" && !args.includes("--z3") ? [...args, "--z3", "z3"] : args, host);
  const output = host.written.map(({ text }) => text).join("");
  const again = repeatCommand(output)?.replace(/^check /, "");
  return { exit, output, text: output.replace(/\s+/g, " "), again, files: host.files };
}

describe("a proof", () => {
  it("claims progress only by name", async () => {
    const { exit, text } = await run(turns(), "prove a.spec");
    expect([exit, text]).toEqual([3, expect.stringMatching(/Live, deadlock: .* proves Live`/)]);
  });

  it.each(["Live", "deadlock"])("of %s states its fairness", { tags: "slow" }, async (claim) => {
    const { exit, output, text } = await run(gate("when x < Max"), `prove a.spec --only ${claim}`);
    expect([exit, output.split("\n")[0]]).toEqual([0, expect.stringMatching(/for all sizes {2}\d/)]);
    expect(text.includes("fairness: weak up")).toBe(claim === "Live");
  });

  it("of `deadlock` states only the fairness of recoveries", async () => {
    const { exit, output } = await run(crashing("fair weak flip, restart"), "prove a.spec --only deadlock");
    expect([exit, output]).toEqual([0, expect.stringContaining("fairness: weak restart\n")]);
  });

  it("keeps its caveat if another claim is open", { tags: "slow" }, async () => {
    const { exit, text } = await run(
      gate("bound x < Max", "property Never: ◇ x < 0"),
      "prove a.spec --only Live --only Never",
    );
    expect([exit, text]).toEqual([3, expect.stringMatching(/proved Live .* up stays within a bound/)]);
  });

  it("gives the library its scope", { tags: "slow" }, async () => {
    const result = await prove(
      { file: "a.spec", text: gate("when x < Max") },
      { z3: "z3", only: ["Live", "deadlock"] },
    );
    expect(result).toMatchObject({
      verdict: "proved",
      scope: { fairness: ["weak up"] },
      checks: [
        { name: "property Live" },
        { name: "no deadlock" },
        { name: "no model error" },
        { name: "check default" },
      ],
    });
  });

  it("lets a rank use the names of a tuple pattern", { tags: "slow" }, async () => {
    const model = ranked(distance).replace("p ∈ 1..Players", "(p, b) ∈ { (i, True) for i in 1..Players }");
    expect(await run(model, "prove a.spec")).toMatchObject({ exit: 0 });
  });

  it("does not warn of a setting that only a rank uses", { tags: "slow" }, async () => {
    const model = turns(`param Extra = 0 proof default { Extra = 1 } proves Live decreases Extra + (${distance})`);
    expect(await run(model, "prove a.spec")).toMatchObject({ exit: 0 });
  });

  it("exports no query of a guess that failed", { tags: "slow" }, async () => {
    const { files } = await run(ranked(distance), "prove a.spec --smt2 out");
    const scripts = [...files].filter(([path]) => path.includes("Turns.default.Live."));
    const answers = scripts.map(([, input]) => String(execFileSync("z3", ["-in"], { input })).trim());
    expect(new Set(answers)).toEqual(new Set(["unsat"]));
  });

  it("needs all actions", async () => {
    const { exit, text } = await run(ranked(distance), "prove a.spec --action pass");
    expect([exit, text]).toEqual([3, expect.stringContaining("a selection of actions")]);
  });

  it("is saved with its ranks and claims", { tags: "slow" }, async () => {
    const model = turns(`state on: Bool = True
state off: Bool = False
action copy { on := ¬off }
invariant On: on
proof default { } proves On, deadlock
  proves Live decreases ${distance}, ∧ on
                        ${" ".repeat(distance.length)}  ∧ ¬off`);
    const { exit, files } = await run(model, "prove a.spec --save");
    expect([exit, files.get("a-proof.spec")]).toEqual([0, expect.stringContaining(distance)]);
    expect(await run(files, "fmt --check a-proof.spec")).toMatchObject({ exit: 0 });
    for (const command of ["a-proof.spec", "prove a-proof.spec --no-search"])
      expect(await run(files, command)).toMatchObject({ exit: 0, text: expect.stringMatching(/Live.*no deadlock/) });
  });
});

it.each([
  ["Live", 13, "liveness"],
  ["deadlock", 11, "deadlock"],
])(
  "a claim %s that is false at a larger size exits with %i, as does its `again` line",
  { tags: "slow" },
  async (claim, code, rule) => {
    const model = gate("when x < Max ∧ x < 3");
    const { exit, again, files } = await run(model, `prove a.spec --only ${claim} --junit j.xml --sarif s.json`);
    expect([exit, again]).toEqual([code, `a.spec --set Max=4 --only ${claim}`]);
    expect(await run(model, again!)).toMatchObject({ exit: code });
    expect(files.get("j.xml")).toContain(`<failure type="${rule}"`);
    expect(JSON.parse(String(files.get("s.json"))).runs[0].results).toMatchObject([{ ruleId: rule }]);
    const { results } = JSON.parse((await run(model, `prove a.spec --only ${claim} --json`)).output);
    expect(results).toMatchObject([{ verdict: "violated", trace: { states: expect.any(Array) } }]);
  },
);

it.each([
  ["Live", 13],
  ["deadlock", 11],
])("a claim %s that is false at one large size is refuted there", { tags: "slow" }, async (claim, code) => {
  const { exit, again } = await run(gate("when x < Max ∧ Max ≠ 40"), `prove a.spec --only ${claim}`);
  expect([exit, again]).toEqual([code, `a.spec --set Max=40 --only ${claim}`]);
});

it("a loop invariant named `deadlock` is an error, and so not taken for granted", async () => {
  const model = `model Clash
    param N = 2
    state x: 0..1 = 0
    action scan when x = 0 { for i in 1..N { if i ≥ 40 { x := max(x, 1) } } }
    action rest when x = 0 { }
    loop invariant deadlock in scan for i: x = 0
    invariant Zero: x = 0`;
  expect(await run(model, "prove a.spec --only deadlock")).toMatchObject({ exit: 150 });
});

describe("an open claim", () => {
  const stuck = gate("when open ∧ x < Max");
  const pair = `model Pair
    message Ping from Node to Node
    network unordered capacity 2 overflow drop
    process Node as node { action ping { send Ping to self } on Ping when False { } }
    fair weak Node
    property Live: ◇ copies(Ping) ≥ 2`;
  // With the monitor, `write` changes the state, and can satisfy the fairness forever.
  const writer = `model Writer
    object Cell { state value: 0..1 = 0 op write(new: 0..1) { value := new } }
    history ops: Cell by Client
    process Client as client { durable done: Bool = False
      procedure answer() { respond ops }
      action write(v in 0..1) when idle(ops, self) { invoke ops.write(v); answer() }
      action finish { done := True } }
    fair weak Client
    invariant Atomic: linearizable(ops)
    property Live: ◇ client.done`;
  const withGoal = (model: string, goal: string) => model.replace("◇ x = Max", goal);

  for (const [report, claim, model] of [
    [/needs a lemma: a behaviour may stop too early .* open = False .* up open is false/, "Live", stuck],
    [/needs a lemma: a state may be a deadlock .* up open is false/, "deadlock", stuck],
    [
      /add to `using`: Open/,
      "Live",
      `${stuck}lemma Open: open lemma Any: x ≥ 0 proof default { } proves Live using Any`,
    ],
    [/not declared fair: unlock/, "Live", `${stuck}action unlock { open := True }`],
    [/at a bound or constraint .* cut by its bound/, "Live", withGoal(gate("bound x < Max"), "◇ x < 0")],
    [/if a network is full/, "Live", pair],
    [/if a network is full/, "Live", pair.replace("drop", "block")],
    [/cannot use a fair action with both `invoke` and `respond` .*a\.spec:6/, "Live", writer],
    [/up may end `x = 0`/, "Live", withGoal(gate("when x < Max ∧ (open ∨ x = 0)"), "x = 0 ⇝ x = Max")],
    [/its formula may have a model error/, "Live", withGoal(stuck, "◇ x div (if open then 1 else 0) = Max")],
    [
      /needs a rank: pass may repeat forever .* turn: \d → \d for p = \d .* `proves Live decreases RANK`/,
      "Live",
      turns(),
    ],
    [/needs a rank: pass may raise `turn`/, "Live", ranked("turn")],
    [/a rank may have a model error/, "Live", ranked("1 div (turn - 1)")],
    [/cannot use a fairness group that joins `restart` .*a\.spec:4/, "Live", crashing("fair weak (flip | restart)")],
    [/cannot use a FIFO network .*a\.spec:3/, "Live", pair.replace("unordered", "fifo")],
  ])
    it(`reports ${report}`, slowIf(!report.source.startsWith("cannot use")), async () => {
      const { exit, text } = await run(model, `prove a.spec --only ${claim} --no-search`);
      expect([exit, text]).toEqual([3, expect.stringMatching(report)]);
    });

  it.each([
    ["lemma", stuck, 1],
    ["rank", turns(), 2],
  ])("says in each format that a %s is missing", { tags: "slow" }, async (missing, model, length) => {
    const { again } = await run(model, "prove a.spec --only Live --no-search");
    const { output, files } = await run(model, `${again} --json --junit j.xml --sarif s.json`);
    const [{ claims, inductionSteps }] = JSON.parse(output).results;
    expect(claims[0]).toMatchObject({ name: "Live", kind: "property", status: "unknown", missing });
    expect(inductionSteps[0].trace.states).toHaveLength(length);
    expect(files.get("j.xml")).toContain(`<error type="unproved" message="a ${missing} is missing`);
    expect(files.get("s.json")).toContain(`a ${missing} is missing`);
  });
});
