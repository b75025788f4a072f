/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({
  Server: {
    query: { sequence: is.optional(is.integer()), key: is.scalar },
    update: {
      update: {
        client: is.client,
        sequence: is.integer(),
        key: is.scalar,
        value: is.any,
        expected: is.optional(is.any),
        structural: is.optional(is.boolean, true),
      },
    },
  },
});
