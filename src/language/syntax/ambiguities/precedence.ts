/**
 * Finds where precedence gives an expression a grouping that is rarely meant, whatever its layout. Each error shows
 * both groupings, and parentheses for either one remove it.
 */
import { type Diagnostic, encloses } from "../../../base/source/index.ts";
import type { Declaration, Expression, File, RunStep, Statement } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { usesBoundName } from "./bound-uses.ts";
import { type Grouping, grouped } from "./excerpt.ts";

interface Misreading {
  readonly problem: string;
  /** The expression with parentheses, as it is parsed and as it was probably meant. */
  readonly parsed: Grouping;
  readonly suggested: Grouping;
}

/** The text of `whole`, with parentheses from the start of `first` to the end of `last`. */
const withGroup = (whole: Expression, first: Expression, last: Expression = first): Grouping =>
  grouped(whole.span, first.span.start, last.span.end);

/** `a ∪ b ∩ c`. In most languages that accept it, `∩` binds more tightly. */
function intersectedUnion(node: Expression): Misreading | undefined {
  if (node.kind !== "binary" || node.operator !== "intersect") return undefined;
  let union: Expression = node.left;
  while (union.kind === "binary" && union.operator === "minus") union = union.left;
  if (union.kind !== "binary" || union.operator !== "union") return undefined;
  return {
    problem: `\`${union.symbol}\` and \`${node.symbol}\` have the same precedence`,
    parsed: withGroup(node, node.left),
    suggested: withGroup(node, union.right, node),
  };
}

/** `a => b and c => d`, which looks like two implications. */
function joinedImplications(node: Expression): Misreading | undefined {
  if (node.kind !== "binary" || node.operator !== "implies") return undefined;
  if (node.right.kind !== "binary" || node.right.operator !== "implies") return undefined;
  const middle = node.right.left;
  if (middle.kind !== "junction" || middle.operator !== "and" || middle.leading) return undefined;
  const [conclusion, premise] = [middle.items.at(-2)!, middle.items.at(-1)!];
  return {
    problem: `the first \`${node.symbol}\` extends over the \`${middle.symbol}\``,
    parsed: withGroup(node, node.right),
    suggested: grouped(node.span, node.span.start, conclusion.span.end, premise.span.start, node.span.end),
  };
}

const isImplication = (node: Expression): boolean => node.kind === "binary" && node.operator === "implies";

/** `(a => b) and c => d`, which looks like a list of implications whose last one lacks its parentheses. */
function lastImplication(node: Expression): Misreading | undefined {
  if (node.kind !== "binary" || node.operator !== "implies") return undefined;
  const { left } = node;
  if (left.kind !== "junction" || left.operator !== "and" || left.leading) return undefined;
  const firstOther = left.items.findIndex((item) => item.kind !== "paren" || !isImplication(item.inner));
  if (firstOther < 1) return undefined;
  return {
    problem: `the last \`${node.symbol}\` applies to both sides of the \`${left.symbol}\``,
    parsed: withGroup(node, left),
    suggested: withGroup(node, left.items[firstOther]!, node),
  };
}

const isQuantified = (node: Expression): boolean =>
  node.kind === "quantifier" || (node.kind === "unary" && isQuantified(node.operand));

/** `not exists i in S: f(i) and not exists j in S: g(j)`, where the second claim is negated with the first. */
function negatedClaims(node: Expression): Misreading | undefined {
  if (node.kind !== "unary" || node.operator !== "not" || node.operand.kind !== "quantifier") return undefined;
  const { operand } = node;
  const { body } = operand;
  if (body.kind !== "junction" || body.leading) return undefined;
  const second = body.items.findIndex((item) => isQuantified(item) && !usesBoundName(operand, item.span.start));
  if (second < 1) return undefined;
  return {
    problem: `the \`${node.symbol} ${operand.symbol}\` extends over the \`${body.symbol}\``,
    parsed: withGroup(node, body),
    suggested: withGroup(node, node, body.items[second - 1]),
  };
}

/** The formula itself, or its parts below parentheses, `and`, `or`, `let`, `forall`, `not` and `always`. */
function clausesOf(node: Expression): readonly Expression[] {
  if (node.kind === "paren") return clausesOf(node.inner);
  if (node.kind === "junction") return node.items.flatMap(clausesOf);
  if (node.kind === "letIn") return clausesOf(node.body);
  if (node.kind === "quantifier" && node.quantifier === "forall") return clausesOf(node.body);
  return node.kind === "unary" && node.operator !== "eventually" ? clausesOf(node.operand) : [node];
}

/**
 * The formulas directly in `node`: a define, a property, a guard, or a condition such as that of an `assert`. An
 * implication in a goal has its own error, `implication-as-goal`.
 */
function formulasIn(node: Declaration | Statement | RunStep): readonly Expression[] {
  if (node.kind === "define") return [node.value];
  if (node.kind === "property" && ["reachable", "possible"].includes(node.form)) return [];
  if ("formula" in node) return [node.formula];
  if ("condition" in node) return [node.condition];
  if (node.kind === "task") return node.steps.flatMap(({ guard }) => guard ?? []);
  return "guard" in node && node.guard ? [node.guard] : [];
}

/** The clause `exists i in S: f(i) => b`, which holds as soon as `f` is false for one element. */
function quantifiedPremise(node: Expression): Misreading | undefined {
  if (node.kind !== "quantifier" || node.quantifier !== "exists") return undefined;
  const { body } = node;
  if (body.kind !== "binary" || !["implies", "leadsto", "iff"].includes(body.operator)) return undefined;
  if (!usesBoundName(node, body.span.start) || usesBoundName(node, body.right.span.start)) return undefined;
  return {
    problem: `the \`${node.symbol}\` extends over the \`${body.symbol}\``,
    parsed: withGroup(node, body),
    suggested: withGroup(node, node, body.left),
  };
}

/** Whether it is pointless to write `operand` on the left of `operator`, as in `0 + e` and `True and e`. */
function isPointless(operand: Expression, operator: string): boolean {
  if (operand.kind === "boolean") return ["and", "or", "implies"].includes(operator);
  if (operand.kind === "integer") return operator === "+" ? operand.value === 0 : operator === "*" && operand.value < 2;
  const isEmpty = (operand.kind === "set" || operand.kind === "sequence") && operand.items.length === 0;
  return isEmpty && ["+", "union", "intersect", "minus"].includes(operator);
}

/** `if c then 1 else 0 + e`, where the constant was meant to be the whole branch. */
function extendedElse(node: Expression): Misreading | undefined {
  // An `if` statement has the same kind.
  if (node.kind !== "if" || "elseIf" in node) return undefined;
  let part: Expression = node.otherwise;
  while (part.kind === "binary" || (part.kind === "junction" && !part.leading)) {
    const first: Expression = part.kind === "binary" ? part.left : part.items[0]!;
    if (isPointless(first, part.operator)) {
      const problem = `the \`else\` extends over the \`${part.symbol}\``;
      return { problem, parsed: withGroup(node, node.otherwise), suggested: withGroup(node, node, first) };
    }
    part = first;
  }
  return undefined;
}

/** `i + 1 mod N` and `N + 1 div 2`, where a small constant is divided instead of the sum. */
function dividedTerm(node: Expression): Misreading | undefined {
  if (node.kind !== "binary" || !["+", "-"].includes(node.operator)) return undefined;
  const term = node.right;
  if (term.kind !== "binary" || !["div", "mod"].includes(term.operator)) return undefined;
  const { left: dividend, right: divisor } = term;
  if (dividend.kind !== "integer") return undefined;
  // `a + 100 div n` and `a + 7 mod 2` do divide.
  const isSmall =
    divisor.kind === "integer" ? dividend.value < divisor.value : term.operator === "mod" || dividend.value === 1;
  if (!isSmall) return undefined;
  return {
    problem: `the \`${term.symbol}\` applies only to \`${dividend.value}\``,
    parsed: withGroup(node, term),
    suggested: withGroup(node, node, dividend),
  };
}

/** The errors for `file`, except for expressions that already have one about their layout. */
export function misleadingPrecedences(file: File): readonly Diagnostic[] {
  const nodes = nodesIn(file.units);
  const clauses = new Set(
    (nodes as readonly unknown[] as readonly Declaration[]).flatMap(formulasIn).flatMap(clausesOf),
  );
  return (nodes as readonly Expression[]).flatMap((node): Diagnostic[] => {
    const found =
      intersectedUnion(node) ??
      joinedImplications(node) ??
      lastImplication(node) ??
      negatedClaims(node) ??
      extendedElse(node) ??
      dividedTerm(node) ??
      (clauses.has(node) ? quantifiedPremise(node) : undefined);
    if (!found || file.misleadingLayouts?.some(({ span }) => encloses(node.span, span!))) return [];
    return [
      {
        rule: "misleading-precedence",
        span: node.span,
        message: `${found.problem}, so the expression means \`${found.parsed.text}\``,
        hint: `if you mean \`${found.suggested.text}\`, write those parentheses. To keep the meaning, write the ones above`,
        fix: found.suggested.fix,
        otherFix: found.parsed.fix,
      },
    ];
  });
}
