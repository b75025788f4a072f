/**
 * Ranks, and the guesses of a proof of progress. A rank orders the states by a transitive relation in which no sequence
 * falls forever. So if no step raises it, all states that are late enough have the same rank.
 */
import { spanText } from "../../base/source/index.ts";
import type { Expr, Local } from "../../language/ir/index.ts";
import {
  all,
  and,
  andThen,
  atMost,
  Bool,
  implies,
  literal,
  maximum,
  not,
  same,
  type Term,
  whenever,
} from "../logic/index.ts";
import { partAt } from "./collections.ts";
import type { Evaluator } from "./expressions.ts";
import { refuse } from "./limits.ts";
import { domainOf, equal, every, valuesOf } from "./quantifiers.ts";
import { booleans, integers, type Shape } from "./shapes.ts";
import { type Frame, type Slot, type State, slotOf } from "./state.ts";
import { expect, fieldOf, isCase, payloadOf, type Value } from "./values.ts";

export interface Rank {
  /** The same at every size. */
  readonly name: string;
  /** Set if it reads only this slot. */
  readonly slot?: Slot;
  /** Set if it follows `decreases`. */
  readonly written?: Expr;
  /** Whether it has finitely many values at each size, so that the reverse order is a rank too. */
  readonly isFinite: boolean;
  isAtMost(a: State, b: State): Term;
}

/** A state predicate, whose name is the same at every size. */
export interface Condition {
  readonly name: string;
  holds(state: State): Term;
}

/** False is below True, a negative number counts as 0, sets are ordered by ⊆, and maps and products part by part. */
function isAtMost(a: Value, b: Value): Term {
  if (a.kind === "term")
    return a.sort === Bool ? implies(a, expect("term", b)) : atMost(a, maximum(expect("term", b), literal(0)));
  if (a.kind === "set") return every(a, expect("set", b).has);
  if (a.kind === "product") return all([...a.fields].map(([name, field]) => isAtMost(field, fieldOf(b, name))));
  if (a.kind !== "map") return refuse("a rank of this type");
  const other = expect("map", b);
  return andThen(equal(a.keys, other.keys), () => every(a, (key) => isAtMost(a.at(key), other.at(key))));
}

export function writtenRank(written: Expr, frameAt: (state: State) => Frame, evaluator: Evaluator): Rank {
  const valueIn = (state: State) => evaluator.value(written, frameAt(state));
  const name = `decreases ${spanText(written.span)}`;
  return { name, written, isFinite: false, isAtMost: (a, b) => isAtMost(valueIn(a), valueIn(b)) };
}

export const rankOfCondition = ({ name, holds }: Condition): Rank => ({
  name: `whether ${name}`,
  isFinite: true,
  isAtMost: (a, b) => implies(holds(a), holds(b)),
});

/** A part of the state about which a proof makes guesses. */
interface Part extends Pick<Rank, "name" | "slot" | "isFinite"> {
  readonly shape: Shape;
  of(state: State): Value;
}

/** Each variable, each type of message, and each variable of a process for which the property fails. */
export function partsOfState(
  { model, types, networks }: Evaluator,
  witnesses: ReadonlyMap<Local, Value>,
): readonly Part[] {
  const whole = (slot: Slot, shape: Shape, isBounded: boolean): Part => ({
    name: slot,
    slot,
    shape,
    isFinite: isBounded,
    of: (state) => state.get(slot)!,
  });
  // The budgets of faults are last, and most other ranks need them.
  const variables = model.variables.toReversed();
  const messages = model.messages.map((message) => {
    // A proof is for any capacity, so the number of copies has no maximum.
    const isSet = networks.disciplineOf(message) === "set";
    const value = isSet ? booleans : integers;
    return whole(
      slotOf(message),
      { kind: "map", key: networks.shapeOf(message), value, isTotal: true, isListed: false },
      isSet,
    );
  });
  const own = [...witnesses].flatMap(([{ name, type }, member]) =>
    variables
      .filter(({ process }) => type.kind === "process" && type.kinds.length === 1 && type.kinds[0] === process)
      .map((one): Part => {
        const part = whole(slotOf(one), types.declared(one.type), true);
        return { ...part, name: `${part.name} of ${name}`, of: (state) => partAt(part.of(state), member) };
      }),
  );
  return [...variables.map((one) => whole(slotOf(one), types.ofVariable(one), true)), ...messages, ...own];
}

/** A reflexive and transitive relation on the values of a shape. */
type Order = (a: Value, b: Value) => Term;

function ordersOf(shape: Shape, indexOf: (member: Term) => Term): readonly Order[] {
  const lifted = (inner: Shape, lift: (order: Order, a: Value, b: Value) => Term) =>
    ordersOf(inner, indexOf).map(
      (order): Order =>
        (a, b) =>
          lift(order, a, b),
    );
  switch (shape.kind) {
    case "never":
      return [];
    case "scalar":
      return [
        shape.sort === Bool ? isAtMost : (a, b) => atMost(indexOf(expect("term", a)), indexOf(expect("term", b))),
      ];
    case "set":
      return [isAtMost];
    case "bag":
      return [
        (a, b) => every(expect("bag", a), (item) => atMost(expect("bag", a).count(item), expect("bag", b).count(item))),
      ];
    case "seq":
      return [(a, b) => atMost(expect("seq", a).length, expect("seq", b).length)];
    case "product":
      return [...shape.fields].flatMap(([name, field]) =>
        lifted(field, (order, a, b) => order(fieldOf(a, name), fieldOf(b, name))),
      );
    case "map":
      return lifted(shape.value, (order, a, b) =>
        every(domainOf(shape.key), (key) => order(partAt(a, key), partAt(b, key))),
      );
    case "sum":
      return [...shape.cases].flatMap(([tag, one]) => [
        ...lifted(booleans, (order, a, b) => order(isCase(a, tag), isCase(b, tag))),
        ...lifted(one.shape, (order, a, b) => {
          const [isA, isB] = [isCase(a, tag), isCase(b, tag)];
          return and(
            same(isA, isB),
            whenever(and(isA, isB), () => order(payloadOf(a, tag), payloadOf(b, tag))),
          );
        }),
      ]);
  }
}

export const guessedRanks = ({ name, shape, of, ...more }: Part, { types }: Evaluator): readonly Rank[] =>
  ordersOf(shape, types.indexOf).map((order, at) => ({
    ...more,
    name: `${name}, order ${at}`,
    isAtMost: (a, b) => order(of(a), of(b)),
  }));

/** For each case or listed value, the condition that the part does not have it. */
export function guessedConditions({ name, shape, of }: Part): readonly Condition[] {
  const excluding = (label: unknown, test: (value: Value) => Term): Condition => ({
    name: `${name} ≠ ${label}`,
    holds: (state) => not(test(of(state))),
  });
  if (shape.kind === "sum") return [...shape.cases.keys()].map((tag) => excluding(tag, (value) => isCase(value, tag)));
  if (shape.kind !== "scalar" || !shape.listed) return [];
  return valuesOf(shape).map((one) => excluding(expect("term", one).value, (value) => equal(value, one)));
}
