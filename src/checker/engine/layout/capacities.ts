/**
 * Capacities of buffers whose size no type bounds, such as the choices of a branch or the rows of a loop. The required
 * size is known only at run time. When a buffer is too small, the engine reports a capacity overflow (`crowded`) with
 * its id, and the model is recompiled with a larger capacity. A network's estimated slot count works the same way.
 * Capacity ids number the networks first, then these buffers.
 */
import type { Model } from "../../../language/ir/index.ts";

/** The initial capacities. */
const initialCapacities = {
  /** The number of choice points in one branch. */
  choices: 128,
  /** The number of assignments that a loop collects before it starts. */
  rows: 2 ** 12,
  /** The number of distinct outcomes of a loop with choices, while its orders are compared. */
  ways: 128,
  /** The number of items in a set or sequence whose type has no maximum size. */
  items: 64,
} as const;

export type CapacityName = keyof typeof initialCapacities;
export type Capacities = Readonly<Record<CapacityName, number>>;

/** Reports that the capacity with this id overflowed. The model must be laid out again with a larger one. */
export interface CapacityOverflow {
  readonly kind: "crowded";
  readonly crowded: number;
}

const names = Object.keys(initialCapacities) as CapacityName[];

/** `given` holds overrides, by capacity id. */
export function makeCapacities(model: Model, given: readonly (number | undefined)[]): Capacities {
  const entries = names.map((name, at) => [name, given[model.networks.length + at] ?? initialCapacities[name]]);
  return Object.fromEntries(entries) as Capacities;
}

/** Returns the capacities in id order, without the networks. */
export const capacityList = (capacities: Capacities): readonly number[] => names.map((name) => capacities[name]);

/** Returns the id of a capacity. */
export const capacityId = (model: Model, name: CapacityName): number => model.networks.length + names.indexOf(name);
