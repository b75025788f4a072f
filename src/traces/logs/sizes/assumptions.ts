/** Raises a parameter in `grow` as far as the model's assumptions, and the types of its parameters, allow. */
import { cached } from "../../../base/support/index.ts";
import { usedImports } from "../../../language/ir/index.ts";
import { namesIn } from "../../../language/syntax/index.ts";
import type { ModelSource, RaisedBound } from "../witness/instance.ts";
import { leastValue, namesOf } from "./dimensions.ts";

type Values = readonly RaisedBound[];

const knownGroups = new WeakMap<ModelSource, readonly (readonly string[])[]>();
const knownValidity = new WeakMap<ModelSource, Map<string, boolean>>();

/** For each `assume`, and each parameter that has a type, the listed parameters on which it depends. */
const groupsOf = (source: ModelSource): readonly (readonly string[])[] =>
  cached(knownGroups, source, () =>
    [source.unit, ...new Set(usedImports(source.unit).values())]
      .flatMap(({ declarations }) => declarations)
      .flatMap((node) => {
        if (node.kind === "assume") return [namesIn(node)];
        return node.kind === "param" && node.type ? [[node.name.text, ...namesIn(node.type)]] : [];
      })
      .map((used) => (source.grow ?? []).filter((name) => used.some((one) => namesOf(source, name).has(one))))
      .filter(({ length }) => length > 0),
  );

/** The parameters that assumptions relate to this one, directly or through others. Empty if none names it. */
function relatedTo(source: ModelSource, name: string): ReadonlySet<string> {
  const groups = groupsOf(source);
  const related = new Set(groups.find((group) => group.includes(name)));
  // The iteration also visits the names that it adds.
  for (const known of related)
    for (const group of groups) if (group.includes(known)) for (const other of group) related.add(other);
  return related;
}

/** Whether an assumption or a type restricts a listed parameter. */
export const isConstrained = (source: ModelSource, name: string): boolean => relatedTo(source, name).size > 0;

/** Whether the assumptions hold. Only a model that has some is lowered. */
export const areAllowed = (source: ModelSource, values: Values): boolean =>
  groupsOf(source).length === 0 ||
  cached(
    cached(knownValidity, source, () => new Map()),
    `${values.map(({ to }) => to)}`,
    () => source.lower(values).value !== undefined,
  );

/** A value and its successors, of which `assume N mod 3 = 1` allows one. */
const valuesFrom = (value: number): readonly number[] => [0, 1, 2, 3].map((more) => value + more);

/**
 * Returns the values with one of them raised towards `wanted`. If `assume MaxDeposit <= Budget` stops it at a value that
 * is `enough`, it takes that, because the exact `Budget` may matter. Otherwise both grow, by one factor or, as
 * `assume B = A + 1` needs, by one amount. A parameter of type `1..1000` stops at 1000. Undefined if no larger value is
 * allowed.
 */
export function raisedWithinAssumptions(
  source: ModelSource,
  values: Values,
  name: string,
  wanted: number,
  enough = wanted,
): Values | undefined {
  const now = values.find((one) => one.name === name)!.to;
  const related = relatedTo(source, name);
  const alone = (to: number): Values => values.map((one) => (one.name === name ? { ...one, to } : one));
  if (related.size === 0) return alone(wanted);
  const withOthers = (change: (value: number, to: number) => number) => (to: number) =>
    alone(to).map((one) => (one.name !== name && related.has(one.name) ? { ...one, to: change(one.to, to) } : one));
  const scaled = withOthers((value, to) => Math.ceil((Math.max(1, value) * to) / Math.max(1, now)));
  const shifted = withOthers((value, to) => value + to - now);
  const raisedBy = (ways: readonly ((to: number) => Values)[], least: number): Values | undefined => {
    const allowed = (to: number) => ways.map((way) => way(to)).find((some) => areAllowed(source, some));
    const largest = valuesFrom(wanted).find(allowed) ?? leastValue(least, wanted, (to) => !allowed(to)) - 1;
    return largest >= least ? allowed(largest) : undefined;
  };
  return raisedBy([alone], Math.min(wanted, Math.max(now + 1, enough))) ?? raisedBy([alone, scaled, shifted], now + 1);
}
