/**
 * Queries on what an expression depends on (locals, the state, behaviours), including through the definitions that it
 * calls.
 */
import type { Define, Expr, StateRead, Stmt, TemporalFormula } from "./model.ts";
import { partsOf } from "./parts.ts";

const temporalDefines = new WeakMap<Define, boolean>();

/** Whether `expr` contains a temporal operator. */
export function isTemporal(expr: Expr): boolean {
  switch (expr.kind) {
    case "temporal":
    case "taken":
      return true;
    case "apply":
      return inDefine(expr.define, temporalDefines, isTemporal) || partsOf(expr).some(isTemporal);
    default:
      // The remaining kinds are temporal only through their parts.
      return partsOf(expr satisfies Exclude<Expr, TemporalFormula>).some(isTemporal);
  }
}

const readingDefines = new WeakMap<Define, boolean>();

const stateReads: Record<StateRead["kind"], true> = {
  read: true,
  sent: true,
  inbox: true,
  enabled: true,
  urgent: true,
};

/** Whether a node reads the state itself, and not only through its parts. */
export const isStateRead = ({ kind }: Expr | Stmt): boolean => Object.hasOwn(stateReads, kind);

/** Whether `expr` reads the state. */
export const readsState = (expr: Expr): boolean =>
  isStateRead(expr) ||
  (expr.kind === "apply" && inDefine(expr.define, readingDefines, readsState)) ||
  partsOf(expr).some(readsState);

/** Evaluates a predicate on the body of a definition, with memoization. */
function inDefine(define: Define, known: WeakMap<Define, boolean>, predicate: (expr: Expr) => boolean): boolean {
  let answer = known.get(define);
  if (answer === undefined) {
    answer = predicate(define.body);
    known.set(define, answer);
  }
  return answer;
}

/** The ids of all locals used in `expr`, including those that it binds itself. */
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

/** Whether `expr` depends only on parameters, and not on the state, locals or `self`. */
export const isFixed = (expr: Expr): boolean =>
  !readsState(expr) && !isTemporal(expr) && mentionedLocals(expr).size === 0 && !mentionsSelf(expr);

/** Whether `expr` uses a local with one of these ids. Definitions are closed, so their bodies are not searched. */
export function mentions(expr: Expr, names: ReadonlySet<number>): boolean {
  if (expr.kind === "local") return names.has(expr.local.id);
  return partsOf(expr).some((part) => mentions(part, names));
}
