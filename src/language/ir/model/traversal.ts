/**
 * The traversal of the typed model's code: from an action or formula to every expression and statement that it may
 * evaluate. It is built on `parts.ts`, so a new kind of node is added there and nowhere else.
 */
import { cached } from "../../../base/support/index.ts";
import type { Action, Binder, Define, Expr, Procedure, RoundHandler, Stmt } from "./model.ts";
import { blocksOf, expressionsOf, partsOf } from "./parts.ts";

export type Code = Expr | Stmt;

/** Code, or a declaration that holds code, in lists of any depth: `[action.parameters, action.guard]`. */
export type CodeHolder =
  | Code
  | Action
  | RoundHandler
  | Binder
  | Action["conditions"][number]
  | undefined
  | readonly CodeHolder[];

export const isExpr = (code: Code): code is Expr => "type" in code;

const isList = (holder: CodeHolder): holder is readonly CodeHolder[] => Array.isArray(holder);

/** The outermost expressions and statements in `holder`. */
export function codeOf(holder: CodeHolder): readonly Code[] {
  if (holder === undefined) return [];
  if (isList(holder)) return holder.flatMap(codeOf);
  if ("domain" in holder) return [holder.domain];
  if ("blocked" in holder) return [holder.condition];
  if (!("conditions" in holder)) return [holder];
  const { conditions, guard, body } = holder;
  return "parameters" in holder
    ? codeOf([holder.parameters, conditions, guard, holder.bound, holder.rounds, body])
    : codeOf([conditions, guard, holder.index, body]);
}

/** The direct parts of `code`, without the body of what it calls. Those of an assignment include its owner. */
export const childrenOf = (code: Code): readonly Code[] =>
  isExpr(code) ? partsOf(code) : [...expressionsOf(code), ...(code.kind === "call" ? [] : blocksOf(code).flat())];

export const bodyOf = ({ body }: Define | Procedure): readonly Code[] => ("kind" in body ? [body] : body);

/** The body of the definition or procedure that `code` calls. The bodies of a recursive group are children instead. */
export const calledBodyOf = (code: Code): readonly Code[] =>
  code.kind === "apply" ? [code.define.body] : code.kind === "call" ? code.procedure.body : [];

/** Every expression and statement in `holder` and in what it calls, once, with each node before its parts. */
export function allCodeIn(holder: CodeHolder): readonly Code[] {
  const found = new Set<Code>();
  const visit = (code: Code): void => {
    if (found.has(code)) return;
    found.add(code);
    calledBodyOf(code).forEach(visit);
    childrenOf(code).forEach(visit);
  };
  codeOf(holder).forEach(visit);
  return [...found];
}

/** Whether `holder`, or what it calls, reads the previous state. */
export const readsOld = (holder: CodeHolder): boolean => allCodeIn(holder).some(({ kind }) => kind === "old");

const enumerating = new WeakMap<Expr, boolean>();

/** Whether evaluating `expr` may visit the items of a domain, and so take much longer than its text suggests. */
export const enumerates = (expr: Expr): boolean =>
  cached(enumerating, expr, () =>
    allCodeIn(expr).some(
      (code) =>
        "binders" in code ||
        code.kind === "range" ||
        code.kind === "domain" ||
        (code.kind === "builtin" && code.name === "subsets"),
    ),
  );

/** Visits every statement in a list, including nested statements and the bodies of called procedures at each call. */
export function eachStatement(statements: readonly Stmt[], visit: (statement: Stmt) => void): void {
  for (const statement of statements) {
    visit(statement);
    for (const inner of blocksOf(statement)) eachStatement(inner, visit);
  }
}

/**
 * The statements in `holder` that have an assertion and the reads of ghosts on which it may depend, such as
 * `if g > 0 { assert x > 0, "…" }`.
 */
export const observingAssertionsOf = (holder: CodeHolder): readonly Code[] =>
  allCodeIn(holder).filter((code) => "isObserver" in code && allCodeIn(code).some(({ kind }) => kind === "assert"));

/** Whether `code` is a statement that can only assert, or update ghosts. */
export const observesOnly = (code: Code): boolean =>
  !isExpr(code) &&
  (code.isGhost ||
    code.isObserver ||
    code.kind === "assert" ||
    (code.kind === "assign" && code.place.root.variable.storage === "ghost"));
