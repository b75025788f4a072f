/** Summarizes the models of all keys, each of which has its own sizes, for the verdict. */
import type { FittedModel } from "../model/fitted-model.ts";

/** Returns `summary` with the larger value of each parameter, and with the enlarged types of both models. */
export function withLargestSizes(summary: FittedModel, other: FittedModel): FittedModel {
  const parameters = summary.whole.parameters.map((one, at) => {
    const its = other.whole.parameters[at]!;
    return Number(its.shown) > Number(one.shown) ? its : one;
  });
  const properties = summary.whole.properties.filter(({ name }) =>
    other.whole.properties.some((one) => one.name === name),
  );
  const ascending = [...summary.lifted, ...other.lifted].sort((a, b) => a.to - b.to);
  return {
    ...summary,
    whole: { ...summary.whole, parameters, properties },
    lifted: parameters.flatMap(({ name }) => ascending.findLast((one) => one.name === name) ?? []),
    weakened: [...new Map([...summary.weakened, ...other.weakened].map((one) => [one.reason, one])).values()],
    widened: [...new Set([...summary.widened, ...other.widened])],
    largeKeys: [...new Set([...summary.largeKeys, ...other.largeKeys])],
  };
}
