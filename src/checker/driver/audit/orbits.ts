/**
 * Renames the members of a state, and tells orbits apart, in the interpreter's values. It shares no code with the
 * engine's symmetry reduction, so it can tell whether that merges the right states.
 */
import { unreachable } from "../../../base/support/index.ts";
import { isSortOf, type Model, type Sort, type Type } from "../../../language/ir/index.ts";
import {
  bagValue,
  ImmutableMap,
  ImmutableSet,
  List,
  type Machine,
  type MapValue,
  mapValue,
  type State,
  storedEnvelopes,
  type Value,
  type Variant,
  variant,
} from "../../interpreter/index.ts";

/** Returns the state in which each member of `sort` has the place of the next one. It is in the same orbit. */
export function rotated(machine: Machine, sort: Sort, state: State): State {
  const { variables, networks } = machine.model;
  const { members } = sort;
  const rename: Renaming = (member, type) =>
    isMemberOf(sort, member, type) ? members[(members.indexOf(member) + 1) % members.length]! : member;
  const values = variables.map((variable) => {
    const { process, type } = variable;
    const owners = process && process === sort.process ? [members.at(-1)!, ...members.slice(0, -1)] : process?.members;
    return (owners ?? [undefined]).map((owner) => renamed(type, state.get(variable, owner), rename));
  });
  const envelopes = networks.map(({ id }) =>
    storedEnvelopes(state, id).map(({ message, from, to, fields, isDuplicate }) => ({
      message,
      from: rename(from),
      to: rename(to),
      fields: renamedFields(message.fields, fields, rename),
      isDuplicate,
    })),
  );
  return machine.stateWith(values, envelopes);
}

/**
 * Describes a state in a way that no renaming changes. States with different outlines are in different orbits. The
 * converse need not hold: a ring of six has the outline of two rings of three.
 *
 * The outline has one description for each member. In it, that member is marked, and the others have only the number of
 * their sort. So `n1.next = n2, n2.next = n1` differs from `n1.next = n1, n2.next = n2`.
 */
export function outlineOf(model: Model, sorts: readonly Sort[], state: State): string {
  const rows = rowsOf(model, state, (member, type) => {
    const at = sorts.findIndex((sort) => isMemberOf(sort, member, type));
    return at < 0 ? member : `${at} ${member}`;
  });
  const sortOf = new Map(sorts.flatMap(({ members }, at) => members.map((member) => [`${at} ${member}`, at])));
  const describeFor = (marked: string): string => {
    const nameOf = (member: string): string => `#${sortOf.get(member) ?? member}${member === marked ? "!" : ""}`;
    return `${rows.map((row) => describe(row, nameOf)).sort()}`;
  };
  return [...sortOf.keys()].map(describeFor).sort().join("\n");
}

/** An injective function on members. Without a type, the member is a process. */
type Renaming = (member: string, type?: Type) => string;

const isMemberOf = (sort: Sort, member: string, type: Type | undefined): boolean =>
  (type ? isSortOf(sort, type) : sort.process !== undefined) && sort.members.includes(member);

/** Divides a state into rows whose order does not matter: the globals, each process, each FIFO channel and each other message. */
function rowsOf({ variables, networks }: Model, state: State, rename: Renaming): readonly Value[] {
  const rows = new Map<string, Value[]>();
  const append = (row: string, head: Value[], ...items: Value[]): void => {
    rows.set(row, [...(rows.get(row) ?? head), ...items]);
  };
  for (const variable of variables)
    for (const owner of variable.process?.members ?? [undefined])
      append(owner ?? "", owner ? [rename(owner)] : [], renamed(variable.type, state.get(variable, owner), rename));
  for (const { id, discipline } of networks)
    for (const [at, { envelope, count, duplicates }] of state.envelopes(id).entries()) {
      const { message, from, to, fields } = envelope;
      const row = discipline === "fifo" ? `${id} ${from} ${to}` : `${id} ${at}`;
      append(
        row,
        [id, rename(from), rename(to)],
        count,
        duplicates,
        message.id,
        renamedFields(message.fields, fields, rename),
      );
    }
  return [...rows.values()].map((row) => List(row));
}

function describe(value: Value, nameOf: (member: string) => string): string {
  if (typeof value === "string") return nameOf(value);
  if (typeof value !== "object") return `${value}`;
  const inner = (part: Value): string => describe(part, nameOf);
  if (List.isList(value)) return `[${(value as List<Value>).toArray().map(inner)}]`;
  if (ImmutableSet.isSet(value)) return `{${(value as ImmutableSet<Value>).toArray().map(inner).sort()}}`;
  if (!("kind" in value)) return `(${[...value].map(([field, item]) => `${field}:${inner(item)}`).sort()})`;
  if (value.kind === "variant") return value.tag + inner(value.arguments);
  return `(${[...value.entries].map((entry) => entry.map(inner).join(":")).sort()})`;
}

const renamedFields = (fields: readonly { type: Type }[], values: List<Value>, rename: Renaming): List<Value> =>
  values.map((value, at) => renamed(fields[at]!.type, value, rename));

function renamed(type: Type, value: Value, rename: Renaming): Value {
  const inner = (partType: Type, part: Value): Value => renamed(partType, part, rename);
  switch (type.kind) {
    case "bool":
    case "int":
    case "never":
      return value;
    case "process":
    case "symmetric":
      return rename(value as string, type);
    case "option":
    case "variant": {
      const { tag, index, arguments: items } = value as Variant;
      const fields = type.kind === "option" ? [{ type: type.item }] : type.cases[index]!.fields;
      return variant(tag, index, renamedFields(fields, items, rename).toArray());
    }
    case "record": {
      const record = value as ImmutableMap<string, Value>;
      return ImmutableMap(
        type.fields.map((one): [string, Value] => [one.name, inner(one.type, record.get(one.name)!)]),
      );
    }
    case "tuple":
      return (value as List<Value>).map((item, at) => inner(type.items[at]!, item));
    case "seq":
      return (value as List<Value>).map((item) => inner(type.item, item));
    case "set":
      return ImmutableSet([...(value as ImmutableSet<Value>)].map((item) => inner(type.item, item)));
    case "bag":
      return bagValue((value as MapValue).entries.mapKeys((item) => inner(type.item, item)));
    case "map":
      return mapValue(
        (value as MapValue).entries.mapEntries(([key, item]) => [inner(type.key, key), inner(type.value, item)]),
      );
    default:
      return unreachable(type);
  }
}
