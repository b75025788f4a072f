/** Compares the marks of conclusions with a plain search for the same invariant, written with `False` as each conclusion. */
// @module-tag slow
import fc from "fast-check";
import { expect, it } from "vitest";
import type { SearchRequest } from "../../../src/checker/driver/request/request.ts";
import { coverageMarksOf, symmetryOf } from "../../../src/language/ir/index.ts";
import { examine } from "../../unit/checker/driver/vacuity/examine.ts";
import { modelIn } from "./examine.ts";

/** A model whose invariant has `@` for each conclusion. */
function randomModel(choose: (count: number) => number): string {
  const among = (items: readonly string[]) => items[choose(items.length)]!;
  const isStep = choose(4) === 0;
  const defines: string[] = [];
  const condition = (nodes: readonly string[]): string => {
    const text = among([`y = ${choose(4)}`, ...nodes.map((node) => `${node}.x = ${choose(4)}`)]);
    return isStep && choose(2) === 0 ? `old(${text})` : text;
  };
  const formula = (depth: number, nodes: readonly string[]): string => {
    if (depth === 0) return "@";
    const node = `v${depth}`;
    const inner = (...added: string[]) => `(${formula(depth - 1, [...nodes, ...added])})`;
    const forms = [
      () => `${condition(nodes)} => ${inner()}`,
      () => `${inner()} and ${inner()}`,
      () => `if ${condition(nodes)} then ${inner()} else ${choose(3) === 0 ? inner() : "True"}`,
      () => `${among(["forall", "exists"])} ${node} in Node: ${inner(node)}`,
      () => `forall ${node} in { m for m in Node where ${condition(["m"])} }: ${inner(node)}`,
      () => {
        const body = inner();
        if (isStep) return body;
        const name = `part${defines.length}`;
        defines.push(`define ${name}(${[...nodes.map((one) => `${one}: Node`), "now: Bool"]}) = now => ${body}`);
        return `${name}(${[...nodes, condition(nodes)]})`;
      },
    ];
    return forms[choose(forms.length)]!();
  };
  const invariant = formula(2 + choose(2), []);
  return `model M
state y: 0..4 = 0
process Node as n[1..${2 + choose(2)}] {
  durable x: 0..3 = 0
  durable spare: 0..3 = 0
  action rise when x < ${1 + choose(3)} ${among(["", "and y < 2", "and y >= x"])} { x += 1; spare := ${among(["x", "min(y, 3)"])} }
}
action advance when y < ${1 + choose(3)} { y += 1 }
terminal when True
${defines.join("\n")}
${isStep ? "step " : ""}invariant P: ${invariant}`;
}

it("an invariant is reported if it holds with False as its conclusions, and as a whole only then", async () => {
  const counts = { vacuous: 0, needed: 0, partialOrder: 0, deadData: 0 };
  const lists = fc.noBias(fc.array(fc.nat(), { minLength: 100, maxLength: 100 }));
  for (const numbers of fc.sample(lists, { numRuns: 150, seed: 1 })) {
    const text = randomModel((count) => numbers.pop()! % count);
    // To the invariant, `idle` looks like a stuttering step.
    const idle = text.includes("step invariant") ? "\nstate z: Bool = False  action idle { z := not z }" : "";
    const plain = await examine(modelIn(text.replaceAll("@", "False") + idle), { engine: "interpreter" });
    const isVacuous = plain.verdict.findings.length === 0;
    const model = modelIn(text.replaceAll("@", "len({ m for m in Node where m.x + y > 6 }) < 2"));
    const [test] = coverageMarksOf(model).conclusions;
    const renaming = { sorts: symmetryOf(model).sorts, fewStates: 0, use: { types: [], refused: [], exact: true } };
    const requests: readonly Partial<SearchRequest>[] = [
      {},
      { engine: "interpreter" },
      { renaming, removesDeadData: "always" },
      { partialOrder: { attempts: [{ startsAt: 0, work: () => 1e7 }], shortensUntil: 0 } },
    ];
    for (const request of requests) {
      const { verdict, warnings } = await examine(model, request);
      if (isVacuous) expect(warnings.join(), text).toContain("empty-implication");
      if (!test) break;
      expect(verdict.marks?.[test.mark], text).toBe(isVacuous ? 0 : 1);
      counts[isVacuous ? "vacuous" : "needed"] += 1;
      if (verdict.partialOrder) counts.partialOrder += 1;
      if (verdict.reduced) counts.deadData += 1;
    }
  }
  for (const [kind, count] of Object.entries(counts)) expect(count, kind).toBeGreaterThan(20);
});
