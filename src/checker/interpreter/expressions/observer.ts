/** An optional listener for what the interpreter evaluates and executes. It is used to measure coverage and work. */
import type { Expr, Message, Stmt } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";

export interface Observer {
  evaluated(expression: Expr, value: Value): void;
  /** Called when `count` assignments of parameters, or of the binders of a `pick` or `for`, are enumerated. */
  listed?(count: number): void;
  executed(statement: Stmt): void;
  /**
   * Called before work that the other methods do not see: building a large collection, or trying a loop in other orders.
   * `amount` estimates it, in evaluated expressions.
   */
  working?(amount: number): void;
  /** Called when a `pick` is reached, with its number of alternatives. */
  chosen?(statement: Stmt, alternatives: number): void;
  /** Called before a message is sent, whether or not the network has room for it. */
  sending?(message: Message, from: string, receivers: readonly string[]): void;
}
