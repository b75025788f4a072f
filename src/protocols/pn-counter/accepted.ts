/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const sequence = is.optional(is.integer());
  // Counts must stay exact, so no single update may use up the safe integers.
  const update = { sequence, amount: is.integer(-1e12, 1e12) };
  return { Replica: { increment: update, decrement: update, read: { sequence }, send: { peer: is.oneOf(me.peers) } } };
};
