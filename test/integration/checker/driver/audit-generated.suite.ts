/** The audit raises no false alarm on generated models, with any reduction. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { needsGraph } from "../../../../src/checker/driver/plan/needs-graph.ts";
import { checkModel } from "../../../../src/checker/driver/search/check-model.ts";
import { limitsOf } from "../../../../src/checker/engine/index.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { symmetryOf } from "../../../../src/language/ir/index.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { handshakesOf, protocolOf } from "../../../fuzz/dead-data/models.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { modelOf } from "../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../sample.ts";
import { slowIf } from "../../../tiers.ts";
import { queueModel } from "../../../unit/checker/engine/symmetry/random-queues.ts";
import { symmetricModel } from "../engine/symmetry/random-symmetric-models.ts";

const generators = { modelOf, protocolOf, handshakesOf, queueModel, symmetricModel };

/** `run` selects the options. With `continue`, a model with violations is audited too. */
async function auditedStates(text: string, run: number): Promise<number> {
  const model = modelIn(text);
  if (limitsOf(model).length > 0) return 0;
  const { sorts } = symmetryOf(model);
  const use = { types: sorts.map(({ name }) => name), refused: [], exact: true };
  const request = {
    engine: "compiled",
    continue: true,
    deadlock: true,
    maxStates: 20_000,
    exact: run % 5 === 4,
    renaming: run % 4 === 3 ? undefined : { sorts, fewStates: 0, use },
    removesDeadData: run % 3 === 2 || needsGraph(model) ? undefined : "always",
  } as const;
  const verdict = await checkModel(createMachine(model), request, new Supervisor(idle)).catch((cause) => {
    throw new Error(`run ${run}:\n${text}`, { cause });
  });
  return verdict.audit?.states ?? 0;
}

export function auditTests(sample: Sample): void {
  const runs = sample.isExtended ? 150 : 10;
  for (const [name, generate] of Object.entries(generators))
    it(`the audit accepts the models of ${name}`, slowIf(name !== "modelOf"), async () => {
      let audited = 0;
      for (let run = 0; run < runs; run++) if (await auditedStates(generate(sample.seed(1), run), run)) audited += 1;
      expect(audited).toBeGreaterThan(runs / 3);
    });
}
