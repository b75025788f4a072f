/**
 * Computes the record (see `image-sums.ts`) of one envelope of a network with sorted slots. An envelope's slot in an
 * image depends on all the other envelopes, so the slot is not hashed. In a FIFO network, its position in its channel
 * is, which no renaming changes. Code and position are mixed before they are summed: a sum that was linear in either
 * would be the same for the channels [a, b] and [b, a], or for [a, b, b, a] and [b, a, a, b].
 */
import { halvesOf, keyOffset } from "../code/keys.ts";
import type { Address } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { encode } from "../network/envelopes.ts";
import { type Code, call, i32, i64, local } from "../wasm/instructions.ts";
import type { EnvelopeKeys, ImageSums } from "./image-sums.ts";
import { envelopeImage, inSlot } from "./images.ts";

export interface EnvelopeHash {
  /** The index of the mixing function, (i64, i64) → i64. */
  readonly mix: number;
  readonly keys: EnvelopeKeys;
}

/**
 * Generates (slot: i32, keys: i32) → i32, which returns the address of an envelope's record. For a FIFO network, a
 * third parameter is the envelope's position in its channel.
 */
export function defineRecordOfCode(
  unit: Compilation,
  sums: ImageSums,
  plan: SlotsPlan,
  hash: EnvelopeHash,
  cache: Pick<ImageSums, "memoized">,
): number {
  const { module } = unit;
  const name = `an envelope of network ${plan.network.id}`;
  const isFifo = plan.network.discipline === "fifo";
  const position = isFifo ? (["i32"] as const) : [];
  // (record, keys, slot, position) → ()
  const images = new Routine(unit, module.function(`images of ${name}`, ["i32", "i32", "i32", ...position]));
  const at: Address = { base: local.get(2), offset: 4 * plan.cell };
  const positionParameter = 3;
  const number = images.local("i64");
  images.finish(
    sums.each(images, (index) =>
      inSlot(images, plan, at, (envelope) => {
        const image = envelopeImage(images, sums.renaming, envelope);
        const code = encode(images, plan, image.envelope);
        const cells = (isFifo ? [...code.cells, positionParameter] : code.cells).map((cell) => local.get(cell));
        return [
          image.before,
          code.before,
          local.set(number, numberOf(cells, hash.keys.cells)),
          storeMixed(sums, hash, local.get(0), index, number),
        ];
      }),
    ),
    [0x00],
  );
  const find = new Routine(unit, module.function(name, ["i32", "i32", ...position], ["i32"]));
  const cells = Array.from({ length: plan.width }, (_none, index) => i32.load(local.get(0), 4 * (plan.cell + index)));
  const given = isFifo ? [local.get(2)] : [];
  find.finish(
    cache.memoized(find, [...cells, ...given], (record) =>
      call(images.builder.index, record, local.get(1), local.get(0), ...given),
    ),
  );
  return find.builder.index;
}

/** Stores the sums of the permutation `index`, for an image whose number is in a local. Parameter 1 has the keys. */
export function storeMixed(
  sums: ImageSums,
  { mix, keys }: EnvelopeHash,
  record: Code,
  index: Code,
  number: number,
): Code {
  const [selection, ...pair] = keys.streams.map((key) => call(mix, i64.load(local.get(1), key), local.get(number)));
  return sums.store(record, index, i32.wrap(selection!), pair);
}

/** Reduces the repeatable i32 `cells` to one i64: by concatenation for up to two, otherwise by hashing. */
export function numberOf(cells: readonly Code[], keys: number): Code {
  const [first, second] = cells.map((cell) => i64.extendU(cell));
  if (cells.length <= 2) return second ? i64.or(first!, i64.shl(second, i64.const(32))) : first!;
  const sum = (half: number): Code =>
    cells
      .map((cell, at) => i64.mul(i64.extendU(cell), i64.load(local.get(1), keys + keyOffset(at, half))))
      .reduce((all, one) => i64.add(all, one));
  return halvesOf(sum(0), sum(1));
}
