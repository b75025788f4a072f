/** Tests the induction with the real solver: its counterexamples, what each claim depends on, and that it repeats. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { AnswerCache } from "../../../src/host/solver/answer-cache.ts";
import { closeSolverAfterAll, induceAlone, proofJob, proveModel, solve } from "./support.ts";

closeSolverAfterAll();

const tickets = `model Tickets
param Clients = 4
param Max = 5
state next: 1..Max + 1 = 1
state flag: Bool = False
process Client as c[1..Clients] {
  durable ticket: 0..Max = 0
  action draw when ticket = 0 ∧ next ≤ Max { ticket := next; next += 1 }
  action leave when ticket > 0 { ticket := 0 }
}
action wave { flag := ¬flag }
invariant Distinct: ∀ p, q ∈ Client: p ≠ q ∧ p.ticket > 0 → p.ticket ≠ q.ticket
`;
const drawn = "lemma Drawn: ∀ p ∈ Client: p.ticket < next\n";

async function failureOf(model: string, name: string) {
  const found = await proveModel(model);
  const claim = found.result.induction?.claims.find((one) => one.name === name);
  if (claim?.status !== "not inductive") throw new Error(found.text);
  return { ...found, ...claim.counterexample, step: claim.step };
}

describe("a counterexample to induction", () => {
  it("has the smallest size, and a step that the interpreter takes from a state that satisfies the claim", {
    tags: "slow",
  }, async () => {
    const { exit, values, finding, step, isInitial, omitted, text } = await failureOf(tickets, "Distinct");
    expect([exit, step, isInitial, omitted]).toEqual([3, "Client.draw", false, []]);
    expect(Object.fromEntries(values)).toEqual({ Clients: 2, Max: 1 });
    if (finding.kind !== "violated") throw new Error(text);
    const { model, initial, steps } = finding.trace;
    const machine = createMachine(model);
    const holds = [initial, ...steps.map(({ target }) => target)].map((one) => machine.property(finding.property, one));
    expect(holds).toMatchObject([{ value: true }, { value: false }]);
    expect(machine.expand(initial).steps.map(({ target }) => target)).toContainEqual(steps[0]!.target);
    expect(text).toContain("may be unreachable");
    expect(text).not.toContain("violated");
  });

  it("has no message and no changed variable that it does not need", async () => {
    const model = `model Noisy
      param N = 3
      message Noise { k: 1..N } from Node to Node
      message Stop from Node to Node
      network unordered capacity 1 overflow block
      process Node as n[1..2] {
        durable heard: 0..N = 0
        durable stopped: Bool = False
        action shout(k in 1..N) { broadcast Noise { k } }
        action halt when stopped { broadcast Stop }
        on Noise { heard := msg.k }
        on Stop { stopped := True }
      }
      invariant Runs: ∀ p ∈ Node: ¬p.stopped`;
    const { text: shown } = await failureOf(model, "Runs");
    expect(shown).toContain("Stop");
    expect(shown).not.toMatch(/Noise|heard = [1-9]/);
  });

  it("is not shown if the interpreter does not confirm it", { tags: "slow" }, async () => {
    const job = proofJob(tickets);
    const instantiate = (values: ReadonlyMap<string, number>) => job.instantiate(values, true);
    /** Turns each number of the solver's state into 1, so that all clients have the same ticket before the step. */
    const lying = async (script: string) => (await solve(script)).replace(/(\(value\.\d+\s+)\d+/g, "$11");
    expect((await induceAlone(job, { instantiate })).Distinct).toBe("not inductive");
    expect((await induceAlone(job, { instantiate, solve: lying })).Distinct).toBe("unknown");
  });

  it("names the lemmas that would exclude it, but that `using` omits", { tags: "slow" }, async () => {
    const model = `${tickets}${drawn}lemma Positive: next > 0\nproof default { } proves Distinct using Positive`;
    const { exit, assumed, omitted, statuses, text } = await failureOf(model, "Distinct");
    expect([exit, assumed, omitted, statuses.Drawn]).toEqual([3, ["Positive"], ["Drawn"], "proved"]);
    expect(text).toContain("add to `using`: Drawn");
  });
});

describe("a lemma that is not inductive", () => {
  const model = `model Steps
    param N = 2
    state x: 0..2 * N = 0
    state y: 0..2 * N = 0
    state u: 0..N = 0
    state v: 0..N = 0
    action jump when x + 2 ≤ 2 * N { x += 2 }
    action copy { y := x }
    action raise when u < N { u += 1 }
    action follow when v < N { v := u }
    lemma NotThree: x ≠ 3
    lemma Behind: v ≤ u
    invariant Needs: y ≠ 3
    invariant Alone: u ≤ N
    step invariant Other: v ≥ old(v)`;

  it("leaves open the claims that need it, and only those", { tags: "slow" }, async () => {
    const { exit, statuses, result } = await proveModel(model);
    expect(exit).toBe(3);
    expect(statuses).toEqual({
      NotThree: "not inductive",
      Behind: "proved",
      Needs: "depends",
      Alone: "proved",
      Other: "proved",
      noModelError: "proved",
    });
    expect(result.induction!.claims.find(({ name }) => name === "Needs")).toMatchObject({ on: ["NotThree"] });
  });

  it("is still proved with `only` if the selected claim assumes it", async () => {
    const { exit, statuses } = await proveModel(model, { only: ["Needs"] });
    expect([exit, statuses.Needs, statuses.NotThree]).toEqual([3, "depends", "not inductive"]);
  });

  it("is skipped with `only` if the selected claim does not assume it", async () => {
    const { exit, statuses } = await proveModel(model, { only: ["Alone"] });
    expect([exit, statuses]).toEqual([0, { Alone: "proved" }]);
  });
});

describe("`action`", () => {
  it("tries only that action, and proves nothing", async () => {
    const steps = new Set<string>();
    const options = { only: ["Distinct"], action: ["leave"] };
    const { exit, statuses } = await proveModel(tickets, { ...options, onQuery: ({ step }) => steps.add(step) });
    expect([exit, statuses, [...steps]]).toEqual([3, { Distinct: "partial" }, ["Client.leave"]]);
  });

  it("finds the counterexample of that action", { tags: "slow" }, async () => {
    const { exit, statuses } = await proveModel(tickets, { only: ["Distinct"], action: ["draw"] });
    expect([exit, statuses]).toEqual([3, { Distinct: "not inductive" }]);
  });
});

describe("a construct that cannot be encoded", () => {
  const model = (last: string) => `model Recursive
    param N = 2
    state x: 0..N = 0
    define depth(k: Int): Int = if k ≤ 0 then 0 else 1 + depth(k - 1)
    invariant Small: x ≤ N
    action up when x < N { x += 1 }
    ${last}`;

  it("in a claim is named with its line, and leaves the other claims proved", async () => {
    const { exit, claims, statuses } = await proveModel(model("invariant Deep: depth(x) = x"));
    expect([exit, statuses.Small, statuses.Deep]).toEqual([3, "proved", "unsupported"]);
    expect(claims.find(({ name }) => name === "Deep")!.reason).toContain("a recursive definition (model.spec:4)");
  });

  it("in an action leaves every claim open", async () => {
    const { exit, statuses, text } = await proveModel(model("action down { x := depth(x) }"));
    expect([exit, statuses]).toEqual([3, { Small: "unsupported", noModelError: "unsupported" }]);
    expect(text.replace(/\s+/g, " ")).toContain("a recursive definition (model.spec:4)");
  });
});

describe("a second run", { tags: "slow" }, () => {
  it.each([
    ["a proof", `${tickets}${drawn}`],
    ["a failed proof", tickets],
  ])("of %s sends the same scripts, whatever was proved in between", async (_, model) => {
    const scriptsOf = async (one: string) => {
      const scripts: string[] = [];
      const recording = (script: string) => solve(scripts[scripts.push(script) - 1]!);
      await proveModel(one, { solver: { solve: recording, cancel() {} } });
      return scripts;
    };
    const first = await scriptsOf(model);
    await scriptsOf(model.replace("state next", "state extra: Set<Client> = {}\nlemma Empty: extra = {}\nstate next"));
    expect(first.length).toBeGreaterThan(3);
    expect(await scriptsOf(model)).toEqual(first);
  });

  it("asks the solver nothing if it has the cache, and only about what has changed after an edit", async () => {
    const folder = mkdtempSync(join(tmpdir(), "lockstep-induction-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const askedFor = async (model: string) => {
      const cache = new AnswerCache([folder], "test");
      let asked = 0;
      const cached = (script: string) =>
        cache.answer(script, () => {
          asked += 1;
          return solve(script);
        });
      expect((await proveModel(model, { solver: { solve: cached, cancel() {} } })).exit).toBe(0);
      cache.save();
      return asked;
    };
    const model = `${tickets}${drawn}`;
    const first = await askedFor(model);
    expect(await askedFor(model)).toBe(0);
    const edited = await askedFor(model.replace("leave when ticket > 0", "leave when ticket > 1"));
    expect(edited).toBeGreaterThan(0);
    expect(edited).toBeLessThan(first);
  });
});
