/**
 * Compiles `forall` and `exists` to nested loops that short-circuit. Parts of the body that mention only outer names
 * are hoisted out of the inner loops: in `forall a, b: not (P(a) and Q(b))`, b is enumerated only where P(a) holds.
 * Parts that can fail are not moved, so that the same evaluations fail.
 */
import { canFail, type Expr, hasInterchangeable, mentions } from "../../../language/ir/index.ts";
import { holds } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { type Code, drop, global, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label } from "../wasm/structure.ts";
import { eachInDomain, requiredCaseOf } from "./comprehensions.ts";

/** A formula, possibly negated. */
interface Part {
  readonly formula: Expr;
  readonly negated: boolean;
}

type Quantifier = Extract<Expr, { kind: "quantifier" }>;

/**
 * Compiles a quantifier. With symmetry reduction the result must not depend on the order of members. If the body fails
 * for some member, short-circuiting may skip that member in one order and reach it in another. So in that situation the
 * body is also evaluated for all members, and any failure sets `orderShows`.
 */
export function quantify(expr: Quantifier, scope: Scope): Code {
  const { routine } = scope;
  const { orderShows } = routine.unit;
  if (orderShows === undefined || routine.asking === "some" || !mayDependOnOrder(expr))
    return quantifyShortCircuit(expr, scope);
  if (routine.asking === "all") return quantifyExhaustively(expr, scope);
  routine.asking = "all";
  const all = routine.trying(() => drop(quantifyExhaustively(expr, scope)), global.set(orderShows, i32.const(1)));
  routine.asking = "some";
  const some = quantifyShortCircuit(expr, scope);
  routine.asking = undefined;
  return [all, some];
}

const mayDependOnOrder = ({ binders, body }: Quantifier): boolean =>
  binders.some(({ local: { type } }) => hasInterchangeable(type)) &&
  (canFail(body) || binders.some(({ domain }) => canFail(domain)));

/** Evaluates a quantifier without short-circuiting. */
function quantifyExhaustively(expr: Quantifier, scope: Scope): Code {
  const { binders, body, quantifier } = expr;
  const { routine } = scope;
  const result = routine.local();
  const combine = quantifier === "exists" ? i32.or : i32.and;
  const level = (at: number): Code => {
    const binder = binders[at];
    if (!binder) {
      const answer = routine.local();
      return [local.set(answer, holds(body, scope)), local.set(result, combine(local.get(result), local.get(answer)))];
    }
    return eachRelevant(expr, at, scope, (item) => {
      scope.names.set(binder.local.id, item);
      return level(at + 1);
    });
  };
  const search = level(0);
  return [local.set(result, i32.const(quantifier === "exists" ? 0 : 1)), search, local.get(result)];
}

function quantifyShortCircuit(expr: Quantifier, scope: Scope): Code {
  const { routine } = scope;
  const { binders } = expr;
  const exists = expr.quantifier === "exists";
  const result = routine.local();
  const done = new Label("quantifier");
  // An assignment is skipped as soon as one part rules it out: a false part for `exists`, or a true part for `forall`.
  const passes = ({ formula, negated }: Part): Code => {
    const code = holds(formula, scope);
    return negated === exists ? code : i32.eqz(code);
  };
  const waiting = partsOfBody(expr.body, exists ? "and" : "or", false);
  const safe = waiting.findIndex(({ formula }) => canFail(formula));
  const movable = safe < 0 ? waiting.length : safe;
  const inner = new Set(binders.map((binder) => binder.local.id));
  const level = (at: number): Code => {
    const binder = binders[at];
    const skip = new Label("next");
    if (!binder) {
      const tests = waiting.map((part) => jumpIf(passes(part), skip));
      return block(skip, [tests, local.set(result, i32.const(exists ? 1 : 0)), jump(done)]);
    }
    return eachRelevant(expr, at, scope, (item) => {
      scope.names.set(binder.local.id, item);
      inner.delete(binder.local.id);
      const restFails = binders.slice(at + 1).some(({ domain }) => canFail(domain));
      const now = restFails ? [] : waiting.slice(0, left()).filter(({ formula }) => !mentions(formula, inner));
      for (const part of now) {
        waiting.splice(waiting.indexOf(part), 1);
        moved += 1;
      }
      const tests = now.map((part) => jumpIf(passes(part), skip));
      return block(skip, [tests, level(at + 1)]);
    });
  };
  let moved = 0;
  const left = (): number => movable - moved;
  const search = level(0);
  return [local.set(result, i32.const(exists ? 0 : 1)), block(done, search), local.get(result)];
}

/** Loops over the values of the binder at this position, except for variant cases that cannot affect the result. */
function eachRelevant(
  { binders, body, quantifier }: Quantifier,
  at: number,
  scope: Scope,
  visit: (item: Value) => Code,
): Code {
  const exists = quantifier === "exists";
  // A witness, or a counterexample to `forall`, satisfies all of these.
  const conditions = partsOfBody(body, exists ? "and" : "or", false).map(
    ({ formula, negated }): Expr =>
      negated === exists ? { kind: "not", operand: formula, type: formula.type, span: formula.span } : formula,
  );
  return eachInDomain(binders[at]!.domain, scope, visit, {
    mayStop: true,
    onlyCase: requiredCaseOf(binders, at, conditions),
  });
}

/** Flattens a body into its conjuncts or disjuncts (according to `joint`), in order. */
function partsOfBody(formula: Expr, joint: "and" | "or", negated: boolean): Part[] {
  const inside = (inner: Expr, opposite: boolean): Part[] => partsOfBody(inner, joint, opposite);
  if (formula.kind === "not") return inside(formula.operand, !negated);
  if (formula.kind === "logic") {
    const own = negated ? (joint === "and" ? "or" : "and") : joint;
    if (formula.operator === own) return formula.operands.flatMap((operand) => inside(operand, negated));
    const [left, right] = formula.operands;
    if (formula.operator === "implies" && own === "or" && left && right) {
      return [...inside(left, !negated), ...inside(right, negated)];
    }
  }
  return [{ formula, negated }];
}
