/**
 * Records what the body of a definition reads and uses. It is collected during lowering and checked at each call site.
 */
import type { Variable } from "../model/model.ts";

export interface Usage {
  ghosts: boolean;
  inFlight: boolean;
  /** The first non-`shared` field or task that it reads from its own process. */
  ownPrivate?: Variable;
  /** The first non-`shared` field or task that it reads from another process. */
  otherPrivate?: Variable;
  old: boolean;
  temporal: boolean;
  /** Whether it uses `canReach`. */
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

/**
 * The first field in `reads`, or else the first task. Reading a private field is an error, while reading a task is only
 * deprecated.
 */
export const worstPrivate = (...reads: readonly (Variable | undefined)[]): Variable | undefined =>
  reads.find((one) => one && one.role !== "control") ?? reads.find(Boolean);
