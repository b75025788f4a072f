/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const sequence = is.optional(is.integer());
  const change = { replica: is.oneOf(me.nodes.Replica) };
  return { Coordinator: { read: { sequence }, write: { sequence, value: is.any }, join: change, leave: change } };
};
