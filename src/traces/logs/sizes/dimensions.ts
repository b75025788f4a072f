/** Treats each number that has grown as a dimension, along which other instances of a model can be tried. */
import { spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type Action,
  allCodeIn,
  type Code,
  declaredSizeOf,
  type Expr,
  isUniformMap,
  placeKey,
  type Type,
} from "../../../language/ir/index.ts";
import { limitKey, type ModelSource, type RaisedBound, type ResizedLimit, type Sizes } from "../witness/instance.ts";
import { namesDerivedFrom } from "./grow.ts";
import { isSizedBy, quoted, sizedTypesIn } from "./sized-types.ts";

export type Dimension = RaisedBound | ResizedLimit;

export const dimensionKey = (one: Dimension): string => ("name" in one ? one.name : limitKey(one));

export const dimensionText = (one: Dimension, value: number): string =>
  "name" in one ? `${one.name} = ${value}` : `${quoted(one.declaration)} ending at ${value}`;

export const isDeclaredAt = (type: Type, { declaration }: ResizedLimit): boolean => {
  const own = declaredSizeOf(type)?.declaration;
  return own !== undefined && placeKey(own) === placeKey(declaration);
};

const derivedNames = new WeakMap<ModelSource, Map<string, ReadonlySet<string>>>();

/** The names that stand for a parameter in the text of a size. */
export const namesOf = (source: ModelSource, parameter: string): ReadonlySet<string> =>
  cached(
    cached(derivedNames, source, () => new Map()),
    parameter,
    () => (source.grow ? namesDerivedFrom(source, parameter) : new Set([parameter])),
  );

/** Whether a number or a type that is used as a value changes along a dimension. */
export function variesWith(source: ModelSource, code: Code, dimension: Dimension): boolean {
  const types = code.kind === "domain" ? sizedTypesIn(code.of) : [];
  if (!("name" in dimension)) return types.some((type) => isDeclaredAt(type, dimension));
  const names = namesOf(source, dimension.name);
  return code.kind === "literal" ? names.has(spanText(code.span)) : types.some((type) => isSizedBy(type, names));
}

/** The domains of the parameters and picks of some actions. */
export const choiceDomainsOf = (actions: readonly Action[]): readonly Expr[] =>
  [
    ...actions.flatMap(({ parameters }) => parameters),
    ...allCodeIn(actions).flatMap((code) => (code.kind === "pick" ? code.binders : [])),
  ].map(({ domain }) => domain);

/** The domains that some code goes through in full, as in a quantifier, a comprehension or a loop. */
export const iteratedDomainsOf = (code: Code): readonly Expr[] => {
  if (code.kind === "choose") return [code.binder.domain];
  return "binders" in code && code.kind !== "pick" ? code.binders.map(({ domain }) => domain) : [];
};

const constants = new WeakMap<Action, readonly Code[]>();

/** The numbers and types on whose exact size an action depends. A choice, or a map of `None`, only needs enough room. */
const constantsOf = (action: Action): readonly Code[] =>
  cached(constants, action, () => {
    const code = allCodeIn([action.parameters, action.guard, action.body, action.rounds]);
    const isReset = action.kind === "crash" || action.kind === "restart";
    const harmless = code.flatMap((one): readonly Code[] => {
      if (one.kind === "require" && one.cuts) return [one];
      if (one.kind === "setOperation" && one.operator === "in" && one.right.kind === "domain") return [one.right];
      const isBlank = one.kind === "mapOf" && isUniformMap(one) && (isReset || one.value.type.kind === "option");
      return isBlank ? [one.binders[0]!.domain] : [];
    });
    const omitted = new Set(allCodeIn([choiceDomainsOf([action]), harmless]));
    const initial = code.flatMap((one) => (one.kind === "read" ? one.variable.initial : []));
    const wholeSets = initial.flatMap(({ mode, value }) => (mode === "value" && value.kind === "domain" ? value : []));
    return [...code, ...wholeSets].filter((one) => ["domain", "literal"].includes(one.kind) && !omitted.has(one));
  });

/** The dimensions that have grown upwards, and on whose exact size one of the actions depends. */
export const countedDimensions = (
  source: ModelSource,
  sizes: Sizes,
  actions: readonly Action[],
): readonly Dimension[] =>
  [...sizes.raised, ...sizes.resized].filter(
    (one) =>
      one.to > one.from && actions.some((action) => constantsOf(action).some((code) => variesWith(source, code, one))),
  );

/** The parameters on whose exact value an action depends, whether or not they have grown. */
export function countedNames({ source, sizes }: { source: ModelSource; sizes: Sizes }): readonly string[] {
  const raised = sizes.raised.map((one) => ({ ...one, to: one.from + 1 }));
  const counted = countedDimensions(source, { raised, resized: [] }, source.written.actions);
  return counted.flatMap((one) => ("name" in one ? one.name : []));
}

/** Bisects for the least value from `low` that is enough, given that `high` is. */
export function leastValue(low: number, high: number, isEnough: (value: number) => boolean): number {
  let [from, to] = [low, high];
  for (let value = low; from < to; value = Math.floor((from + to) / 2))
    if (isEnough(value)) to = value;
    else from = value + 1;
  return to;
}
