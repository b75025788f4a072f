/**
 * Finds how far the parameters in `grow` can move the limit of a type. Its text does not tell: `0..min(Max, 5)` names
 * `Max`, but never ends above 5.
 */
import { cached } from "../../../base/support/index.ts";
import { declaredSizeOf, type End, type Model, placeKey, type Type } from "../../../language/ir/index.ts";
import type { ModelSource, RaisedBound } from "../witness/instance.ts";
import { raisedWithinAssumptions } from "./assumptions.ts";
import { endText, limitOf, sizedTypesIn, storedTypesOf } from "./sized-types.ts";

/** The multiples of the wanted limit that a parameter is given. A limit such as `Max div 100` needs a large one. */
const factors = [2, 64, 2048];

type Limits = ReadonlyMap<string, number>;

const knownLimits = new WeakMap<ModelSource, Map<string, Limits | false>>();

/** The limit of a type, with the sign that makes a wider type's the larger one. */
export const extentOf = (type: Type, end: End): number => (end === "low" ? -1 : 1) * (limitOf(type, end) ?? 0);

const keyOf = (type: Type, end: End): string => `${end} ${placeKey(declaredSizeOf(type)!.declaration)}`;

function limitsIn(model: Model): Limits {
  const parameters = model.actions.flatMap((action) => action.parameters.map(({ local }) => local.type));
  const limits = new Map<string, number>();
  for (const type of [...storedTypesOf(model), ...parameters].flatMap(sizedTypesIn))
    for (const end of ["low", "high"] as const)
      limits.set(keyOf(type, end), Math.max(extentOf(type, end), limits.get(keyOf(type, end)) ?? -Infinity));
  return limits;
}

/** Undefined if the model is too large with these values, or has the type only in a formula. */
function extentWith(source: ModelSource, values: readonly RaisedBound[], type: Type, end: End): number | undefined {
  const limits = cached(
    cached(knownLimits, source, () => new Map<string, Limits | false>()),
    `${values.map(({ to }) => to)}`,
    () => {
      const { value } = source.lower(values);
      return value ? limitsIn(value) : false;
    },
  );
  return limits ? limits.get(keyOf(type, end)) : undefined;
}

/**
 * Returns the largest extent, up to `wanted`, that larger values of the `sizing` parameters give to a declared type. They
 * are raised together, and also one at a time, as `0..Max - Reserved` needs. If that is unknown, it returns `wanted`.
 */
export function largestExtent(
  { source, all }: { readonly source: ModelSource; readonly all: readonly RaisedBound[] },
  sizing: readonly RaisedBound[],
  type: Type,
  end: End,
  wanted: number,
): number {
  const written: readonly RaisedBound[] = all.map((one) => ({ ...one, to: one.from }));
  const least = 2 ** Math.ceil(Math.log2(Math.max(1, wanted, ...sizing.map(({ from }) => from))));
  let largest = -Infinity;
  for (const factor of factors)
    for (const raised of [sizing, ...sizing.map((one) => [one])]) {
      const to = Math.min(factor * least, Number.MAX_SAFE_INTEGER);
      const values = raised.reduce(
        (some, { name }) => raisedWithinAssumptions(source, some, name, to) ?? some,
        written,
      );
      // Most limits are just a parameter, which needs no lowering.
      if (end === "high" && values.some((one) => one.name === endText(type) && one.to >= wanted)) return wanted;
      largest = Math.max(largest, extentWith(source, values, type, end) ?? wanted);
      if (largest >= wanted) return wanted;
    }
  return largest;
}
