/**
 * Computes the growth of an expression in the states of one finite run, whose choices stay the same while parameters
 * are raised. A variable grows like the values that are assigned to it: a counter that starts at 0 is steady, and a
 * limit that starts at `Max` grows with `Max`. If steps change that limit, it may also be small: enough of them may
 * bring it down to 2, whatever `Max` is.
 */
import { cached } from "../../base/support/index.ts";
import {
  allCodeIn,
  type Binder,
  type Expr,
  type Local,
  type Message,
  type Model,
  partsOf,
  readsState,
  type Type,
  type Variable,
} from "../../language/ir/index.ts";
import {
  anyFunctionOf,
  becomesFalse,
  becomesTrue,
  either,
  type Growth,
  growthOfOperation,
  growthOfSize,
  type Levels,
  negated,
  steady,
  truth,
} from "./growth.ts";

/** What keeps a value beyond one expression. A message type stands for the fields of all its messages. */
type Holder = Variable | Local | Message;

/** A holder gets this value, something that is made of it, one chosen item of it, or each of its items. */
type Source = { readonly takes: "value" | "part" | "choice" | "each"; readonly from: Expr } | Message;

type Locals = ReadonlyMap<Local, Growth>;

const sourcesByModel = new WeakMap<Model, ReadonlyMap<Holder, readonly Source[]>>();

function sourcesIn({ variables, actions, initially }: Model): ReadonlyMap<Holder, readonly Source[]> {
  const sources = new Map<Holder, Source[]>();
  const add = (holder: Holder, source: Source) => cached(sources, holder, (): Source[] => []).push(source);
  const bind = (binders: readonly Binder[], takes: "choice" | "each") => {
    for (const { local, domain } of binders) add(local, { takes, from: domain });
  };
  for (const one of variables) add(one, { takes: one.initial.mode, from: one.initial.value });
  for (const { parameters, receives } of actions) {
    bind(parameters, "choice");
    if (receives) add(receives.content, receives.message);
  }
  for (const code of [...allCodeIn(actions), ...allCodeIn(initially)]) {
    if (code.kind === "assign")
      add(code.place.root.variable, { takes: code.place.path.length > 0 ? "part" : "value", from: code.value });
    if (code.kind === "setLocal") add(code.local, { takes: code.path.length > 0 ? "part" : "value", from: code.value });
    if (code.kind === "let" || code.kind === "letIn") add(code.local, { takes: "value", from: code.value });
    if (code.kind === "pick" || code.kind === "for") bind(code.binders, code.kind === "pick" ? "choice" : "each");
    if (code.kind === "send") for (const from of code.fields) add(code.message, { takes: "part", from });
    if (code.kind === "call")
      for (const [at, from] of code.arguments.entries()) add(code.procedure.parameters[at]!, { takes: "value", from });
    if (code.kind === "apply")
      for (const [at, from] of code.arguments.entries()) add(code.define.parameters[at]!, { takes: "value", from });
    if (code.kind === "match")
      for (const local of code.arms.flatMap(({ binds }) => binds))
        if (local) add(local, { takes: "part", from: code.subject });
  }
  return sources;
}

/** Whether `condition` is shown to hold throughout every finite run, once the parameters are large enough. */
export const becomesTrueInRuns = (condition: Expr, model: Model, levelOf: Levels): boolean =>
  holdsInRuns(model, levelOf, (growthOf) => becomesTrue(growthOf(condition)));

/** The parts of a condition that can only help it by becoming true. */
const positivePartsOf = (condition: Expr): readonly Expr[] =>
  condition.kind === "logic" && (condition.operator === "and" || condition.operator === "or")
    ? condition.operands.flatMap(positivePartsOf)
    : [condition];

/**
 * Whether no comparison with a raised parameter stands in the way of a run. With a larger `Max`, the guard `x < Max`
 * still holds. `x = Max - 2` does not: the run needs more steps to get there, and meets `bound x < Max` again.
 */
export function keepsRuns(model: Model, levelOf: Levels): boolean {
  const { actions, initially } = model;
  const code = [...allCodeIn(actions.map((one) => ({ ...one, bound: undefined }))), ...allCodeIn(initially)];
  const guards = new Set(
    [
      ...initially,
      ...actions.flatMap(({ guard, conditions }) => [guard ?? [], conditions.map((one) => one.condition)].flat()),
      ...code.flatMap((one) => (one.kind === "require" || one.kind === "assert" ? one.condition : [])),
      ...code.flatMap((one) => (one.kind === "pick" && one.where) || []),
    ].flatMap(positivePartsOf),
  );
  return holdsInRuns(model, levelOf, (growthOf) =>
    code.every((one) => {
      if (one.kind !== "compare" && one.kind !== "setOperation") return true;
      const isOfNumbers = one.kind === "compare" && one.left.type.kind === "int";
      const { low, high } = isOfNumbers ? growthOfOperation("-", [one.left, one.right].map(growthOf)) : growthOf(one);
      // The levels are opposite if both sides are steady, or if nothing is known about the direction.
      return low === -high || (guards.has(one) && becomesTrue(growthOf(one)));
    }),
  );
}

/** Whether `test` passes with all values that the variables may have. */
function holdsInRuns(model: Model, levelOf: Levels, test: (growthOf: (expr: Expr) => Growth) => boolean): boolean {
  const sizes = model.sizes!;
  const sources = cached(sourcesByModel, model, () => sourcesIn(model));
  const held = new Map<Holder, Growth>();
  const none: Locals = new Map();
  for (;;) {
    if (!test((expr) => growthOf(expr, none))) return false;
    if (!widenHolders()) return true;
  }

  /** Adds what each holder that was read may receive. Returns whether that has changed any. */
  function widenHolders(): boolean {
    let hasChanged = false;
    for (const [holder, before] of held) {
      const received = (sources.get(holder) ?? []).map(growthOfSource);
      const after = either(before, ...received, ...(received.length > 1 ? [steady] : []));
      hasChanged ||= after.low !== before.low || after.high !== before.high;
      held.set(holder, after);
    }
    return hasChanged;
  }

  /** Starts from the first source, which for a variable is its initial value. */
  function growthOfHolder(holder: Holder): Growth {
    const first = sources.get(holder)?.[0];
    if (!held.has(holder)) {
      held.set(holder, steady); // In case the source reads the holder.
      if (first) held.set(holder, either(growthOfSource(first)));
    }
    return held.get(holder)!;
  }

  function growthOfSource(source: Source): Growth {
    if (!("takes" in source)) return growthOfHolder(source);
    const { takes, from } = source;
    if (takes === "value") return dataOf(from, none);
    if (takes === "each") return itemsOf(from, none);
    const ends = takes === "choice" && endsOf(from, none);
    // The run keeps its choice, unless the range moves away from it.
    if (ends) return growthOfOperation("max", [ends.first, growthOfOperation("min", [steady, ends.last])]);
    return anyFunctionOf(dataOf(from, none));
  }

  function endsOfType(type: Type) {
    const bounds = sizes.boundsOf(type.kind === "process" && type.kinds.length === 1 ? type.kinds[0]! : type);
    return bounds && ["int", "process", "symmetric"].includes(type.kind)
      ? { first: growthOfSize(bounds.low, levelOf), last: growthOfSize(bounds.high, levelOf) }
      : undefined;
  }

  /** The ends of a range of integers or members. */
  function endsOf(set: Expr, locals: Locals): { first: Growth; last: Growth } | undefined {
    if (set.kind === "range") return { first: growthOf(set.low, locals), last: growthOf(set.high, locals) };
    return set.kind === "domain" ? endsOfType(set.of) : undefined;
  }

  function itemsOf(set: Expr, locals: Locals): Growth {
    const ends = endsOf(set, locals);
    return ends ? either(ends.first, ends.last) : anyFunctionOf(growthOf(set, locals));
  }

  /** The growth of an expression as a stored value, which for a Boolean has limits. */
  function dataOf(expr: Expr, locals: Locals): Growth {
    return expr.type.kind === "bool" ? steady : growthOf(expr, locals);
  }

  function withItems(binders: readonly Binder[], locals: Locals): Locals {
    const inner = new Map(locals);
    for (const { local, domain } of binders) inner.set(local, itemsOf(domain, inner));
    return inner;
  }

  function growthOf(expr: Expr, locals: Locals): Growth {
    const of = (part: Expr) => growthOf(part, locals);
    switch (expr.kind) {
      case "literal":
        return growthOfSize(sizes.ofLiteral(expr) ?? expr.value, levelOf);
      case "local":
        return locals.get(expr.local) ?? (expr.type.kind === "bool" ? steady : growthOfHolder(expr.local));
      case "read":
        return growthOfHolder(expr.variable);
      case "inbox":
        return growthOfHolder(expr.message);
      case "checked":
        return of(expr.operand);
      case "not":
      case "negate":
        return negated(of(expr.operand));
      case "logic":
      case "arithmetic":
        return growthOfOperation(expr.operator, partsOf(expr).map(of));
      case "compare":
        return growthOfOperation(expr.operator, [dataOf(expr.left, locals), dataOf(expr.right, locals)]);
      case "if": {
        const test = expr.type.kind === "bool" || !readsState(expr.condition) ? of(expr.condition) : steady;
        return growthOfOperation("if", [test, of(expr.then), of(expr.otherwise)]);
      }
      case "letIn":
        return growthOf(expr.body, new Map(locals).set(expr.local, of(expr.value)));
      case "apply":
        return growthOf(
          expr.define.body,
          new Map(expr.arguments.map((one, at) => [expr.define.parameters[at]!, of(one)])),
        );
      case "match": {
        const part = anyFunctionOf(dataOf(expr.subject, locals));
        const inner = new Map(locals);
        for (const local of expr.arms.flatMap(({ binds }) => binds))
          if (local) inner.set(local, local.type.kind === "bool" ? steady : part);
        return either(...expr.arms.map(({ body }) => growthOf(body, inner)));
      }
      case "quantifier":
        return growthOfQuantifier(expr, locals);
      case "domain":
        return anyFunctionOf(...Object.values(endsOfType(expr.of) ?? {}));
      case "mapOf":
        return anyFunctionOf(dataOf(expr.value, withItems(expr.binders, locals)));
      case "setOperation":
        if (expr.operator === "in") return growthOfMembership(expr.left, expr.right, locals);
        if (expr.operator === "notin") return negated(growthOfMembership(expr.left, expr.right, locals));
        break;
      case "builtin": {
        const [first, second] = expr.arguments;
        if (second && (expr.name === "min" || expr.name === "max"))
          return growthOfOperation(expr.name, expr.arguments.map(of));
        if (expr.name !== "len") break;
        const ends = first!.type.kind === "map" ? endsOfType(first!.type.key) : endsOf(first!, locals);
        if (ends) return growthOfOperation("max", [steady, growthOfOperation("-", [ends.last, ends.first])]);
        break;
      }
      default:
      // Nothing is assumed about any other expression.
    }
    if (expr.type.kind === "bool") return steady;
    const inner = "binders" in expr ? withItems(expr.binders, locals) : locals;
    return anyFunctionOf(...partsOf(expr).map((part) => dataOf(part, inner)));
  }

  /** Tries all items at once, and the last ones as a witness: a `fresh` value is left because the last is unused. */
  function growthOfQuantifier({ quantifier, binders, body }: Expr & { kind: "quantifier" }, locals: Locals): Growth {
    const asExists = (growth: Growth) => (quantifier === "exists" ? growth : negated(growth));
    if (becomesFalse(asExists(growthOf(body, withItems(binders, locals))))) return asExists(truth(false, true));
    const witnesses = new Map(locals);
    for (const { local, domain } of binders) {
      const ends = endsOf(domain, witnesses);
      const hasItems =
        domain.kind === "domain" || (ends && becomesTrue(growthOfOperation("<", [ends.first, ends.last])));
      if (!hasItems) return steady;
      witnesses.set(local, ends?.last ?? steady);
    }
    return asExists(truth(becomesTrue(asExists(growthOf(body, witnesses))), false));
  }

  function growthOfMembership(item: Expr, set: Expr, locals: Locals): Growth {
    const [value, ends] = [dataOf(item, locals), endsOf(set, locals)];
    if (!ends) return growthOfOperation("=", [value, itemsOf(set, locals)]);
    const least = item.kind === "read" ? endsOfType(item.variable.type)?.first.constant : undefined;
    const isAbove = least !== undefined && least >= (ends.first.constant ?? Infinity);
    return growthOfOperation("and", [
      isAbove ? truth(true, false) : growthOfOperation("<=", [ends.first, value]),
      growthOfOperation("<=", [value, ends.last]),
    ]);
  }
}
