/**
 * Finds the envelopes in which two states of a network with sorted slots differ, for `network-sums.ts`. An envelope's
 * slot in an image depends on all the other envelopes, so each envelope is hashed independently of its slot.
 */
import { halvesOf, keyOffset } from "../code/keys.ts";
import type { Address } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { encode } from "../network/envelopes.ts";
import { type Code, call, i32, i64, local, select, v128 } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import type { EnvelopeKeys, ImageSums } from "./image-sums.ts";
import { envelopeImage, inSlot } from "./images.ts";
import type { Comparison } from "./network-sums.ts";

export interface EnvelopeHash {
  /** The index of the mixing function, (i64, i64) → i64. */
  readonly mix: number;
  readonly keys: EnvelopeKeys;
}

/** Merges the two sorted slot arrays. */
export function compareSlots(comparison: Comparison, sums: ImageSums, plan: SlotsPlan, hash: EnvelopeHash): Code {
  const { routine, keys, first, second, change } = comparison;
  const recordOf = defineRecordOfCode(routine.unit, sums, plan, hash);
  const [old, fresh] = [routine.local(), routine.local()];
  const [ahead, behind] = [routine.local(), routine.local()];
  const [merge, done] = [new Label("merge"), new Label("merged")];
  const slotBytes = 4 * plan.width;
  const bytesLeft = (index: number, state: Code): Code =>
    i32.sub(i32.add(state, i32.const(slotBytes * plan.slots)), local.get(index));
  /** Loads the first cell of a code, or the empty code past the last slot. */
  const codeAt = (index: number, state: Code): Code =>
    select(i32.load(local.get(index), 4 * plan.cell), i32.const(plan.empty), bytesLeft(index, state));
  let isSame = i32.eq(local.get(ahead), local.get(behind));
  let isLess = i32.const(0);
  for (let cell = plan.width - 1; cell > 0; cell--) {
    const [left, right] = [old, fresh].map((index) => i32.load(local.get(index), 4 * (plan.cell + cell))) as [
      Code,
      Code,
    ];
    isSame = i32.and(isSame, i32.eq(left, right));
    isLess = when(i32.eq(left, right), isLess, i32.ltU(left, right), "i32");
  }
  isLess = when(
    i32.eq(local.get(ahead), local.get(behind)),
    isLess,
    i32.ltU(local.get(ahead), local.get(behind)),
    "i32",
  );
  const pass = (index: number, bytes = i32.const(slotBytes)): Code =>
    local.set(index, i32.add(local.get(index), bytes));
  const common = routine.local();
  return [
    local.set(old, first),
    local.set(fresh, second),
    block(
      done,
      loop(merge, [
        local.set(common, minimum(routine, bytesLeft(old, first), bytesLeft(fresh, second))),
        limitToCommonSlots(routine, plan, old, fresh, common),
        [old, fresh].map((index) => pass(index, local.get(common))),
        local.set(ahead, codeAt(old, first)),
        local.set(behind, codeAt(fresh, second)),
        // Empty slots sort after all codes.
        jumpIf(i32.eq(i32.and(local.get(ahead), local.get(behind)), i32.const(plan.empty)), done),
        when(
          isSame,
          [pass(old), pass(fresh)],
          when(
            isLess,
            [change("-", call(recordOf, local.get(old), keys)), pass(old)],
            [change("+", call(recordOf, local.get(fresh), keys)), pass(fresh)],
          ),
        ),
        jump(merge),
      ]),
    ),
  ];
}

function minimum(routine: Routine, left: Code, right: Code): Code {
  const [a, b] = [routine.local(), routine.local()];
  return select(local.tee(a, left), local.tee(b, right), i32.ltU(local.get(a), local.get(b)));
}

/**
 * Reduces the local `bytes` to a number of bytes from `old` and `fresh` that hold the same envelopes. It compares eight
 * cells at a time, and stops at the first that differs or looks like an empty slot.
 */
function limitToCommonSlots(routine: Routine, plan: SlotsPlan, old: number, fresh: number, bytes: number): Code {
  const [at, passed, cells] = [routine.local(), routine.local(), routine.local("v128")];
  const again = new Label("equal cells");
  const vectorOf = (index: number, half: number): Code =>
    v128.load(i32.add(local.get(index), local.get(at)), 4 * plan.cell + 16 * half);
  const passing = (half: number): Code =>
    v128.bitmask32(
      v128.andNot(
        v128.equal32(local.tee(cells, vectorOf(old, half)), vectorOf(fresh, half)),
        v128.equal32(local.get(cells), v128.splat32(i32.const(plan.empty))),
      ),
    );
  const slotBytes = i32.const(4 * plan.width);
  return [
    local.set(at, i32.const(0)),
    loop(again, [
      local.set(passed, i32.or(passing(0), i32.shl(passing(1), i32.const(4)))),
      local.set(at, i32.add(local.get(at), i32.const(32))),
      jumpIf(i32.and(i32.eq(local.get(passed), i32.const(0xff)), i32.ltU(local.get(at), local.get(bytes))), again),
    ]),
    local.set(passed, i32.ctz(i32.xor(local.get(passed), i32.const(-1)))),
    local.set(at, i32.add(i32.sub(local.get(at), i32.const(32)), i32.shl(local.get(passed), i32.const(2)))),
    local.set(bytes, minimum(routine, i32.mul(i32.divU(local.get(at), slotBytes), slotBytes), local.get(bytes))),
  ];
}

/** Generates (slot: i32, keys: i32) → i32, which returns the address of an envelope's record. */
function defineRecordOfCode(unit: Compilation, sums: ImageSums, plan: SlotsPlan, { mix, keys }: EnvelopeHash): number {
  const { module } = unit;
  const name = `an envelope of network ${plan.network.id}`;
  const images = new Routine(unit, module.function(`images of ${name}`, ["i32", "i32", "i32"]));
  const at: Address = { base: local.get(2), offset: 4 * plan.cell };
  const number = images.local("i64");
  images.finish(
    sums.each(images, (index) =>
      inSlot(images, plan, at, (envelope) => {
        const image = envelopeImage(images, sums.renaming, envelope);
        const code = encode(images, plan, image.envelope);
        const [selection, ...pair] = keys.streams.map((key) =>
          call(mix, i64.load(local.get(1), key), local.get(number)),
        );
        return [
          image.before,
          code.before,
          local.set(number, numberOf(code.cells, keys.cells)),
          sums.store(local.get(0), index, i32.wrap(selection!), pair),
        ];
      }),
    ),
    [0x00],
  );
  const find = new Routine(unit, module.function(name, ["i32", "i32"], ["i32"]));
  const cells = Array.from({ length: plan.width }, (_none, index) => i32.load(local.get(0), 4 * (plan.cell + index)));
  find.finish(sums.memoized(find, cells, (record) => call(images.builder.index, record, local.get(1), local.get(0))));
  return find.builder.index;
}

/** Reduces a code to one i64: by concatenation for up to two cells, otherwise by hashing. */
function numberOf(cells: readonly number[], keys: number): Code {
  const [first, second] = cells.map((cell) => i64.extendU(local.get(cell)));
  if (cells.length <= 2) return second ? i64.or(first!, i64.shl(second, i64.const(32))) : first!;
  const sum = (half: number): Code =>
    cells
      .map((cell, at) => i64.mul(i64.extendU(local.get(cell)), i64.load(local.get(1), keys + keyOffset(at, half))))
      .reduce((all, one) => i64.add(all, one));
  return halvesOf(sum(0), sum(1));
}
