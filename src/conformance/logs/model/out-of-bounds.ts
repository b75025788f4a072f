/** Thrown when the log exceeds the model's current bounds. The caller enlarges them and restarts the search. */
import type { Failure, Machine, Refusal, State } from "../../../checker/interpreter/index.ts";

export class OutOfBounds extends Error {
  override readonly name = "OutOfBounds";
  readonly failure: Failure;
  /**
   * Whether a logged event needs the value. Only then is a type widened: an initial value that does not fit is an error,
   * and unlogged steps could go on forever.
   */
  readonly isLogged: boolean;

  constructor(failure: Failure, isLogged = true) {
    super(failure.message);
    this.isLogged = isLogged;
    this.failure = failure;
  }

  /** The end of the range that was exceeded. */
  get end(): "low" | "high" {
    const { exceeded } = this.failure;
    const value = Number(/(-?\d+)(?:, outside| is not a key)/.exec(this.message)?.[1]);
    return exceeded?.kind === "int" && value < exceeded.low ? "low" : "high";
  }

  /** The end of the range, or the capacity, that was exceeded. */
  get limit(): number | undefined {
    const { exceeded } = this.failure;
    if (exceeded?.kind === "int") return this.end === "low" ? Math.abs(exceeded.low) : exceeded.high;
    const found = /outside -?\d+\.\.(-?\d+)|capacity of (\d+)/.exec(this.message);
    return found ? Number(found[1] ?? found[2]) : undefined;
  }
}

/**
 * Throws `OutOfBounds` if a step failed on a range or capacity. `genuineErrors` holds the messages of errors that are
 * known not to be caused by a bound.
 */
export function checkBounds(refusals: readonly Refusal[], genuineErrors: ReadonlySet<string>, isLogged = true): void {
  for (const { failure } of refusals)
    if (failure && isBoundsError(failure, genuineErrors)) throw new OutOfBounds(failure, isLogged);
}

export const isBoundsError = ({ rule, message, exceeded }: Failure, genuineErrors: ReadonlySet<string>): boolean =>
  (rule === "range" || rule === "capacity" || exceeded !== undefined) && !genuineErrors.has(message);

/** Thrown if the model has no initial state with the log's constants. */
export class NoInitialState extends Error {
  override readonly name = "NoInitialState";
  readonly failure: Failure | undefined;

  constructor(failure: Failure | undefined, otherwise = "no state satisfies `initially`") {
    super(failure?.message ?? otherwise);
    this.failure = failure;
  }
}

/** Returns the model's initial states. Throws if there are none, or if a bound is too small for them. */
export function initialStatesInBounds(machine: Machine, genuineErrors: ReadonlySet<string>): readonly State[] {
  const { states, failures } = machine.initialStates();
  const outgrown = failures.find((failure) => isBoundsError(failure, genuineErrors));
  if (outgrown) throw new OutOfBounds(outgrown, false);
  if (states.length === 0) throw new NoInitialState(failures[0]);
  return states;
}
