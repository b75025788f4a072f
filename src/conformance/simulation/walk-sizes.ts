/** Chooses other values for the parameters in `grow`, when the model cannot follow a walk. */
import { type Action, allCodeIn, type Code, type Expr, type Model, type Property } from "../../language/ir/index.ts";
import {
  choiceDomainsOf,
  countedNames,
  iteratedDomainsOf,
  largerSizes,
  namesOf,
  type RaisedBounds,
  valuesIn,
  variesWith,
  withoutBounds,
  withoutGhosts,
} from "../../traces/logs/index.ts";
import type { Divergence } from "../compare/index.ts";

/** Bounds that usually suffice for a walk, and bounds that always do. */
export const ampleBounds: number = 12;
export const hugeBounds: number = 1000;
/** A counter that grows by one in each step stays within this. */
const roomForWholeWalk = 400;

/** A bound, or a type that is too small, with the parameters behind it. */
interface Limit {
  readonly settings: readonly { readonly name: string }[];
}

const doubledIn = (bounds: RaisedBounds, names: readonly string[]): RaisedBounds =>
  bounds.withValues(new Set(names), (value) => (2 * value < hugeBounds ? Math.max(4, 2 * value) : value));

const parametersBehind = ({ source, all }: RaisedBounds, { settings }: Limit): RaisedBounds["all"] =>
  all.filter((one) => settings.some(({ name }) => namesOf(source, one.name).has(name)));

/**
 * Each increase repeats the walk. So if a bound depends on a parameter whose size costs nothing, this gives all such
 * parameters room for a whole walk. The length of a log costs nothing. The keys of a map and the range of a quantifier
 * do, and so do the choices of an action that the walk lists, rather than matches with a step of the code. A choice
 * that may go into an uncompared variable costs too, because each of its values is a state to follow.
 */
export function raisedForWholeWalk(
  bounds: RaisedBounds,
  bound: Limit,
  isListed: (action: Action) => boolean,
  uncompared: readonly string[],
): RaisedBounds {
  const { source, all } = bounds;
  const { actions, variables } = withoutGhosts(withoutBounds(source.written));
  const listed = allCodeIn([
    ...variables.flatMap(({ storage, initial }) => (storage === "ghost" ? [] : initial.value)),
    ...allCodeIn(actions).flatMap(iteratedDomainsOf),
    ...choiceDomainsOf(actions.filter(isListed)),
  ]);
  const hidden = allCodeIn(
    variables
      .filter(({ process, name }) => uncompared.includes(`${process?.name}.${name}`))
      .map(({ type, span }): Expr => ({ kind: "domain", of: type, type: { kind: "set", item: type }, span })),
  );
  const choices = allCodeIn(choiceDomainsOf(actions));
  const free = all.filter((one) => {
    const sizes = (some: readonly Code[]): boolean => some.some((code) => variesWith(source, code, one));
    return one.to < roomForWholeWalk && !sizes(listed) && !(sizes(hidden) && sizes(choices));
  });
  if (!parametersBehind(bounds, bound).some((one) => free.includes(one))) return bounds;
  return bounds.withValues(new Set(free.map(({ name }) => name)), () => roomForWholeWalk);
}

/** Doubles the parameters behind a bound that has cut a step of the code. With `isChoice`, a choice lacked a value. */
export function raisedFor(bounds: RaisedBounds, bound: Limit, isChoice: boolean): RaisedBounds {
  const { source } = bounds;
  const named = parametersBehind(bounds, bound);
  // The condition of a choice may depend on a parameter that its domain does not name.
  if (isChoice && named.length === 0) return doubledIn(bounds, countedNames(bounds));
  // A walk lists every choice in every state, and larger choices would overflow the larger types again.
  const choices = isChoice ? [] : allCodeIn(choiceDomainsOf(source.written.actions));
  const useful = named.filter((one) => one.to < ampleBounds || !choices.some((code) => variesWith(source, code, one)));
  return doubledIn(
    bounds,
    useful.map(({ name }) => name),
  );
}

/**
 * The sizes that may allow a step which these reject: first the set values, then larger ones. `model` has these sizes.
 * `broken` is set if the step is allowed, but violates this invariant.
 */
export function* alternativesTo(
  bounds: RaisedBounds,
  model: Model,
  { pair, event }: Divergence,
  isListed: (action: Action) => boolean,
  broken?: Property,
): Generator<RaisedBounds> {
  const { source, all } = bounds;
  // `sold <= MaxOrders` may be false only because the run is longer than the parameter allows.
  const read = broken
    ? allCodeIn(source.written.properties.filter(({ name }) => name === broken.name).map(({ formula }) => formula))
    : [];
  const limiting = all.filter((one) => read.some((code) => variesWith(source, code, one))).map(({ name }) => name);
  if (limiting.length > 0) yield bounds.withValues(new Set(limiting), (value) => Math.max(hugeBounds, value));
  if (broken || all.length === 0) return;
  const counted = countedNames(bounds);
  const asSet = (names: readonly string[]): RaisedBounds =>
    bounds.fork({ raised: all.map((one) => (names.includes(one.name) ? { ...one, to: one.from } : one)) });
  yield* [...counted.map((name) => asSet([name])), asSet(counted), asSet(all.map(({ name }) => name))];
  const parts = event?.kind === "code" ? [event] : event?.kind === "round" ? event.shares : [];
  const values = [
    pair.states.slice(0, 1).map((state) => valuesIn(model, state)),
    parts.map(({ effects }) => [effects?.after.shown, effects?.sent.map(({ fields }) => fields)]),
  ];
  const { actions } = source.written;
  // A walk lists these choices in every state.
  const choices = allCodeIn(choiceDomainsOf(actions.filter(isListed)));
  const isTooSlow = (one: RaisedBounds["all"][number], at: number): boolean =>
    one.to > Math.max(hugeBounds, all[at]!.to) && choices.some((code) => variesWith(source, code, one));
  for (const larger of largerSizes(bounds, { actions, properties: [], values }))
    if (!larger.all.some(isTooSlow)) yield larger;
}
