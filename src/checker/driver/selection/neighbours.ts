/** The sizes of a configuration that can be raised, and its neighbours: the configurations with one size raised by one. */
import type { Model } from "../../../language/ir/index.ts";

/** An integer parameter or a finite fault budget, such as `MaxTerm` or `crash.total`, with a value. */
export interface Size {
  readonly name: string;
  readonly value: number;
}

export const budgetSettings = ["total", "atOnce"] as const;

/** The model's integer parameters, and the finite budgets of the faults that it has. */
export const sizesOf = ({ parameters, faults }: Model): readonly Size[] => [
  ...parameters.flatMap(({ name, shown }) => (/^-?\d+$/.test(shown) ? { name, value: Number(shown) } : [])),
  ...faults.flatMap((fault) =>
    budgetSettings.flatMap((setting) => {
      const value = fault[setting];
      return value === undefined ? [] : { name: `${fault.kind}.${setting}`, value };
    }),
  ),
];

/** Returns for each size the setting that raises it. Each gives a neighbour when it is applied alone. */
export const neighboursOf = (sizes: readonly Size[], by = 1): readonly Size[] =>
  sizes.map(({ name, value }) => ({ name, value: value + by }));

/** Formats a size as the argument of `--set` or `--fault`. */
export const sizeSetting = ({ name, value }: Size): string => `${name}=${value}`;
