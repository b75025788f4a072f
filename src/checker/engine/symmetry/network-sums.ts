/**
 * Maintains the record (see `image-sums.ts`) of a network as the sum of its envelopes' records. A successor's record is
 * its parent's plus the envelopes sent, minus those received. The parent's record is derived in the same way from the
 * previously expanded state, which is usually a sibling.
 */
import type { Address } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { copyCells, put } from "../code/values.ts";
import { type BitsPlan, cellsOfNetwork, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, drop, global, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import type { ImageSums } from "./image-sums.ts";

/** The addresses of the cells of the state being expanded and of its successor. */
export interface StateAddresses {
  readonly past: number;
  readonly next: number;
}

export interface NetworkSums {
  /** Leaves the address of the successor's record, given the address of the keys. */
  readonly record: (keys: Code) => Code;
  /** An i32 global that must be reset to 0 whenever a new state is expanded. */
  readonly known: number;
  /** Present if the record has only selection sums. Leaves the successor's fingerprint pair at this offset. */
  readonly pair?: (routine: Routine, offset: Code) => Code;
}

/** The context of the code that finds the envelopes in which two states differ. */
export interface Comparison {
  readonly routine: Routine;
  readonly keys: Code;
  /** The addresses of the cells of the two states. */
  readonly first: Code;
  readonly second: Code;
  /** Adds the record of an envelope that only the second state has, or subtracts one that only the first has. */
  readonly change: (sign: "+" | "-", record: Code) => Code;
}

export function defineNetworkSums(
  unit: Compilation,
  sums: ImageSums,
  plan: SlotsPlan | BitsPlan,
  { past, next }: StateAddresses,
  compare: (comparison: Comparison) => Code,
): NetworkSums {
  const { module, area, runtime } = unit;
  const adjust = defineAdjust(unit, plan, compare, (...operands) => sums.combine(...operands));
  const [known, hasEarlier] = [module.global("i32"), module.global("i32")];
  const [before, after] = [i32.const(sums.allocate(1)), i32.const(sums.allocate(1))];
  /** A copy of this network's cells in the state that the record `before` belongs to. At first it is empty. */
  const earlier = runtime.frame + area.take(4 * unit.plan.cellCount);
  const cellsOf = (state: number): Address => ({ base: i32.const(0), offset: state + 4 * plan.cell });
  const record = (keys: Code): Code => [
    when(i32.eqz(global.get(known)), [
      plan.kind === "slots" ? when(i32.eqz(global.get(hasEarlier)), put(cellsOf(earlier), i32.const(plan.empty))) : [],
      [known, hasEarlier].map((flag) => global.set(flag, i32.const(1))),
      drop(call(adjust, keys, i32.const(earlier), i32.const(past), before, before)),
      copyCells(cellsOf(earlier), cellsOf(past), cellsOfNetwork(unit.plan, plan).length),
    ]),
    call(adjust, keys, i32.const(past), i32.const(next), before, after),
  ];
  return { record, known };
}

/**
 * Generates (keys, first state, second state, record of the first, buffer) → record of the second. The result is the
 * first record if the envelopes are equal, otherwise `buffer`.
 */
export function defineAdjust(
  unit: Compilation,
  { network }: SlotsPlan | BitsPlan,
  compare: (comparison: Comparison) => Code,
  combine: ImageSums["combine"],
): number {
  const name = `changes of network ${network.id}`;
  const routine = new Routine(unit, unit.module.function(name, new Array(5).fill("i32"), ["i32"]));
  const [keys, first, second, found, buffer] = [local.get(0), local.get(1), local.get(2), 3, 4];
  const changed = routine.local();
  const change: Comparison["change"] = (sign, record) => [
    local.set(changed, record),
    combine(buffer, found, sign, changed),
    local.set(found, local.get(buffer)),
  ];
  routine.finish([compare({ routine, keys, first, second, change }), local.get(found)]);
  return routine.builder.index;
}
