/**
 * Splits a state into parts whose images can be computed independently: the global variables, each member's variables,
 * or a network. The image of the state is the union of the parts' images, which never share a bit.
 */
import type { ProcessKind, Variable } from "../../../language/ir/index.ts";
import type { Routine } from "../code/routine.ts";
import {
  type BitsPlan,
  cellsOfNetwork,
  cellsOfVariable,
  type NetworkPlan,
  type Plan,
  type SlotsPlan,
} from "../layout/plan.ts";
import { type Code, i32 } from "../wasm/instructions.ts";
import { globalsOf, isRenamed, type Renaming, renamedOf, writeGlobals, writeMember, writeNetwork } from "./images.ts";
import type { Members } from "./members.ts";

/** The variables of a process type, or the global ones, that a renaming can change. */
export interface Fields {
  readonly process?: ProcessKind;
  readonly variables: readonly Variable[];
}

export interface Part {
  /** Absent for a network. */
  readonly fields?: Fields;
  /** The index of the fields' owner in its process type. */
  readonly member?: number;
  readonly name: string;
  readonly cells: ReadonlySet<number>;
  /** The cells in which its images can lie. Parts that can be swapped have the same set. */
  readonly destination: ReadonlySet<number>;
  /** Writes the part's image into a state whose `destination` cells are otherwise empty. */
  readonly write: (routine: Routine, renaming: Renaming, from: number, to: number) => Code;
}

export interface Parts {
  readonly parts: readonly Part[];
  /** The networks with sorted slots, in which an envelope's position depends on all the others. */
  readonly sorted: readonly SlotsPlan[];
  /** The networks with one bit per envelope. */
  readonly bitsets: readonly BitsPlan[];
}

/** Returns the parts of a state that a renaming can change. A network for which `isWhole` holds is one part. */
export function renamedParts(routine: Routine, members: Members, isWhole: (network: SlotsPlan) => boolean): Parts {
  const { plan, model } = routine.unit;
  const parts: Part[] = [];
  const ofModel = { variables: globalsOf(routine, members) };
  const globals = new Set(ofModel.variables.flatMap((variable) => cellsOfVariable(plan, variable, 0)));
  if (globals.size > 0)
    parts.push({ name: "variables", fields: ofModel, cells: globals, destination: globals, write: writeGlobals });
  for (const kind of model.processes) {
    const variables = renamedOf(routine, members, kind);
    if (variables.length === 0) continue;
    const rows = kind.members.map((_name, member) =>
      variables.flatMap((variable) => cellsOfVariable(plan, variable, member)),
    );
    const fields = { process: kind, variables };
    const destination = new Set(rows.flat());
    for (const [member, cells] of rows.entries())
      parts.push({
        name: kind.members[member] ?? "",
        fields,
        member,
        cells: new Set(cells),
        destination,
        write: (into, renaming, from, to) => writeMember(into, renaming, kind, i32.const(member), from, to),
      });
  }
  const networks = plan.networks.filter((network) => isRenamed(members, network));
  const sorted = networks.filter((network): network is SlotsPlan => network.kind === "slots" && !isWhole(network));
  const bitsets = networks.filter((network) => network.kind === "bits");
  const byEnvelope = new Set<NetworkPlan>([...sorted, ...bitsets]);
  for (const network of networks) if (!byEnvelope.has(network)) parts.push(networkPart(plan, network));
  const hasBits = ({ cells }: Part): boolean => plan.bits.some(({ cell, bits }) => bits > 0 && cells.has(cell));
  return { parts: parts.filter(hasBits), sorted, bitsets };
}

function networkPart(plan: Plan, network: NetworkPlan): Part {
  const cells = new Set(cellsOfNetwork(plan, network));
  const write: Part["write"] = (routine, renaming, from, to) =>
    writeNetwork(routine, renaming, network, i32.const(from), i32.const(to));
  return { name: `network ${network.network.id}`, cells, destination: cells, write };
}
