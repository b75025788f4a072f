/**
 * Formats the differences between two states as short lines, such as `vote: Working → Aborted`. Nested changes are
 * shown by path, following the value's type: `log[2].term: 1 → 2`, `votes: + s2`. The whole value is shown instead if
 * that is shorter.
 */

import { unreachable } from "../../../base/support/index.ts";
import type { Model, Type, Variable } from "../../../language/ir/index.ts";
import {
  failedLinks,
  ImmutableMap,
  ImmutableSet,
  is,
  List,
  type MapValue,
  type State,
  type Value,
  type Variant,
} from "../../interpreter/index.ts";
import type { Show } from "./show.ts";

/** Lists the changes from `before` to `after`. Variables of `actor` come first, without its name as a prefix. */
export function stateChanges(
  model: Model,
  before: State,
  after: State,
  actor: string | undefined,
  show: Show,
): readonly string[] {
  const own: string[] = [];
  const others: string[] = [];
  for (const variable of model.variables) {
    for (const owner of variable.process?.members ?? [undefined]) {
      const first = before.get(variable, owner);
      const second = after.get(variable, owner);
      if (is(first, second)) continue;
      const mine = owner !== undefined && owner === actor;
      const prefix = owner === undefined || mine ? "" : `${owner}.`;
      (mine ? own : others).push(...variableChanges(variable, prefix, first, second, show));
    }
  }
  return [...own, ...others];
}

/** Describes a partition: `cut off` and `{n2}`, or `failed links` and `n1–n2, n1–n3` if it is partial. */
export function partitionText(variable: Variable, value: Value, show: Show): readonly [name: string, text: string] {
  const links = failedLinks(variable, value)?.map((ends) => ends.join("–"));
  return links ? ["failed links", links.join(", ")] : ["cut off", show(value)];
}

/** Formats the change of one variable. Hidden variables have their own wording, such as `goes down`. */
function variableChanges(
  variable: Variable,
  prefix: string,
  before: Value,
  after: Value,
  show: Show,
): readonly string[] {
  const whose = prefix.slice(0, -1);
  switch (variable.role) {
    case "budget":
    case "over":
    case "pending":
    case "monitor":
    case "drawn":
      return [];
    case "known": {
      const item = variable.type.kind === "set" ? variable.type.item : undefined;
      const learned = (after as ImmutableSet<Value>).subtract(before as ImmutableSet<Value>);
      return [...learned].map((value) => `attacker learns ${show(value, item)}`).sort();
    }
    case "up":
      return [`${whose === "" ? "" : `${whose} `}${after === true ? "comes up" : "goes down"}`];
    case "paused":
      return [`${whose === "" ? "" : `${whose} `}${after === true ? "pauses" : "resumes"}`];
    case "timer":
      return [`${prefix}${variable.name}: ${timerText(before, show)} → ${timerText(after, show)}`];
    case "side":
      if (ImmutableSet.isSet(after) && after.isEmpty()) return ["the partition heals"];
      return [partitionText(variable, after, show).join(": ")];
    case "control":
      return [`${prefix}at ${show(before)} → ${show(after)}`];
    case "field":
    case "byzantine":
    case "forged":
    case "round":
    case "incarnation": {
      const change = [variable.type, before, after, `${prefix}${variable.name}`, show] as const;
      return commonChange(...change) ?? differences(...change);
    }
    default:
      return unreachable(variable.role);
  }
}

/** Formats a map in which three or more entries change, all in the same way: `next[s1, s2, s3]: 1 → 2`. */
function commonChange(
  type: Type,
  before: Value,
  after: Value,
  path: string,
  show: Show,
): readonly string[] | undefined {
  if (type.kind !== "map" || !isMapValue(before) || !isMapValue(after)) return undefined;
  const changed = [...after.entries].filter(([key, value]) => !is(before.entries.get(key), value));
  if (changed.length < 3) return undefined;
  const [key, to] = changed[0]!;
  const from = before.entries.get(key);
  if (from === undefined || !changed.every(([one, value]) => is(value, to) && is(before.entries.get(one), from)))
    return undefined;
  const keys = changed.map(([one]) => show(one, type.key)).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return differences(type.value, from, to, `${path}[${keys.join(", ")}]`, show);
}

/** Formats a timer's value: stopped, expired, or the number of ticks remaining. */
export function timerText(value: Value, show: Show): string {
  if (!isVariant(value) || value.tag === "None") return "stopped";
  const remaining = value.arguments.get(0);
  return remaining === 0 ? "expired" : remaining === undefined ? "running" : show(remaining);
}

/** Formats the changes of the value at `path`. */
export function differences(type: Type, before: Value, after: Value, path: string, show: Show): readonly string[] {
  const whole = `${path}: ${show(before, type)} → ${show(after, type)}`;
  const parts = partChanges(type, before, after, path, show);
  if (parts === undefined || parts.length === 0) return [whole];
  const length = parts.reduce((sum, part) => sum + part.length + 2, -2);
  const isResized = type.kind === "seq" && (before as List<Value>).size !== (after as List<Value>).size;
  const isClear = !isResized || type.item.kind !== "int";
  return (isClear && length <= whole.length) || whole.length > 60 ? parts : [whole];
}

function partChanges(type: Type, before: Value, after: Value, path: string, show: Show): readonly string[] | undefined {
  const below = (item: Type, first: Value | undefined, second: Value | undefined, at: string): readonly string[] => {
    if (first === undefined || second === undefined || is(first, second)) return [];
    return differences(item, first, second, at, show);
  };
  switch (type.kind) {
    case "record":
      if (!ImmutableMap.isMap(before) || !ImmutableMap.isMap(after)) return undefined;
      return type.fields.flatMap((field) =>
        below(field.type, at(before, field.name), at(after, field.name), `${path}.${field.name}`),
      );
    case "tuple":
      if (!List.isList(before) || !List.isList(after)) return undefined;
      return type.items.flatMap((item, index) =>
        below(item, itemAt(before, index), itemAt(after, index), `${path}.${index}`),
      );
    case "map":
      if (!isMapValue(before) || !isMapValue(after)) return undefined;
      return [...after.entries.entries()].flatMap(([key, value]) =>
        below(type.value, before.entries.get(key), value, `${path}[${show(key, type.key)}]`),
      );
    case "bag":
      if (!isMapValue(before) || !isMapValue(after)) return undefined;
      return bagChanges(type.item, before, after, path, show);
    case "set": {
      if (!ImmutableSet.isSet(before) || !ImmutableSet.isSet(after)) return undefined;
      const added = (after as ImmutableSet<Value>).subtract(before as ImmutableSet<Value>);
      const removed = (before as ImmutableSet<Value>).subtract(after as ImmutableSet<Value>);
      return [
        signed(type.item, path, "+", added.toArray(), show),
        signed(type.item, path, "−", removed.toArray(), show),
      ].filter((text) => text !== "");
    }
    case "seq":
      if (!List.isList(before) || !List.isList(after)) return undefined;
      return sequenceChanges(type.item, before as List<Value>, after as List<Value>, path, show);
    case "option": {
      if (!isVariant(before) || !isVariant(after) || before.tag !== after.tag) return undefined;
      return below(type.item, before.arguments.get(0), after.arguments.get(0), `${path}.value`);
    }
    default:
      // The caller then shows both values in full.
      return undefined;
  }
}

const at = (record: Value, name: string): Value | undefined => (record as ImmutableMap<string, Value>).get(name);
const itemAt = (list: Value, index: number): Value | undefined => (list as List<Value>).get(index);

function signed(item: Type, path: string, operator: "+" | "−", items: readonly Value[], show: Show): string {
  return items.length === 0
    ? ""
    : `${path}: ${operator} ${items
        .map((value) => show(value, item))
        .sort()
        .join(", ")}`;
}

function bagChanges(type: Type, before: MapValue, after: MapValue, path: string, show: Show): readonly string[] {
  const lines: string[] = [];
  for (const item of ImmutableSet<Value>(before.entries.keys()).union(after.entries.keys())) {
    const change = Number(after.entries.get(item) ?? 0) - Number(before.entries.get(item) ?? 0);
    if (change !== 0)
      lines.push(
        `${path}: ${change > 0 ? "+" : "−"} ${Math.abs(change) === 1 ? "" : `${Math.abs(change)} × `}${show(item, type)}`,
      );
  }
  return lines.sort();
}

/** Lists changed items by index, then the items added to or removed from the end. */
function sequenceChanges(
  item: Type,
  before: List<Value>,
  after: List<Value>,
  path: string,
  show: Show,
): readonly string[] {
  const lines: string[] = [];
  // Before a number, a sign would read as arithmetic.
  const [plus, minus] = item.kind === "int" ? ["added", "removed"] : ["+", "−"];
  const common = Math.min(before.size, after.size);
  for (let index = 0; index < common; index++) {
    const first = before.get(index);
    const second = after.get(index);
    if (first === undefined || second === undefined || is(first, second)) continue;
    lines.push(...differences(item, first, second, `${path}[${index + 1}]`, show));
  }
  for (let index = common; index < after.size; index++) {
    const added = after.get(index);
    if (added !== undefined) lines.push(`${path}[${index + 1}]: ${plus} ${show(added, item)}`);
  }
  for (let index = common; index < before.size; index++) {
    const removed = before.get(index);
    if (removed !== undefined) lines.push(`${path}[${index + 1}]: ${minus} ${show(removed, item)}`);
  }
  return lines;
}

export function isVariant(value: Value): value is Variant {
  return typeof value === "object" && "kind" in value && value.kind === "variant";
}

export function isMapValue(value: Value): value is MapValue {
  return typeof value === "object" && "kind" in value && (value.kind === "map" || value.kind === "bag");
}
