/**
 * Where an expression is evaluated: the state that it reads, the state before the step (`old`), who `self` is, what the
 * names stand for, and in a round what was received. Names are unique in a model, so one table holds them all.
 *
 * A scope also carries the evaluator, because the language is recursive: expressions consist of expressions, and `enabled`
 * even runs actions. A form of expression evaluates its parts with `evaluate` from here, and imports no other form.
 */
import type { Define, Expr, Message } from "../../../language/ir/index.ts";
import type { View } from "../states/state.ts";
import type { Universe } from "../states/universe.ts";
import type { Value } from "../values/values.ts";
import type { Observer } from "./observer.ts";

/**
 * What evaluates the expressions of a model. Scopes hand it on to those that are made from them; where something is
 * different for a while, they get a changed copy.
 */
export interface Evaluator {
  readonly universe: Universe;
  /** Knows every form of expression: `evaluate.ts`. */
  readonly compute: (expr: Expr, scope: Scope) => Value;
  readonly observer: Observer | undefined;
  /** Whether something is tried out that does not happen. */
  readonly isTrial: boolean;
  /** Whether a failure is being explained: what fails meanwhile is not, or explaining would never end. */
  readonly isExplaining: boolean;
}

/** Values of defines in one state, by the member that they are about and their arguments. */
export type Memo = Map<Define, Map<string, Value>>;

type Parts = Partial<Pick<Scope, "before" | "self" | "locals" | "inboxes" | "memo" | "pastMemo">>;

export class Scope {
  readonly evaluator: Evaluator;
  readonly universe: Universe;
  readonly view: View;
  readonly before: View | undefined;
  readonly self: string | undefined;
  readonly locals: Map<number, Value>;
  /** In a round: what `self` has received of each message. */
  readonly inboxes: ReadonlyMap<Message, Value> | undefined;
  /** What is known of `view`, if it does not change. */
  readonly memo: Memo | undefined;
  /** What is known of `before`. */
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

  /** The same place, seen by another member. */
  as(self: string | undefined): Scope {
    if (self === this.self) return this;
    const { before, locals, inboxes, memo, pastMemo } = this;
    return new Scope(this.evaluator, this.view, { before, self, locals, inboxes, memo, pastMemo });
  }

  /** The same place, with a copy of the table of names: what is bound there stays bound. */
  withOwnLocals(): Scope {
    const { before, self, inboxes, memo, pastMemo } = this;
    const locals = new Map(this.locals);
    return new Scope(this.evaluator, this.view, { before, self, locals, inboxes, memo, pastMemo });
  }

  /** The state before the step. Outside of steps that is the state itself. */
  past(): Scope {
    if (!this.before) return this;
    const { self, locals, inboxes, pastMemo } = this;
    return new Scope(this.evaluator, this.before, { self, locals, inboxes, memo: pastMemo });
  }
}

/** The value of an expression; throws a `ModelFailure` where the model is at fault. */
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
