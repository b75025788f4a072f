/** Chooses other values for the parameters in `grow`, when the model cannot follow a walk. */
import { allCodeIn } from "../../language/ir/index.ts";
import { choiceDomainsOf, countedDimensions, namesOf, type RaisedBounds, variesWith } from "../../traces/logs/index.ts";
import type { Bound } from "../compare/index.ts";

/** Bounds that usually suffice for a walk, and bounds that always do. */
export const ampleBounds: number = 12;
export const hugeBounds: number = 1000;

const doubledIn = (bounds: RaisedBounds, names: readonly string[]): RaisedBounds =>
  bounds.withValues(new Set(names), (value) => (2 * value < hugeBounds ? Math.max(4, 2 * value) : value));

/** The parameters on whose exact value an action depends. */
function countedNames({ source, all }: RaisedBounds): readonly string[] {
  const raised = all.map((one) => ({ ...one, to: one.from + 1 }));
  const counted = countedDimensions(source, { raised, resized: [] }, source.written.actions);
  return counted.flatMap((one) => ("name" in one ? one.name : []));
}

/** Doubles the parameters behind a bound that has cut a step of the code. With `isChoice`, a choice lacked a value. */
export function raisedFor(bounds: RaisedBounds, { settings }: Bound, isChoice: boolean): RaisedBounds {
  const { source, all } = bounds;
  const named = all.filter((one) => settings.some(({ name }) => namesOf(source, one.name).has(name)));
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

/** The sizes that may allow a step which these reject: first the set values, then larger ones for a guard. */
export function alternativesTo(bounds: RaisedBounds): readonly RaisedBounds[] {
  const counted = countedNames(bounds);
  const asSet = (names: readonly string[]): RaisedBounds =>
    bounds.fork({ raised: bounds.all.map((one) => (names.includes(one.name) ? { ...one, to: one.from } : one)) });
  return [
    ...counted.map((name) => asSet([name])),
    asSet(counted),
    asSet(bounds.all.map(({ name }) => name)),
    ...counted.map((name) => doubledIn(bounds, [name])),
  ];
}
