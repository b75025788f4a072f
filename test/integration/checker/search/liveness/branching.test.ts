/**
 * Tests `canReach` and `possible`. Small models have fixed expectations. On random models, `canReach` is compared with
 * an interpreter search from every state, and `possible` with the negated property.
 */
import { describe, expect, it } from "vitest";
import { standardSample } from "../../../../sample.ts";
import { check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { branchingTests } from "./branching.suite.ts";

const small = (claims: string, more = "") => `model Small
param N = 3
state x: 0..N = 0
state stuck: Bool = False
action up when not stuck and x < N ${more} { x := x + 1 }
action reset when not stuck { x := 0 }
action jam when x = 2 { stuck := True }
fair weak up
terminal when stuck
${claims}
`;

describe("canReach", () => {
  it("in an invariant gives a trace to the first state that cannot reach the goal", async () => {
    const { verdict } = await check(small("invariant CanGrow: canReach(x = N)"));
    const [finding] = verdict.findings;
    expect(finding?.kind).toBe("liveness");
    expect(finding?.kind === "liveness" && finding.trace.steps.map(({ label }) => label.action.name)).toEqual([
      "up",
      "up",
      "jam",
    ]);
    expect(finding?.kind === "liveness" && finding.trace.loop).toBeUndefined();
  });

  it("ignores fairness", async () => {
    const claims = "invariant R: stuck or canReach(stuck)\nproperty P: eventually stuck";
    expect(summary(await check(small(claims)))).toBe("R: holds, P: violated 0+2");
  });

  it("can be nested in temporal formulas, in definitions and in itself", async () => {
    const claims = [
      "define free = canReach(x = N)",
      "invariant A: stuck <=> not free",
      "invariant B: canReach(not canReach(x = 1))",
      "property C: always (free => canReach(x = 1)) and eventually always (free or stuck)",
      "property D: eventually always not free",
      "property E: always ∀ v ∈ 0..N: (x = 0 => canReach(x = v))",
    ].join("\n");
    expect(summary(await check(small(claims)))).toBe("A: holds, B: holds, C: holds, D: violated 0+2, E: holds");
  });

  it("is unknown, not violated, if a bound hides the answer", async () => {
    const hidden = await check(small("invariant CanGrow: stuck or canReach(x = N)", "bound x < 2"));
    expect(summary(hidden)).toBe("CanGrow: unknown");
    expect(hidden.verdict.limit).toBe("bounds");
    const free = await check(small("invariant CanGrow: stuck or canReach(x = 1)", "bound x < 2"));
    expect(summary(free)).toBe("CanGrow: holds");
    const sure = await check(small("invariant CanGrow: canReach(x = N)", "bound x < 2"));
    expect(summary(sure)).toMatch(/^CanGrow: violated 3/);
    const behaviours = await check(small("property P: eventually canReach(x = N)", "bound x < 2"));
    expect(summary(behaviours)).toBe("P: unknown");
  });

  it.each([
    ["bound x < 3", "", "eventually always not canReach(x = 7)", "P: holds, held up by up"],
    ["bound x < 3", "", "x = 1 leadsto canReach(x = 0)", "P: holds, held up by up"],
    ["bound x < 3", "", "eventually canReach(x = 3)", "P: holds"],
    ["", "constraint x < 3", "eventually always not canReach(x = 7)", "P: holds, held up by up"],
    ["", "constraint x < 3", "eventually (x = 3 and canReach(x = 3))", "P: holds"],
    ["", "constraint x < 3", "always (x = 0 or canReach(x = 2))", "P: holds"],
  ])("names the cut fair steps that hide an unknown answer: %s%s, %s", async (bound, constraint, claim, expected) => {
    const text = `model Count state x: 0..9 = 0 action up ${bound} { x += 1 } fair weak up
      ${constraint}
      property P: ${claim}`;
    for (const engine of ["compiled", "interpreter"] as const)
      expect(summary(await check(text, { engine }))).toBe(expected);
  });
});

describe("possible", () => {
  it("holds with a fair witness", async () => {
    const { verdict } = await check(small("possible Low: always x <= 1"));
    expect(verdict.properties[0]?.verdict).toBe("holds");
    expect(verdict.properties[0]?.witness?.loop).toBe(0);
    expect(verdict.properties[0]?.witness?.steps.length).toBe(2);
  });

  it("is violated if no fair behaviour satisfies it", { tags: "slow" }, async () => {
    expect(summary(await check(small("possible Idle: always x = 0")))).toBe("Idle: violated");
    expect(summary(await check(small("possible Idle: always x = 0").replace("fair weak up\n", "")))).toBe(
      "Idle: holds",
    );
  });

  it("is unknown if a bound may hide the behaviour", async () => {
    const { verdict } = await check(small("possible High: eventually x = N", "bound x < 2"));
    expect(verdict.properties[0]?.verdict).toBe("unknown");
    expect(verdict.limit).toBe("bounds");
  });
});

branchingTests(standardSample);
