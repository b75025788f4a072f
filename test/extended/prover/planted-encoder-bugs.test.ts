/** The fuzzer of false claims finds bugs that are planted in the prover and the language. */
import { expect, it } from "vitest";
import { rolled } from "../../fuzz/soundness/dice.ts";
import { examine, type Product, productFiles } from "../../integration/prover/false-claims/fuzzer.ts";
import { writeModel } from "../../integration/prover/false-claims/models.ts";
import { closeSolverAfterAll } from "../../integration/prover/support.ts";
import { type PlantedBug, plantIn } from "../../plant-bug.ts";

closeSolverAfterAll();

/** `needs` only saves time, by skipping the models that lack the construct. */
const bugs: readonly (PlantedBug & { readonly needs: RegExp })[] = [
  {
    what: "a state axiom sees the previous state",
    file: "prover/encoding/system.ts",
    replace: 'kind === "step invariant" ? old : state',
    by: "old",
    needs: /level = old/,
  },
  {
    what: "an action that fails is disabled",
    file: "checker/interpreter/actions/enabled.ts",
    replace: "if (failure) throw",
    by: "if (false) throw",
    needs: /giveUp|urgent/,
  },
  {
    what: "`enabled` never fails",
    file: "prover/encoding/system.ts",
    replace: "return any([...run.errors, ...brokenInvariants]);",
    by: "return False;",
    needs: /Ready/,
  },
  {
    what: "a `var` keeps declared bounds",
    file: "language/ir/names/inference.ts",
    replace: "join(known, known)",
    by: "known",
    needs: /var keys/,
  },
  {
    what: "a blocked and a cut iteration commute",
    file: "prover/encoding/loops.ts",
    replace: ".size > 1",
    by: ".size > 2",
    needs: /overflow bound.*p\.hot/s,
  },
  {
    what: "a map has all its keys",
    file: "prover/encoding/errors.ts",
    replace: 'isOwnType && domain.kind === "domain"',
    by: "true",
    needs: /\{ k: [1N]/,
  },
  {
    what: "a parameter keeps its default",
    file: "prover/encoding/types.ts",
    replace: "this.model.sizes?.ofLiteral(expr) ?? ",
    by: "",
    needs: /x :=/,
  },
];

it.each(bugs)("finds that $what", async (bug) => {
  const planted = await plantIn<Product>(".", bug, productFiles);
  for (let run = 0; run < 2000; run++) {
    const text = rolled(writeModel, 1, run);
    if (bug.needs.test(text) && (await examine(text, planted)).proved.length > 0) {
      expect((await examine(text)).proved, text).toEqual([]);
      return;
    }
  }
  expect.unreachable("no false claim was proved");
});
