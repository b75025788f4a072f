/**
 * What all of one lowering shares: the mistakes found so far, fresh numbers, checks that have to wait, and the way to lower
 * an expression of any form.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { Expr, Local } from "../model/model.ts";
import { compatible } from "../model/relations.ts";
import { never, type Type } from "../model/types.ts";
import { Reporter } from "../program/reporter.ts";
import type { LoweringListener } from "./listener.ts";
import type { Scope } from "./scope.ts";

/** Gives an expression of any form its type; `expected` is what its surroundings would like it to be. */
type LowerExpression = (context: Context, scope: Scope, node: Expression, expected?: Type) => Expr;

export class Context extends Reporter {
  /** Carried along, so that a form of expression lowers its parts, which are of any form, without importing all forms. */
  readonly lowerExpression: LowerExpression;
  /** Whether sets may be larger than what a word of bits holds: yes where states are never packed. */
  readonly largeSets: boolean;
  readonly listener: LoweringListener | undefined;
  private readonly postponed: (() => void)[] = [];
  private locals = 0;
  private numbers = 0;

  constructor(lowerExpression: LowerExpression, largeSets: boolean, listener?: LoweringListener) {
    super();
    this.lowerExpression = lowerExpression;
    this.largeSets = largeSets;
    this.listener = listener;
  }

  /** Whether the types are compatible, where values of both do meet. */
  fits(one: Type, other: Type): boolean {
    if (!compatible(one, other)) return false;
    this.listener?.met(one, other);
    return true;
  }

  /** A field or a case, with its place if somebody listens. */
  placed<Part>(part: Part, span: Span): Part {
    return this.listener ? { ...part, span } : part;
  }

  local(name: string, type: Type): Local {
    return { id: this.locals++, name, type };
  }

  number(): number {
    return this.numbers++;
  }

  /** Postpones a check until everything is declared and lowered. */
  later(check: () => void): void {
    this.postponed.push(check);
  }

  runPostponed(): void {
    for (let check = this.postponed.shift(); check; check = this.postponed.shift()) check();
  }

  /** Stands for an expression that could not be understood: its type fits everywhere, so that one mistake is told once. */
  poison(span: Span): Expr {
    return { kind: "literal", value: false, type: never, span };
  }
}
