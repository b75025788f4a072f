/** Finds the parts of a model that depend on the value of a parameter. */
import { spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { type Action, allCodeIn, type Code, type Expr, isUniformMap, type Model } from "../../../language/ir/index.ts";
import type { ModelSource, RaisedBound } from "../witness/instance.ts";
import { namesDerivedFrom } from "./grow.ts";
import { isSizedBy, sizedTypesIn } from "./sized-types.ts";

/** All code of a model that a run may evaluate. */
export const codeOfRuns = ({ actions, properties, variables, initially, terminal }: Model): readonly Code[] =>
  allCodeIn([
    actions.map(({ parameters, guard, body, rounds }) => [parameters, guard, body, rounds]),
    properties.map(({ formula }) => formula),
    variables.map(({ initial }) => initial.value),
    initially,
    terminal,
  ]);

const derivedNames = new WeakMap<ModelSource, Map<string, ReadonlySet<string>>>();

/** The names that stand for a parameter in the text of a size. */
export const namesOf = (source: ModelSource, parameter: string): ReadonlySet<string> =>
  cached(
    cached(derivedNames, source, () => new Map()),
    parameter,
    () => namesDerivedFrom(source, parameter),
  );

/** Whether a number or a type that is used as a value changes with a parameter. */
export function variesWith(source: ModelSource, code: Code, { name }: Pick<RaisedBound, "name">): boolean {
  const names = namesOf(source, name);
  if (code.kind === "literal") return names.has(spanText(code.span));
  return code.kind === "domain" && sizedTypesIn(code.of).some((type) => isSizedBy(type, names));
}

/** The domains of the parameters and picks of some actions. */
export const choiceDomainsOf = (actions: readonly Action[]): readonly Expr[] =>
  [
    ...actions.flatMap(({ parameters }) => parameters),
    ...allCodeIn(actions).flatMap((code) => (code.kind === "pick" ? code.binders : [])),
  ].map(({ domain }) => domain);

/** The same for a whole model, with the domains of its initial values. */
export const allChoiceDomainsOf = ({ actions, variables }: Model): readonly Expr[] => [
  ...choiceDomainsOf(actions),
  ...variables.flatMap(({ initial }) => (initial.mode === "value" ? [] : initial.value)),
];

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

/** Whether one of the actions depends on the exact value of a parameter. */
export const isCounted = (source: ModelSource, name: string, actions = source.written.actions): boolean =>
  actions.some((action) => constantsOf(action).some((code) => variesWith(source, code, { name })));

type Growing = { readonly source: ModelSource; readonly all: readonly RaisedBound[] };

/** The parameters that have grown, and on whose exact value one of the actions depends. */
export const countedDimensions = ({ source, all }: Growing, actions?: readonly Action[]): readonly RaisedBound[] =>
  all.filter(({ name, from, to }) => to > from && isCounted(source, name, actions));

/** The parameters on whose exact value an action depends, whether or not they have grown. */
export const countedNames = ({ source, all }: Growing): readonly string[] =>
  all.map(({ name }) => name).filter((name) => isCounted(source, name));

/** Bisects for the least value from `low` that is enough, given that `high` is. */
export function leastValue(low: number, high: number, isEnough: (value: number) => boolean): number {
  let [from, to] = [low, high];
  for (let value = low; from < to; value = Math.floor((from + to) / 2))
    if (isEnough(value)) to = value;
    else from = value + 1;
  return to;
}
