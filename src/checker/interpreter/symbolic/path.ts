/**
 * One path of a symbolic execution. A condition on unknowns is decided by `Choices`, like any other alternative, and
 * becomes a constraint. Booleans are therefore never symbolic.
 */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import type { Choices } from "../states/choices.ts";
import { CaseValue, equal, MapOrBag, type Value } from "../values/values.ts";
import { Constraints } from "./constraints.ts";
import { isSymbolic, isTerm, plus, sparseOf, type Term, Unsupported } from "./terms.ts";

/** Thrown to abandon a path that no values can take. Most paths end so, and one object saves their stack traces. */
export const infeasible: object = { name: "infeasible path" };

export type Equation = readonly [Term, Term];

export class SymbolicPath {
  readonly constraints: Constraints = new Constraints();
  readonly choices: Choices;
  #isExact = true;
  readonly #products: (readonly [left: Term, right: Term, result: Term])[] = [];

  constructor(choices: Choices) {
    this.choices = choices;
  }

  require(isPossible: boolean): void {
    if (!isPossible) throw infeasible;
  }

  /** Continues with each of the items, on a path of its own. */
  oneOf<Item>(items: readonly Item[]): Item {
    this.require(items.length > 0);
    return items[this.choices.choose(items.length)]!;
  }

  either(): boolean {
    return this.choices.choose(2) === 0;
  }

  /** Stands for a condition that cannot be expressed as a constraint. */
  anyBoolean(): boolean {
    this.#isExact = false;
    return this.either();
  }

  /** Stands for an integer that cannot be expressed as a term. */
  anyInteger(): Term {
    this.#isExact = false;
    return this.constraints.unknown();
  }

  /** A product of two terms is unconstrained until `finish`, by which time one of them is usually known. */
  product(left: Term, right: Term): Term {
    const result = this.constraints.unknown();
    this.#products.push([left, right, result]);
    return result;
  }

  /** Ends the path, and returns whether all values that satisfy its constraints really take it. */
  finish(): boolean {
    for (const [left, right, result] of this.#products) {
      const [one, other] = [this.constraints.resolve(left), this.constraints.resolve(right)];
      const [term, factor] = typeof one === "number" ? [other, one] : [one, other];
      if (typeof factor === "number") this.require(this.constraints.equate(result, plus(0, term, factor)));
      else this.#isExact = false;
    }
    return this.#isExact;
  }

  isAtMost(left: Term, right: Term): boolean {
    const [low, high] = this.constraints.intervalOf(plus(right, left, -1));
    if (low >= 0 || high < 0) return low >= 0;
    const holds = this.either();
    this.require(holds ? this.constraints.atMost(left, right) : this.constraints.atMost(plus(right, 1), left));
    return holds;
  }

  isEqual(left: Value, right: Value): boolean {
    if (!isSymbolic(left) && !isSymbolic(right)) return equal(left, right);
    if (!isTerm(left)) return pairsOf(left, right)?.every(([one, other]) => this.isEqual(one, other)) ?? false;
    const difference = this.constraints.resolve(plus(left, right as Term, -1));
    if (typeof difference === "number") return difference === 0;
    const holds = this.either();
    const { constraints } = this;
    this.require(holds ? constraints.equate(difference, 0) : constraints.exclude(difference, (value) => value === 0));
    return holds;
  }

  /** Returns the item that equals `value` on this path, if any. */
  find(items: ImmutableSet<Value>, value: Value): Value | undefined {
    if (items.has(value)) return value;
    if (!isSymbolic(items) && !isSymbolic(value)) return undefined;
    if (isSymbolic(items) || !isTerm(value)) return items.find((item) => this.isEqual(item, value));
    if (this.either()) {
      this.require(this.constraints.exclude(value, (one) => items.has(one)));
      return undefined;
    }
    const item = this.choices.among(() => items.toArray());
    this.require(item !== undefined && this.constraints.equate(value, item as number));
    return item;
  }

  /**
   * Adds to `equations` what must hold for `value` to be the concrete value `observed`. Returns false if they differ in
   * any case; the equations of the other parts are added even then.
   */
  match(value: Value, observed: Value, equations: Equation[]): boolean {
    if (!isSymbolic(value)) return equal(value, observed);
    if (isTerm(value)) return equations.push([value, observed as number]) > 0;
    const all = (pairs: readonly Pair[]): boolean =>
      pairs.filter(([one, other]) => !this.match(one, other, equations)).length === 0;
    if (ImmutableSet.isSet(value)) {
      // The items of a symbolic set are distinct, because `find` precedes each insertion.
      const [own, wanted] = [value as ImmutableSet<Value>, observed as ImmutableSet<Value>];
      const [open, added] = [own.toArray().filter(isSymbolic), wanted.toArray().filter((item) => !own.has(item))];
      const isPaired = added.length > 0 && all(open.map((item) => [item, this.oneOf(added)]));
      return isPaired && open.length === added.length && own.size === wanted.size;
    }
    if (value instanceof MapOrBag) {
      // A key stays symbolic only if it is none of the unusual keys of an observed map.
      const wanted = observed as MapOrBag;
      const entries = value.entries.deleteAll(this.#overwrittenKeys(value, wanted, equations));
      return all([...entries].map(([key, item]) => [item, wanted.entries.get(key) ?? sparseOf(wanted).usual]));
    }
    if (List.isList(value))
      return all(value.zip(observed as List<Value>).toArray()) && value.size === (observed as List<Value>).size;
    const pairs = pairsOf(value, observed);
    return pairs !== undefined && all(pairs);
  }

  /**
   * Returns the concrete keys that symbolic keys must stand for, and adds those equations. There are some if a step
   * changes the usual value. From `{1: False, 2: False}` to `{1: True, 2: False}`, the key 1 is usual in both maps.
   */
  #overwrittenKeys(map: MapOrBag, observed: MapOrBag, equations: Equation[]): readonly Value[] {
    const open = [...map.entries.keys()].filter((key) => isSymbolic(key) && isTerm(key));
    if (open.length === 0) return [];
    const { usual } = sparseOf(observed);
    const stale = [...map.entries].flatMap(([key, item]) =>
      typeof key === "number" &&
      !isSymbolic(item) &&
      !equal(item, usual) &&
      equal(observed.entries.get(key) ?? item, usual)
        ? [key]
        : [],
    );
    if (stale.length > open.length) return [];
    for (const key of stale) equations.push([this.oneOf(open) as Term, key]);
    return stale;
  }
}

type Pair = readonly [Value, Value];

/** The corresponding parts of two values of one type, or undefined if their shapes differ. */
function pairsOf(left: Value, right: Value): readonly Pair[] | undefined {
  if (left instanceof CaseValue && right instanceof CaseValue)
    return left.tag === right.tag ? pairsOf(left.arguments, right.arguments) : undefined;
  if ((left as List<Value>).size !== (right as List<Value>).size) return undefined;
  if (List.isList(left)) return left.zip(right as List<Value>).toArray();
  if (!ImmutableMap.isMap(left)) throw new Unsupported();
  const [one, other] = [left as ImmutableMap<string, Value>, right as ImmutableMap<string, Value>];
  return [...one].map(([name, item]) => [item, other.get(name)!]);
}
