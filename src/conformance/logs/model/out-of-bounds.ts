/** The log leaves the bounds that the model has been given: they have to grow, and the search begins again. */
import type { Failure, Machine, Refusal, State } from "../../../checker/interpreter/index.ts";

export class OutOfBounds extends Error {
  override readonly name = "OutOfBounds";
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.message);
    this.failure = failure;
  }

  /** The end of the range, or the capacity, that is too small. */
  get limit(): number | undefined {
    const found = /outside -?\d+\.\.(-?\d+)|capacity of (\d+)/.exec(this.message);
    return found ? Number(found[1] ?? found[2]) : undefined;
  }
}

/** Throws when a step fails only because a bound is too small. `real`: messages of errors that no bound is to blame for. */
export function checkBounds(refusals: readonly Refusal[], real: ReadonlySet<string>): void {
  for (const { failure } of refusals) if (failure && isOfBounds(failure, real)) throw new OutOfBounds(failure);
}

const isOfBounds = ({ rule, message }: Failure, real: ReadonlySet<string>): boolean =>
  (rule === "range" || rule === "capacity") && !real.has(message);

/** No behaviour begins with the constants that the log has. */
export class NoStart extends Error {
  override readonly name = "NoStart";
  readonly failure: Failure | undefined;

  constructor(failure: Failure | undefined, otherwise = "`initially` holds in no state") {
    super(failure?.message ?? otherwise);
    this.failure = failure;
  }
}

/** Where a model starts; throws when it can't, or a bound is too small for it. */
export function initialStatesInBounds(machine: Machine, real: ReadonlySet<string>): readonly State[] {
  const { states, failures } = machine.initialStates();
  const outgrown = failures.find((failure) => isOfBounds(failure, real));
  if (outgrown) throw new OutOfBounds(outgrown);
  if (states.length === 0) throw new NoStart(failures[0]);
  return states;
}
