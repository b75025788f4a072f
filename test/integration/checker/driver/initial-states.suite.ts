/** A result does not depend on how many of the initial states are left to the compiled engine. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import type { SearchRequest } from "../../../../src/checker/driver/request/request.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { initialStateDefaults } from "../../../../src/checker/search/compiled/initial-states.ts";
import type { CheckOptions } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import type { Sample } from "../../../sample.ts";

/** A model with some dozens of initial states, of which few matter to each property. */
function modelOf(dice: Dice): string {
  const rare = () => `(x = ${dice.between(0, 4)} ∧ count(p in Node where p.isOn) = ${dice.between(0, 2)})`;
  const failing = () => `(1 div (if ${rare()} then 0 else 1) = 1)`;
  const declarations = [
    `invariant First: ¬${rare()}`,
    `invariant Second: ${failing()} ∧ ¬${rare()}`,
    `invariant Implied: ${rare()} → y ≤ 4`,
    `reachable Met: ${rare()}`,
    `step invariant Step: ¬${rare()}`,
    // The evaluators check excluded successors in different orders, so the claim must not depend on those.
    ...dice.one([
      [`reachable Risky: ${failing()} ∧ ${rare()}`],
      [`constraint ¬${rare()}`, `constraint ${failing()}`],
      [`constraint x ≠ 0\nreachable Risky: x = 0 ∨ (${failing()} ∧ ${rare()})`],
    ]),
    `initially ¬${rare()}`,
  ];
  return `model Starts
state x: 0..4 in 0..3
define down(k: Int): Int = if k = 0 then x else down(k - 1)
state y: 0..4 ${dice.one(["= 1", "= x", "in {0, 2}", "in 0..x", "in {0, down(2)}"])}
process Node as n[1..2] {
  shared isOn: Bool in Bool
  shared peer: Node ${dice.one(["= self", "in Node ∖ {self}"])}
  action step_ when x < 4 ∧ ¬${rare()} { x += 1; isOn := ¬peer.isOn }
}
terminal when ${dice.one(["True", "True", "x = 4"])}
${dice.some(declarations, 30).join("\n")}`;
}

export async function searched(text: string, engine: SearchRequest["engine"], continues: boolean) {
  const machine = createMachine(modelIn(text));
  const request = { engine, exact: false, continue: continues, deadlock: true };
  const { findings, statistics } = (await checkSafety(machine, request, new Supervisor(idle))).verdict;
  const problems = findings.map((one) => [
    one.kind,
    "property" in one && one.property?.name,
    "trace" in one && one.trace && [machine.key(one.trace.initial), one.trace.steps.length],
  ]);
  return { problems, states: statistics.states };
}

async function checked(text: string, options: CheckOptions) {
  const { verdict, property, warnings } = await check({ file: "test.spec", text }, { workers: 1, ...options });
  return { verdict, property, warnings };
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

export function initialStateTests(sample: Sample): void {
  it.each([
    ["y = 1 ∨ 1 div (x - 1100) = 7", "error"],
    ["x = 1100 ∨ 1 div (y - 1) = 7", "holds"],
  ])(
    "evaluates the claim `%s` in all initial states before any successor",
    { tags: "slow" },
    async (claim, verdict) => {
      const text = `model Starts state x: 0..1200 in 0..1200 state y: 0..1 = 0
      // lockstep-ignore never-enabled: every step leaves the constraint
      action leave { y := 1 } constraint y = 0 reachable Met: ${claim}`;
      expect(await checked(text, {})).toMatchObject({ verdict });
      expect(await searched(text, "compiled", false)).toEqual(await searched(text, "interpreter", false));
    },
  );

  it.each([
    ["an excluded", "x ≠ 0", "x = 0 ∨ 6 div (x - 2) = 100", "x ≠ 3", "violated"],
    ["an excluded", "x ≠ 0", "x = 0 ∨ 6 div (x - 2) = 100", "x ≤ 3", "holds"],
    ["a later", "y = 0", "x = 1 ∨ 6 div (y - 1) = 100", "x ≠ 3", "violated"],
  ])(
    "ignores the errors of a claim that %s initial state has met (%#)",
    { tags: "slow" },
    async (_state, kept, claim, rule, verdict) => {
      const text = `model Starts state x: 0..3 in 0..1 state y: 0..1 = 0 constraint ${kept}
      action go when x < 3 { x += 1 }
      // lockstep-ignore never-enabled: the constraint cuts it
      action leave when x = 0 { y := 1 }
      reachable Met: ${claim} invariant Rule: ${rule} terminal when True`;
      expect(await searched(text, "compiled", false)).toEqual(await searched(text, "interpreter", false));
      for (const options of [{}, { disk: temporaryFolder() }])
        expect(await checked(text, options)).toMatchObject({ verdict });
    },
  );

  it("checks the initial states that do not fit in memory", { tags: "slow" }, async () => {
    const machine = createMachine(modelIn("model Starts state x: 0..39999 in 0..39999 invariant Small: x < 39999"));
    const request = { engine: "compiled", exact: false, continue: false, deadlock: false, maxMemory: 2 ** 21 } as const;
    const { findings, statistics } = (await checkSafety(machine, request, new Supervisor(idle))).verdict;
    expect(findings).toMatchObject([{ kind: "violated" }]);
    expect(statistics.states).toBeLessThan(40_000);
  });

  it("agrees with the interpreter on generated models", { tags: "slow", timeout: 900_000 }, async () => {
    const defaults = { ...initialStateDefaults };
    const folder = temporaryFolder();
    onTestFinished(() => void Object.assign(initialStateDefaults, defaults));
    const verdicts = new Set<string>();
    const [seed] = sample.seeds(1);
    for (let run = 0; run < (sample.isExtended ? 300 : 20); run++) {
      const text = rolled(modelOf, seed!, run);
      const continues = run % 3 === 0;
      const expected = await searched(text, "interpreter", continues);
      initialStateDefaults.interpreted = defaults.interpreted;
      const plain = await checked(text, {});
      verdicts.add(plain.verdict);
      for (const interpreted of [defaults.interpreted, 7, 0]) {
        initialStateDefaults.interpreted = interpreted;
        expect(await searched(text, "compiled", continues), `${interpreted}\n${text}`).toEqual(expected);
      }
      const options: CheckOptions = run % 2 ? { disk: join(folder, `${run}`) } : { symmetry: "auto", reduce: "auto" };
      expect(await checked(text, options), text).toEqual(plain);
    }
    expect([...verdicts]).toEqual(expect.arrayContaining(["holds", "violated", "error"]));
  });
}
