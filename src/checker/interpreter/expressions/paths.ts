/**
 * Reads and updates parts of values: record fields, items of sequences and maps, and slices. Accessing a part that does
 * not exist is a model error.
 */

import { type Map as ImmutableMap, List } from "immutable";
import { type Span, spanText } from "../../../base/source/index.ts";
import { assert, InternalError } from "../../../base/support/index.ts";
import {
  allCodeIn,
  type Expr,
  type Local,
  type Model,
  type NewEntry,
  type PartStep,
  type PathStep,
  type Type,
  typeAt,
  type Variable,
} from "../../../language/ir/index.ts";
import { fail, ModelFailure, type ShownValue } from "../states/failure.ts";
import { findTypeMismatch } from "../values/domains.ts";
import { unsharedKeys } from "../values/sharing.ts";
import { type CaseValue, equal, MapOrBag, mapValue, none, type Value } from "../values/values.ts";
import { contributingValues } from "./contributing-values.ts";
import { evaluate, type Scope } from "./scope.ts";

export function fieldOf(value: Value, name: string): Value {
  const part = List.isList(value) ? value.get(Number(name)) : (value as ImmutableMap<string, Value>).get(name);
  if (part === undefined) throw new InternalError(`no field ${name}`);
  return part;
}

export function caseFieldOf(expr: Extract<Expr, { kind: "caseField" }>, scope: Scope): Value {
  const { operand, name } = expr;
  const value = evaluate(operand, scope) as CaseValue;
  assert(operand.type.kind === "variant", "only variants have case fields");
  const position = operand.type.cases[value.index]!.fields.findIndex((field) => field.name === name);
  if (position < 0)
    fail(
      "missing",
      `${spanText(operand.span)} is ${value.tag}, which has no field ${name}`,
      expr.span,
      contributingValues(expr, scope),
    );
  return value.arguments.get(position)!;
}

/** Evaluates `collection[key]`. `expr` is that expression, for error messages. */
export function at(collection: Value, key: Value, expr: Extract<Expr, { kind: "index" }>, scope: Scope): Value {
  const index = scope.evaluator.symbolic?.key(collection, key) ?? key;
  if (collection instanceof MapOrBag && collection.kind === "bag") return collection.entries.get(index, 0);
  return item(collection, expr.collection, index, expr.span, () => contributingValues(expr, scope), scope);
}

/** The type of a value, and the variable that contains it if that is known. */
interface Place {
  readonly kind?: undefined;
  readonly type: Type;
  readonly variable?: Variable | undefined;
}

/** The expression that gave a value, its place, or the value of which it is a part. */
type Origin =
  | Expr
  | Place
  | { readonly kind: "part"; readonly type: Type; readonly whole: Origin; readonly step: PartStep };

type Widening = NonNullable<Model["widening"]>;

/** The places from which a value can come. `followed` are the locals on the way, to which recursion can lead back. */
function placesOf(origin: Origin, widening: Widening, followed: readonly Local[] = []): readonly Place[] {
  const partsAt = (whole: Origin, step: PartStep) =>
    placesOf(whole, widening, followed).map(({ type, variable }) => ({ type: typeAt(type, step), variable }));
  switch (origin.kind) {
    case undefined:
    case "read":
      return [{ type: origin.type, variable: origin.variable }];
    case "old":
    case "checked":
      return placesOf(origin.operand, widening, followed);
    case "part":
      return partsAt(origin.whole, origin.step);
    case "index":
      return partsAt(origin.collection, { kind: "index" });
    case "field":
      return partsAt(origin.record, { kind: "field", name: origin.name });
    case "with":
      return placesOf(origin.base, widening, followed);
    case "apply":
      return placesOf(origin.define.body, widening, followed);
    case "local": {
      const { local, type } = origin;
      if (followed.some(({ id }) => id === local.id)) return [];
      return widening.sourcesOf(local)?.flatMap((one) => placesOf(one, widening, [...followed, local])) ?? [{ type }];
    }
    default:
      // No variable is evident, so `entryOf` finds no entry, and its callers decide what that means.
      return [{ type: origin.type }];
  }
}

/** What a map holds for a further key. Undefined unless it can only come from variables that agree on that. */
function entryOf(origin: Origin, widening: Widening): NewEntry | undefined {
  const places = placesOf(origin, widening);
  const [first, ...others] = places.map(({ type, variable }) => variable && widening.newEntry(type, variable));
  return first && others.every((one) => one && spanText(one.value.span) === spanText(first.value.span))
    ? first
    : undefined;
}

/** The value of a map for a key that only its widened type has. */
function newEntry(origin: Origin, key: Value, scope: Scope): Value | undefined {
  const { type } = origin;
  const {
    model: { widening },
    order,
  } = scope.universe;
  if (!widening || type.kind !== "map" || findTypeMismatch(widening.storedType(type.key), key, order)) return undefined;
  if (type.value.kind === "option") return none;
  // For a map of another origin the type decides, if all variables of that type agree.
  const entry = entryOf(origin, widening) ?? widening.newEntry(type, undefined);
  // A property has no process whose `self` the initial value could use.
  if (entry && scope.self === undefined && allCodeIn(entry.value).some(({ kind }) => kind === "self")) return undefined;
  if (entry?.key) scope.locals.set(entry.key.id, key);
  return entry && evaluate(entry.value, scope);
}

/** Whether two values are equal. In a widened map, a further key that only one stores has its initial value in the other. */
export function areEqual(left: Value, right: Value, leftOrigin: Origin, rightOrigin: Origin, scope: Scope): boolean {
  if (equal(left, right)) return true;
  const { widening } = scope.universe.model;
  if (!widening) return false;
  const { type } = leftOrigin;
  const partsAgree = (one: Value | undefined, other: Value | undefined, step: PartStep): boolean =>
    one !== undefined &&
    other !== undefined &&
    areEqual(one, other, originOfPart(leftOrigin, step), originOfPart(rightOrigin, step), scope);
  const fieldAgrees = (name: string): boolean =>
    partsAgree(fieldOf(left, name), fieldOf(right, name), { kind: "field", name });
  if (type.kind === "record") return type.fields.every(({ name }) => fieldAgrees(name));
  if (type.kind === "tuple") return type.items.every((_, position) => fieldAgrees(String(position)));
  if (type.kind !== "map") return false;
  const itemOf = (map: Value, origin: Origin, key: Value): Value | undefined => {
    const stored = (map as MapOrBag).entries.get(key);
    const entry = stored === undefined ? entryOf(origin, widening) : undefined;
    // The scope of a comparison has neither the initial state nor the owner of the map.
    const isKnown = entry && !allCodeIn(entry.value).some(({ kind }) => kind === "read" || kind === "self");
    return isKnown ? newEntry(origin, key, scope) : stored;
  };
  return unsharedKeys((left as MapOrBag).entries, (right as MapOrBag).entries).every((key) =>
    partsAgree(itemOf(left, leftOrigin, key), itemOf(right, rightOrigin, key), { kind: "index" }),
  );
}

function item(
  collection: Value,
  origin: Origin,
  index: Value,
  span: Span,
  values: () => readonly ShownValue[],
  scope: Scope,
): Value {
  const { text } = scope.universe.order;
  if (collection instanceof MapOrBag) {
    const value =
      collection.entries.get(index) ??
      scope.evaluator.symbolic?.entry(collection, index) ??
      newEntry(origin, index, scope);
    if (value !== undefined) return value;
    const { rest } = collection;
    if (rest && !findTypeMismatch(rest.keys, index, scope.universe.order)) return rest.value;
    const message = `${spanText(span)} does not exist: ${text(index)} is not a key of the map`;
    const exceeded =
      origin.type.kind === "map" ? findTypeMismatch(origin.type.key, index, scope.universe.order)?.type : undefined;
    const excessiveValue = numberOfKey(index);
    throw new ModelFailure({
      kind: "error",
      rule: "missing",
      message,
      span,
      values: values(),
      exceeded,
      excessiveValue,
    });
  }
  const list = collection as List<Value>;
  const position = index as number;
  if (position < 1 || position > list.size) {
    const length = list.size === 0 ? "the sequence is empty" : `the valid indices are 1..${list.size}`;
    fail("missing", `${spanText(span)} does not exist: the index is ${position}, but ${length}`, span, values());
  }
  return list.get(position - 1)!;
}

/** Returns the items `low..high` (1-based, inclusive), clamped to the sequence. */
export function slice(sequence: Value, low: number, high: number): Value {
  const start = Math.max(1, low);
  return (sequence as List<Value>).slice(start - 1, Math.max(start - 1, high));
}

/** Returns a copy of `value` with the part at `path` replaced by `part`. */
export function change(value: Value, origin: Origin, path: readonly PathStep[], part: Value, scope: Scope): Value {
  const [step, ...rest] = path;
  if (!step) return part;
  const within = rest.length === 0 ? origin : originOfPart(origin, step);
  if (step.kind === "field") {
    const changed = rest.length === 0 ? part : change(fieldOf(value, step.name), within, rest, part, scope);
    if (List.isList(value)) return value.set(Number(step.name), changed);
    return (value as ImmutableMap<string, Value>).set(step.name, changed);
  }
  const key = evaluate(step.index, scope);
  const index = scope.evaluator.symbolic?.key(value, key) ?? key;
  const shown = () => [{ text: spanText(step.index.span), value: index }];
  const inner = item(value, origin, index, step.span, shown, scope);
  const changed = rest.length === 0 ? part : change(inner, within, rest, part, scope);
  if (value instanceof MapOrBag)
    return isAbsent(origin, index, changed, scope) ? mapValue(value.entries.delete(index)) : value.with(index, changed);
  return (value as List<Value>).set((index as number) - 1, changed);
}

/** A widened map has no entry for a further key whose value is `None`, so that equal maps have equal entries. */
const isAbsent = ({ type }: Origin, key: Value, value: Value, { universe: { model, order } }: Scope): boolean =>
  model.widening !== undefined &&
  type.kind === "map" &&
  equal(value, none) &&
  findTypeMismatch(type.key, key, order) !== undefined;

const originOfPart = (whole: Origin, step: PartStep): Origin => ({
  kind: "part",
  type: typeAt(whole.type, step),
  whole,
  step,
});

/** An integer key, or the number in the name of a member, which the universe may not have. */
function numberOfKey(key: Value): number | undefined {
  if (typeof key === "number") return key;
  const digits = typeof key === "string" ? /\d+$/.exec(key) : null;
  return digits ? Number(digits[0]) : undefined;
}
