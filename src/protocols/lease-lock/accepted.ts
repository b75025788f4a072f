/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({
  Client: {
    access: { token: is.integer(), sequence: is.optional(is.integer(1)), value: is.optional(is.nullable(is.number)) },
    release: { token: is.integer() },
  },
});
