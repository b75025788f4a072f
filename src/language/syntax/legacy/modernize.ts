/**
 * Rewrites deprecated syntax in a tree and produces a warning for each use. The checker, editors and formatter all see
 * the rewritten tree, so `fmt` writes exactly what is checked. docs/migration/upgrading.md lists the forms.
 */

import { type Diagnostic, deprecation, encloses, replace, spanAfter } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { LegacyForm } from "../grammar/legacy.ts";
import { render } from "../printer/layout.ts";
import { TypePrinter } from "../printer/types.ts";
import type { Declaration, Expression, MappingDeclaration, SyntaxDeprecation, TypeNode, Unit } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { withHistoryLimit } from "./history-limit.ts";

import { freshNames, mapTree, NodeBuilder } from "./node-builder.ts";

interface Modernized {
  readonly units: readonly Unit[];
  readonly deprecations: readonly SyntaxDeprecation[];
}

export function modernize(
  given: readonly Unit[],
  forms: readonly LegacyForm[],
  layoutWarnings: readonly Diagnostic[],
): Modernized {
  const deprecations = forms.map((form) => warningFor(form, layoutWarnings));

  let units = given.map((unit) => withoutPending(unit, deprecations));
  const source = forms[0]?.span.source;
  if (source) {
    const fresh = freshNames(source);

    units = units.map((unit) => withoutClauses(unit, forms, fresh));
  }
  return { units, deprecations: deprecations.sort((a, b) => a.span!.start - b.span!.start) };
}

function warningFor(form: LegacyForm, layoutWarnings: readonly Diagnostic[]): SyntaxDeprecation {
  const { span } = form;
  switch (form.kind) {
    case "liveness":
      return deprecation(
        span,
        "`liveness axiom` is deprecated",
        "write `axiom`; whether it is temporal is inferred from the formula",
      );

    case "overflow error":
      return {
        ...deprecation(span, "`overflow error` is deprecated", "remove it, since it is the default"),
        fix: replace(span, ""),
      };
    case "bounded":
      return deprecation(span, "`expect bounded` is deprecated", "write `holds`; every verdict reports its bounds");
    case "assuming":
      return deprecation(span, "`assuming` is deprecated", "move the condition into the mapping or into `for (…)`");
    case "at most":
      return deprecation(
        span,
        "`at most` is deprecated",
        "a history does not need a limit; use `bound` on the actions that invoke operations",
      );
    case "layout": {
      const reading = render(new TypePrinter(undefined).expression(form.value), Number.POSITIVE_INFINITY);
      const shown = reading.replace(/\s+/g, " ");
      const message = `deprecated grouping: ${form.problem ?? "the bullets of this list are not aligned"}`;
      const effect = `the layout is ignored, and the expression is parsed by precedence${shown.length > 300 ? "" : ` as \`${shown}\``}`;
      const warning = { ...deprecation(span, message, effect), grouping: shown };
      const isMisleading = layoutWarnings.some((one) => encloses(form.value.span, one.span!));
      return isMisleading ? { ...warning, hint: `${effect}. Correct the layout here, or add parentheses` } : warning;
    }
    default:
      return unreachable(form);
  }
}

/** Rewrites `liveness`, `assuming` and `at most`, and removes a duplicate `holds` that came from `bounded`. */
function withoutClauses(unit: Unit, forms: readonly LegacyForm[], fresh: (wanted: string) => string): Unit {
  const owned = new Map<number, LegacyForm[]>();
  for (const form of forms) if ("owner" in form) owned.set(form.owner, [...(owned.get(form.owner) ?? []), form]);
  const valuesOf = ({ span }: Declaration) =>
    (owned.get(span.start) ?? []).flatMap((form) => ("value" in form ? form.value : []));
  const hasBounded = forms.some(({ kind }) => kind === "bounded");
  let result = mapTree(unit, (node: Declaration): Declaration => {
    if (node.kind === "property" && owned.has(node.span.start) && !isTemporal(node.formula, unit)) {
      // A non-temporal `liveness axiom` applied only to the first state, but a plain `axiom` would be an invariant.
      const make = new NodeBuilder(node.formula.span);
      return { ...node, formula: make.binary(make.boolean(false), "until", make.operand(node.formula)) };
    }
    if (node.kind === "satisfies" && "mapping" in node && valuesOf(node).length > 0)
      return assuming(node, valuesOf(node), fresh("assumed"));
    if (node.kind !== "check" || !hasBounded) return node;
    const first = node.outcomes.findIndex(({ kind }) => kind === "holds");
    return { ...node, outcomes: node.outcomes.filter(({ kind }, at) => kind !== "holds" || at === first) };
  });
  for (const node of unit.declarations) {
    const [limit] = node.kind === "history" ? valuesOf(node) : [];
    if (limit && node.kind === "history")
      result = withHistoryLimit(result, node, limit, fresh(`${node.name.text}_operations`));
  }
  return result;
}

/** Rewrites `assuming` by quantifying the mapping over a set that is empty when the assumptions are false. */
function assuming(node: MappingDeclaration, assumptions: readonly Expression[], text: string): MappingDeclaration {
  const make = new NodeBuilder(
    spanAfter(node.binders.at(-1)?.domain?.span ?? node.only?.at(-1)?.span ?? node.target.span),
  );
  const domain = make.operand(make.if(make.and(...assumptions), make.set(make.boolean(true)), make.set()));
  return {
    ...node,
    binders: [...node.binders, { name: { text, span: make.span }, symbol: make.symbol("in"), domain }],
  };
}

function isTemporal(formula: Expression, unit: Unit, seen = new Set<Declaration>()): boolean {
  return (nodesIn(formula) as readonly Expression[]).some((node) => {
    if (node.kind === "unary" || node.kind === "binary")
      return /^(?:always|eventually|leadsto|until)$/.test(node.operator);
    if (node.kind === "call" && node.callee.kind === "name" && node.callee.name === "taken") return true;
    const define = unit.declarations.find(
      (one) => one.kind === "define" && node.kind === "name" && one.name.text === node.name,
    );
    return define?.kind === "define" && !seen.has(define) && isTemporal(define.value, unit, seen.add(define));
  });
}

/** Rewrites `pending(ops, c)` to `¬idle(ops, c)`, unless the unit declares its own `pending`. */
function withoutPending(unit: Unit, deprecations: Diagnostic[]): Unit {
  const histories = unit.declarations.flatMap((node) => (node.kind === "history" ? node.name.text : []));
  if (histories.length === 0 || !unit.span.source.text.includes("pending")) return unit;
  const isDeclared = (nodesIn(unit) as readonly (Declaration | TypeNode)[]).some((node) =>
    node.kind === "variantType"
      ? node.cases.some(({ name }) => name.text === "pending")
      : node.kind === "define" && node.name.text === "pending",
  );
  if (isDeclared) return unit;
  const negations = new Set<Expression>();
  return mapTree(unit, (node: Expression): Expression => {
    if (
      node.kind === "unary" &&
      node.operator === "not" &&
      node.operand.kind === "unary" &&
      negations.has(node.operand)
    )
      return node.operand.operand;
    if (node.kind === "binary" && /^(?:!?=|in|notin)$/.test(node.operator)) {
      const operand = (part: Expression) => (negations.has(part) ? new NodeBuilder(part.span).operand(part) : part);
      return { ...node, left: operand(node.left), right: operand(node.right) };
    }
    if (node.kind !== "call" || node.callee?.kind !== "name" || node.callee.name !== "pending") return node;
    const [history] = node.arguments;
    if (history?.kind !== "name" || !histories.includes(history.name)) return node;
    deprecations.push(deprecation(node.callee.span, "`pending` is deprecated", `write \`¬idle(${history.name}, …)\``));
    const negation = new NodeBuilder(node.span).not({ ...node, callee: { ...node.callee, name: "idle" } });
    negations.add(negation);
    return negation;
  });
}
