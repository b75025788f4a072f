/** Evaluates expressions symbolically, as the interpreter's `evaluate.ts` does on values. Model errors are in `errors.ts`. */
import { unreachable } from "../../base/support/index.ts";
import {
  type Action,
  type Binder,
  type Define,
  type Expr,
  hasInterchangeable,
  type MatchArm,
  type Model,
  type PathStep,
  type Procedure,
} from "../../language/ir/index.ts";
import {
  and,
  andThen,
  any,
  False,
  ite,
  literal,
  not,
  numberOf,
  or,
  same,
  type Term,
  True,
  uniqueSuffix,
  whenever,
} from "../logic/index.ts";
import { calculate, compare, precedes } from "./arithmetic.ts";
import { applyBuiltin } from "./builtins.ts";
import {
  chosenFrom,
  combineBags,
  combineSets,
  contains,
  filter,
  iterationOf,
  type PathPart,
  partAt,
  slice,
  sorted,
  updated,
} from "./collections.ts";
import { haveAtLeast, isOfShape, lengthOf, totalOf } from "./counting.ts";
import { refuse, within } from "./limits.ts";
import { Networks, type Pattern } from "./networks.ts";
import {
  arbitrary,
  bagOf,
  domainOf,
  equal,
  every,
  itemsOf,
  mapOf,
  range,
  sequenceOf,
  setOf,
  some,
  someOf,
} from "./quantifiers.ts";
import { boxSortOf, type CollectionShape, isBounded, type MapShape, type Shape, tupleShape } from "./shapes.ts";
import { type Frame, type State, slotOf, withLocal } from "./state.ts";
import { byName, operate, type Types } from "./types.ts";
import {
  arm,
  type Collection,
  expect,
  fieldOf,
  firstOf,
  isCase,
  memoized,
  merge,
  payloadOf,
  product,
  type SetValue,
  tuple,
  type Value,
} from "./values.ts";

type Node<Kind extends Expr["kind"]> = Extract<Expr, { kind: Kind }>;

/** What a comprehension or a loop iterates over. */
export interface Rows {
  /** One item for each combination of the binders that satisfies `where`. They are ordered like the combinations. */
  readonly steps: SetValue;
  frameAt(step: Value): Frame;
}

/** Whether some instance of an action, for `self` or else for any process, is enabled or has a model error. */
type ActionTests = Readonly<Record<"isEnabled" | "canFail", (action: Action, state: State, self?: Value) => Term>>;

export const withoutChecks = (expr: Expr): Expr => (expr.kind === "checked" ? withoutChecks(expr.operand) : expr);

/** Whether `expr` is the only name that `binders` bind. */
export function isBoundName(expr: Expr | undefined, binders: readonly Binder[]): boolean {
  const name = expr && withoutChecks(expr);
  return binders.length === 1 && name?.kind === "local" && name.local.id === binders[0]!.local.id;
}

export class Evaluator {
  readonly model: Model;
  readonly types: Types;
  readonly networks: Networks;
  readonly actions: ActionTests;
  /** What a value of a declared shape must fit in order to be no model error. */
  readonly checkedShape: (declared: Shape) => Shape;

  /** `types` belongs to the outermost model, so that an abstract model shares its sorts. */
  constructor(model: Model, types: Types, actions: ActionTests, checkedShape = (declared: Shape) => declared) {
    this.model = model;
    this.types = types;
    this.networks = new Networks(model, types);
    this.actions = actions;
    this.checkedShape = checkedShape;
  }

  value(expr: Expr, frame: Frame): Value {
    return within(expr.span, () => {
      const value = this.#compute(expr, frame);
      if (value.kind !== "nothing") return value;
      const shape = this.types.inferred(expr.type);
      if (shape.kind === "never") refuse("an expression that never has a value");
      return arbitrary(shape, { name: `undefined.${boxSortOf(shape).name}`, operands: [] });
    });
  }

  /** The value of a Boolean or an integer. An absent condition is true. */
  term(expr: Expr | undefined, frame: Frame): Term {
    return expr ? expect("term", this.value(expr, frame)) : True;
  }

  collection(expr: Expr, frame: Frame): Collection {
    return this.value(expr, frame) as Collection;
  }

  path(path: readonly PathStep[], frame: Frame): readonly PathPart[] {
    return path.map((step) => (step.kind === "field" ? step.name : this.value(step.index, frame)));
  }

  /** The frame of a call. */
  enter({ parameters }: Define | Procedure, values: readonly Expr[], self: Expr | undefined, frame: Frame): Frame {
    const entered = { ...frame, self: self ? this.value(self, frame) : frame.self };
    return parameters.reduce((inner: Frame, one, at) => withLocal(inner, one, this.value(values[at]!, frame)), entered);
  }

  /** The arms of a `match` that can be taken. Their conditions exclude each other. */
  arms<Body>(subject: Expr, arms: readonly MatchArm<Body>[], frame: Frame): { is: Term; body: Body; frame: Frame }[] {
    const value = this.value(subject, frame);
    const earlier: Term[] = [];
    return arms.flatMap(({ caseIndex, binds, body }) => {
      const matches = caseIndex === undefined ? True : isCase(value, caseIndex);
      const is = and(matches, not(any(earlier)));
      earlier.push(matches);
      if (is === False) return [];
      const bind = (inner: Frame, local: (typeof binds)[number], at: number) =>
        local ? withLocal(inner, local, fieldOf(payloadOf(value, caseIndex!), at)) : inner;
      return [{ is, body, frame: binds.reduce(bind, frame) }];
    });
  }

  /** Whether `test` holds for some combination of the binders that satisfies `where`. */
  someRow(
    [binder, ...rest]: readonly Binder[],
    where: Expr | undefined,
    frame: Frame,
    test: (row: Frame) => Term,
  ): Term {
    if (!binder) return andThen(this.term(where, frame), () => test(frame));
    const items = this.collection(binder.domain, frame);
    return some(items, (item) => this.someRow(rest, where, withLocal(frame, binder.local, item), test));
  }

  rows([binder, ...rest]: readonly Binder[], where: Expr | undefined, frame: Frame): Rows {
    const { domain, local } = binder!;
    const { steps, itemAt } = iterationOf(this.collection(domain, frame), this.#maxCountOf(domain));
    const frameAt = (step: Value) => withLocal(frame, local, itemAt(step));
    if (rest.length === 0)
      return { steps: where ? filter(steps, (step) => this.term(where, frameAt(step))) : steps, frameAt };
    const inner = memoized((step: Value) => this.rows(rest, where, frameAt(step)));
    const has = (pair: Value) =>
      andThen(steps.has(fieldOf(pair, 0)), () => inner(fieldOf(pair, 0)).steps.has(fieldOf(pair, 1)));
    // The inner steps have the same shape for every item, apart from bounds that depend on the item.
    const sample = inner(arbitrary(steps.item, { name: `sample${uniqueSuffix()}`, operands: [] })).steps.item;
    return {
      steps: { kind: "set", item: tupleShape([steps.item, sample]), has },
      frameAt: (pair) => inner(fieldOf(pair, 0)).frameAt(fieldOf(pair, 1)),
    };
  }

  #maxCountOf({ type }: Expr): number {
    return this.types.isInstance && type.kind === "bag" ? type.max : Number.POSITIVE_INFINITY;
  }

  #compute(expr: Expr, frame: Frame): Value {
    const value = (part: Expr) => this.value(part, frame);
    const term = (part: Expr) => this.term(part, frame);
    const shape = () => this.types.inferred(expr.type);
    const item = () => (shape() as CollectionShape).item;
    switch (expr.kind) {
      case "literal":
        return this.types.literal(expr);
      case "member":
        return this.types.member(expr.type, expr.name);
      case "self":
        return frame.self!;
      case "local":
        return frame.locals.get(expr.local.id)!;
      case "checked":
        return value(expr.operand);
      case "read": {
        const whole = frame.state.get(slotOf(expr.variable))!;
        return expr.owner ? partAt(whole, value(expr.owner)) : whole;
      }
      case "old":
        return this.value(expr.operand, { ...frame, state: frame.old });
      case "not":
      case "negate":
        return operate(expr.kind, [term(expr.operand)]);
      case "logic":
        return connect(expr, term);
      case "arithmetic":
        return calculate(expr.operator, term(expr.left), term(expr.right));
      case "compare":
        return (
          this.#compareLength(expr, frame) ??
          compare(expr.operator, value(expr.left), value(expr.right), this.types.indexOf)
        );
      case "quantifier":
        if (this.model.histories.some(({ witness }) => witness === expr.binders[0]?.local)) refuse("`linearizable`");
        return expr.quantifier === "exists"
          ? this.someRow(expr.binders, undefined, frame, (row) => this.term(expr.body, row))
          : not(this.someRow(expr.binders, undefined, frame, (row) => not(this.term(expr.body, row))));
      case "if": {
        const condition = term(expr.condition);
        if (condition === True || condition === False) return value(condition === True ? expr.then : expr.otherwise);
        return merge(condition, value(expr.then), value(expr.otherwise));
      }
      case "match":
        return firstOf(
          this.arms(expr.subject, expr.arms, frame).map((one) => [one.is, this.value(one.body, one.frame)]),
        );
      case "letIn":
        return this.value(expr.body, withLocal(frame, expr.local, value(expr.value)));
      case "apply":
        return this.value(expr.define.body, this.enter(expr.define, expr.arguments, expr.self, frame));
      case "construct":
        return arm(expr.caseIndex, tuple(expr.arguments.map(value)));
      case "record":
        return product(byName(expr.fields.map((field) => [field.name, value(field.value)])));
      case "tuple":
        return tuple(expr.items.map(value));
      case "set":
        return (expr.type.kind === "bag" ? bagOf : setOf)(expr.items.map(value), item());
      case "sequence":
        return sequenceOf(expr.items.map(value), item());
      case "domain": {
        const of = this.types.declared(expr.of);
        if (!isBounded(of)) refuse("the values of a type whose range is not declared");
        return { ...domainOf(of), has: (one) => isOfShape(one, of) };
      }
      case "range": {
        const [low, high] = [term(expr.low), term(expr.high)];
        const isConstant = numberOf(low) !== undefined && numberOf(high) !== undefined;
        return range(low, high, isConstant ? this.types.integers(low, high) : item());
      }
      case "setOf": {
        const { binders, where } = expr;
        const [{ local, domain }] = binders as readonly [Binder];
        if (isBoundName(expr.value, binders))
          return filter(itemsOf(this.collection(domain, frame)), (one) =>
            this.term(where, withLocal(frame, local, one)),
          );
        const someItem = (test: (one: Value) => Term) =>
          this.someRow(binders, where, frame, (row) => test(this.value(expr.value, row)));
        return { kind: "set", item: item(), some: someItem, has: (one) => someItem((other) => equal(one, other)) };
      }
      case "mapOf":
        return this.#mapOf(expr, frame, (shape() as MapShape).key);
      case "sequenceOf": {
        const { steps, frameAt } = this.rows(expr.binders, expr.where, frame);
        const { length, max, at } = sorted(steps, this.types.indexOf);
        const valueAt = (step: Value) => (step.kind === "nothing" ? step : this.value(expr.value, frameAt(step)));
        return { kind: "seq", item: item(), length, max, at: memoized((position: Term) => valueAt(at(position))) };
      }
      case "aggregate": {
        const { steps, frameAt } = this.rows(expr.binders, expr.where, frame);
        return expr.operator === "count"
          ? lengthOf(steps)
          : totalOf(steps, (step) => this.term(expr.value, frameAt(step)));
      }
      case "choose": {
        const { steps, frameAt } = this.rows([expr.binder], expr.where, frame);
        const step = chosenFrom(
          steps,
          isOrderedChoice(expr, this.types.model) ? (a, b) => precedes(a, b, this.types.indexOf) : undefined,
        );
        return step.kind === "nothing" ? step : frameAt(step).locals.get(expr.binder.local.id)!;
      }
      case "is":
        return isCase(value(expr.operand), expr.caseIndex);
      case "field":
        return fieldOf(value(expr.record), expr.name);
      case "valueOf":
        return fieldOf(payloadOf(value(expr.option), 1), 0);
      case "caseField": {
        const operand = value(expr.operand);
        return firstOf(
          casesWithField(expr).map(([tag, at]) => [isCase(operand, tag), fieldOf(payloadOf(operand, tag), at)]),
        );
      }
      case "index":
        return partAt(value(expr.collection), value(expr.index));
      case "slice":
        return slice(expect("seq", value(expr.sequence)), term(expr.low), term(expr.high));
      case "with":
        return expr.changes.reduce(
          (base, one) => updated(base, this.path(one.path, frame), value(one.value), shape()),
          value(expr.base),
        );
      case "setOperation":
        return combine(expr.operator, value(expr.left), this.collection(expr.right, frame));
      case "builtin":
        return applyBuiltin(expr, expr.arguments.map(value), this.types);
      case "sent": {
        const pattern = this.#pattern(expr, frame);
        if (expr.copies) return lengthOf(this.networks.copies(frame.state, pattern));
        if (expr.before) return this.networks.isBefore(frame.state, pattern, this.#pattern(expr.before, frame));
        const isHeld = this.networks.someInFlight(frame.state, pattern);
        return expr.inFlight ? isHeld : or(isHeld, this.networks.canForge(frame.state, pattern));
      }
      case "urgent":
        return someOf(this.model.actions, (action) =>
          action.urgent ? this.actions.isEnabled(action, frame.state) : False,
        );
      case "enabled":
        return someOf(expr.actions(), (action) =>
          this.actions.isEnabled(action, frame.state, expr.process && value(expr.process)),
        );
      case "fold":
        return refuse("`fold`");
      case "recurse":
        return refuse("a recursive definition");
      case "inbox":
        return refuse("a synchronous network");
      case "temporal":
      case "taken":
        return refuse("a temporal formula");
      default:
        return unreachable(expr);
    }
  }

  #pattern(
    { message, fields, from, to }: Pick<Node<"sent">, "message" | "fields" | "from" | "to">,
    frame: Frame,
  ): Pattern {
    const given = (part: Expr | undefined) => part && this.value(part, frame);
    return { message, fields: fields.map(given), from: given(from), to: given(to) };
  }

  #mapOf({ key, value, binders, where }: Node<"mapOf">, frame: Frame, keyShape: Shape): Value {
    const [{ local, domain }] = binders as readonly [Binder];
    const rowOf = (item: Value) => withLocal(frame, local, item);
    if (isBoundName(key, binders)) {
      const items = itemsOf(this.collection(domain, frame));
      const keys = where ? filter(items, (item) => this.term(where, rowOf(item))) : items;
      return { kind: "map", keys, at: memoized((item: Value) => this.value(value, rowOf(item))) };
    }
    if (domain.kind === "sequence" && binders.length === 1 && !where) {
      const rows = domain.items.map((item) => rowOf(this.value(item, frame)));
      return mapOf(
        rows.map((row) => [this.value(key, row), this.value(value, row)]),
        keyShape,
      );
    }
    const { steps, frameAt } = this.rows(binders, where, frame);
    const withKey = (wanted: Value) => filter(steps, (step) => equal(this.value(key, frameAt(step)), wanted));
    const valueAt = (step: Value) => (step.kind === "nothing" ? step : this.value(value, frameAt(step)));
    const keys: SetValue = { kind: "set", item: keyShape, has: (wanted) => some(withKey(wanted), () => True) };
    return { kind: "map", keys, at: memoized((wanted: Value) => valueAt(chosenFrom(withKey(wanted)))) };
  }

  /**
   * Compares the number of items with 0, 1 or 2, as in `len(leaders) ≤ 1`. A bound on messages may also be like
   * `copies(A) + copies(B) ≤ (if busy then 1 else 0)`. Undefined for any other comparison.
   */
  #compareLength(expr: Node<"compare">, frame: Frame): Term | undefined {
    const { operator, left, right } = expr;
    const summands = summandsOf(left);
    const boundsMessages = ["<", "<=", ">", ">="].includes(operator) && summands.every(({ kind }) => kind === "sent");
    if (boundsMessages && right.kind === "if") {
      const [a, b] = [right.then, right.otherwise].map((one) => this.#compareLength({ ...expr, right: one }, frame));
      return a && b && ite(this.term(right.condition, frame), a, b);
    }
    const limit = right.kind === "literal" ? numberOf(this.types.literal(right)) : undefined;
    if (limit === undefined || limit > 2) return undefined;
    const counted = (boundsMessages ? summands : [left]).map((one) => this.#counted(one, frame));
    if (!counted.every((one) => one !== undefined)) return undefined;
    const [reaches, exceeds] = [() => haveAtLeast(limit, counted), () => haveAtLeast(limit + 1, counted)];
    if (operator === "<" || operator === ">=") return same(reaches(), literal(operator === ">="));
    if (operator === ">" || operator === "<=") return same(exceeds(), literal(operator === ">"));
    return same(and(reaches(), not(exceeds())), literal(operator === "="));
  }

  /** The collection whose length `expr` is. */
  #counted(expr: Expr, frame: Frame): Collection | undefined {
    if (expr.kind === "aggregate" && expr.operator === "count") return this.rows(expr.binders, expr.where, frame).steps;
    if (expr.kind === "sent") return this.networks.copies(frame.state, this.#pattern(expr, frame));
    return expr.kind === "builtin" && expr.name === "len" ? this.collection(expr.arguments[0]!, frame) : undefined;
  }
}

const summandsOf = (expr: Expr): readonly Expr[] =>
  expr.kind === "arithmetic" && expr.operator === "+" ? [expr.left, expr.right].flatMap(summandsOf) : [expr];

/** Whether `choose` takes the first of several items. Otherwise there must be exactly one. */
export const isOrderedChoice = ({ binder }: Node<"choose">, { sizes }: Model): boolean =>
  binder.domain.type.kind === "seq" || !hasInterchangeable(binder.local.type, (of) => !!sizes?.boundsOf(of));

/** The index of each case that has the field, with the field's index in that case. */
export function casesWithField({ operand: { type }, name }: Node<"caseField">): readonly (readonly [number, number])[] {
  const cases = type.kind === "variant" ? type.cases : [];
  const found = cases.map(({ fields }, tag) => [tag, fields.findIndex((field) => field.name === name)] as const);
  return found.filter(([, at]) => at >= 0);
}

function combine(operator: Node<"setOperation">["operator"], left: Value, right: Collection): Value {
  if (operator === "in" || operator === "notin") return same(contains(right, left), literal(operator === "in"));
  if (right.kind !== "bag") {
    const [a, b] = [expect("set", left), expect("set", right)];
    return operator === "subset" ? every(a, b.has) : combineSets(operator, a, b);
  }
  const bag = expect("bag", left);
  return operator === "subset"
    ? not(some(combineBags("minus", bag, right), () => True))
    : combineBags(operator, bag, right);
}

/** Encodes a logical operator. An operand that a constant before it skips is not encoded. */
function connect({ operator, operands }: Extract<Expr, { kind: "logic" }>, term: (operand: Expr) => Term): Term {
  const [first, second] = operands as readonly [Expr, Expr];
  switch (operator) {
    case "and":
      return not(someOf(operands, (one) => not(term(one))));
    case "or":
      return someOf(operands, term);
    case "implies":
      return whenever(term(first), () => term(second));
    case "iff":
      return same(term(first), term(second));
    default:
      return unreachable(operator);
  }
}
