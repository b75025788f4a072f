/**
 * The context in which an expression is evaluated: the current state, the state before the step (`old`), `self`, the
 * locals, and in a round, the inboxes. Local ids are unique within a model, so one table holds them all.
 *
 * A scope also carries the evaluator, because evaluation is recursive, and `enabled` even runs actions. Each kind of
 * expression evaluates its operands with the `evaluate` of this file, which avoids import cycles.
 */
import type { Binder, Define, Expr, Message, Stmt, TrialSlice } from "../../../language/ir/index.ts";
import type { Branch, Flow, View } from "../states/state.ts";
import type { Universe } from "../states/universe.ts";
import type { MapOrBag, Value } from "../values/values.ts";
import type { Observer } from "./observer.ts";

/**
 * Evaluates the expressions of a model. Derived scopes share it. To change a setting temporarily, create a scope with a
 * modified copy.
 */
export interface Evaluator {
  readonly universe: Universe;
  /** Evaluates any kind of expression. It is implemented in `evaluate.ts`. */
  readonly compute: (expr: Expr, scope: Scope) => Value;
  readonly observer: Observer | undefined;
  /** Whether actions are only being tried, as for `enabled`, rather than taken. */
  readonly isTrial: boolean;
  /** Set while a body is tried without its bounds. */
  readonly cutTrial?: TrialSlice | undefined;
  /** Whether a failure is being explained. Nested failures are not explained, which prevents infinite recursion. */
  readonly isExplaining: boolean;
  /** Returns the values that replace the domain of a binder, if any do. */
  readonly candidates?: ((binder: Binder, scope: Scope) => readonly Value[] | undefined) | undefined;
  /**
   * In a model with sampling: the random numbers for this state, whether a range was sampled, and whether a sample may
   * have missed its only steps.
   */
  readonly draw?: { readonly randoms: readonly number[]; isSampled: boolean; mayMissSteps: boolean };
  /** Present if values may contain unknowns. Stored values are not checked then, nor is the order of loops. */
  readonly symbolic?: SymbolicHooks;
  /** Called before a statement is executed. */
  readonly onExecute?: ((statement: Stmt, scope: Scope) => void) | undefined;
}

/** The places outside `compute` in which symbolic execution differs. It is implemented in `symbolic/execution.ts`. */
export interface SymbolicHooks {
  /** Returns undefined if the statement is to be executed as usual. */
  execute(statement: Stmt, scope: Scope, branch: Branch): Flow | undefined;
  /** Called before a collection is iterated. Throws if the order of its items is unknown. */
  items(collection: Value): void;
  /** Returns the key or position under which the collection holds the item for `key`. */
  key(collection: Value, key: Value): Value;
  /** Returns the value for a symbolic key that the map does not have. */
  entry(map: MapOrBag, key: Value): Value | undefined;
}

/** Memoized values of defines in one state, keyed by `self` and the arguments. */
export type Memo = Map<Define, Map<string, Value>>;

type Parts = Partial<Pick<Scope, "before" | "self" | "locals" | "inboxes" | "memo" | "pastMemo">>;

export class Scope {
  readonly evaluator: Evaluator;
  readonly universe: Universe;
  readonly view: View;
  readonly before: View | undefined;
  readonly self: string | undefined;
  readonly locals: Map<number, Value>;
  /** In a round: the inbox of `self` for each message type. */
  readonly inboxes: ReadonlyMap<Message, Value> | undefined;
  /** The memo table of `view`. Absent if the view is mutable. */
  readonly memo: Memo | undefined;
  /** The memo table of `before`. */
  readonly pastMemo: Memo | undefined;

  constructor(evaluator: Evaluator, view: View, parts: Parts = {}) {
    this.evaluator = evaluator;
    this.universe = evaluator.universe;
    this.view = view;
    this.before = parts.before;
    this.self = parts.self;
    this.locals = parts.locals ?? new Map();
    this.inboxes = parts.inboxes;
    this.memo = parts.memo;
    this.pastMemo = parts.pastMemo;
  }

  /** Returns this scope with a different `self`. */
  as(self: string | undefined): Scope {
    if (self === this.self) return this;
    const { before, locals, inboxes, memo, pastMemo } = this;
    return new Scope(this.evaluator, this.view, { before, self, locals, inboxes, memo, pastMemo });
  }

  /** Returns this scope with a private copy of the locals, so that later bindings elsewhere do not overwrite them. */
  withOwnLocals(): Scope {
    const { before, self, inboxes, memo, pastMemo } = this;
    const locals = new Map(this.locals);
    return new Scope(this.evaluator, this.view, { before, self, locals, inboxes, memo, pastMemo });
  }

  /** Returns the scope of the state before the step, or this scope if there is no step. */
  past(): Scope {
    if (!this.before) return this;
    const { self, locals, inboxes, pastMemo } = this;
    return new Scope(this.evaluator, this.before, { self, locals, inboxes, memo: pastMemo });
  }
}

/** Evaluates an expression. Throws a `ModelFailure` on a model error. */
export function evaluate(expr: Expr, scope: Scope): Value {
  const { evaluator } = scope;
  const value = evaluator.compute(expr, scope);
  evaluator.observer?.evaluated(expr, value);
  return value;
}

export function holds(expr: Expr, scope: Scope): boolean {
  return evaluate(expr, scope) as boolean;
}

export function evaluateNumber(expr: Expr, scope: Scope): number {
  return evaluate(expr, scope) as number;
}
