/** Variants of a model with unlimited duplication, whose copies can fill a network of any capacity. */
import { literalOf } from "./builders.ts";
import { isResettable } from "./connections.ts";
import type { Action, Model, Network } from "./model.ts";

export const hasUnlimitedDuplication = ({ networks }: Model): boolean =>
  networks.some(({ sendsInSlack }) => sendsInSlack !== undefined);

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

/** The model that duplicates nothing. It has no properties, since some may need a duplicate. */
export const withoutDuplicates = (model: Model): Model => ({
  ...model,
  actions: model.actions.map(
    (action): Action => (action.kind === "duplication" ? { ...action, guard: literalOf(false, action.span) } : action),
  ),
  properties: [],
  behaviours: { ...model.behaviours, properties: [], timelock: undefined },
});

/**
 * The model with room for each of `copies` duplicates to repeat all messages. It lacks the claims that something can happen,
 * which may need more duplicates.
 */
export const withRoomForCopies = (model: Model, copies: number): Model => ({
  ...model,
  networks: model.networks.map(
    (network): Network =>
      canOverflowWithCopies(network) ? { ...network, capacity: network.capacity! * (copies + 1) + copies } : network,
  ),
  properties: model.properties.filter(({ kind }) => kind !== "reachable"),
  behaviours: {
    ...model.behaviours,
    properties: model.behaviours.properties.filter(({ kind }) => kind !== "possible"),
  },
});
