/** How long things last, in milliseconds, from the model's parameters. */
import type { Me } from "lockstep";

const tick = 600;

/** On the service's clock. */
export const leaseOf = ({ parameters }: Pick<Me, "parameters">): number => parameters.Lease * tick;

/** On the client's: shorter by the allowance for clocks (Gray and Cheriton, §3.1). */
export const termOf = ({ parameters }: Pick<Me, "parameters">): number => (parameters.Lease - parameters.Margin) * tick;

/** Between two requests: one renewal may be lost. */
export const intervalOf = (me: Pick<Me, "parameters">): number => termOf(me) / 3;
