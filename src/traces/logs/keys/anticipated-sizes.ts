/** Chooses the sizes with which the search of a key starts. They depend on that key alone. */
import { cached } from "../../../base/support/index.ts";
import type { Code } from "../../../language/ir/index.ts";
import { codeOfRuns } from "../legacy/resized-types.ts";
import type { Excess, RaisedBounds } from "../model/raised-bounds.ts";
import { variesWith } from "../sizes/dimensions.ts";
import type { ModelSource } from "../witness/instance.ts";

const coarseFactor = 16;
const maxCoarseValue = 2 ** 32;
const unread = new WeakMap<ModelSource, readonly string[]>();

/** The parameters that only size variables and arguments. */
const unreadParameters = ({ source, all }: RaisedBounds): readonly string[] =>
  cached(unread, source, () => {
    const { written } = source;
    const domains = new Set<Code>(written.actions.flatMap(({ parameters }) => parameters.map(({ domain }) => domain)));
    const code = codeOfRuns(written).filter((one) => !domains.has(one));
    return all.filter((bound) => !code.some((one) => variesWith(source, one, bound))).map(({ name }) => name);
  });

/** Makes room for all the values, and returns whether a parameter has grown. */
export function growInAdvance(bounds: RaisedBounds, excesses: readonly Excess[]): boolean {
  const { sizes } = bounds;
  const values = new Map<string, number>();
  for (const excess of excesses) {
    bounds.grow(excess);
    for (const [at, { name, to }] of bounds.all.entries())
      if (to > (values.get(name) ?? sizes.raised[at]!.to)) values.set(name, to);
    bounds.sizes = sizes;
  }
  for (const [name, to] of values) {
    // Each combination of sizes costs a model, so several parameters take fewer, larger steps.
    const isCoarse = values.size > 1 && to <= maxCoarseValue && unreadParameters(bounds).includes(name);
    let value = isCoarse ? coarseFactor : to;
    while (value < to) value *= coarseFactor;
    bounds.set(name, value);
  }
  return values.size > 0;
}
