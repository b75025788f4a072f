/** Tests what surrounds the induction: the selection of claims, the searches, the verdict and its text. The induction is faked. */
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { SolverError } from "../../../src/prover/index.ts";
import type { ClaimOutcome, InductionEnvironment, InductionRequest } from "../../../src/prover/induction/result.ts";
import { proofJob, proveModel } from "./support.ts";

type Outcomes = Readonly<Record<string, (environment: InductionEnvironment) => ClaimOutcome>>;

/** An induction that proves each claim, except those in `outcomes`. */
const inducing =
  (outcomes: Outcomes = {}) =>
  async ({ claims }: InductionRequest, environment: InductionEnvironment) => ({
    claims: claims.map((name) => ({
      name,
      kind: proofJob(counter).provable.find((claim) => claim.name === name)?.kind ?? ("invariant" as const),
      ...(outcomes[name]?.(environment) ?? { status: "proved" as const }),
    })),
    obligations: claims.length,
  });

/** The step of `Small` from the state in which the first node has counted to `count`. */
const stepFrom =
  (count: number, values: ReadonlyMap<string, number>, more = {}) =>
  (environment: InductionEnvironment): ClaimOutcome => {
    const model = environment.instantiate(values)!;
    const machine = createMachine(model);
    const initial = machine.stateWith([model.processes[0]!.members.map((_, at) => (at === 0 ? count : 0))], []);
    const trace = { model, initial, steps: machine.expand(initial).steps.slice(0, 1) };
    const finding = { kind: "violated", property: model.properties[0]!, trace } as const;
    const counterexample = { values, finding, isInitial: count === 0, assumed: [], omitted: [], ...more };
    return { status: "not inductive", step: "Node.add", counterexample };
  };

const counter = `model Counter
param N = 2
param Step = 2
process Node as n[1..N] {
  durable count: 0..20 = 0
  action add when count < 3 ∨ count = 5 { count += Step }
}
invariant Small: ∀ p ∈ Node: p.count < 7
step invariant Grows: ∀ p ∈ Node: p.count ≥ old(p.count)
lemma NotOne: ∀ p ∈ Node: p.count ≠ 1
reachable Four: ∃ p ∈ Node: p.count = 4
`;

/** Its claims are true at every size. */
const safeCounter = `${counter}assume Step ≥ 2 ∧ Step ≤ 4\n`;

const names = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name);
const parameters = (text: string, options = {}) =>
  proofJob(text, options).model.sizes!.parameters.map(({ name, kind }) => `${name} ${kind}`);

describe("the claims", () => {
  it("are all safety properties, lemmas and noModelError by default", () => {
    const job = proofJob(counter);
    expect(names(job.requested)).toEqual(["Small", "Grows", "NotOne", "noModelError"]);
    expect(job.available).toEqual(["Small", "Grows", "noModelError"]);
    expect(names(job.notRequested)).toEqual(["Four", "deadlock"]);
  });

  it("follow `proves`, and `only` keeps the others available", () => {
    const text = `${counter}proof default { }\n  proves Small using NotOne`;
    expect(names(proofJob(text).requested)).toEqual(["Small", "NotOne"]);
    expect([...proofJob(text).uses]).toEqual([["Small", ["NotOne"]]]);
    const job = proofJob(text, { only: ["Grows"] });
    expect([names(job.requested), job.available]).toEqual([["Grows"], ["Small", "Grows"]]);
    expect(names(job.notRequested)).toEqual(["Small", "noModelError", "Four", "deadlock"]);
  });

  it("follow the `checks` list of a check, whose settings do not fix parameters", () => {
    const text = `${counter}check default { N = 3 } checks Grows, Four expect holds`;
    expect(names(proofJob(text).requested)).toEqual(["Grows", "NotOne", "noModelError"]);
    expect(parameters(text)).toEqual(["N arbitrary", "Step arbitrary"]);
    expect(parameters(text, { set: { N: 3 } })).toEqual(["N fixed", "Step arbitrary"]);
  });

  it("need more than lemmas if the model has a temporal property, unless a list names one", () => {
    const lemmaOnly = "model A\nstate x: Bool = True\naction a { }\nlemma Stays: x\n";
    const text = `${lemmaOnly}property Ends: ◇ ¬x\n`;
    for (const rest of ["", "proof default { }", "check default { } checks Ends expect holds"])
      expect(proofJob(text + rest).hasOnlyLemmas, rest).toBe(true);
    for (const rest of ["invariant Safe: x", "proof a { } proves Stays", "check a { } checks Stays expect holds"])
      expect(proofJob(text + rest).hasOnlyLemmas, rest).toBe(false);
    expect([proofJob(text, { only: ["Stays"] }).hasOnlyLemmas, proofJob(lemmaOnly).hasOnlyLemmas]).toEqual([
      false,
      false,
    ]);
  });

  it("need more than lemmas if a `checks` list names none of them", () => {
    const text = "model A\nstate x: Bool = True\naction a { }\nlemma Stays: x\nreachable Starts: x\n";
    const hasOnlyLemmas = (list: string) =>
      proofJob(`${text}check default { } checks ${list} expect holds`).hasOnlyLemmas;
    expect(["deadlock", "Starts", "Stays, deadlock"].map(hasOnlyLemmas)).toEqual([true, true, false]);
  });

  it("come from a proof rather than from a check of the same name", () => {
    const text = `${counter}check a { } expect holds\ncheck b { } expect holds\nproof b { N = 3 }`;
    for (const config of [undefined, "b"]) expect(parameters(text, { config })).toEqual(["N fixed", "Step arbitrary"]);
    expect(parameters(text, { config: "a" })).toEqual(["N arbitrary", "Step arbitrary"]);
  });

  it.each([
    [{ only: ["Smal"] }, "no property or lemma `Smal`"],
    [{ action: ["ad"] }, "no action `ad`"],
    [{ config: "other" }, "no proof or configuration `other`"],
  ])("reject %j", (options, message) => expect(() => proofJob(counter, options)).toThrow(message));
});

describe("nothing is proved", () => {
  const never = () => Promise.reject(new Error("the induction must not run"));
  it.each([
    ["for a `reachable`", safeCounter, { only: ["Small", "Four"] }, "Four: induction cannot prove a `reachable`"],
    ["for a `possible`", `${counter}possible May: ◇ True`, { only: ["May"], induce: never }, "a possibility property"],
    ["for some actions", counter, { action: ["add"] }, "selected actions hold"],
    ["without a property", "model A state x: Bool = True action a { }", {}, "no invariant"],
    ["without an initial state", `${counter}initially False`, { induce: never }, "no initial state"],
    ["that the induction omits", counter, { induce: async () => ({ claims: [], obligations: 0 }) }, "did not decide"],
    ["after a solver error", counter, { induce: () => Promise.reject(new SolverError("bad")) }, "solver failed: bad"],
  ])("%s", async (_, model, options, text) => {
    const result = await proveModel(model, { induce: inducing(), ...options });
    expect([result.verdict, result.exit]).toEqual(["not proved", 3]);
    expect(result.text.replace(/\s+/g, " ")).toContain(text);
  });

  it.each([
    ["at the time limit", 3, "time"],
    ["after an interrupt", 130, "interrupted"],
  ])("%s, which stops the solver", { tags: "slow" }, async (_, exit, limit) => {
    const controller = new AbortController();
    let cancelled = 0;
    const solve = () => new Promise<string>(() => limit === "interrupted" && controller.abort());
    const result = await proveModel(counter, {
      solver: { solve, cancel: () => cancelled++ },
      induce: (request, environment) => environment.solve("").then(() => inducing()(request, environment)),
      maxTime: limit === "time" ? 3 : undefined,
      signal: controller.signal,
    });
    expect([result.exit, result.limit, cancelled, result.statuses.Small]).toEqual([exit, limit, 1, "undecided"]);
  });
});

describe("a violation", () => {
  const loop = `model Loop
process Node as n[1..2] {
  durable total: 0..3 = 0
  action add when total = 0 { for i in 1..2 { total += 1 } }
  loop invariant Idle in add for i: total = 0
}
invariant Small: ∀ p ∈ Node: p.total < 3`;

  it.each([
    ["of a property", counter, { Step: 7 }, 12, "✗ invariant Small violated"],
    ["of a lemma that is not requested", counter, { Step: 1 }, 12, "✗ lemma NotOne violated"],
    ["of a loop invariant", loop, {}, 12, "✗ loop invariant Idle violated"],
    ["by a model error that is not claimed", counter, { Step: 21 }, 75, "✗ model error (range)"],
  ])("%s is found before the induction", async (_, model, set, exit, title) => {
    const result = await proveModel(model, { set, only: ["Small"], induce: inducing() });
    expect([result.exit, result.obligations, result.text.slice(0, title.length)]).toEqual([exit, 0, title]);
  });

  it("is searched for at the size of a counterexample to induction", async () => {
    const induce = inducing({ Small: stepFrom(5, new Map([["Step", 5]])) });
    const { exit, claims, text } = await proveModel(`${counter}assume Step ≥ 2`, { induce });
    expect([exit, claims[0]]).toMatchObject([12, { status: "violated", values: { Step: 5 } }]);
    expect(text).toContain("2 steps, shortest");
  });

  it("may be a counterexample to induction that starts in an initial state", async () => {
    const induce = inducing({ Small: stepFrom(0, new Map([["Step", 9]])) });
    const { exit, result } = await proveModel(counter, { induce });
    expect([exit, result.searches.length]).toEqual([12, 1]);
  });

  it("of a proved claim withdraws the proof", async () => {
    const induce = inducing({ Grows: stepFrom(5, new Map([["Step", 5]])) });
    const { exit, isWithdrawn, statuses } = await proveModel(counter, { induce });
    expect([exit, isWithdrawn, statuses.noModelError]).toEqual([12, true, "undecided"]);
  });

  const flood = (most: number) => `model Flood
message Ping from Node to Node
network unordered capacity 1
process Node as n[1..2] {
  action ping { broadcast Ping }
  on Ping { }
}
invariant Few: copies(Ping) < ${most}`;

  it("is not a full network, but may need a larger one", async () => {
    const full = await proveModel(flood(100), { induce: inducing() });
    expect([full.exit, full.text]).toEqual([0, expect.stringContaining("a network overflows at the default size")]);
    const larger = await proveModel(flood(2), { induce: inducing() });
    expect([larger.exit, larger.text.replace(/\s+/g, " ")]).toEqual([12, expect.stringContaining("capacity to 3")]);
  });
});

describe("the text", () => {
  const textOf = async (...call: Parameters<typeof proveModel>) =>
    `\n${(await proveModel(...call)).text.replace(/[\d.]+ s$/m, "…")}`;

  it("of a failed induction shows the state and the step, and never says violated", async () => {
    const induce = inducing({
      Small: stepFrom(5, new Map([["N", 1]])),
      Grows: () => ({ status: "depends", on: ["Small"] }),
      NotOne: () => ({ status: "unknown", step: "Node.add", tried: [new Map([["N", 1]])], approximatedLoops: [] }),
    });
    expect(await textOf(safeCounter, { induce })).toMatchInlineSnapshot(`
      "
      ✗ invariant Small is not inductive    model.spec:8
        why    n1.count ≥ 7   (line 8: p = n1)
               n1.count = 7
               step 1 wrote n1.count
        state  n1  count = 5
        #  process  action  what changed
        1  n1       add     count: 5 → 7
        sizes  N=1
        hint   this state may be unreachable; if so, add a lemma that excludes it

      ? lemma NotOne is unknown for Node.add
        why    the solver found no proof within its resource limit
        tried  no counterexample for N=1
        hint   name the lemmas that it needs with \`using\`, split it into smaller
               lemmas, or try \`effort: 4\` or another \`seed\`

      ? Counter is not proved  …
        checked   no model error in a step or claim
        within    any N, Step where N ≥ 1, Step ≥ 2, Step ≤ 4 · no faults
        sampled   searches found no violation for the default size (all states); N=1
                    (all states)
        left out  Small: not inductive for Node.add · Grows: its proof assumes Small
                  NotOne: unknown for Node.add
                  Four: induction cannot prove a \`reachable\` property
                  deadlock: not claimed by the proof"
    `);
  });

  it("of a proof says what it covers", async () => {
    const model = `model Scope
param F = 1
param Nodes = 3 * F + 1
param Max = 2
param Eager = False
assume F ≥ 1
type Colour = symmetric v[1..2]
message Ping from Node to Node
network unordered capacity 1 overflow drop
process Node as n[1..Nodes] {
  durable pings: 0..Max = 0
  durable colour: Option<Colour> = None
  action ping bound pings < Max { pings += 1; broadcast Ping }
  on Ping { }
}
fault crash { total: 1, atOnce: F }
fault loss { total: 1 }
fault duplication { total: 0 }
constraint ∀ p ∈ Node: p.pings < 2
invariant Small: ∀ p ∈ Node: p.pings ≤ Max
proof default { loss.total = any } proves Small`;
    expect(await textOf(model, { induce: inducing() })).toMatchInlineSnapshot(`
      "
      ✓ Scope is proved only within a fixed bound, up to the first model error  …
        checked   proved Small · in every run up to its first model error
        within    any F, Max where 3 * F + 1 ≥ 1, Max ≥ 0, F ≥ 1, Nodes = 3 * F + 1
                  Eager=False · Colour has 2 members
                  at most 1 crash (at most F at once), any number of lost messages,
                  no duplicated messages
                  networks of any capacity · bound pings < Max
                  constraint ∀ p ∈ Node: p.pings < 2
        left out  noModelError, deadlock: not claimed by the proof"
    `);
  });

  it("says all sizes only if every size is arbitrary", { tags: "slow" }, async () => {
    const first = async (set: Record<string, number>) =>
      /proved for [a-z ]+\w/
        .exec((await proveModel(safeCounter, { set, induce: inducing() })).text)?.[0]
        .split("  ")[0];
    expect([await first({}), await first({ N: 2 }), await first({ N: 2, Step: 2 })]).toEqual([
      "proved for all sizes",
      "proved for the sizes below",
      "proved for one size",
    ]);
  });
});
