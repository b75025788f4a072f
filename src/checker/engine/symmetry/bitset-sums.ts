/**
 * Finds the envelopes in which two states of a bitset network differ, for `network-sums.ts`. An envelope's record is
 * that of a network in which only its bit is set.
 */
import { clearCells, eachBit } from "../code/values.ts";
import { type BitsPlan, cellsOfNetwork } from "../layout/plan.ts";
import { type Code, call, i32, local, v128 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import type { ImageSums } from "./image-sums.ts";
import { writeNetwork } from "./images.ts";
import type { Comparison } from "./network-sums.ts";

export function compareBitsets(comparison: Comparison, sums: ImageSums, plan: BitsPlan): Code {
  const { routine, keys, first, second, change } = comparison;
  const cells = cellsOfNetwork(routine.unit.plan, plan);
  const images = sums.define(`an envelope of network ${plan.network.id}`, new Set(cells), (into) =>
    writeNetwork(into, sums.renaming, plan, i32.const(sums.spare), i32.const(sums.image)),
  );
  // There are few enough envelopes for each to have its own record, which is computed when it is first needed.
  const records = sums.allocate(32 * cells.length);
  const isKnown = routine.temporary(8 * cells.length).offset;
  const spare = { base: i32.const(0), offset: sums.spare + 4 * plan.cell };
  const [changedCells, cell] = [routine.local(), routine.local()];
  const [changedBits, bit] = [routine.local(), routine.local()];
  const [present, envelope, record] = [routine.local(), routine.local(), routine.local()];
  const cellOf = (state: Code): Code => i32.load(i32.add(state, i32.shl(local.get(cell), i32.const(2))), 4 * plan.cell);
  const changeCell = [
    local.set(present, cellOf(second)),
    local.set(changedBits, i32.xor(local.get(present), cellOf(first))),
    eachBit(changedBits, bit, [
      local.set(envelope, i32.add(i32.shl(local.get(cell), i32.const(5)), local.get(bit))),
      local.set(record, i32.add(i32.mul(local.get(envelope), i32.const(sums.recordBytes)), i32.const(records))),
      when(i32.eqz(i32.load8u(local.get(envelope), isKnown)), [
        i32.store8(local.get(envelope), i32.const(1), isKnown),
        clearCells(spare, cells.length),
        i32.store(i32.shl(local.get(cell), i32.const(2)), i32.shl(i32.const(1), local.get(bit)), spare.offset),
        call(images, local.get(record), keys),
      ]),
      when(
        i32.and(i32.shrU(local.get(present), local.get(bit)), i32.const(1)),
        change("+", local.get(record)),
        change("-", local.get(record)),
      ),
    ]),
  ];
  // Each mask covers up to 32 cells. The last vector may extend past the network, so its extra lanes are dropped.
  return Array.from({ length: Math.ceil(cells.length / 32) }, (_none, group) => {
    const count = Math.min(32, cells.length - 32 * group);
    const equal = Array.from({ length: Math.ceil(count / 4) }, (_too, at) => {
      const offset = 4 * (plan.cell + 32 * group + 4 * at);
      const lanes = v128.bitmask32(v128.equal32(v128.load(first, offset), v128.load(second, offset)));
      return i32.shl(lanes, i32.const(4 * at));
    }).reduce((all, lanes) => i32.or(all, lanes));
    return [
      local.set(changedCells, i32.and(i32.xor(equal, i32.const(-1)), i32.const(2 ** count - 1))),
      eachBit(changedCells, cell, [local.set(cell, i32.add(local.get(cell), i32.const(32 * group))), changeCell]),
    ];
  });
}
