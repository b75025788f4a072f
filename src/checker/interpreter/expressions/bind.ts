/**
 * Evaluates constructs that bind names to the items of a set: quantifiers, comprehensions, `count`, `sum`, `choose`,
 * and the rows of `for` and `pick`. Binders nest from left to right, so the last changes fastest and a later domain may
 * mention earlier names.
 */

import { Map as ImmutableMap, List } from "immutable";
import { spanText } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import {
  type Binder,
  cardinality,
  type Expr,
  hasInterchangeable,
  includes,
  isUniformMap,
  mentions,
  showType,
} from "../../../language/ir/index.ts";
import { fail, failToEnumerate } from "../states/failure.ts";
import { mayBeForged, networkOf, sentLike } from "../states/network.ts";
import { findTypeMismatch, maxEnumeratedValues } from "../values/domains.ts";
import { equal, mapValue, setValue, type Value } from "../values/values.ts";
import { storedValue } from "./checked.ts";
import { contributingValues } from "./contributing-values.ts";
import { sumOf } from "./operators.ts";
import { evaluate, evaluateNumber, holds, type Scope } from "./scope.ts";

/** Lists the values of a binder's domain in order. For types and ranges, no set is built. */
export function itemsOf(domain: Expr, scope: Scope): readonly Value[] {
  if (domain.kind === "domain")
    return scope.universe.domain(domain.of, domain.span, scope.evaluator.observer?.working).items;
  if (domain.kind === "range") return integersOf(domain, scope);
  const collection = evaluate(domain, scope);
  scope.evaluator.symbolic?.items(collection);
  return scope.universe.order.items(collection);
}

type RangeExpr = Extract<Expr, { kind: "range" }>;

/** Returns the start and length of a range. It is a model error if the range is too large to enumerate. */
function extentOf(expr: RangeExpr, scope: Scope): { readonly low: number; readonly count: number } {
  const low = evaluateNumber(expr.low, scope);
  const count = evaluateNumber(expr.high, scope) - low + 1;
  if (count > maxEnumeratedValues)
    failToEnumerate(`${spanText(expr.span)} has ${count} values, which is too many to enumerate`, expr.span, [
      ...contributingValues(expr.low, scope),
      ...contributingValues(expr.high, scope),
    ]);
  return { low, count };
}

export function integersOf(expr: RangeExpr, scope: Scope): readonly number[] {
  const { low, count } = extentOf(expr, scope);
  scope.evaluator.observer?.working?.(Math.max(0, count));
  const integers: number[] = [];
  for (let offset = 0; offset < count; offset++) integers.push(low + offset);
  return integers;
}

/**
 * Calls `visit` with the names bound to each assignment that satisfies `where`. Stops and returns true as soon as
 * `visit` does.
 */
export function someAssignment(
  binders: readonly Binder[],
  where: Expr | undefined,
  scope: Scope,
  visit: () => boolean,
  from = 0,
): boolean {
  const binder = binders[from];
  if (!binder) return (!where || holds(where, scope)) && visit();
  const candidates = scope.evaluator.candidates?.(binder, scope);
  if (!candidates && binder.domain.kind === "range") {
    // Iterate without building a list, because each of many nested binders would hold megabytes.
    const { low, count } = extentOf(binder.domain, scope);
    for (let offset = 0; offset < count; offset++) {
      scope.locals.set(binder.local.id, low + offset);
      if (someAssignment(binders, where, scope, visit, from + 1)) return true;
    }
    return false;
  }
  for (const item of candidates ?? itemsOf(binder.domain, scope)) {
    scope.locals.set(binder.local.id, item);
    if (someAssignment(binders, where, scope, visit, from + 1)) return true;
  }
  return false;
}

/** Returns the values of the binders for every assignment that satisfies `where`. */
export function assignments(
  binders: readonly Binder[],
  where: Expr | undefined,
  scope: Scope,
): readonly (readonly Value[])[] {
  const rows: (readonly Value[])[] = [];
  someAssignment(binders, where, scope, () => {
    scope.evaluator.observer?.listed?.(1);
    rows.push(binders.map(({ local }) => scope.locals.get(local.id)!));
    return false;
  });
  return rows;
}

/** Binds the names to one row of `assignments`. */
export function bind(binders: readonly Binder[], row: readonly Value[], scope: Scope): void {
  for (const [position, { local }] of binders.entries()) scope.locals.set(local.id, row[position]!);
}

export function quantify(expr: Extract<Expr, { kind: "quantifier" }>, scope: Scope): boolean {
  const { binders, body } = expr;
  const witnesses = !scope.evaluator.symbolic && sentWitnesses(expr, scope);
  if (witnesses)
    return witnesses.some((value) => {
      bind(binders, [value], scope);
      return holds(body, scope);
    });
  if (expr.quantifier === "exists") return someAssignment(binders, undefined, scope, () => holds(body, scope));
  return !someAssignment(binders, undefined, scope, () => !holds(body, scope));
}

/** For a type with at least this many values, scanning the sent messages is faster than enumerating the type. */
const manyValues = 256;

/**
 * Narrows the domain of `∃ x ∈ T: sent(M { f: x } from q) ∧ …` to the values in sent messages. Undefined if the formula
 * has another form, or if q may forge M.
 */
function sentWitnesses({ quantifier, binders, body }: Extract<Expr, { kind: "quantifier" }>, scope: Scope) {
  const first = body.kind === "logic" && body.operator === "and" ? body.operands[0]! : body;
  if (quantifier !== "exists" || binders.length !== 1 || first.kind !== "sent") return undefined;
  if (networkOf(scope.universe.model, first.message).discipline !== "set") return undefined;
  const { local, domain } = binders[0]!;
  const { message, fields, from, to } = first;
  const at = fields.findIndex((field) => field?.kind === "local" && field.local.id === local.id);
  if (
    domain.kind !== "domain" ||
    at < 0 ||
    cardinality(domain.of) < manyValues ||
    !includes(domain.of, message.fields[at]!.type)
  )
    return undefined;
  const others = [...fields.toSpliced(at, 1), from, to].filter((part) => part !== undefined);
  if (others.some((part) => mentions(part, new Set([local.id])))) return undefined;
  const given = (part: Expr | undefined) => part && evaluate(part, scope);
  const pattern = {
    message,
    fields: fields.with(at, undefined).map(given),
    from: given(from) as string | undefined,
    to: given(to) as string | undefined,
  };
  if (!first.inFlight && mayBeForged(scope.universe, scope.view, pattern)) return undefined;
  const parcels = sentLike(scope.view, pattern);
  return scope.universe.order.items(setValue(parcels.map(({ envelope }) => envelope.fields.get(at)!)));
}

/** Evaluates `count` and `sum`. They range over assignments, so equal values count once per occurrence. */
export function total(expr: Extract<Expr, { kind: "aggregate" }>, scope: Scope): number {
  const { operator, value, binders, where } = expr;
  let count = 0;
  const summands: number[] = [];
  someAssignment(binders, where, scope, () => {
    count += 1;
    if (operator === "sum") {
      assert(value, "a sum without a summand");
      summands.push(evaluateNumber(value, scope));
    }
    return false;
  });
  return operator === "sum" ? sumOf(summands, expr, scope) : count;
}

export function fold({ local, initial, binders, where, body }: Extract<Expr, { kind: "fold" }>, scope: Scope): Value {
  scope.locals.set(local.id, storedValue(initial, local.name, scope));
  someAssignment(binders, where, scope, () => {
    scope.locals.set(local.id, storedValue(body, local.name, scope));
    return false;
  });
  return scope.locals.get(local.id)!;
}

/** Evaluates `choose`. It returns the first match if the values are ordered, and otherwise requires a unique match. */
export function chooseWitness(expr: Extract<Expr, { kind: "choose" }>, scope: Scope): Value {
  const { local, domain } = expr.binder;
  // A sequence orders its items, even if their type is unordered.
  const maxMatches = domain.type.kind === "seq" || !hasInterchangeable(local.type) ? 1 : 2;
  const found: Value[] = [];
  someAssignment([expr.binder], expr.where, scope, () => found.push(scope.locals.get(local.id)!) >= maxMatches);
  if (found.length === 0)
    fail(
      "missing",
      `nothing to choose: no ${local.name} satisfies the condition`,
      expr.span,
      contributingValues(domain, scope),
    );
  if (found.length > 1) {
    const shown = found.map((value) => ({ text: local.name, value }));
    fail(
      "choose",
      `the choice is ambiguous: both ${found.map(scope.universe.order.text).join(" and ")} satisfy the condition, and they are unordered`,
      expr.span,
      shown,
    );
  }
  scope.locals.set(local.id, found[0]!);
  return found[0]!;
}

/** Evaluates a set, map or sequence comprehension. */
export function tabulate(expr: Extract<Expr, { kind: "setOf" | "mapOf" | "sequenceOf" }>, scope: Scope): Value {
  if (expr.kind === "mapOf") return tabulateMap(expr, scope);
  const values: Value[] = [];
  someAssignment(expr.binders, expr.where, scope, () => {
    values.push(evaluate(expr.value, scope));
    return false;
  });
  return expr.kind === "setOf" ? setValue(values) : List(values);
}

function tabulateMap(expr: Extract<Expr, { kind: "mapOf" }>, scope: Scope): Value {
  const { order, model } = scope.universe;
  const { text } = order;
  const keys = expr.type.kind === "map" ? expr.type.key : expr.key.type;
  if (model.allowsLargeMaps && isUniformMap(expr) && cardinality(keys) > maxEnumeratedValues)
    return mapValue(ImmutableMap(), { keys, value: evaluate(expr.value, scope) });
  const checksKeys = !scope.evaluator.symbolic && !includes(keys, expr.key.type);
  const entries: ImmutableMap<Value, Value> = ImmutableMap<Value, Value>().asMutable();
  someAssignment(expr.binders, expr.where, scope, () => {
    const key = evaluate(expr.key, scope);
    if (checksKeys && findTypeMismatch(keys, key, order)) {
      const message = `the map has a value for ${text(key)}, which is outside its key type ${showType(keys)}`;
      fail("partial-map", message, expr.span, [{ text: spanText(expr.key.span), value: key }]);
    }
    const value = evaluate(expr.value, scope);
    const other = entries.get(key);
    if (other !== undefined && !equal(other, value)) {
      fail("partial-map", `the map has two values for ${text(key)}: ${text(other)} and ${text(value)}`, expr.span);
    }
    entries.set(key, value);
    return false;
  });
  if (entries.size < cardinality(keys)) {
    if (cardinality(keys) === Infinity)
      fail(
        "partial-map",
        "the map has no value for most keys, because its key type is unbounded; declare the map's type",
        expr.span,
      );
    const missing = scope.universe.domain(keys, expr.span).items.find((key) => !entries.has(key));
    if (missing !== undefined) {
      // A map literal has no single key expression to quote.
      const key = expr.key.span === expr.span ? [] : [{ text: spanText(expr.key.span), value: missing }];
      fail("partial-map", `the map has no value for ${text(missing)}`, expr.span, key);
    }
  }
  return mapValue(entries.asImmutable());
}
