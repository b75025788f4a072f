/**
 * Warns if the temporal operators of a formula cover less of it than they appear to: if a part is outside all of them,
 * and so tests only the initial state, or if `always` covers only the left side of an implication.
 */
import { encloses, type Span, spanText } from "../../../base/source/index.ts";
import { shorten } from "../expressions/expected.ts";
import type { TemporalProperty } from "../model/behaviours.ts";
import { isStateRead, isTemporal } from "../model/mentions.ts";
import type { Action, Expr, Local, Variable } from "../model/model.ts";
import { bindingsOf, calledCode, reaches } from "../model/other-states.ts";
import { partsOf } from "../model/parts.ts";
import { allCodeIn, type Code, isExpr } from "../model/traversal.ts";
import type { Reporter } from "../program/reporter.ts";

/** `actions` is undefined for a theory, in which every variable may change. */
export function checkTemporalScopes(
  reporter: Reporter,
  properties: readonly TemporalProperty[],
  actions: readonly Action[] | undefined,
): void {
  let assigned: ReadonlySet<Variable> | undefined;
  const canChange = (code: Code): boolean => {
    if (code.kind !== "read" || !actions) return isStateRead(code);
    assigned ??= new Set(allCodeIn(actions).flatMap((one) => (one.kind === "assign" ? one.place.root.variable : [])));
    return assigned.has(code.variable);
  };
  for (const { kind, written } of properties) {
    const formula = written?.();
    if (!formula) continue;
    for (const part of allCodeIn(formula)) if (isExpr(part)) warnOfNarrowAlways(reporter, part);
    for (const part of initialParts(formula, formula, canChange)) warnOfInitialPart(reporter, part, kind);
  }
}

/** A condition, argument or domain that is evaluated only in the initial state. */
interface InitialPart {
  readonly expr: Expr;
  /** The formula that it is a direct part of, or else itself. */
  readonly parent: Expr;
}

/** The parts of `expr`, outside its temporal operators, that read something for which `canChange` holds. */
function initialParts(expr: Expr, parent: Expr, canChange: (code: Code) => boolean): readonly InitialPart[] {
  if (!isTemporal(expr)) return reaches(expr, canChange) ? [{ expr, parent }] : [];
  if (expr.kind === "temporal") return expr.operator === "canReach" ? [{ expr, parent }] : [];
  // That warning explains the whole formula.
  if (narrowAlwaysIn(expr)) return [];
  if (expr.kind !== "apply" && expr.kind !== "quantifier")
    return partsOf(expr).flatMap((part) => initialParts(part, expr, canChange));
  const body = expr.kind === "apply" ? calledCode(expr)!.find(isExpr)! : expr.body;
  const isTested = ({ id }: Local): boolean =>
    initialParts(body, body, (code) => code.kind === "local" && code.local.id === id).length > 0;
  // An argument, a `let` and `∀ v ∈ {x}` may keep an initial value on purpose, to compare it with later ones.
  const bindings = bindingsOf(expr).filter(
    ({ kind, local, value }) =>
      reaches(value, canChange) && ((kind === "element" && !isSingleton(value)) || isTested(local)),
  );
  return [...bindings.map(({ value }) => ({ expr: value, parent: expr })), ...initialParts(body, body, canChange)];
}

const isSingleton = (expr: Expr): boolean => expr.kind === "set" && expr.items.length === 1;

function warnOfInitialPart(reporter: Reporter, { expr, parent }: InitialPart, kind: TemporalProperty["kind"]): void {
  const text = textOf(expr.span);
  const isBound = parent !== expr && (parent.kind === "quantifier" || parent.kind === "apply");
  // The quantifier of `satisfies … for (…)` has no text that an operator could be put around.
  const isIndex = isBound && parent.kind === "quantifier" && !encloses(parent.span, expr.span);
  const [operator, states] = kind === "possible" ? ["eventually", "some state"] : ["always", "every state"];
  const isJunction = parent.kind === "logic" && (parent.operator === "and" || parent.operator === "or");
  const first = isJunction ? parent.operands[0] : undefined;
  const claim = isJunction && parent.operator === "and" && kind !== "possible" ? expr : parent;
  const intended =
    first?.kind === "temporal" && isPrefix(first) && first.span.start === parent.span.start
      ? `to include it in \`${first.operator}\`, write \`${widened(first, parent)}\``
      : `for ${states}, write \`${operator} (${textOf(claim.span)})\``;
  reporter.warn({
    rule: "initial-only",
    span: expr.span,
    message: `\`${text}\` is evaluated only in the initial state, because no temporal operator covers it`,
    hint: isIndex
      ? "in `for (…)`, range over a type or a set that never changes"
      : `${intended}; if you mean the initial state, write \`initially(${isBound ? textOf(parent.span) : text})\``,
  });
}

type Operation = Extract<Expr, { kind: "temporal" }>;

/**
 * The `always P` of `always P => Q`, `always P <=> Q`, `always P leadsto Q` and `always not P or eventually Q`, where P
 * is a state predicate. Undefined if parentheses, around P or around `always P`, show where the operator ends.
 */
function narrowAlwaysIn(expr: Expr): Operation | undefined {
  if (expr.kind !== "logic" && expr.kind !== "temporal") return undefined;
  const [left, right] = expr.operands;
  if (!right || left?.kind !== "temporal" || left.operator !== "always") return undefined;
  const operand = left.operands[0]!;
  const isClosed =
    left.span.start !== expr.span.start || (encloses(left.span, operand.span) && operand.span.end < left.span.end);
  if (isClosed || isTemporal(operand)) return undefined;
  const rightOperator = right.kind === "temporal" ? right.operator : undefined;
  // `leadsto` on the right has its own `always`, so the left side is an assumption.
  const isImplication =
    expr.operator === "or"
      ? operand.kind === "not" && rightOperator === "eventually"
      : ["implies", "iff", "leadsto"].includes(expr.operator) && rightOperator !== "leadsto";
  return isImplication ? left : undefined;
}

function warnOfNarrowAlways(reporter: Reporter, expr: Expr): void {
  const always = narrowAlwaysIn(expr);
  if (!always) return;
  const closed = `(${textOf(always.span)})`;
  reporter.warn({
    rule: "always-scope",
    span: always.span,
    message: `\`always\` covers only the left side, so this means \`${closed} ${textOf({ ...expr.span, start: always.span.end })}\``,
    hint: `to cover both sides, write \`${widened(always, expr)}\`; to keep this meaning, write \`${closed}\``,
  });
}

const isPrefix = ({ operator }: Operation): boolean => operator === "always" || operator === "eventually";

/** The text of `whole`, which starts with the prefix operator of `first`, with all the rest as its operand. */
function widened(first: Operation, whole: Expr): string {
  const [prefix = ""] = /^(?:(?:always\b|eventually\b|□|◇)\s*)+/.exec(spanText(first.span)) ?? [];
  return `${shorten(prefix.trim())} (${textOf({ ...whole.span, start: whole.span.start + prefix.length })})`;
}

const textOf = (span: Span): string =>
  shorten(
    spanText(span)
      .replace(/\/\/.*/g, "")
      .replace(/\s+/g, " ")
      .trim(),
  );
