/**
 * Describes a state in a way that no renaming of symmetric members changes. It shares no code with the engine's
 * symmetry reduction, so it can tell whether that has merged unrelated states.
 *
 * The outline has one description for each member. In it, that member is marked, and the others are only named by
 * their type. So `n1.next = n2, n2.next = n1` differs from `n1.next = n1, n2.next = n2`. States with different outlines
 * are in different orbits. The converse need not hold: a ring of six has the outline of two rings of three.
 */
import type { Model, Sort } from "../../../language/ir/index.ts";
import { ImmutableSet, List, type State, type Value } from "../../interpreter/index.ts";

export function outlineOf(model: Model, sorts: readonly Sort[], state: State): string {
  const sortOf = new Map(sorts.flatMap(({ members }, at) => members.map((member) => [member, `#${at}`] as const)));
  const describeFor = (marked: string): string =>
    describeState(model, state, (member) => `${sortOf.get(member) ?? member}${member === marked ? "!" : ""}`);
  return [...sortOf.keys()].map(describeFor).sort().join("\n");
}

type Namer = (member: string) => string;

/** Lists a row for the globals, each process, each FIFO channel and each other message, in sorted order. */
function describeState({ variables, networks }: Model, state: State, nameOf: Namer): string {
  const rows = new Map<string, string>();
  const append = (row: string, head: string, item: string): void => {
    rows.set(row, `${rows.get(row) ?? head} ${item}`);
  };
  for (const variable of variables)
    for (const owner of variable.process?.members ?? [undefined])
      append(owner ?? "", owner ? nameOf(owner) : "", describeValue(state.get(variable, owner), nameOf));
  for (const { id, discipline } of networks)
    for (const [at, { envelope, count }] of state.envelopes(id).entries()) {
      const { message, from, to, fields } = envelope;
      const row = discipline === "fifo" ? `${id} ${from} ${to}` : `${id} ${at}`;
      append(row, `${id} ${nameOf(from)} ${nameOf(to)}`, `${count}*${message.id}${describeValue(fields, nameOf)}`);
    }
  return [...rows.values()].sort().join(";");
}

function describeValue(value: Value, nameOf: Namer): string {
  if (typeof value === "string") return nameOf(value);
  if (typeof value !== "object") return `${value}`;
  const describe = (part: Value): string => describeValue(part, nameOf);
  if (List.isList(value)) return `[${(value as List<Value>).toArray().map(describe)}]`;
  if (ImmutableSet.isSet(value)) return `{${(value as ImmutableSet<Value>).toArray().map(describe).sort()}}`;
  if (!("kind" in value)) return `(${[...value].map(([field, item]) => `${field}:${describe(item)}`).sort()})`;
  if (value.kind === "variant") return value.tag + describe(value.arguments);
  return `(${[...value.entries].map((entry) => entry.map(describe).join(":")).sort()})`;
}
