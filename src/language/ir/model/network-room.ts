/** The room in the networks of a model with duplicates. `environment/duplicates.ts` decides how much they get. */
import type { Model, Network } from "./model.ts";

/** Whether each duplicate in the network has a mark, and so takes no room. Without a capacity, marks would have no effect. */
export const marksDuplicates = ({ needsMarks, capacity }: Network): boolean =>
  needsMarks === true && capacity !== undefined;

/** The number of envelopes without a mark at which a send overflows. Undefined if there is no limit. */
export function roomOf({ capacity, extraCapacities, needsMarks, maxDuplicates }: Network): number | undefined {
  if (capacity === undefined || extraCapacities === undefined) return capacity;
  return capacity * (1 + extraCapacities) + (needsMarks ? 0 : maxDuplicates);
}

/** Whether the network can hold more messages than its declared capacity, apart from duplicates. */
export const hasExtraRoom = (network: Network): boolean => roomOf(network) !== network.capacity;

/**
 * The model for following a given run with `count` duplicates. Duplication without a `total` is limited only so that a
 * search ends, and a given run needs no such limit.
 */
export function allowingDuplicates(model: Model, count: number): Model {
  const isUnlimited = model.faults.some(({ kind, total }) => kind === "duplication" && total === undefined);
  const isLimiting = ({ maxDuplicates }: Network): boolean => maxDuplicates > 0 && maxDuplicates < count;
  if (!isUnlimited || !model.networks.some(isLimiting)) return model;
  return {
    ...model,
    networks: model.networks.map((one): Network => (isLimiting(one) ? { ...one, maxDuplicates: count } : one)),
    duplicatesAtAnyLoad: true,
  };
}
