/** Tests `canReach` and `possible` on random models. */
import { describe, expect, it } from "vitest";
import { holdsOn, reachingBySearch, type Trace } from "../../../../../src/checker/counterexample/index.ts";
import { compareGenerated, NothingCompared } from "../../../../comparisons.ts";
import type { Sample } from "../../../../sample.ts";
import { type Checked, check } from "../../../../unit/checker/search/liveness/check.ts";
import { livenessModel } from "./random.ts";
import { graphOf } from "./reference-graph.ts";

/** Properties over the variables of the random models: `flag`, `level` and each node's `x`. */
const reaching = [
  "invariant R0: canReach(flag and level > 0)",
  "invariant R1: level = 0 or canReach(level = 0)",
  "invariant R2: ∀ p ∈ Node: (p.x = 0 => canReach(p.x > 0))",
  "invariant R3: canReach(not canReach(flag))",
];

async function compareReaching(text: string): Promise<number> {
  const whole = `${text.replace(/^property Wanted:.*$/m, "")}${reaching.join("\n")}\n`;
  const found: readonly Checked[] = [
    await check(whole, { engine: "interpreter", maxStates: 500 }),
    await check(whole, {}),
  ];
  const [{ machine, verdict }] = found as [Checked, Checked];
  if (verdict.limit !== undefined && verdict.limit !== "bounds")
    throw new NothingCompared("the state graph is incomplete");
  if (verdict.findings.some(({ kind }) => kind === "error" || kind === "deadlock"))
    throw new NothingCompared("the state graph is incomplete");
  const graph = graphOf(machine, 500);
  if (!graph) throw new NothingCompared("the state graph is incomplete");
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

export function branchingTests(sample: Sample): void {
  const runs = sample.isExtended ? 60 : 10;

  describe("random models", () => {
    it("agree on `canReach` with a search from every state, with both engines", async () => {
      const open = await compareGenerated(runs, (run) => compareReaching(livenessModel(sample.seed(77), run, "small")));
      expect(Math.max(...open)).toBeGreaterThan(0);
    });

    it("never hold outright if a property needs a goal that no state meets", { tags: "slow" }, async () => {
      await compareGenerated(runs, async (run) => {
        const text = livenessModel(sample.seed(79), run, "small").replace(
          /^property Wanted:.*$/m,
          "fair weak model\nproperty Wanted: eventually canReach(level > 99)",
        );
        const { verdict } = await check(text, { maxStates: 500 });
        if (verdict.limit !== undefined && verdict.limit !== "bounds")
          throw new NothingCompared("the state graph is incomplete");
        const found = verdict.properties.find(({ name }) => name === "Wanted")!;
        expect(found.verdict !== "holds" || found.heldUp !== undefined, `model ${run}\n${text}`).toBe(true);
      });
    });

    it("satisfy `possible ¬P` exactly when they violate `property P`", { tags: "slow" }, async () => {
      await compareGenerated(runs, async (run) => {
        const text = livenessModel(sample.seed(78), run);
        const [, wanted = ""] = /^property Wanted: (.*)$/m.exec(text) ?? [];
        const { verdict } = await check(`${text}possible Otherwise: ¬(${wanted})\n`, { maxStates: 500 });
        if (verdict.limit !== undefined && verdict.limit !== "bounds")
          throw new NothingCompared("the state graph is incomplete");
        if (verdict.findings.some(({ kind }) => kind === "error"))
          throw new NothingCompared("the state graph is incomplete");
        const [first, second] = verdict.properties.map((item) => item.verdict);
        const isCut = verdict.statistics.cut > 0;
        const expected = first === "violated" ? "holds" : isCut ? "unknown" : "violated";
        expect(second, `model ${run}\n${text}`).toBe(expected);
      });
    });
  });
}
