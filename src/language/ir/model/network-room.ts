/** The room in the networks of a model with duplicates. `environment/duplicates.ts` decides how much they get. */
import type { Action, Model, Network, Variable } from "./model.ts";

/** Whether each duplicate in the network has a mark, and so takes no room. Without a capacity, marks would have no effect. */
export const marksDuplicates = ({ needsMarks, capacity }: Network): boolean =>
  needsMarks === true && capacity !== undefined;

/** Whether a step can change only marks: it receives a duplicate, and sends the same message again. */
export const mayChangeOnlyMarks = ({ networks }: Model, { receives }: Action): boolean =>
  receives !== undefined && marksDuplicates(networks[receives.message.network]!);

/** Whether this is the hidden variable that counts duplicates. Like a mark, it makes no difference to stuttering. */
export const countsDuplicates = ({ role, name }: Variable): boolean => role === "budget" && name === "duplications";

/** The number of envelopes without a mark at which a send overflows. Undefined if there is no limit. */
export function roomOf({ capacity, extraCapacities, needsMarks, maxDuplicates }: Network): number | undefined {
  if (capacity === undefined || extraCapacities === undefined) return capacity;
  return capacity * (1 + extraCapacities) + (needsMarks ? 0 : maxDuplicates);
}

/** Whether the network can hold more messages than its declared capacity, apart from duplicates. */
export const hasExtraRoom = (network: Network): boolean => roomOf(network) !== network.capacity;

/** Whether a duplicate can be refused because a network is beyond its declared capacity. */
export const duplicatesWaitForRoom = ({ actions }: Model): boolean => actions.some(({ waitsForRoom }) => waitsForRoom);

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

/** Like `allowingDuplicates`, with further room for the messages that these duplicates cause. */
export function allowingDuplicatesAndReplies(model: Model, count: number): Model {
  const allowing = allowingDuplicates(model, count);
  if (allowing === model) return model;
  const grown = (one: Network): Network =>
    one.extraCapacities === undefined ? one : { ...one, extraCapacities: one.extraCapacities + count };
  return { ...allowing, networks: allowing.networks.map(grown) };
}
