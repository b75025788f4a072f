/**
 * Quantifiers, equality, types as predicates, and arbitrary values. They are defined in terms of each other: two sets
 * are equal if each item of one is in the other, and a quantifier over sets ranges over arbitrary sets.
 *
 * A quantifier over a listed shape becomes a disjunction. In an instance every shape is listed, so its formulas have no
 * quantifiers.
 */
import { unreachable } from "../../base/support/index.ts";
import {
  all,
  and,
  andThen,
  any,
  apply,
  atMost,
  axiom,
  Bool,
  between,
  call,
  exists,
  False,
  type FunctionSymbol,
  Int,
  implies,
  indicator,
  ite,
  literal,
  maximum,
  not,
  numberOf,
  or,
  same,
  sum,
  type Term,
  True,
  whenever,
} from "../logic/index.ts";
import { refuse, spend } from "./limits.ts";
import {
  boxSortOf,
  type CollectionShape,
  erased,
  integers,
  listedIntegers,
  type MapShape,
  mapValues,
  productShape,
  type Shape,
  type SumShape,
} from "./shapes.ts";
import {
  arm,
  type Bag,
  type Collection,
  expect,
  fieldOf,
  firstOf,
  isCase,
  type MapValue,
  nothing,
  payloadOf,
  product,
  type Sequence,
  type SetValue,
  type Value,
} from "./values.ts";

export type Test = (value: Value) => Term;

/** The largest literal maximum of a sequence for which quantifiers over its positions are expanded. */
export const maxListed = 6;

// Quantifiers

/** The disjunction of `test` over `items`. It stops at the first that is true. */
export function someOf<T>(items: readonly T[], test: (item: T) => Term): Term {
  spend(items.length);
  const results: Term[] = [];
  for (const item of items) {
    results.push(test(item));
    if (results.at(-1) === True) break;
  }
  return any(results);
}

/** Whether `test` holds for some value of the erased shape, or for some listed value. The caller tests the bounds. */
export function someValue(shape: Shape, test: Test): Term {
  switch (shape.kind) {
    case "never":
      return False;
    case "scalar":
      return shape.listed ? someOf(valuesOf(shape), test) : exists(shape.sort, test);
    case "product": {
      const fields = [...shape.fields];
      const from = (chosen: readonly (readonly [string, Value])[]): Term => {
        const next = fields[chosen.length];
        return next ? someValue(next[1], (value) => from([...chosen, [next[0], value]])) : test(product(chosen));
      };
      return from([]);
    }
    case "sum":
      return someOf([...shape.cases], ([tag, one]) => someValue(one.shape, (value) => test(arm(tag, value))));
    case "set":
    case "map":
    case "seq":
    case "bag":
      return shape.isListed
        ? someOf(valuesOf(shape), test)
        : exists(boxSortOf(shape), (box) => test(unbox(box, shape)));
    default:
      return unreachable(shape);
  }
}

export const everyValue = (shape: Shape, test: Test): Term => not(someValue(shape, (value) => not(test(value))));

/** Whether some item satisfies `test`. The items of a map are its keys. */
export function some(collection: Collection, test: Test): Term {
  if (collection.kind === "seq") {
    const holdsAt = (item: Value) => (item.kind === "nothing" ? False : test(item));
    return some(positionsOf(collection), (position) => holdsAt(collection.at(expect("term", position))));
  }
  const set = itemsOf(collection);
  return set.some ? set.some(test) : someValue(set.item, (item) => andThen(set.has(item), () => test(item)));
}

export const every = (collection: Collection, test: Test): Term => not(some(collection, (item) => not(test(item))));

/** Whether the set has at least `count` items. */
export function hasAtLeast(count: number, set: SetValue, others: readonly Value[] = []): Term {
  if (count <= 0) return True;
  const isNew = (item: Value) => all(others.map((other) => not(equal(item, other))));
  return some(set, (item) => andThen(isNew(item), () => hasAtLeast(count - 1, set, [...others, item])));
}

// Basic collections

export const domainOf = (shape: Shape): SetValue => ({
  kind: "set",
  item: shape,
  has: (value) => fits(value, shape),
  bounds: shape.kind === "scalar" && !shape.isMember ? shape.bounds : undefined,
  isDomain: true,
});

export const range = (low: Term, high: Term, item: Shape = integers): SetValue => ({
  kind: "set",
  item,
  has: (value) => between(low, expect("term", value), high),
  bounds: { low, high },
});

export const positionsOf = ({ length, max }: Sequence): SetValue =>
  range(literal(1), length, max === undefined ? integers : listedIntegers(1, max));

/** The distinct items of a collection. */
export function itemsOf(collection: Collection): SetValue {
  if (collection.kind === "set") return collection;
  if (collection.kind === "map") return collection.keys;
  const { item } = collection;
  if (collection.kind === "bag") return { kind: "set", item, has: (one) => atMost(literal(1), collection.count(one)) };
  const has = (one: Value) => some(collection, (other) => equal(one, other));
  return { kind: "set", item, has, some: (test) => some(collection, test) };
}

export const setOf = (items: readonly Value[], item: Shape): SetValue => ({
  kind: "set",
  item,
  items,
  has: (one) => someOf(items, (other) => equal(one, other)),
  some: (test) => someOf(items, test),
});

export const sequenceOf = (items: readonly Value[], item: Shape): Sequence => ({
  kind: "seq",
  item,
  length: literal(items.length),
  max: items.length,
  at: (position) => firstOf(items.map((one, at) => [same(position, literal(at + 1)), one])),
});

export const bagOf = (items: readonly Value[], item: Shape): Bag => ({
  kind: "bag",
  item,
  count: (one) => sum(items.map((other) => indicator(equal(one, other)))),
});

export function mapOf(entries: readonly (readonly [Value, Value])[], key: Shape): MapValue {
  const keys = entries.map(([one]) => one);
  const at = (wanted: Value) => firstOf(entries.map(([one, value]) => [equal(wanted, one), value]));
  return { kind: "map", keys: setOf(keys, key), at };
}

// Equality and types

export function equal(a: Value, b: Value): Term {
  if (a === b || a.kind === "nothing" || b.kind === "nothing") return literal(a === b);
  if (a.kind === "term") return same(a, expect("term", b));
  if (a.kind === "product") return not(someOf([...a.fields], ([name, field]) => not(equal(field, fieldOf(b, name)))));
  if (a.kind === "sum")
    return someOf([...a.arms], ([tag, { is, value }]) =>
      andThen(and(is, isCase(b, tag)), () => equal(value, payloadOf(b, tag))),
    );
  const { box } = expect(a.kind, b);
  if (box && a.box?.among === box.among) {
    const [one, other] = [a.box.term, box.term];
    return box.shape && one !== other
      ? or(same(one, other), haveSameContents(one, other, box.shape))
      : same(one, other);
  }
  switch (a.kind) {
    case "set": {
      const other = expect("set", b);
      return and(every(a, other.has), every(other, a.has));
    }
    case "seq": {
      const other = expect("seq", b);
      const positions = positionsOf(numberOf(other.length) === undefined ? a : other);
      const agreesAt = (position: Term) => equal(a.at(position), other.at(position));
      return andThen(same(a.length, other.length), () => every(positions, (one) => agreesAt(expect("term", one))));
    }
    case "map": {
      const other = expect("map", b);
      const agreesAt = (key: Value) => equal(a.at(key), other.at(key));
      return and(equal(a.keys, other.keys), every(a.keys, agreesAt));
    }
    case "bag": {
      const other = expect("bag", b);
      const agreesAt = (item: Value) => same(a.count(item), other.count(item));
      return and(every(a, agreesAt), every(other, agreesAt));
    }
  }
}

/** The same as equality. If two boxes differ, its axiom shows the solver an item in which they do. */
function haveSameContents(a: Term, b: Term, shape: CollectionShape | MapShape): Term {
  const contentsOf = (box: Term) => ({ ...unbox(box, shape), box: undefined });
  const axioms = (symbol: FunctionSymbol) => [
    axiom(symbol.parameters, (one, other) => {
      const agree = apply(symbol, [one, other]);
      const body = and(same(agree, same(one, other)), implies(equal(contentsOf(one), contentsOf(other)), agree));
      return { triggers: [[agree]], body, isLazy: true };
    }),
  ];
  return call("sameContents", Bool, [a, b], { axioms });
}

/** Whether the value is within the ranges and lengths of the shape. `isOfShape` also limits sets and bags. */
export function fits(value: Value, shape: Shape): Term {
  if (value.kind === "nothing") return True;
  switch (shape.kind) {
    case "never":
      return False;
    case "scalar":
      return shape.bounds && shape.sort === Int
        ? between(shape.bounds.low, expect("term", value), shape.bounds.high)
        : True;
    case "product":
      return all([...shape.fields].map(([name, field]) => fits(fieldOf(value, name), field)));
    case "sum":
      return all(
        [...expect("sum", value).arms].map(([tag, one]) =>
          whenever(one.is, () => (shape.cases.has(tag) ? fits(one.value, shape.cases.get(tag)!.shape) : False)),
        ),
      );
    case "map": {
      const map = expect("map", value);
      const isCovered = shape.isTotal ? every(domainOf(shape.key), map.keys.has) : True;
      const entriesFit = every(map, (key) => and(fits(key, shape.key), fits(map.at(key), shape.value)));
      return and(isCovered, entriesFit);
    }
    case "set":
    case "seq":
    case "bag": {
      const collection = expect(shape.kind, value);
      const itemsFit = every(collection, (item) => fits(item, shape.item));
      if (collection.kind !== "seq") return itemsFit;
      const { length } = collection;
      return and(atMost(literal(0), length), shape.max ? atMost(length, shape.max) : True, itemsFit);
    }
    default:
      return unreachable(shape);
  }
}

// Listed values

const maxValues = 5000;
const knownValues = new WeakMap<Shape, readonly Value[]>();

/** The values of a listed shape. Those without collections are in the interpreter's order. */
export function valuesOf(shape: Shape): readonly Value[] {
  if (!knownValues.has(shape)) {
    const boxed = (value: Value, at: number) =>
      "isListed" in shape ? { ...(value as Collection), box: { among: shape, term: literal(at) } } : value;
    knownValues.set(shape, listValues(shape).map(boxed));
  }
  return knownValues.get(shape)!;
}

function numbers(low: number, high: number): readonly number[] {
  if (high - low >= maxValues) refuse("a type of this size");
  return Array.from({ length: Math.max(0, high - low + 1) }, (_, at) => low + at);
}

/** Each way to take one item from each list. The last changes fastest. */
function combinations<T>(lists: readonly (readonly T[])[]): readonly (readonly T[])[] {
  if (lists.reduce((count, { length }) => count * length, 1) > maxValues) refuse("a type of this size");
  return lists.reduce<T[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);
}

function listValues(shape: Shape): readonly Value[] {
  switch (shape.kind) {
    case "never":
      return [];
    case "scalar":
      return shape.sort === Bool ? [False, True] : numbers(shape.listed!.low, shape.listed!.high).map(literal);
    case "product": {
      const lists = [...shape.fields].map(([name, field]) => valuesOf(field).map((value) => [name, value] as const));
      return combinations(lists).map(product);
    }
    case "sum":
      return [...shape.cases].flatMap(([tag, one]) => valuesOf(one.shape).map((value) => arm(tag, value)));
    case "map": {
      const lists = valuesOf(shape.key).map((key) => valuesOf(shape.value).map((value) => [key, value] as const));
      return combinations(lists).map((entries) => mapOf(entries, shape.key));
    }
    case "set":
    case "seq":
    case "bag": {
      const items = valuesOf(shape.item);
      const build = { set: setOf, seq: sequenceOf, bag: bagOf }[shape.kind];
      const max = numberOf(shape.max) ?? items.length;
      const rows: (readonly number[])[] = [[]];
      for (const row of rows) {
        const first = shape.kind === "seq" || row.length === 0 ? 0 : row.at(-1)! + Number(shape.kind === "set");
        if (row.length < max) rows.push(...numbers(first, items.length - 1).map((next) => [...row, next]));
        if (rows.length > maxValues) refuse("a type of this size");
      }
      const itemsAt = (row: readonly number[]) => row.map((at) => items[at]!);
      return rows.map((row) => build(itemsAt(row), shape.item));
    }
    default:
      return unreachable(shape);
  }
}

// Arbitrary values

/** A family of uninterpreted functions: the start of their names, and their first arguments. */
export interface Path {
  readonly name: string;
  readonly operands: readonly Term[];
}

const into = ({ name, operands }: Path, part: string): Path => ({ name: `${name}.${part}`, operands });

/** The only member of a type, which needs no function. */
const soleMemberOf = (shape: Shape): Term | undefined =>
  shape.kind === "scalar" && shape.isMember && shape.bounds!.low === shape.bounds!.high && shape.sort === Int
    ? shape.bounds!.low
    : undefined;

/**
 * An arbitrary value, made of uninterpreted functions. Its sets and bags have only items that fit. The caller assumes
 * `fits` for the rest. With `isBoxed`, its collections are boxes, so that it can be an argument of other functions.
 */
export function arbitrary(shape: Shape, path: Path, isBoxed = false): Value {
  const scalar = (part: string, sort: Term["sort"], high?: number) =>
    call(`${path.name}.${part}`, sort, path.operands, { range: high === undefined ? high : { low: 0, high } });
  if (isBoxed && "isListed" in shape && !shape.isListed) return unbox(scalar("box", boxSortOf(shape)), shape);
  switch (shape.kind) {
    case "never":
      return nothing;
    case "scalar":
      return soleMemberOf(shape) ?? call(path.name, shape.sort, path.operands, { range: shape.listed });
    case "product":
      return product(mapValues(shape.fields, (field, name) => arbitrary(field, into(path, name), isBoxed)));
    case "sum": {
      // `#0` keeps these functions apart from those of a case that has the same name.
      const [, ...later] = shape.cases.keys();
      const isLater = (tag: number) =>
        later.length === 1 ? scalar("is#0", Bool) : same(scalar("tag#0", Int, later.at(-1)), literal(tag));
      const arms = mapValues(shape.cases, (one, tag) => ({
        is: later.includes(tag) ? isLater(tag) : not(any(later.map(isLater))),
        value: arbitrary(one.shape, intoCase(path, shape, tag), isBoxed),
      }));
      return { kind: "sum", arms };
    }
    case "set":
      return { kind: "set", item: shape.item, has: (item) => lookUp(item, shape.item, into(path, "has"), Bool) };
    case "bag": {
      const count = (item: Value) => maximum(literal(0), lookUp(item, shape.item, into(path, "count"), Int));
      return { kind: "bag", item: shape.item, count };
    }
    case "seq": {
      const max = numberOf(shape.max);
      return {
        kind: "seq",
        item: shape.item,
        length: scalar("len", Int, shape.isListed ? max : undefined),
        max: shape.isListed || (max ?? Number.POSITIVE_INFINITY) <= maxListed ? max : undefined,
        at: (position) => arbitrary(shape.item, { name: `${path.name}.at`, operands: [...path.operands, position] }),
      };
    }
    case "map": {
      const keySets: Shape = { kind: "set", item: shape.key, isListed: false };
      return {
        kind: "map",
        keys: shape.isTotal ? domainOf(shape.key) : expect("set", arbitrary(keySets, into(path, "keys"))),
        at: (key) => withKey(key, shape.key, into(path, "at"), (inner) => arbitrary(shape.value, inner)),
      };
    }
  }
}

const intoCase = (path: Path, { cases }: SumShape, tag: number): Path =>
  cases.size > 1 ? into(path, cases.get(tag)!.name) : path;

/** The collection that a box stands for. */
export function unbox(box: Term, shape: CollectionShape | MapShape): Collection {
  const value = arbitrary(erased(shape), { name: box.sort.name, operands: [box] }) as Collection;
  return { ...value, box: { among: box.sort.name, term: box, shape } };
}

/** The value of an uninterpreted predicate or counter for `key`. It is False or 0 if the key does not fit the shape. */
export function lookUp(key: Value, shape: Shape, path: Path, sort: Term["sort"]): Term {
  const absent = sort === Bool ? False : literal(0);
  const isKey = key.kind === "nothing" ? False : fits(key, shape);
  if (isKey === False) return absent;
  const found = withKey(key, shape, path, ({ name, operands }) => call(name, sort, operands), sort === Bool);
  return found.kind === "nothing" ? absent : ite(isKey, expect("term", found), absent);
}

/**
 * Calls `use` with the scalars of `key` as further arguments. Each combination of cases has functions of its own, so
 * equal keys have equal arguments. If `isTest`, then `use` returns a formula.
 */
export function withKey(key: Value, shape: Shape, path: Path, use: (path: Path) => Value, isTest = false): Value {
  const withOperand = (operand: Term) => use({ name: path.name, operands: [...path.operands, operand] });
  if (key.kind === "nothing" || shape.kind === "never") return nothing;
  if (shape.kind === "scalar") return soleMemberOf(shape) ? use(path) : withOperand(expect("term", key));
  if (shape.kind === "product") {
    const [first, ...others] = shape.fields;
    if (!first) return use(path);
    const rest = (inner: Path) => withKey(key, productShape(others), inner, use, isTest);
    return withKey(fieldOf(key, first[0]), first[1], path, rest, isTest);
  }
  if (shape.kind === "sum") {
    const arms = [...expect("sum", key).arms].filter(([tag, { is }]) => is !== False && shape.cases.has(tag));
    const inCase = (tag: number, value: Value) =>
      withKey(value, shape.cases.get(tag)!.shape, intoCase(path, shape, tag), use, isTest);
    return firstOf(arms.map(([tag, { is, value }]) => [is, inCase(tag, value)]));
  }
  const { box } = key as Collection;
  const useBox = (other: Value) => withOperand((other as Collection).box!.term);
  if (box?.among === (shape.isListed ? shape : boxSortOf(shape).name)) return useBox(key);
  if (!isTest) {
    if (!shape.isListed) refuse("a collection as the key of a map or the item of a bag");
    return firstOf(valuesOf(shape).map((other) => [equal(other, key), useBox(other)]));
  }
  const holdsOf = (found: Value) => (found.kind === "nothing" ? False : expect("term", found));
  return someValue(shape, (other) => andThen(equal(other, key), () => holdsOf(useBox(other))));
}
