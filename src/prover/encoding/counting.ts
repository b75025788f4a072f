/**
 * Sizes, sums and quorums. Over a listed shape they are sums of terms. Otherwise the set gets a box, and the solver
 * knows the axioms below. They are true of all finite sets, and far from complete.
 */
import {
  type Axiom,
  all,
  and,
  andThen,
  apply,
  arithmetic,
  atMost,
  axiom,
  Bool,
  below,
  between,
  call,
  exists,
  False,
  type FunctionSymbol,
  Int,
  implies,
  ite,
  literal,
  maximum,
  minus,
  not,
  or,
  outerConditionIn,
  plus,
  replaced,
  same,
  sum,
  type Term,
  True,
  whenever,
  witness,
} from "../logic/index.ts";
import { calculate } from "./arithmetic.ts";
import { spend } from "./limits.ts";
import {
  equal,
  every,
  everyValue,
  fits,
  hasAtLeast,
  itemsOf,
  lookUp,
  some,
  someOf,
  someValue,
  type Test,
  unbox,
  valuesOf,
} from "./quantifiers.ts";
import { boxSortOf, type CollectionShape, erased, isListed, partsOfShape, type Shape } from "./shapes.ts";
import { type Bag, type Collection, expect, fieldOf, isCase, payloadOf, type SetValue, type Value } from "./values.ts";

const setsOf = (item: Shape): CollectionShape => ({ kind: "set", item: erased(item), isListed: false });
const setAt = (box: Term, item: Shape): SetValue => expect("set", unbox(box, setsOf(item)));

const restricted = (set: SetValue, test: Test): SetValue => ({
  kind: "set",
  item: set.item,
  has: (item) => andThen(set.has(item), () => test(item)),
});
const without = (set: SetValue, other: SetValue): SetValue => restricted(set, (item) => not(other.has(item)));

/** The number of values of a shape without collections. Undefined if it is not known. */
function cardinalityOf(shape: Shape): Term | undefined {
  if (shape.kind === "scalar") {
    const { bounds, sort } = shape;
    return sort === Bool ? literal(2) : bounds && plus(minus(bounds.high, bounds.low), 1);
  }
  if (shape.kind !== "sum" && shape.kind !== "product") return undefined;
  const parts = partsOfShape(shape).map(cardinalityOf);
  if (!parts.every((part) => part !== undefined)) return undefined;
  return shape.kind === "sum" ? sum(parts) : parts.reduce((a, b) => calculate("*", a, b), literal(1));
}

// Sizes

export function sizeOf(set: SetValue): Term {
  const { item, items, bounds } = set;
  if (bounds) return maximum(literal(0), plus(minus(bounds.high, bounds.low), 1));
  const known = set.isDomain && cardinalityOf(item);
  if (known) return known;
  if (items || isListed(item)) return totalOf(set, () => literal(1));
  if (set.box?.among === boxSortOf(setsOf(item)).name) return sizeOfBox(set.box.term, item);
  return sizeByCases((one) => and(fits(one, erased(item)), set.has(one)), item, maxCaseSplits);
}

const maxCaseSplits = 2;

/**
 * Moves conditions that do not depend on the item out of the set. The voters for an unknown case of a union then have
 * the same box as in a lemma about each case, so the solver finds that lemma.
 */
function sizeByCases(has: Test, item: Shape, splits: number): Term {
  const condition = splits > 0 && outerConditionIn(someValue(erased(item), has));
  if (condition) {
    const sizeIf = (value: Term) => sizeByCases((one) => replaced(has(one), condition, value), item, splits - 1);
    return ite(condition, sizeIf(True), sizeIf(False));
  }
  const isBoxOfSet = (box: Term) => equal(setAt(box, item), { kind: "set", item: erased(item), has });
  return sizeOfBox(witness("set", boxSortOf(setsOf(item)), isBoxOfSet), item);
}

const anySizeOf = (box: Term, item: Shape): Term =>
  call("size", Int, [box], { axioms: (symbol) => sizeAxioms(symbol, erased(item)) });

/** The size of a constant set, such as the faulty processes, has its own name, which triggers more axioms. */
const sizeOfBox = (box: Term, item: Shape): Term =>
  box.symbol?.parameters.length === 0
    ? call("sizeOfConstant", Int, [box], { axioms: (symbol) => constantSizeAxioms(symbol, erased(item)) })
    : anySizeOf(box, item);

function sizeAxioms(symbol: FunctionSymbol, item: Shape): readonly Axiom[] {
  const about = (count: number, body: (sets: readonly SetValue[], sizes: readonly Term[]) => Term) =>
    axiom(Array(count).fill(symbol.parameters[0]), (...boxes) => {
      const sizes = boxes.map((box) => apply(symbol, [box]));
      const sets = boxes.map((box) => setAt(box, item));
      return { triggers: [sizes], body: body(sets, sizes), isLazy: true };
    });
  const whole = cardinalityOf(item);
  const ifFinite = (body: (whole: Term) => Term) => (whole ? body(whole) : True);
  const isMissed = (...sets: readonly SetValue[]) =>
    someValue(item, (one) => and(fits(one, item), ...sets.map((set) => not(set.has(one)))));
  const one = (set: SetValue, size: Term) =>
    and(
      atMost(literal(0), size),
      ...[1, 2].map((count) => same(atMost(literal(count), size), hasAtLeast(count, set))),
      ifFinite((whole) => and(atMost(size, whole), same(below(size, whole), isMissed(set)))),
      item.kind === "scalar" && !item.isMember ? implies(atMost(literal(1), size), spansItsSize(set, size)) : True,
    );
  const two = (a: SetValue, b: SetValue, m: Term, n: Term) =>
    and(
      implies(or(below(n, m), and(same(m, n), hasAtLeast(1, without(b, a)))), hasAtLeast(1, without(a, b))),
      implies(below(plus(n, 1), m), hasAtLeast(2, without(a, b))),
      ifFinite((whole) => implies(below(whole, plus(m, n)), some(a, b.has))),
      ifFinite((whole) => implies(below(plus(m, n), whole), isMissed(a, b))),
    );
  return [about(1, ([set], [size]) => one(set!, size!)), about(2, ([a, b], [m, n]) => two(a!, b!, m!, n!))];
}

/**
 * With c as the faulty processes: a large set has a correct process, and two large sets share one. This is true of any
 * three sets, but the solver is too slow if it tries them all.
 */
function constantSizeAxioms(symbol: FunctionSymbol, item: Shape): readonly Axiom[] {
  const [sort, whole] = [symbol.parameters[0]!, cardinalityOf(item)];
  return [
    axiom([sort], (box) => ({
      triggers: [[apply(symbol, [box])]],
      body: same(apply(symbol, [box]), anySizeOf(box, item)),
    })),
    axiom([sort, sort, sort], (first, second, third) => {
      const [a, b, c] = [setAt(first, item), setAt(second, item), setAt(third, item)];
      const [m, n, k] = [anySizeOf(first, item), anySizeOf(second, item), apply(symbol, [third])];
      const body = and(
        implies(below(plus(n, k), m), hasAtLeast(1, without(without(a, b), c))),
        whole ? implies(below(plus(whole, k), plus(m, n)), some(without(a, c), b.has)) : True,
      );
      return { triggers: [[m, n, k]], body, isLazy: true };
    }),
  ];
}

/** A set of integers has as many items as the range from its least to its greatest, or fewer if it has a gap. */
function spansItsSize(set: SetValue, size: Term): Term {
  const spans = (low: Term, high: Term) => {
    const [width, isInside] = [plus(minus(high, low), 1), (item: Value) => between(low, expect("term", item), high)];
    const hasGap = someValue(set.item, (item) => and(isInside(item), not(set.has(item))));
    return and(every(set, isInside), atMost(size, width), same(below(size, width), hasGap));
  };
  return some(set, (low) => some(set, (high) => spans(expect("term", low), expect("term", high))));
}

export const lengthOf = (collection: Collection): Term =>
  collection.kind === "seq"
    ? collection.length
    : collection.kind === "bag"
      ? totalOf(itemsOf(collection), collection.count)
      : sizeOf(itemsOf(collection));

/** `len(collection) ≥ count`. Small counts need no arithmetic. */
function hasLengthAtLeast(count: number, collection: Collection): Term {
  const items = itemsOf(collection);
  if (count > 2 || collection.kind === "seq" || isListed(items.item))
    return atMost(literal(count), lengthOf(collection));
  const isRepeated = collection.kind === "bag" && some(items, (item) => atMost(literal(count), collection.count(item)));
  return or(count === 2 && isRepeated ? isRepeated : False, hasAtLeast(count, items));
}

/** Whether the collections together have at least `count` items. */
export function haveAtLeast(count: number, [first, ...others]: readonly Collection[]): Term {
  if (others.length === 0 || count <= 0) return hasLengthAtLeast(count, first!);
  const shares = Array.from({ length: count + 1 }, (_, share) => share);
  return someOf(shares, (share) => and(hasLengthAtLeast(share, first!), haveAtLeast(count - share, others)));
}

// Sums

export function totalOf(set: SetValue, summand: (item: Value) => Term): Term {
  const when = (condition: Term, item: Value) =>
    condition === False ? literal(0) : ite(condition, summand(item), literal(0));
  const { items, item: shape } = set;
  if (items) {
    const isFirst = (item: Value, at: number) => all(items.slice(0, at).map((other) => not(equal(item, other))));
    return sum(items.map((item, at) => when(isFirst(item, at), item)));
  }
  if (isListed(shape)) {
    spend(valuesOf(shape).length);
    return sum(valuesOf(shape).map((item) => when(set.has(item), item)));
  }
  // The box stands for a function from items to integers that is 0 almost everywhere.
  const item = erased(shape);
  const sort = { name: `weights(${boxSortOf(item).name})`, role: "set" } as const;
  const hasWeights = (box: Term) =>
    everyValue(item, (one) => same(weightOf(box, one, item), when(and(fits(one, item), set.has(one)), one)));
  return call("total", Int, [witness("weights", sort, hasWeights)], { axioms: (symbol) => totalAxioms(symbol, item) });
}

const weightOf = (box: Term, item: Value, shape: Shape): Term =>
  lookUp(item, shape, { name: "weight", operands: [box] }, Int);

function totalAxioms(symbol: FunctionSymbol, item: Shape): readonly Axiom[] {
  const [sort, zero, whole] = [symbol.parameters[0]!, literal(0), cardinalityOf(item)];
  const total = (box: Term) => apply(symbol, [box]);
  const someItem = (test: Test) => someValue(item, (one) => andThen(fits(one, item), () => test(one)));
  /** A total is the sum of the weights that are not 0. This is spelled out for up to two of them. */
  const addsUp = (amount: Term, weight: (item: Value) => Term, counted: readonly Value[] = []): Term => {
    if (counted.length > 2) return True;
    const isFurther = (one: Value) =>
      and(not(same(weight(one), zero)), ...counted.map((other) => not(equal(one, other))));
    const withFurther = someItem((one) => and(isFurther(one), addsUp(amount, weight, [...counted, one])));
    return or(and(same(amount, sum(counted.map(weight))), not(someItem(isFurther))), withFurther);
  };
  const coversAnyTwo = () =>
    axiom([sort], (box) => {
      const weight = (one: Value) => weightOf(box, one, item);
      const exceedsWithAnother = (one: Value) =>
        someItem((other) => and(not(equal(one, other)), below(total(box), plus(weight(one), weight(other)))));
      const body = or(
        someItem((one) => below(weight(one), zero)),
        not(someItem(exceedsWithAnother)),
      );
      return { triggers: [[total(box)]], body, isLazy: true };
    });
  // Pairs of items that have several parts, such as messages, are too many for the solver.
  const hasSimpleItems = (item.kind === "sum" ? partsOfShape(item) : [item]).every(({ kind }) => kind === "scalar");
  return [
    ...(hasSimpleItems ? [coversAnyTwo()] : []),
    axiom([sort], (box) => {
      const weight = (one: Value) => weightOf(box, one, item);
      const hasNegative = someItem((one) => below(weight(one), zero));
      const includesEach = and(atMost(zero, total(box)), not(someItem((one) => below(total(box), weight(one)))));
      const isUneven = (one: Value) => someItem((other) => not(same(weight(one), weight(other))));
      const isMultiple = (one: Value) => same(total(box), calculate("*", weight(one), whole!));
      const ofEqualWeights = whole ? someItem((one) => or(isUneven(one), isMultiple(one))) : True;
      return {
        triggers: [[total(box)]],
        body: and(addsUp(total(box), weight), or(hasNegative, includesEach), ofEqualWeights),
      };
    }),
    axiom([sort, sort], (a, b) => {
      const change = (one: Value) => minus(weightOf(a, one, item), weightOf(b, one, item));
      const isMonotonic = implies(
        below(total(b), total(a)),
        someItem((one) => below(zero, change(one))),
      );
      const body = or(same(a, b), and(isMonotonic, addsUp(minus(total(a), total(b)), change)));
      return { triggers: [[total(a), total(b)]], body };
    }),
  ];
}

// Quorums

export const hasMoreThanHalf = (set: SetValue, of: SetValue): Term =>
  below(sizeOf(of), arithmetic("*", literal(2), sizeOf(set)));

/**
 * `isQuorum(set, of)`. If its items are members, this says that the set contains a majority, of which the solver
 * knows only when two intersect. Most proofs need no more, and are much faster without arithmetic.
 */
export function containsMajority(set: SetValue, of: SetValue): Term {
  const { item } = of;
  const whole = cardinalityOf(erased(item));
  const shape = setsOf(item);
  if (!whole || isListed(item) || boxSortOf(setsOf(set.item)).name !== boxSortOf(shape).name)
    return hasMoreThanHalf(set, of);
  if (partsOfShape(item).some((part) => part.kind !== "scalar" || !part.isMember)) return hasMoreThanHalf(set, of);
  if (!of.isDomain) return containsMajorityOfPart(set, of);
  const axioms = (symbol: FunctionSymbol) => [
    axiom([...symbol.parameters, ...symbol.parameters], (a, b) => {
      const both = [apply(symbol, [a]), apply(symbol, [b])];
      return { triggers: [both], body: implies(all(both), some(setAt(a, item), setAt(b, item).has)) };
    }),
    axiom(symbol.parameters, (box) => {
      const size = anySizeOf(box, item);
      return { triggers: [[size]], body: same(apply(symbol, [box]), below(whole, arithmetic("*", literal(2), size))) };
    }),
  ];
  const isMajority = ({ box }: SetValue) => call("isMajority", Bool, [box!.term], { axioms });
  if (set.box?.among === boxSortOf(shape).name) return isMajority(set);
  return someValue(shape, (part) => and(isMajority(expect("set", part)), every(expect("set", part), set.has)));
}

/**
 * The same for some of the members, such as a configuration. `isMajorityOf(a, m)` means that a is a subset of m, with more
 * than half of its items. Majorities of m and of m ∪ {p} intersect: together they have more items than the larger set.
 * Those of {1, 2, 3} and {1, 2, 4} need not.
 */
function containsMajorityOfPart(set: SetValue, of: SetValue): Term {
  const { item } = of;
  const at = (box: Term) => setAt(box, item);
  const axioms = (symbol: FunctionSymbol) => [
    axiom([...symbol.parameters, ...symbol.parameters], (a, m, b, n) => {
      const both = [apply(symbol, [a, m]), apply(symbol, [b, n])];
      const changed: SetValue = { kind: "set", item, has: (one) => not(same(at(m).has(one), at(n).has(one))) };
      return { triggers: [both], body: implies(all(both), or(hasAtLeast(2, changed), some(at(a), at(b).has))) };
    }),
    axiom(symbol.parameters, (a, m) => {
      const isMajority = apply(symbol, [a, m]);
      return { triggers: [[isMajority]], body: implies(isMajority, every(at(a), at(m).has)) };
    }),
    axiom(symbol.parameters, (a, m) => {
      const sizes = [anySizeOf(a, item), anySizeOf(m, item)] as const;
      const isLarge = below(sizes[1], arithmetic("*", literal(2), sizes[0]));
      return {
        triggers: [sizes],
        body: same(apply(symbol, [a, m]), and(isLarge, every(at(a), at(m).has))),
        isLazy: true,
      };
    }),
  ];
  const sort = boxSortOf(setsOf(item));
  return exists(sort, (members) =>
    exists(sort, (part) =>
      and(
        call("isMajorityOf", Bool, [part, members], { axioms }),
        equal({ ...at(members), box: undefined }, of),
        every(at(part), set.has),
      ),
    ),
  );
}

// Types

/** Whether a value may be stored as this shape. */
export const isOfShape = (value: Value, shape: Shape): Term => and(fits(value, shape), isWithinMaxima(value, shape));

export const hasMaximum = (shape: Shape): boolean =>
  ((shape.kind === "set" || shape.kind === "bag") && !!shape.max) || partsOfShape(shape).some(hasMaximum);

/** Whether each set and bag in the value is within its maximum size. */
export function isWithinMaxima(value: Value, shape: Shape): Term {
  if (value.kind === "nothing" || !hasMaximum(shape)) return True;
  if (shape.kind === "product")
    return all([...shape.fields].map(([name, one]) => isWithinMaxima(fieldOf(value, name), one)));
  if (shape.kind === "sum")
    return all(
      [...shape.cases].map(([tag, one]) =>
        whenever(isCase(value, tag), () => isWithinMaxima(payloadOf(value, tag), one.shape)),
      ),
    );
  if (shape.kind === "map")
    return every(expect("map", value), (key) => isWithinMaxima(expect("map", value).at(key), shape.value));
  const [{ item, max }, collection] = [shape as CollectionShape, value as Exclude<Collection, { kind: "map" }>];
  const isShort = !max || collection.kind === "seq" ? True : isAtMost(collection, max);
  return and(
    isShort,
    every(collection, (one) => isWithinMaxima(one, item)),
  );
}

const isAtMost = (collection: SetValue | Bag, max: Term): Term =>
  typeof max.value === "number" ? not(hasLengthAtLeast(max.value + 1, collection)) : atMost(lengthOf(collection), max);
