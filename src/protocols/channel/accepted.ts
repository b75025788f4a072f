/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const id = is.optional(is.scalar);
  const node = is.oneOf(me.nodes.Node);
  return {
    Node: {
      post: { id, target: node, text: is.any },
      progress: { id, target: node },
      inbox: { id, first: is.optional(is.integer()) },
      replay: { id, peer: node, renumber: is.optional(is.boolean, false) },
    },
  };
};
