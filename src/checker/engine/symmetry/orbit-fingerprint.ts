/**
 * Generates the fingerprint of an orbit: the fingerprint of one canonically selected image of the state, computed
 * without building that image.
 *
 * A fingerprint is a sum of word × key, so an image's sum is the total of its parts' sums. A part's sums depend only on
 * its content and the permutation, so they are cached. The image is selected by sums with independent keys. Two orbits
 * therefore collide no more often than two states do.
 *
 * To see that, fix the selection keys and take states of two orbits. Their selected images differ, so the independent
 * fingerprint keys make them collide with probability 2⁻⁶⁴. The smallest fingerprint of all images would give only a
 * union bound, which grows with the square of the number of permutations.
 *
 * The selected image has the smallest 32-bit sum, and a tie goes to the smallest fingerprint. All states of an orbit
 * have the same images, so they select the same one. The sum multiplies single bytes by 32-bit keys, so two different
 * images tie with probability at most 2⁻²⁵. Even with 120 permutations, ties raise the bound on collisions by less than
 * 0.1%.
 *
 * In a FIFO network, each pair of a message and its position in the channel has its own keys, since no permutation
 * changes a position. A polynomial hash would be cheaper, but modulo 2⁶⁴ some sequences collide under every key.
 *
 * Go programs identify a board in a similar way, by the smallest of its eight Zobrist hashes.
 */

import { halvesOf, keyOffset } from "../code/keys.ts";
import { masksOf } from "../code/packing.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { eachBit } from "../code/values.ts";
import type { Features } from "../code/versions.ts";
import { cellsOfNetwork, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, global, i32, i64, local, select, v128 } from "../wasm/instructions.ts";
import { compareBitsets } from "./bitset-sums.ts";
import { defineRecordOfCode } from "./envelope-records.ts";
import { compareSlots } from "./envelope-sums.ts";
import { ImageSums, orbitKeys, vectorBytes } from "./image-sums.ts";
import { defineListedSums } from "./listed-sums.ts";
import type { Members } from "./members.ts";
import { defineMix } from "./mix.ts";
import { defineNetworkSums, type StateAddresses } from "./network-sums.ts";
import { type Part, renamedParts } from "./parts.ts";
import { PieceSums } from "./piece-sums.ts";

/** From this many permutations on, the work for each permutation outweighs the work for each envelope. */
const manyRenamings = 24;

/** Chooses how to sum a network with sorted slots: as one part, with `network-sums.ts`, or with `listed-sums.ts`. */
function methodOf({ network: { discipline }, slots }: SlotsPlan, renamings: number, features: Features) {
  if (slots <= 1) return "whole";
  if (!features.listedSums) return discipline === "fifo" ? "whole" : "updated";
  // Listing visits every envelope, and a `set` network only grows.
  if (renamings >= manyRenamings && discipline !== "set") return "listed";
  // Two slots usually have few enough contents to cache them all.
  return discipline === "fifo" && slots === 2 ? "whole" : "updated";
}

/** The cache of a part with at most this many bits can hold most of its contents. */
const maxWholeBits = 12;

/** Whether the record of a part is computed from its pieces, and not from its images. */
const isSplit = ({ plan, features }: Compilation, { fields, cells }: Part): boolean =>
  features.pieceSums &&
  fields !== undefined &&
  plan.bits.reduce((sum, { cell, bits }) => sum + (cells.has(cell) ? bits : 0), 0) > maxWholeBits;

export function defineOrbitFingerprint(unit: Compilation, members: Members, states: StateAddresses) {
  const { module, plan, runtime } = unit;
  const sums = new ImageSums(unit, members);
  const routine = new Routine(unit, module.function("orbit", ["i32"], ["i64"]));
  const keys = local.get(0);
  const method = (network: SlotsPlan) => methodOf(network, sums.count, unit.features);
  const { parts, sorted, bitsets } = renamedParts(routine, members, (network) => method(network) === "whole");
  const hasPieces = parts.some((part) => isSplit(unit, part));
  const mix = hasPieces || sorted.length > 0 ? defineMix(module) : -1;
  const { ofNetworks, ofPieces, count: keyCount } = orbitKeys(plan.wordCount, sorted);
  const pieces = hasPieces ? new PieceSums(unit, sums, { mix, keys: ofPieces }) : undefined;
  const networks = [
    ...sorted.map((one, at) => {
      const hash = { mix, keys: ofNetworks[at]! };
      if (method(one) === "listed") return defineListedSums(unit, sums, one, states, hash);
      return defineNetworkSums(unit, sums, one, states, (both) =>
        compareSlots(both, one, defineRecordOfCode(unit, sums, one, hash, sums)),
      );
    }),
    ...bitsets.map((one) => defineNetworkSums(unit, sums, one, states, (both) => compareBitsets(both, sums, one))),
  ];
  const tail = routine.local();
  const wordOf = ([index, mask]: readonly [number, number]): Code =>
    i32.and(i32.load(local.get(tail), 4 * index), i32.const(mask));
  const recordOf = (part: Part): Code => {
    const words = [...masksOf(plan, part.cells)].map(wordOf);
    if (pieces && part.fields && isSplit(unit, part)) {
      const sum = pieces.define(part.fields, states.next);
      return sums.memoized(routine, words, (record) => call(sum, record, keys, i32.const(part.member ?? 0)));
    }
    const images = sums.define(part.name, part.destination, (into) =>
      part.write(into, sums.renaming, states.next, sums.image),
    );
    return sums.memoized(routine, words, (record) => call(images, record, keys));
  };
  const lookUps = [...networks.map(({ record }) => record(keys)), ...parts.map(recordOf)];
  const records = lookUps.map(() => routine.local());

  // Bits that no permutation changes contribute equally to every image.
  const moving = new Set([
    ...parts.flatMap(({ cells }) => [...cells]),
    ...[...sorted, ...bitsets].flatMap((network) => cellsOfNetwork(plan, network)),
  ]);
  const fixedBits = masksOf(plan, new Set(plan.bits.map(({ cell }) => cell).filter((cell) => !moving.has(cell))));
  const [word, value, best] = [routine.local("i64"), routine.local("i64"), routine.local("i64")];
  const fixed = [routine.local("i64"), routine.local("i64")] as const;
  const pair = routine.local("v128");
  const key = (index: number, half: number): Code => i64.load(keys, keyOffset(index, half));
  const total = (half: 0 | 1): Code => i64.add(local.get(fixed[half]), v128.half64(local.get(pair), half));
  routine.finish([
    local.set(tail, global.get(runtime.tail)),
    lookUps.map((lookUp, index) => local.set(records[index]!, lookUp)),
    fixed.map((sum, half) => local.set(sum, key(plan.wordCount, half))),
    [...fixedBits].map((bits) => [
      local.set(word, i64.extendU(wordOf(bits))),
      fixed.map((sum, half) => local.set(sum, i64.add(local.get(sum), i64.mul(local.get(word), key(bits[0], half))))),
    ]),
    local.set(best, i64.const(-1)),
    // Images that tie are nearly always equal. If they are not, the smallest fingerprint is still the same for the orbit.
    eachSelected(routine, sums, records, (offset) => [
      local.set(
        pair,
        records
          .map((record, at) => networks[at]?.pair?.(routine, offset) ?? sums.pair(local.get(record), offset))
          .reduce((sum, one) => v128.add64(sum, one)),
      ),
      local.set(value, halvesOf(total(0), total(1))),
      local.set(best, select(local.get(value), local.get(best), i64.ltU(local.get(value), local.get(best)))),
    ]),
    local.get(best),
  ]);
  return {
    orbits: { index: routine.builder.index, keyCount: pieces?.keyCount ?? keyCount },
    known: networks.map(({ known }) => known),
    tables: sums.prepared,
  };
}

/**
 * Adds the selection sums of the records, four permutations at a time, and runs `body` for each permutation with the
 * smallest total. `body` receives the offset of that permutation among the fingerprint pairs.
 */
function eachSelected(
  routine: Routine,
  sums: ImageSums,
  records: readonly number[],
  body: (offset: Code) => Code,
): Code {
  const totals = sums.allocate(1);
  const [vector, least] = [routine.local("v128"), routine.local("v128")];
  const [selected, position] = [routine.local(), routine.local()];
  const permuted = (index: number, lanes: readonly number[]): Code =>
    v128.shuffle32(local.get(index), local.get(index), lanes);
  const add = Array.from({ length: sums.selectionVectors }, (_none, at) => {
    const loads = records.map((record) => v128.load(local.get(record), at * vectorBytes));
    // Padding lanes repeat the vector's first lane, so that they do not affect the minimum.
    const lanes = [0, 1, 2, 3].map((lane) => (4 * at + lane < sums.count ? lane : 0));
    return [
      local.set(
        vector,
        loads.reduce((sum, one) => v128.add32(sum, one)),
      ),
      lanes[3] === 3 ? [] : local.set(vector, permuted(vector, lanes)),
      v128.store(i32.const(0), local.get(vector), totals + at * vectorBytes),
      local.set(least, at === 0 ? local.get(vector) : v128.minU32(local.get(least), local.get(vector))),
    ];
  });
  const spread = [
    [2, 3, 0, 1],
    [1, 0, 3, 2],
  ].map((lanes) => local.set(least, v128.minU32(local.get(least), permuted(least, lanes))));
  // Each mask covers up to 32 permutations.
  const visit = Array.from({ length: Math.ceil(sums.count / 32) }, (_none, group) => {
    const count = Math.min(32, sums.count - 32 * group);
    const isLeast = Array.from({ length: Math.ceil(count / 4) }, (_too, at) => {
      const total = v128.load(i32.const(0), totals + (8 * group + at) * vectorBytes);
      return i32.shl(v128.bitmask32(v128.equal32(total, local.get(least))), i32.const(4 * at));
    }).reduce((all, lanes) => i32.or(all, lanes));
    const offset = i32.mul(i32.add(local.get(position), i32.const(32 * group)), i32.const(vectorBytes));
    return [
      local.set(selected, i32.and(isLeast, i32.const(2 ** count - 1))),
      eachBit(selected, position, body(offset)),
    ];
  });
  return [add, spread, visit];
}
