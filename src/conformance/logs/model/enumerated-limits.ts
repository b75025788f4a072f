/**
 * Finds the type limits that actions also enumerate up to, as in `log[2..Most]` or `∀ s ∈ Slot`. Such an action misses
 * whatever lies beyond the limit, so once a value has outgrown it, a difference from the model does not show a bug.
 */
import { cached } from "../../../base/source/index.ts";
import type { Machine, State, Value } from "../../../checker/interpreter/index.ts";
import { type Action, declaredSizeOf, type Expr, reachableFrom, type Type } from "../../../language/ir/index.ts";
import { limitText, typeWidener } from "./widened-types.ts";

export type TypedValue = readonly [type: Type, value: Value];

/** Returns a declared type that one of the values outgrows, and whose limit one of the actions enumerates up to. */
export function outgrownLimit(
  machine: Machine,
  values: readonly TypedValue[],
  actions: readonly Action[],
): Type | undefined {
  for (const [whole, value] of values) {
    if (machine.isOfType(whole, value)) continue;
    const found = sizedTypesIn(whole).find(
      (type) =>
        actions.some((action) => enumerationsOf(action).some((one) => endsAt(one, type))) &&
        !machine.isOfType(typeWidener((other) => (other === type ? 0 : Infinity))(whole), value),
    );
    if (found) return found;
  }
  return undefined;
}

/** The values of a state's variables, except those named in `omitted`, and the fields of its messages. */
export const valuesIn = ({ model }: Machine, state: State, omitted: readonly string[] = []): readonly TypedValue[] => [
  ...model.variables
    .filter(({ name }) => !omitted.includes(name))
    .flatMap((one) =>
      (one.process?.members ?? [undefined]).map((owner): TypedValue => [one.type, state.get(one, owner)]),
    ),
  ...model.networks
    .flatMap(({ id }) => state.envelopes(id))
    .flatMap(({ envelope: { message, fields } }) =>
      message.fields.map(({ type }, at): TypedValue => [type, fields.get(at)!]),
    ),
];

/** The reason for an inconclusive verdict. */
export const fixedLimitText = (limit: Type | Expr | string): string =>
  `the run exceeds ${typeof limit === "string" ? limit : limitText(limit)}, which cannot be widened because the model's actions depend on it; raise that limit`;

/** The types with a declared range or capacity that occur in a type. */
export function sizedTypesIn(whole: Type): readonly Type[] {
  const found = new Set<Type>();
  typeWidener((type) => {
    if (declaredSizeOf(type)) found.add(type);
    return 0;
  })(whole);
  return [...found];
}

type Enumeration = Extract<Expr, { kind: "domain" | "range" | "slice" }>;
const enumerations = new WeakMap<Action, readonly Enumeration[]>();

/** A crash enumerates the keys of a map only to restore its initial value. */
const enumerationsOf = (action: Action): readonly Enumeration[] =>
  cached(enumerations, action, () => {
    const { kind, parameters, guard, body, rounds } = action;
    if (kind === "crash" || kind === "restart") return [];
    const parts = [...reachableFrom([parameters, guard, body, rounds], "variable")] as unknown as readonly Expr[];
    return parts.filter((part) => part.kind === "domain" || part.kind === "range" || part.kind === "slice");
  });

const limitOf = (type: Type): number | undefined =>
  type.kind === "int" ? type.high : "max" in type ? type.max : undefined;

function endsAt(enumeration: Enumeration, type: Type): boolean {
  if (enumeration.kind === "domain") return sizedTypesIn(enumeration.of).some((one) => limitOf(one) === limitOf(type));
  const end = enumeration.high.type;
  if (end.kind !== "int" || end.low !== end.high) return false;
  // Indices that start at 0 end one before the limit.
  const isFromZero = enumeration.low.kind === "literal" && enumeration.low.value === 0;
  return end.high === limitOf(type) || (isFromZero && end.high + 1 === limitOf(type));
}
