/** Finds the bound that may have stopped the code of a lock-step search before it did all that the model does. */

import type { CheckerSupervisor } from "../checker/driver/index.ts";
import { type ComparisonOutcome, type RaisedSettings, settingsThatAllow } from "../conformance/compare/index.ts";
import type { Model } from "../language/ir/index.ts";
import type { CutShort } from "../output/report/conformance/index.ts";

/** `modelWith` loads the model with other values of its parameters and fault budgets. */
export function cutShortOf(
  { isComplete, isSearched, divergence, firstCut }: ComparisonOutcome,
  model: Model,
  modelWith: (settings: RaisedSettings) => Model | undefined,
  runner: CheckerSupervisor,
): CutShort | undefined {
  if (!isComplete || !isSearched || divergence || !firstCut) return undefined;
  const { bound, step } = firstCut;
  const found = runner.runBriefly(() => step && settingsThatAllow(step, bound, model, modelWith));
  return { bound, settings: "value" in found ? found.value : undefined };
}
