/** Summarizes the models of all keys, each of which has its own sizes, for the verdict. */
import type { FittedModel } from "../model/fitted-model.ts";

/** Returns `summary` with the larger value of each parameter. */
export function withLargestSizes(summary: FittedModel, other: FittedModel): FittedModel {
  const parameters = summary.whole.parameters.map((one, at) => {
    const its = other.whole.parameters[at]!;
    return Number(its.shown) > Number(one.shown) ? its : one;
  });
  const ascending = [...summary.lifted, ...other.lifted].sort((a, b) => a.to - b.to);
  return {
    ...summary,
    whole: { ...summary.whole, parameters },
    lifted: parameters.flatMap(({ name }) => ascending.findLast((one) => one.name === name) ?? []),
    largeKeys: [...new Set([...summary.largeKeys, ...other.largeKeys])],
  };
}
