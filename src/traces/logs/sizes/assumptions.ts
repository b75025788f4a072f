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

/** Whether the assumptions hold. Only a model that has some is lowered. */
export const areAllowed = (source: ModelSource, values: Values): boolean =>
  groupsOf(source).length === 0 ||
  cached(
    cached(knownValidity, source, () => new Map()),
    `${values.map(({ to }) => to)}`,
    () => source.lower(values).value !== undefined,
  );

/**
 * Returns the values with one of them raised. If `assume MaxDeposit <= MaxBalance` forbids that, both grow by one factor.
 * A parameter of type `1..1000` stops at 1000. Undefined if no larger value is allowed.
 */
export function raisedWithinAssumptions(
  source: ModelSource,
  values: Values,
  name: string,
  wanted: number,
): Values | undefined {
  const now = values.find((one) => one.name === name)!.to;
  const related = relatedTo(source, name);
  const alone = (to: number): Values => values.map((one) => (one.name === name ? { ...one, to } : one));
  if (related.size === 0) return alone(wanted);
  const scaled = (value: number, to: number): number => Math.ceil((Math.max(1, value) * to) / Math.max(1, now));
  const together = (to: number): Values =>
    alone(to).map((one) => (one.name !== name && related.has(one.name) ? { ...one, to: scaled(one.to, to) } : one));
  const allowed = (to: number) => [alone(to), together(to)].find((some) => areAllowed(source, some));
  const largest = allowed(wanted) ? wanted : leastValue(now + 1, wanted, (to) => !allowed(to)) - 1;
  return largest > now ? allowed(largest) : undefined;
}
