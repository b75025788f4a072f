/**
 * The context shared by the parts of the formula compiler. Each kind of expression compiles its operands through it.
 */
import type { Expr } from "../../../language/ir/index.ts";
import type { Scope } from "../expressions/scope.ts";
import type { Universe } from "../states/universe.ts";
import type { Value } from "../values/values.ts";
import type { Graph } from "./graph.ts";
import type { Meter } from "./meter.ts";
import type { ExactKey } from "./sent-index.ts";
import type { TrackedState } from "./tracked-state.ts";

/** A compiled expression. The views of its scope are tracked states. */
export type Code<T = Value> = (scope: Scope) => T;

/** Set whenever the value of a local influences an evaluation. */
export interface LocalFlag {
  isRead: boolean;
}

export interface Context {
  readonly universe: Universe;
  readonly graph: Graph;
  readonly meter: Meter;
  /** The view that `old` reads. */
  readonly past: TrackedState;
  readonly exactKey: ExactKey;
  compile(expr: Expr): Code;
  /** Leaves the outermost operation to the interpreter, which evaluates the operands with their compiled code. */
  interpret(expr: Expr): Code;
  flag(local: number): LocalFlag;
}

/** The number of items that an operation on the whole value has to visit. */
export function itemCount(value: Value): number {
  if (typeof value !== "object") return 0;
  if ("size" in value) return value.size;
  return value.kind === "variant" ? 0 : value.entries.size;
}
