/**
 * Compiles expressions that bind names over sets: comprehensions, `count`, `sum` and `choose`, and the loops that
 * quantifiers use. Each becomes nested loops in value order, with the last name varying fastest.
 */

import { assert } from "../../../base/support/index.ts";
import {
  type Binder,
  canFail,
  cardinality,
  conjunctsOf,
  type Expr,
  hasInterchangeable,
  type Type,
} from "../../../language/ir/index.ts";
import { evaluate, holds } from "../code/evaluate.ts";
import type { Address, Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, cellOf, clearCells, constant, hold, keep, load, put, scalar, stored } from "../code/values.ts";
import { maxBits } from "../layout/shapes.ts";
import { sumWithin } from "../values/arithmetic.ts";
import { convert, convertInto, fits } from "../values/conversion.ts";
import { eachOf } from "../values/enumeration.ts";
import { boundsOf, eachInteger, maxCell } from "../values/integers.ts";
import { eachItem } from "../values/items.ts";
import { equality } from "../values/lists.ts";
import { storageType } from "../values/locals.ts";
import { fillUnusedRows } from "../values/map-rows.ts";
import { rank } from "../values/ordinals.ts";
import { addItem, type Visiting } from "../values/set-items.ts";
import { withItem } from "../values/sets.ts";
import { eachSubset } from "../values/subsets.ts";
import { type Code, i32, local, select } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import { isTrivial } from "./branching.ts";
import { eachSampled, samplerOf } from "./samples.ts";

/**
 * Generates a loop over a domain's items in order. Types, ranges and subsets are enumerated without building a set.
 * `body` is called once, to generate the loop body.
 */
export function eachInDomain(domain: Expr, scope: Scope, body: (item: Value) => Code, visiting: Visiting = {}): Code {
  const { routine } = scope;
  if (domain.kind === "domain") return eachOf(routine, domain.of, body);
  if (domain.kind === "range") {
    const low = keep(routine, evaluate(domain.low, scope));
    const high = hold(routine, evaluate(domain.high, scope));
    return [low.before, high.before, eachInteger(routine, low.value, high.value, body)];
  }
  if (domain.kind === "builtin" && domain.name === "subsets") {
    const [of] = domain.arguments;
    assert(of, "`subsets` has an argument");
    const set = keep(routine, evaluate(of, scope));
    if (set.value.type.kind === "set") return [set.before, eachSubset(set.value, scope, body)];
  }
  if (domain.kind === "setOf" && isIdentity(domain)) {
    // For {x for x in S where P}, filter the items of S directly.
    const visit = () => body(evaluate(domain.value, scope));
    const { binders, where } = domain;
    const { lazy, mayStop } = visiting;
    // The set is undefined if P fails for any item, including those that the loop does not reach.
    const check = mayStop && where && canFail(where) ? eachAssignment(binders, where, scope, () => []) : undefined;
    return [check ?? [], eachAssignment(binders, where, scope, visit, { lazy, mayStop: mayStop && !check })];
  }
  const value = keep(routine, evaluate(domain, scope));
  return [value.before, eachItem(routine, value.value, body, visiting)];
}

const isIdentity = ({ value, binders }: Extract<Expr, { kind: "setOf" }>): boolean =>
  binders.length === 1 &&
  value.kind === "local" &&
  value.local.id === binders[0]?.local.id &&
  binders[0].domain.type.kind === "set";

/**
 * Returns the case to which the conditions restrict the binder at this position, such as `Vote` for
 * `m is Vote and m.term = t`. They are tested in order. Skipping the other cases must hide no error, so neither an
 * earlier condition nor the domain of a later binder may fail.
 */
export function requiredCaseOf(
  binders: readonly Binder[],
  at: number,
  conditions: readonly Expr[],
): number | undefined {
  const { id, type } = binders[at]!.local;
  if (type.kind !== "variant" || binders.slice(at + 1).some(({ domain }) => canFail(domain))) return undefined;
  for (const condition of conditions) {
    if (condition.kind === "is" && condition.operand.kind === "local" && condition.operand.local.id === id)
      return condition.caseIndex;
    if (canFail(condition)) return undefined;
  }
  return undefined;
}

/**
 * Generates loops over all assignments to the binders that satisfy `where`. `body` is called once, to generate the loop
 * body. If it begins with tests of its own, and does nothing unless they pass, they can be given as `required`.
 */
export function eachAssignment(
  binders: readonly Binder[],
  where: Expr | undefined,
  scope: Scope,
  body: () => Code,
  {
    lazy,
    mayStop,
    required = conjunctsOf(where),
  }: Omit<Visiting, "onlyCase"> & { readonly required?: readonly Expr[] } = {},
): Code {
  // Taking a sample has an effect, even if the conditions then reject it.
  const conditions = binders.some((binder) => samplerOf(binder, scope)) ? [] : required;
  const level = (at: number): Code => {
    const binder = binders[at];
    if (!binder) return where ? when(holds(where, scope), body()) : body();
    const bind = (item: Value): Code => {
      scope.names.set(binder.local.id, item);
      return level(at + 1);
    };
    const sampler = samplerOf(binder, scope);
    if (sampler) return eachSampled(sampler, scope, eachAssignment, bind);
    return eachInDomain(binder.domain, scope, bind, {
      lazy,
      mayStop,
      onlyCase: requiredCaseOf(binders, at, conditions),
    });
  };
  return level(0);
}

/** Multiplies two bounds, either of which may be infinite. */
const scaled = (value: number, times: number): number => (value === 0 || times === 0 ? 0 : value * times);

/** Returns an upper bound on the number of assignments, or Infinity if none is known. */
export function maxAssignments(binders: readonly Binder[], scope: Scope): number {
  const { shapes } = scope.routine.unit;
  return binders.reduce((product, { domain, local: name }) => {
    const { type } = domain;
    if (type.kind === "seq" || type.kind === "bag") return scaled(product, type.max);
    const item = scope.names.get(name.id)?.type ?? name.type;
    const maxCount = type.kind === "set" ? (type.max ?? Number.POSITIVE_INFINITY) : Number.POSITIVE_INFINITY;
    return scaled(product, Math.min(maxCount, shapes.space(item)));
  }, 1);
}

export function aggregate(expr: Extract<Expr, { kind: "aggregate" }>, scope: Scope): Value {
  const { routine } = scope;
  let sum = sumWithin(routine, { low: 0, high: 0 });
  const code = eachAssignment(expr.binders, expr.where, scope, () => {
    const one = constant({ kind: "int", low: 1, high: 1 }, 1);
    const value = expr.value && expr.operator === "sum" ? evaluate(expr.value, scope) : one;
    // A loop that counted past one cell's range would not finish in practice.
    const maxCount = Math.min(maxAssignments(expr.binders, scope), expr.operator === "sum" ? Infinity : maxCell);
    const { low, high } = boundsOf(value);
    sum = sumWithin(routine, { low: Math.min(0, scaled(low, maxCount)), high: Math.max(0, scaled(high, maxCount)) });
    return sum.add(value);
  });
  return after([sum.start, code], sum.value);
}

/** The result of a comprehension that can have no items. Its `loop` still runs if a domain can fail. */
const withoutItems = (binders: readonly Binder[], loop: Code, empty: Value): Value =>
  binders.some(({ domain }) => canFail(domain)) ? after(loop, empty) : empty;

export function setOf(expr: Extract<Expr, { kind: "setOf" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  let made: { type: Extract<Type, { kind: "set" }>; at?: Address; mask?: number } | undefined;
  const addValue = (): Code => {
    const isWanted = expr.where && holds(expr.where, scope);
    const ifWanted = (add: Code): Code => (isWanted ? when(isWanted, add) : add);
    const value = evaluate(expr.value, scope);
    const type = shapes.resultSet(value.type, maxAssignments(expr.binders, scope));
    if (shapes.isScalar(type) && shapes.setForm(type).kind === "bits") {
      const mask = routine.local();
      made = { type, mask };
      const added = cellOf(withItem(routine, scalar(type, local.get(mask), true), value));
      if (isWanted && isTrivial(expr.value)) return local.set(mask, select(added, local.get(mask), isWanted));
      return ifWanted(local.set(mask, added));
    }
    const at = routine.temporary(shapes.cells(type));
    made = { type, at };
    return ifWanted(addItem(routine, at, type, value));
  };
  const code = eachAssignment(expr.binders, undefined, scope, addValue, { required: conjunctsOf(expr.where) });
  if (!made) return withoutItems(expr.binders, code, constant({ kind: "set", item: { kind: "never" } }, 0));
  const { type, at, mask } = made;
  if (mask !== undefined) return scalar(type, [local.set(mask, i32.const(0)), code, local.get(mask)]);
  assert(at, "a set that is not a mask is in memory");
  const before = [clearCells(at, shapes.cells(type)), code];
  return shapes.isScalar(type) ? scalar(type, [before, load(at)]) : stored(type, at, before);
}

/** Compiles a map comprehension. It fails unless it gives exactly one value for every key of the key type. */
export function mapOf(expr: Extract<Expr, { kind: "mapOf" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const keyType = expr.type.kind === "map" ? expr.type.key : expr.key.type;
  const keys = shapes.space(keyType);
  if (cardinality(keyType) > maxBits && !Number.isFinite(keys)) {
    // No comprehension can give that many keys a value.
    const value = storageType(routine, expr.value.type);
    return stored({ kind: "map", key: { kind: "never" }, value }, routine.at(0), routine.fail());
  }
  assert(Number.isFinite(keys), "a map has finitely many keys");
  const total = coversAll(expr, keyType);
  const seen: Address = routine.temporary(Math.max(1, Math.ceil(keys / 32)));
  let made: { type: Extract<Type, { kind: "map" }>; at: Address } | undefined;
  const code = eachAssignment(expr.binders, expr.where, scope, () => {
    const key = hold(routine, evaluate(expr.key, scope));
    const value = evaluate(expr.value, scope);
    const type = { kind: "map", key: keyType, value: value.type } as const;
    const cells = shapes.cells(value.type);
    const at = routine.temporary(Math.max(1, shapes.cells(type)));
    made = { type, at };
    const test = fits(routine, key.value, keyType);
    const ordinal = routine.local();
    const base = routine.local();
    const row: Address = { base: local.get(base), offset: at.offset };
    const start = [
      key.before,
      test ? when(i32.eqz(test), routine.fail()) : [],
      local.set(ordinal, rank(routine, convert(routine, key.value, keyType))),
      local.set(base, i32.add(at.base, i32.mul(local.get(ordinal), i32.const(4 * cells)))),
    ];
    if (total) return [start, convertInto(routine, row, value, value.type)];
    const held = hold(routine, value);
    const word = {
      base: i32.add(seen.base, i32.shl(i32.shrU(local.get(ordinal), i32.const(5)), i32.const(2))),
      offset: seen.offset,
    };
    const known = i32.and(i32.shrU(load(word), local.get(ordinal)), i32.const(1));
    const other: Value = shapes.isScalar(value.type) ? scalar(value.type, load(row), true) : stored(value.type, row);
    return [
      start,
      held.before,
      when(known, when(i32.eqz(equality(routine, other, held.value)), routine.fail()), [
        put(word, i32.or(load(word), i32.shl(i32.const(1), local.get(ordinal)))),
        convertInto(routine, row, held.value, value.type),
      ]),
    ];
  });
  if (!made) {
    const type: Type = { kind: "map", key: keyType, value: { kind: "never" } };
    return withoutItems(expr.binders, code, stored(type, routine.at(0), keys > 0 ? routine.fail() : []));
  }
  const { type, at } = made;
  const rows = total ? code : [clearCells(seen, Math.ceil(keys / 32)), code, allSeen(seen, keyType, scope)];
  const before = [fillUnusedRows(routine, at, type), rows];
  return shapes.isScalar(type) ? scalar(type, [before, load(at)]) : stored(type, at, before);
}

/** Whether the comprehension has the form `{ k: … for k in K }`, which produces each key exactly once. */
export function coversAll(expr: Extract<Expr, { kind: "mapOf" }>, keyType: Type): boolean {
  const [binder] = expr.binders;
  return (
    expr.binders.length === 1 &&
    expr.where === undefined &&
    expr.key.kind === "local" &&
    expr.key.local.id === binder?.local.id &&
    binder.domain.kind === "domain" &&
    sameMembers(binder.domain.of, keyType)
  );
}

const sameMembers = (a: Type, b: Type): boolean =>
  a === b ||
  (a.kind === "int" && b.kind === "int" && a.low === b.low && a.high === b.high) ||
  (a.kind === "process" &&
    b.kind === "process" &&
    a.kinds.length === b.kinds.length &&
    a.kinds.every((kind) => b.kinds.includes(kind)));

/** Generates code that fails unless every key has been seen. */
function allSeen(seen: Address, keyType: Type, { routine }: Scope): Code {
  const ordinal = routine.local();
  return eachOf(routine, keyType, (key) => {
    const word = {
      base: i32.add(seen.base, i32.shl(i32.shrU(local.get(ordinal), i32.const(5)), i32.const(2))),
      offset: seen.offset,
    };
    const known = i32.and(i32.shrU(load(word), local.get(ordinal)), i32.const(1));
    return [local.set(ordinal, rank(routine, key)), when(i32.eqz(known), routine.fail())];
  });
}

export function sequenceOf(expr: Extract<Expr, { kind: "sequenceOf" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const unknownLength = shapes.guessedItems;
  let made: { type: Extract<Type, { kind: "seq" }>; at: Address } | undefined;
  const code = eachAssignment(expr.binders, expr.where, scope, () => {
    const value = evaluate(expr.value, scope);
    const maxCount = maxAssignments(expr.binders, scope);
    // A bound that follows from a large item type would exceed the memory.
    const isBounded = maxCount <= maxBits;
    const type = { kind: "seq", item: value.type, max: isBounded ? maxCount : unknownLength } as const;
    const at = routine.temporary(shapes.cells(type));
    made = { type, at };
    const held = hold(routine, value);
    const base = routine.local();
    const cells = shapes.cells(value.type);
    return [
      held.before,
      isBounded ? [] : when(i32.geS(load(at), i32.const(unknownLength)), routine.capacityOverflow("items")),
      local.set(base, i32.add(at.base, i32.mul(load(at), i32.const(4 * cells)))),
      convertInto(routine, { base: local.get(base), offset: at.offset + 4 }, held.value, value.type),
      put(at, i32.add(load(at), i32.const(1))),
    ];
  });
  if (!made) return withoutItems(expr.binders, code, constant({ kind: "seq", item: { kind: "never" }, max: 0 }, 0));
  const { type, at } = made;
  const before = [clearCells(at, shapes.cells(type)), code];
  return shapes.isScalar(type) ? scalar(type, [before, load(at)]) : stored(type, at, before);
}

/** Compiles `choose`. For ordered values it takes the first match; for symmetric values the match must be unique. */
export function chooseWitness(expr: Extract<Expr, { kind: "choose" }>, scope: Scope): Value {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const { local: name, domain } = expr.binder;
  const unique = domain.type.kind !== "seq" && hasInterchangeable(name.type);
  const found = routine.local();
  const done = new Label("choose");
  let result: { type: Type; at: Address } | undefined;
  const visit = (): Code => {
    const item = scope.names.get(name.id);
    assert(item, "a binder has a value");
    const at = routine.temporary(Math.max(1, shapes.cells(item.type)));
    result = { type: item.type, at };
    const take = [local.set(found, i32.const(1)), convertInto(routine, at, item, item.type)];
    return unique ? [when(local.get(found), routine.fail()), take] : [take, jump(done)];
  };
  const code = eachAssignment([expr.binder], expr.where, scope, visit, { mayStop: !unique });
  if (!result) return withoutItems([expr.binder], code, stored({ kind: "never" }, routine.at(0), routine.fail()));
  const { type, at } = result;
  const before = [local.set(found, i32.const(0)), block(done, code), when(i32.eqz(local.get(found)), routine.fail())];
  const value: Value = shapes.isScalar(type) ? scalar(type, [before, load(at)]) : stored(type, at, before);
  scope.names.set(name.id, shapes.isScalar(type) ? scalar(type, load(at), true) : stored(type, at));
  return value;
}
