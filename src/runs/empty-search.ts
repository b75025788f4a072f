/** Decides whether the bounds of a lock-step search stopped the code so early that a pass would mean nothing. */

import { type CheckerSupervisor, reachesAny } from "../checker/driver/index.ts";
import { type ComparisonOutcome, type RaisedSettings, settingsThatAllow } from "../conformance/compare/index.ts";
import type { Model, Property } from "../language/ir/index.ts";
import type { EmptySearch } from "../output/report/conformance/index.ts";
import { modelSupervisor } from "./code-supervisor.ts";

/** `modelWith` loads the model with other values of its parameters and fault budgets. */
export function emptySearchOf(
  { isComplete, isSearched, isActive, divergence, firstCut, claims }: ComparisonOutcome,
  model: Model,
  modelWith: (settings: RaisedSettings) => Model | undefined,
  runner: CheckerSupervisor,
): EmptySearch | undefined {
  if (!isComplete || !isSearched || divergence || !firstCut) return undefined;
  if (isActive && !claims?.missed.length) return undefined;
  const { bound, step } = firstCut;
  const found = runner.runBriefly(() => step && settingsThatAllow(step, bound, model, modelWith));
  return { bound, settings: "value" in found ? found.value : undefined, lacks: isActive ? "claims" : "steps" };
}

/** A model declares its claims to be reachable, so only a finished search of the model counts against that. */
export const mayModelReach = async (
  model: Model,
  [first, ...others]: readonly Property[],
  runner: CheckerSupervisor,
): Promise<boolean> =>
  first !== undefined && (await reachesAny(model, [first, ...others], modelSupervisor(runner))) !== false;
