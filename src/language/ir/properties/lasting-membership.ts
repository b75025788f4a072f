/** Finds what remains true of a quantified value in later states, although its domain depends on the state. */
import { variesWithState } from "../expressions/frozen-names.ts";
import { comparison, isIn, negation } from "../model/builders.ts";
import { canFail } from "../model/failing.ts";
import type { Expr } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { bool } from "../model/types.ts";

/** Conditions that follow from `item ∈ domain`, read no state, and cannot fail. */
export const lastingMembership = (item: Expr, domain: Expr): readonly Expr[] =>
  consequencesOf(item, domain).filter((one) => !variesWithState(one) && !canFail(one));

function consequencesOf(item: Expr, domain: Expr): readonly Expr[] {
  const { span } = domain;
  if (domain.kind === "domain") return [];
  if (!variesWithState(domain)) return [isIn(item, domain, span)];
  if (domain.kind === "range")
    return [comparison("<=", domain.low, item, span), comparison("<=", item, domain.high, span)];
  if (domain.kind === "apply" && !domain.self && domain.arguments.length === 0)
    return consequencesOf(item, domain.define.body);
  if (domain.kind === "setOperation" && domain.type.kind === "set") {
    const { operator, left, right } = domain;
    if (operator === "intersect") return [...consequencesOf(item, left), ...consequencesOf(item, right)];
    if (operator === "minus") return [...consequencesOf(item, left), negation(isIn(item, right, span), span)];
  }
  if (domain.kind !== "setOf" || domain.binders.length !== 1) return [];
  const { local, domain: source } = domain.binders[0]!;
  if (domain.value.kind !== "local" || domain.value.local.id !== local.id) return [];
  const ofItem = (body: Expr): Expr => ({ kind: "letIn", local, value: item, body, type: bool, span });
  return [...consequencesOf(item, source), ...conjunctsOf(domain.where).map(ofItem)];
}
