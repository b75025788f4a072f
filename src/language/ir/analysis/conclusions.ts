/**
 * Builds the test of whether an invariant needs any of its conclusions. A conclusion is what remains below its
 * implications, quantifiers, branches, conjunctions and calls. `∀ p ∈ waiting: A(p) ∧ B` needs one in the states that
 * violate `∀ p ∈ waiting: False`. If none of those is reachable, the invariant would hold whatever it concluded.
 */
import { cached } from "../../../base/support/index.ts";
import { canFail } from "../model/failing.ts";
import { isFixed, mentions, readsState } from "../model/mentions.ts";
import type { Connective, Define, Expr, Local } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import { bool } from "../model/types.ts";
import { falsehood, negation, withBody } from "./antecedents.ts";

export interface ConclusionTest {
  /** True in the states that need a conclusion. It has no error where the invariant holds. */
  readonly formula: Expr;
  /** Conditions that depend only on parameters. If one is false, a part of the invariant is intentionally unused. */
  readonly fixed: readonly Expr[];
}

/**
 * Returns undefined if every state needs a conclusion, if the mark of an antecedent already tells, or if the invariant
 * may need none on purpose, like `bad => False`.
 */
export function conclusionTestOf(invariant: Expr): ConclusionTest | undefined {
  const remover = new ConclusionRemover();
  const rest = remover.without(invariant, { varying: new Set(), isDirect: true });
  return remover.isExempt || rest.kind === "literal" ? undefined : { formula: negation(rest), fixed: remover.fixed };
}

interface Position {
  /** The ids of the locals whose values depend on the state. */
  readonly varying: ReadonlySet<number>;
  /** False inside `exists` and definitions. */
  readonly isDirect: boolean;
}

type Of<Kind> = Extract<Expr, { kind: Kind }>;

const varies = (expr: Expr, { varying }: Position): boolean => readsState(expr) || mentions(expr, varying);
const isLiteral = (expr: Expr, value: boolean): boolean => expr.kind === "literal" && expr.value === value;
const isFalse = (expr: Expr): boolean => isLiteral(expr, false);

const withVarying = (at: Position, locals: readonly (Local | undefined)[]): Position => ({
  ...at,
  varying: new Set([...at.varying, ...locals.flatMap((local) => local?.id ?? [])]),
});

/** Whether parameters alone decide a condition inside the expression. */
const hasSwitch = (expr: Expr): boolean =>
  allCodeIn(expr).some((code) => {
    if (code.kind === "logic") return code.operands.some(isFixed);
    if (code.kind === "if") return isFixed(code.condition);
    if (code.kind === "match") return isFixed(code.subject);
    return "where" in code && code.where !== undefined && isFixed(code.where);
  });

class ConclusionRemover {
  readonly fixed: Expr[] = [];
  isExempt = false;
  /** The ids of the locals that quantifiers bind. */
  readonly #bound = new Set<number>();
  /** For each definition and list of its varying parameters, the definition without conclusions. */
  readonly #defines = new Map<string, Define>();

  /** Replaces each conclusion with `False`. */
  without(expr: Expr, at: Position): Expr {
    if (this.isExempt) return expr;
    switch (expr.kind) {
      case "logic": {
        if (expr.operator === "implies") return this.#implication(expr, at);
        if (expr.operator !== "and") return this.#conclusion(expr, at);
        const operands = expr.operands.map((operand) => this.without(operand, at));
        return operands.find(isFalse) ?? { ...expr, operands };
      }
      case "quantifier":
        return this.#quantifier(expr, at);
      case "if": {
        const then = this.#branch(expr.then, expr.condition, at);
        const otherwise = this.#branch(expr.otherwise, expr.condition, at);
        return isFalse(then) && isFalse(otherwise) ? then : { ...expr, then, otherwise };
      }
      case "match": {
        const { subject } = expr;
        const arms = expr.arms.map((arm) => ({
          ...arm,
          body: this.#branch(arm.body, subject, withVarying(at, varies(subject, at) ? arm.binds : [])),
        }));
        return arms.every(({ body }) => isFalse(body)) ? falsehood(expr.span) : { ...expr, arms };
      }
      case "letIn": {
        if (expr.order) return this.#conclusion(expr, at);
        const body = this.without(expr.body, withVarying(at, this.#passesState(expr.value, at) ? [expr.local] : []));
        return isFalse(body) ? body : { ...expr, body };
      }
      case "apply":
        return this.#call(expr, at);
      case "old": {
        const operand = this.without(expr.operand, at);
        return isFalse(operand) ? operand : { ...expr, operand };
      }
      case "not":
        return this.#conclusion(expr, at);
      default:
        // Other expressions are not logical connectives.
        return this.#conclusion(expr satisfies Exclude<Expr, Connective>, at);
    }
  }

  /** If a conclusion ignores the state, the conditions around it are the claim. */
  #conclusion(expr: Expr, at: Position): Expr {
    this.isExempt ||= !varies(expr, at) || hasSwitch(expr);
    return falsehood(expr.span);
  }

  /** A branch that is `True` concludes nothing. */
  #branch(body: Expr, selector: Expr, at: Position): Expr {
    const rest = isLiteral(body, true) ? body : this.without(body, at);
    this.isExempt ||= !isFalse(rest) && !conjunctsOf(selector).every((part) => this.#isPlainCondition(part, at));
    return rest;
  }

  /** Whether a condition is about the state, or compares bound variables like `a ≠ b`. Any other may be a switch. */
  #isPlainCondition(expr: Expr, at: Position): boolean {
    if (varies(expr, at)) return !hasSwitch(expr);
    const isBound = (side: Expr) => side.kind === "local" && this.#bound.has(side.local.id);
    return expr.kind === "compare" && isBound(expr.left) && isBound(expr.right);
  }

  #implication(expr: Of<"logic">, at: Position): Expr {
    const [premise, right] = expr.operands as readonly [Expr, Expr];
    const rest = this.without(right, at);
    // The conclusion is needed whenever this premise is true, and the premise has its own mark and warning.
    if (isFalse(rest) && at.isDirect && readsState(premise)) this.isExempt = true;
    for (const part of conjunctsOf(premise)) {
      if (isFixed(part)) this.fixed.push(part);
      else this.isExempt ||= !this.#isPlainCondition(part, at);
    }
    return isFalse(rest) && isFixed(premise) ? rest : { ...expr, operands: [premise, rest] };
  }

  #quantifier(expr: Of<"quantifier">, at: Position): Expr {
    const { binders, span } = expr;
    const isUniversal = expr.quantifier === "forall";
    let inner = { ...at, isDirect: at.isDirect && isUniversal };
    for (const { local, domain } of binders) {
      this.#bound.add(local.id);
      if (this.#passesState(domain, inner)) inner = withVarying(inner, [local]);
    }
    const constant = binders.filter(({ local }) => !inner.varying.has(local.id));
    const isConstant = constant.length === binders.length;
    // It claims at least that its collection has an element.
    if (!isUniversal && !isConstant) return this.#conclusion(expr, at);
    const body = this.without(expr.body, inner);
    // Parameters may leave a collection empty on purpose.
    for (const binder of constant) {
      if (isFixed(binder.domain))
        this.fixed.push(
          negation({
            kind: "quantifier",
            quantifier: "forall",
            binders: [binder],
            body: falsehood(span),
            type: bool,
            span,
          }),
        );
      else this.isExempt ||= !(isConstant && isFalse(body));
    }
    // Without its conclusions, `exists` goes on to values that the invariant never evaluates.
    if ((isConstant && isFalse(body)) || (!isUniversal && canFail({ ...expr, body }))) return falsehood(span);
    return { ...expr, body };
  }

  #call(expr: Of<"apply">, at: Position): Expr {
    const { define: original } = expr;
    const varying = original.parameters
      .filter((_local, position) => this.#passesState(expr.arguments[position]!, at))
      .map(({ id }) => id);
    const define = cached(this.#defines, `${original.id} ${varying}`, () =>
      withBody(original, this.without(original.body, { varying: new Set(varying), isDirect: false })),
    );
    return isFalse(define.body) ? define.body : { ...expr, define };
  }

  /** Whether the value for a local depends on the state. A switch that a local hides exempts the invariant. */
  #passesState(value: Expr, at: Position): boolean {
    const isVarying = varies(value, at);
    this.isExempt ||= hasSwitch(value) || (!isVarying && value.type.kind === "bool");
    return isVarying;
  }
}
