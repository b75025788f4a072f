/**
 * Extracts the antecedents of a formula's implications, for vacuity checking. For `∀ p: A(p) ∧ B → C(p)` it builds
 * `∃ p: A(p) ∧ B`, which must be true in some state or the implication is vacuous. Conditions that guard an implication
 * also guard the extracted formula, so nothing is evaluated where it is undefined.
 */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { canFail } from "../model/failing.ts";
import { isFixed, readsState } from "../model/mentions.ts";
import type { Connective, Define, Expr, MatchArm } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { bool } from "../model/types.ts";

export interface Antecedent {
  /** The span of the implication's left side. */
  readonly span: Span;
  readonly formula: Expr;
  /** The enclosing conditions that depend only on parameters. A stored temporal search has an atom for each. */
  readonly fixed: readonly Expr[];
  /**
   * The conjuncts of the enclosing conditions and of the left side that depend only on parameters. If one is false, the
   * implication is intentionally unused.
   */
  readonly switches: readonly Expr[];
  /** The final conclusion: `c` in `a => (b => c)`. If it is `False`, the implication claims that its premises never hold. */
  readonly conclusion: Expr;
}

interface Candidate extends Antecedent {
  /** Whether it depends on the state, and not only on parameters. */
  readonly varies: boolean;
}

/**
 * What an expression is part of:
 * - `claim`: an invariant that implies it, for all values of the enclosing bound variables
 * - `condition`: an invariant that may not imply it
 * - `atom`: a temporal formula. An error in an atom ends the search, so antecedents may fail only if the expression does
 */
type Use = "claim" | "condition" | "atom";

const unclaimed = (use: Use): Use => (use === "claim" ? "condition" : use);

/** The state-dependent antecedents of all implications in a formula. */
export function antecedentsOf(formula: Expr, use: Use = "claim"): readonly Antecedent[] {
  return collect(formula, use).filter(({ varies }) => varies);
}

function collect(expr: Expr, use: Use): readonly Candidate[] {
  const rebuilt = (part: Expr, reads: boolean, build: (formula: Expr) => Expr): readonly Candidate[] =>
    collect(part, expr.kind === "quantifier" && expr.quantifier === "exists" ? unclaimed(use) : use).map((item) => ({
      ...item,
      formula: build(item.formula),
      varies: item.varies || reads,
    }));
  switch (expr.kind) {
    case "logic":
      return collectInLogic(expr, use);
    case "quantifier": {
      const { binders, span } = expr;
      const reads = binders.some(({ domain }) => readsState(domain));
      return rebuilt(expr.body, reads, (body) => {
        const some: Expr = { kind: "quantifier", quantifier: "exists", binders, body, type: bool, span };
        if (use !== "atom" || !canFail(some)) return some;
        // If the quantifier stops early, the remaining values may cause an error, so the antecedent counts as true.
        const stopsEarly = expr.quantifier === "forall" ? negation(expr) : expr;
        return { kind: "logic", operator: "or", operands: [stopsEarly, some], type: bool, span };
      });
    }
    case "if": {
      const { condition, then, otherwise } = expr;
      const reads = readsState(condition);
      return [
        ...collect(condition, unclaimed(use)),
        ...guardedBy(
          condition,
          rebuilt(then, reads, (part) => both(condition, part)),
        ),
        ...guardedBy(
          negation(condition),
          rebuilt(otherwise, reads, (part) => both(negation(condition), part)),
        ),
      ];
    }
    case "match":
      return expr.arms.flatMap((arm, at) =>
        rebuilt(arm.body, true, (body) => {
          const only = (other: MatchArm<Expr>, position: number): MatchArm<Expr> => ({
            ...other,
            body: position === at ? body : falsehood(other.body.span),
          });
          return { ...expr, arms: expr.arms.map(only) };
        }),
      );
    case "apply": {
      const reads = expr.arguments.some(readsState) || (expr.self !== undefined && readsState(expr.self));
      return collectInDefine(expr.define, use).map(({ define, ...item }) => ({
        ...item,
        formula: { ...expr, define },
        varies: item.varies || reads,
      }));
    }
    case "letIn":
      return rebuilt(expr.body, readsState(expr.value), (body) => ({ ...expr, body }));
    case "old":
      return rebuilt(expr.operand, false, (operand) => ({ ...expr, operand }));
    case "not":
      return [];
    default:
      // Other expressions are not logical connectives, so their operands assert nothing.
      expr satisfies Exclude<Expr, Connective>;
      return [];
  }
}

/** A candidate from the body of a definition, with a new definition that has its formula as the body. */
interface DefinedCandidate extends Candidate {
  readonly define: Define;
}

const definedCandidates = new WeakMap<Define, Map<Use, readonly DefinedCandidate[]>>();
/** Counts down, because the ids of a lowering count up. */
let nextId = Number.MAX_SAFE_INTEGER;

/** Returns a new definition with the same parameters. */
export const withBody = (define: Define, body: Expr): Define => ({ ...define, id: nextId--, body });

/** All calls share the new definitions, so that equal atoms and symmetric ones are recognized. */
function collectInDefine(define: Define, use: Use): readonly DefinedCandidate[] {
  const known = cached(definedCandidates, define, () => new Map<Use, readonly DefinedCandidate[]>());
  return cached(known, use, () =>
    collect(define.body, use).map((item) => ({
      ...item,
      define: withBody(define, item.formula),
    })),
  );
}

function collectInLogic(expr: Extract<Expr, { kind: "logic" }>, use: Use): readonly Candidate[] {
  const { operands, operator } = expr;
  switch (operator) {
    case "iff":
      return operands.flatMap((operand) => collect(operand, unclaimed(use)));
    case "implies": {
      const [left, right] = operands as readonly [Expr, Expr];
      const own: Candidate = {
        span: left.span,
        formula: left,
        fixed: [],
        switches: switchesOf(left),
        varies: readsState(left),
        conclusion: finalConclusion(right),
      };
      const inside = collect(right, use).map((item) => ({ ...item, formula: both(left, item.formula) }));
      return [own, ...guardedBy(left, inside)];
    }
    case "and":
    case "or":
      return operands.flatMap((operand, at) => {
        const inside = collect(operand, use);
        // Most operands contain no implication, so skip building their guards.
        if (inside.length === 0) return [];
        // In an asserted conjunction the earlier operands are known to hold. They are needed only to guard against an
        // evaluation error. An atom omits them too, because repeating them for each operand takes quadratic time.
        if (use !== "condition" && operator === "and" && !inside.some(({ formula }) => canFail(formula))) return inside;
        const before = operands.slice(0, at).map((item) => (operator === "or" ? negation(item) : item));
        const own: readonly Candidate[] = inside.map((item) => ({
          ...item,
          formula: before.reduceRight((rest, one) => both(one, rest), item.formula),
        }));
        return before.reduce((all, item) => guardedBy(item, all), own);
      });
  }
}

const finalConclusion = (expr: Expr): Expr =>
  expr.kind === "logic" && expr.operator === "implies" ? finalConclusion(expr.operands[1]!) : expr;

/** The conjuncts of a condition that depend only on parameters. */
export const switchesOf = (condition: Expr): readonly Expr[] => conjunctsOf(condition).filter(isFixed);

const guardedBy = (condition: Expr, all: readonly Candidate[]): readonly Candidate[] =>
  all.map((item) => ({
    ...item,
    fixed: isFixed(condition) ? [...item.fixed, condition] : item.fixed,
    switches: [...item.switches, ...switchesOf(condition)],
  }));

const both = (left: Expr, right: Expr): Expr => ({
  kind: "logic",
  operator: "and",
  operands: [left, right],
  type: bool,
  span: left.span,
});

export const negation = (operand: Expr): Expr => ({ kind: "not", operand, type: bool, span: operand.span });
export const falsehood = (span: Span): Expr => ({ kind: "literal", value: false, type: bool, span });
