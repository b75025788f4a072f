/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => ({
  Node: { watch: { known: is.optional(is.list(is.oneOf(me.nodes.Node))) } },
});
