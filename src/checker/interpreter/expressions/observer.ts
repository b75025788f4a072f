/**
 * Somebody who is told what the interpreter evaluates and executes: coverage is made of it. Nobody is there as a rule, and
 * then nothing is told.
 */
import type { Expr, Stmt } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";

export interface Observer {
  evaluated(expression: Expr, value: Value): void;
  /** This many assignments of parameters, or of the names of a `pick` or `for`, were added to a list. */
  listed?(count: number): void;
  executed(statement: Stmt): void;
  /** A `pick` that was come to has so many ways on. */
  chosen?(statement: Stmt, ways: number): void;
}
