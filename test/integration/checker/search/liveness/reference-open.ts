/** Finds the fair steps that are cut while a claim is open, without automata. */
import type { Model } from "../../../../../src/language/ir/index.ts";
import type { ReferenceGraph, Vertex } from "./reference-graph.ts";

type Formula = Model["behaviours"]["properties"][number]["formula"];

/**
 * Returns their fairness conditions as a bit mask, for `◇ Q`, `□ ◇ Q` and `P leadsto Q` over states. Undefined for a
 * formula of another form.
 */
export function cutWhileOpen({ places, initial }: ReferenceGraph, formula: Formula): number | undefined {
  const body = formula.kind === "always" ? formula.operand : formula;
  const parts = body.kind === "or" && body !== formula ? body.operands : [body];
  const [goal, ...others] = parts.filter((part) => !isOfState(part));
  if (goal?.kind !== "eventually" || !isOfState(goal.operand) || others.length > 0) return undefined;
  const isPending = (at: number): boolean => !isTrue(goal.operand, places[at]!);
  const isAsked = (at: number): boolean => parts.every((part) => part === goal || !isTrue(part, places[at]!));
  const open = new Set((body === formula ? initial : [...places.keys()]).filter(isAsked).filter(isPending));
  for (const at of open) for (const { to } of places[at]!.steps) if (isPending(to)) open.add(to);
  let conditions = 0;
  for (const [at, { isInside, cut, steps }] of places.entries()) {
    if (open.has(at) && (isInside || initial.includes(at))) conditions |= cut;
    for (const { to, fair } of isInside ? steps : [])
      if (!places[to]!.isInside && isPending(to) && (open.has(at) || (body !== formula && isAsked(to))))
        conditions |= fair;
  }
  return conditions;
}

function isOfState(formula: Formula): boolean {
  if (formula.kind === "not") return isOfState(formula.operand);
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.every(isOfState);
  return formula.kind === "state" || formula.kind === "constant";
}

function isTrue(formula: Formula, vertex: Vertex): boolean {
  if (formula.kind === "not") return !isTrue(formula.operand, vertex);
  if (formula.kind === "and") return formula.operands.every((operand) => isTrue(operand, vertex));
  if (formula.kind === "or") return formula.operands.some((operand) => isTrue(operand, vertex));
  return formula.kind === "state" ? vertex.truth[formula.atom]! : formula.kind === "constant" && formula.value;
}
