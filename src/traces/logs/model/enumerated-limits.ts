/**
 * Finds the type limits that actions also enumerate up to, as in `log[2..Most]` or `∀ s ∈ Slot`. Such an action misses
 * whatever lies beyond the limit, so once a value has outgrown it, a difference from the model does not show a bug.
 */
import { cached } from "../../../base/support/index.ts";
import {
  equal,
  type ImmutableMap,
  type List,
  type Machine,
  type MapValue,
  type State,
  type Value,
} from "../../../checker/interpreter/index.ts";
import { type Action, allCodeIn, type Code, declaredSizeOf, type Expr, type Type } from "../../../language/ir/index.ts";
import { limitText, typeWidener } from "./widened-types.ts";

export type TypedValue = readonly [type: Type, value: Value];

/** Returns a declared type that one of the values outgrows, and whose limit one of the actions enumerates up to. */
export function outgrownLimit(
  machine: Machine,
  values: readonly TypedValue[],
  actions: readonly Action[],
): Type | undefined {
  return values
    .flatMap(([whole, value]) => outgrownTypesIn(machine, whole, value))
    .find((type) => actions.some((action) => enumerationsOf(action).some((one) => endsAt(one, type))));
}

/**
 * The declared types in `whole` whose limit the value exceeds. A missing key exceeds none: once `N` is raised, the code's
 * value for a `Map<1..N, Status>` always lacks keys.
 */
export function outgrownTypesIn(machine: Machine, whole: Type, value: Value): readonly Type[] {
  if (machine.isOfType(whole, value)) return [];
  return sizedTypesIn(whole).filter(
    (type) => !machine.isOfType(typeWidener((other) => (other === type ? 0 : Infinity), false)(whole), value),
  );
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

/** If `wider` differs from `value` only by further keys in its maps, returns the types of those keys. */
export function furtherKeyTypes(type: Type, value: Value, wider: Value | undefined): readonly Type[] | undefined {
  if (wider === undefined) return undefined;
  if (equal(value, wider)) return [];
  const all = (parts: readonly (readonly Type[] | undefined)[]) =>
    parts.every((part) => part !== undefined) ? parts.flat() : undefined;
  if (type.kind === "map") {
    const [own, more] = [(value as MapValue).entries, (wider as MapValue).entries];
    const inner = [...own].map(([key, item]) => furtherKeyTypes(type.value, item, more.get(key)));
    return all([more.size > own.size ? sizedTypesIn(type.key) : [], ...inner]);
  }
  if (type.kind === "record") {
    const [own, more] = [value as ImmutableMap<string, Value>, wider as ImmutableMap<string, Value>];
    return all(type.fields.map(({ name, type }) => furtherKeyTypes(type, own.get(name)!, more.get(name))));
  }
  const [own, more] = [value as List<Value>, wider as List<Value>];
  if ((type.kind !== "seq" && type.kind !== "tuple") || own.size !== more.size) return undefined;
  return all(
    [...own].map((item, at) => furtherKeyTypes("item" in type ? type.item : type.items[at]!, item, more.get(at))),
  );
}

/**
 * `keyTypes` has the result of `furtherKeyTypes` for each variable. If nothing else differs, returns a type over whose
 * declared values one of the actions builds a map.
 */
export function rebuiltKeyType(
  keyTypes: readonly (readonly Type[] | undefined)[],
  actions: readonly Action[],
): Type | undefined {
  if (!keyTypes.every((types) => types !== undefined)) return undefined;
  const domains = allCodeIn(actions.map(({ body, rounds }) => [body, rounds])).flatMap((part) =>
    part.kind === "mapOf" ? part.binders.map(({ domain }) => domain) : [],
  );
  return keyTypes
    .flat()
    .find((type) => domains.some((one) => (one.kind === "domain" || one.kind === "range") && endsAt(one, type)));
}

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

export const isEnumeration = (code: Code): code is Enumeration =>
  code.kind === "domain" || code.kind === "range" || code.kind === "slice";

const enumerations = new WeakMap<Action, readonly Enumeration[]>();

/** A crash enumerates the keys of a map only to restore its initial value. */
const enumerationsOf = (action: Action): readonly Enumeration[] =>
  cached(enumerations, action, () => {
    const { kind, parameters, guard, body, rounds } = action;
    if (kind === "crash" || kind === "restart") return [];
    return allCodeIn([parameters, guard, body, rounds]).filter(isEnumeration);
  });

export const limitOf = (type: Type): number | undefined =>
  type.kind === "int"
    ? type.high
    : type.kind === "symmetric"
      ? type.members.length
      : "max" in type
        ? type.max
        : undefined;

/** Whether an enumeration ends at the limit of a type. */
export function endsAt(enumeration: Enumeration, type: Type): boolean {
  if (enumeration.kind === "domain")
    return sizedTypesIn(enumeration.of).some((one) =>
      one.kind === "symmetric" ? type.kind === "symmetric" && one.name === type.name : limitOf(one) === limitOf(type),
    );
  const end = enumeration.high.type;
  if (end.kind !== "int" || end.low !== end.high) return false;
  // Indices that start at 0 end one before the limit.
  const isFromZero = enumeration.low.kind === "literal" && enumeration.low.value === 0;
  return end.high === limitOf(type) || (isFromZero && end.high + 1 === limitOf(type));
}
