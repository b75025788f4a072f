/**
 * Tests that the checker tells apart what only looks alike, such as two types with one name or arguments with one
 * layout, and that it recognizes one value in different spellings.
 */
import { describe, expect, it } from "vitest";
import { Supervisor } from "../../../src/base/support/index.ts";
import { verdictKind } from "../../../src/checker/counterexample/index.ts";
import { checkJob, defaultRequest } from "../../../src/checker/driver/index.ts";
import { jobIn } from "../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";

/** Checks the model `M` with both engines. The compiled one uses symmetry however small the model is. */
async function expectVerdict(text: string, expected: ReturnType<typeof verdictKind>): Promise<void> {
  for (const options of [{ engine: "interpreter" }, { symmetry: "auto" }] as const) {
    const request = { ...defaultRequest, workers: 1, ...options };
    const { verdict } = await checkJob(
      jobIn(`model M ${text}`, "M"),
      request,
      new Supervisor(createFakeHost(new Map())),
    );
    expect(verdictKind(verdict), JSON.stringify(options)).toBe(expected);
  }
}

describe("an expensive definition with arguments of several types", () => {
  const racks = `type Rack = 1..2
    state copies: Set<{ rack: Rack, block: 1..48 }> = { { rack: r, block: 1 } for r in Rack }
    action evict(c in copies) when c.rack = 2 { remove c from copies }
    define survives(lost: Rack) = ∀ c ∈ copies: ∃ d ∈ copies: d.block = c.block ∧ d.rack ∈ Rack ∖ {lost}
    terminal when True`;

  it.each([
    "invariant Safe: survives(2) ∧ survives(1)",
    "invariant Safe: survives(1) ∧ survives(2)",
    "invariant Safe: survives(2) ∧ ∀ r ∈ Rack: survives(r)",
    "property Safe: ∀ r ∈ 0..1: □ ◇ survives(2 - r)",
  ])("violates %s", (claim) => expectVerdict(`${racks} ${claim}`, "violated"));

  it.each([
    ["0..3", "n", "@"],
    ["{ size: 0..3 }", "n.size", "{ size: @ }"],
    ["(Bool, 0..3)", "n.1", "(True, @)"],
    ["Option<0..3>", "n.value", "Some(@)"],
    ["Seq<0..3, 1>", "n[1]", "[@]"],
  ])("fails on a zero in %s that the first call rules out", (type, divisor, argument) =>
    expectVerdict(
      `state left: 0..3 = 1 state few: 0..20000 = 1
      define shares(n: ${type}) = ∀ i ∈ 0..few: i div ${divisor} ≤ 1
      action leave when left > 0 { left -= 1 }
      invariant Fair: shares(${argument.replace("@", "3")}) ∧ shares(${argument.replace("@", "left")})
      terminal when True`,
      "error",
    ),
  );

  it("is right for more argument types than it gets functions", () => {
    const calls = Array.from({ length: 20 }, (_none, at) => `misses(${at})`);
    return expectVerdict(
      `state x: 19..20 = 20 state few: 0..20000 = 0
      define misses(n: 0..20) = ∀ i ∈ 0..few: {x + i} ∩ {n} = {}
      action fall { x := 19 }
      invariant Apart: ${calls.join(" ∧ ")}`,
      "violated",
    );
  });
});

it("a counterexample is rebuilt if one record has members of one type and a set of another", { tags: "slow" }, () =>
  expectVerdict(
    `type Node = symmetric n[1..4] type Shard = symmetric s[1..6]
    state lease: { owner: Node, heir: Node, shards: Set<Shard> }
      in { { owner: p, heir: q, shards: {} } for p in Node, q in Node ∖ {p} }
    state term: 0..3 = 0
    action take(s in Shard) { insert s into lease.shards }
    action pass(p in Node) when p ≠ lease.heir ∧ term < 3 { lease.owner := lease.heir; lease.heir := p; term += 1 }
    invariant Light: term = 3 → len(lease.shards) < 6`,
    "violated",
  ),
);

describe("fairness", () => {
  it.each([
    ["{ id: i, big: True }", "{ id: i, big: True }"],
    ["{ id: i, big: True }", "{ big: True, id: i }"],
    ["Some((i, { id: i, big: True }))", "Some((i, { big: True, id: i }))"],
  ])("treats %s and %s as one value", (one, other) =>
    expectVerdict(
      `state done: Bool = False state bit: Bool = False
      action finish(job in { ${one} for i in 1..1 }) when ¬done { done := True }
      action retry(job in { ${other} for i in 1..1 }) { bit := ¬bit }
      fair weak (finish | retry) as Work for each job
      fair weak retry for each job
      property Ends: ◇ done`,
      "violated",
    ),
  );

  it.each([
    ["Left", "Right", "A", "holds"],
    ["Left", "Right", "B", "violated"],
    ["B", "A", "A", "holds"],
    ["B", "A", "B", "violated"],
  ] as const)(
    "of an abstract %s follows its mapping to A, beside %s, if %s is fair",
    (first, second, fair, verdict) => {
      const body = "{ shared lit: Bool = False action light when ¬lit { lit := True } }";
      return expectVerdict(
        `process A as a ${body} process B as b ${body} fair weak ${fair}.light terminal when True
      refines Lamps with { ${first} = A, ${second} = B, ${first}.lit = lit, ${second}.lit = lit }
      model Lamps process ${first} as x ${body} process ${second} as y ${body} fair weak ${first}.light`,
        verdict,
      );
    },
  );
});

describe("types with one name", () => {
  it("the inline type of a field is not permuted with a declared type", () =>
    expectVerdict(
      `type Tier = symmetric t[1..2] state serving: Tier in Tier
      process Account as account { durable Plan: level[1..2] ordered = level1 action upgrade { Plan := level2 } }
      invariant Basic: account.Plan = level1`,
      "violated",
    ));

  it.each(["v", "w"])("ordered members v1 and v2 are not swapped like a refined model's %s[1..2]", (prefix) =>
    expectVerdict(
      `type V = v[1..2] ordered state seen: Set<V> = {}
      action see(v in V) { insert v into seen }
      action start(v in V) when index(v) = 1 { insert v into seen } fair weak start
      property All: ∀ v ∈ V: ◇ v ∈ seen
      refines Counter with { n = len(seen) }
      model Counter type W = symmetric ${prefix}[1..2] state n: 0..2 = 0 action rise(w in W) when n < 2 { n += 1 }`,
      "violated",
    ),
  );

  it.each([
    ["v[0..2] ordered", "v1 < v0", "violated"],
    ["v[0..2] ordered", "v0 < v1", "holds"],
    ["symmetric { v2, v1 }", "∀ l ∈ Level: l ≠ l", "violated"],
  ] as const)("a theory's %s and the model's v[1..2] keep their own order: %s", (type, claim, verdict) =>
    expectVerdict(
      `type V = v[1..2] ordered state x: V = v1 action rise { x := v2 }
      satisfies Levels with { isHigh = (x = v2 ∧ index(x) = 2) }
      theory Levels type Level = ${type} state isHigh: Bool invariant Claim: isHigh → ${claim}`,
      verdict,
    ),
  );

  it("a refined model may have other members with the same names", () =>
    expectVerdict(
      `type V = symmetric v[1..3] state seen: Set<V> = {} action see(v in V) { insert v into seen }
      refines Counter with { n = len(seen) }
      model Counter type W = symmetric v[1..2] state n: 0..3 = 0 action rise(w in W) when n < 2 { n += 1 }`,
      "violated",
    ));
});
