/**
 * Lets several threads insert a list of candidates into a plain table, with the result of inserting them in order. Each
 * thread takes a range of fingerprints and goes through the whole list. Equal fingerprints are in the same range, so
 * the first of them is the new one. The list is in the table's scratch space:
 *
 *     | records of the candidates | area of range 0 | area of range 1 | ...
 *     area:  | one bit per candidate, set for a duplicate | the indices of a batch |
 *
 * A range writes only to its own area, so that threads do not compete for cache lines.
 */
import { br, type Code, call, global, i32, i64, local, loop, memory, when } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import { candidateRecordBytes, entriesAddress, highHalf, homeOf, scratchAddress } from "./table-layout.ts";

export const maxRanges = 16;
const areaBytes = 4096;
const areasAddress = entriesAddress - maxRanges * areaBytes;
export const maxListedCandidates = (areasAddress - scratchAddress) / candidateRecordBytes;
const bitsBytes = maxListedCandidates / 8;

const plus = (index: number, by: Code): Code => local.set(index, i32.add(local.get(index), by));
const times = (value: Code, factor: number): Code => i32.mul(value, i32.const(factor));
const repeatWhile = (condition: Code, body: Code): Code => loop(when(condition, [body, br(1)]));
const forRange = (index: number, from: Code, to: Code, step: number, body: Code): Code => [
  local.set(index, from),
  repeatWhile(i32.ltU(local.get(index), to), [body, plus(index, i32.const(step))]),
];
const fingerprintOf = (index: Code): Code => i64.load(times(index, candidateRecordBytes), scratchAddress);
const areaOf = (range: Code): Code => i32.add(times(range, areaBytes), i32.const(areasAddress));

/** `insert` must be atomic, because neighbouring ranges can reach the same line. */
export function defineInsertRange(module: ModuleBuilder, insert: number): void {
  const builder = module.function("insertRange", ["i32", "i32", "i32"], [], true);
  const [count, ranges, range] = [local.get(0), local.get(1), local.get(2)];
  const int = () => builder.local("i32");
  const [next, area, end, at, byte, loaded] = [int(), int(), int(), int(), int(), int()];
  const sink = module.global("i32");
  const batch = i32.add(local.get(area), i32.const(bitsBytes));
  const hasNext = i32.ltU(local.get(next), count);
  const rangeOfNext = i32.wrap(highHalf(i64.mul(highHalf(fingerprintOf(local.get(next))), i64.extendU(ranges))));
  const index = i32.load(local.get(at));
  const eachInBatch = (body: Code): Code => forRange(at, batch, local.get(end), 4, body);
  const markDuplicate = i32.store8(
    local.tee(byte, i32.add(local.get(area), i32.shrU(index, i32.const(3)))),
    i32.or(i32.load8u(local.get(byte)), i32.shl(i32.const(1), i32.and(index, i32.const(7)))),
  );
  builder.body = [
    memory.fill(local.tee(area, areaOf(range)), i32.const(0), i32.const(bitsBytes)),
    repeatWhile(hasNext, [
      local.set(end, batch),
      repeatWhile(i32.and(hasNext, i32.ltU(local.get(end), i32.add(local.get(area), i32.const(areaBytes)))), [
        i32.store(local.get(end), local.get(next)),
        plus(end, times(i32.eq(rangeOfNext, range), 4)),
        plus(next, i32.const(1)),
      ]),
      // These loads only prefetch.
      eachInBatch(plus(loaded, i32.load(homeOf(highHalf(fingerprintOf(index)))))),
      eachInBatch(when(i32.eqz(call(insert, fingerprintOf(index))), markDuplicate)),
    ]),
    global.set(sink, local.get(loaded)),
  ];
}

export function defineClearDuplicates(module: ModuleBuilder): void {
  const builder = module.function("clearDuplicates", ["i32", "i32"], [], true);
  const [count, ranges] = [local.get(0), local.get(1)];
  const [first, area, bits] = [builder.local("i32"), builder.local("i32"), builder.local("i32")];
  const bitsOfArea = i32.load(i32.add(local.get(area), i32.shrU(local.get(first), i32.const(3))));
  const duplicate = i32.add(local.get(first), i32.ctz(local.get(bits)));
  builder.body = forRange(first, i32.const(0), count, 32, [
    forRange(
      area,
      i32.const(areasAddress),
      areaOf(ranges),
      areaBytes,
      local.set(bits, i32.or(local.get(bits), bitsOfArea)),
    ),
    repeatWhile(local.get(bits), [
      i64.store(times(duplicate, candidateRecordBytes), i64.const(0), scratchAddress),
      local.set(bits, i32.and(local.get(bits), i32.sub(local.get(bits), i32.const(1)))),
    ]),
  ]);
}
