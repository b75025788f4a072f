/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => {
  const sequence = is.optional(is.integer());
  return {
    Gateway: {
      // The gateway itself refuses an invalid operation or size.
      request: {
        session: is.text,
        sequence: is.integer(),
        user: is.optional(is.nullable(is.name)),
        operation: is.optional(is.any),
      },
      resize: { sequence, size: is.number },
      setAccess: { sequence, user: is.nullable(is.name), isAllowed: is.boolean },
      inspect: { sequence },
    },
  };
};
