/** Names the types that a rejected event exceeds, if the user has said that they do not grow. */
import type { OpenModel } from "../matching/index.ts";
import { breaksDeclaredRule } from "./model/out-of-bounds.ts";
import type { BlockedEvent } from "./rejection.ts";
import { constantOf, ruleText } from "./sizes/sized-types.ts";

export function brokenRules(
  { refusals, mismatches }: Pick<BlockedEvent, "refusals" | "mismatches">,
  model: OpenModel,
): readonly string[] {
  if (!model.isRule) return [];
  const failures = [
    ...refusals.map(({ failure }) => failure),
    ...(mismatches[0]?.differences.map(({ excess }) => excess) ?? []),
  ];
  const types = failures.flatMap((failure) => (failure && breaksDeclaredRule(failure, model) ? failure.exceeded! : []));
  // An argument that is outside its domain leaves no instance of the action, and so no failure.
  const domains = refusals.flatMap(({ span, label: { action } }) => {
    const own = span === action.span ? action.parameters : [];
    const isFixed = own.every(
      ({ domain }) => domain.kind === "domain" || (domain.kind === "range" && constantOf(domain.high) !== undefined),
    );
    return own.flatMap(({ local, domain }) =>
      isFixed && domain.kind === "range" && !model.choices?.open.has(local) ? domain : [],
    );
  });
  return [...new Set((types.length > 0 ? types : domains).map(ruleText))];
}
