/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({
  Server: {
    propose: {
      command: {
        client: is.client,
        sequence: is.integer(1),
        operation: is.cases("kind", {
          get: { key: is.text },
          put: { key: is.text, value: is.any },
          cas: { key: is.text, expected: is.any, value: is.any, structural: is.optional(is.boolean, true) },
        }),
      },
    },
  },
});
