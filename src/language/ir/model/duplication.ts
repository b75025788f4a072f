/** Variants of a model with duplication, whose copies take up room in a network, and can fill it if they are unlimited. */
import { literalOf } from "./builders.ts";
import { isResettable } from "./connections.ts";
import type { Action, Model, Network } from "./model.ts";

export const hasUnlimitedDuplication = ({ networks, faults }: Model): boolean =>
  networks.some(({ sendsInSlack }) => sendsInSlack !== undefined) &&
  faults.some(({ kind, total }) => kind === "duplication" && total === undefined);

/** Whether duplicates, or the replies to them, can pile up in the network until that is a model error. */
export const canOverflowWithCopies = (network: Network): boolean =>
  isResettable(network) && network.capacity !== undefined && network.overflow === "error";

/**
 * The model in which such networks cut a step that does not fit. Sends may use the slack, so that a duplicate in flight
 * does not keep any run of the model from going on.
 */
export const withCapacitiesAsBounds = (model: Model): Model => ({
  ...model,
  networks: model.networks.map(
    (network): Network =>
      canOverflowWithCopies(network)
        ? { ...network, overflow: "bound", sendsInSlack: network.sendsInSlack && "all" }
        : network,
  ),
});

/** Whether a waiting duplicate can take the room of a message, which is then blocked, dropped or cut without an error. */
export const canDisplaceSends = (network: Network): boolean =>
  isResettable(network) && network.slack > 0 && network.overflow !== "error" && network.sendsInSlack !== "all";

/**
 * The model in which a waiting duplicate displaces no send. At capacity 1, a `Write` fits beside a `Job` that may be a
 * duplicate, but not beside another `Write` that cannot be one. A network that would block or fail cuts the step instead:
 * with this room, which the user has not chosen, that must cause no deadlock or error.
 */
export function withSharedSlack(model: Model): Model {
  const copied = model.faults.flatMap(({ kind, of }) => (kind === "duplication" ? of : []));
  const networks = model.networks.map((network): Network => {
    if (!isResettable(network) || network.capacity === undefined) return network;
    const overflow = network.overflow === "drop" ? "drop" : "bound";
    return { ...network, overflow, ...(network.slack > 0 && { copied }) };
  });
  return { ...model, networks };
}

/**
 * The model in which a step may reuse the slot of a duplicate, as under unlimited duplication. On the network `received`,
 * whose duplicate the step handles, every send may use that slot.
 */
export const withReplacingSends = (model: Model, received?: number): Model => ({
  ...model,
  networks: model.networks.map(
    (network): Network =>
      network.slack > 0 && isResettable(network)
        ? { ...network, slack: 1, sendsInSlack: network.id === received ? "all" : "replacing" }
        : network,
  ),
});

/** The variants of the model whose runs a check can report, starting with the model itself. */
export const variantsForDuplicates = (model: Model): readonly Model[] => [
  model,
  ...(hasUnlimitedDuplication(model) ? [withCapacitiesAsBounds(model)] : []),
  ...(model.networks.some(canDisplaceSends) ? [withSharedSlack(model)] : []),
];

export const withoutDuplicates = (model: Model): Model => ({
  ...model,
  actions: model.actions.map(
    (action): Action => (action.kind === "duplication" ? { ...action, guard: literalOf(false, action.span) } : action),
  ),
});

/** The model with room for each of `copies` duplicates to repeat all messages. */
export const withRoomForCopies = (model: Model, copies: number): Model => ({
  ...model,
  networks: model.networks.map(
    (network): Network =>
      canOverflowWithCopies(network) ? { ...network, capacity: network.capacity! * (copies + 1) + copies } : network,
  ),
});
