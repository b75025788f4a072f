/** Plants bugs in the lowering, and checks that the verifier or a transformation of the examples finds each. */
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { expect, it } from "vitest";
import { type PlantedBug, plantIn } from "../../plant-bug.ts";
import type { Sample } from "../../sample.ts";
import { rolled } from "../soundness/dice.ts";
import { type Compiler, unverifiedModelIn } from "../soundness/examine.ts";
import { type Checker, compareTransformed } from "./compare.ts";
import { examples } from "./examples.ts";
import type { transformations } from "./transformations.ts";
import { verified } from "./verifier.ts";

const invalid: readonly (PlantedBug & { readonly errors: readonly string[] })[] = [
  {
    what: "upper bounds that are not checked",
    file: "model/relations.ts",
    replace: "a.low <= b.low && b.high <= a.high",
    by: "a.low <= b.low",
    errors: ["assigned value:", "initial value:", "message field:", "local:"],
  },
  {
    what: "values that are never checked",
    file: "expressions/expected.ts",
    replace: "!fits || context.alwaysChecks(type)",
    by: "false",
    errors: ["argument:", "field of a case:"],
  },
  {
    what: "a mapping that is not checked",
    file: "properties/refinement.ts",
    replace: "? fitting\n",
    by: "? result\n",
    errors: ["mapping:"],
  },
  {
    what: "a reply to a process that is no receiver",
    file: "code/statements.ts",
    replace: "withReceiverCheck(one, scope)",
    by: "one",
    errors: ["receiver:"],
  },
  {
    what: "a placeholder without a diagnostic",
    file: "expressions/name-expressions.ts",
    replace: "return selfOf(scope.self, span);",
    by: "return context.poison(span);",
    errors: ["placeholder for an error"],
  },
  {
    what: "an initializer that does not wait for its inputs",
    file: "declarations/initialization-order.ts",
    replace: "initializationOrder: order,",
    by: "initializationOrder: usual,",
    errors: ["uninitialized variable"],
  },
];

const wrong: readonly (PlantedBug & { readonly text: string; readonly foundBy: keyof typeof transformations })[] = [
  {
    what: "an `enabled` that tries only the alphabetically first process type",
    file: "expressions/action-references.ts",
    replace: "? own : all",
    by: "? own.sort((a, b) => a.process.name.localeCompare(b.process.name)).slice(0, 1) : all",
    text: examples.messages,
    foundBy: "renaming",
  },
  {
    what: "an `enabled` that tries only the first process type",
    file: "expressions/action-references.ts",
    replace: "? own : all",
    by: "? own.slice(0, 1) : all",
    text: examples.messages,
    foundBy: "reordering declarations",
  },
  {
    what: "constants that depend on the order of their fields",
    file: "model/type-values.ts",
    replace: "expr.fields.toSorted((a, b) => (a.name < b.name ? -1 : 1))",
    by: "expr.fields",
    text: examples.fairness,
    foundBy: "reordering fields",
  },
  {
    what: "a quorum of the inferred type",
    file: "expressions/quorums.ts",
    replace: 'if (inferred.kind === "never") return',
    by: "return",
    text: examples.quorum,
    foundBy: "inlining a define",
  },
  {
    what: "a quorum of the range of an element",
    file: "expressions/quorums.ts",
    replace: 'if (inferred.kind === "never") return',
    by: "return",
    text: "model M\nstate x: 1..2 = 1\ndefine voters: Set<1..5> = {x, 2}\ninvariant Enough: isQuorum(voters)",
    foundBy: "widening ranges",
  },
];

/** Everything that `compareTransformed` needs from one copy of the source. */
const plant = ({ file, ...edit }: PlantedBug): Promise<Checker> =>
  plantIn(".", { ...edit, file: `language/ir/${file}` }, [
    "language/ir/link.ts",
    "language/ir/lower.ts",
    "checker/driver/search/check-model.ts",
    "checker/interpreter/index.ts",
  ]);

export function plantedLoweringTests(sample: Sample): void {
  const { isExtended } = sample;
  it("every planted bug still applies to the sources", () => {
    for (const { what, file, replace } of [...invalid, ...wrong])
      expect(readFileSync(`src/language/ir/${file}`, "utf8").split(replace).length, what).toBe(2);
  });

  it.each(isExtended ? invalid.slice(1) : invalid.slice(0, 1))("the verifier finds $what", async (bug) => {
    const compiler = await plantIn<Compiler>("language/ir", bug);
    const messages = Object.values(examples).flatMap((text) => {
      try {
        verified(unverifiedModelIn(text, compiler));
        return [];
      } catch (problem) {
        return (problem as Error).message;
      }
    });
    for (const error of bug.errors) expect(messages.join("\n")).toContain(`\n${error}`);
  });

  it.each(isExtended ? wrong.slice(0, -1) : wrong.slice(-1))("$foundBy finds $what", async (bug) => {
    const checker = await plant(bug);
    for (let run = 0; run < 20; run++) {
      const comparisons = await rolled((dice) => compareTransformed(bug.text, dice, 400, checker), 1, run);
      const own = comparisons.find(({ transformation }) => transformation === bug.foundBy);
      if (own && !isDeepStrictEqual(own.found, own.expected)) return;
    }
    expect.fail("no transformed model had another result");
  });
}
