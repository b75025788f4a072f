/**
 * Records what the body of a definition reads and uses. It is collected during lowering and checked at each call site.
 */
import type { Variable } from "../model/model.ts";

export interface Usage {
  ghosts: boolean;
  inFlight: boolean;
  /** Whether it queries a fault that the model has, as `up(p)` does. */
  faults: boolean;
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
  faults: false,
  old: false,
  temporal: false,
  reaching: false,
  variables: new Set(),
});

/** Adds what a called definition uses. `isOnOther` says that it is called on another process. */
export function addUsage(caller: Usage, called: Usage, isOnOther: boolean): void {
  caller.ghosts ||= called.ghosts;
  caller.inFlight ||= called.inFlight;
  caller.faults ||= called.faults;
  caller.old ||= called.old;
  caller.temporal ||= called.temporal;
  caller.reaching ||= called.reaching;
  caller.otherPrivate ??= called.otherPrivate ?? (isOnOther ? called.ownPrivate : undefined);
  if (!isOnOther) caller.ownPrivate ??= called.ownPrivate;
  for (const variable of called.variables) caller.variables.add(variable);
}
