/** Durations in milliseconds, derived from the model's parameters. */
import type { NodeContext } from "lockstep";

const tick = 600;

/** The lease term on the service's clock. */
export const leaseOf = ({ parameters }: Pick<NodeContext, "parameters">): number => parameters.Lease * tick;

/** The lease term on the client's clock, shortened by the allowance for clock drift (Gray and Cheriton, §3.1). */
export const termOf = ({ parameters }: Pick<NodeContext, "parameters">): number =>
  (parameters.Lease - parameters.Margin) * tick;

/** The interval between requests. It is short enough to tolerate one lost renewal. */
export const intervalOf = (me: Pick<NodeContext, "parameters">): number => termOf(me) / 3;
