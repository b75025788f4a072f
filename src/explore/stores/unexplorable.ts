/** The error for a store, a check or a model that cannot be explored. It is not a counterexample. */
import { type CallSite, NodeError, Restart } from "../runtime/index.ts";

export class UnexplorableError extends Error {
  readonly site: CallSite | undefined;

  constructor(message: string, site?: CallSite) {
    super(message);
    this.site = site;
  }
}

/** Whether an error means that the code cannot be explored. */
export const isUnexplorable = (problem: unknown): problem is NodeError | UnexplorableError =>
  (problem instanceof NodeError && !(problem instanceof Restart)) || problem instanceof UnexplorableError;

/** Whether an error says that one step cannot be explored. The tables are still valid after it. */
export const isRefusal = (problem: unknown): boolean =>
  problem instanceof UnexplorableError || (problem instanceof NodeError && problem.reason === "io");

/** A store has state that a copy of its fields would miss. `problem` continues a sentence about the store. */
export function uncopyableStore(name: string, store: object, problem: string): UnexplorableError {
  const className: unknown = Object.getPrototypeOf(store)?.constructor?.name;
  const example = className && className !== "Object" ? `new ${className}()` : "createStore()";
  return new UnexplorableError(
    `the store \`${name}\` cannot be copied, because ${problem}. Give a function that creates the store and all of its state: \`${name}: () => ${example}\``,
  );
}
