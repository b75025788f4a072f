/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({
  General: { begin: { order: is.optional(is.oneOf(["Attack", "Retreat"])) } },
});
