/**
 * Tests that a refining model must satisfy the fairness assumptions of the abstract model. Each case isolates one rule
 * and runs on both evaluators. The checker validates every counterexample with the interpreter before it reports it.
 */
import { describe, expect, it } from "vitest";
import { explainFinding } from "../../../../../src/checker/counterexample/index.ts";
import { symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelOf } from "../../../language/ir/program.ts";
import { check, summary } from "../../search/liveness/check.ts";

const upper = (fair: string) => `
  model Upper
  state level: 0..2 = 0
  action up when level < 2 { level += 1 }
  action down when level > 0 { level -= 1 }
  ${fair}
  terminal when True`;

const upperWithHigh = (fair: string) => `
  model Upper
  state level: 0..2 = 0
  action up when level < 1 { level += 1 }
  action down when level = 1 { level := 0 }
  action high when level = 1 { level := 2 }
  ${fair}
  terminal when True`;

/** Alternates between 0 and 1, and may jump from 1 to 2, where it stays forever. */
const jumping = `
  state x: 0..2 = 0
  action move when x < 1 { x += 1 }
  action tock when x = 1 { x := 0 }
  action jump when x = 1 { x := 2 }`;

/** Like `jumping`, but after a long prefix of states that no fair behaviour can stay in. */
const jumpingLate = `
  state wait: 0..20 = 20
  state x: 0..2 = 0
  action begin when wait > 0 { wait -= 1 }
  action move when wait = 0 ∧ x < 1 { x += 1 }
  action tock when wait = 0 ∧ x = 1 { x := 0 }
  action jump when wait = 0 ∧ x = 1 { x := 2 }`;

interface Case {
  readonly fair: string;
  readonly lower: string;
  readonly verdict: string;
}

const cases: Readonly<Record<string, Case>> = {
  "without abstract fairness, the concrete model may stop": {
    fair: "",
    lower: "state x: 0..2 = 0 action move when x < 2 { x += 1 }",
    verdict: "Upper: holds",
  },
  "abstract weak fairness is violated without concrete fairness": {
    fair: "fair weak up",
    lower: "state x: 0..2 = 0 action move when x < 2 { x += 1 }",
    verdict: "Upper: violated 0+0",
  },
  "concrete weak fairness implies abstract weak fairness": {
    fair: "fair weak up",
    lower: "state x: 0..2 = 0 action move when x < 2 { x += 1 } fair weak move",
    verdict: "Upper: holds",
  },
  "a disabled concrete action violates abstract fairness": {
    fair: "fair weak up",
    lower: `
      state x: 0..2 = 0
      state open: Bool = True
      action move when x < 2 ∧ open { x += 1 }
      action close { open := False }
      fair weak move`,
    verdict: "Upper: violated 1+0",
  },
  "steps that stutter in the abstract model do not count as taken": {
    fair: "fair weak up",
    lower: `
      state x: 0..2 = 0
      state spin: 0..1 = 0
      action move when x < 2 { x += 1 }
      action turn { spin := 1 - spin }
      fair weak turn`,
    verdict: "Upper: violated 0+2",
  },
  "a loop that takes the abstract action infinitely often is fair": {
    fair: "fair weak up",
    lower: `
      state x: 0..2 = 0
      action move when x < 1 { x += 1 }
      action tock when x = 1 { x := 0 }
      fair weak move, tock`,
    verdict: "Upper: holds",
  },
  "after a long prefix, weak fairness does not imply strong fairness": {
    fair: "fair strong high",
    lower: `${jumpingLate} fair weak begin, move, tock, jump`,
    verdict: "Upper: violated 20+2",
  },
  "after a long prefix, concrete strong fairness implies abstract strong fairness": {
    fair: "fair strong high",
    lower: `${jumpingLate} fair weak begin, move, tock fair strong jump`,
    verdict: "Upper: holds",
  },
  "weak fairness does not imply strong fairness": {
    fair: "fair strong high",
    lower: `${jumping} fair weak move, tock, jump`,
    verdict: "Upper: violated 0+2",
  },
  "weak fairness ignores an action that is not continuously enabled": {
    fair: "fair weak high",
    lower: `${jumping} fair weak move, tock, jump`,
    verdict: "Upper: holds",
  },
  "concrete strong fairness implies abstract strong fairness": {
    fair: "fair strong high",
    lower: `${jumping} fair strong jump fair weak move, tock`,
    verdict: "Upper: holds",
  },
};

describe.each(Object.entries(cases))("%s", (_, { fair, lower, verdict }) => {
  const above = fair.includes("high") ? upperWithHigh(fair) : upper(fair);
  const text = `model Lower\n${lower}\nrefines Upper with { level = x }\nterminal when True\n${above}`;
  it.each(["compiled", "interpreter"] as const)("engine: %s", async (engine) => {
    expect(summary(await check(text, { engine }))).toBe(verdict);
  });
});

describe("fairness of several processes", () => {
  const text = (fair: string) => `
    model Lower
    process Node as n[1..3] { durable lit: Bool = False  action light when ¬lit { lit := True } }
    ${fair}
    refines Upper with { Node.on = lit }
    terminal when True
    model Upper
    process Node as n[1..3] { shared on: Bool = False  action light when ¬on { on := True } }
    fair weak Node
    terminal when True`;

  it("is a separate condition for each process", async () => {
    expect(summary(await check(text("fair weak Node")))).toBe("Upper: holds");
    const { machine, verdict } = await check(text("fair weak (Node.light) as Somebody"));
    expect(verdict.properties).toMatchObject([{ name: "Upper" }]);
    const unmet = verdict.findings.map((finding) => explainFinding(finding, machine).owed);
    for (const owed of unmet) expect(owed).toMatchObject({ model: "Upper", strength: "weak" });
  });

  it("is reported with the violated condition and the enabled steps", async () => {
    const { machine, verdict } = await check(text(""));
    const [finding] = verdict.findings;
    expect(verdict.findings).toMatchObject([{ kind: "liveness", property: { kind: "refinement" } }]);
    expect(finding && explainFinding(finding, machine).owed).toMatchObject({
      model: "Upper",
      condition: "n1: Node",
      strength: "weak",
      enabled: ["n1.light"],
    });
  });
});

describe("unordered processes", () => {
  const text = (fair: string) => `
    model Upper
    process Node as n[1..3] { shared on: Bool = False  action light when ¬on { on := True } }
    ${fair}
    terminal when True
    model Lower
    process Node as n[1..3] { durable lit: Bool = False  action light when ¬lit { lit := True } }
    refines Upper with { Node.on = lit }
    terminal when True`;

  it("are symmetric when the abstract model has no fairness", () => {
    expect(symmetryOf(modelOf(text(""))).sorts.map(({ name }) => name)).toEqual(["Node"]);
  });

  it("are symmetric when the abstract model is fair to each of them", () => {
    const model = modelOf(text("fair weak Node"));
    expect(symmetryOf(model).sorts.map(({ name }) => name)).toEqual(["Node"]);
  });
});
