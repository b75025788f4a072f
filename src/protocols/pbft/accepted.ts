/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({
  Client: {
    invoke: {
      client: is.client,
      timestamp: is.integer(),
      operation: is.cases("kind", {
        get: { key: is.text },
        put: { key: is.text, value: is.any },
        cas: { key: is.text, expected: is.optional(is.any), value: is.any, structural: is.optional(is.boolean, true) },
      }),
    },
  },
});
