/**
 * Generates the fingerprint of an orbit: the fingerprint of one canonically selected image of the state, computed
 * without building that image.
 *
 * A fingerprint is a sum of word × key, so an image's sum is the total of its parts' sums. A part's sums depend only on
 * its content and the permutation, so they are cached. The image is selected by sums with independent keys. Two orbits
 * therefore collide no more often than two states do (see docs/decisions/0027).
 */
import { halvesOf, keyOffset } from "../code/keys.ts";
import { masksOf } from "../code/packing.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { cellsOfNetwork } from "../layout/plan.ts";
import { type Code, call, global, i32, i64, local, select, v128 } from "../wasm/instructions.ts";
import { defineEnvelopeSums, type StateAddresses } from "./envelope-sums.ts";
import { ImageSums, orbitKeyCount, pairBytes } from "./image-sums.ts";
import type { Members } from "./members.ts";
import { defineMix } from "./mix.ts";
import { type Part, renamedParts } from "./parts.ts";

export function defineOrbitFingerprint(unit: Compilation, members: Members, { past, next }: StateAddresses) {
  const { module, plan, runtime } = unit;
  const sums = new ImageSums(unit, members);
  const routine = new Routine(unit, module.function("orbit", ["i32"], ["i64"]));
  const { parts, sorted } = renamedParts(routine, members, sums.spare);
  const mix = sorted.length > 0 ? defineMix(module) : -1;
  const networks = sorted.map((network) => defineEnvelopeSums(unit, sums, network, { past, next }, mix));
  const records = [...parts.map((part) => defineRecord(unit, sums, part, next)), ...networks.map(({ index }) => index)];

  const addresses = records.map(() => routine.local());
  const [vector, value, best, first, second, word] = [
    routine.local("v128"),
    ...Array.from({ length: 5 }, () => routine.local("i64")),
  ] as [number, number, number, number, number, number];
  const [at, isLess, tail] = [routine.local(), routine.local(), routine.local()];
  const sumOf = (pair: (record: number) => Code): Code =>
    addresses.map(pair).reduce((sum, one) => v128.add64(sum, one));
  const halves = (pair: number): readonly [Code, Code] => [
    v128.half64(local.get(pair), 0),
    v128.half64(local.get(pair), 1),
  ];
  const choose = Array.from({ length: sums.count }, (_none, renaming) => {
    const offset = renaming * pairBytes;
    return [
      local.set(
        vector,
        sumOf((record) => v128.load(local.get(record), offset)),
      ),
      local.set(value, halvesOf(...halves(vector))),
      renaming === 0
        ? local.set(best, local.get(value))
        : [
            local.set(isLess, i64.ltU(local.get(value), local.get(best))),
            local.set(best, select(local.get(value), local.get(best), local.get(isLess))),
            local.set(at, select(i32.const(offset), local.get(at), local.get(isLess))),
          ],
    ];
  });
  // Bits that no permutation changes contribute equally to every image.
  const moving = new Set([
    ...parts.flatMap(({ cells }) => [...cells]),
    ...sorted.flatMap((network) => cellsOfNetwork(plan, network)),
  ]);
  const fixedBits = masksOf(plan, new Set(plan.bits.map(({ cell }) => cell).filter((cell) => !moving.has(cell))));
  const key = (index: number, sum: number): Code => i64.load(local.get(0), keyOffset(index, sum));
  routine.finish([
    records.map((record, index) => local.set(addresses[index]!, call(record, local.get(0)))),
    choose,
    local.set(
      vector,
      sumOf((record) => v128.load(i32.add(local.get(record), local.get(at)), pairBytes * sums.count)),
    ),
    [first, second].map((sum, half) => local.set(sum, i64.add(halves(vector)[half]!, key(plan.wordCount, half)))),
    local.set(tail, global.get(runtime.tail)),
    [...fixedBits].map(([index, mask]) => [
      local.set(word, i64.extendU(i32.and(i32.load(local.get(tail), 4 * index), i32.const(mask)))),
      [first, second].map((sum, half) =>
        local.set(sum, i64.add(local.get(sum), i64.mul(local.get(word), key(index, half)))),
      ),
    ]),
    halvesOf(local.get(first), local.get(second)),
  ]);
  return {
    orbits: { index: routine.builder.index, keyCount: orbitKeyCount(plan.wordCount, sorted) },
    known: networks.map(({ known }) => known),
    tables: sums.prepared,
  };
}

/** Generates (keys: i32) → i32, which returns the address of the record for one part of the successor at `tail`. */
function defineRecord(unit: Compilation, sums: ImageSums, part: Part, state: number): number {
  const { module, plan, runtime } = unit;
  const images = sums.define(part.name, part.destination, (routine) =>
    part.write(routine, sums.renaming, state, sums.image),
  );
  const routine = new Routine(unit, module.function(part.name, ["i32"], ["i32"]));
  const words = [...masksOf(plan, part.cells)].map(([word, mask]) =>
    i32.and(i32.load(global.get(runtime.tail), 4 * word), i32.const(mask)),
  );
  routine.finish(sums.memoized(routine, words, images, local.get(0)));
  return routine.builder.index;
}
