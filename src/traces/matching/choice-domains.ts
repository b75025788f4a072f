/** Finds the choices of an action that can be solved, and those that are too large to enumerate at every step. */
import { cached } from "../../base/support/index.ts";
import type { Label, StepFilter } from "../../checker/interpreter/index.ts";
import { type Action, type Binder, cardinality, type Expr, eachStatement, type Type } from "../../language/ir/index.ts";

/** The size up to which enumerating a domain costs no more than solving the choice. */
export const maxUnsolved = 256;

export const isSolvable = (domain: Expr): boolean =>
  domain.kind === "range" || (domain.kind === "domain" && integerTypesIn(domain.of).length > 0);

/** The parameters and picks of an action that range over a type with integers, or over a range. */
export const choicesOf = (action: Action): readonly Binder[] =>
  cached(knownChoices, action, () => bindersOf(action).filter(({ domain }) => isSolvable(domain)));
const knownChoices = new WeakMap<Action, readonly Binder[]>();

/** All parameters and picks of an action. */
export function bindersOf({ parameters, body, rounds = [] }: Action): readonly Binder[] {
  const binders = new Set(parameters);
  eachStatement([body, ...rounds.map((one) => one.body)].flat(), (statement) => {
    for (const binder of statement.kind === "pick" ? statement.binders : []) binders.add(binder);
  });
  return [...binders];
}

/** The integer types in a type, outside collections. */
export function integerTypesIn(type: Type): readonly Type[] {
  if (type.kind === "option") return integerTypesIn(type.item);
  if (type.kind === "tuple") return type.items.flatMap(integerTypesIn);
  const records = type.kind === "variant" ? type.cases : type.kind === "record" ? [type] : [];
  return type.kind === "int"
    ? [type]
    : records.flatMap(({ fields }) => fields.flatMap((one) => integerTypesIn(one.type)));
}

const sizes = new WeakMap<Binder, number>();
export const sizeOf = (binder: Binder): number => cached(sizes, binder, () => cardinality(binder.local.type));
export const isLarge = (binder: Binder): boolean => sizeOf(binder) > maxUnsolved;

/** Restricts each large `pick` to the values that a step chose, so that the step can be taken again. */
export function largePicksOf({ action, picks }: Label): StepFilter["candidates"] {
  return (binder, domain) => {
    const { id, name } = binder.local;
    if (!isLarge(binder) || !choicesOf(action).some(({ local }) => local.id === id)) return undefined;
    return picks.flatMap((one) => (one.name === name && domain.has(one.value) ? [one.value] : []));
  };
}
