/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => {
  const job = { number: is.optional(is.nullable(is.integer()), null) };
  return {
    Master: {
      upload: { id: is.name, program: is.text, lengths: is.list(is.integer()), offset: is.integer(), text: is.text },
      describe: job,
      discard: job,
      download: { number: is.integer(), offset: is.integer() },
    },
  };
};
