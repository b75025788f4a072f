/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const get = { number: is.optional(is.integer()), key: is.scalar, replica: is.oneOf(me.nodes.Replica) };
  return {
    Session: { get, put: { ...get, value: is.any } },
    Replica: { gossip: { peer: is.oneOf(me.peers) }, serve: { session: is.oneOf(me.nodes.Session) } },
  };
};
