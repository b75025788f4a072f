/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const vector = is.optional(is.table(is.integer()));
  const change = { base: vector, content: is.any };
  return {
    Site: {
      update: change,
      reconcile: change,
      order: { event: is.integer(), clock: vector },
      send: { peer: is.oneOf(me.peers) },
    },
  };
};
