/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => ({
  Coordinator: {
    transact: {
      sequence: is.optional(is.integer()),
      get: is.optional(is.list(is.text)),
      expect: is.optional(is.table(is.any)),
      // The coordinator itself refuses invalid conditions.
      where: is.optional(is.any),
      put: is.optional(is.table(is.any)),
      add: is.optional(is.table(is.number)),
    },
  },
  Store: { inquiry: { coordinator: is.oneOf(me.nodes.Coordinator) } },
});
