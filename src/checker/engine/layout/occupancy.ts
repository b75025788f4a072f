/**
 * Computes the bits and cells that each variable and network occupies in a state. The profiler uses this to explain the
 * size of a state and to count the values of each part.
 */
import { assert } from "../../../base/support/index.ts";
import type { Layout } from "./layout.ts";
import type { NetworkPlan } from "./plan.ts";

/** A run of consecutive cells. */
interface CellRange {
  readonly cell: number;
  readonly cells: number;
}

/** A variable has one region per member, and a network has a single region. */
interface Occupancy {
  /** The number of bits in the packed state. */
  readonly bits: number;
  readonly regions: readonly CellRange[];
}

/** Returns the occupancy of each variable and network, in the model's order. */
export function occupancyOf({ model, plan }: Layout): {
  readonly variables: readonly Occupancy[];
  readonly networks: readonly Occupancy[];
} {
  const bitsOf = new Array<number>(plan.cellCount).fill(0);
  for (const { cell, bits } of plan.bits) bitsOf[cell] = (bitsOf[cell] ?? 0) + bits;
  const occupancy = (regions: readonly CellRange[]): Occupancy => ({
    bits: regions.reduce((sum, { cell, cells }) => sum + total(bitsOf.slice(cell, cell + cells)), 0),
    regions,
  });
  return {
    variables: model.variables.map((variable) => {
      const location = plan.variables.get(variable);
      assert(location, "every variable has a layout");
      const cells = plan.shapes.cells(variable.type);
      const members = variable.process?.members.length ?? 1;
      return occupancy(
        Array.from({ length: members }, (_none, member) => ({ cell: location.cell + member * location.stride, cells })),
      );
    }),
    networks: plan.networks.map((network) => occupancy([{ cell: network.cell, cells: cellsOf(network) }])),
  };
}

function cellsOf(plan: NetworkPlan): number {
  switch (plan.kind) {
    case "slots":
      return plan.slots * plan.width;
    case "bits":
      return Math.ceil(plan.count / 32);
    case "channels":
      return plan.cells;
  }
}

const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
