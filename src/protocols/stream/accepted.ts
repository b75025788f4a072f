/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is, me) => {
  // Sums must stay exact, so no single value may use up the safe integers.
  const event = { time: is.integer(0, 1e15), key: is.text, value: is.optional(is.integer(1, 1e12)) };
  const predicate = { field: is.oneOf(Object.keys(event)), relation: is.text, operand: is.scalar };
  return {
    Source: {
      append: { producer: is.optional(is.scalar), sequence: is.optional(is.integer()), events: is.list(event) },
      match: { first: is.integer(), predicate },
    },
    Coordinator: { merge: { selected: is.list(is.oneOf(me.nodes.Source)) } },
    Operator: { fetch: { first: is.integer(), skip: is.optional(is.integer()) } },
  };
};
