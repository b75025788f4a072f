/** The evaluators and the reductions find the same networks to drop or block a send, in generated models. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../src/base/support/index.ts";
import type { SearchRequest } from "../../../src/checker/driver/request/request.ts";
import { checkSafety } from "../../../src/checker/driver/search/safety.ts";
import { limitsOf } from "../../../src/checker/engine/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { symmetryOf } from "../../../src/language/ir/index.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import { standardSample } from "../../sample.ts";
import { idle } from "../dead-data/compare.ts";
import { modelIn } from "./examine.ts";
import { modelOf } from "./whole-model.ts";

function* textsWithOverflow(seed: number): Generator<string, never> {
  for (let run = 0; ; run++) {
    const text = modelOf(seed, run);
    if (/overflow (drop|block)/.test(text)) yield text;
  }
}

async function countFullNetworks(text: string): Promise<number> {
  const model = { ...modelIn(text), properties: [] };
  if (limitsOf(model).length > 0) throw new NothingCompared("the engine does not support the model");
  const search = async (options: Partial<SearchRequest>) => {
    const request = {
      engine: "compiled",
      exact: false,
      continue: false,
      deadlock: false,
      maxStates: 1000,
      ...options,
    } as const;
    return (await checkSafety(createMachine(model), request, new Supervisor(idle))).verdict;
  };
  const { limit, findings, statistics } = await search({});
  if (limit || findings.length > 0) throw new NothingCompared("the search is incomplete");
  const renaming = { sorts: symmetryOf(model).sorts, fewStates: 0, use: { types: [], refused: [], exact: true } };
  for (const options of [{ engine: "interpreter" }, { renaming, removesDeadData: "always" }] as const)
    expect((await search(options)).statistics.fullNetworks, text).toEqual(statistics.fullNetworks);
  return statistics.fullNetworks!.length;
}

it("names the same capacities", { tags: "slow", timeout: 900_000 }, async () => {
  const texts = textsWithOverflow(standardSample.seed(1));
  const counts = await compareGenerated(15, () => countFullNetworks(texts.next().value));
  expect(counts).toContain(0);
  expect(counts).toContain(1);
});
