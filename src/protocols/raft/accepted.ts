/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => ({
  Server: {
    clientRequest: {
      value: {
        client: is.client,
        sequence: is.integer(),
        operation: is.cases("kind", {
          get: { key: is.text },
          put: { key: is.text, value: is.any },
          cas: { key: is.text, expected: is.any, value: is.any, structural: is.optional(is.boolean, true) },
        }),
      },
    },
    requestVote: { peer: is.oneOf(me.peers) },
    appendEntries: { follower: is.oneOf(me.peers) },
  },
});
