/**
 * Tests `canReach` and `possible`. Small models have fixed expectations. On random models, `canReach` is compared with
 * an interpreter search from every state, and `possible` with the negated property.
 */
import { describe, expect, it } from "vitest";
import { holdsOn, reachingBySearch, type Trace } from "../../../../../src/checker/counterexample/index.ts";
import { isFull } from "../../../../sample.ts";
import { type Checked, check, summary } from "./check.ts";
import { livenessModel } from "./random.ts";
import { graphOf } from "./reference-graph.ts";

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
});

describe("possible", () => {
  it("holds with a fair witness", async () => {
    const { verdict } = await check(small("possible Low: always x <= 1"));
    expect(verdict.properties[0]?.verdict).toBe("holds");
    expect(verdict.properties[0]?.witness?.loop).toBe(0);
    expect(verdict.properties[0]?.witness?.steps.length).toBe(2);
  });

  it("is violated if no fair behaviour satisfies it", async () => {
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

const runs = isFull ? 60 : 10;

/** Properties over the variables of the random models: `flag`, `level` and each node's `x`. */
const reaching = [
  "invariant R0: canReach(flag and level > 0)",
  "invariant R1: level = 0 or canReach(level = 0)",
  "invariant R2: ∀ p ∈ Node: (p.x = 0 => canReach(p.x > 0))",
  "invariant R3: canReach(not canReach(flag))",
];

async function compareReaching(text: string): Promise<"left out" | number> {
  const whole = `${text.replace(/^property Wanted:.*$/m, "")}${reaching.join("\n")}\n`;
  const found: readonly Checked[] = [
    await check(whole, { engine: "interpreter", maxStates: 500 }),
    await check(whole, {}),
  ];
  const [{ machine, verdict }] = found as [Checked, Checked];
  if (verdict.limit !== undefined && verdict.limit !== "bounds") return "left out";
  if (verdict.findings.some(({ kind }) => kind === "error" || kind === "deadlock")) return "left out";
  const graph = graphOf(machine, 500);
  if (!graph) return "left out";
  expect(found.map(({ verdict: { properties: list } }) => list)).toEqual([verdict.properties, verdict.properties]);
  const bySearch = reachingBySearch(machine, 1000);
  const { behaviours } = machine.model;
  let open = 0;
  for (const { name, formula } of behaviours.properties) {
    // Evaluate the formula in each state, as a trace without steps.
    const isFalse = (doubt: boolean) =>
      graph.places.some(({ state, isInside }) => {
        // In a state just outside the constraints, only definite results count.
        if (!doubt && !isInside) return false;
        const trace: Trace = { model: machine.model, initial: state, steps: [] };
        return holdsOn(trace, formula, behaviours, machine, bySearch, doubt) === false;
      });
    const expected = isFalse(true) ? "violated" : isFalse(false) ? "unknown" : "holds";
    const said = verdict.properties.find((item) => item.name === name)?.verdict;
    expect(said, `${name}\n${text}`).toBe(expected);
    if (said === "unknown") open += 1;
  }
  return open;
}

describe("random models", () => {
  it("agree on `canReach` with a search from every state, with both engines", async () => {
    let [compared, open] = [0, 0];
    for (let run = 0; compared < runs; run++) {
      const result = await compareReaching(livenessModel(77, run, "small"));
      if (result === "left out") continue;
      compared += 1;
      open += result;
    }
    expect(open).toBeGreaterThan(0);
  });

  it("satisfy `possible ¬P` exactly when they violate `property P`", async () => {
    let compared = 0;
    for (let run = 0; compared < runs; run++) {
      const text = livenessModel(78, run);
      const [, wanted = ""] = /^property Wanted: (.*)$/m.exec(text) ?? [];
      const { verdict } = await check(`${text}possible Otherwise: ¬(${wanted})\n`, { maxStates: 500 });
      if (verdict.limit !== undefined && verdict.limit !== "bounds") continue;
      if (verdict.findings.some(({ kind }) => kind === "error")) continue;
      compared += 1;
      const [first, second] = verdict.properties.map((item) => item.verdict);
      const isCut = verdict.statistics.cut > 0;
      const expected = first === "violated" ? "holds" : isCut ? "unknown" : "violated";
      expect(second, `model ${run}\n${text}`).toBe(expected);
    }
  });
});
