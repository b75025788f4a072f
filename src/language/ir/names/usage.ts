/** What a define's body touches: noted while it is lowered, and judged wherever the define is used. */
import type { Variable } from "../model/model.ts";

export interface Usage {
  ghosts: boolean;
  inFlight: boolean;
  /** The first field or task that is not `shared`, of the process that it is about. */
  ownPrivate?: Variable;
  /** … of other processes. */
  otherPrivate?: Variable;
  old: boolean;
  temporal: boolean;
  /** It says what can be reached. */
  reaching: boolean;
  readonly variables: Set<Variable>;
}

export const noUsage = (): Usage => ({
  ghosts: false,
  inFlight: false,
  old: false,
  temporal: false,
  reaching: false,
  variables: new Set(),
});

/** The first field among `reads`, else the first task: reading a field is an error, reading a task is only deprecated. */
export const worstPrivate = (...reads: readonly (Variable | undefined)[]): Variable | undefined =>
  reads.find((one) => one && one.role !== "control") ?? reads.find(Boolean);
