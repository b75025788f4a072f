/** What a unit claims: properties, theories that it satisfies, fairness and refinements. */
import type { Span } from "../../../base/source/index.ts";
import type { Unit } from "../../syntax/tree.ts";
import type { Declared } from "../declarations/declare.ts";
import type { Exception, Fairness } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { ambiguousFairTargets, propertyCalledDeadlock } from "../program/legacy.ts";
import type { Program } from "../program/program.ts";
import { fairTime, lowerFairness } from "./fairness.ts";
import { type Claims, lowerProperty, lowerSatisfies } from "./properties.ts";
import { type LowerModel, lowerRefinement } from "./refinement.ts";

/** Everything that `unit` claims, beyond what its code means. */
export function lowerClaims(
  context: Context,
  program: Program,
  unit: Unit,
  declared: Declared,
  claims: Claims,
  exceptions: Exception[],
  lowerModel: LowerModel,
): void {
  const { names } = declared;
  for (const node of unit.declarations) {
    if (node.kind === "property") {
      if (node.form === "axiom" && unit.kind === "model")
        context.report("property-form", node.span, "axioms stand in theories", { expected: "`invariant`" });
      lowerProperty(context, names, node, claims, unit.cites);
    } else if (node.kind === "satisfies") {
      lowerSatisfies(context, program, names, node, claims);
      exceptions.push(
        ...node.except.map((one) => ({
          theory: node.target.text,
          axiom: one.axiom.text,
          because: one.because.value,
          span: node.span,
        })),
      );
    } else if (node.kind === "refines") {
      lowerRefinement(context, program, names, node, claims, lowerModel);
    }
  }
  claims.fairness.push(...lowerFairnessOf(context, unit, names));
  const seen = new Map<string, { readonly span: Span }>();
  for (const claim of [...claims.properties, ...claims.temporal.properties]) {
    if (claim.name === "deadlock") context.deprecate(propertyCalledDeadlock(unit, claim.span));
    const first = seen.get(claim.name);
    if (first)
      context.report("duplicate-name", claim.span, `there are two properties \`${claim.name}\``, {
        related: [{ span: first.span, message: "first here" }],
      });
    seen.set(claim.name, claim);
  }
}

/** What `unit` says is fair, and that time goes on. */
export function lowerFairnessOf(context: Context, unit: Unit, names: Names): readonly Fairness[] {
  for (const warning of ambiguousFairTargets(unit)) context.deprecate(warning);
  const own = unit.declarations.flatMap((node) => (node.kind === "fair" ? lowerFairness(context, names, node) : []));
  return [...own, ...fairTime(names, own)];
}
