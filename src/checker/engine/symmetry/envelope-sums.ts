/**
 * Computes the record (see `image-sums.ts`) of a network whose envelopes are sorted by code. An envelope's slot in an
 * image depends on all the other envelopes, so each envelope is hashed independently of its slot, and the hashes are
 * added.
 *
 * The record is maintained incrementally. A successor's record is its parent's plus the envelopes sent, minus those
 * received. The parent's record is derived in the same way from the previously expanded state, which is usually a
 * sibling.
 */
import { halvesOf, keyOffset } from "../code/keys.ts";
import type { Address } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { copyCells, put } from "../code/values.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { encode } from "../network/envelopes.ts";
import { type Code, call, drop, global, i32, i64, local, v128 } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { type ImageSums, keysOfCodes, pairBytes } from "./image-sums.ts";
import { envelopeImage, inSlot } from "./images.ts";

/** The addresses of the cells of the state being expanded and of its successor. */
export interface StateAddresses {
  readonly past: number;
  readonly next: number;
}

export interface EnvelopeSums {
  /** (keys: i32) → i32. Returns the address of the successor's record. */
  readonly index: number;
  /** An i32 global that must be reset to 0 whenever a new state is expanded. */
  readonly known: number;
}

/** `mix` is the index of the mixing function, (i64, i64) → i64. */
export function defineEnvelopeSums(
  unit: Compilation,
  sums: ImageSums,
  plan: SlotsPlan,
  { past, next }: StateAddresses,
  mix: number,
): EnvelopeSums {
  const { module, area, runtime } = unit;
  const adjust = defineAdjust(unit, sums, plan, mix);
  const [known, hasEarlier] = [module.global("i32"), module.global("i32")];
  const [before, after] = [0, 0].map(() => i32.const(runtime.frame + area.take(sums.recordBytes))) as [Code, Code];
  const routine = new Routine(unit, module.function(`envelopes ${plan.network.id}`, ["i32"], ["i32"]));
  /** A copy of this network's slots in the state that the record `before` belongs to. */
  const earlier = runtime.frame + area.take(4 * unit.plan.cellCount);
  const slotsOf = (state: number): Address => ({ base: i32.const(0), offset: state + 4 * plan.cell });
  routine.finish([
    when(i32.eqz(global.get(known)), [
      when(i32.eqz(global.get(hasEarlier)), put(slotsOf(earlier), i32.const(plan.empty))),
      [known, hasEarlier].map((flag) => global.set(flag, i32.const(1))),
      drop(call(adjust, local.get(0), i32.const(earlier), i32.const(past), before, before)),
      copyCells(slotsOf(earlier), slotsOf(past), plan.slots * plan.width),
    ]),
    call(adjust, local.get(0), i32.const(past), i32.const(next), before, after),
  ]);
  return { index: routine.builder.index, known };
}

/**
 * Generates (keys, first state, second state, record of the first, buffer) → record of the second. It merges the two
 * sorted slot arrays. The result is the first record if the envelopes are equal, otherwise `buffer`.
 */
function defineAdjust(unit: Compilation, sums: ImageSums, plan: SlotsPlan, mix: number): number {
  const recordOf = defineRecordOfCode(unit, sums, plan, mix);
  const routine = new Routine(
    unit,
    unit.module.function(`changes of network ${plan.network.id}`, new Array(5).fill("i32"), ["i32"]),
  );
  const [keys, past, next, found, buffer] = [0, 1, 2, 3, 4];
  const [old, fresh] = [routine.local(), routine.local()];
  const change = (base: Code, step: typeof v128.add64): Code => [
    addRecord(routine, sums, local.get(buffer), local.get(found), call(recordOf, base, local.get(keys)), step),
    local.set(found, local.get(buffer)),
  ];
  const [ahead, behind] = [routine.local(), routine.local()];
  const [merge, done] = [new Label("merge"), new Label("merged")];
  /** Loads the first cell of a code, or the empty code past the last slot. */
  const codeAt = (index: number, state: number): Code =>
    when(
      i32.ltU(local.get(index), i32.add(local.get(state), i32.const(4 * plan.width * plan.slots))),
      i32.load(local.get(index), 4 * plan.cell),
      i32.const(plan.empty),
      "i32",
    );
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
  const pass = (index: number, slots = 1): Code =>
    local.set(index, i32.add(local.get(index), i32.const(4 * plan.width * slots)));
  const fourDiffer = Array.from({ length: plan.width }, (_none, at) =>
    v128.xor(v128.load(local.get(old), 4 * plan.cell + 16 * at), v128.load(local.get(fresh), 4 * plan.cell + 16 * at)),
  ).reduce((some, one) => v128.or(some, one));
  const hasFour = (index: number, state: number): Code =>
    i32.leU(i32.sub(local.get(index), local.get(state)), i32.const(4 * plan.width * (plan.slots - 4)));
  const passFour = when(
    i32.and(hasFour(old, past), hasFour(fresh, next)),
    when(i32.eqz(v128.anyTrue(fourDiffer)), [pass(old, 4), pass(fresh, 4), jump(merge)]),
  );
  routine.finish([
    local.set(old, local.get(past)),
    local.set(fresh, local.get(next)),
    block(
      done,
      loop(merge, [
        local.set(ahead, codeAt(old, past)),
        local.set(behind, codeAt(fresh, next)),
        // Empty slots sort after all codes.
        jumpIf(i32.eq(i32.and(local.get(ahead), local.get(behind)), i32.const(plan.empty)), done),
        plan.slots > 8 ? passFour : [],
        when(
          isSame,
          [pass(old), pass(fresh)],
          when(
            isLess,
            [change(local.get(old), v128.sub64), pass(old)],
            [change(local.get(fresh), v128.add64), pass(fresh)],
          ),
        ),
        jump(merge),
      ]),
    ),
    local.get(found),
  ]);
  return routine.builder.index;
}

/** Generates `to = from ± changed`, elementwise over records. */
function addRecord(
  routine: Routine,
  { recordBytes }: ImageSums,
  to: Code,
  from: Code,
  changed: Code,
  step: typeof v128.add64,
): Code {
  const other = routine.local();
  return [
    local.set(other, changed),
    Array.from({ length: recordBytes / pairBytes }, (_none, at) => {
      const offset = at * pairBytes;
      return v128.store(to, step(v128.load(from, offset), v128.load(local.get(other), offset)), offset);
    }),
  ];
}

/** Generates (slot: i32, keys: i32) → i32, which returns the address of an envelope's record. */
function defineRecordOfCode(unit: Compilation, sums: ImageSums, plan: SlotsPlan, mix: number): number {
  const { module } = unit;
  const name = `an envelope of network ${plan.network.id}`;
  const images = new Routine(unit, module.function(`images of ${name}`, ["i32", "i32", "i32"]));
  const at: Address = { base: local.get(2), offset: 4 * plan.cell };
  const number = images.local("i64");
  images.finish(
    sums.each(images, (offset) =>
      inSlot(images, plan, at, (envelope) => {
        const image = envelopeImage(images, sums.renaming, envelope);
        const code = encode(images, plan, image.envelope);
        const keys = keysOfCodes(plan, unit.plan.wordCount);
        return [
          image.before,
          code.before,
          local.set(number, numberOf(code.cells, keys.cells)),
          sums.store(
            i32.add(local.get(0), offset),
            keys.streams.map((key) => call(mix, i64.load(local.get(1), key), local.get(number))),
          ),
        ];
      }),
    ),
    [0x00],
  );
  const find = new Routine(unit, module.function(name, ["i32", "i32"], ["i32"]));
  const cells = Array.from({ length: plan.width }, (_none, index) => i32.load(local.get(0), 4 * (plan.cell + index)));
  find.finish([sums.memoized(find, cells, images.builder.index, local.get(1), local.get(0))]);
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
