/** The comparison with `check` on random models finds bugs that are planted in the proofs of progress. */
import { expect, it } from "vitest";
import { rolled } from "../../fuzz/soundness/dice.ts";
import { type Product, productFiles } from "../../integration/prover/false-claims/fuzzer.ts";
import { examineFlawed } from "../../integration/prover/false-claims/progress-fuzzer.ts";
import { writeProgressModel } from "../../integration/prover/false-claims/progress-models.ts";
import { closeSolverAfterAll } from "../../integration/prover/support.ts";
import { type PlantedBug, plantIn } from "../../plant-bug.ts";

closeSolverAfterAll();

/** `needs` only saves time, by skipping the models that have another flaw. */
const bugs: readonly (PlantedBug & { readonly needs: RegExp })[] = [
  {
    what: "a weak condition is retired like a strong one",
    file: "prover/induction/progress-rule.ts",
    replace: 'family.strength === "weak" &&',
    by: "false &&",
    needs: /«weak\|strong»/,
  },
  {
    what: "a condition is idle although its actions move",
    file: "prover/induction/progress-rule.ts",
    replace: "if (family.steps.some(({ action }) => moving.has(action))) return;",
    by: "",
    needs: /\| for each wins»/,
  },
  {
    what: "every premise lasts",
    file: "prover/induction/progress-rule.ts",
    replace: "await lastingOf(position.now)",
    by: "position.now",
    needs: /⇝ «□|stays\(«/,
  },
  {
    what: "a guessed condition needs no proof that it lasts",
    file: "prover/induction/progress-rule.ts",
    replace: "await lastingOf(weaker)",
    by: "weaker",
    needs: /Idle ⇝ «□/,
  },
  {
    what: "a written rank needs no proof",
    file: "prover/induction/progress-rule.ts",
    replace: "if (!isMonotonic) return;",
    by: "if (!isMonotonic && !rank.written) return;",
    needs: /«(weak|\| for each wins|\{light).*decreases ¬?light/s,
  },
  {
    what: "the last query reads weak fairness as strong",
    file: "prover/encoding/tail.ts",
    replace: 'family.strength === "weak" ? sometime : throughout',
    by: "throughout",
    needs: /«weak\|strong»/,
  },
  {
    what: "only the first way to fail counts",
    file: "prover/encoding/tail.ts",
    replace: "formula.parts.flatMap(casesOf)",
    by: "formula.parts.slice(0, 1).flatMap(casesOf)",
    needs: /∧ ◇ «□/,
  },
  {
    what: "`◇` means `□` in the tail",
    file: "prover/encoding/tail.ts",
    replace: 'kind === "always" ? throughout : ever',
    by: "throughout",
    needs: /again.*«□ ◇/s,
  },
  {
    what: "a quantifier's domain never changes",
    file: "prover/encoding/temporal.ts",
    replace: "isRigid: isRigid(domain)",
    by: "isRigid: true",
    needs: /»(□ )?∃ v/,
  },
  {
    what: "a formula always has a value",
    file: "prover/induction/progress.ts",
    replace: "isPropertyDefined(system, property, before)",
    by: "True",
    needs: /«if /,
  },
  {
    what: "each parameter has its own condition",
    file: "language/ir/properties/fairness.ts",
    replace: '["self" as const, ...keys]',
    by: '["self" as const, ...keys, ...action.parameters.map(({ local }) => local)]',
    needs: /\| for each wins»/,
  },
  {
    what: "a step that changes nothing is enabled",
    file: "prover/encoding/fairness.ts",
    replace: "someStep((step) => this.#changes(this.#system.evaluator.model.variables, state, step))",
    by: "someStep(() => True)",
    needs: /«x := x/,
  },
  {
    what: "a fault prevents a deadlock",
    file: "prover/encoding/fairness.ts",
    replace: "actions.filter(isSystemAction)",
    by: "actions",
    needs: /«\|fair weak restart/,
  },
  {
    what: "a forged message must arrive",
    file: "prover/encoding/system.ts",
    replace: " || run.reading?.isHonest",
    by: "",
    needs: /on Go.*«fault byz/s,
  },
  {
    what: "a step may rely on a forgery",
    file: "prover/encoding/system.ts",
    replace: "if (run.isSure)",
    by: "if (false)",
    needs: /∧ sent.*«fault byz/s,
  },
  {
    what: "a shared capacity is one for each channel",
    file: "prover/encoding/networks.ts",
    replace: "if (each) return not(",
    by: "if (true) return not(",
    needs: /«\| each» overflow block/,
  },
  {
    what: "a full network never blocks",
    file: "prover/encoding/statements.ts",
    replace: 'overflow === "block" ? run.isSure',
    by: 'overflow === "block" ? false',
    needs: /«(send Other|2\||; reply).*overflow block/s,
  },
];

const texts = Array.from({ length: 1000 }, (_, run) => rolled(writeProgressModel, 1, run));

it.each(bugs)("finds that $what", async (bug) => {
  const planted = await plantIn<Product>(".", bug, productFiles);
  for (const text of texts.filter((one) => bug.needs.test(one))) {
    if ((await examineFlawed(text, planted)).proved.length === 0) continue;
    expect((await examineFlawed(text)).proved, text).toEqual([]);
    return;
  }
  expect.unreachable("no false claim was proved");
});
