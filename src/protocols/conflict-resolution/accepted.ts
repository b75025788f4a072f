/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const read = { sequence: is.optional(is.integer()), seen: is.optional(is.table(is.integer())) };
  return { Replica: { read, write: { ...read, value: is.any }, send: { peer: is.oneOf(me.peers) } } };
};
