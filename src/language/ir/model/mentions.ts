/** What an expression speaks about, by itself, in its parts and in the defines that it uses: names, the state, behaviours. */
import type { Define, Expr, StateRead, TemporalFormula } from "./model.ts";
import { partsOf } from "./parts.ts";

const temporalDefines = new WeakMap<Define, boolean>();

/** Whether it is about more than one state. */
export function isTemporal(expr: Expr): boolean {
  switch (expr.kind) {
    case "temporal":
    case "taken":
      return true;
    case "apply":
      return inDefine(expr.define, temporalDefines, isTemporal) || partsOf(expr).some(isTemporal);
    default:
      return partsOf(expr satisfies Exclude<Expr, TemporalFormula>).some(isTemporal);
  }
}

const readingDefines = new WeakMap<Define, boolean>();

/** Whether its value is not the same in all states. */
export function readsState(expr: Expr): boolean {
  switch (expr.kind) {
    case "read":
    case "sent":
    case "inbox":
    case "enabled":
    case "urgent":
      return true;
    case "apply":
      return inDefine(expr.define, readingDefines, readsState) || partsOf(expr).some(readsState);
    default:
      return partsOf(expr satisfies Exclude<Expr, StateRead>).some(readsState);
  }
}

/** What is so of a define's body, found out once. */
function inDefine(define: Define, known: WeakMap<Define, boolean>, isSo: (expr: Expr) => boolean): boolean {
  let answer = known.get(define);
  if (answer === undefined) {
    answer = isSo(define.body);
    known.set(define, answer);
  }
  return answer;
}

/** The names in an expression, by id, also those that it binds itself: names are unique in a model. */
export function mentionedLocals(expr: Expr): ReadonlySet<number> {
  const found = new Set<number>();
  const visit = (part: Expr): void => {
    if (part.kind === "local") found.add(part.local.id);
    for (const inner of partsOf(part)) visit(inner);
  };
  visit(expr);
  return found;
}

/** Whether `self` is mentioned. */
export function mentionsSelf(expr: Expr): boolean {
  return expr.kind === "self" || partsOf(expr).some(mentionsSelf);
}

/** Whether its value is the same in all states, and for all values of names around it. */
export const isFixed = (expr: Expr): boolean =>
  !readsState(expr) && !isTemporal(expr) && mentionedLocals(expr).size === 0 && !mentionsSelf(expr);

/** Whether an expression mentions one of the names with these ids. Defines see none of them: they are closed. */
export function mentions(expr: Expr, names: ReadonlySet<number>): boolean {
  if (expr.kind === "local") return names.has(expr.local.id);
  return partsOf(expr).some((part) => mentions(part, names));
}
