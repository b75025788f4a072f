/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  const common = { client: is.client, sequence: is.integer(1), key: is.text };
  return {
    Replica: {
      request: {
        request: is.cases("kind", {
          get: common,
          put: { ...common, value: is.any },
          cas: { ...common, expected: is.any, value: is.any, structural: is.optional(is.boolean, true) },
        }),
      },
      suspect: { peer: is.oneOf(me.peers) },
    },
  };
};
