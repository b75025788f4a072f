/** Names the one property that `conform` cannot check in a long run. The log already uses the model's names. */

/** @type {import("lockstep").Mapping} */
export const mapping = {
  properties: { ReplicatedLog: { ignore: "the refinement takes too many evaluations at the size of this log" } },
};
