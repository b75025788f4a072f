/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const common = { client: is.optional(is.client), sequence: is.optional(is.integer()), key: is.scalar };
  return {
    Primary: {
      request: is.cases("kind", {
        get: common,
        put: { ...common, value: is.any },
        cas: { ...common, expected: is.any, value: is.any, structural: is.optional(is.boolean, true) },
      }),
      pull: { peer: is.oneOf(me.peers) },
    },
  };
};
