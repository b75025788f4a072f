/** Thrown when the log exceeds the model's current bounds. The caller enlarges them and restarts the search. */

import { spanText } from "../../../base/source/index.ts";
import {
  type Failure,
  isEvaluatorLimit,
  type Machine,
  type Refusal,
  type State,
} from "../../../checker/interpreter/index.ts";
import { declaredSizeOf, placeKey, type Type } from "../../../language/ir/index.ts";
import type { OpenModel } from "../../matching/index.ts";
import { exceededSizeText } from "../sizes/exceeded-size.ts";
import { endText, ruleText } from "../sizes/sized-types.ts";
import type { ModelSource } from "../witness/instance.ts";

const exceededEnd = ({ exceeded, excessiveValue }: Failure): "low" | "high" =>
  exceeded?.kind === "int" && excessiveValue !== undefined && excessiveValue < exceeded.low ? "low" : "high";

/** Identifies an error across sizes. Different types with equal limits have the same message. */
export function errorKey({ message, exceeded }: Pick<Failure, "message" | "exceeded">): string {
  const declared = exceeded && declaredSizeOf(exceeded);
  return declared ? `${placeKey(declared.declaration)} ${message}` : message;
}

export class OutOfBounds extends Error {
  override readonly name = "OutOfBounds";
  readonly failure: Failure;
  /** Whether a logged event needs the value. Unlogged steps could go on forever. */
  readonly isLogged: boolean;

  constructor(failure: Failure, isLogged = true) {
    super(failure.message);
    this.isLogged = isLogged;
    this.failure = failure;
  }

  get type(): Type | undefined {
    return this.failure.exceeded;
  }

  /** The magnitude of the integer that a logged event needs. */
  get needed(): number | undefined {
    const value = this.failure.excessiveValue;
    return this.isLogged && value !== undefined ? Math.abs(value) : undefined;
  }

  /** The end of the range that was exceeded. */
  get end(): "low" | "high" {
    return exceededEnd(this.failure);
  }

  /** The end of the range, or the capacity, that was exceeded. */
  get limit(): number | undefined {
    const { exceeded, limit } = this.failure;
    if (exceeded?.kind === "int") return this.end === "low" ? Math.abs(exceeded.low) : exceeded.high;
    return limit;
  }
}

/**
 * Throws `OutOfBounds` if a step failed on a range or capacity. `genuineErrors` holds the keys of errors that are
 * known not to be caused by a bound.
 */
export function checkBounds(refusals: readonly Refusal[], genuineErrors: ReadonlySet<string>, isLogged = true): void {
  for (const { failure } of refusals)
    if (failure && isBoundsError(failure, genuineErrors)) throw new OutOfBounds(failure, isLogged);
}

/**
 * Throws `OutOfBounds` if a property failed on a range or capacity, such as that of a typed `fold`. A missing key does
 * not count: `forall i in Slot: log[i + 1] = None` fails with any bound.
 */
export function checkBoundsOfProperty(failure: Failure, genuineErrors: ReadonlySet<string>): void {
  if (failure.exceeded && failure.rule !== "missing" && isBoundsError(failure, genuineErrors))
    throw new OutOfBounds(failure);
}

const isNumber = (text: string): boolean => /^-?[\d_]+$/.test(text);

/**
 * Whether a value has passed an end of its range that is no size, as a balance of type `0..Max` does at -1. That holds
 * for the number in `-100..Max` and `-Max..0` too. Of two numbers, it holds only for a lower one that is not negative.
 */
export function breaksRule(failure: Failure): boolean {
  const type = failure.exceeded;
  if (type?.kind !== "int") return false;
  const [isLowNumber, isHighNumber] = [isNumber(endText(type, "low")), isNumber(endText(type))];
  return exceededEnd(failure) === "low"
    ? isLowNumber && (!isHighNumber || type.low >= 0)
    : isHighNumber && !isLowNumber && type.high <= 0;
}

/** Whether a value exceeds a declared type at an end that is not known to be a rule. */
export const exceedsSize = (failure: Failure, model: OpenModel): boolean =>
  failure.exceeded !== undefined &&
  declaredSizeOf(failure.exceeded) !== undefined &&
  !breaksRule(failure) &&
  !breaksDeclaredRule(failure, model);

/** The reason why a run with a failure that `exceedsSize` is undecided. */
export const overflowText = (source: ModelSource, failure: Failure): string =>
  exceededSizeText(source, failure.exceeded!, exceededEnd(failure));

/** Whether a value exceeds a type that the user's `grow` does not enlarge. */
export const breaksDeclaredRule = (failure: Failure, model: OpenModel): boolean =>
  failure.exceeded !== undefined &&
  declaredSizeOf(failure.exceeded) !== undefined &&
  model.isRule?.(failure.exceeded, exceededEnd(failure)) === true;

export function isBoundsError(failure: Failure, genuineErrors: ReadonlySet<string>): boolean {
  const { rule, exceeded } = failure;
  if (
    (genuineErrors.size > 0 && genuineErrors.has(errorKey(failure))) ||
    isEvaluatorLimit(failure) ||
    breaksRule(failure)
  )
    return false;
  return rule === "range" || rule === "capacity" || exceeded !== undefined;
}

/** Thrown if the search is to be repeated with the same bounds, because `ChoiceHints` has changed. */
export class NewHints extends OutOfBounds {
  constructor(span: Failure["span"]) {
    super({ kind: "error", rule: "range", message: "a choice needs a value that was not tried", span, values: [] });
  }
}

/** Thrown if the model has no initial state with the log's constants. */
export class NoInitialState extends Error {
  override readonly name = "NoInitialState";
  readonly failure: Failure | undefined;

  constructor(failure: Failure | undefined, otherwise = "no state satisfies `initially`") {
    super(failure?.message ?? otherwise);
    this.failure = failure;
  }

  /** Describes the limit of the evaluator that is the cause, if one is. */
  get limit(): string | undefined {
    if (!this.failure || !isEvaluatorLimit(this.failure)) return undefined;
    return `the initial state cannot be built at \`${spanText(this.failure.span)}\`: ${this.message}; give ids a symmetric type`;
  }
}

/** Returns the model's initial states. Throws if there are none, or if a bound is too small for them. */
export function initialStatesInBounds(
  machine: Pick<Machine, "initialStates">,
  genuineErrors: ReadonlySet<string>,
): readonly State[] {
  const { states, failures } = machine.initialStates();
  const outgrown = failures.find((failure) => isBoundsError(failure, genuineErrors));
  if (outgrown) throw new OutOfBounds(outgrown, false);
  if (states.length === 0) throw new NoInitialState(failures[0]);
  return states;
}

/** Describes a value that exceeds a type which `grow` does not enlarge. Undefined for any other failure. */
export const brokenRuleText = (failure: Failure | undefined, model: OpenModel): string | undefined =>
  failure && breaksDeclaredRule(failure, model) ? `${failure.message}; ${ruleText(failure.exceeded!)}` : undefined;
