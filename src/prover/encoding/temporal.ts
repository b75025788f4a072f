/** Translates a temporal property to a formula in negation normal form, whose quantifiers are not expanded. */
import { qualifiedText } from "../../base/source/index.ts";
import { allCodeIn, type Binder, type Expr, isStateRead, isTemporal, type Local } from "../../language/ir/index.ts";
import { all, and, andThen, any, not, type Term, True, whenever } from "../logic/index.ts";
import { contains } from "./collections.ts";
import { isDefined } from "./errors.ts";
import type { Evaluator } from "./expressions.ts";
import { refuse } from "./limits.ts";
import { everyValue, fits, someValue } from "./quantifiers.ts";
import type { Shape } from "./shapes.ts";
import { type Frame, frameOf, type State, withLocal } from "./state.ts";
import type { Value } from "./values.ts";

export interface Atom {
  readonly kind: "atom";
  readonly name: string;
  /** Whether it has one value throughout each behaviour. */
  readonly isRigid: boolean;
  holds(state: State): Term;
  isDefined(state: State): Term;
}

export interface Modal {
  readonly kind: "always" | "eventually";
  readonly body: Formula;
}

interface Quantifier {
  readonly kind: "forall" | "exists";
  readonly local: Local;
  readonly shape: Shape;
  /** Whether the domain is the same throughout each behaviour. */
  readonly isRigid: boolean;
  /** Whether the item is in the domain. */
  member(item: Value): Atom;
  at(item: Value): Formula;
}

export type Formula = Atom | Modal | Quantifier | { readonly kind: "and" | "or"; readonly parts: readonly Formula[] };

const truth: Formula = { kind: "and", parts: [] };

/** Gives the bound names their values, which are the same in all states of a behaviour. */
type Scope = (state: State) => Frame;

/** The negation of a property. The parts under a quantifier are translated on demand, and may be refused then. */
export function negationOf(property: Expr, evaluator: Evaluator): Formula {
  const written = new Set(
    allCodeIn(evaluator.model.actions).map((code) => code.kind === "assign" && code.place.root.variable.id),
  );
  const isRigid = (expr: Expr) =>
    !isTemporal(expr) &&
    allCodeIn(expr).every((code) => (code.kind === "read" ? !written.has(code.variable.id) : !isStateRead(code)));
  const atomOf = (expr: Expr, scope: Scope, name: string, holds: (frame: Frame) => Term): Atom => ({
    kind: "atom",
    name: name.replace(/\s+/g, " "),
    isRigid: isRigid(expr),
    holds: (state) => holds(scope(state)),
    isDefined: (state) => isDefined(expr, scope(state), evaluator),
  });

  function quantified(
    kind: Quantifier["kind"],
    [binder, ...rest]: readonly Binder[],
    scope: Scope,
    body: (inner: Scope) => Formula,
  ): Formula {
    if (!binder) return body(scope);
    const { local, domain } = binder;
    // The name could take infinitely many values in one behaviour.
    if (countsCopies(domain)) refuse("`copies` in the domain of a temporal quantifier", domain.span);
    const shape = evaluator.types.inferred(local.type);
    const member = (item: Value) =>
      atomOf(domain, scope, `${local.name} ∈ ${qualifiedText(domain.span)}`, (frame) =>
        andThen(fits(item, shape), () => contains(evaluator.collection(domain, frame), item)),
      );
    const at = (item: Value) => quantified(kind, rest, (state) => withLocal(scope(state), local, item), body);
    return { kind, local, shape, isRigid: isRigid(domain), member, at };
  }

  /** The formula that says that `expr` has the value `isTrue`. */
  function translate(expr: Expr, isTrue: boolean, scope: Scope): Formula {
    const same = (part: Expr) => translate(part, isTrue, scope);
    const opposite = (part: Expr) => translate(part, !isTrue, scope);
    const either = (...parts: Formula[]): Formula => ({ kind: isTrue ? "or" : "and", parts });
    const both = (...parts: Formula[]): Formula => ({ kind: isTrue ? "and" : "or", parts });
    const always = (body: Formula): Formula => ({ kind: isTrue ? "always" : "eventually", body });
    const eventually = (body: Formula): Formula => ({ kind: isTrue ? "eventually" : "always", body });
    const choice = (test: Expr, then: Formula, otherwise: Formula) =>
      both(either(opposite(test), then), either(same(test), otherwise));
    if (!isTemporal(expr)) {
      const text = qualifiedText(expr.span);
      if (isTrue) return atomOf(expr, scope, text, (frame) => evaluator.term(expr, frame));
      return atomOf(expr, scope, `¬(${text})`, (frame) => not(evaluator.term(expr, frame)));
    }
    if (expr.kind === "not") return opposite(expr.operand);
    if (expr.kind === "if") return choice(expr.condition, same(expr.then), same(expr.otherwise));
    if (expr.kind === "quantifier") {
      const kind = (expr.quantifier === "forall") === isTrue ? "forall" : "exists";
      return quantified(kind, expr.binders, scope, (inner) => translate(expr.body, isTrue, inner));
    }
    if (expr.kind === "apply") {
      const given = [...expr.arguments, ...(expr.self ? [expr.self] : [])];
      if (!given.every(isRigid)) refuse("a temporal definition with an argument that can change", expr.span);
      const inner: Scope = (state) => evaluator.enter(expr.define, expr.arguments, expr.self, scope(state));
      // These atoms only require the arguments to have values.
      const values = given.map((one) => atomOf(one, scope, qualifiedText(one.span), () => True));
      return { kind: "and", parts: [...values, translate(expr.define.body, isTrue, inner)] };
    }
    if (expr.kind !== "logic" && expr.kind !== "temporal")
      return refuse(expr.kind === "taken" ? "`taken`" : "a temporal formula inside this expression", expr.span);
    const [left, right] = expr.operands as readonly [Expr, Expr];
    switch (expr.operator) {
      case "and":
        return both(...expr.operands.map(same));
      case "or":
        return either(...expr.operands.map(same));
      case "implies":
        return either(opposite(left), same(right));
      case "iff":
        return choice(left, same(right), opposite(right));
      case "initially":
        return same(left);
      case "always":
        return always(same(left));
      case "eventually":
        return eventually(same(left));
      case "leadsto":
        return always(either(opposite(left), eventually(same(right))));
      case "until":
      case "canReach":
        return refuse(`\`${expr.operator}\``, expr.span);
    }
  }
  return translate(property, false, (state) => frameOf(state));
}

const countsCopies = (expr: Expr): boolean => allCodeIn(expr).some((code) => code.kind === "sent" && code.copies);

/** Evaluates a formula in a state. The result follows from the formula if that of `modal` follows from its argument. */
export function evaluate(formula: Formula, state: State, modal: (part: Modal, state: State) => Term): Term {
  const inner = (part: Formula) => evaluate(part, state, modal);
  switch (formula.kind) {
    case "atom":
      return formula.holds(state);
    case "and":
      return all(formula.parts.map(inner));
    case "or":
      return any(formula.parts.map(inner));
    case "forall":
      return everyValue(formula.shape, (item) =>
        whenever(formula.member(item).holds(state), () => inner(formula.at(item))),
      );
    case "exists":
      return someValue(formula.shape, (item) =>
        andThen(formula.member(item).holds(state), () => inner(formula.at(item))),
      );
    case "always":
    case "eventually":
      return modal(formula, state);
  }
}

/** If `formula` holds at some position, the result holds at all that are late enough. For `A ∧ ◇ □ B`, it is `□ B`. */
export function lastingPartOf(formula: Formula): Formula {
  if (formula.kind === "atom") return formula.isRigid ? formula : truth;
  if ("parts" in formula) return { ...formula, parts: formula.parts.map(lastingPartOf) };
  if ("body" in formula) return formula.kind === "always" ? formula : lastingPartOf(formula.body);
  return formula.isRigid ? { ...formula, at: (item) => lastingPartOf(formula.at(item)) } : truth;
}

/** Whether all atoms have values in `state`. A bound name may come from the domain in another state, which `ever` finds. */
export function hasValues(formula: Formula, state: State, ever: (test: (other: State) => Term) => Term): Term {
  const inner = (part: Formula) => hasValues(part, state, ever);
  if (formula.kind === "atom") return formula.isDefined(state);
  if ("parts" in formula) return all(formula.parts.map(inner));
  if ("body" in formula) return inner(formula.body);
  return everyValue(formula.shape, (item) => {
    const member = formula.member(item);
    const canBeBound = formula.isRigid ? member.holds(state) : ever(member.holds);
    return and(
      member.isDefined(state),
      whenever(canBeBound, () => inner(formula.at(item))),
    );
  });
}
