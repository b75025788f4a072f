/**
 * Model errors and failed assertions. Inside the interpreter they are thrown, so that evaluation remains a plain
 * function from expressions to values. At its boundary they are caught, and become the `Failure` of an expansion or an
 * evaluation.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";
import type { Failure } from "./steps.ts";

/** The exception that carries a model error or a failed assertion. */
export class ModelFailure extends Error {
  override readonly name = "ModelFailure";
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.message);
    this.failure = failure;
  }
}

type Rule = Exclude<Failure["rule"], "assertion">;

/** Throws a model error. Line breaks in quoted source text are collapsed. */
export function fail(
  rule: Rule,
  message: string,
  span: Span,
  values: Failure["values"] = [],
  cause?: Failure["cause"],
): never {
  const line = message.replace(/(?<=[([])\s*\n\s*|\s*\n\s*(?=[)\]])/g, "").replace(/\s*\n\s*/g, " ");
  throw new ModelFailure({ kind: "error", rule, message: line, span, values, ...(cause && { cause }) });
}

/** Throws the model error for more values than the evaluator can list. */
export function failToEnumerate(message: string, span: Span, values: Failure["values"] = []): never {
  fail("capacity", message, span, values, "enumeration");
}

/** Runs `compute`, and returns its value or the failure that it threw. */
export function attempt<T>(compute: () => T): { readonly value: T } | { readonly failure: Failure } {
  try {
    return { value: compute() };
  } catch (problem) {
    if (problem instanceof ModelFailure) return { failure: problem.failure };
    throw problem;
  }
}

/** A value that is shown with a failure. */
export type ShownValue = { readonly text: string; readonly value: Value; readonly type?: Type };

/** Whether the evaluator gave up on an expression that may well have a value. */
export const isEvaluatorLimit = ({ rule, cause }: Failure): boolean =>
  rule === "recursion-depth" || cause === "enumeration" || cause === "integer-overflow";

/** Whether a network or a collection is full. */
export const exceedsCapacity = ({ rule }: Failure): boolean => rule === "capacity" || rule === "overflow";
